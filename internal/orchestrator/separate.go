package orchestrator

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// LaunchFor creates a separate launch for the target of a queued task. It implements
// [task.Launcher], whose sweep calls it again while the task is queued.
//
// The cooldown applies to a target that was launched cooldownLaunches times for one attempt and
// never began it.
func (s *Service) LaunchFor(ctx context.Context, t store.Task) error {
	a, err := address.Parse(t.Target)
	if err != nil {
		return err
	}
	active, err := s.o.Store.Tasks(ctx, store.TaskFilter{Launch: t.Target, Active: true}, store.TaskPage{}, 1)
	if err != nil || len(active) > 0 {
		return err
	}
	recent, err := s.recentLaunches(ctx, t.Target, s.o.Now())
	if err != nil {
		return err
	}
	spec := task.Spec{For: fmt.Sprintf("%s/%d", t.ID, t.Attempt)}
	if t.StartedAt.IsZero() && len(recent) == cooldownLaunches && !slices.ContainsFunc(recent, func(launch store.Task) bool {
		other, err := task.DecodeSpec(launch.Spec)
		return err != nil || other.For != spec.For
	}) {
		return nil
	}
	if own, err := task.DecodeSpec(t.Spec); err == nil {
		spec.Overrides = own.Overrides
	}
	spec.ReadAt, err = s.readAt(ctx, t.Target)
	if err != nil {
		return err
	}
	if _, err = s.createLaunch(ctx, a, t.Creator, spec); errors.Is(err, errBudget) {
		s.stats.OverBudget.Add(1)
		return nil
	}
	return err
}
