//go:build integration || race

package a2ajoin_test

import (
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/a2aproject/a2a-go/v2/a2a"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/api/a2a/a2atest"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
)

// ids are the members that name the task of a scripted server.
const ids = `"taskId":"1","contextId":"1"`

func taskJSON(state, members string) string {
	return `{"id":"1","contextId":"1","status":{"state":"TASK_STATE_` + state + `"}` + members + `}`
}

// scripted starts a JSON-RPC server that answers with what script returns for a method. That is an
// error or a result with its member's name, or the events of a stream.
func scripted(t *testing.T, script func(method string, request []byte) []string, options ...func(*fixture)) *fixture {
	f := start(t, "JSON-RPC", true, testtier.HangGuard, options...)
	f.handler.Store(new(http.Handler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		var call struct{ Method string }
		_ = json.Unmarshal(body, &call)
		for _, answer := range script(call.Method, body) {
			if answer[0] == '"' {
				w.Header().Set("Content-Type", "application/json")
				fmt.Fprintf(w, `{"jsonrpc":"2.0","id":"1",%s}`, answer)
				return
			}
			w.Header().Set("Content-Type", "text/event-stream")
			fmt.Fprintf(w, `data: {"jsonrpc":"2.0","id":"1","result":%s}`+"\n\n", answer)
		}
	}))))
	return f
}

func TestLastChunksAndMetadataReachTheCaller(t *testing.T) {
	t.Parallel()
	f := scripted(t, func(string, []byte) []string {
		return []string{
			`{"task":` + taskJSON("WORKING", `,"metadata":{"model":"m"}`) + `}`,
			`{"artifactUpdate":{` + ids + `,"artifact":{"artifactId":"a","parts":[{"text":"one"}]},"metadata":{"n":1}}}`,
			`{"statusUpdate":{` + ids + `,"status":{"state":"TASK_STATE_WORKING"},"metadata":{"step":2}}}`,
			`{"artifactUpdate":{` + ids + `,"artifact":{"artifactId":"a","parts":[{"text":""}],"metadata":{"words":1}},"append":true,"lastChunk":true,"metadata":{"n":2}}}`,
			`{"statusUpdate":{` + ids + `,"status":{"state":"TASK_STATE_COMPLETED"},"metadata":{"tokens":3}}}`,
		}
	})
	c := f.As("alice")
	var got []string
	var id a2a.TaskID
	for event, err := range c.SendStreamingMessage(f.Ctx, ask("hi", "")) {
		id = a2atest.Must(event, err)(t).TaskInfo().TaskID
		delete(event.Meta(), "seq")
		switch e := event.(type) {
		case *a2a.TaskArtifactUpdateEvent:
			got = append(got, fmt.Sprintf("%q %t %t %v", e.Artifact.Parts[0].Text(), e.Append, e.LastChunk, e.Metadata))
		case *a2a.TaskStatusUpdateEvent:
			if len(e.Metadata) > 0 {
				got = append(got, fmt.Sprint(e.Status.State, " ", e.Metadata))
			}
		}
	}
	if !slices.Equal(got, []string{
		"TASK_STATE_WORKING map[model:m]", `"one" false false map[n:1]`, "TASK_STATE_WORKING map[step:2]", `"" true true map[n:2]`, "TASK_STATE_COMPLETED map[tokens:3]",
	}) {
		t.Errorf("the updates are %q", got)
	}
	task := f.Await(c, id, a2atest.Ended)
	delete(task.Metadata, "seq")
	if a := task.Artifacts[0]; fmt.Sprint(task.Metadata, a.Metadata) != "map[model:m step:2 tokens:3] map[words:1]" || len(a.Parts) != 1 {
		t.Errorf("the task has the metadata %v and the artifact %+v", task.Metadata, a)
	}
}

func TestEveryCallerGetsOnlyTheLastVersionOfAnArtifact(t *testing.T) {
	t.Parallel()
	version := func(id, text string) string {
		return `{"artifactUpdate":{` + ids + `,"artifact":{"artifactId":"` + id + `","parts":[{"text":"` + text + `"}]}}}`
	}
	status := func(state, text string) string {
		message := `"message":{"messageId":"` + state + `","role":"ROLE_AGENT","parts":[{"text":"` + text + `"}]}`
		return `{"statusUpdate":{` + ids + `,"status":{"state":"TASK_STATE_` + state + `",` + message + `}}}`
	}
	f := scripted(t, func(method string, request []byte) []string {
		switch {
		case method == "GetTask":
			return []string{`"result":` + taskJSON("INPUT_REQUIRED", "")}
		case strings.Contains(string(request), "cheaper"):
			return []string{version("price", "30 EUR."), status("COMPLETED", "Done.")}
		}
		return []string{
			`{"task":` + taskJSON("WORKING", "") + `}`, version("price", "50 EUR."), status("WORKING", "Checking."),
			version("item", "A lamp: "), version("price", "40 EUR."), status("INPUT_REQUIRED", "Buy it?"),
		}
	})

	user := a2atest.Must(f.Connect(client.Options{Identity: client.User("alice", "cli"), Token: f.UserToken("alice", "shop")}))(t)
	answer := a2atest.Must(user.Call(f.Ctx, "tb::shop::billing", "a lamp"))(t)
	if got, err := answer.Text(f.Ctx); got != "A lamp: 40 EUR." || client.CodeOf(err) != client.CodeNeedsInput {
		t.Errorf("at the question, the SDK has %q and %v", got, err)
	}
	if err := answer.Reply(f.Ctx, "cheaper"); err != nil {
		t.Fatal(err)
	}
	if got, err := answer.Text(f.Ctx); got != "A lamp: 30 EUR." || err != nil {
		t.Errorf("at the end, the SDK has %q and %v", got, err)
	}

	c := f.As("bob")
	var got []string
	var id a2a.TaskID
	for event, err := range c.SendStreamingMessage(f.Ctx, ask("a lamp", "")) {
		id = a2atest.Must(event, err)(t).TaskInfo().TaskID
		switch e := event.(type) {
		case *a2a.TaskArtifactUpdateEvent:
			got = append(got, e.Artifact.Parts[0].Text())
		case *a2a.TaskStatusUpdateEvent:
			if e.Status.Message != nil {
				got = append(got, transcript.Text(e.Status.Message))
			}
		}
	}
	if !slices.Equal(got, []string{"50 EUR.", "Checking.", "A lamp: ", "40 EUR.", "Buy it?"}) {
		t.Errorf("the updates over A2A are %q", got)
	}
	want(t, f.Send(c, ask("cheaper", id)), a2a.TaskStateCompleted, "30 EUR.A lamp: ", "Done.")
}

func TestARefusedReplyFollowsTheServersTask(t *testing.T) {
	t.Parallel()
	for state, c := range map[string]struct {
		want   a2a.TaskState
		output string
	}{"COMPLETED": {a2a.TaskStateCompleted, "paid"}, "AUTH_REQUIRED": {a2a.TaskStateAuthRequired, "paid"}} {
		t.Run(state, func(t *testing.T) {
			t.Parallel()
			var replied atomic.Bool
			f := scripted(t, func(method string, request []byte) []string {
				switch {
				case method == "GetTask" && !replied.Load():
					return []string{`"result":` + taskJSON("AUTH_REQUIRED", "")}
				case method == "GetTask":
					return []string{`"result":` + taskJSON(state, `,"artifacts":[{"artifactId":"a","parts":[{"text":"paid"}]}]`)}
				case strings.Contains(string(request), "signed in"):
					replied.Store(true)
					return []string{`"error":{"code":-32004,"message":"the task takes no message"}`}
				}
				return []string{`{"task":` + taskJSON("AUTH_REQUIRED", "") + `}`}
			})
			alice := f.As("alice")
			task := f.Send(alice, ask("pay", ""))
			want(t, task, a2a.TaskStateAuthRequired, "", "")
			want(t, f.Send(alice, ask("signed in", task.ID)), c.want, c.output, "")
		})
	}
}

func TestAnOversizedFileFailsTheTaskWithItsReason(t *testing.T) {
	t.Parallel()
	file := base64.StdEncoding.EncodeToString(make([]byte, 1<<20+1))
	f := scripted(t, func(string, []byte) []string {
		return []string{`{"task":` + taskJSON("COMPLETED", `,"artifacts":[{"artifactId":"a","parts":[{"text":"Here."},{"raw":"`+file+`"}]}]`) + `}`}
	})
	want(t, f.Send(f.As("alice"), ask("hi", "")), a2a.TaskStateFailed, "Here.", "a file or data part above the gateway's max_payload")
}

func TestTheServerGetsTheQueryAndCallersNoAddress(t *testing.T) {
	t.Parallel()
	for _, binding := range []string{"JSON-RPC", "HTTP+JSON"} {
		t.Run(binding, func(t *testing.T) {
			t.Parallel()
			f := start(t, binding, true, testtier.HangGuard, func(f *fixture) { f.query = "?key=secret" })
			queries := make(chan string, 8)
			f.handler.Store(new(http.Handler(http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
				queries <- r.URL.RawQuery
				panic(http.ErrAbortHandler)
			}))))
			task := f.Send(f.As("alice"), ask("hi", ""))
			if want(t, task, a2a.TaskStateFailed, "", "the connector's log"); strings.Contains(transcript.Text(task.Status.Message), "127.0.0.1") {
				t.Errorf("the caller reads %q", transcript.Text(task.Status.Message))
			}
			if len(queries) == 0 || <-queries != "key=secret" {
				t.Error("the server did not get the configured query")
			}
		})
	}
}
