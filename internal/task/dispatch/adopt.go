package dispatch

import (
	"context"
	"slices"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// adoptBatch is the number of new workers that one query covers.
const adoptBatch = 200

// adoptNew gives new sessions the tasks of their identities, and serves their queues.
func (d *Dispatcher) adoptNew(ctx context.Context) {
	ws := &d.workers
	ws.mu.Lock()
	ws.toAdopt = slices.DeleteFunc(ws.toAdopt, func(w *Worker) bool { return w.left })
	n := min(len(ws.toAdopt), adoptBatch)
	fresh := slices.Clone(ws.toAdopt[:n])
	ws.toAdopt = slices.Delete(ws.toAdopt, 0, n)
	more := len(ws.toAdopt) > 0
	ws.mu.Unlock()
	if n == 0 {
		return
	}
	if !d.adoptAll(ctx, fresh) {
		ws.mu.Lock()
		ws.toAdopt = append(ws.toAdopt, fresh...) // a periodic job repeats the chore within a second
		ws.mu.Unlock()
		return
	}
	if more {
		d.later.adoptNew()
	}
	targets, err := d.o.Store.TargetsWithQueue(ctx, identitiesOf(fresh))
	d.o.LogFailure("reading the queues of new workers failed", err)
	for _, target := range targets {
		d.later.serveBothQueues(target)
	}
	for _, w := range fresh {
		if w.Implementation != "" && w.Principal.Workspace != "" && !d.isHostedAgent(w) {
			d.later.servePool(poolQueue{pool: store.Pool{Workspace: w.Principal.Workspace, Implementation: w.Implementation}})
		}
	}
}

func identitiesOf(list []*Worker) []string {
	identities := make([]string, len(list))
	for i, w := range list {
		identities[i] = w.Identity
	}
	return identities
}

// adoptAll gives workers the tasks of their identities. It reports false if the store failed.
func (d *Dispatcher) adoptAll(ctx context.Context, list []*Worker) bool {
	by := make(map[string]*Worker, len(list))
	for _, w := range list {
		by[w.Identity] = w
		if len(w.Profiles) > 0 && !d.adoptLaunches(ctx, w) {
			return false
		}
	}
	if !d.arriveWithOwnCredential(ctx, by) {
		return false
	}
	tasks, err := d.o.Store.AssignedTasks(ctx, identitiesOf(list), d.o.MaxAssigned)
	if err != nil {
		d.o.LogFailure("reading the tasks of new workers failed", err)
		return false
	}
	for i := range tasks {
		at := slices.IndexFunc(list, func(w *Worker) bool { return w.inherits(&tasks[i]) })
		if at >= 0 && !d.adopt(ctx, tasks[i].ID, list[at]) {
			return false
		}
	}
	d.workers.mu.Lock()
	defer d.workers.mu.Unlock()
	for _, w := range list {
		w.adopted = true
	}
	return true
}

// inherits reports whether a task is assigned to the worker's identity, and not to a workflow engine
// or confined principal of the same name in another workspace.
func (w *Worker) inherits(t *store.Task) bool {
	return w.Identity == t.AssignedTo && (!w.Principal.HasNamesakes() || w.Principal.Workspaces.Covers(t.Workspace))
}

// adoptLaunches gives an orchestrator the launches of its earlier sessions.
func (d *Dispatcher) adoptLaunches(ctx context.Context, w *Worker) bool {
	f := store.TaskFilter{Holder: w.Identity, Launches: true, States: []store.TaskState{store.TaskAssigned, store.TaskStarting}, Active: true}
	launches, err := d.o.Store.Tasks(ctx, f, store.TaskPage{}, maxLaunches)
	d.o.LogFailure("reading the launches of an orchestrator failed", err)
	return err == nil && !slices.ContainsFunc(launches, func(t store.Task) bool { return !d.adopt(ctx, t.ID, w) })
}

// arriveWithOwnCredential gives the active launch of an identity to a worker that has connected with a
// credential of its own. by holds the workers by identity.
func (d *Dispatcher) arriveWithOwnCredential(ctx context.Context, by map[string]*Worker) bool {
	var identities []string
	for _, w := range by {
		kind := w.Principal.Kind
		if w.Token.Task == "" && (kind == acl.Agent || kind == acl.UniqueTask) && d.launchable(w.Principal.Workspace, w.Implementation) {
			identities = append(identities, w.Identity)
		}
	}
	if len(identities) == 0 {
		return true
	}
	launches, err := d.o.Store.Tasks(ctx, store.TaskFilter{LaunchOf: identities, Active: true}, store.TaskPage{}, len(identities))
	for i := 0; i < len(launches) && (err == nil || machine.LostRace(err)); i++ {
		if w := by[launches[i].Launch]; launches[i].HolderSession != w.Session {
			_, err = d.arrive(ctx, launches[i].ID, w)
		}
	}
	d.o.LogFailure("giving new workers their launches failed", err)
	return err == nil || machine.LostRace(err)
}

// adopt makes a worker's session the holder of a task that is assigned to its
// identity, and sends the assignment if the client may lack it. It reports false
// if the store failed.
func (d *Dispatcher) adopt(ctx context.Context, id string, w *Worker) bool {
	x := d.workers.reclaim(w, id)
	if x == nil {
		return true
	}
	announced := false
	defer func() { d.workers.endBusy(w, x, announced) }()
	t, err := d.takeOver(ctx, id, w, machine.Reconnected{Holder: w.holder()})
	if err != nil {
		d.o.LogFailure("returning a task to its worker failed", err)
		return machine.LostRace(err)
	}
	if t.HolderSession != w.Session {
		return true
	}
	d.workers.addAssigned(w, &t)
	switch {
	case t.Mode == store.TaskStart, w.Deliver == nil, len(w.Profiles) > 0:
		announced = true
	case t.Launch != "": // the worker needs it only if arrive could not deliver it
		announced = x.wasAnnounced || machine.Launching(&t) || d.deliverLaunching(ctx, &t, w)
	case t.State == store.TaskAssigned && (t.Mode != store.TaskSelf || d.wokeWithCheckpoint(ctx, &t)):
		announced = d.deliver(ctx, &t, w, nil)
	case w.succeedsHolderOf(&t):
		announced = d.deliver(ctx, &t, w, func(a *aetherv1.TaskAssignment) { a.Inherited = true })
	default:
		announced = true
	}
	return true
}

// succeedsHolderOf reports whether the worker is another process than the one that has begun a task.
func (w *Worker) succeedsHolderOf(t *store.Task) bool {
	return w.Instance != "" && w.Instance != t.HolderInstance
}

// deliverLaunching sends a worker the task that has launched its identity.
func (d *Dispatcher) deliverLaunching(ctx context.Context, t *store.Task, w *Worker) bool {
	return d.deliver(ctx, t, w, func(a *aetherv1.TaskAssignment) { a.LaunchedEarlier = w.succeedsHolderOf(t) })
}

// takeOver applies an input that takes a task from an earlier session of a worker's identity. The store may be
// so slow that the worker leaves meanwhile, and the identity's next session has the task. That one begins only
// after [Worker.Leave], so a revision that was read before Leave cannot be its own.
func (d *Dispatcher) takeOver(ctx context.Context, id string, w *Worker, in machine.Input) (store.Task, error) {
	return d.tasks.Update(ctx, id, d.workers.launchRow(id), func(*store.Task) machine.Input {
		if d.workers.hasLeft(w) {
			return machine.Obsolete{}
		}
		return in
	})
}

// recall offers a task with an absent holder to the session that its identity
// has now, on any gateway. It reports whether there is such a session.
func (d *Dispatcher) recall(ctx context.Context, t *store.Task) bool {
	name := address.LeaseNameIn(t.AssignedTo, t.Workspace, func(name string) string {
		entry, _ := d.o.Presence.Lookup(name)
		return entry.SessionID
	})
	if w := d.workers.find(name); w != nil {
		d.adopt(ctx, t.ID, w)
		return true
	}
	entry, ok := d.o.Presence.Lookup(name)
	if !ok || entry.Instance == d.o.Presence.Self().ID {
		return false
	}
	response, err := d.o.Peers.Call(ctx, entry.Instance, kindRecall, encode(newAssignRequest(offer{ID: t.ID}, name)))
	return err == nil && len(response) > 0
}

// wokeWithCheckpoint reports whether a self-assigned task needs an assignment, which it otherwise
// never gets. It does if the store fails, because the assignment then fails and is repeated.
func (d *Dispatcher) wokeWithCheckpoint(ctx context.Context, t *store.Task) bool {
	a, err := d.tasks.Assignment(ctx, t)
	return err != nil || a.GetCheckpointKey() != "" || a.GetResumeSessionId() != ""
}
