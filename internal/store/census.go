package store

import (
	"context"
	"time"
)

// PendingSegment is a [Segment] with the committed position of its address.
type PendingSegment struct {
	Address string
	Last    int64
	Data    []byte
	Sizes   []byte
	// Committed is -1 if the address has no position.
	Committed int64
}

// RetryCount describes the retries of one address or pool.
type RetryCount struct {
	Address string
	Retries int64
	// OldestMS is the earliest time at which one of them was written.
	OldestMS int64
	// First is the lowest of their positions.
	First int64
}

// TaskQueue describes the queued tasks of one target or pool.
type TaskQueue struct {
	Workspace, Target, Implementation string
	Mode                              TaskMode
	Tasks                             int64
	// OldestMS is the time at which the oldest of them was queued.
	OldestMS int64
	// OldestReadyMS omits those that wait for a backoff or their conversation. It is 0 if all do.
	OldestReadyMS int64 `json:"-"`
}

// OpenTaskCount is the number of a workspace's tasks that have not ended.
type OpenTaskCount struct {
	Workspace string
	Tasks     int64
}

// WebhookCount describes the deliveries of one endpoint.
type WebhookCount struct {
	Endpoint   string
	Deliveries int64
	// OldestMS is the time at which the oldest of them was stored.
	OldestMS int64
}

// FailingLaunch is the last failed launch of a target.
type FailingLaunch struct {
	Pool
	Target, TaskID string
}

// SilentTask is a running task that has not reported for some time.
type SilentTask struct {
	ID, Worker string
	// SinceMS is the time of its last report or transition.
	SinceMS int64
}

// Census reads the data for a count of all pending work. Its cost grows with that work, so
// callers cache the results.
type Census interface {
	// PendingSegments returns up to limit segments of all addresses, ordered by address and
	// position. They follow the segment after; the zero value selects the first.
	PendingSegments(ctx context.Context, after PendingSegment, limit int) ([]PendingSegment, error)
	// RangeAddresses returns up to limit addresses that have a [Range] other than a pointer, in
	// order, from the address first on.
	RangeAddresses(ctx context.Context, first string, limit int) ([]string, error)
	// CountRetries counts the retries of each pool, and those of each address that its committed
	// position has passed. It covers the addresses from first to last, inclusive.
	CountRetries(ctx context.Context, first, last string) ([]RetryCount, error)
	// CountOpenTasks returns the workspaces that have open tasks, the fullest first. It reads only counters.
	CountOpenTasks(ctx context.Context) ([]OpenTaskCount, error)
	// LimitUses returns the holders that use the most of each limit, up to a number for each, in no order.
	LimitUses(ctx context.Context, each int) ([]LimitUse, error)
	// CountWebhooks returns the endpoints that have deliveries, by name.
	CountWebhooks(ctx context.Context) ([]WebhookCount, error)
	// TaskQueues returns the queues that have a task, in no order.
	TaskQueues(ctx context.Context) ([]TaskQueue, error)
	// CallCounts counts the open calls, and those that have failed since a time.
	CallCounts(ctx context.Context, failedSince time.Time) ([]CallCount, error)
	// TaskCounts is CallCounts for the tasks that are neither calls nor launches. It leaves OldestMS 0.
	TaskCounts(ctx context.Context, failedSince time.Time) ([]CallCount, error)
	// FailingLaunches returns the targets with a launch that has failed since a time, the latest first. It omits
	// those with a later launch that began to run by startedBy, and has not failed. A task that was its own
	// launch counts if its worker did not connect, until that worker has begun a later task. The idle agents of a
	// crashed host get no later launch, so such a launch of any agent of their implementation counts for them all.
	FailingLaunches(ctx context.Context, since, startedBy time.Time) ([]FailingLaunch, error)
	// SilentTasks counts the running tasks that have had no report and no transition since a time. It returns up to
	// limit of them, the longest silent first. It omits calls, launches without work and the tasks of timers.
	SilentTasks(ctx context.Context, since time.Time, limit int) (longest []SilentTask, total int64, err error)
	// CountFailedRetries counts the retries with a failed attempt, the address with the most first.
	CountFailedRetries(ctx context.Context) ([]RetryCount, error)
}
