package cascade

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// PermitCall checks the call rules and the budgets for a call that begins, or begins again after its end. It
// gives a new root call its budget, and reads the store only for a call with a budget.
func (s *Service) PermitCall(ctx context.Context, t *store.Task) *wireerr.Error {
	if t.Unreadable() {
		return machine.UnreadableTask(t)
	}
	if denied := s.o.Machine.CheckCallRules(t); denied != nil {
		return denied
	}
	if err := s.o.Controls.Await(ctx); err != nil {
		return s.o.Errors.StoreError(err)
	}
	if isNew := t.Rev == 0; isNew && t.Spec.Budget == nil {
		s.OpenBudget(t)
	}
	return s.o.Errors.Rejection(s.rejectOrStopOverBudget(ctx, t))
}

// PermitNewCall checks the call rules and the budgets for a drafted task. Open calls go on whatever has changed
// since they began, so it accepts a client's retry of the request for a call that exists.
func (s *Service) PermitNewCall(ctx context.Context, t *store.Task) *wireerr.Error {
	if !t.IsCall() {
		return nil
	}
	denied := s.PermitCall(ctx, t)
	if denied == nil || t.IdempotencyKey == "" {
		return denied
	}
	_, exists, err := s.o.Store.ExistingTask(ctx, t)
	if err != nil || exists {
		return s.o.Errors.Rejection(err)
	}
	return denied
}
