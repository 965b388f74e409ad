package dispatch_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/operator"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
)

const providerError = "AuthError: the key sk-123 is invalid"

func hideErrors(o *task.Options) { o.HideErrors = true }

func (c claimed) failWith(cause string) {
	c.by.t.Helper()
	c.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_FAIL, Reason: cause, Failure: &aetherv1.HandlerFailure{Traceback: "agent.py, line 7"}})
}

// readable returns all that is stored for the clients of a call.
func (d *dispatching) readable(id string) string {
	page, _ := d.a.Tasks.Operator.Events(d.t.Context(), id, 0)
	text := fmt.Sprint(tasktest.Stored(d.t, d.Cluster, id))
	for _, e := range page.Events {
		text += string(e.Data) + e.Detail.Encode()
	}
	return text
}

func TestWhoGetsTheCauseOfAFailure(t *testing.T) {
	withDispatching(t, hideErrors, func(t *testing.T, d *dispatching) {
		w, user, service, endUser := d.server(d.a, echo, manySlots()), d.caller(d.b, "ann"), d.caller(d.b, "sv::web::1"), d.caller(d.b, "sv::web::2")
		endUser.EndUser = "bob"
		raised, dropped := &aetherv1.HandlerFailure{Traceback: "agent.py"}, &aetherv1.HandlerFailure{Traceback: "agent.py", Chosen: true}
		for name, c := range map[string]struct {
			caller       requester
			failure      *aetherv1.HandlerFailure
			final, shown bool
		}{
			"user":                   {caller: user, failure: raised},
			"end user":               {caller: endUser, failure: raised},
			"final error":            {caller: user, failure: raised, final: true},
			"released SDK":           {caller: user},
			"Drop":                   {caller: user, failure: dropped, final: true, shown: true},
			"Drop of a released SDK": {caller: user, final: true, shown: true},
			"service":                {caller: service, failure: raised, shown: true},
		} {
			id := c.caller.call(echo, name)
			w.start().do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_FAIL, Reason: providerError, Final: c.final, Failure: c.failure})
			text := d.readable(id)
			if strings.Contains(text, providerError) != c.shown || strings.Contains(text, machine.HiddenReason(id)) == c.shown || strings.Contains(text, "agent.py") {
				t.Errorf("%s: clients can read %s", name, text)
			}
			if info, _ := d.b.Tasks.Operator.Find(t.Context(), id); info.GetError() != providerError {
				t.Errorf("%s: an operator reads %q", name, info.GetError())
			}
		}
		root, parent := user.call(echo, "parent"), w.start()
		child := parent.waitFor(echo, "child")
		w.start().failWith(providerError)
		if strings.Contains(d.readable(child), providerError) {
			t.Error("a parent's handler can pass the cause on to its user")
		}
		parent.failWith("the child failed: " + tasktest.Stored(t, d.Cluster, child).Reason)
		if info, _ := d.b.Tasks.Operator.Find(t.Context(), root); info.GetError() != "the child failed: "+providerError {
			t.Errorf("an operator reads %q at the root", info.GetError())
		}
		if failures, _ := d.b.Tasks.Operator.Failures(t.Context(), root); failures[0].Cause != "the child failed: "+providerError {
			t.Errorf("an operator reads %q beside the root's traceback", failures[0].Cause)
		}
	})
}

func TestEachAttemptKeepsABoundedTracebackUntilErasure(t *testing.T) {
	withDispatching(t, hideErrors, func(t *testing.T, d *dispatching) {
		w, call := d.server(d.a, echo, resumableSlots(1)), callTo(echo, "")
		call.RetryPolicy = &aetherv1.RetryPolicy{MaxAttempts: 2}
		id := tasktest.CreateTask(t, d.caller(d.b, "ann").Session, call)
		w.start().failWith(providerError)
		time.Sleep(sweeps)
		huge := "first\x00" + strings.Repeat("é", diagnostic.MaxReason) + "last line"
		w.start().do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_FAIL, Failure: &aetherv1.HandlerFailure{Traceback: huge}})
		failures, _ := d.b.Tasks.Operator.Failures(t.Context(), id)
		if len(failures) != 2 || failures[1].Cause != providerError || strings.Contains(d.readable(id), providerError) {
			t.Fatalf("the failures are %.80v, and clients can read %s", failures, d.readable(id))
		}
		if got := failures[0].Traceback; len(got) > diagnostic.MaxReason || !strings.HasPrefix(got, "first") || !strings.HasSuffix(got, "last line") {
			t.Errorf("the traceback has %d bytes, or lacks an end", len(got))
		}
		_, err := d.a.Tasks.Operator.Erase(t.Context(), store.TaskFilter{IDs: []string{id}})
		if left, _ := d.Store.CallFailures(t.Context(), id, 10); err != nil || len(left) > 0 {
			t.Errorf("the erasure has left %d failures: %v", len(left), err)
		}
	})
}

func TestBulkRetrySkipsWhatItWouldHarm(t *testing.T) {
	withDispatching(t, hideErrors, func(t *testing.T, d *dispatching) {
		resumable, plain, ann := d.server(d.a, echo, resumableSlots(8)), d.server(d.b, agentA, manySlots()), d.caller(d.b, "ann")
		names := map[string]string{}
		fail := func(name string, w *callServer, conversation, taskType string) {
			call := callTo(w.Identity, name)
			call.ContextId, call.TaskType = conversation, taskType
			names[tasktest.CreateTask(t, ann.Session, call)] = name
			w.start().failWith("cause of " + name)
			time.Sleep(time.Second)
		}
		fail("old", resumable, "", "")
		outage := store.TaskFilter{ChangedAfter: time.Now().Add(-time.Millisecond)}
		fail("earlier turn", resumable, "chat", "")
		fail("last turn", resumable, "chat", "")
		fail("a2a", resumable, "", machine.TypeA2A)
		fail("plain", plain, "", "")
		ann.call(echo, "parent")
		resumable.start().waitFor(echo, "child")
		resumable.start().failWith("handled")

		retry := func(r operator.BulkRetry, want map[string]string) {
			t.Helper()
			results, _, err := d.b.Tasks.Operator.RetryCalls(t.Context(), r, "")
			got := map[string]string{}
			for _, x := range results {
				got[names[x.ID]], _, _ = strings.Cut(x.Skipped, ",")
			}
			if diff := cmp.Diff(want, got); err != nil || diff != "" {
				t.Fatal(err, diff)
			}
		}
		want := map[string]string{"earlier turn": "its conversation has a later turn", "last turn": "", "a2a": "it came by A2A", "plain": "it is not resumable"}
		retry(operator.BulkRetry{Filter: outage, DryRun: true}, want)
		retry(operator.BulkRetry{Filter: outage}, want)
		resumable.wantRun("last turn")
		retry(operator.BulkRetry{Cause: "of plain", NonResumable: true}, map[string]string{"plain": ""})
		plain.wantRun("plain")
		retry(operator.BulkRetry{Until: outage.ChangedAfter}, map[string]string{"old": ""})
		resumable.wantRun("old")

		names[ann.call(echo, "root")] = "root"
		root := resumable.start()
		names[root.link(linkDetached, echo, "detached")] = "detached"
		resumable.start().failWith("outage in a tree")
		root.waitFor(agentA, "payment")
		plain.start().failWith("outage in a tree")
		root.failWith("outage in a tree")
		retry(operator.BulkRetry{Cause: "tree"}, map[string]string{"detached": "it is a detached child", "root": "its child to " + agentA + " may run again"})
		retry(operator.BulkRetry{Cause: "tree", NonResumable: true}, map[string]string{"detached": "it is a detached child", "root": ""})
	})
}

func TestRetryWarnsOfAStepThatTheQuotaHasRejected(t *testing.T) {
	withDispatching(t, hideErrors, func(t *testing.T, d *dispatching) {
		w, ann := d.server(d.a, echo, resumableSlots(8)), d.caller(d.b, "ann")
		rejected := ann.call(echo, "rejected")
		w.start().failWith("ERR_QUOTA_EXCEEDED: the workspace w has no room for 900 bytes in its storage quota of 4096 bytes; nothing is stored")
		ann.call(echo, "other")
		w.start().failWith(providerError)
		for _, dryRun := range []bool{true, false} {
			results, _, err := d.b.Tasks.Operator.RetryCalls(t.Context(), operator.BulkRetry{DryRun: dryRun}, "")
			if err != nil || len(results) != 2 {
				t.Fatal(results, err)
			}
			for _, x := range results {
				if strings.Contains(x.Warning, "runs again") != (x.ID == rejected) {
					t.Errorf("with DryRun %t, the result is %+v", dryRun, x)
				}
			}
		}
	})
}
