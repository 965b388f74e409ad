package cascade

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// WithinBudget returns an input of the dispatcher, or [machine.BudgetSpent] if that input would begin a root call
// whose caller has used up the daily budget while the call was queued.
func (s *Service) WithinBudget(ctx context.Context, t *store.Task, in machine.Input) (machine.Input, error) {
	if _, assigns := in.(machine.AssignWorker); !assigns || !machine.NeverRan(t) {
		return in, nil
	}
	// Each full hour includes midnight, and makes up for a change that no gateway has seen.
	nextHour := s.o.Now().Truncate(time.Hour).Add(time.Hour)
	err := s.CheckDailyBudget(ctx, t)
	if spent, ok := errors.AsType[*wireerr.Error](err); ok {
		return machine.BudgetSpent{Cause: spent, RecheckAt: nextHour}, nil
	}
	return in, err
}

// SweepChangedBudgets returns the calls that wait for a budget to their queues, after their agent's controls have
// changed. It compares with the run before the last, and so handles a change twice,
// because a wait under the old budget may still be in flight. Every
// gateway runs it, because one that is elected later would not know of a removed budget.
func (s *Service) SweepChangedBudgets(ctx context.Context) error {
	if err := s.o.Controls.Await(ctx); err != nil {
		return err
	}
	now := s.o.Controls.ByPool()
	for pool, before := range s.sweptControls[0] {
		if slices.Equal(before, now[pool]) || !slices.ContainsFunc(before, store.AgentControl.HasBudget) {
			continue
		}
		queued := store.TaskFilter{
			Workspaces: []string{pool.Workspace}, Implementation: pool.Implementation, Calls: true, States: []store.TaskState{store.TaskQueued}, OldestFirst: true,
		}
		if err := s.o.Writer.EachPage(ctx, queued, func(calls []store.Task) error { return s.endBudgetWaits(ctx, calls) }); err != nil {
			return err
		}
	}
	s.sweptControls[0], s.sweptControls[1] = s.sweptControls[1], now
	return nil
}

func (s *Service) endBudgetWaits(ctx context.Context, calls []store.Task) error {
	for i := range calls {
		if t := &calls[i]; machine.AwaitsBudget(t) {
			if _, err := s.o.Writer.Change(ctx, t.ID, machine.Deadline{Rev: t.Rev}); err != nil && !machine.LostRace(err) {
				return err
			}
		}
	}
	return nil
}
