package machine

import (
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// ReconnectHold is how long an assigned task that has not begun waits for its worker's reconnect
// before it returns to the queue.
const ReconnectHold = 5 * time.Second

// ensureDeadline gives a deadline to a task whose holder is absent, which it is while
// HolderGateway is empty.
//
// A waiting task does not fail without its holder, because [Resume] then queues it. But if it is a launch, it blocks
// every other launch of its identity. It therefore releases the identity: at once if it has no holder, and otherwise
// after the grace window.
func (c *Change) ensureDeadline() {
	t, now, grace := &c.Task, c.now, c.m.Grace
	if t.State.Over() || t.State == store.TaskQueued || t.HolderGateway != "" {
		return
	}
	if Suspended(t.State) && t.Holder == "" {
		t.Launch = ""
	}
	if t.AssignedTo == "" {
		return
	}
	if t.DisconnectedAt.IsZero() {
		t.DisconnectedAt = now
	}
	switch {
	case Suspended(t.State):
		if t.Launch != "" {
			c.dueBy(t.DisconnectedAt.Add(grace))
		}
	case !t.DueAt.IsZero():
	case t.State != store.TaskAssigned:
		t.DueAt = now.Add(grace)
	case AwaitedProcess(t) != nil:
		t.DueAt = now.Add(exitPoll)
	case t.Mode == store.TaskSelf:
		t.DueAt = now.Add(c.m.Retention)
	default:
		t.DueAt = now.Add(min(ReconnectHold, grace))
	}
}

// dueBy makes the task due at a time, unless it is due earlier. A time that has passed replaces no deadline: the
// sweep has already handled it, and would otherwise find the task due again at once.
func (c *Change) dueBy(at time.Time) {
	if t := &c.Task; t.DueAt.IsZero() || at.Before(t.DueAt) && at.After(c.now) {
		t.DueAt = at
	}
}

// Deadline reports that the DueAt of a task has passed: the end of a delay, a backoff, a wait, a grace
// window, a start deadline or a report timeout.
type Deadline struct {
	// Rev is the revision whose deadline has passed.
	Rev int64
	// AcceptingSince is when the gateway began to accept connections without an interruption.
	AcceptingSince time.Time
	// Worker is the presence of the [LaunchedIdentity]. It is needed for a launch.
	Worker Presence
	// Lingers reports that the last worker of a retried call still runs a handler whose turn has ended.
	Lingers bool
	// Exited reports that the [AwaitedProcess] has exited.
	Exited  bool
	Silence Silence
}

func (in Deadline) apply(c *Change) error {
	t := &c.Task
	if t.Rev != in.Rev {
		return ErrUnchanged // the next sweep decides again
	}
	if !t.SilentSince.IsZero() {
		handled, err := c.expireSilence(in)
		if handled {
			return err
		}
	}
	switch until := c.m.Extension(t, in.AcceptingSince, c.now); {
	case !until.IsZero():
		t.DueAt = until
		return nil
	case t.State == store.TaskQueued:
		c.endBackoff(in.Lingers)
		return c.endDelay()
	case t.State.Over():
		t.DueAt = time.Time{}
		return nil
	case Suspended(t.State):
		return c.expireWait()
	case t.Launch != "":
		return c.expireLaunch(in.Worker)
	case t.State == store.TaskAssigned && t.Mode != store.TaskSelf:
		return c.move(Requeue, "its worker disconnected")
	case t.State == store.TaskAssigned && AwaitedProcess(t) != nil:
		return c.expireExitPoll(in.Exited)
	}
	return c.loseWorker("its worker did not reconnect in time")
}

// Extension returns the new deadline of a due task, or zero if the deadline stands. An attempt fails
// only if the gateway accepted connections during the whole window in which the worker could have
// connected. Otherwise the window begins again at acceptingSince.
func (m *Machine) Extension(t *store.Task, acceptingSince, now time.Time) time.Time {
	began, window := t.ChangedAt, m.Grace
	switch {
	case t.State == store.TaskQueued:
		return time.Time{} // a backoff
	case Suspended(t.State):
		w := t.Wait
		if w != nil && w.Woken(now) || t.Launch == "" && (w == nil || !w.TimedOut(now)) {
			return time.Time{}
		}
	case t.State == store.TaskRunning:
		began = t.DisconnectedAt
	case t.Launch != "":
		window = m.StartDeadline
	}
	if end := acceptingSince.Add(window); began.Before(acceptingSince.Truncate(time.Millisecond)) && end.After(now) {
		return end
	}
	return time.Time{}
}

// OnlyTimeDecides reports whether the deadline of a task is the end of a sleep or of a backoff. Unlike the other
// deadlines, it does not depend on which workers are connected, or could have connected.
func OnlyTimeDecides(t *store.Task, now time.Time) bool {
	if t.State == store.TaskQueued {
		return !AwaitsLingering(t)
	}
	w := t.Wait
	return Suspended(t.State) && w != nil && !IsHold(w) && w.Woken(now)
}

// QueueTimeout fails a task that has been queued for the retention. The task of an agent's timers has no such limit.
type QueueTimeout struct {
	// BehindExclusive reports that the call waits for an exclusive one. That wait has no limit, so its time begins again.
	BehindExclusive bool
	// HeldBackUntil is the last time at which an operator held back the task's queue, or zero. The task's time begins
	// again at that moment.
	HeldBackUntil time.Time
}

func (in QueueTimeout) apply(c *Change) error {
	if !ready(&c.Task) && !c.Task.Blocked() || c.now.Sub(c.Task.ChangedAt) < c.m.Retention {
		return ErrUnchanged
	}
	if c.Task.IsTimer() || c.Task.Blocked() && (in.BehindExclusive || c.Task.Exclusive) {
		c.Task.ChangedAt = c.now
		return nil
	}
	if c.now.Sub(in.HeldBackUntil) < c.m.Retention {
		c.Task.ChangedAt = in.HeldBackUntil
		return nil
	}
	if c.Task.Held() { // a hold has no limit
		return c.holdQueued(0)
	}
	return c.move(Fail, "no worker claimed it in time")
}
