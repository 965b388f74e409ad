package dispatch

import (
	"context"
	"maps"
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// A linked call that finds no free slot borrows that of an ancestor. It asks its ancestors in turn,
// nearest first, as long as each waits for the one before. An ancestor further up therefore cannot
// continue before the call ends. lend.go has the ancestor's side.
//
// A call asks when its parent begins to wait for it, and when it returns to the queue. An ancestor that
// could not lend makes it ask again (see [loan.askers]), and [Dispatcher.sweepWaits] repairs the rest.

// assignable reports whether a call is queued, and waits neither for a backoff nor for its conversation.
func assignable(t *store.Task) bool { return t.State == store.TaskQueued && t.DueAt.IsZero() }

// BeginWait records that the worker has begun to read a linked call, for which its parent thus waits.
// It does not block.
func (w *Worker) BeginWait(child *store.Task) {
	if w.d == nil {
		return
	}
	w.d.workers.beginWait(w, child.ParentID, child.ID)
	if assignable(child) || child.Blocked() {
		w.d.later.findSlot(child.ID)
	}
}

// findSlot gives a linked call a free slot or a borrowed one. If there is none, it looks for a cycle.
// For a blocked call it does so for the call that runs before it.
func (d *Dispatcher) findSlot(ctx context.Context, id string) error {
	t, err := d.tasks.Read(ctx, id)
	if err == nil && t.Blocked() {
		ahead, err := d.admittedBefore(ctx, &t)
		for _, id := range ahead {
			d.later.findSlot(id)
		}
		return err
	}
	if err != nil || !assignable(&t) || d.paused(&t) {
		return err
	}
	if t.Mode == store.TaskPool {
		d.servePool(ctx, t.Queue().Pool, true)
	} else {
		d.serveTarget(ctx, t.Target, true)
	}
	if t, err = d.tasks.Read(ctx, id); err != nil || !assignable(&t) {
		return err
	}
	if d.o.Controls.MayDeadlock(&t) {
		assigned := d.offerPastLimit(ctx, &t)
		if assigned {
			return nil
		}
	}
	if lent, err := d.borrow(ctx, &t, false); lent || err != nil {
		return err
	}
	return d.breakCycle(ctx, &t)
}

// borrow assigns a queued call to the slot of an ancestor, and reports whether one has lent it. A probe
// reports the same, and assigns nothing.
func (d *Dispatcher) borrow(ctx context.Context, t *store.Task, probe bool) (bool, error) {
	ids := t.Spec.Ancestors
	if len(ids) == 0 {
		return false, nil
	}
	ancestors, err := d.o.Store.Tasks(ctx, store.TaskFilter{IDs: ids}, store.TaskPage{}, len(ids))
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
			if answer := d.askLender(ctx, a.HolderGateway, loanRequestOf(t, id, child, probe)); answer != loanWaits {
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
func (d *Dispatcher) sweepWaits(ctx context.Context) error {
	var ids []string
	for _, session := range d.workers.sessionsWithCalls() {
		for _, children := range d.readers.Awaited(session) {
			ids = append(ids, children...)
		}
	}
	type siblings struct {
		parent string
		queue  store.CallQueue
		needs  needs
		// blockedIn is the context id of a blocked call.
		blockedIn string
	}
	first := map[siblings]string{}
	for depth := 0; len(ids) > 0 && depth < machine.MaxAncestors; depth++ {
		var below []string
		for page := range slices.Chunk(ids, sweepPage) {
			calls, err := d.o.Store.Tasks(ctx, store.TaskFilter{IDs: page}, store.TaskPage{}, len(page))
			if err != nil {
				return err
			}
			for i := range calls {
				t := &calls[i]
				below = append(below, machine.Dependencies(t)...)
				key := siblings{parent: t.ParentID, queue: t.Queue(), needs: needsOf(t)}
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
		d.later.findSlot(id)
	}
	return nil
}

// sessionsWithCalls returns the sessions of the workers that have assigned calls.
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
