package dispatch

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// A held call hibernates until some handler has not tried it. That handler's gateway then offers the call: it
// queues it, and the pool gives it to such a handler. Only a few calls of a pool are offered at a time, so that
// they leave slots for the other calls. Each gateway reads a pool's held calls once, and again for a new handler.

const (
	// maxOffered bounds the offered calls of a pool. It is below assignPage, so they cannot hide the calls behind them.
	maxOffered = 32
	// offerPatience is how long an offered call counts against that bound. It may wait for its conversation or its agent.
	offerPatience = 10 * time.Second
	// commitLag is how much later than its time a hold may become visible. The backoff makes up for a longer delay.
	commitLag = 5 * time.Second
)

// handler identifies the code that a worker serves. The zero value is that of an SDK that cannot hold calls.
type handler struct {
	mark  string // see [machine.HandlerMark]
	since time.Time
}

// heldCursor is how far this gateway has read the held calls of a pool.
type heldCursor struct {
	after store.HeldCall
	// generation is the newest [Worker.generation] when it began.
	generation uint64
}

// holds is the state of the offers. workers.mu guards it.
type holds struct {
	workers    map[*Worker]struct{} // those with a handler, until a sweep finds that they have left
	cursors    map[store.Pool]heldCursor
	generation uint64
	counts     map[store.Pool]int // the large results of [Dispatcher.CountHeld] since the last sweep
}

// setHandler precedes a change of the worker's concurrency. The caller holds workers.mu.
func (w *Worker) setHandler(id string) {
	mark, all := machine.HandlerMark(w.Identity, id), &w.d.workers.holds
	if mark != "" && (mark != w.handler.mark || !w.servesCalls()) {
		all.generation++
		all.workers[w], w.generation, w.handler.since = struct{}{}, all.generation, w.d.o.Now()
	}
	if mark != "" { // a worker that stops serving can still hold its last calls
		w.handler.mark = mark
	}
}

// HandlerMark returns the [machine.HandlerMark] of the worker, which may be nil.
func (w *Worker) HandlerMark() string {
	if w == nil || w.d == nil {
		return ""
	}
	w.d.workers.mu.Lock()
	defer w.d.workers.mu.Unlock()
	return w.handler.mark
}

// triesHeld reports whether the worker should get a held call with these marks. The caller holds workers.mu.
func (w *Worker) triesHeld(missed []string) bool {
	return w.handler.mark != "" && !w.left && !w.OnlyTools && w.servesCalls() && w.fits(anyJournal) && !slices.Contains(missed, w.handler.mark)
}

// candidatesForHeld narrows the candidates to the handlers that have not held a call, if its pool has any.
func (d *Dispatcher) candidatesForHeld(ctx context.Context, need candidateRequest) []candidate {
	untried := need
	untried.Untried = true
	all, absent := d.candidates(ctx, untried)
	if absent {
		all, _ = d.candidates(ctx, need)
	}
	return all
}

// sweepHeld offers the held calls of all pools.
func (d *Dispatcher) sweepHeld(ctx context.Context) (err error) {
	ws := &d.workers
	ws.mu.Lock()
	maps.DeleteFunc(ws.holds.workers, func(w *Worker, _ struct{}) bool { return w.left })
	clear(ws.holds.counts)
	idle := len(ws.holds.workers) == 0
	ws.mu.Unlock()

	pools := map[store.Pool]bool{}
	if !idle {
		err = eachQueue(ctx, d.o.Store.HeldPools, func(pool store.Pool) {
			pools[pool] = true
			d.later.offerHeld(pool)
		})
	}
	ws.mu.Lock()
	defer ws.mu.Unlock()
	maps.DeleteFunc(ws.holds.cursors, func(pool store.Pool, _ heldCursor) bool { return !pools[pool] })
	return err
}

// poolHandlers is a snapshot of the local handlers of a pool.
type poolHandlers struct {
	pool     store.Pool
	handlers map[*Worker]handler
	slots    int
	cursor   heldCursor
}

func (ws *workers) handlersOf(pool store.Pool) poolHandlers {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	p := poolHandlers{pool: pool, handlers: map[*Worker]handler{}, cursor: ws.holds.cursors[pool]}
	for w := range ws.holds.workers {
		implements := w.Implementation == pool.Implementation || w.Principal.Address.Implementation() == pool.Implementation
		if !implements || !acl.CoversWorkspace(&w.Principal, pool.Workspace) || !w.triesHeld(nil) {
			continue
		}
		p.handlers[w] = w.handler
		p.slots += w.lanes[laneCalls].limit
		if w.generation > p.cursor.generation {
			p.cursor = heldCursor{generation: w.generation}
		}
	}
	return p
}

// want reports whether one of the handlers could run a call, and has not held it.
func (p *poolHandlers) want(call *store.HeldCall) bool {
	for w, h := range p.handlers {
		if w.serves(store.CallQueue{Pool: p.pool, Target: call.Target}) && w.Versions().Takes(call.Version) && machine.Untried(call, h.mark, h.since) {
			return true
		}
	}
	return false
}

// offerHeld queues the next held calls of a pool that a local handler has not tried.
func (d *Dispatcher) offerHeld(ctx context.Context, pool store.Pool) error {
	p, now := d.workers.handlersOf(pool), d.o.Now()
	if len(p.handlers) == 0 || d.o.Controls.Paused(store.CallQueue{Pool: pool}, true) {
		return nil
	}
	offered, err := d.o.Store.CountOfferedCalls(ctx, pool, now.Add(-offerPatience))
	if err != nil {
		return err
	}
	calls, err := d.nextHeld(ctx, &p, min(max(p.slots/2, 1), maxOffered)-offered, now)
	d.workers.mu.Lock()
	d.workers.holds.cursors[pool] = p.cursor
	d.workers.mu.Unlock()

	var offers sync.WaitGroup // their writes share a commit
	for _, call := range calls {
		offers.Go(func() {
			_, err := d.tasks.Change(ctx, call.ID, machine.Offer{Holds: call.Holds})
			d.o.LogFailure("offering a held call failed", err)
		})
	}
	offers.Wait()
	return err
}

// nextHeld returns up to room calls that the handlers want. It moves the cursor only past the calls before
// those, so an offer that fails is repeated.
func (d *Dispatcher) nextHeld(ctx context.Context, p *poolHandlers, room int, now time.Time) (wanted []store.HeldCall, err error) {
	settledMS := now.Add(-commitLag).UnixMilli()
	for after, limit := p.cursor.after, room; len(wanted) < room; limit = sweepPage {
		calls, err := d.o.Store.HeldCalls(ctx, p.pool, after, limit)
		for _, after = range calls {
			switch {
			case p.want(&after):
				wanted = append(wanted, after)
			case len(wanted) == 0 && after.ChangedMS < settledMS:
				p.cursor.after = after
			}
		}
		if err != nil {
			return nil, err
		}
		if len(calls) < limit {
			break
		}
	}
	return wanted[:min(len(wanted), max(room, 0))], nil
}

// CountHeld estimates the held calls of a pool. If each hold counted them all, a deploy would cost the square of their number.
func (d *Dispatcher) CountHeld(ctx context.Context, pool store.Pool) (int, error) {
	d.workers.mu.Lock()
	held, known := d.workers.holds.counts[pool]
	d.workers.mu.Unlock()
	if known {
		return held, nil
	}
	held, err := d.o.Store.CountHeldCalls(ctx, pool, machine.MaxHeldCount)
	if held >= sweepPage {
		d.workers.mu.Lock()
		defer d.workers.mu.Unlock()
		d.workers.holds.counts[pool] = held
	}
	return held, err
}

// endOfBackoff returns the input for a held call whose backoff has ended. Such calls take only one slot of their pool.
func (d *Dispatcher) endOfBackoff(ctx context.Context, t *store.Task) machine.Input {
	offered, err := d.o.Store.CountOfferedCalls(ctx, t.Pool(), d.o.Now().Add(-offerPatience))
	if err == nil && offered == 0 {
		return machine.Offer{Holds: *t.Holds}
	}
	held, err := d.CountHeld(ctx, t.Pool())
	d.o.LogFailure("counting held calls failed", err)
	return machine.PostponeOffer{Rev: t.Rev, Held: held}
}
