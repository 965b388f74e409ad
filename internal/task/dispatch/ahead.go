package dispatch

import (
	"context"
	"errors"
	"sync/atomic"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/permit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// A queued call needs three writes to start: its creation, its assignment and its claim. A call to
// a worker of this gateway needs fewer, because the gateway stores it as assigned. If the worker's
// last claim was prompt, the gateway sends the assignment ahead of that write and stores the claim
// with it. The worker runs the handler only after the claim's response, so the guarantees do not
// change: if the call is not created, the claim fails.

// unstored is a call whose assignment went ahead of its first write.
type unstored struct {
	answered atomic.Bool             // a value has been sent on claims
	claims   chan *machine.Operation // capacity 1; nil ends the wait without a claim
	done     chan struct{}           // closed after the write
	// running is the stored call, if it includes the claim. It is set before done is closed.
	running *store.Task
}

// createAssigned stores a new task and gives it to a worker of this gateway. It returns nil and stores
// nothing if [workers.reserveNew] finds no slot, or if the task waits for a membership.
func (d *Dispatcher) createAssigned(ctx context.Context, t *store.Task) (*Started, error) {
	if d.o.Machine.AwaitsMembership(t) {
		return nil, nil
	}
	w, x := d.workers.reserveNew(t)
	if x == nil {
		return nil, nil
	}
	stored := *t
	if stored.Payload == nil {
		stored.Payload = []byte{} // deliver would read it from the store
	}
	var created, delivered bool
	err := d.tasks.ChangeUnstored(&stored, machine.AssignNew(w.assignInput()))
	if err == nil {
		created, delivered, err = d.storeAssigned(ctx, &stored, w, x)
	}
	d.workers.endBusy(w, x, delivered)
	if !created && (err == nil || errors.Is(err, machine.ErrNeedsAdmission) || wireerr.From(err).Code == wireerr.QuotaExceeded) {
		d.workers.reservationUnused(w, x)
	}
	if err != nil {
		return nil, err
	}
	return &Started{Task: stored, Created: created}, nil
}

// storeAssigned stores and delivers an assigned task, and replaces t with the stored task.
func (d *Dispatcher) storeAssigned(ctx context.Context, t *store.Task, w *Worker, x *slot) (created, delivered bool, err error) {
	var u *unstored
	if t.IsCall() && w.claimsPromptly.Load() {
		u = &unstored{claims: make(chan *machine.Operation, 1), done: make(chan struct{})}
		d.workers.setUnstored(x, u)
		defer close(u.done)
		defer d.workers.setUnstored(x, nil)
		if delivered = d.deliver(ctx, t, w, nil); delivered {
			d.awaitClaim(ctx, t, w, u)
		}
	}
	*t, created, err = d.tasks.Create(ctx, *t)
	if !created {
		return false, false, err
	}
	if t.State == store.TaskRunning {
		u.running = t
	}
	switch {
	case !delivered:
		delivered = d.deliverOrRequeue(ctx, t, w, "")
	case d.workers.hasLeft(w): // the session may have released its tasks before this write
		d.release(ctx, t.ID, sessionEnd{session: w.Session, clean: true})
	}
	return true, delivered, nil
}

// awaitClaim applies the worker's claim to t, if it arrives within ClaimWait.
func (d *Dispatcher) awaitClaim(ctx context.Context, t *store.Task, w *Worker, u *unstored) {
	defer permit.Yield(ctx)()
	timeout := time.NewTimer(d.o.ClaimWait)
	defer timeout.Stop()
	select {
	case claim := <-u.claims:
		if claim != nil {
			_ = d.tasks.ChangeUnstored(t, claim) // a rejected claim is decided again after the write
		}
	case <-timeout.C:
		w.claimsPromptly.Store(false)
	case <-ctx.Done():
	}
}

// JoinFirstWrite waits for the first write of an operation's call, if the worker got the assignment
// ahead of that write. It passes a claim to the writing goroutine. It returns the stored call if
// the write included that claim, and nil otherwise.
func (w *Worker) JoinFirstWrite(ctx context.Context, op *machine.Operation) *store.Task {
	if w == nil || w.d == nil {
		return nil
	}
	w.Heard(op.Request)
	var claim *machine.Operation
	if op.Request.GetOp() == aetherv1.TaskOperation_OP_TYPE_CLAIM {
		claim = new(*op) // the creator's goroutine may still read it after ctx has ended
	}
	u, sent := w.d.workers.sentCall(w, op.Request.GetTaskId())
	if claim != nil && !sent.IsZero() {
		w.claimsPromptly.Store(time.Since(sent) < w.d.o.ClaimWait)
	}
	if u == nil {
		return nil
	}
	if u.answered.CompareAndSwap(false, true) {
		u.claims <- claim
	} else {
		claim = nil
	}
	defer permit.Yield(ctx)()
	select {
	case <-u.done:
		if claim != nil {
			return u.running
		}
	case <-ctx.Done():
	}
	return nil
}

func (ws *workers) setUnstored(x *slot, u *unstored) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	x.unstored = u
}

// sentCall returns the pending write of a worker's call, or nil, and the time of
// its assignment, or zero.
func (ws *workers) sentCall(w *Worker, id string) (*unstored, time.Time) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	if x := w.slots[id]; x != nil {
		return x.unstored, x.sent
	}
	return nil, time.Time{}
}

func (ws *workers) hasLeft(w *Worker) bool {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	return w.left
}
