package task

import (
	"context"
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
)

// adoptBatch is the number of new workers that one query covers.
const adoptBatch = 200

// adoptNew gives new sessions the tasks of their identities, and serves their queues.
func (s *Service) adoptNew(ctx context.Context) {
	ws := &s.workers
	ws.mu.Lock()
	ws.fresh = slices.DeleteFunc(ws.fresh, func(w *Worker) bool { return w.left })
	n := min(len(ws.fresh), adoptBatch)
	fresh := slices.Clone(ws.fresh[:n])
	ws.fresh = slices.Delete(ws.fresh, 0, n)
	more := len(ws.fresh) > 0
	ws.mu.Unlock()
	if n == 0 {
		return
	}
	if !s.adoptAll(ctx, fresh) {
		ws.mu.Lock()
		ws.fresh = append(ws.fresh, fresh...) // the next tick tries again
		ws.mu.Unlock()
		return
	}
	if more {
		s.chores.add(chore{kind: choreAdopt})
	}
	targets, err := s.o.Store.TargetsWithQueue(ctx, identitiesOf(fresh))
	s.logFailure("reading the queues of new workers failed", err)
	for _, target := range targets {
		s.chores.addQueues(chore{kind: choreTarget, id: target})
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

// adoptAll gives workers the tasks that are assigned to their identities. It
// reports false if the store failed.
func (s *Service) adoptAll(ctx context.Context, list []*Worker) bool {
	tasks, err := s.o.Store.AssignedTasks(ctx, identitiesOf(list), s.o.MaxOpen)
	if err != nil {
		s.logFailure("reading the tasks of new workers failed", err)
		return false
	}
	by := make(map[string]*Worker, len(list))
	for _, w := range list {
		by[w.Identity] = w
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

// adopt makes a worker's session the holder of a task that is assigned to its
// identity, and sends the assignment if the client may lack it. It reports false
// if the store failed.
func (s *Service) adopt(ctx context.Context, id string, w *Worker) bool {
	x := s.workers.reclaim(w, id)
	if x == nil {
		return true
	}
	announced := false
	defer func() { s.workers.finish(w, x, announced) }()
	t, err := s.Change(ctx, id, func(t *store.Task) error { return s.takeOver(t, w) })
	if err != nil {
		s.logFailure("returning a task to its worker failed", err)
		return lostRace(err)
	}
	if !assignedTo(&t, w) {
		return true
	}
	s.workers.addHeld(w, &t)
	switch {
	case t.Launch != "", t.Mode == store.TaskStart, w.Deliver == nil:
		announced = true // the launcher delivers a task that launched its worker
	case t.State == store.TaskAssigned && t.Mode != store.TaskSelf:
		announced = s.deliver(ctx, &t, w, false)
	case w.Instance != "" && w.Instance != t.HolderInstance:
		announced = s.deliver(ctx, &t, w, true)
	default:
		announced = true
	}
	return true
}

func assignedTo(t *store.Task, w *Worker) bool {
	return t.AssignedTo == w.Identity && !t.State.Over() && t.State != store.TaskQueued
}

// takeOver is the change by which a session takes a task from an earlier session
// of its identity.
func (s *Service) takeOver(t *store.Task, w *Worker) error {
	switch {
	case !assignedTo(t, w), t.Launch != "" && t.HolderSession != w.Session:
		return ErrUnchanged
	case t.IsCall() && t.HolderInstance != w.Instance && t.State == store.TaskRunning:
		return s.fail(t, "a new process took over the worker's identity")
	case t.IsCall() && t.HolderInstance != w.Instance: // the new process may not serve calls
		return Move(t, Requeue, "its worker disconnected", s.o.Now())
	case t.HolderSession == w.Session && t.HolderGateway != "":
		return ErrUnchanged
	case t.State == store.TaskAssigned && t.Mode != store.TaskSelf:
		t.HolderInstance = w.Instance // the attempt has not begun
	}
	Adopt(t, w.Identity, w.Session, s.o.Presence.Self().ID, s.o.Now())
	return nil
}

// release takes a task from a session that has ended. If the store fails,
// reconcile does it later.
func (s *Service) release(ctx context.Context, id, session string, clean bool) {
	_, err := s.Change(ctx, id, func(t *store.Task) error {
		if t.HolderSession != session || t.Launch != "" { // the launcher releases a launch
			return ErrUnchanged
		}
		return s.timeouts().Abandon(t, clean, s.o.Now())
	})
	s.logFailure("releasing a task of an ended session failed", err)
}

// releaseOrphan releases a task whose holder ended without doing so.
func (s *Service) releaseOrphan(ctx context.Context, t *store.Task) {
	if t.Launch == "" {
		s.release(ctx, t.ID, t.HolderSession, false)
		return
	}
	launching := t.State == store.TaskAssigned || t.State == store.TaskStarting
	if s.launcher() != nil && (!launching || !s.Interrupted(t.ChangedAt)) {
		s.launcher().Lost(ctx, *t)
	}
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
	response, err := s.o.Peers.Call(ctx, entry.Instance, kindRecall, encode(assignRequest{offer{ID: t.ID}, t.AssignedTo}))
	return err == nil && len(response) > 0
}

// reconcile compares this gateway's workers with the store. It repairs the
// effects of lost notices, failed writes and writes with an unknown outcome.
func (s *Service) reconcile(ctx context.Context) {
	asOf := s.workers.now()
	holds, err := s.o.Store.TaskHolds(ctx, s.o.Presence.Self().ID)
	if err != nil {
		s.uptime.interrupt(s.o.Now())
		s.logFailure("reading the tasks of this gateway failed", err)
		return
	}
	adopt, unknown := s.workers.compare(holds, asOf)
	s.workers.listRunning(holds)
	for id, w := range adopt {
		if !s.adopt(ctx, id, w) {
			return
		}
	}
	// A session may be about to join or to release its tasks, so it must be
	// unknown twice.
	before := s.unknown
	s.unknown = make(map[store.TaskHold]bool, len(unknown))
	for _, h := range unknown {
		s.unknown[h] = true
		if !before[h] || ctx.Err() != nil {
			continue
		}
		if t, ok, err := s.o.Store.Task(ctx, h.ID); err == nil && ok && t.Rev == h.Rev {
			s.releaseOrphan(ctx, &t)
		}
	}
}

func (s *Service) timeouts() Timeouts { return Timeouts{Grace: s.o.Grace, Retention: s.o.Retention} }
