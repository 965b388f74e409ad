package dispatch

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// kindLend is the RPC that asks for the slot of a call.
const kindLend = "task.lend"

// maxAskers bounds [loan.askers]. [Dispatcher.sweepWaits] finds further ones.
const maxAskers = 1024

// loan is the part of a call's slot that concerns lending. Slots form chains: each lends to one other
// of the same worker, and only the first counts against its limit.
type loan struct {
	lender, borrower *slot
	// askers are the queued descendants that could not borrow the slot or pass it, oldest first.
	askers []asker
	// returned is the last borrower that left without a claim, and returnedAt when. It cannot borrow
	// again for deliveryPause, or a worker that rejects it would get it in a loop.
	returned   string
	returnedAt time.Time
}

// asker is a queued call, and the lender's child that it is or descends from.
type asker struct{ call, child string }

// loanRequest asks for the slot of Lender, which must wait for Child.
type loanRequest struct {
	Lender string          `json:"lender"`
	Child  string          `json:"child"`
	Call   offer           `json:"call"`
	Queue  store.CallQueue `json:"queue"`
	Missed []string        `json:"missed,omitempty"`
	// Probe asks only for the answer.
	Probe bool `json:"probe,omitempty"`
}

func loanRequestOf(t *store.Task, lender, child string, probe bool) *loanRequest {
	return &loanRequest{Lender: lender, Child: child, Call: offerOf(t), Queue: t.Queue(), Missed: machine.Avoided(t), Probe: probe}
}

// loanAnswer is the response to a [loanRequest].
type loanAnswer string

const (
	loanRuns  loanAnswer = ""      // the lender does not wait for the child, or cannot be reached
	loanWaits loanAnswer = "waits" // it waits, but its slot is lent or cannot run the call
	loanMade  loanAnswer = "made"  // the worker has the call, or was offered it
)

// askLender sends a request to the lender's gateway.
func (d *Dispatcher) askLender(ctx context.Context, gateway string, q *loanRequest) loanAnswer {
	if gateway == d.o.Presence.Self().ID {
		return d.lend(ctx, q)
	}
	if gateway == "" {
		return loanRuns
	}
	response, _ := d.o.Peers.Call(ctx, gateway, kindLend, encode(q))
	return loanAnswer(response)
}

func (d *Dispatcher) handleLend(ctx context.Context, request []byte) []byte {
	q := &loanRequest{}
	if json.Unmarshal(request, q) != nil {
		return nil
	}
	return []byte(d.lend(ctx, q))
}

// lend assigns a call to the slot of a local one, if that waits.
func (d *Dispatcher) lend(ctx context.Context, q *loanRequest) loanAnswer {
	r, answer := d.workers.reserveLoan(q)
	if r.slot != nil {
		d.assign(ctx, r)
	}
	return answer
}

// reserveLoan decides a request. The reservation has a slot if the call is to be assigned.
func (ws *workers) reserveLoan(q *loanRequest) (reservation, loanAnswer) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	w := ws.holders[q.Lender]
	if w == nil || w.left {
		return reservation{}, loanRuns
	}
	x, answer := w.slots[q.Lender], loanWaits
	switch {
	case w.slots[q.Call.ID] != nil:
		return reservation{}, loanMade
	case !w.d.readers.Awaits(w.Session, q.Child):
		answer = loanRuns
	case !w.mayBorrow(q):
		return reservation{}, loanWaits
	case !w.lends(x, q.Call.ID):
	case q.Probe:
		return reservation{}, loanMade
	default:
		y := &slot{id: q.Call.ID, workspace: x.workspace, lane: laneCalls, busy: true, suspect: q.Call.Suspect}
		w.slots[y.id], y.lender, x.borrower = y, x, y
		return reservation{q.Call, w, y}, loanMade
	}
	if a := (asker{q.Call.ID, q.Child}); len(x.askers) < maxAskers && !slices.Contains(x.askers, a) {
		x.askers = append(x.askers, a)
	}
	return reservation{}, answer
}

// mayBorrow reports whether the worker can run a call beyond its limit. A resumable worker that has
// stopped serving cannot: it is about to return the lender, too. The caller holds workers.mu, as it
// does for the other methods of Worker in this file.
func (w *Worker) mayBorrow(q *loanRequest) bool {
	missed := slices.Contains(q.Missed, w.Identity) || slices.Contains(q.Missed, w.handler.mark)
	return w.serves(q.Queue) && w.accepts(q.Call.needs, laneCalls) && !missed && (w.servesCalls() || !w.resumable.Load())
}

// serves reports whether the worker takes tasks from a queue.
func (w *Worker) serves(q store.CallQueue) bool {
	if q.Target != "" {
		return q.Target == w.Identity
	}
	return q.Pool.Implementation == w.Implementation && acl.CoversWorkspace(&w.Principal, q.Pool.Workspace)
}

func (w *Worker) servesCalls() bool { return w.lanes[laneCalls].limit+w.lanes[laneCalls].lingering > 0 }

// lends reports whether a slot is free for a call. A new session knows no loans of its predecessor, so
// a worker above its limit takes each descendant for a borrower.
func (w *Worker) lends(x *slot, id string) bool {
	if x.borrower != nil || !w.adopted || w.paused() || w.silent || x.returned == id && time.Since(x.returnedAt) < deliveryPause {
		return false
	}
	if c := &w.lanes[laneCalls]; c.used > c.limit {
		for _, y := range w.slots {
			if y.counts && y.row != nil && y.row.Link != "" && slices.Contains(y.row.Spec.Ancestors, x.id) {
				return false
			}
		}
	}
	return true
}

// leaveChain takes a slot that is being removed out of its chain of loans. Its borrower takes its place.
// Otherwise its lender is free to lend again.
func (w *Worker) leaveChain(x *slot) {
	lender, borrower := x.lender, x.borrower
	x.lender, x.borrower = nil, nil
	if lender != nil {
		lender.borrower = borrower
	}
	switch {
	case borrower != nil:
		borrower.lender, borrower.counts, x.counts = lender, x.counts, false
	case lender != nil:
		if x.row == nil || x.row.State == store.TaskAssigned {
			lender.returned, lender.returnedAt = x.id, time.Now()
		}
		if len(lender.askers) > 0 && !w.left {
			w.d.later.lendAgain(ownedTurn{id: lender.id, worker: w})
		}
	}
}

// beginWait makes the calls ask again that a parent has turned away because it did not wait for a child.
func (ws *workers) beginWait(w *Worker, parent, child string) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	if x := w.slots[parent]; x != nil {
		x.askers = slices.DeleteFunc(x.askers, func(a asker) bool {
			if a.child == child {
				w.d.later.findSlot(a.call)
			}
			return a.child == child
		})
	}
}

// lendAgain makes the askers of a slot ask again, until one borrows it.
func (d *Dispatcher) lendAgain(ctx context.Context, w *Worker, id string) {
	for asked := map[string]bool{}; ctx.Err() == nil; {
		call := d.workers.nextAsker(w, id, asked)
		if call == "" {
			return
		}
		asked[call] = true
		d.o.LogFailure("finding a slot for a call failed", d.findSlot(ctx, call))
	}
}

// nextAsker removes and returns the first asker of a slot that is not lent. It returns "" if there is
// none, or if that call has already asked again.
func (ws *workers) nextAsker(w *Worker, id string, asked map[string]bool) (call string) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	if x := w.slots[id]; x != nil && x.borrower == nil && len(x.askers) > 0 && !asked[x.askers[0].call] {
		call, x.askers = x.askers[0].call, x.askers[1:]
	}
	return call
}

// borrowed reports whether a worker must accept a call beyond its concurrency. That includes a linked
// call whose loan was made to an earlier session.
func (ws *workers) borrowed(w *Worker, t *store.Task) bool {
	if t.Link == "" {
		return false
	}
	ws.mu.Lock()
	defer ws.mu.Unlock()
	x := w.slots[t.ID]
	return x != nil && (x.lender != nil || w.lanes[laneCalls].used > w.lanes[laneCalls].limit)
}
