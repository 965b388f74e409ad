package dispatch

import (
	"context"
	"slices"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// A gateway serves the queue of a pool's tasks in rounds. A round asks all gateways for their free slots, reads
// as many tasks, and assigns them as a group (group.go).
//
// Concurrent rounds of two gateways would read the same tasks, and one would lose every write. So a gateway that
// is asked during its own round promises another round instead, and the asking gateway does nothing. This only
// saves work: revisions decide any remaining race, and [Dispatcher.servePools] makes up for a broken promise.

// slowRound is the age from which a round no longer keeps other gateways from the queue.
const slowRound = time.Second

// taskQueue is what this gateway knows about the queue of a pool's tasks, without its calls. Its lock is a leaf.
type taskQueue struct {
	// serving has capacity 1. A round fills it, because two chores can begin one: servePool and serveRestricted.
	serving chan struct{}

	mu sync.Mutex
	// queued counts the tasks that this gateway has queued. emptied is its value at the start of the last round
	// that left the queue empty.
	queued, emptied uint64
	began           time.Time // of the current round, or zero
	reading         bool      // that round has its candidates
	overtaken       bool      // that round has lost a tie
	gaveWay         bool      // the last round ended for that reason, so this one must not
	failing         bool      // the last round was slow, or could not assign its tasks
}

func (q *taskQueue) noteQueued() {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.queued++
}

// hasBacklog reports whether a new task could overtake one that this gateway has queued.
func (q *taskQueue) hasBacklog() bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.queued != q.emptied
}

// precedes reports whether this gateway's round replaces one that another gateway is beginning. winsTie decides
// if both are still asking for candidates.
func (q *taskQueue) precedes(winsTie bool) bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.overtaken = q.overtaken || !winsTie
	return !q.began.IsZero() && time.Since(q.began) < slowRound && !q.failing && (q.reading || winsTie)
}

// round is the progress of one round.
type round struct {
	queued                   uint64 // [taskQueue.queued] at its start
	emptied, failed, gaveWay bool
}

func (q *taskQueue) beginRound() *round {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.began, q.overtaken = time.Now(), false
	return &round{queued: q.queued}
}

// beginReading returns false if the round has lost a tie. The winner may have answered before its own round began.
func (q *taskQueue) beginReading() bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.reading = !q.overtaken || q.gaveWay
	return q.reading
}

func (q *taskQueue) endRound(r *round) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if r.emptied {
		q.emptied = r.queued
	}
	if slow := time.Since(q.began) >= slowRound; slow || q.reading {
		q.failing = slow || r.failed
	}
	q.began, q.reading, q.gaveWay = time.Time{}, false, r.gaveWay
}

// servePoolTasks runs one round, and schedules the next one if tasks remain.
func (d *Dispatcher) servePoolTasks(ctx context.Context, pool store.Pool) {
	state := &d.routes.of(pool).tasks
	select {
	case state.serving <- struct{}{}:
		defer func() { <-state.serving }()
	case <-ctx.Done():
		return
	}
	defer d.workers.passTurn(pool)
	r := state.beginRound()
	defer state.endRound(r)
	all, room := d.roomInPool(ctx, candidateRequest{Pool: pool, Seats: assignPage, Server: d.o.Presence.Self().ID})
	if len(all) == 0 || slices.ContainsFunc(all, func(c candidate) bool { return c.Serving }) {
		return
	}
	r.gaveWay = !state.beginReading()
	if r.gaveWay {
		d.later.servePool(poolQueue{pool: pool})
		return
	}
	queue, room := store.CallQueue{Pool: pool}, min(max(room, 1), assignPage)
	// If no worker takes the first tasks, for example because all have rejected them, a whole page follows. It omits
	// the suspects if no worker takes those.
	for read := (store.CallSelection{CallQueue: queue, Wanted: room}); ; {
		tasks, more, err := d.readQueue(ctx, read, false)
		d.o.LogFailure("reading a pool's queue failed", err)
		taken := store.CallSelection{CallQueue: queue, Wanted: room, NoSuspects: read.NoSuspects}
		assigned, full := d.assignToPool(ctx, tasks, all, &taken)
		r.emptied = err == nil && !more && assigned == len(tasks)
		r.failed = assigned == 0 && !r.emptied && !full
		if r.emptied {
			d.workers.endPoolBacklog(pool, laneTasks)
		} else if assigned > 0 && !full {
			d.later.servePool(poolQueue{pool: pool})
		}
		if assigned > 0 || !more || full || read.Wanted == assignPage && read.NoSuspects == taken.NoSuspects {
			return
		}
		all, read.Wanted, read.NoSuspects = nil, assignPage, taken.NoSuspects
	}
}
