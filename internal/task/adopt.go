package task

import (
	"context"
	"slices"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// adoptBatch is the number of new workers that one query covers.
const adoptBatch = 200

// adoptNew gives new sessions the tasks of their identities, and serves their queues.
func (s *Service) adoptNew(ctx context.Context) {
	ws := &s.workers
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
	if !s.adoptAll(ctx, fresh) {
		ws.mu.Lock()
		ws.toAdopt = append(ws.toAdopt, fresh...) // [Service.flush] repeats the chore within a second
		ws.mu.Unlock()
		return
	}
	if more {
		s.chores.add(chore{kind: choreAdopt})
	}
	targets, err := s.o.Store.TargetsWithQueue(ctx, identitiesOf(fresh))
	s.logFailure("reading the queues of new workers failed", err)
	for _, target := range targets {
		s.chores.addForBothQueues(chore{kind: choreTarget, id: target})
	}
	for _, w := range fresh {
		if w.Implementation != "" && w.Principal.Workspace != "" {
			s.chores.add(chore{kind: chorePool, pool: store.Pool{Workspace: w.Principal.Workspace, Implementation: w.Implementation}})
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
func (s *Service) adoptAll(ctx context.Context, list []*Worker) bool {
	by := make(map[string]*Worker, len(list))
	for _, w := range list {
		by[w.Identity] = w
		if len(w.Profiles) > 0 && !s.adoptLaunches(ctx, w) {
			return false
		}
	}
	if !s.arriveWithOwnCredential(ctx, by) {
		return false
	}
	tasks, err := s.o.Store.AssignedTasks(ctx, identitiesOf(list), s.openCeiling())
	if err != nil {
		s.logFailure("reading the tasks of new workers failed", err)
		return false
	}
	for i := range tasks {
		if !s.adopt(ctx, tasks[i].ID, by[tasks[i].AssignedTo]) {
			return false
		}
	}
	s.workers.mu.Lock()
	defer s.workers.mu.Unlock()
	for _, w := range list {
		w.adopted = true
	}
	return true
}

// adoptLaunches gives an orchestrator the launches of its earlier sessions.
func (s *Service) adoptLaunches(ctx context.Context, w *Worker) bool {
	f := store.TaskFilter{Holder: w.Identity, Launches: true, States: []store.TaskState{store.TaskAssigned, store.TaskStarting}, Active: true}
	launches, err := s.o.Store.Tasks(ctx, f, store.TaskPage{}, maxLaunches)
	s.logFailure("reading the launches of an orchestrator failed", err)
	return err == nil && !slices.ContainsFunc(launches, func(t store.Task) bool { return !s.adopt(ctx, t.ID, w) })
}

// arriveWithOwnCredential gives the active launch of an identity to a worker that has connected with a
// credential of its own. by holds the workers by identity.
func (s *Service) arriveWithOwnCredential(ctx context.Context, by map[string]*Worker) bool {
	var identities []string
	for _, w := range by {
		kind := w.Principal.Kind
		if w.Token.Task == "" && (kind == acl.Agent || kind == acl.UniqueTask) && s.launchable(w.Principal.Workspace, w.Implementation) {
			identities = append(identities, w.Identity)
		}
	}
	if len(identities) == 0 {
		return true
	}
	launches, err := s.o.Store.Tasks(ctx, store.TaskFilter{LaunchOf: identities, Active: true}, store.TaskPage{}, len(identities))
	for i := 0; i < len(launches) && (err == nil || lostRace(err)); i++ {
		if w := by[launches[i].Launch]; launches[i].HolderSession != w.Session {
			_, err = s.arrive(ctx, launches[i].ID, w)
		}
	}
	s.logFailure("giving new workers their launches failed", err)
	return err == nil || lostRace(err)
}

// adopt makes a worker's session the holder of a task that is assigned to its
// identity, and sends the assignment if the client may lack it. It reports false
// if the store failed.
func (s *Service) adopt(ctx context.Context, id string, w *Worker) bool {
	x := s.workers.reclaim(w, id)
	if x == nil {
		return true
	}
	announced := false
	defer func() { s.workers.endBusy(w, x, announced) }()
	t, err := s.Change(ctx, id, machine.Reconnected{Holder: w.holder()})
	if err != nil {
		s.logFailure("returning a task to its worker failed", err)
		return lostRace(err)
	}
	if t.HolderSession != w.Session {
		return true
	}
	s.workers.addHeld(w, &t)
	switch {
	case t.Mode == store.TaskStart, w.Deliver == nil, len(w.Profiles) > 0:
		announced = true
	case t.Launch != "": // the worker needs it only if arrive could not deliver it
		announced = x.wasAnnounced || machine.Launching(&t) || s.deliver(ctx, &t, w, nil)
	case t.State == store.TaskAssigned && (t.Mode != store.TaskSelf || s.wokeWithCheckpoint(ctx, &t)):
		announced = s.deliver(ctx, &t, w, nil)
	case w.Instance != "" && w.Instance != t.HolderInstance:
		announced = s.deliver(ctx, &t, w, func(a *aetherv1.TaskAssignment) { a.Inherited = true })
	default:
		announced = true
	}
	return true
}

// recall offers a task with an absent holder to the session that its identity
// has now, on any gateway. It reports whether there is such a session.
func (s *Service) recall(ctx context.Context, t *store.Task) bool {
	if w := s.workers.find(t.AssignedTo); w != nil {
		s.adopt(ctx, t.ID, w)
		return true
	}
	entry, ok := s.o.Presence.Lookup(t.AssignedTo)
	if !ok || entry.Instance == s.o.Presence.Self().ID {
		return false
	}
	response, err := s.o.Peers.Call(ctx, entry.Instance, kindRecall, encode(newAssignRequest(offer{ID: t.ID}, t.AssignedTo)))
	return err == nil && len(response) > 0
}
