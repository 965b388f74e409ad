package machine

import (
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// budgetReason begins the stored reason by which [AwaitsBudget] recognises a call, so it must not change.
const budgetReason = "it waits for its budget: "

// NeverRan reports whether no handler has begun a call. An assignment that was not claimed does not count.
func NeverRan(t *store.Task) bool { return t.Turn == 0 || t.Attempt == 1 && t.StartedAt.IsZero() }

// AwaitsBudget reports whether a call is in the backoff of [BudgetSpent].
func AwaitsBudget(t *store.Task) bool {
	return t.State == store.TaskQueued && NeverRan(t) && strings.HasPrefix(t.Reason, budgetReason)
}

// BudgetSpent replaces the assignment of a call whose caller has no daily budget left. The call fails, unless a
// trigger or a schedule has made it. No client would make such a call again, so it gets a backoff until RecheckAt.
type BudgetSpent struct {
	Cause     *wireerr.Error
	RecheckAt time.Time
}

func (in BudgetSpent) apply(c *Change) error {
	t := &c.Task
	if !ready(t) {
		return invalidTransition(Assign, t.State)
	}
	c.Rejection = ErrInvalidTransition
	c.extra |= Dispatch // the next call of its queue gets the slot
	if !Triggered(t) && !Scheduled(t) {
		return c.move(Fail, in.Cause.Error())
	}
	t.Reason, t.DueAt, t.ChangedAt = budgetReason+in.Cause.Message, in.RecheckAt, c.now
	return nil
}
