package dispatch

import (
	"context"
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// maxCycleSteps bounds the calls that one search examines. Beyond it, the search finds no deadlock.
const maxCycleSteps = 512

// cycleSearch looks for a deadlock among queues. A queue is stuck if each call that keeps one of its
// slots is blocked. A call is blocked if it waits for a blocked one, or if it is in a stuck queue and no
// ancestor can lend it a slot. The search assumes that a queue is stuck while it examines it.
//
// It reads samples, and no consistent snapshot. Its remedies are therefore ones that lose no work.
type cycleSearch struct {
	d     *Dispatcher
	steps int
	stuck []*stuckQueue // in the order of their discovery
	free  map[demand]bool
	err   error // the first failure of the store
}

// stuckQueue is a queue with the blocked calls that the search has met in it and in its slots.
type stuckQueue struct {
	demand
	address string
	queued  []*store.Task
	holders []blockedHolder
}

// blockedHolder is a call that keeps a slot while it waits for child, which is blocked by the queue on.
type blockedHolder struct {
	waiter
	child *store.Task
	on    *stuckQueue
}

// findDeadlock returns the stuck queues that keep a queued call from a slot, beginning with its own. It
// returns nil if that is not stuck.
func (d *Dispatcher) findDeadlock(ctx context.Context, t *store.Task) ([]*stuckQueue, error) {
	c := &cycleSearch{d: d, free: map[demand]bool{}}
	if c.blockedInQueue(ctx, t) == nil {
		return nil, c.err
	}
	return c.stuck, nil
}

// blockedInQueue returns the queue of a call if that blocks it, and otherwise nil.
func (c *cycleSearch) blockedInQueue(ctx context.Context, t *store.Task) *stuckQueue {
	known := len(c.stuck)
	q := c.examine(ctx, t)
	if q == nil {
		return nil
	}
	if lent, err := c.d.borrow(ctx, t, true); lent || !c.succeeded(err) {
		c.stuck = c.stuck[:known]
		return nil
	}
	q.queued = append(q.queued, t)
	return q
}

// examine returns the queue of a call if it is stuck, and otherwise nil.
func (c *cycleSearch) examine(ctx context.Context, t *store.Task) *stuckQueue {
	need, known := demandOf(t), len(c.stuck)
	if i := slices.IndexFunc(c.stuck, func(q *stuckQueue) bool { return q.demand == need }); i >= 0 {
		return c.stuck[i]
	}
	if c.free[need] {
		return nil
	}
	o, q := c.d.occupancyOf(ctx, need), &stuckQueue{demand: need, address: machine.QueueAddress(t)}
	stuck := len(o.Waiters) > 0 && !o.Working && !o.partial
	c.stuck = append(c.stuck, q)
	for i := 0; stuck && i < len(o.Waiters); i++ {
		child, on := c.firstBlocked(ctx, o.Waiters[i].Children)
		q.holders, stuck = append(q.holders, blockedHolder{o.Waiters[i], child, on}), on != nil
	}
	if !stuck {
		c.stuck, c.free[need] = c.stuck[:known], true // the later ones may rest on the assumption
		return nil
	}
	return q
}

// firstBlocked returns one of some calls that is blocked, and the queue that blocks it, or nils.
func (c *cycleSearch) firstBlocked(ctx context.Context, ids []string) (*store.Task, *stuckQueue) {
	if c.steps += len(ids); len(ids) == 0 || c.steps > maxCycleSteps {
		return nil, nil
	}
	calls, err := c.d.o.Store.Tasks(ctx, store.TaskFilter{IDs: ids}, store.TaskPage{}, len(ids))
	for i := 0; i < len(calls) && c.succeeded(err); i++ {
		var on *stuckQueue
		switch t := &calls[i]; {
		case t.IsCall() && assignable(t):
			on = c.blockedInQueue(ctx, t)
		case t.Blocked():
			var ahead []string
			ahead, err = c.d.admittedBefore(ctx, t)
			_, on = c.firstBlocked(ctx, ahead)
		default:
			_, on = c.firstBlocked(ctx, c.d.awaitedBy(ctx, t))
		}
		if on != nil {
			return &calls[i], on
		}
	}
	c.succeeded(err)
	return nil, nil
}

// succeeded records an error, and reports whether the search has had none.
func (c *cycleSearch) succeeded(err error) bool {
	if c.err == nil {
		c.err = err
	}
	return c.err == nil
}

// cycleOf returns the addresses of the queues that wait for each other, from a stuck one up to the first
// that repeats.
func cycleOf(q *stuckQueue) (addresses []string) {
	for seen := map[*stuckQueue]bool{}; !seen[q]; q = q.holders[0].on {
		seen[q], addresses = true, append(addresses, q.address)
	}
	return append(addresses, q.address)
}

// breakCycle ends a deadlock that keeps a queued call from a slot, as far as it can. It asks resumable
// parents to release their workers. If there are none, a blocked call borrows the slot of a blocked
// relative. The calls of different trees never share a slot.
func (d *Dispatcher) breakCycle(ctx context.Context, t *store.Task) error {
	stuck, err := d.findDeadlock(ctx, t)
	var released bool
	var loan *loanRequest
	var gateway string
	for _, q := range stuck {
		for _, h := range q.holders {
			if h.Resumable && h.child.IsChild() { // a handler cannot leave a plain call
				_, _ = d.o.Peers.Call(ctx, h.Gateway, kindRelease, encode(releaseRequest{h.ID, h.child.ID})) // the sweep repeats it
				released = true
			}
			for _, call := range q.queued {
				// Concurrent searches choose the same call.
				if rootOf(call) == h.Root && (loan == nil || call.ID < loan.Call.ID) {
					loan, gateway = loanRequestOf(call, h.ID, h.child.ID, false), h.Gateway
				}
			}
		}
	}
	if !released && loan != nil {
		d.askLender(ctx, gateway, loan)
	}
	return err
}
