package census

import (
	"context"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// provenAfter is how long a process must have run to end the failure of the launch before it. So a
// process that crashes just after it has connected does not look healthy in between.
const provenAfter = 10 * time.Second

const (
	// silentAfter is how long a running task may go without a report before it needs attention.
	silentAfter = time.Hour
	// maxSilent bounds [Failures.Silent].
	maxSilent = 5
)

// Failures describes the failing work other than calls.
type Failures struct {
	// Tasks has the open and the recently failed tasks of each implementation, without calls and launches.
	// AllTasks is their sum.
	Tasks    map[store.Pool]Calls
	AllTasks Calls
	// Launches has the latest failure first, and Retried the address with the most messages.
	Launches []store.FailingLaunch
	Retried  []store.RetryCount
	// SilentTasks counts the running tasks that may hang, and Silent has those that have been silent for longest.
	SilentTasks int64
	Silent      []store.SilentTask
}

// Failures returns the failing work, and when it was counted.
func (c *Census) Failures(ctx context.Context) (Failures, time.Time, error) {
	return c.failures.get(ctx)
}

func countFailures(ctx context.Context, from store.Census) (f Failures, err error) {
	now := time.Now()
	tasks, err := from.TaskCounts(ctx, now.Add(-Recent))
	if err != nil {
		return f, err
	}
	f.Tasks = byPool(tasks)
	for _, n := range tasks {
		f.AllTasks = f.AllTasks.plus(n)
	}
	f.Launches, err = from.FailingLaunches(ctx, now.Add(-Recent), now.Add(-provenAfter))
	if err != nil {
		return f, err
	}
	f.Silent, f.SilentTasks, err = from.SilentTasks(ctx, now.Add(-silentAfter), maxSilent)
	if err != nil {
		return f, err
	}
	f.Retried, err = from.CountFailedRetries(ctx)
	return f, err
}
