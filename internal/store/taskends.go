package store

import (
	"context"
	"time"
)

// TaskEnd is an end of a task whose messages the log has not confirmed. It is stored in the transaction that ends
// the task, and has the fields that a retry of the task overwrites. An attempt ends its task at most once.
type TaskEnd struct {
	TaskID  string
	Attempt int32
	State   TaskState
	Reason  string
	AtMS    int64
}

// End returns the end of a task that has ended.
func (t *Task) End() TaskEnd {
	return TaskEnd{TaskID: t.ID, Attempt: t.Attempt, State: t.State, Reason: t.Reason, AtMS: t.EndedAt.UnixMilli()}
}

// TaskEnds is the outbox that [Task.AnnounceEnd] fills. An end is deleted with its task.
type TaskEnds interface {
	// ClaimTaskEnds returns up to limit ends whose last try is at least as old as delay, and records now as their last
	// try. The workspaces take turns, each beginning with the end that has waited longest.
	ClaimTaskEnds(ctx context.Context, now time.Time, delay time.Duration, limit int) ([]TaskEnd, error)
	// DeleteTaskEnds deletes ends by their task and attempt.
	DeleteTaskEnds(ctx context.Context, ends []TaskEnd) error
}
