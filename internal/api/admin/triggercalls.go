package admin

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
	"github.com/aether-gateway/gateway/internal/router/forward"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// maxTriggerCount is how far the stored calls of a trigger are counted.
const maxTriggerCount = 10_000

// countTriggerCalls counts the calls that match a filter, under each name and principal that a trigger has had.
func (s *Service) countTriggerCalls(ctx context.Context, t *forward.Trigger, f store.TaskFilter) (total int, err error) {
	type caller struct{ name, principal string }
	callers := map[caller]bool{{t.ID(), t.Principal.String()}: true}
	for _, d := range t.Definitions() {
		callers[caller{d.Name, d.Principal.String()}] = true
	}
	for c := range callers {
		f.Calls, f.Type, f.RootCaller = true, "trigger:"+c.name, c.principal
		_, count, err := s.o.Store.SearchTasks(ctx, f, store.TaskPage{}, 1, maxTriggerCount)
		if err != nil {
			return 0, err
		}
		total += count
	}
	return min(total, maxTriggerCount), nil
}

// FailedTriggerCalls counts the stored calls of a trigger that have failed, whatever their target, up to 10,000.
func (s *Service) FailedTriggerCalls(ctx context.Context, t *forward.Trigger) (int, error) {
	return s.countTriggerCalls(ctx, t, store.TaskFilter{States: []store.TaskState{store.TaskFailed}})
}

// formerTargets returns warnings for each target other than this gateway's that has open calls of a trigger.
func (s *Service) formerTargets(ctx context.Context, t *forward.Trigger) (warnings []string, err error) {
	seen := []address.Address{t.To}
	for i, d := range t.Definitions() {
		isNext := i == 0 && len(d.Gateways) > 0 // this gateway may be the outdated one
		if isNext || slices.Contains(seen, d.To) {
			continue
		}
		seen = append(seen, d.To)
		queued := store.TaskFilter{States: []store.TaskState{store.TaskQueued}, Workspaces: []string{d.To.Workspace()}, Implementation: d.To.Implementation()}
		if d.To.Prefix() == address.PrefixTaskBroadcast {
			queued.Modes = []store.TaskMode{store.TaskPool}
		} else {
			queued.Target = d.To.String()
		}
		count, err := s.countTriggerCalls(ctx, t, queued)
		if err != nil {
			return nil, err
		}
		if count > 0 {
			warnings = append(warnings, fmt.Sprintf("its former target %s still has queued calls (%d); run a worker there until they have ended, because no replay moves them", d.To, count))
		}
		begun := queued
		begun.States = []store.TaskState{
			store.TaskAssigned, store.TaskStarting, store.TaskRunning,
			store.TaskWaitingInput, store.TaskWaitingAuthority, store.TaskWaitingDependency, store.TaskHibernated,
		}
		count, err = s.countTriggerCalls(ctx, t, begun)
		if err != nil {
			return nil, err
		}
		if count > 0 {
			warnings = append(warnings, fmt.Sprintf("its former target %s still has running or waiting calls (%d); they need a worker there, and no new event joins them", d.To, count))
		}
	}
	return warnings, nil
}

// watchFormerTargets returns the job that logs those warnings.
func (s *Service) watchFormerTargets() maintenance.Job {
	return maintenance.Job{Name: "find calls to former targets", Every: 10 * time.Minute, AtStart: true, Run: func(ctx context.Context) error {
		for _, t := range s.o.Triggers {
			select {
			case <-t.Registered():
			case <-ctx.Done():
			}
			warnings, err := s.formerTargets(ctx, t)
			if err != nil {
				return err
			}
			for _, text := range warnings {
				s.o.Logger.Warn("a trigger has left calls behind", "trigger", t.Name, "detail", text)
			}
		}
		return nil
	}}
}
