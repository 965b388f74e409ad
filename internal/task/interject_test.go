package task

import (
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

func TestAnInterjectionIsNotTheInputOfTheNextTurn(t *testing.T) {
	t.Parallel()
	s, _ := newService(t)
	id, x := queueCall(t, s, 3), join(s, "s1", "process")
	say := func(text string) {
		t.Helper()
		wantOp(t, s.Turns.Operate(t.Context(), boss, &aetherv1.TaskOperation{
			Op: aetherv1.TaskOperation_OP_TYPE_RESUME, TaskId: id, Interject: true, Events: eventsOfKind(aetherv1.StoredEvent_KIND_INPUT, text),
		}), "")
	}
	wantInput := func(want string) {
		t.Helper()
		row, _, err := s.o.Store.Task(t.Context(), id)
		if err != nil {
			t.Fatal(err)
		}
		row.Turn++
		if a, err := s.Turns.Assignment(t.Context(), &row); err != nil || string(a.GetCall().GetInput().GetData()) != want {
			t.Errorf("the next turn gets %v, %v; want the input %q", a, err, want)
		}
	}
	say("while queued")
	x.serve(t, 1)
	wantOp(t, x.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_CLAIM, TaskId: id, Turn: 1}), "")
	wantInput("")
	say("while running")
	wantInput("")
	wantOp(t, x.do(&aetherv1.TaskOperation{
		Op: aetherv1.TaskOperation_OP_TYPE_WAIT_FOR, TaskId: id, Turn: 1, Reason: "which?", WaitSpec: &aetherv1.WaitSpec{Reason: aetherv1.WaitReason_WAIT_REASON_INPUT},
	}), "")
	say("this")
	wantInput("this")
	say("after the answer")
	wantInput("this")
}
