package dispatch

import (
	"context"
	"slices"
	"sync"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// assignPage is the number of queued tasks that one chore reads. Another chore continues.
const assignPage = store.MaxCallsWanted

// readQueue returns the next calls of a target or a pool, or its next other tasks. Of the selection,
// only the queue, Wanted, Workspaces, NoSuspects and SkipCallers apply to the latter. more is false if the selection has no further tasks.
func (d *Dispatcher) readQueue(ctx context.Context, q store.CallSelection, calls bool) (tasks []store.Task, more bool, err error) {
	q.Tasks = !calls
	if d.o.Controls.Restricts(q.CallQueue, calls) {
		return d.readAllowed(ctx, q)
	}
	return d.readFront(ctx, q)
}

// readFront is [Dispatcher.readQueue] without regard to pauses and limits.
func (d *Dispatcher) readFront(ctx context.Context, q store.CallSelection) (tasks []store.Task, more bool, err error) {
	if !q.Tasks || d.o.FairQueues && q.Target == "" {
		return d.nextCalls(ctx, q)
	}
	f := tasksOfQueue(q.CallQueue)
	f.NotCustomers, f.NoSuspects = q.SkipCallers, q.NoSuspects
	if q.Target != "" {
		f.Workspaces = q.Workspaces
	}
	tasks, err = d.o.Store.QueuedTasks(ctx, f, q.Wanted+1)
	return tasks, len(tasks) > q.Wanted, err
}

// tasksOfQueue selects the tasks of a queue that are no calls.
func tasksOfQueue(q store.CallQueue) store.TaskFilter {
	f := store.TaskFilter{Target: q.Target, Modes: []store.TaskMode{store.TaskTargeted}, NoCalls: true}
	if q.Target == "" {
		f.Workspaces, f.Implementation, f.Modes[0] = []string{q.Pool.Workspace}, q.Pool.Implementation, store.TaskPool
	}
	return f
}

// servePool assigns a pool's queued calls, or its other tasks, while its workers have room. It asks for a
// worker if the pool has none.
func (d *Dispatcher) servePool(ctx context.Context, pool store.Pool, calls bool) {
	if calls {
		d.servePoolCalls(ctx, pool)
	} else {
		d.servePoolTasks(ctx, pool)
	}
}

// roomInPool returns the candidates for a pool's queue, and the number of tasks that they can take. It asks for a
// worker if the pool has none.
func (d *Dispatcher) roomInPool(ctx context.Context, q candidateRequest) (all []candidate, room int) {
	all, absent := d.candidates(ctx, q)
	if absent {
		d.launchPool(ctx, q.Pool, q.Calls)
	}
	for _, c := range all {
		room += c.Room
	}
	return all, room
}

func (d *Dispatcher) servePoolCalls(ctx context.Context, pool store.Pool) {
	defer d.reportRoom(pool)
	all, room := d.roomInPool(ctx, candidateRequest{Pool: pool, Calls: true, Watcher: d.o.Presence.Self().ID})
	if len(all) == 0 {
		return // no worker has room, so the queue is not read
	}
	q := store.CallSelection{CallQueue: store.CallQueue{Pool: pool}, Wanted: room}
	for { // each further read passes the calls that no worker has taken
		tasks, more, err := d.readQueue(ctx, q, true)
		d.o.LogFailure("reading a pool's queue failed", err)
		assigned, full := d.assignToPool(ctx, tasks, all, &q)
		if err == nil && !more && !full {
			d.routes.of(pool).backlog.Store(false)
			d.workers.endPoolBacklog(pool, laneCalls)
		}
		// A skipped call may only have lost its seat to another gateway's assignment.
		if assigned > 0 && (more || len(q.Skip) > 0) && !full {
			d.later.servePool(poolQueue{pool: pool, calls: true})
		}
		if assigned > 0 || !more || full || len(q.Skip) >= assignPage {
			return
		}
	}
}

// assignToPool assigns tasks of a pool until no worker has room, which full reports. known are the
// candidates for a first task without requirements. It narrows q to omit the tasks that stay queued.
//
// For tasks that are not calls, known must have seats. Their assignment ends after q.Wanted, because slots that
// have become free since the read may be due to a later task. If such an assignment fails, the task gets a second
// try before the next one may pass it, because another gateway's round may have held the slot only for a moment.
func (d *Dispatcher) assignToPool(ctx context.Context, tasks []store.Task, known []candidate, q *store.CallSelection) (assigned int, full bool) {
	if len(q.Skip) > 0 {
		known = nil
	}
	listed, triedOnce := listedTools{}, map[string]bool{}
	for ; len(tasks) > 0 && (tasks[0].IsCall() || assigned < q.Wanted); known = nil {
		t, alike := &tasks[0], countAlike(tasks)
		need := candidateRequest{Pool: q.Pool, Missed: machine.Avoided(t), Silent: machine.FailedWorkers(t), Calls: t.IsCall(), needs: needsOf(t)}
		need.Watcher = d.o.Presence.Self().ID
		if need.omittedBy(q) {
			tasks = tasks[alike:]
			continue
		}
		if alike > 1 && q.Wanted > 1 {
			need.Seats = min(alike, assignPage)
		}
		avoidsNone := t.Missed == "" && t.Holds == nil
		ordinary := avoidsNone && need.needs == needs{}
		all := known
		if t.Held() {
			all = d.candidatesForHeld(ctx, need)
		} else if all == nil || !ordinary || need.Seats > 0 && t.IsCall() || len(need.Silent) > 0 {
			all, _ = d.candidates(ctx, need)
		}
		if t.IsCall() && slices.ContainsFunc(all, func(c candidate) bool { return c.HasTools }) {
			var absent bool
			alike, need.Seats = 1, 0
			if all, absent = d.candidatesByPayload(ctx, t, &need, listed); absent {
				q.Skip, tasks = append(q.Skip, t.ID), tasks[1:]
				continue
			}
		}
		if len(all) == 0 && need.Journal {
			d.later.holdUnserved(demandOf(t))
		}
		switch {
		case len(all) == 0 && ordinary:
			return assigned, true
		case len(all) == 0 && avoidsNone:
			need.omit(q)
			tasks = tasks[alike:]
			continue
		}
		results := d.assignAlike(ctx, tasks[:alike], need, all)
		var again []store.Task
		for i, succeeded := range results {
			switch id := tasks[i].ID; {
			case succeeded:
				assigned++
			case ordinary && !need.Calls && !triedOnce[id]:
				triedOnce[id], again = true, append(again, tasks[i])
			default:
				q.Skip = append(q.Skip, id)
			}
		}
		tasks = tasks[len(results):]
		if len(again) > 0 {
			tasks = append(again, tasks...)
		}
	}
	return assigned, false
}

// countAlike returns how many of the first tasks can be assigned at once, which is at least one.
func countAlike(tasks []store.Task) int {
	for i := range tasks {
		if t := &tasks[i]; t.Missed != "" || t.Holds != nil || t.SilentWorkers != tasks[0].SilentWorkers && !t.IsCall() || t.Suspect() || needsOf(t) != needsOf(&tasks[0]) {
			return max(i, 1)
		}
	}
	return len(tasks)
}

// assignAlike assigns as many of the tasks at once as the candidates have seats, and at least the first.
// It reports for each of those whether a worker has got it.
func (d *Dispatcher) assignAlike(ctx context.Context, tasks []store.Task, need candidateRequest, all []candidate) []bool {
	var seats []candidate
	for _, c := range all {
		for _, seat := range c.Seats {
			seat.gateway = c.gateway
			seats = append(seats, seat)
		}
	}
	slices.SortFunc(seats, bestFirst)
	seats = seats[:min(len(seats), need.Seats)]
	need.Seats = 0
	if len(seats) < 2 {
		return []bool{d.assignToFirst(ctx, &tasks[0], need, all)}
	}
	if !need.Calls {
		return d.assignToSeats(ctx, tasks[:len(seats)], seats)
	}
	results := make([]bool, len(seats))
	var assignments sync.WaitGroup
	for i := range results {
		assignments.Go(func() { results[i] = d.assignToFirst(ctx, &tasks[i], need, seats[i:i+1]) })
	}
	assignments.Wait()
	return results
}

// assignToFirst assigns a task to the first candidate that takes it.
func (d *Dispatcher) assignToFirst(ctx context.Context, t *store.Task, need candidateRequest, all []candidate) bool {
	for _, c := range d.candidatesForFiles(ctx, t, need, all) {
		assigned := d.assignTo(ctx, offerOf(t), c)
		if assigned {
			return true
		}
	}
	return false
}

// serveTarget assigns the queued tasks of an identity, or launches the identity if it is
// offline.
func (d *Dispatcher) serveTarget(ctx context.Context, identity string, calls bool) {
	q, w := store.CallSelection{CallQueue: store.CallQueue{Target: identity}}, d.workers.find(identity)
	var passed uint64
	if w != nil {
		q, passed = d.workers.selectionFor(w, calls)
		if q.Wanted == 0 {
			return
		}
	} else if online, _ := d.o.Presence.Held(identity); online && !calls {
		q.Wanted = assignPage
	} // otherwise the first task launches the identity, or makes its gateway serve the queue
	workspaces, limited := d.o.Machine.WorkspacesOfWindow(identity)
	if limited && len(workspaces) == 0 {
		return
	}
	q.Workspaces = workspaces // a task that waits for a membership must not hold up the others
	tasks, more, err := d.readQueue(ctx, q, calls)
	for err == nil && w != nil && d.skipOtherVersion(w, tasks, &q) {
		tasks, more, err = d.readQueue(ctx, q, calls)
	}
	if err != nil {
		d.o.LogFailure("reading an identity's queue failed", err)
		return
	}
	var progress bool
	switch {
	case w != nil && !calls:
		group := make([]seatedTask, len(tasks))
		for i := range tasks {
			group[i] = seatedTask{offerOf(&tasks[i]), identity}
		}
		if !w.beginRound(ctx) {
			return
		}
		assigned := len(d.assignGroup(ctx, group))
		w.endRound()
		progress = assigned > 0
		if assigned == len(group) && !more {
			d.workers.endTaskBacklog(w, passed)
		}
	case w != nil && (d.workers.adopted(w) || d.adoptAll(ctx, []*Worker{w})):
		progress = d.assignAll(ctx, d.workers.reserveCalls(w, tasks, !more)) > 0
	default:
		progress = d.assignInOrder(ctx, tasks)
	}
	if progress && more {
		d.later.serveTarget(targetQueue{identity: identity, calls: calls})
	}
}

// assignInOrder assigns the tasks of one target. It returns false if the target has no room or
// must be launched first. If the target has a backlog of calls, its own gateway chooses the next one.
func (d *Dispatcher) assignInOrder(ctx context.Context, tasks []store.Task) bool {
	for i := range tasks {
		o := offerOf(&tasks[i])
		o.New = o.Call
		if assigned, online := d.assignTarget(ctx, tasks[i].Target, o); !assigned {
			if !online {
				d.launchTarget(ctx, &tasks[i])
			}
			return false
		}
	}
	return true
}
