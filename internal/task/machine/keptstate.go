package machine

import (
	"cmp"
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
)

// UnreadableStateReason says why [UnreadableState] has ended a turn.
const UnreadableStateReason = "its conversation has state that only a newer SDK can read"

// UnreadableState returns a running call to its queue, where it waits for a worker that can read kept state.
type UnreadableState struct {
	By   Actor
	Turn uint64
}

func (in UnreadableState) apply(c *Change) error {
	if err := c.m.MayReplay(in.By, c.Before, in.Turn); err != nil {
		return err
	}
	c.Task.Replay.KeepsState = true
	return c.move(Interrupt, UnreadableStateReason)
}

// supersede cancels the calls whose question the sender of a new root call has left unanswered. It spares
// exclusive calls, and those that do not keep their state, because the conversation would forget what they have done.
func (calls thread) supersede(next *store.Task) {
	if next.IsChild() {
		return
	}
	for _, v := range calls {
		if t := v.call; t.Replay.KeepsState && !t.Exclusive && !t.IsChild() && t.Phase() == store.PhaseAsking && senderMayAnswer(next, QuestionOf(t.Wait)) {
			v.end, v.why = Cancel, "its caller sent another message in place of a reply"
		}
	}
}

// senderMayAnswer reports whether the sender of a call may answer a question of the same conversation.
func senderMayAnswer(call *store.Task, q *Question) bool {
	return !q.Restricted() || slices.Contains(q.Approvers, nameOf(cmp.Or(call.Owner, call.Creator)))
}
