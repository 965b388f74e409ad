package cascade

import (
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// A budget limits the model tokens of one request, or of one caller in a day. A request is a root call together
// with all calls that are made for it, so the root gets a [store.Budget], and those calls inherit it.
//
// When a handler reports tokens, the store adds a pending row, called a charge, to the same write. Twice a second
// one gateway reads the charges, and stops each root that has exceeded its limit. Only then does it settle the
// charges, which adds them to the totals and deletes them. If it dies in between, the charges are still pending,
// so another gateway finishes the work.

const (
	BudgetsEvery = 500 * time.Millisecond
	// chargesPage is the number of charges that one transaction settles.
	chargesPage = 500
)

// OpenBudget makes a new call the root of a budget, if it has no parent and its agent has a budget.
func (s *Service) OpenBudget(t *store.Task) {
	if t.Link != "" || len(s.o.Controls.Budgets(t.Queue())) == 0 {
		return
	}
	t.Spec.Budget = &store.Budget{Root: t.ID, Caller: t.RootCaller, Implementation: t.Implementation, Target: t.Target}
}

// rejectOrStopOverBudget rejects a call that would begin although a budget is spent: that of its root, or for a root
// its caller's daily one. If the call is a descendant, it also fails the root and cancels the whole tree.
func (s *Service) rejectOrStopOverBudget(ctx context.Context, t *store.Task) error {
	budget := t.Spec.Budget
	if budget == nil || budget.Cleanup {
		return nil
	}
	isRoot, isNew := budget.Root == t.ID, t.Rev == 0
	if isRoot {
		err := s.CheckDailyBudget(ctx, t)
		if err != nil || isNew {
			return err
		}
	}
	limit := s.o.Controls.TokensPerCall(budget.Queue(t.Workspace))
	if limit == 0 {
		return nil
	}
	spent, err := s.o.Store.SpentByRoots(ctx, []string{budget.Root})
	if err != nil || spent[budget.Root] <= limit {
		return err
	}
	exceeded := overBudget(spent[budget.Root], limit)
	if !isRoot {
		// The parent's turn must end before it gets the error. Otherwise its journal would keep that for the retry.
		err = s.stopRoot(ctx, budget.Root, t.RootID, exceeded)
		if err != nil {
			return err
		}
	}
	return exceeded
}

func overBudget(spent, limit int64) *wireerr.Error {
	return wireerr.New(wireerr.BudgetExceeded, "the request has used %d model tokens; its budget is %d", spent, limit)
}

// CheckDailyBudget rejects a root call whose caller has used up today's model tokens for this agent. Days are in
// UTC. It accepts any call that is not the root of a budget, without a statement.
func (s *Service) CheckDailyBudget(ctx context.Context, root *store.Task) error {
	if budget := root.Spec.Budget; budget == nil || budget.Root != root.ID {
		return nil
	}
	today := store.DayOf(s.o.Now().UnixMilli())
	for _, control := range s.o.Controls.Budgets(root.Queue()) {
		if control.TokensPerCallerDay == 0 {
			continue
		}
		byTarget, err := s.o.Store.SpentByCaller(ctx, root.RootCaller, root.Pool(), today)
		if err != nil {
			return err
		}
		var spent int64
		for target, tokens := range byTarget {
			if control.Covers(target) {
				spent += tokens
			}
		}
		if spent >= control.TokensPerCallerDay {
			midnight := (today + 1).Start().Format(time.RFC3339)
			return wireerr.New(wireerr.BudgetExceeded, "the caller has used %d model tokens today; its daily budget is %d, and resets at %s",
				spent, control.TokensPerCallerDay, midnight).With("resets_at", midnight)
		}
	}
	return nil
}

// SweepBudgets adds the new token reports to the budgets. It skips the database if no agent has a budget.
func (s *Service) SweepBudgets(ctx context.Context) error {
	if !s.o.Controls.AnyBudget() {
		return nil
	}
	return s.SettleCharges(ctx)
}

// SettleCharges stops the roots that the pending charges have taken over their budgets, and then adds those charges
// to the stored totals.
func (s *Service) SettleCharges(ctx context.Context) error {
	if err := s.o.Controls.Await(ctx); err != nil {
		return err
	}
	for {
		charges, err := s.o.Store.PendingCharges(ctx, chargesPage)
		if err != nil || len(charges) == 0 {
			return err
		}
		err = s.stopExceeded(ctx, charges)
		if err != nil {
			return err
		}
		err = s.o.Store.SettleCharges(ctx, charges, store.DayOf(s.o.Now().UnixMilli()))
		if err != nil || len(charges) < chargesPage {
			return err
		}
	}
}

// stopExceeded stops each root that some charges belong to, if it is over its budget.
func (s *Service) stopExceeded(ctx context.Context, charges []store.Charge) error {
	byRoot := map[string]store.Charge{}
	for _, charge := range charges {
		byRoot[charge.Root] = charge
	}
	spent, err := s.o.Store.SpentByRoots(ctx, slices.Collect(maps.Keys(byRoot)))
	if err != nil {
		return err
	}
	for root, charge := range byRoot {
		limit := s.o.Controls.TokensPerCall(charge.Queue(charge.Workspace))
		if limit > 0 && spent[root] > limit {
			err = errors.Join(err, s.stopRoot(ctx, root, charge.RootID, overBudget(spent[root], limit)))
		}
	}
	return err
}

// stopRoot fails a root call unless it has ended, and cancels the calls that are made for it. group is their
// [store.Task.RootID]. It works from the top down, so that no handler acts on the cancellation of its child.
func (s *Service) stopRoot(ctx context.Context, root, group string, cause *wireerr.Error) error {
	_, err := s.o.Writer.Change(ctx, root, machine.Command{Event: machine.Fail, Reason: cause.Error()})
	if err != nil && !machine.LostRace(err) {
		return err
	}
	var levels [machine.MaxAncestors + 1][]store.Task
	err = s.o.Writer.EachPage(ctx, store.TaskFilter{RootIDs: []string{group}, Active: true}, func(calls []store.Task) error {
		for _, call := range calls {
			spec := &call.Spec
			if spec.Budget != nil && spec.Budget.Root == root && !spec.Budget.Cleanup {
				depth := len(spec.Ancestors)
				levels[depth] = append(levels[depth], call)
			}
		}
		return nil
	})
	for depth := 0; depth < len(levels) && err == nil; depth++ {
		_, err = s.o.Writer.EndAll(ctx, levels[depth], machine.Command{Event: machine.Cancel, Reason: cause.Error()})
	}
	return err
}
