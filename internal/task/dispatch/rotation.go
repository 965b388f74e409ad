package dispatch

import (
	"cmp"
	"context"
	"math"
	"slices"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/base/fifo"
	"github.com/aether-gateway/gateway/internal/store"
)

// maxRemembered bounds the queues and the callers of a rotation. A forgotten caller takes the place of
// its first call.
const maxRemembered = 1 << 14

// rotation serves the root callers of each queue round-robin. The caller that has waited longest goes
// first. The caller that was served last begins to wait only at the next assignment, so that a caller
// who arrives before then precedes it.
//
// One read covers [store.MaxCallers] callers. In a queue with more, each read covers the next ones, and
// the rule holds among those. Each gateway has its own rotation, and stores nothing. Its lock is a leaf.
type rotation struct {
	mu      sync.Mutex
	queues  fifo.Map[rotatedQueue, queueCursor]
	callers fifo.Map[queueCaller, place]
	clock   uint64 // counts the places
}

// rotatedQueue is a queue of calls, or the fair queue of a pool's other tasks, whose callers are their customers.
type rotatedQueue struct {
	store.CallQueue
	tasks bool
}

type queueCursor struct {
	served string // the caller of the latest assignment
	read   string // the last caller of the latest read
}

type queueCaller struct {
	queue  rotatedQueue
	caller string
}

// place is when a caller began to wait. order separates the places of one millisecond.
type place struct {
	ms    int64
	order uint64
}

func (r *rotation) init() {
	r.queues, r.callers = fifo.New[rotatedQueue, queueCursor](maxRemembered), fifo.New[queueCaller, place](maxRemembered)
}

// served records the assignment of a call at a time in Unix milliseconds.
func (r *rotation) served(t *store.Task, ms int64) {
	r.mu.Lock()
	defer r.mu.Unlock()
	q := rotatedQueue{CallQueue: t.Queue(), tasks: !t.IsCall()}
	c, _ := r.queues.Get(q)
	if c.served == t.QueuedFor() {
		return
	}
	r.clock++
	r.callers.Put(queueCaller{q, c.served}, place{ms, r.clock})
	c.served = t.QueuedFor()
	r.queues.Put(q, c)
}

// after returns the caller after which the next read of a queue begins.
func (r *rotation) after(q rotatedQueue) string {
	r.mu.Lock()
	defer r.mu.Unlock()
	c, _ := r.queues.Get(q)
	return c.read
}

// order returns the calls of a read in the order of their assignment.
func (r *rotation) order(q rotatedQueue, callers [][]store.Task) (calls []store.Task) {
	r.mu.Lock()
	defer r.mu.Unlock()
	c, _ := r.queues.Get(q)
	if len(callers) == store.MaxCallers {
		c.read = callers[len(callers)-1][0].QueuedFor()
		r.queues.Put(q, c)
	}
	placeOf := func(first *store.Task) place {
		if first.QueuedFor() == c.served {
			return place{ms: math.MaxInt64}
		}
		p, _ := r.callers.Get(queueCaller{q, first.QueuedFor()})
		return place{max(p.ms, first.CreatedAt.UnixMilli()), p.order}
	}
	slices.SortFunc(callers, func(a, b []store.Task) int {
		x, y := placeOf(&a[0]), placeOf(&b[0])
		return cmp.Or(cmp.Compare(x.ms, y.ms), cmp.Compare(x.order, y.order), cmp.Compare(a[0].ID, b[0].ID))
	})
	// Callers beyond a full read have had no turn yet, so it has only one round.
	for oneRound := len(callers) == store.MaxCallers; len(callers) > 0; {
		for i, own := range callers {
			calls, callers[i] = append(calls, own[0]), own[1:]
		}
		callers = slices.DeleteFunc(callers, func(own []store.Task) bool { return oneRound || len(own) == 0 })
	}
	return calls
}

// noteServed records the assignment of a task in the rotation, if its queue has one, and in the turns of the workspaces.
func (d *Dispatcher) noteServed(t *store.Task, at time.Time) {
	if t.IsCall() || d.o.FairQueues && t.Mode == store.TaskPool {
		d.workers.rotation.served(t, at.UnixMilli())
	}
	if shared := d.o.Controls.Widest(t.Pool()); shared != t.Pool() {
		d.routes.of(t.Pool()).servedAt.Store(d.routes.of(shared).turns.clock.Add(1))
	}
}

// nextCalls returns the next calls of a queue in the order of their assignment. more is false if the
// selection has no others.
func (d *Dispatcher) nextCalls(ctx context.Context, selection store.CallSelection) (calls []store.Task, more bool, err error) {
	r := &d.workers.rotation
	q := rotatedQueue{CallQueue: selection.CallQueue, tasks: selection.Tasks}
	selection.After = r.after(q)
	heads, err := d.o.Store.NextCalls(ctx, selection)
	return r.order(q, heads.Callers), heads.More, err
}
