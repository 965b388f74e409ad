package task

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// promptAgent returns a worker whose first claim arrived within ClaimWait.
func promptAgent(t *testing.T) *session {
	t.Helper()
	x := servingAgent(t, 4)
	first := ask(t, x.s, "first", "key")
	x.wantAssigned(t, first, "first")
	x.complete(t, first)
	return x
}

// askAhead starts a call, and returns the id in its assignment and then that in its response.
func (x *session) askAhead(t *testing.T, text, key string) (assigned string, created <-chan string) {
	t.Helper()
	response := make(chan string, 1)
	go func() {
		r, _ := x.s.Creation.CreateFor(context.Background(), boss, &aetherv1.CreateTaskRequest{
			AssignmentMode: aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_TARGETED, TargetAgentId: agent,
			Call: &aetherv1.CallRequest{}, Payload: []byte(text), IdempotencyKey: key,
		})
		response <- r.GetTaskId()
	}()
	assigned = (<-x.got).GetTaskId()
	if _, stored, err := x.s.o.Store.Task(context.Background(), assigned); stored || err != nil {
		t.Fatalf("the call was stored before its claim: %v", err)
	}
	return assigned, response
}

func (x *session) operate(kind aetherv1.TaskOperation_OpType, id string) *aetherv1.TaskOperationResponse {
	return x.s.Turns.Operate(context.Background(), &x.Caller, &aetherv1.TaskOperation{Op: kind, TaskId: id, Turn: 1})
}

func TestPromptClaimIsStoredWithItsCall(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		x := promptAgent(t)
		id, created := x.askAhead(t, "", "")
		wantOp(t, x.operate(aetherv1.TaskOperation_OP_TYPE_CLAIM, id), "")
		if got := wantState(t, x.s, id, store.TaskRunning, 1); got.Rev != 1 || got.StartedAt.IsZero() || <-created != id {
			t.Errorf("the call is %+v", got)
		}
		wantOp(t, x.operate(aetherv1.TaskOperation_OP_TYPE_CLAIM, id), wireerr.InvalidArgument)
		wantOp(t, x.operate(aetherv1.TaskOperation_OP_TYPE_COMPLETE, id), "")
		for range 2 { // from memory, then from the store
			subscribe(t, x.s, &sink{}, &aetherv1.SubscribeTaskEvents{TaskId: id}).want(t, aetherv1.TaskEventBatch_END_TERMINAL, "QUEUED", "RUNNING", "COMPLETED")
		}
	})
}

func TestClaimOfARepeatedCallFails(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		x := promptAgent(t)
		id, created := x.askAhead(t, "first", "key")
		wantOp(t, x.operate(aetherv1.TaskOperation_OP_TYPE_CLAIM, id), wireerr.NotFound)
		wantState(t, x.s, <-created, store.TaskCompleted, 1)
		for range 4 { // all slots are free
			x.wantAssigned(t, ask(t, x.s, "", ""), "")
		}
	})
}

func TestCallThatIsReturnedBeforeItsWriteCostsNoAttempt(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		x := promptAgent(t)
		id, created := x.askAhead(t, "", "")
		if err := x.s.Turns.ServeCalls(&x.Caller, &aetherv1.ServeCalls{}); err != nil {
			t.Fatal(err)
		}
		wantOp(t, x.operate(aetherv1.TaskOperation_OP_TYPE_REJECT, id), "")
		wantState(t, x.s, <-created, store.TaskQueued, 1)
	})
}

func TestCallOfAWorkerThatLeavesBeforeItsWriteIsQueued(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		x := promptAgent(t)
		x.Worker.Deliver = func(*aetherv1.DownstreamMessage) bool {
			x.end(true)
			return true
		}
		wantState(t, x.s, ask(t, x.s, "", ""), store.TaskQueued, 1)
	})
}

func TestSilentWorkerDelaysOneCall(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		x := promptAgent(t)
		late := ask(t, x.s, "late", "")
		x.wantAssigned(t, late, "late")
		wantState(t, x.s, late, store.TaskAssigned, 1)

		began := time.Now()
		x.wantAssigned(t, ask(t, x.s, "next", ""), "next")
		if waited := time.Since(began); waited > 0 {
			t.Errorf("the next call waited for %v", waited)
		}
		x.complete(t, late)
	})
}
