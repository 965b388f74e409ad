package task

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// Launcher knows the implementations that can be launched, and decides when to create a launch.
// Its methods without a context must not block.
type Launcher interface {
	// Implementation returns the entry that is registered for a workspace, or nil.
	// Implementations returns all entries. The caller must not modify them.
	Implementation(workspace, name string) *store.Implementation
	Implementations() []store.Implementation
	// CheckOverrides rejects launch parameters that are not overridable.
	CheckOverrides(workspace, implementation string, overrides map[string]string) error
	// LaunchFor creates a separate launch for the target of a queued task, unless a launch is
	// active or a budget or the cooldown forbids it.
	LaunchFor(ctx context.Context, t store.Task) error
	// CheckBacklog launches an identity if it has unread messages. It is called when a session
	// of the identity has ended, or its launch has failed.
	CheckBacklog(identity string)
	// Supervised reports whether a launcher runs the replicas of an address, which then gets no other
	// launches. failure is the launcher's latest one, or empty.
	Supervised(address string) (failure string, ok bool)
}

// noLauncher is the Launcher of a service without on-demand launch.
type noLauncher struct{}

func (noLauncher) Implementation(_, _ string) *store.Implementation { return nil }
func (noLauncher) Implementations() []store.Implementation          { return nil }
func (noLauncher) LaunchFor(context.Context, store.Task) error      { return nil }
func (noLauncher) Supervised(string) (string, bool)                 { return "", false }
func (noLauncher) CheckBacklog(string)                              {}

func (noLauncher) CheckOverrides(_, _ string, _ map[string]string) error {
	return errors.New("this task launches no worker")
}

const (
	// TokenParam is the launch parameter that carries the worker's token. Only the gateway sets it.
	TokenParam = "auth_token"
	// AnyProfile is announced by an orchestrator that can launch every profile.
	AnyProfile = "*"

	// kindLaunchQueued is the notice to other gateways that launches are queued.
	kindLaunchQueued = "orchestrator.queued"
	// maxLaunches is the number of launches that one orchestrator holds at most. It is also the
	// number that one query reads.
	maxLaunches = 256
	// missedPause is how long a requeued launch avoids the orchestrators in its Missed: those that
	// were lost, or whose worker missed the start deadline.
	missedPause = 2 * time.Second
	// unclaimedAfter is how long a launch is queued before explainUnclaimed stores the reason.
	unclaimedAfter = 5 * time.Second
)

func (s *Service) launchable(workspace, implementation string) bool {
	return s.launcher().Implementation(workspace, implementation) != nil
}

// supervised reports whether a launcher runs the workers of a task.
func (s *Service) supervised(t *store.Task) bool {
	_, ok := s.launcher().Supervised(queueAddress(t))
	return ok
}

// launchesSeparately reports whether another task launches the target of t.
func launchesSeparately(t *store.Task) bool { return t.IsCall() || machine.SpecOf(t).SeparateLaunch }

// launchTarget launches the offline target of a queued task, if it is registered and no launch is
// active. The task itself becomes the launch unless it needs a separate one.
func (s *Service) launchTarget(ctx context.Context, t *store.Task) {
	var err error
	switch {
	case t.Launch != "", !s.launchable(t.Workspace, t.Implementation), s.supervised(t):
	case launchesSeparately(t):
		err = s.launcher().LaunchFor(ctx, *t)
	default:
		_, err = s.Change(ctx, t.ID, machine.BecomeLaunch{})
	}
	s.logFailure("launching the target of a task failed; retrying", err)
}

// launchPool launches a worker for a pool that has none, if it has queued calls.
func (s *Service) launchPool(ctx context.Context, pool store.Pool) {
	if !s.launchable(pool.Workspace, pool.Implementation) {
		return
	}
	calls, _, err := s.readQueue(ctx, store.CallSelection{CallQueue: store.CallQueue{Pool: pool}}, true)
	if err == nil && len(calls) > 0 {
		calls[0].Target = poolAddress(&calls[0])
		err = s.launcher().LaunchFor(ctx, calls[0])
	}
	s.logFailure("launching a worker for a pool failed; retrying", err)
}

// serveLaunches assigns queued launches to this gateway's orchestrators. If this gateway has queued
// some that it cannot assign, it notifies the other gateways. Their poll covers a lost notice.
func (s *Service) serveLaunches(ctx context.Context) {
	announce, remaining := s.launchQueued.Swap(false), true
	if s.workers.canLaunch("") {
		read, assigned := s.assignLaunches(ctx, store.TaskFilter{})
		if read == maxLaunches && assigned == 0 {
			// The page is full of launches that no local orchestrator can take. They must not
			// block the launches behind them.
			s.assignEachImplementation(ctx)
		} else if read == maxLaunches {
			s.chores.add(chore{kind: choreLaunches})
		}
		remaining = assigned < read || read == maxLaunches
	}
	if announce && remaining {
		_ = s.o.Presence.Send("", kindLaunchQueued, nil)
	}
}

// assignEachImplementation reads the queue separately for each implementation that a local
// orchestrator can launch.
func (s *Service) assignEachImplementation(ctx context.Context) {
	for _, i := range s.launcher().Implementations() {
		f := store.TaskFilter{Implementation: i.Name}
		if i.Workspace != "" {
			f.Workspaces = []string{i.Workspace}
		}
		if !s.workers.canLaunch(i.Profile) {
			continue
		}
		if _, assigned := s.assignLaunches(ctx, f); assigned > 0 {
			s.chores.add(chore{kind: choreLaunches})
		}
	}
}

// assignLaunches assigns one page of the queued launches that match a filter. A launch whose
// implementation is no longer registered stays queued.
func (s *Service) assignLaunches(ctx context.Context, f store.TaskFilter) (read, assigned int) {
	f.Launches = true
	queued, err := s.o.Store.QueuedTasks(ctx, f, maxLaunches)
	s.logFailure("reading the queued launches failed", err)
	var reserved []reservation
	for i := range queued {
		t := &queued[i]
		if entry := s.launcher().Implementation(t.Workspace, t.Implementation); entry != nil {
			reserved = append(reserved, s.workers.reserveOrchestrator(t, entry.Profile, s.o.Now()))
		}
	}
	return len(queued), s.assignAll(ctx, reserved)
}

// canLaunch reports whether a local orchestrator has room for a launch with a profile, or with any
// profile if that is empty.
func (ws *workers) canLaunch(profile string) bool {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	return slices.ContainsFunc(ws.orchestrators, func(w *Worker) bool {
		return (profile == "" || w.announces(profile)) && !w.declines(store.TaskStart, laneLaunches)
	})
}

func (w *Worker) announces(profile string) bool {
	return slices.Contains(w.Profiles, AnyProfile) || slices.Contains(w.Profiles, profile)
}

// reserveOrchestrator takes a slot of the orchestrator with the fewest launches. It skips the
// orchestrators in the launch's Missed during missedPause. Afterwards it takes one of them only if
// no other has room.
func (ws *workers) reserveOrchestrator(t *store.Task, profile string, now time.Time) (r reservation) {
	missed, paused := strings.Fields(t.Missed), now.Sub(t.ChangedAt) < missedPause
	ws.mu.Lock()
	defer ws.mu.Unlock()
	best := 0
	for _, w := range ws.orchestrators {
		rank, hasMissed := w.lanes[laneLaunches].used, slices.Contains(missed, w.Identity)
		if !w.announces(profile) || !w.Covers(t.Workspace) || w.declines(store.TaskStart, laneLaunches) || hasMissed && paused {
			continue
		}
		if hasMissed {
			rank += maxLaunches
		}
		if r.worker == nil || rank < best {
			r.worker, best = w, rank
		}
	}
	if r.worker != nil {
		r.offer = offer{ID: t.ID, row: t, profile: profile}
		r.slot = r.worker.reserve(r.offer)
	}
	return r
}

// launchParams merges the registry's launch parameters with the creator's overrides.
func (s *Service) launchParams(t *store.Task) map[string]string {
	all := map[string]string{}
	if i := s.launcher().Implementation(t.Workspace, t.Implementation); i != nil {
		maps.Copy(all, i.Params)
	}
	maps.Copy(all, machine.SpecOf(t).Overrides)
	delete(all, TokenParam)
	return all
}

// explainUnclaimed stores why each launch is still queued, so that its creator and operators see
// the reason. It covers only the first page, because the other launches wait for the same reason.
func (s *Service) explainUnclaimed(ctx context.Context) error {
	if len(s.launcher().Implementations()) == 0 {
		return nil
	}
	queued, err := s.o.Store.QueuedTasks(ctx, store.TaskFilter{Launches: true}, maxLaunches)
	for i := range queued {
		t := &queued[i]
		why := fmt.Sprintf("implementation %s is no longer registered", t.Implementation)
		if entry := s.launcher().Implementation(t.Workspace, t.Implementation); entry != nil {
			why = fmt.Sprintf("no orchestrator with profile %s has claimed it yet", entry.Profile)
		}
		if s.o.Now().Sub(t.ChangedAt) < unclaimedAfter || t.Reason == why {
			continue
		}
		if stored, err := s.Change(ctx, t.ID, machine.Explain{Rev: t.Rev, Why: why}); err == nil && stored.Reason == why {
			s.o.Logger.Info("launch is waiting for an orchestrator", "task", t.ID, "identity", t.Launch, "reason", why)
		}
	}
	return err
}

// failQueued fails the queued tasks of an identity whose launch has failed. For a pool it fails
// the queued calls, unless the pool has a worker.
func (s *Service) failQueued(ctx context.Context, identity, why string) {
	queue, lanes := store.CallQueue{Target: identity}, []bool{false, true}
	if to, ok := addressOf(identity); ok && to.Prefix() == address.PrefixTaskBroadcast {
		queue, lanes = store.CallQueue{Pool: store.Pool{Workspace: to.Workspace(), Implementation: to.Implementation()}}, []bool{true}
		if _, absent := s.candidates(ctx, candidateRequest{Pool: queue.Pool, Calls: true}); !absent {
			return
		}
	}
	for _, calls := range lanes {
		tasks, more, err := s.readQueue(ctx, store.CallSelection{CallQueue: queue, Wanted: assignPage}, calls)
		s.logFailure("reading an identity's queue failed", err)
		for i := range tasks {
			_, err := s.Change(ctx, tasks[i].ID, machine.TargetFailed{Why: why})
			s.logFailure("ending a task whose target cannot be launched failed", err)
		}
		if more {
			s.chores.add(chore{kind: choreFailQueued, id: identity, why: why})
		}
	}
}
