package dispatch

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

const (
	// TokenParam is the launch parameter that carries the worker's token. Only the gateway sets it.
	TokenParam = "auth_token"
	// AnyProfile is announced by an orchestrator that can launch every profile.
	AnyProfile = "*"

	// kindLaunchQueued is the notice to other gateways that launches are queued.
	kindLaunchQueued = "orchestrator.queued"
	// maxLaunches is the number of launches that one orchestrator has at most. It is also the
	// number that one query reads.
	maxLaunches = 256
	// missedPause is how long a requeued launch avoids the orchestrators in its Missed: those that
	// were lost, or whose worker missed the start deadline.
	missedPause = 2 * time.Second
	// explainAfter is how long a launch is queued before explainQueuedLaunches stores the reason.
	explainAfter = 5 * time.Second
)

// launchesSeparately reports whether another task launches the target of t.
func (d *Dispatcher) launchesSeparately(t *store.Task) bool {
	return t.IsCall() || d.hosted(t) || t.Spec.SeparateLaunch
}

// launchTarget launches the offline target of a queued task, if it is supervised, hosted, or registered without an
// active launch. The task itself becomes the launch unless it needs a separate one.
func (d *Dispatcher) launchTarget(ctx context.Context, t *store.Task) {
	var err error
	switch {
	case d.supervised(t), d.hosted(t):
		d.Launcher().Request(t.Target, cmp.Or(t.RootCaller, t.Creator), t.Spec.StartAtMS != 0)
	case t.Launch != "", !d.launchable(t.Workspace, t.Implementation):
	case d.launchesSeparately(t):
		err = d.Launcher().LaunchFor(ctx, *t)
	default:
		_, err = d.tasks.Change(ctx, t.ID, machine.BecomeLaunch{})
	}
	d.o.LogFailure("launching the target of a task failed; retrying", err)
}

// launchPool asks the launcher of a pool without workers for one. It launches a registered one only for queued calls.
func (d *Dispatcher) launchPool(ctx context.Context, pool store.Pool, forCalls bool) {
	if a, err := address.TaskBroadcast(pool.Workspace, pool.Implementation); err == nil {
		d.Launcher().Request(a.String(), "", false)
	}
	if entry := d.Launcher().Implementation(pool.Workspace, pool.Implementation); !forCalls || entry == nil || entry.Hosted {
		return
	}
	calls, _, err := d.readQueue(ctx, store.CallSelection{CallQueue: store.CallQueue{Pool: pool}}, true)
	if err == nil && len(calls) > 0 {
		calls[0].Target = machine.QueueAddress(&calls[0])
		err = d.Launcher().LaunchFor(ctx, calls[0])
	}
	d.o.LogFailure("launching a worker for a pool failed; retrying", err)
}

// serveLaunches assigns queued launches to this gateway's orchestrators. If this gateway has queued
// some that it cannot assign, it notifies the other gateways. Their poll covers a lost notice.
func (d *Dispatcher) serveLaunches(ctx context.Context) {
	announce, remaining := d.launchQueued.Swap(false), true
	if d.workers.canLaunch("") {
		backlogs := d.workers.launchBacklogs()
		read, assigned, err := d.assignLaunches(ctx, store.TaskFilter{})
		d.workers.settleLaunchBacklogs(backlogs, err == nil && read < maxLaunches)
		if read == maxLaunches && assigned == 0 {
			// The page is full of launches that no local orchestrator can take. They must not
			// block the launches behind them.
			d.assignEachImplementation(ctx)
		} else if read == maxLaunches {
			d.later.serveLaunches()
		}
		remaining = assigned < read || read == maxLaunches
	}
	if announce && remaining {
		_ = d.o.Presence.Send("", kindLaunchQueued, nil)
	}
}

// assignEachImplementation reads the queue separately for each implementation that a local
// orchestrator can launch.
func (d *Dispatcher) assignEachImplementation(ctx context.Context) {
	filters := d.workers.hostFilters()
	for _, i := range d.Launcher().Implementations() {
		f := store.TaskFilter{Implementation: i.Name}
		if i.Workspace != "" {
			f.Workspaces = []string{i.Workspace}
		}
		if d.workers.canLaunch(i.Profile) {
			filters = append(filters, f)
		}
	}
	for _, f := range filters {
		if _, assigned, _ := d.assignLaunches(ctx, f); assigned > 0 {
			d.later.serveLaunches()
		}
	}
}

// assignLaunches assigns one page of the queued launches that match a filter. A launch whose
// implementation is no longer registered stays queued. It logs its error, which is that of the read.
func (d *Dispatcher) assignLaunches(ctx context.Context, f store.TaskFilter) (read, assigned int, err error) {
	f.Launches = true
	queued, err := d.o.Store.QueuedTasks(ctx, f, maxLaunches)
	d.o.LogFailure("reading the queued launches failed", err)
	var reserved []reservation
	for i := range queued {
		t := &queued[i]
		switch entry := d.Launcher().Implementation(t.Workspace, t.Implementation); {
		case entry == nil, d.paused(t):
		case entry.Hosted != machine.IsHosted(t): // the registration has changed, so a new launch replaces this one
			_, err := d.tasks.Change(ctx, t.ID, machine.YieldLaunch{})
			d.o.LogFailure("withdrawing a launch failed", err)
			d.Launcher().CheckBacklog(t.Launch)
		case entry.Hosted:
			reserved = append(reserved, d.reserveHost(offer{ID: t.ID, row: t, profile: entry.Profile}))
		default:
			reserved = append(reserved, d.workers.reserveOrchestrator(t, entry.Profile, d.o.Now()))
		}
	}
	return len(queued), d.assignAll(ctx, reserved), err
}

// launchRow returns the last revision that this gateway saw of a launch that one of its workers holds, or nil.
func (ws *workers) launchRow(id string) *store.Task {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	if w := ws.holders[id]; w != nil {
		return w.slots[id].launchRow
	}
	return nil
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
func (d *Dispatcher) launchParams(t *store.Task) map[string]string {
	all := map[string]string{}
	if i := d.Launcher().Implementation(t.Workspace, t.Implementation); i != nil {
		maps.Copy(all, i.Params)
	}
	maps.Copy(all, t.Spec.Overrides)
	delete(all, TokenParam)
	return all
}

// explainQueuedLaunches stores why each launch is still queued, so that its creator and operators see
// the reason. It covers only the first page, because the other launches wait for the same reason.
func (d *Dispatcher) explainQueuedLaunches(ctx context.Context) error {
	if len(d.Launcher().Implementations()) == 0 {
		return nil
	}
	queued, err := d.o.Store.QueuedTasks(ctx, store.TaskFilter{Launches: true}, maxLaunches)
	for i := range queued {
		t := &queued[i]
		why := unregistered(t)
		if entry := d.Launcher().Implementation(t.Workspace, t.Implementation); entry != nil && entry.Hosted {
			why = WhyNoHost(t)
		} else if entry != nil {
			why = fmt.Sprintf("no orchestrator with profile %s has claimed it yet", entry.Profile)
		}
		if d.o.Now().Sub(t.ChangedAt) < explainAfter || t.Reason == why || d.paused(t) {
			continue
		}
		if stored, err := d.tasks.Change(ctx, t.ID, machine.Explain{Rev: t.Rev, Why: why}); err == nil && stored.Reason == why {
			d.o.Logger.Info("launch is waiting for an orchestrator", "task", t.ID, "identity", t.Launch, "reason", why)
		}
	}
	return err
}

// failQueued fails the queued tasks of an identity whose launch has failed. For a pool it fails
// the queued calls, unless the pool has a worker.
func (d *Dispatcher) failQueued(ctx context.Context, identity, why string) {
	queue, lanes := store.CallQueue{Target: identity}, []bool{false, true}
	if to, ok := addressOf(identity); ok && to.Prefix() == address.PrefixTaskBroadcast {
		queue, lanes = store.CallQueue{Pool: store.Pool{Workspace: to.Workspace(), Implementation: to.Implementation()}}, []bool{true}
		if _, absent := d.candidates(ctx, candidateRequest{Pool: queue.Pool, Calls: true}); !absent {
			return
		}
	}
	for _, calls := range lanes {
		tasks, more, err := d.readQueue(ctx, store.CallSelection{CallQueue: queue, Wanted: assignPage}, calls)
		d.o.LogFailure("reading an identity's queue failed", err)
		for i := range tasks {
			_, err := d.tasks.Change(ctx, tasks[i].ID, machine.TargetFailed{Why: why})
			d.o.LogFailure("ending a task whose target cannot be launched failed", err)
		}
		if more && slices.ContainsFunc(tasks, func(t store.Task) bool { return !t.IsTimer() }) { // timers' tasks stay queued
			d.later.failQueued(failedLaunch{identity: identity, why: why})
		}
	}
}
