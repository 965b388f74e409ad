package task

import (
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// reconnectHold is how long an assigned task that has not begun waits for its
// worker's reconnect before it returns to the queue.
const reconnectHold = 5 * time.Second

// Timeouts limit how long a task waits for an absent holder. A holder is absent while the
// task's HolderGateway is empty.
type Timeouts struct {
	// Grace is for a task that has begun.
	Grace time.Duration
	// Retention is for a creator's own task that has not begun.
	Retention time.Duration
}

// Abandon records that the session of a task's holder has ended. A task that has
// not begun returns to the queue, at once if no reconnect is expected. A running
// task gets the grace window. A waiting task keeps waiting.
func (o Timeouts) Abandon(t *store.Task, clean bool, now time.Time) error {
	switch {
	case t.State.Over(), t.State == store.TaskQueued, t.HolderGateway == "":
		return ErrUnchanged
	case t.State == store.TaskAssigned && t.Mode != store.TaskSelf && (clean || t.HolderInstance == ""):
		return Move(t, Requeue, "its worker disconnected", now)
	case clean && Suspended(t.State):
		t.Launch = ""
	}
	t.HolderGateway = ""
	o.ensureDeadline(t, now)
	return nil
}

// ensureDeadline gives a deadline to a task whose holder is absent. [Service.Change] applies it
// to every change, so no transition can strand a task.
//
// A waiting task needs no deadline, because [Resume] queues it. It only releases its launch,
// which would block every other launch of the identity.
func (o Timeouts) ensureDeadline(t *store.Task, now time.Time) {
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
		if end := t.DisconnectedAt.Add(o.Grace); t.Launch != "" && (t.DueAt.IsZero() || end.Before(t.DueAt) && end.After(now)) {
			t.DueAt = end
		}
	case !t.DueAt.IsZero():
	case t.State != store.TaskAssigned:
		t.DueAt = now.Add(o.Grace)
	case t.Mode == store.TaskSelf:
		t.DueAt = now.Add(o.Retention)
	default:
		t.DueAt = now.Add(min(reconnectHold, o.Grace))
	}
}

// Adopt makes a session the holder of a task, and ends the wait for an absent one.
func Adopt(t *store.Task, identity, session, gateway string, now time.Time) {
	t.Holder, t.HolderSession, t.HolderGateway = identity, session, gateway
	t.DisconnectedAt, t.DueAt = time.Time{}, wakeAt(t, now)
}

// Suspended reports whether a task in the state waits for [Resume].
func Suspended(s store.TaskState) bool {
	_, ok := transitions[Resume][s]
	return ok
}
