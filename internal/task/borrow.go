package task

import (
	"context"
	"maps"
	"slices"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// A linked call that finds no free slot borrows that of an ancestor. It asks its ancestors in turn,
// nearest first, as long as each waits for the one before. An ancestor further up therefore cannot
// continue before the call ends. lend.go has the ancestor's side.
//
// A call asks when its parent begins to wait for it, and when it returns to the queue. An ancestor that
// could not lend makes it ask again (see [loan.askers]), and [Service.sweepWaits] repairs the rest.

// assignable reports whether a call is queued, and waits neither for a backoff nor for its conversation.
func assignable(t *store.Task) bool { return t.State == store.TaskQueued && t.DueAt.IsZero() }

// noteWait follows a session's subscription to a task. If that is a linked call, its parent waits.
func (s *Service) noteWait(c *Caller, r *aetherv1.SubscribeTaskEvents, t *store.Task) {
	if t.Link == "" || c.Worker == nil || r.GetUntil() == aetherv1.SubscribeTaskEvents_UNTIL_STORED {
		return
	}
	s.events.Await(c.Session, r.GetSubscriptionId(), t.ParentID)
	s.workers.beginWait(c.Worker, t.ParentID, t.ID)
	if assignable(t) || t.Blocked() {
		s.chores.add(chore{kind: choreBorrow, id: t.ID})
	}
}

// admittedBefore returns the calls that keep the conversation of a blocked call busy.
func (s *Service) admittedBefore(ctx context.Context, t *store.Task) (ids []string, err error) {
	calls, err := s.o.Store.Tasks(ctx, store.TaskFilter{
		Workspaces: []string{t.Workspace}, ConversationOwner: t.ConversationOwner, ContextID: t.ContextID, Calls: true, Active: true,
	}, store.TaskPage{}, MaxPage)
	for i := range calls {
		if other := &calls[i]; other.Gate == store.GateAdmitted && other.Thread() == t.Thread() && !slices.Contains(machine.SpecOf(t).Ancestors, other.ID) {
			ids = append(ids, other.ID)
		}
	}
	return ids, err
}

// findSlot gives a linked call a free slot or a borrowed one. If there is none, it looks for a cycle.
// For a blocked call it does so for the call that runs before it.
func (s *Service) findSlot(ctx context.Context, id string) error {
	t, err := s.read(ctx, id)
	if err == nil && t.Blocked() {
		ahead, err := s.admittedBefore(ctx, &t)
		for _, id := range ahead {
			s.chores.add(chore{kind: choreBorrow, id: id})
		}
		return err
	}
	if err != nil || !assignable(&t) {
		return err
	}
	if t.Mode == store.TaskPool {
		s.servePool(ctx, t.Queue().Pool, true)
	} else {
		s.serveTarget(ctx, t.Target, true)
	}
	if t, err = s.read(ctx, id); err != nil || !assignable(&t) {
		return err
	}
	if lent, err := s.borrow(ctx, &t, false); lent || err != nil {
		return err
	}
	return s.breakCycle(ctx, &t)
}

// borrow assigns a queued call to the slot of an ancestor, and reports whether one has lent it. A probe
// reports the same, and assigns nothing.
func (s *Service) borrow(ctx context.Context, t *store.Task, probe bool) (bool, error) {
	ids := machine.SpecOf(t).Ancestors
	if len(ids) == 0 {
		return false, nil
	}
	ancestors, err := s.o.Store.Tasks(ctx, store.TaskFilter{IDs: ids}, store.TaskPage{}, len(ids))
	if err != nil {
		return false, err
	}
	byID := make(map[string]*store.Task, len(ancestors))
	for i := range ancestors {
		byID[ancestors[i].ID] = &ancestors[i]
	}
	farthest := slices.IndexFunc(ids, func(id string) bool { return byID[id] != nil && mayRun(byID[id].AssignedTo, t) })
	if farthest < 0 {
		return false, nil
	}
	child := t.ID
	for _, id := range slices.Backward(ids[farthest:]) {
		switch a := byID[id]; {
		case a == nil:
			return false, nil
		case a.State == store.TaskRunning:
			if answer := s.askLender(ctx, a.HolderGateway, loanRequestOf(t, id, child, probe)); answer != loanWaits {
				return answer == loanMade, nil
			}
		case !slices.Contains(machine.Dependencies(a), child): // a released parent waits without a worker
			return false, nil
		}
		child = id
	}
	return false, nil
}

// mayRun reports whether an identity is the target of a call, or has the implementation of its pool.
func mayRun(identity string, t *store.Task) bool {
	if t.Mode != store.TaskPool {
		return identity == t.Target
	}
	a, ok := addressOf(identity)
	return ok && a.Implementation() == t.Implementation
}

// sweepWaits finds slots for the queued calls that local handlers wait for, also through released
// parents. It takes one call of each parent and queue, because the others meet the same obstacle.
func (s *Service) sweepWaits(ctx context.Context) error {
	var ids []string
	for _, session := range s.workers.sessionsWithCalls() {
		for _, children := range s.events.Awaited(session) {
			ids = append(ids, children...)
		}
	}
	type siblings struct {
		parent    string
		queue     store.CallQueue
		resumable bool
		// blockedIn is the context id of a blocked call.
		blockedIn string
	}
	first := map[siblings]string{}
	for depth := 0; len(ids) > 0 && depth < maxAncestors; depth++ {
		var below []string
		for page := range slices.Chunk(ids, sweepPage) {
			calls, err := s.o.Store.Tasks(ctx, store.TaskFilter{IDs: page}, store.TaskPage{}, len(page))
			if err != nil {
				return err
			}
			for i := range calls {
				t := &calls[i]
				below = append(below, machine.Dependencies(t)...)
				key := siblings{parent: t.ParentID, queue: t.Queue(), resumable: t.Replay.Required}
				if t.Blocked() {
					key.blockedIn = t.ContextID
				}
				if t.Link != "" && (assignable(t) || t.Blocked()) && (first[key] == "" || t.ID < first[key]) {
					first[key] = t.ID
				}
			}
		}
		slices.Sort(below)
		ids = slices.Compact(below)
	}
	for _, id := range slices.Sorted(maps.Values(first)) {
		s.chores.add(chore{kind: choreBorrow, id: id})
	}
	return nil
}

// sessionsWithCalls returns the sessions of the workers that hold calls.
func (ws *workers) sessionsWithCalls() (sessions []string) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	for session, w := range ws.sessions {
		if w.lanes[laneCalls].used > 0 {
			sessions = append(sessions, session)
		}
	}
	return sessions
}
