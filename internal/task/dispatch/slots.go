package dispatch

import (
	"time"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
)

// reserve takes a slot for a queued task. It returns nil if the worker is full, has left, cannot run
// the task, or already has a slot for it. It also returns nil for a new call or task while the worker
// has a backlog.
func (ws *workers) reserve(w *Worker, o offer) *slot {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	if o.New && w.hasBacklog(o.Call) {
		if !o.Call {
			w.taskBacklog.passed++
		}
		return nil
	}
	return w.reserve(o)
}

// reserveNew takes a slot for a task that is not stored yet, in its target or in the best worker of its pool. The
// slot is nil if that worker has not adopted its earlier tasks, is full, or has a backlog. It is also
// nil if the task's conversation is known to be busy.
func (ws *workers) reserveNew(t *store.Task) (*Worker, *slot) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	w := ws.byIdentity[t.Target]
	if t.Mode == store.TaskPool {
		best, _ := ws.bestOfPoolLocked(candidateRequest{Pool: t.Queue().Pool, Calls: t.IsCall()})
		if !best.HasTools || !t.IsCall() { // otherwise the queue sorts the calls
			w = best.worker
		}
	}
	switch {
	case w == nil, !w.adopted, (t.IsCall() || t.Mode == store.TaskTargeted) && w.hasBacklog(t.IsCall()), ws.busyThreads.mayHoldUp(t, w):
		return nil, nil
	case t.Mode == store.TaskPool && w.Principal.Kind == acl.Service: // the pools of its other workspaces may have a backlog
		return nil, nil
	case t.Mode == store.TaskPool && w.lanes[laneOf(t.IsCall())].poolBacklog:
		w.d.later.servePool(poolQueue{pool: t.Queue().Pool, calls: t.IsCall()}) // another gateway may have emptied the queue
		return nil, nil
	}
	return w, w.reserve(offer{ID: t.ID, Mode: t.Mode, Call: t.IsCall()})
}

// endPoolBacklog records that a pool has nothing queued in a lane that its workers could take.
func (ws *workers) endPoolBacklog(pool store.Pool, l lane) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	for w := range ws.pools[pool.Implementation] {
		if w.Principal.Workspace == pool.Workspace && (!w.lanes[l].declined || w.room(store.TaskPool, l) > 0) {
			w.lanes[l].poolBacklog = false
		}
	}
}

// reserveCalls reserves slots for the first calls in the queue of a worker's identity. all reports
// that the queue has no other calls, which ends the backlog if the worker has room for each.
func (ws *workers) reserveCalls(w *Worker, calls []store.Task, all bool) []reservation {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	w.backlog = !all
	reserved := make([]reservation, len(calls))
	for i := range calls {
		o := offerOf(&calls[i])
		reserved[i] = reservation{o, w, w.reserve(o)}
	}
	return reserved
}

// reserve is [workers.reserve] without the check of the backlog. The caller holds workers.mu.
func (w *Worker) reserve(o offer) *slot {
	if w.slots[o.ID] != nil || w.left || !w.accepts(o.needs, o.lane()) || w.declines(o.Mode, o.lane()) {
		return nil
	}
	x := w.add(o.ID, w.Principal.Workspace, o.lane())
	x.busy, x.suspect = true, o.Suspect
	return x
}

// reclaim takes a slot for a task that is assigned to the worker's identity, even above the worker's limit.
// It returns nil if the worker has left, or if the slot is busy or already announced.
func (ws *workers) reclaim(w *Worker, id string) *slot {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	x := w.slots[id]
	switch {
	case w.left, x != nil && (x.busy || x.announced):
		return nil
	case x == nil:
		x = w.add(id, "", laneTasks)
	}
	x.busy = true
	return x
}

// endBusy ends the assignment or adoption for which reserve or reclaim marked a slot as busy. It
// frees the slot if no stored revision has confirmed it.
func (ws *workers) endBusy(w *Worker, x *slot, announced bool) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	x.busy, x.announced, x.wasAnnounced = false, announced, x.wasAnnounced || announced
	if x.rev == 0 && w.slots[x.id] == x {
		ws.remove(w, x)
	}
}

// reservationUnused serves the queues of a worker whose reserved slot was not needed.
func (ws *workers) reservationUnused(w *Worker, x *slot) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	w.serveIfDeclined(x)
}

// Observe updates the slots after a change of a task that this gateway stored.
func (d *Dispatcher) Observe(t *store.Task) {
	ws := &d.workers
	ws.mu.Lock()
	defer ws.mu.Unlock()
	ws.busyThreads.observe(t)
	if w := ws.sessions[t.HolderSession]; w != nil && t.HolderGateway != "" && (t.Holder == t.AssignedTo || machine.WithOrchestrator(t)) {
		ws.confirm(w, t)
		return
	}
	if t.State.Over() || t.AssignedTo == "" || machine.AwaitsLingering(t) {
		ws.endTurn(t.ID, t.Rev)
	}
	ws.vacate(t.ID, t.Rev)
}

// addAssigned gives a worker a slot for a task that its session is about to get.
func (ws *workers) addAssigned(w *Worker, t *store.Task) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	if !w.left {
		ws.confirm(w, t)
	}
}

// ObserveRemote updates the slots after a change that another gateway stored.
func (d *Dispatcher) ObserveRemote(c *taskevent.Transition) {
	ws := &d.workers
	ws.mu.Lock()
	defer ws.mu.Unlock()
	if c.To.Over() || c.To == store.TaskQueued {
		ws.endTurn(c.ID, c.Rev)
		ws.vacate(c.ID, c.Rev)
	} else if w := ws.holders[c.ID]; w != nil && c.To == store.TaskRunning && w.slots[c.ID].lane == laneLaunches {
		ws.vacate(c.ID, c.Rev) // the launched worker has connected to that gateway
	} else if w != nil && w.slots[c.ID].rev < c.Rev {
		w.slots[c.ID].running = c.To == store.TaskRunning
	}
}

// confirm records that a task is assigned to a worker. The caller holds ws.mu, as it does for vacate, add,
// remove, serveIfDeclined and serveQueues.
func (ws *workers) confirm(w *Worker, t *store.Task) {
	if old := ws.holders[t.ID]; old != nil && old.slots[t.ID].rev > t.Rev {
		return
	} else if old != w {
		ws.vacate(t.ID, t.Rev)
	}
	// The limit is for assigned work, and a hibernated task occupies no worker.
	l, counts := laneOf(t.IsCall()), (t.Mode == store.TaskPool || t.Mode == store.TaskTargeted) && t.State != store.TaskHibernated
	if machine.WithOrchestrator(t) && t.Holder == w.Identity {
		l, counts = laneLaunches, true
	}
	x := w.slots[t.ID]
	if x == nil {
		x = w.add(t.ID, t.Workspace, l)
	}
	defer w.returnIfDraining(x) // the assignment may have been in flight, or that of an earlier session
	counts = counts && x.lender == nil
	if x.rev == 0 {
		w.d.noteServed(t, t.ChangedAt)
	}
	if t.State != store.TaskAssigned {
		if x.unanswered { // the claim arrived before the assignment was repeated
			w.askedAt = time.Time{}
			w.endDoubt()
		}
		x.claimBy, x.unanswered = time.Time{}, false
	}
	w.setSuspect(x, t.Suspect())
	if x.suspect {
		x.watchedUntil = t.ChangedAt.Add(patienceWith(t))
	}
	ws.clock++
	x.workspace, x.rev, x.stamp, ws.holders[t.ID] = t.Workspace, t.Rev, ws.clock, w
	x.own, x.running = t.Mode == store.TaskSelf, t.State == store.TaskRunning
	if t.IsCall() || (counts || x.own) && l == laneTasks && t.Launch == "" {
		x.row = new(*t)
		x.row.Payload = nil
	} else if t.Mode == store.TaskStart {
		x.launchRow = new(*t)
		x.launchRow.Payload = nil
	}
	if x.counts == counts && x.lane == l {
		return
	}
	if x.counts {
		w.serveIfDeclined(x)
		w.lanes[x.lane].used--
	}
	x.counts, x.lane = counts, l
	if counts {
		w.lanes[x.lane].used++
	}
}

// vacate frees the slot of a task, unless the slot knows a later revision.
func (ws *workers) vacate(id string, rev int64) {
	w := ws.holders[id]
	if w == nil || w.slots[id].rev > rev {
		return
	}
	x := w.slots[id]
	ws.remove(w, x)
	if x.counts {
		w.serveIfDeclined(x)
	}
}

func (w *Worker) add(id, workspace string, l lane) *slot {
	x := &slot{id: id, workspace: workspace, lane: l, counts: true}
	w.slots[id] = x
	w.taken++
	w.lanes[l].used++
	return x
}

func (ws *workers) remove(w *Worker, x *slot) {
	delete(w.slots, x.id)
	w.leaveChain(x)
	w.setSuspect(x, false)
	if ws.holders[x.id] == w {
		delete(ws.holders, x.id)
	}
	if x.counts {
		w.lanes[x.lane].used--
	}
}

// serveIfDeclined serves the worker's queues for the lane of a freed slot, if the worker has
// declined a task of that lane.
func (w *Worker) serveIfDeclined(x *slot) {
	if c := &w.lanes[x.lane]; !w.left && c.declined {
		c.declined = x.lane == laneTasks && len(w.turns.waiting) > 0
		w.serveQueues(x.workspace, x.lane)
	}
}

func (w *Worker) serveQueues(workspace string, l lane) {
	if l == laneLaunches {
		w.d.later.serveLaunches()
		return
	}
	calls := l == laneCalls
	w.d.later.serveTarget(targetQueue{identity: w.Identity, calls: calls})
	if !calls && len(w.turns.waiting) > 0 {
		w.serveTurn()
	} else if w.Implementation != "" {
		w.d.later.servePool(poolQueue{pool: store.Pool{Workspace: workspace, Implementation: w.Implementation}, calls: calls})
	}
}

// readClock returns the clock, for a later call of compare.
func (ws *workers) readClock() uint64 {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	return ws.clock
}

// compare matches the slots against assignments, which were read after the clock showed asOf. It
// frees the slots that are missing from assignments, except those confirmed after asOf, which the
// read may have missed. It returns the assignments that live workers have yet to adopt, and those of
// unknown sessions.
func (ws *workers) compare(assignments []store.TaskAssignment, asOf uint64) (adopt map[string]*Worker, unknown []store.TaskAssignment) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	adopt = map[string]*Worker{}
	stored := make(map[string]string, len(assignments))
	for _, h := range assignments {
		stored[h.ID] = h.Session
		switch w := ws.sessions[h.Session]; {
		case w == nil:
			unknown = append(unknown, h)
		case w.slots[h.ID] == nil || !w.slots[h.ID].announced:
			adopt[h.ID] = w
		case w.slots[h.ID].rev < h.Rev && w.slots[h.ID].lane == laneTasks && !w.slots[h.ID].own:
			w.slots[h.ID].running = false // its copy may lack a creator, so its reports read the store
		}
	}
	for id, w := range ws.holders {
		if x := w.slots[id]; stored[id] != w.Session && x.stamp <= asOf {
			ws.vacate(id, x.rev)
			if x.lane == laneCalls && !x.unanswered {
				w.d.later.checkTurn(ownedTurn{id: id, worker: w, turn: x.row.Turn})
			}
		}
	}
	return adopt, unknown
}
