//go:build integration || race

package a2a_test

import (
	"net/http"
	"net/url"
	"slices"
	"testing"

	"github.com/a2aproject/a2a-go/v2/a2a"

	"github.com/aether-gateway/gateway/internal/api/a2a/a2atest"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
)

func TestASubscriptionFollowsAWaitingTask(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	for binding := range a2atest.Bindings {
		c := s.Client(binding, a2atest.Path, s.UserToken("ann", "shop"))
		id, replies := s.Send(c, ask("ask", "")).ID, []string{"plan", "Ann"}
		var asked []string
		task := a2atest.Read(t, c.SubscribeToTask(s.Ctx, &a2a.SubscribeToTaskRequest{ID: id}), func(task *a2a.Task) bool {
			if transcript.Asks(task.Status.State) {
				s.Send(c, ask(replies[len(asked)], id))
				asked = append(asked, transcript.Text(task.Status.Message))
			}
			return false
		})
		if !slices.Equal(asked, []string{"Which account?", "Go on?"}) {
			t.Errorf("%s: the stream had the questions %q", binding, asked)
		}
		if binding == "JSON-RPC 0.3" {
			want(t, task, a2a.TaskStateInputRequired, "Planned. ", "Go on?")
		} else {
			want(t, task, a2a.TaskStateCompleted, "Planned. Ann owes nothing.", "")
		}
	}
}

func TestAnErrorBeforeTheFirstEventIsAPlainResponse(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	const unknown = "/a2a/ag/shop/unknown/1/"
	events, legacy := map[string]string{"Accept": "text/event-stream"}, map[string]string{"A2A-Version": "0.3"}
	s.expect("no task", request{method: "GET", path: a2atest.Path + "tasks/x:subscribe", header: events}, http.StatusNotFound, "TASK_NOT_FOUND")
	s.expect("no message", request{path: a2atest.Path + "message:stream", body: "{}", header: events}, http.StatusBadRequest, "INVALID_ARGUMENT")
	s.expect("no task, JSON-RPC", request{body: rpc("SubscribeToTask", `{"id":"x"}`), header: events}, http.StatusOK, "-32001")
	s.expect("no card", request{path: unknown, body: rpc("SendStreamingMessage", message("hi")), header: events}, http.StatusNotFound, "ERR_NOT_FOUND")
	old := rpc("message/stream", `{"message":{"kind":"message","messageId":"1","role":"user","parts":[{"kind":"text","text":"hi"}]}}`)
	s.expect("no card, 0.3", request{path: unknown, body: old, header: legacy}, http.StatusNotFound, "ERR_NOT_FOUND")
}

func TestParamsAreOptionalAndAStatusMustBeKnown(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	for method, answer := range map[string]string{"ListTasks": `"pageSize":50`, "SendMessage": "-32602", "GetExtendedAgentCard": "-32004"} {
		s.expect(method, request{body: `{"jsonrpc":"2.0","id":1,"method":"` + method + `"} `}, http.StatusOK, answer)
		s.expect(method, request{body: rpc(method, "null")}, http.StatusOK, answer)
	}
	s.expect("unspecified", request{body: rpc("ListTasks", `{"status":"TASK_STATE_UNSPECIFIED"}`)}, http.StatusOK, `"tasks"`)
	s.expect("JSON-RPC", request{body: rpc("ListTasks", `{"status":"done"}`)}, http.StatusOK, "-32602")
	s.expect("HTTP+JSON", request{method: "GET", path: a2atest.Path + "tasks?status=done"}, http.StatusBadRequest, "not a task state")
}

func TestAListTakesEveryFormOfATime(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	for _, at := range []string{"2999-01-31T09:00:00+0100", "29990131T09Z"} {
		s.expect(at, request{body: rpc("ListTasks", `{"statusTimestampAfter":"`+at+`"}`)}, http.StatusOK, `"totalSize":0`)
		s.expect(at, request{method: "GET", path: a2atest.Path + "tasks?statusTimestampAfter=" + url.QueryEscape(at)}, http.StatusOK, `"totalSize":0`)
	}
	s.expect("no offset", request{method: "GET", path: a2atest.Path + "tasks?statusTimestampAfter=2999-01-31T09:00"}, http.StatusBadRequest, "INVALID_ARGUMENT")
}
