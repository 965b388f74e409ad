package store

import "context"

// TaskCount counts calls and other tasks.
type TaskCount struct{ Calls, Tasks int64 }

// Demand counts the work of pools and targets. It reads no task that has ended or waits.
type Demand interface {
	// CountQueued counts the tasks of a queue that a worker could begin now, up to most.
	CountQueued(ctx context.Context, q CallQueue, most int) (TaskCount, error)
	// CountQueuedByCustomer is CountQueued for the tasks that are not calls. It skips some customers.
	CountQueuedByCustomer(ctx context.Context, q CallQueue, skip []string, most int) (map[string]int64, error)
	// CountRunning counts the tasks that connected workers hold, for each pool that has any.
	CountRunning(ctx context.Context) (map[Pool]TaskCount, error)
}
