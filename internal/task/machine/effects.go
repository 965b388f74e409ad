package machine

import "github.com/aether-gateway/gateway/internal/store"

// Effects is a set of actions that follow the write of a change. A sweep or a poll makes up for
// those that a dying gateway loses, apart from StopWorker, DoubtWorker and the records of Ended.
type Effects uint16

// The effects.
const (
	// Dispatch finds a worker or an orchestrator for the queued task.
	Dispatch Effects = 1 << iota
	// NotifyCreator reports the new state to the task's creator.
	NotifyCreator
	// StopWorker notifies the previous worker that it must stop.
	StopWorker
	// CheckDependencies looks up whether the tasks that this one waits for have ended, or a callback has arrived.
	CheckDependencies
	// Ended records the task's end, and wakes the tasks that wait for it.
	Ended
	// LaunchFailed reports that the last attempt to launch an identity has failed.
	LaunchFailed
	// CheckBacklog launches the identity again if it has unread messages. They could not cause a launch
	// of their own while this one was active.
	CheckBacklog
	// FailQueued fails the tasks that are queued for the task's target.
	FailQueued
	// ArrangeThread admits the calls of the task's conversation that need wait no longer.
	ArrangeThread
	// ServeTarget dispatches the tasks that are queued for the task's target.
	ServeTarget
	// WakeDependents checks the tasks that wait for a call which has opened or closed a question, or is now [Parked].
	WakeDependents
	// AcquitSuspects lets the other suspects of a queue share workers, after a suspect has failed for its lost workers.
	AcquitSuspects
	// DoubtWorker checks whether the previous worker still claims its tasks, after its attempt had a report timeout.
	DoubtWorker
)

// Has reports whether the set contains an effect.
func (e Effects) Has(effect Effects) bool { return e&effect != 0 }

// Effects returns the effects of the change.
func (c *Change) Effects() Effects {
	before, after, e := c.Before, &c.Task, c.extra
	add := func(effect Effects, applies bool) {
		if applies {
			e |= effect
		}
	}
	moved := c.moved()
	changesQueue := before.Launch != after.Launch || before.Mode != after.Mode
	add(Dispatch, ready(after) && (moved || !before.DueAt.IsZero() || changesQueue))
	add(ArrangeThread, c.changesThread())
	add(NotifyCreator, moved && Notifiable(after))
	add(StopWorker, c.hadWorker() && before.AssignedTo != after.Creator &&
		(after.State == store.TaskCancelled || !before.Paused() && after.Paused()))
	add(WakeDependents, after.IsCall() && !after.State.Over() && moved && (before.Phase() == store.PhaseAsking || after.Phase() == store.PhaseAsking))
	add(WakeDependents, Parked(after) && !Parked(before))
	if moved && after.State.Over() {
		failed, onlyLaunch := after.State == store.TaskFailed, after.Mode == store.TaskStart
		e |= Ended
		add(LaunchFailed, failed && before.Launch != "" && (onlyLaunch || before.State != store.TaskRunning))
		add(CheckBacklog, (failed || IsHosted(after)) && before.Launch != "")
		add(FailQueued, failed && onlyLaunch && !IsReplica(after))
		add(ServeTarget, after.Launch != "" && !e.Has(FailQueued) && !IsReplica(after)) // other tasks of the identity may have waited for this launch
	}
	return e
}

// moved reports whether the change is a transition.
func (c *Change) moved() bool {
	return c.Before.State != c.Task.State || c.Before.Attempt != c.Task.Attempt
}

// hadWorker reports whether the task had a worker that StopWorker can reach. The worker of a call
// learns from its slot that the turn has ended.
func (c *Change) hadWorker() bool {
	t := c.Before
	return t.AssignedTo != "" && !t.IsCall() && (t.Launch == "" || t.State == store.TaskRunning)
}

// Notifiable reports whether a task's state has a notice for its creator. The caller of a call
// reads its events instead, and a launcher its status.
func Notifiable(t *store.Task) bool {
	return t.Creator != "" && !t.IsCall() && !IsReplica(t) && (t.State == store.TaskRunning || t.State == store.TaskQueued || t.State.Over())
}
