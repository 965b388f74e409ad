//go:build integration || race

package a2ajoin_test

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/a2aproject/a2a-go/v2/a2a"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/api/a2a/a2atest"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
	"github.com/aether-gateway/gateway/internal/wire/transcript"
)

// failOnce answers the next request that contains a text as a proxy does whose server is down.
func (f *fixture) failOnce(text string) {
	var failed atomic.Bool
	server := *f.handler.Load()
	f.handler.Store(new(http.Handler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, _ := io.ReadAll(r.Body)
		r.Body = io.NopCloser(bytes.NewReader(body))
		if bytes.Contains(body, []byte(text)) && !failed.Swap(true) {
			http.Error(w, "billing.internal is down", http.StatusServiceUnavailable)
			return
		}
		server.ServeHTTP(w, r)
	}))))
}

// awaitKeys waits until the connector has stored a number of tasks.
func (f *fixture) awaitKeys(count int) {
	f.t.Helper()
	testwait.Eventually(f.t, "the stored tasks", func() bool {
		stored := 0
		for _, err := range f.agent.Keys(client.KeySpace{Scope: client.ScopeWorkspaceExclusive}).List(f.Ctx, "aether.a2a.") {
			a2atest.Must(0, err)(f.t)
			stored++
		}
		return stored == count
	})
}

func wantUndelivered(t *testing.T, task *a2a.Task, r *a2a.SendMessageRequest, reason string) {
	t.Helper()
	reasons, _ := task.Metadata["aether.undelivered"].(map[string]any)
	if !strings.Contains(fmt.Sprint(reasons[r.Message.ID]), reason) {
		t.Errorf("the task has the metadata %v; want %q for the message %s", task.Metadata, reason, r.Message.ID)
	}
}

func TestAnErrorPageReachesTheCallerOnlyAsItsStatus(t *testing.T) {
	t.Parallel()
	for _, binding := range []string{"JSON-RPC", "HTTP+JSON"} {
		f := start(t, binding, true, time.Minute)
		f.failOnce("hi")
		task := f.Send(f.As("alice"), ask("hi", ""))
		want(t, task, a2a.TaskStateFailed, "", "HTTP status 503")
		if reason := transcript.Text(task.Status.Message); strings.Contains(reason, "billing.internal") {
			t.Errorf("%s: the caller reads %q", binding, reason)
		}
	}
}

func TestAReplyThatTheServerHasMissedIsAskedForAgain(t *testing.T) {
	t.Parallel()
	f := scripted(t, func(method string, _ []byte) []string {
		switch method {
		case "GetTask":
			return []string{`"result":` + taskJSON("INPUT_REQUIRED", "")}
		case "SubscribeToTask":
			t.Error("the connector waits for events of a task that waits for its caller")
		}
		return []string{`{"task":` + taskJSON("INPUT_REQUIRED", "") + `}`}
	}, func(f *fixture) { f.patience = shortPatience })
	c := f.As("alice")
	reply := ask("Savings", f.Send(c, ask("pay", "")).ID)
	f.failOnce("Savings")
	task := f.Send(c, reply)
	want(t, task, a2a.TaskStateInputRequired, "", "")
	wantUndelivered(t, task, reply, "HTTP status 503")
}

func TestAFollowUpThatTheServerHasMissedIsReported(t *testing.T) {
	t.Parallel()
	f := start(t, "JSON-RPC", true, time.Minute)
	c := f.As("alice")
	more := ask("one more thing", f.Await(c, f.Submit(c, "slow").ID, begun).ID)
	more.Config = &a2a.SendMessageConfig{ReturnImmediately: true}
	f.failOnce("one more thing")
	f.Send(c, more)
	f.Await(c, more.Message.TaskID, func(task *a2a.Task) bool { return task.Status.Message != nil })
	f.proceed <- struct{}{}
	wantUndelivered(t, f.Await(c, more.Message.TaskID, a2atest.Ended), more, "HTTP status 503")
}

func TestAFollowUpToATaskThatEndsWithoutItsConnectorIsReported(t *testing.T) {
	t.Parallel()
	var ended atomic.Bool
	f := scripted(t, func(method string, request []byte) []string {
		const output = `,"artifacts":[{"artifactId":"a","parts":[{"text":"one"}]}]`
		switch {
		case bytes.Contains(request, []byte("more")):
			return []string{`"error":{"code":-32004,"message":"the task has ended"}`}
		case method != "GetTask":
			return []string{`{"task":` + taskJSON("WORKING", output) + `}`}
		case ended.Load():
			return []string{`"result":` + taskJSON("COMPLETED", output)}
		}
		return []string{`"result":` + taskJSON("WORKING", output)}
	})
	c := f.As("alice")
	id := f.Await(c, f.Submit(c, "hi").ID, begun).ID
	f.leave()
	ended.Store(true)
	followUps := []*a2a.SendMessageRequest{ask("more", id), ask("even more", id)}
	for _, r := range followUps {
		r.Config = &a2a.SendMessageConfig{ReturnImmediately: true}
		f.Send(c, r)
	}
	f.join()
	task := f.Await(c, id, a2atest.Ended)
	for _, r := range followUps {
		wantUndelivered(t, task, r, "the task has ended")
	}
}

func TestACancellationReachesTheServerAfterItsOutage(t *testing.T) {
	t.Parallel()
	f := start(t, "JSON-RPC", true, time.Minute)
	c := f.As("alice")
	for _, request := range []string{"slow", "ask"} {
		task := f.Await(c, f.Submit(c, request).ID, func(task *a2a.Task) bool { return begun(task) || transcript.Asks(task.Status.State) })
		f.failOnce("CancelTask")
		a2atest.Must(c.CancelTask(f.Ctx, &a2a.CancelTaskRequest{ID: task.ID}))(t)
		f.awaitCancel()
		f.awaitKeys(0)
	}
}

func TestANewConnectorCancelsTheTaskOfACancelledCall(t *testing.T) {
	t.Parallel()
	f := start(t, "JSON-RPC", true, time.Minute)
	c := f.As("alice")
	cancelled := f.Await(c, f.Submit(c, "slow").ID, begun).ID
	f.awaitKeys(1)
	f.leave()
	a2atest.Must(c.CancelTask(f.Ctx, &a2a.CancelTaskRequest{ID: cancelled}))(t)
	f.join()
	f.awaitCancel()
	f.awaitKeys(0)

	completed := f.Submit(c, "slow").ID
	f.awaitKeys(1)
	f.proceed <- struct{}{}
	want(t, f.Await(c, completed, a2atest.Ended), a2a.TaskStateCompleted, "one two", "")
	f.awaitKeys(0)
}
