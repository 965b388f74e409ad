package machine

import (
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// During a rolling deploy, an old worker of a pool can get a task whose type only the new workers handle. No handler has
// run, so the task returns to its queue within its attempt.

// maxFreeTurns is the number of assignments that may use no attempt before an unhandled task fails like any other.
const maxFreeTurns = 20

// unhandledDelays spread those assignments over about six minutes, as for a job. The task's own policy is meant for
// failures of its work.
var unhandledDelays = store.RetryPolicy{InitialMS: 200, MaxMS: (30 * time.Second).Milliseconds()}

// freeTurns returns the number of a running task's earlier assignments that have used no attempt.
func freeTurns(t *store.Task) int64 { return max(t.Turn-int64(t.Attempt), 0) }

// mayPassOn reports whether a task whose worker has no handler for it keeps its attempt.
func mayPassOn(t *store.Task) bool {
	return t.Mode == store.TaskPool && !t.IsCall() && t.State == store.TaskRunning && freeTurns(t) < maxFreeTurns
}

// passOn queues a running task again, after a delay. It then prefers another worker.
func (c *Change) passOn(why string) error {
	t := &c.Task
	noteFailedWorker(t, notSilent)
	err := c.move(Interrupt, why)
	t.StartedAt, t.DueAt = time.Time{}, c.now.Add(RetryDelay(&unhandledDelays, int32(freeTurns(t))+1, 0))
	return err
}
