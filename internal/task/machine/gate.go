package machine

import (
	"errors"
	"slices"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// A thread is the calls of one conversation to one target. They run one at a time, and the [store.Gate] of each
// says whether it is blocked, admitted or released. A call without a gate runs in parallel with the others.
//
// Only [Machine.Arrange] and [AssignNew] admit a call, and the store writes both under the lock of the
// conversation. Every other input can only release a call or block it again, which needs no lock.

// AssignNew is [AssignWorker] for a task that is not stored yet. It admits a call on the assumption that its
// thread has no open call, which the call's first write must check; see [store.Join].
type AssignNew AssignWorker

func (in AssignNew) apply(c *Change) error {
	if t := &c.Task; t.InConversation() && (t.Gate != "" || in.WhenBusy != "") {
		t.Gate = store.GateAdmitted
	}
	return AssignWorker(in).apply(c)
}

// ErrNeedsAdmission rejects the first write of a call that already has a worker, if it may have to wait for
// its conversation. The call must be stored as queued instead.
var ErrNeedsAdmission = errors.New("task: the call must be admitted before its assignment")

// GateOf returns the gate with which a call starts; it is empty for an unspecified or parallel one.
func GateOf(w aetherv1.WhenBusy) (store.Gate, *wireerr.Error) {
	switch w {
	case aetherv1.WhenBusy_WHEN_BUSY_UNSPECIFIED, aetherv1.WhenBusy_WHEN_BUSY_PARALLEL:
		return "", nil
	case aetherv1.WhenBusy_WHEN_BUSY_QUEUE, aetherv1.WhenBusy_WHEN_BUSY_EXCLUSIVE:
		return store.GateQueue, nil
	case aetherv1.WhenBusy_WHEN_BUSY_INTERRUPT:
		return store.GateInterrupt, nil
	case aetherv1.WhenBusy_WHEN_BUSY_REJECT:
		return store.GateReject, nil
	}
	return "", wireerr.New(wireerr.InvalidArgument, "when_busy %d is unknown", w)
}

const busyReason = "an earlier call of its conversation has not ended"

// ensureGate blocks a call that returns to the queue, and lets no call start that is not admitted. A
// blocked call has a deadline, which keeps it out of the queues as a backoff does.
func (c *Change) ensureGate() error {
	switch t := &c.Task; {
	case t.Gate == "", t.Gate == store.GateAdmitted, !contends(t):
	case t.Gate == store.GateReplaced && Joins(t):
		return wireerr.New(wireerr.InvalidArgument, "another call has read its event, so it cannot run; retry that call")
	case t.Gate == store.GateReplaced:
		return wireerr.New(wireerr.InvalidArgument, "the call was replaced, so it cannot run again")
	case t.State != store.TaskQueued:
		return wireerr.New(wireerr.ConversationBusy, busyReason)
	case t.DueAt.IsZero():
		if t.Gate == store.GateReleased {
			t.Gate = store.GateQueue
		}
		t.DueAt = c.now.Add(c.m.Retention)
	}
	return nil
}

// releaseGate lets the other calls of its thread pass a call that is suspended or has ended.
func releaseGate(t *store.Task) {
	if t.Gate != "" && t.Gate != store.GateReplaced && !contends(t) {
		t.Gate = store.GateReleased
	}
}

// changesThread reports whether the change may let a blocked call run, or adds one.
func (c *Change) changesThread() bool {
	before, t := c.Before, &c.Task
	return t.InConversation() && (t.Blocked() && !before.Blocked() || contends(before) && !contends(t) || t.State.Over() && c.moved())
}

// contends reports whether a call needs its thread now, which it does while it is queued or has a worker. A
// resumable call that has given up its worker to wait for its children still needs the thread, until it is [Parked].
// An exclusive call needs it from its admission to its end.
func contends(t *store.Task) bool {
	if t.Exclusive && t.Gate == store.GateAdmitted {
		return !t.State.Over()
	}
	awaitsChildren := t.State == store.TaskWaitingDependency && t.Replay.Required && t.Gate == store.GateAdmitted && !Parked(t)
	return awaitsChildren || !t.State.Over() && !Suspended(t.State)
}

// lateGate returns the gate of a queued call that was created before its target had the default
// whenBusy, or "" if it needs none. A call that has run before waits for the others, whatever the default is.
func lateGate(t *store.Task, whenBusy store.Gate) store.Gate {
	switch {
	case whenBusy == "" || t.Gate != "" || !t.InConversation() || !ready(t):
		return ""
	case t.Turn > 0:
		return store.GateQueue
	}
	return whenBusy
}

// verdict is what [Machine.Arrange] decides about one call.
type verdict struct {
	call      *store.Task
	ancestors []string
	gate      store.Gate
	end       Event // 0 leaves the call open
	why       string
}

func (v *verdict) apply(c *Change) error {
	t := &c.Task
	switch t.Gate = v.gate; {
	case t.State.Over():
	case v.end != 0:
		return c.move(v.end, v.why)
	case v.gate == store.GateAdmitted:
		t.DueAt = time.Time{}
		if t.Exclusive {
			t.ChangedAt = c.now // only now does it begin to wait for a worker; see [QueueTimeout]
		}
	}
	return nil
}

func (v *verdict) contends() bool { return v.end == 0 && contends(v.call) }

// occupies reports whether the call runs, or may start at any moment.
func (v *verdict) occupies() bool {
	return v.contends() && (v.gate == store.GateAdmitted || v.call.State != store.TaskQueued)
}

func (v *verdict) descendsFrom(other *verdict) bool {
	return slices.Contains(v.ancestors, other.call.ID)
}

// thread is the open calls of a thread, oldest first.
type thread []*verdict

// Arrange decides which calls of a thread may run, and which end for the sake of another. It returns
// the changes of the stored calls, and sets the gate and the deadline of view.New. The error is a
// [*wireerr.Error] if the new call is rejected.
func (m *Machine) Arrange(view *store.ThreadView, now time.Time) ([]*Change, error) {
	replaced, err := replacedBy(view)
	if err != nil {
		return nil, err
	}
	var calls thread
	for i := range view.Open {
		if t := &view.Open[i]; len(replaced) == 0 || precedes(t, replaced[0].call) || outlastsReplacement(t, replaced[0].call) {
			calls = append(calls, verdictOf(t, view.Default))
		}
	}
	stored := slices.Concat(replaced, replacedBelow(view), calls)
	if view.New != nil {
		calls = append(calls, verdictOf(view.New, ""))
		calls.supersede(view.New)
	}
	calls.interrupt(view)
	calls.admit()
	if t := view.New; t != nil {
		own := calls[len(calls)-1]
		if own.end != 0 {
			return nil, wireerr.New(wireerr.ConversationBusy, "an earlier call of the conversation has not ended")
		}
		if t.Gate = own.gate; t.Blocked() {
			t.DueAt = now.Add(m.Retention)
		}
	}
	var changes []*Change
	for _, v := range stored {
		if v.end == 0 && v.gate == v.call.Gate {
			continue
		}
		c, err := m.Step(v.call, v, now)
		if err != nil {
			return nil, err
		}
		changes = append(changes, c)
	}
	return changes, nil
}

func verdictOf(t *store.Task, whenBusy store.Gate) *verdict {
	v := &verdict{call: t, gate: t.Gate}
	if late := lateGate(t, whenBusy); late != "" {
		v.gate = late
	}
	if t.Link != "" {
		v.ancestors = t.Spec.Ancestors
	}
	return v
}

func precedes(a, b *store.Task) bool {
	return a.CreatedAt.Before(b.CreatedAt) || a.CreatedAt.Equal(b.CreatedAt) && a.ID < b.ID
}

// replacedBy returns the verdicts on the calls that a new call replaces, oldest first.
func replacedBy(view *store.ThreadView) ([]*verdict, error) {
	if view.New == nil {
		return nil, nil
	}
	spec := &view.New.Spec
	switch {
	case spec.Replaces != "" && len(view.Replaced) == 0:
		return nil, wireerr.New(wireerr.NotFound, "replaces: the conversation has no such call")
	case len(view.Replaced) > store.MaxReplaced:
		return nil, wireerr.New(wireerr.CallLimit, "replaces: a call can replace at most %d calls", store.MaxReplaced)
	case len(view.Below) > store.MaxReplacedBelow:
		return nil, wireerr.New(wireerr.CallLimit, "replaces: the replaced calls can have at most %d descendants in conversations", store.MaxReplacedBelow)
	case spec.LastSeen != "" && hasUnseen(view.Replaced, spec.LastSeen):
		return nil, wireerr.New(wireerr.ConversationChanged, "the conversation has changed, and the replacement would remove a call that you have not seen")
	}
	var all []*verdict
	for i := range view.Replaced {
		t := &view.Replaced[i]
		if slices.Contains(spec.Ancestors, t.ID) {
			return nil, wireerr.New(wireerr.InvalidArgument, "replaces: a call cannot replace its own ancestor")
		}
		if !outlastsReplacement(t, &view.Replaced[0]) {
			all = append(all, &verdict{call: t, gate: store.GateReplaced, end: Cancel, why: "a later call replaced it"})
		}
	}
	return all, nil
}

// hasUnseen reports whether calls, which are oldest first, lack lastSeen or have a later call that is no reminder.
func hasUnseen(calls []store.Task, lastSeen string) bool {
	for i := len(calls) - 1; i >= 0; i-- {
		if t := &calls[i]; t.ID == lastSeen || !SetByAgent(t) {
			return t.ID != lastSeen
		}
	}
	return true
}

// outlastsReplacement reports whether the call t stays when a new call replaces first and all later calls. Only a
// queued call of a schedule that an agent has set stays, such as a reminder. The conversation's owner has not seen it
// yet, and the schedule would not make it again.
func outlastsReplacement(t, first *store.Task) bool {
	return t.ID != first.ID && !t.State.Over() && NeverRan(t) && SetByAgent(t)
}

// replacedBelow returns the verdicts on the descendants of the replaced calls. A descendant stays if a later
// call of its conversation does, because that one has built on it.
func replacedBelow(view *store.ThreadView) (verdicts []*verdict) {
	replaced := map[string]bool{}
	for i := range view.Below {
		if d := &view.Below[i]; d.Next == "" || replaced[d.Next] {
			replaced[d.ID] = true
			verdicts = append(verdicts, &verdict{call: &d.Task, gate: store.GateReplaced, end: Cancel, why: "a later call replaced its ancestor"})
		}
	}
	return verdicts
}

// interrupt cancels the calls before each interrupting one, which then waits like any other. If the
// view is partial, the call keeps its gate until a view has no more calls to cancel.
//
// Three kinds of earlier call stay:
//   - an ancestor of the interrupting call;
//   - a call of a schedule that an agent has set, because the schedule would not make it again;
//   - a call with a question for a schedule's owner, if the schedule's call interrupts only by its target's default.
func (calls thread) interrupt(view *store.ThreadView) {
	for i, v := range slices.Backward(calls) {
		if v.gate != store.GateInterrupt || v.end != 0 {
			continue
		}
		v.gate = store.GateQueue
		for _, earlier := range calls[:i] {
			if earlier.end != 0 || v.descendsFrom(earlier) || SetByAgent(earlier.call) || view.Default == store.GateInterrupt && v.awaitsReplyTo(earlier) {
				continue
			}
			earlier.end, earlier.why = Cancel, "a later call interrupted it"
			if view.Partial {
				v.gate = store.GateInterrupt
			}
		}
	}
}

// admit admits the blocked calls that wait for no other, and rejects those that must not wait.
func (calls thread) admit() {
	for i, v := range calls {
		switch {
		case v.end != 0, v.gate != store.GateQueue && v.gate != store.GateReject:
		case !calls.mustWait(i):
			v.gate = store.GateAdmitted
		case v.gate == store.GateReject:
			v.end, v.why = Reject, busyReason
		}
	}
}

// mustWait reports whether call i waits for a call that occupies the thread, or for an earlier one
// that is queued. Ancestors and descendants do not wait for each other. A schedule's new call also waits
// for an earlier call that has a question for the schedule's owner; see [thread.supersede]. The call of a schedule that
// an agent has set passes that question, because a reminder must come on time.
func (calls thread) mustWait(i int) bool {
	v := calls[i]
	for k, other := range calls {
		switch {
		case k < i && v.awaitsReplyTo(other) && !SetByAgent(v.call):
			return true
		case k == i, !other.contends(), v.descendsFrom(other), other.descendsFrom(v):
		case other.occupies(), k < i && !calls.waitsForAncestor(other, v):
			return true
		}
	}
	return false
}

// waitsForAncestor reports whether a queued call waits for an ancestor of v. That ancestor may wait for
// v, so v must go first.
func (calls thread) waitsForAncestor(queued, v *verdict) bool {
	return slices.ContainsFunc(calls, func(a *verdict) bool { return a.occupies() && v.descendsFrom(a) && !queued.descendsFrom(a) })
}
