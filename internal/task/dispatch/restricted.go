package dispatch

import (
	"context"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/control"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// This file serves the queues that an operator has paused or limited; see package control. Their calls and
// tasks never take the short way.

// maxWoken bounds the agents of a pool whose queues are served when its limit has room again. They compete
// for that room, so a sample is enough. [Dispatcher.sweepTargets] serves the others.
const maxWoken = 8

func (d *Dispatcher) restricted(t *store.Task) bool { return d.o.Controls.RestrictsTask(t) }

// paused reports whether an operator has paused the queue of a call or task.
func (d *Dispatcher) paused(t *store.Task) bool {
	return d.restricted(t) && d.o.Controls.Paused(t.Queue(), t.IsCall())
}

// heldBackQueues has the results of [Dispatcher.heldBackUntil] during one sweep.
type heldBackQueues map[rotatedQueue]time.Time

// heldBackUntil returns the last time at which an operator held back the queue of a task, or zero. A limit holds
// nothing back while the queue has no worker.
func (d *Dispatcher) heldBackUntil(ctx context.Context, t *store.Task, known heldBackQueues) (until time.Time, err error) {
	to, ok := addressOf(machine.QueueAddress(t))
	if !ok || t.Mode == store.TaskStart {
		return time.Time{}, nil
	}
	queue := rotatedQueue{CallQueue: t.Queue(), tasks: !t.IsCall()}
	until, found := known[queue]
	switch {
	case found:
	case d.paused(t), d.restricted(t) && !d.Unserved(ctx, to):
		until = d.o.Now()
	default:
		until, err = d.o.Store.HeldBackUntil(ctx, t)
	}
	known[queue] = until
	return until, err
}

// readAllowed is [Dispatcher.readFront] without what a pause or a limit holds back.
func (d *Dispatcher) readAllowed(ctx context.Context, q store.CallSelection) (allowed []store.Task, more bool, err error) {
	room, err := d.o.Controls.Room(ctx, q.CallQueue, !q.Tasks)
	if err != nil {
		return nil, false, err
	}
	var relatives, front []store.Task
	free := room.Free()
	if free > 0 && d.o.Controls.SharesLimit(q.CallQueue, !q.Tasks) && !d.claimSharedRoom(control.PoolOf(q.CallQueue)) {
		free = 0
	}
	q.SkipCallers, q.Wanted = room.FullCallers(), min(q.Wanted, free)
	if !q.Tasks { // the parent of a task is only a guess, so the task cannot run in its place
		relatives, err = d.o.Controls.Relatives(ctx, q.CallQueue, room)
	}
	if err == nil && free > 0 {
		front, more, err = d.readFront(ctx, q)
	}
	for _, t := range slices.Concat(front, relatives) {
		if !assignable(&t) || needsOf(&t).omittedBy(&q) || slices.Contains(q.Skip, t.ID) {
			continue
		}
		fits := room.Take(&t)
		if fits {
			allowed = append(allowed, t)
		}
		more = more || !fits
	}
	return allowed, more && len(allowed) > 0, err
}

// restrictedPool is a pool whose controls may have got room for calls, and perhaps for other tasks too.
type restrictedPool struct {
	pool  store.Pool
	tasks bool
}

// controlsChanged serves what a pool's earlier controls have held back.
func (d *Dispatcher) controlsChanged(pool store.Pool) {
	if pool.Workspace == store.AllWorkspaces {
		for _, r := range d.routes.matching(store.Pool{}) { // as below; only the store knows which pools have a queue
			r.tasks.noteQueued()
		}
		d.later.releaseWorkspaces(pool)
		return
	}
	d.routes.of(pool).tasks.noteQueued() // a new task must not overtake those
	d.later.serveRestricted(restrictedPool{pool: pool, tasks: true})
}

// serveRestricted serves the queues of a pool and of its agents.
func (d *Dispatcher) serveRestricted(ctx context.Context, r restrictedPool) {
	identities := []string{""} // the pool itself has none
	for _, prefix := range IdentitiesOf(store.CallQueue{Pool: r.pool}) {
		targets, err := d.o.Store.QueuedTargets(ctx, prefix, sweepPage)
		d.o.LogFailure("listing the queues of a pool's agents failed", err)
		for _, target := range targets {
			if strings.HasPrefix(target, prefix) {
				identities = append(identities, target)
			}
		}
	}
	lanes := []bool{true}
	if r.tasks {
		lanes = append(lanes, false)
	}
	shuffle(identities)
	for i, identity := range identities { // one at a time, so that the order decides who gets the room
		shuffle(lanes)
		for _, calls := range lanes {
			if identity == "" {
				d.servePool(ctx, r.pool, calls)
			} else if i < maxWoken {
				d.serveTarget(ctx, identity, calls)
			}
		}
	}
}

func shuffle[T any](list []T) {
	rand.Shuffle(len(list), func(i, j int) { list[i], list[j] = list[j], list[i] })
}

// offerPastLimit offers a call to its workers although its limit seems full. The assignment succeeds if the
// calls that fill the limit wait for it.
func (d *Dispatcher) offerPastLimit(ctx context.Context, t *store.Task) bool {
	if t.Mode != store.TaskPool {
		assigned, _ := d.assignTarget(ctx, t.Target, offerOf(t))
		return assigned
	}
	assigned, _ := d.assignToPool(ctx, []store.Task{*t}, nil, &store.CallSelection{CallQueue: t.Queue()})
	return assigned > 0
}
