package task

import (
	"context"
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// ask creates a call from boss to agent.
func ask(t *testing.T, s *Service, text, key string) string {
	t.Helper()
	r, err := s.Creation.CreateFor(context.Background(), boss, &aetherv1.CreateTaskRequest{
		AssignmentMode: aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_TARGETED, TargetAgentId: agent,
		Call: &aetherv1.CallRequest{}, Payload: []byte(text), IdempotencyKey: key,
	})
	if err != nil {
		t.Fatal(err)
	}
	return r.GetTaskId()
}

func servingAgent(t *testing.T, concurrency uint32) *session {
	t.Helper()
	s, _ := newService(t)
	x := join(s, "s1", "process")
	x.serve(t, concurrency)
	return x
}

// wantAssigned takes the only assignment that the session has received.
func (x *session) wantAssigned(t *testing.T, id, text string) {
	t.Helper()
	x.s.chores.Wait()
	if n := len(x.got); n != 1 {
		t.Fatalf("%d assignments, want that of %q", n, text)
	}
	if a := <-x.got; a.GetTaskId() != id || string(a.GetPayload()) != text || a.GetTurn() != 1 || a.GetCall().GetCaller() != boss.Identity {
		t.Fatalf("the assignment is %v, want that of %q", a, text)
	}
}

func (x *session) complete(t *testing.T, id string) {
	t.Helper()
	for _, op := range []aetherv1.TaskOperation_OpType{aetherv1.TaskOperation_OP_TYPE_CLAIM, aetherv1.TaskOperation_OP_TYPE_COMPLETE} {
		wantOp(t, x.do(&aetherv1.TaskOperation{Op: op, TaskId: id, Turn: 1}), "")
	}
}

func TestCallToALocalWorkerIsStoredAsAssigned(t *testing.T) {
	t.Parallel()
	x := servingAgent(t, 2)
	first := ask(t, x.s, "first", "key")
	if got := wantState(t, x.s, first, store.TaskAssigned, 1); got.Rev != 1 || got.HolderSession != x.Session {
		t.Errorf("the call is %+v", got)
	}
	x.wantAssigned(t, first, "first")

	if again := ask(t, x.s, "first", "key"); again != first {
		t.Error("the key made a second call")
	}
	second := ask(t, x.s, "second", "") // the repeated call has left its slot free
	x.wantAssigned(t, second, "second")

	x.end(true)
	wantState(t, x.s, second, store.TaskQueued, 1)
}

func TestCallThatCannotBeDeliveredIsQueued(t *testing.T) {
	t.Parallel()
	x := servingAgent(t, 1)
	x.Worker.Deliver = func(*aetherv1.DownstreamMessage) bool {
		x.Worker.Leave()
		return false
	}
	wantState(t, x.s, ask(t, x.s, "", ""), store.TaskQueued, 1)
}

func TestNewCallDoesNotOvertakeQueuedCalls(t *testing.T) {
	t.Parallel()
	x := servingAgent(t, 1)
	running := ask(t, x.s, "running", "")
	x.wantAssigned(t, running, "running")
	queued := ask(t, x.s, "queued", "")
	x.s.chores.Wait()

	// The slot becomes free, and a call arrives before the queue is served.
	resume := holdChores(x.s)
	wantOp(t, x.operate(aetherv1.TaskOperation_OP_TYPE_CLAIM, running), "")
	wantOp(t, x.operate(aetherv1.TaskOperation_OP_TYPE_COMPLETE, running), "")
	late := ask(t, x.s, "late", "")
	resume()
	x.wantAssigned(t, queued, "queued")
	x.complete(t, queued)
	x.wantAssigned(t, late, "late")
	x.complete(t, late)
	if direct := wantState(t, x.s, ask(t, x.s, "", ""), store.TaskAssigned, 1); direct.Rev != 1 {
		t.Error("a call was queued after the backlog had ended")
	}
}

func TestCreatorsFirstSubscriptionMissesNoEvent(t *testing.T) {
	t.Parallel()
	x := servingAgent(t, 8)
	s, ctx := x.s, context.Background()
	read := func(id string, want ...string) {
		t.Helper()
		subscribe(t, s, &sink{}, &aetherv1.SubscribeTaskEvents{TaskId: id}).want(t, aetherv1.TaskEventBatch_END_TERMINAL, want...)
	}
	empty := ask(t, s, "", "")
	x.complete(t, empty)
	stranger := *boss
	stranger.Identity = "ag::w::stranger::1"
	_, denied := s.Queries.SubscribeEvents(ctx, &stranger, &aetherv1.SubscribeTaskEvents{TaskId: empty, SubscriptionId: "s"}, &sink{})
	wantError(t, "another principal", denied, wireerr.NotFound)
	read(empty, "QUEUED", "RUNNING", "COMPLETED")
	read(empty, "QUEUED", "RUNNING", "COMPLETED")

	written := ask(t, s, "", "")
	wantOp(t, x.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_CLAIM, TaskId: written, Turn: 1}), "")
	wantError(t, "a write", write(s, &x.Caller, written, 1, 0, textEvents("text")), "")
	wantOp(t, x.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_COMPLETE, TaskId: written, Turn: 1}), "")
	read(written, "QUEUED", "RUNNING", "text", "COMPLETED")

	// Another gateway cancels, and its notice is lost.
	cancelled := wantState(t, s, ask(t, s, "", ""), store.TaskAssigned, 1)
	cancelElsewhere(t, s, cancelled)
	read(cancelled.ID, "QUEUED", "CANCELLED")
	wantOp(t, x.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_CLAIM, TaskId: cancelled.ID, Turn: 1}), wireerr.TurnEnded)
}
