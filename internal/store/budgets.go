package store

import "context"

// Budget names the root call whose budgets pay for a call. It is the member "budget" of [Task.Spec], from
// which a trigger copies it into a [Charge] with each report of tokens.
type Budget struct {
	// Root is the id of the root call. The other texts are its RootCaller, Implementation and Target.
	Root           string `json:"root"`
	Caller         string `json:"caller"`
	Implementation string `json:"implementation"`
	Target         string `json:"target"`
	// Cleanup marks a clean-up and the calls below it. They count, but no budget stops them.
	Cleanup bool `json:"cleanup,omitempty"`
}

// Queue returns the queue of the root call.
func (b *Budget) Queue(workspace string) CallQueue {
	if b.Target == "" {
		return CallQueue{Pool: Pool{workspace, b.Implementation}}
	}
	return CallQueue{Target: b.Target}
}

// Charge is a report of tokens that has not been checked against its budget yet. It outlives its call, so
// that a caller cannot avoid it by deleting the conversation.
type Charge struct {
	Budget
	// Workspace and RootID are those of the call that has reported the tokens.
	ID, Workspace, RootID string
	Tokens                int64
}

// Budgets stores what the calls with a [Budget] have spent. Each sum includes the pending charges. Its methods
// are safe to retry.
type Budgets interface {
	// PendingCharges returns up to limit charges.
	PendingCharges(ctx context.Context, limit int) ([]Charge, error)
	// SettleCharges moves those charges that are still pending into the sums of their roots, and of their callers on a day.
	SettleCharges(ctx context.Context, charges []Charge, day Day) error
	// SpentByRoots returns the tokens of each [Budget.Root].
	SpentByRoots(ctx context.Context, roots []string) (map[string]int64, error)
	// SpentByCaller returns the tokens of a caller at an implementation on a day, by [Budget.Target].
	SpentByCaller(ctx context.Context, caller string, pool Pool, day Day) (map[string]int64, error)
}
