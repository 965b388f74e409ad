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

// supersede cancels the calls that wait at a question, if the caller sends the new call next in place of a reply.
// The call of a schedule cancels nothing, because its owner has not chosen its moment and may still want to reply.
// It waits or passes instead; see [thread.mustWait].
func (calls thread) supersede(next *store.Task) {
	for _, v := range calls {
		if asksSenderOf(v.call, next) && !Scheduled(next) {
			v.end, v.why = Cancel, "its caller sent another message in place of a reply"
		}
	}
}

// awaitsReplyTo reports whether v is a schedule's new call, and an earlier call has a question for the schedule's owner.
func (v *verdict) awaitsReplyTo(earlier *verdict) bool {
	return earlier.end == 0 && asksSenderOf(earlier.call, v.call) && Scheduled(v.call) && NeverRan(v.call)
}

// asksSenderOf reports whether the root call next arrives in place of a reply to t. That excludes exclusive calls,
// and those that do not keep their state, because the conversation would forget what they have done.
func asksSenderOf(t, next *store.Task) bool {
	return t.Replay.KeepsState && !t.Exclusive && !t.IsChild() && !next.IsChild() &&
		t.Phase() == store.PhaseAsking && senderMayAnswer(next, QuestionOf(t.Wait))
}

// senderMayAnswer reports whether the sender of a call may answer a question of the same conversation.
func senderMayAnswer(call *store.Task, q *store.Question) bool {
	return !q.Restricted() || slices.Contains(q.Approvers, nameOf(cmp.Or(call.Owner, call.Creator)))
}
