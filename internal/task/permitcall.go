package task

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// permitCall checks the call rules and the budgets for a call that begins, or begins again after its end. It
// gives a new root call its budget, and reads the store only for a call with a budget.
func (s *Service) permitCall(ctx context.Context, t *store.Task) *wireerr.Error {
	if denied := s.machine.CheckCallRules(t); denied != nil {
		return denied
	}
	if err := s.controls.Await(ctx); err != nil {
		return s.errors.StoreError(err)
	}
	if isNew := t.Rev == 0; isNew && machine.BudgetOf(t) == nil {
		s.openBudget(t)
	}
	return s.errors.Rejection(s.checkBudgets(ctx, t))
}

// permitNewCall is permitCall for a drafted task. It accepts the repeated
// request for a call that exists, because open calls go on.
func (s *Service) permitNewCall(ctx context.Context, t *store.Task) *wireerr.Error {
	if !t.IsCall() {
		return nil
	}
	denied := s.permitCall(ctx, t)
	if denied == nil || t.IdempotencyKey == "" {
		return denied
	}
	_, exists, err := s.o.Store.ExistingTask(ctx, t)
	if err != nil || exists {
		return s.errors.Rejection(err)
	}
	return denied
}
