package machine

import (
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// A step can run on after Stop, a deadline or a budget has ended its call. The call's clean-up and its retry wait for
// that step. Meanwhile the retried call is queued, but still names its last worker.

const (
	// LingerNotice is the time in which a worker learns of a call's end, and reports that its handler still runs.
	LingerNotice = time.Second
	// maxLinger is how long the gateway expects a step to run on after the end of its call.
	maxLinger = 5 * time.Minute
)

// MayLinger reports whether a call has ended under its worker so recently that a step may still run.
func MayLinger(t *store.Task, now time.Time) bool {
	return t.State.Over() && t.State != store.TaskCompleted && t.AssignedTo != "" && now.Sub(t.EndedAt) < maxLinger
}

// AwaitsLingering reports whether the retry of a call waits for the handler of its last turn. A queued launch
// names its worker too, but that one has yet to start.
func AwaitsLingering(t *store.Task) bool {
	return t.State == store.TaskQueued && t.AssignedTo != "" && t.Mode != store.TaskStart
}

// storesLate reports whether a call takes late writes. Kept state would change the conversation after its end.
func storesLate(t *store.Task) bool { return t.Replay.NeedsJournal() && !t.Replay.KeepsState }

// MayStoreLate rejects any worker but the one under which a call with a journal has just ended.
func (m *Machine) MayStoreLate(a Actor, t *store.Task, turn uint64, now time.Time) error {
	hadTurn := m.Roles(a, t)&Assignee != 0 && t.AssignedTo == a.Identity && uint64(t.Turn) == turn
	if hadTurn && storesLate(t) && (MayLinger(t, now) || AwaitsLingering(t)) {
		return nil
	}
	return m.turnEnded(a, t, turn)
}

// delayRetry makes a retried call wait for its last worker, if Stop, a deadline or a budget has ended the call under
// that worker. A worker that has itself failed the call runs no step any more.
func (c *Change) delayRetry() {
	ended := c.Before
	stopped := ended.State == store.TaskCancelled || !ended.DeadlineAt.IsZero() && !ended.EndedAt.Before(ended.DeadlineAt)
	overBudget := wireerr.CodeIn(ended.Reason) == wireerr.BudgetExceeded
	if (stopped || overBudget) && storesLate(ended) && MayLinger(ended, c.now) {
		c.Task.AssignedTo = ended.AssignedTo
	}
}

// ensureLingerDeadline gives a call that [AwaitsLingering] a deadline, which keeps it out of the queues as a backoff does.
func (c *Change) ensureLingerDeadline() {
	if t := &c.Task; AwaitsLingering(t) && t.DueAt.IsZero() {
		t.DueAt = c.now.Add(LingerNotice)
	}
}

// endBackoff applies the deadline of a queued task. A call whose last worker still lingers goes on waiting, and
// [Change.ensureLingerDeadline] gives it a new deadline.
func (c *Change) endBackoff(workerLingers bool) {
	t := &c.Task
	t.DueAt = time.Time{}
	if AwaitsBudget(t) {
		t.Reason, t.ChangedAt = "", c.now
	}
	if !workerLingers || c.now.Sub(t.ChangedAt) >= maxLinger {
		t.AssignedTo = ""
	}
	// The task only now begins to wait for a worker, so its [QueueTimeout] counts from here. There are two exceptions.
	// The short backoff of a mere launch counts towards the time for which it avoids its last orchestrator. And the
	// deadline of a blocked call is no backoff, but that timeout itself.
	if !AwaitsLingering(t) && t.Mode != store.TaskStart && !t.Blocked() {
		t.ChangedAt = c.now
	}
}
