package task

import (
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/permit"
	"github.com/aether-gateway/gateway/internal/store"
)

// A retry at a question shares no statement, so only its read of the history releases the permit.
func TestRetryReadsTheHistoryWithoutItsPermit(t *testing.T) {
	t.Parallel()
	x, id := runningCall(t)
	wantOp(t, x.do(&aetherv1.TaskOperation{
		Op: aetherv1.TaskOperation_OP_TYPE_WAIT_FOR, TaskId: id, Turn: 1, WaitSpec: &aetherv1.WaitSpec{Reason: aetherv1.WaitReason_WAIT_REASON_INPUT},
	}), "")
	wantOp(t, x.s.Turns.Operate(t.Context(), boss, &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_CANCEL, TaskId: id}), "")
	var released, resumed int
	ctx := permit.WithYield(t.Context(), func() func() {
		released++
		return func() { resumed++ }
	})
	wantOp(t, x.s.Turns.Operate(ctx, boss, &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_RETRY, TaskId: id}), "")
	wantState(t, x.s, id, store.TaskWaitingInput, 2)
	if released != 1 || resumed != 1 {
		t.Errorf("the permit was released %d times and taken again %d times", released, resumed)
	}
}
