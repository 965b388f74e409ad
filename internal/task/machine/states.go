package machine

import (
	"errors"
	"fmt"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// Event is a kind of transition. An [Input] causes one, several or none.
type Event uint8

// The events.
const (
	// Assign gives the task to a worker or an orchestrator.
	Assign Event = iota + 1
	// Launch means that an orchestrator has claimed the task and is starting the worker.
	Launch
	// Run means that the worker has begun.
	Run
	// Complete, Fail, Cancel and Reject end the task.
	Complete
	Fail
	Cancel
	Reject
	// Requeue returns a task that has not begun to the queue. NextAttempt does the same for any
	// open task, and begins a new attempt.
	Requeue
	NextAttempt
	// Pause stops the work until Resume.
	Pause
	// AwaitInput, AwaitAuthority, AwaitDependency and Hibernate come from the worker. They
	// suspend the task until Resume.
	AwaitInput
	AwaitAuthority
	AwaitDependency
	Hibernate
	Resume
	// Retry begins a new attempt of a task that has ended.
	Retry
	// Interrupt returns a running resumable call, or a task that no handler has taken, to the queue within its attempt.
	Interrupt
	// Join completes a call that has not run, because another call has read its event.
	Join

	eventEnd
)

var eventNames = [eventEnd]string{
	"", "assigned", "started", "run", "completed", "failed", "cancelled", "rejected", "requeued", "retried",
	"paused", "made to wait for input", "made to wait for authority", "made to wait for other tasks", "hibernated", "resumed", "retried", "requeued",
	"joined",
}

// String returns the participle that completes the error text "cannot be ...".
func (e Event) String() string {
	if e >= eventEnd {
		e = 0
	}
	return eventNames[e]
}

// resumed is a placeholder for the task's ResumeTo state, or for the queue if its holder is
// absent.
const resumed store.TaskState = "(resumed)"

// transitions maps an event and a state to the next state. Any other combination is invalid.
var transitions = map[Event]map[store.TaskState]store.TaskState{
	Assign: {store.TaskQueued: store.TaskAssigned},
	Launch: {store.TaskAssigned: store.TaskStarting},
	Run:    {store.TaskAssigned: store.TaskRunning, store.TaskStarting: store.TaskRunning},
	Complete: {
		store.TaskAssigned: store.TaskCompleted, store.TaskStarting: store.TaskCompleted, store.TaskRunning: store.TaskCompleted,
	},
	Fail:   allActive(store.TaskFailed),
	Join:   {store.TaskQueued: store.TaskCompleted, store.TaskWaitingInput: store.TaskCompleted},
	Cancel: allActive(store.TaskCancelled),
	Reject: {
		store.TaskQueued: store.TaskRejected, store.TaskAssigned: store.TaskRejected, store.TaskStarting: store.TaskRejected,
	},
	Requeue:     {store.TaskAssigned: store.TaskQueued, store.TaskStarting: store.TaskQueued},
	Interrupt:   {store.TaskRunning: store.TaskQueued},
	NextAttempt: allActive(store.TaskQueued),
	Pause: {
		store.TaskQueued: store.TaskWaitingInput, store.TaskAssigned: store.TaskWaitingInput, store.TaskRunning: store.TaskWaitingInput,
	},
	AwaitInput:      awaits(store.TaskWaitingInput),
	AwaitAuthority:  awaits(store.TaskWaitingAuthority),
	AwaitDependency: awaits(store.TaskWaitingDependency),
	Hibernate:       awaits(store.TaskHibernated),
	Resume: {
		store.TaskWaitingInput: resumed, store.TaskWaitingAuthority: resumed, store.TaskWaitingDependency: resumed,
		// Its worker may have exited, so the task is assigned again.
		store.TaskHibernated: store.TaskQueued,
	},
	Retry: {
		store.TaskCompleted: store.TaskQueued, store.TaskFailed: store.TaskQueued,
		store.TaskCancelled: store.TaskQueued, store.TaskRejected: store.TaskQueued,
	},
}

// States returns all states in lifecycle order.
func States() []store.TaskState {
	return []store.TaskState{
		store.TaskQueued, store.TaskAssigned, store.TaskStarting, store.TaskRunning,
		store.TaskWaitingInput, store.TaskWaitingAuthority, store.TaskWaitingDependency, store.TaskHibernated,
		store.TaskCompleted, store.TaskFailed, store.TaskCancelled, store.TaskRejected,
	}
}

func allActive(to store.TaskState) map[store.TaskState]store.TaskState {
	row := map[store.TaskState]store.TaskState{}
	for _, s := range States() {
		if !s.Over() {
			row[s] = to
		}
	}
	return row
}

func awaits(to store.TaskState) map[store.TaskState]store.TaskState {
	return map[store.TaskState]store.TaskState{store.TaskAssigned: to, store.TaskStarting: to, store.TaskRunning: to}
}

// ErrInvalidTransition is wrapped by the error for an event that the task's state does not allow.
var ErrInvalidTransition = errors.New("task: invalid state transition")

func invalidTransition(e Event, s store.TaskState) error {
	if s.Over() {
		return fmt.Errorf("%w: the task is %s: it has already ended", ErrInvalidTransition, StateText(s))
	}
	return fmt.Errorf("%w: a task that is %s cannot be %s", ErrInvalidTransition, StateText(s), e)
}

// StateText returns a state as it is written in messages.
func StateText(s store.TaskState) string {
	switch s {
	case store.TaskWaitingInput:
		return "waiting for input"
	case store.TaskWaitingAuthority:
		return "waiting for authority"
	case store.TaskWaitingDependency:
		return "waiting for other tasks"
	}
	return string(s)
}

// move applies an event to t, and stores why as its reason. If the state does not allow the
// event, it leaves t unchanged and returns an error that wraps [ErrInvalidTransition].
//
// move clears the deadline, and the holder of a task that is requeued or has ended. After
// Assign the caller sets the worker, the holder and the deadline.
func move(t *store.Task, e Event, why string, now time.Time) error {
	to, ok := transitions[e][t.State]
	if !ok {
		return invalidTransition(e, t.State)
	}
	from := t.State
	if to == resumed {
		if to = t.ResumeTo; to == "" || to.Over() || !t.DisconnectedAt.IsZero() {
			to = store.TaskQueued
		}
	}
	t.State, t.ChangedAt, t.DueAt, t.Reason = to, now, time.Time{}, why
	switch e {
	case Assign:
		t.Turn++
	case Run:
		t.DisconnectedAt = time.Time{}
		beginReplay(&t.Replay)
	case Pause:
		t.ResumeTo, t.PausedAt = from, now
	case AwaitInput, AwaitAuthority, AwaitDependency, Hibernate:
		t.ResumeTo = store.TaskRunning
		markStarted(t, now)
		if t.IsCall() { // any process may run its next turn
			clearHolder(t)
			t.AssignedTo, t.ResumeTo, t.Replay.Plain = "", store.TaskQueued, !t.Replay.Required
		}
	case Resume:
		t.ResumeTo, t.PausedAt, t.Wait = "", time.Time{}, nil
	case NextAttempt, Retry:
		t.Attempt++
		t.Polling = false
		if from == store.TaskCancelled && t.Replay.Resumable {
			t.MaxAttempts++ // the cancelled attempt has not failed
		}
		if e == Retry {
			t.MaxAttempts = max(t.MaxAttempts, t.Attempt) // an explicit retry may exceed the limit
		}
		t.StartedAt, t.EndedAt, t.Replay.Losses = time.Time{}, time.Time{}, 0
	}
	switch {
	case to == store.TaskRunning, to == store.TaskCompleted:
		markStarted(t, now)
	case to == store.TaskQueued:
		clearHolder(t)
		t.AssignedTo = ""
		t.ResumeTo, t.PausedAt, t.Wait = "", time.Time{}, nil
	}
	if to.Over() {
		clearHolder(t)
		t.EndedAt, t.ResumeTo, t.PausedAt, t.Wait = now, "", time.Time{}, nil
		clearMissed(t)
	}
	t.AnnounceEnd = to.Over() && AnnouncesEnd(t)
	releaseGate(t)
	return nil
}

// markStarted records when the attempt began to run.
func markStarted(t *store.Task, now time.Time) {
	if t.StartedAt.IsZero() {
		t.StartedAt = now
	}
}

// clearHolder takes a task from its holder and invalidates its token.
func clearHolder(t *store.Task) {
	t.Holder, t.HolderSession, t.HolderGateway, t.TokenHash, t.DisconnectedAt = "", "", "", "", time.Time{}
	t.HolderInstance = ""
}

// Suspended reports whether a task in the state waits for [Resume].
func Suspended(s store.TaskState) bool {
	_, ok := transitions[Resume][s]
	return ok
}
