package task

import (
	"context"
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
)

type afterReadKey struct{}

// hookedReads runs the function in a request's context after each read of a task.
type hookedReads struct{ taskStore }

func (h hookedReads) Task(ctx context.Context, id string) (store.Task, bool, error) {
	if afterRead, ok := ctx.Value(afterReadKey{}).(func()); ok {
		defer afterRead()
	}
	return h.taskStore.Task(ctx, id)
}

func TestWorkerSeesItsCallWhileAReplyReturnsIt(t *testing.T) {
	t.Parallel()
	s, _ := newService(t, func(o *Options) { o.Store = hookedReads{o.Store} })
	x := join(s, "s1", "process")
	x.serve(t, 1)
	id := ask(t, s, "hello", "")
	wantOp(t, x.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_CLAIM, TaskId: id, Turn: 1}), "")
	question := &aetherv1.WaitSpec{Reason: aetherv1.WaitReason_WAIT_REASON_INPUT}
	wantOp(t, x.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_WAIT_FOR, TaskId: id, Turn: 1, WaitSpec: question}), "")

	ctx := context.WithValue(t.Context(), afterReadKey{}, func() {
		s.Turns.Operate(t.Context(), boss, &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_RESUME, TaskId: id})
		s.chores.Wait()
	})
	response := s.Queries.Query(ctx, &x.Caller, &aetherv1.TaskQuery{Op: aetherv1.TaskQuery_OP_TYPE_GET, TaskId: id})
	wantState(t, s, id, store.TaskAssigned, 1)
	if !response.GetSuccess() {
		t.Errorf("the worker cannot read its call: %s", response.GetError())
	}
}
