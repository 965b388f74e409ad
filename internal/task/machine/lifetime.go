package machine

import (
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// A call lapses when its deadline passes, and a child that is not detached also when its parent ends.
// No input leaves a lapsed call open, so no handler starts even if the [Lapse] for it is late.

// lapse returns the event that ends a lapsed call, and its reason. The event is 0 for any other task.
func lapse(t *store.Task, now time.Time) (Event, string) {
	switch {
	case t.State.Over():
	case !t.DeadlineAt.IsZero() && !now.Before(t.DeadlineAt):
		return Fail, "its deadline has passed"
	case t.Link == store.LinkChild && t.Parent.Ended:
		return Cancel, "its parent has ended"
	}
	return 0, ""
}

// Lapse ends a call whose deadline has passed or whose parent has ended.
type Lapse struct{}

func (Lapse) apply(c *Change) error {
	if e, why := lapse(&c.Task, c.now); e != 0 {
		return c.move(e, why)
	}
	return ErrUnchanged
}

// endLapsed replaces a change that leaves a lapsed call open with the call's end. It also ends an unreadable
// task, which would otherwise run without its restrictions.
func (c *Change) endLapsed(in Input) error {
	e, why := lapse(&c.Task, c.now)
	if c.Before.Unreadable() && !c.Task.State.Over() {
		e, why = Fail, reasonUnreadable
	}
	if e == 0 || c.Before.Rev == 0 && c.Task.State != store.TaskRunning {
		return nil // a new call is stored first
	}
	*c = Change{Before: c.Before, Task: *c.Before, m: c.m, now: c.now}
	if err := c.move(e, why); err != nil {
		return err
	}
	c.Rejection = invalidTransition(e, c.Task.State)
	if o, ok := in.(*Operation); ok && o.Request.GetTurn() != 0 {
		c.Rejection = wireerr.New(wireerr.TurnEnded, "the call has ended: %s", why)
	}
	return nil
}

// StartTime sets the deadline of a call whose time begins now. ms is [store.Spec.DeadlineMS].
func StartTime(t *store.Task, ms int64, now time.Time) {
	t.DeadlineAt = time.Time{}
	if ms > 0 {
		t.DeadlineAt = now.Add(time.Duration(ms) * time.Millisecond)
	}
	if at := t.Parent.DeadlineAt; t.Link == store.LinkChild && !at.IsZero() && (ms == 0 || at.Before(t.DeadlineAt)) {
		t.DeadlineAt = at
	}
}

// restartTime gives a call that was retried explicitly a new deadline. It rejects a child that would
// lapse at once.
func (c *Change) restartTime() error {
	t := &c.Task
	StartTime(t, t.Spec.DeadlineMS, c.now)
	if e, why := lapse(t, c.now); e != 0 {
		return wireerr.New(wireerr.InvalidArgument, "the child cannot be retried, because %s: retry its parent", why)
	}
	return nil
}

// MayCall rejects a linked call from any process but the one that runs a turn of its parent.
func (m *Machine) MayCall(a Actor, parent *store.Task, turn uint64, now time.Time) error {
	if err := m.MayWrite(a, parent, turn); err != nil {
		return err
	}
	if !parent.IsCall() {
		return wireerr.New(wireerr.InvalidArgument, "parent: the task is not a call")
	}
	if e, why := lapse(parent, now); e != 0 {
		return wireerr.New(wireerr.TurnEnded, "the call has ended: %s", why)
	}
	return nil
}

// CalledAgain reports that a run of its parent's handler has asked for a child that exists. The first
// such request of a new attempt retries a child that has failed or was cancelled. The child thus keeps
// its own steps and children, and every replay within one attempt sees the same result.
//
// The error is [ErrFinal] if the child cannot be retried, so that a new one must replace it.
type CalledAgain struct {
	// ParentAttempt is the parent's current attempt.
	ParentAttempt int32
}

func (in CalledAgain) apply(c *Change) error {
	t := &c.Task
	if t.ParentAttempt >= in.ParentAttempt {
		return ErrUnchanged
	}
	t.ParentAttempt = in.ParentAttempt
	switch {
	case !t.State.Over() || t.State == store.TaskCompleted || t.Gate == store.GateReplaced:
		return nil
	case t.Grant.GrantID != "": // its grant has ended with it
		return ErrFinal
	}
	return c.retry("its parent was retried")
}
