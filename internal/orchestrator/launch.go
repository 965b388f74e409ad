package orchestrator

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/google/uuid"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/create"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// createLaunch stores a launch unless the identity has an active one. The sender becomes its
// creator, and so gets its status notices. The launch of a pool has the pool as its identity.
func (s *Service) createLaunch(ctx context.Context, a address.Address, sender string, spec store.Spec, budgets Budgets) (created bool, err error) {
	if _, supervised := s.Supervised(a.String()); supervised {
		return false, nil
	}
	if err := s.checkBudgets(ctx, budgets, a, sender); err != nil {
		return false, err
	}
	return s.storeLaunch(ctx, a, store.Task{Type: create.TypeStart, Creator: sender, MaxAttempts: s.o.MaxAttempts, Spec: spec})
}

// storeLaunch completes a new launch of an address, and stores it unless the identity has an active one.
func (s *Service) storeLaunch(ctx context.Context, a address.Address, t store.Task) (created bool, err error) {
	id, err := uuid.NewV7()
	if err != nil {
		return false, err
	}
	t.ID, t.Mode, t.Target, t.Launch = id.String(), store.TaskStart, a.String(), a.String()
	t.Workspace, t.Implementation, t.CreatedAt = a.Workspace(), a.Implementation(), s.o.Now()
	t.AssignedTo = machine.LaunchedIdentity(&t)
	assigned := false
	if machine.IsHosted(&t) {
		assigned, created, err = s.o.Dispatcher.StartHosted(ctx, t)
	}
	if !assigned {
		_, created, err = s.o.Creation.Create(ctx, t)
	}
	if created {
		s.stats.Started.Add(1)
	}
	return created, err
}

// LaunchFor creates a separate launch for the target of a queued task. It implements
// [dispatch.Launcher]. The task service calls it again in each sweep while the task is queued.
//
// LaunchFor creates nothing if the task has never started and the last cooldownLaunches launches
// within cooldownPeriod were all for its current attempt.
func (s *Service) LaunchFor(ctx context.Context, t store.Task) error {
	a, err := address.Parse(t.Target)
	if err != nil {
		return err
	}
	active, err := s.o.Store.Tasks(ctx, store.TaskFilter{Launch: t.Target, Active: true}, store.TaskPage{}, 1)
	if err != nil || len(active) > 0 {
		return err
	}
	recent, err := s.recentLaunches(ctx, t.Target, cooldownLaunches)
	if err != nil {
		return err
	}
	spec := store.Spec{For: fmt.Sprintf("%s/%d", t.ID, t.Attempt)}
	if t.StartedAt.IsZero() && len(recent) == cooldownLaunches && !slices.ContainsFunc(recent, func(launch store.Task) bool {
		return launch.Spec.For != spec.For
	}) {
		return nil
	}
	spec.Overrides = t.Spec.Overrides
	spec.ReadAt, err = s.readAt(ctx, t.Target)
	if err != nil {
		return err
	}
	if _, err = s.createLaunch(ctx, a, t.Creator, spec, s.budgets(hasStartTime(&t))); errors.Is(err, errBudget) {
		s.stats.OverBudget.Add(1)
		return nil
	}
	return err
}

// Implementation implements [dispatch.Launcher].
func (s *Service) Implementation(workspace, name string) *store.Implementation {
	i, _ := s.o.Registry.Find(name, workspace)
	return i
}

// Implementations implements [dispatch.Launcher].
func (s *Service) Implementations() []store.Implementation {
	if t := s.o.Registry.current.Load(); t != nil {
		return t.list
	}
	return nil
}

// CheckOverrides implements [dispatch.Launcher].
func (s *Service) CheckOverrides(workspace, implementation string, overrides map[string]string) error {
	i, ok := s.o.Registry.Find(implementation, workspace)
	if !ok {
		return fmt.Errorf("%w: implementation %q is not registered", ErrEntry, implementation)
	}
	return CheckOverrides(i, overrides)
}
