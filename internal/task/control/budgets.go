package control

import (
	"context"
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
)

// Await waits until the controls have been read, so that no call escapes its budget while a gateway starts.
func (c *Controls) Await(ctx context.Context) error {
	if !c.unknown() {
		return nil
	}
	select {
	case <-c.Known():
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

// Budgets returns the controls of a queue that limit model tokens.
func (c *Controls) Budgets(q store.CallQueue) []store.AgentControl {
	return c.matching(q, store.AgentControl.HasBudget)
}

// TokensPerCall returns the lowest budget for a root call in a queue, or 0 if there is none.
func (c *Controls) TokensPerCall(q store.CallQueue) (limit int64) {
	for _, control := range c.Budgets(q) {
		if n := control.TokensPerCall; n > 0 && (limit == 0 || n < limit) {
			limit = n
		}
	}
	return limit
}

// AnyBudget reports whether any agent has a budget.
func (c *Controls) AnyBudget() bool {
	for _, controls := range *c.byPool.Load() {
		if slices.ContainsFunc(controls, store.AgentControl.HasBudget) {
			return true
		}
	}
	return false
}

// ByPool returns all controls. The caller must not modify them.
func (c *Controls) ByPool() map[store.Pool][]store.AgentControl { return *c.byPool.Load() }
