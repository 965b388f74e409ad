package dispatch

import (
	"context"
	"strings"

	"github.com/aether-gateway/gateway/internal/store"
)

// assignPage is the number of queued tasks that one chore reads. Another chore continues.
const assignPage = store.MaxCallsWanted

// readQueue returns the next calls of a target or a pool, or its next other tasks. Of the selection,
// only the queue and Wanted apply to the latter. more is false if the selection has no further tasks.
func (d *Dispatcher) readQueue(ctx context.Context, q store.CallSelection, calls bool) (tasks []store.Task, more bool, err error) {
	if calls {
		return d.nextCalls(ctx, q)
	}
	f := store.TaskFilter{Target: q.Target, Modes: []store.TaskMode{store.TaskTargeted}, NoCalls: true}
	if q.Target == "" {
		f.Workspaces, f.Implementation, f.Modes[0] = []string{q.Pool.Workspace}, q.Pool.Implementation, store.TaskPool
	}
	tasks, err = d.o.Store.QueuedTasks(ctx, f, q.Wanted+1)
	return tasks, len(tasks) > q.Wanted, err
}

// servePool assigns a pool's queued tasks while its workers have room. For queued calls it
// launches a worker if the pool has none.
func (d *Dispatcher) servePool(ctx context.Context, pool store.Pool, calls bool) {
	all, absent := d.candidates(ctx, candidateRequest{Pool: pool, Calls: calls})
	if absent && calls {
		d.launchPool(ctx, pool)
	}
	if len(all) == 0 {
		return // no worker has room, so the queue is not read
	}
	q := store.CallSelection{CallQueue: store.CallQueue{Pool: pool}}
	for _, c := range all {
		q.Wanted += c.Room
	}
	if !calls {
		q.Wanted = assignPage
	}
	for { // each further read passes the calls that no worker has taken
		tasks, more, err := d.readQueue(ctx, q, calls)
		d.o.LogFailure("reading a pool's queue failed", err)
		assigned, full := d.assignToPool(ctx, tasks, all, &q)
		if calls && err == nil && !more && !full {
			d.routes.of(pool).backlog.Store(false)
			d.workers.endPoolBacklog(pool)
		}
		if assigned > 0 && more && !full {
			d.later.servePool(poolQueue{pool: pool, calls: calls})
		}
		if assigned > 0 || !more || full || !calls || len(q.Skip) >= assignPage {
			return
		}
	}
}

// assignToPool assigns tasks of a pool until no worker has room, which full reports. known are the
// candidates for a first task without requirements. It narrows q to omit the tasks that stay queued.
func (d *Dispatcher) assignToPool(ctx context.Context, tasks []store.Task, known []candidate, q *store.CallSelection) (assigned int, full bool) {
next:
	for i := range tasks {
		t := &tasks[i]
		need := candidateRequest{Pool: q.Pool, Missed: strings.Fields(t.Missed), Calls: t.IsCall(), Resumable: t.Replay.Required}
		if need.Resumable && q.Plain {
			continue
		}
		all := known
		if i > 0 || len(q.Skip) > 0 || len(need.Missed) > 0 || need.Resumable {
			all, _ = d.candidates(ctx, need)
		}
		if len(all) == 0 && len(need.Missed) == 0 {
			if !need.Resumable {
				return assigned, true
			}
			q.Plain = true
			continue
		}
		for _, c := range d.candidatesForFiles(ctx, t, need, all) {
			if d.assignTo(ctx, offerOf(t), c) {
				assigned++
				continue next
			}
		}
		q.Skip = append(q.Skip, t.ID)
	}
	return assigned, false
}

// serveTarget assigns the queued tasks of an identity, or launches the identity if it is
// offline.
func (d *Dispatcher) serveTarget(ctx context.Context, identity string, calls bool) {
	q, w := store.CallSelection{CallQueue: store.CallQueue{Target: identity}}, d.workers.find(identity)
	if w != nil {
		if q.Wanted, q.Plain = d.workers.wanted(w, calls), !w.fits(true); q.Wanted == 0 {
			return
		}
	} else if held, _ := d.o.Presence.Held(identity); held && !calls {
		q.Wanted = assignPage
	} // otherwise the first task launches the identity, or makes its gateway serve the queue
	tasks, more, err := d.readQueue(ctx, q, calls)
	if err != nil {
		d.o.LogFailure("reading an identity's queue failed", err)
		return
	}
	var progress bool
	if w != nil && calls && (d.workers.adopted(w) || d.adoptAll(ctx, []*Worker{w})) {
		progress = d.assignAll(ctx, d.workers.reserveCalls(w, tasks, !more)) > 0
	} else {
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
		if assigned, held := d.assignTarget(ctx, tasks[i].Target, o); !assigned {
			if !held {
				d.launchTarget(ctx, &tasks[i])
			}
			return false
		}
	}
	return true
}
