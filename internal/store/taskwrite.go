package store

import (
	"cmp"
	"context"
	"errors"
	"sync/atomic"
)

// TaskWriter writes tasks. Its methods are safe to retry.
type TaskWriter interface {
	// SaveTasks creates and updates distinct tasks in one transaction, and sets the results of the
	// writes. Each write is stored with all its parts or not at all, whatever happens to the others.
	//
	// Either all writes of a group have Output or none has, so that concurrent groups lock in one
	// order. A restart, an admission and a launch that needs [ErrActive] need a transaction of their own; see [SaveAlone].
	SaveTasks(ctx context.Context, writes []*TaskWrite) error
	// ExistingTask returns the task that prevents the creation of t: the one with its id, the one
	// with its creator's or owner's idempotency key in the workspace, the one with its shared key, or the
	// active launch of its identity. The task with the shared key may be deleted; see [Task.OnlyKeyRemains].
	ExistingTask(ctx context.Context, t *Task) (found Task, ok bool, err error)
}

// TaskWrite is one write of [TaskWriter.SaveTasks].
//
// A new task gets revision 1. An update stores the mutable fields if the stored revision is still
// Task.Rev. Of concurrent updates of one revision exactly one succeeds, which is the only guard that
// transitions need. The others read the task and decide again.
type TaskWrite struct {
	// Task is a new task if Create is set, and otherwise a changed copy of one that the store has
	// returned. If Done, it becomes the stored task.
	Task   Task
	Create bool
	// Join adds a new call to its conversation, if that needs no decision about other calls.
	Join *Join
	// Viewer is the user id by which [TaskFilter.Viewer] finds a new task, or empty.
	Viewer string
	// Sequence has the new tasks that must be stored in their order, or is nil.
	Sequence *Sequence

	// Only an update can have the next six parts.

	// Output are numbered events that precede those of the transition.
	Output []TaskEvent
	// Step is stored, or replaces the step with its name.
	Step *CallStep
	// Record is appended to the journal. The writer has checked that it is the next, and within the limits.
	Record *JournalRecord
	// Restart is set for a new attempt that keeps earlier output or a question.
	Restart *TaskRestart
	// Failure is stored, unless its attempt has one. That of [HoldAttempt] replaces the last.
	Failure *CallFailure
	// Admission makes the transaction fail with [ErrHeldBack] unless the call may run.
	Admission *Admission

	// Written makes an update without Output fail unless the task's turn has that many events. It has
	// fewer after the database has lost commits. An active launch ignores it.
	Written int64

	// Alone reports that no other write depends on this transaction, so that it may wait for the
	// storage quota. [SaveAlone] sets it.
	Alone bool

	// Done is false if the revision has changed, if the first seq of Output is taken, or if there is
	// an [TaskWriter.ExistingTask].
	Done bool
	// Events are the events that the write has added. They are missing after a restart, and may be
	// missing after a retry.
	Events []TaskEvent
	// Err rejects this write, and affects no other. It is [ErrText] or [ErrRange] for an invalid task,
	// [ErrSaveAlone], [ErrNotJoined], or the rejection by the storage quota.
	Err error
}

// Joins reports whether the write has a [JournalRecord.Joined].
func (w *TaskWrite) Joins() bool { return w.Record != nil && w.Record.Joined != nil }

// TaskRestart describes a new attempt of a call. After [TaskWrite.Output] its history gets a reset, the
// status "queued" with Reason, Repeated, and the status of the task unless that is queued.
type TaskRestart struct {
	Reason string
	// Repeated is from [TaskEvent.Repeated]; the store numbers it.
	Repeated []TaskEvent
	// JournalLength is the number of records from which Repeated was derived, or nil if no worker can add one.
	// A record changes no revision, so the transaction checks it, and fails with [ErrJournalGrew].
	JournalLength *int64
	// Empty deletes the call's journal, its steps, and its view of the state with its pending writes.
	Empty bool
}

// ErrJournalGrew rejects a restart that a worker's record has overtaken.
var ErrJournalGrew = errors.New("store: the journal has grown")

// ErrSaveAlone rejects a write that would make its group wait. The writer passes it to [SaveAlone].
var ErrSaveAlone = errors.New("store: the write needs a transaction of its own")

// Sequence keeps one client's new tasks in order while they share transactions. Once one of them has got
// [ErrSaveAlone], the later ones get it too, because they would otherwise be stored first. Its methods are safe for
// concurrent use, and accept nil.
type Sequence struct{ interrupted atomic.Bool }

// Interrupt records that a task has got [ErrSaveAlone].
func (s *Sequence) Interrupt() {
	if s != nil {
		s.interrupted.Store(true)
	}
}

// Interrupted reports whether Interrupt has been called.
func (s *Sequence) Interrupted() bool { return s != nil && s.interrupted.Load() }

// IsActiveLaunch reports whether the task is a launch that has not ended.
func (t *Task) IsActiveLaunch() bool { return t.Launch != "" && t.EndedAt.IsZero() }

// SaveAlone stores one write in a transaction of its own, and finds the cause of a conflict. If a new
// task is not Done, w.Task becomes the existing one. An update that would give an identity a second
// active launch fails with [ErrActive].
func SaveAlone(ctx context.Context, s TaskWriter, w *TaskWrite) error {
	w.Alone = true
	// A conflicting launch may end before it is read. The creation is then tried again.
	for range 3 {
		err := s.SaveTasks(ctx, []*TaskWrite{w})
		if err != nil || w.Err != nil || w.Done {
			return cmp.Or(err, w.Err)
		}
		if !w.Create {
			return checkOnlyLaunch(ctx, s, &w.Task)
		}
		existing, found, err := s.ExistingTask(ctx, &w.Task)
		if err != nil {
			return err
		}
		if found {
			w.Done = existing.ID == w.Task.ID // the response to an earlier try was lost
			w.Task = existing
			return nil
		}
	}
	return ErrActive
}

// checkOnlyLaunch returns [ErrActive] if t is an active launch, and its identity has another one.
func checkOnlyLaunch(ctx context.Context, s TaskWriter, t *Task) error {
	if !t.IsActiveLaunch() {
		return nil
	}
	other, found, err := s.ExistingTask(ctx, &Task{Launch: t.Launch})
	if found && other.ID != t.ID {
		return ErrActive
	}
	return err
}
