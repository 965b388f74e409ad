package dispatch

import (
	"context"
	"slices"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// This file has what a slot knows of the turn that runs in it, and the notices to its worker.

// Assigned returns the last revision that this gateway saw of a task that is assigned to one of its workers, or nil.
// The result has no payload, and the caller must not modify it.
func (d *Dispatcher) Assigned(id string) *store.Task {
	_, t := d.workers.holderOf(id)
	return t
}

// Running is [Dispatcher.Assigned] for a task that is running, as far as this gateway knows.
func (d *Dispatcher) Running(id string) *store.Task {
	d.workers.mu.Lock()
	defer d.workers.mu.Unlock()
	if w := d.workers.holders[id]; w != nil {
		if x := w.slots[id]; x.running && x.row != nil && x.row.Rev == x.rev {
			return x.row
		}
	}
	return nil
}

// holderOf returns the local worker of a task and the last revision that it saw, or nils.
func (ws *workers) holderOf(id string) (*Worker, *store.Task) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	if w := ws.holders[id]; w != nil {
		return w, w.slots[id].row
	}
	return nil, nil
}

// withSlot calls f under the workers' lock if the worker has a slot for a task, and reports whether it has.
func (w *Worker) withSlot(id string, f func(*slot)) bool {
	if w.d == nil { // it has not joined
		return false
	}
	w.d.workers.mu.Lock()
	defer w.d.workers.mu.Unlock()
	x := w.slots[id]
	if x != nil {
		f(x)
	}
	return x != nil
}

// EndingTurn records that the worker itself is ending the turn of a call, until the caller calls done.
// The response to the worker then replaces the notice TurnEnded.
func (w *Worker) EndingTurn(id string) (done func()) {
	w.withSlot(id, func(x *slot) { x.endingTurn = true })
	return func() { w.withSlot(id, func(x *slot) { x.endingTurn = false }) }
}

// endTurn notifies the worker that has a call's slot that its turn ended at revision rev. A worker that has
// yet to answer its assignment learns that from its claim (unclaimed.go). The caller holds ws.mu.
func (ws *workers) endTurn(id string, rev int64) {
	w := ws.holders[id]
	if w == nil || w.left {
		return
	}
	if x := w.slots[id]; x.rev <= rev && x.lane == laneCalls && !x.endingTurn && !x.unanswered {
		w.turnEnded(id, x.row.Turn)
	}
}

func (w *Worker) turnEnded(id string, turn int64) {
	if w.Notify != nil {
		w.Notify(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_TurnEnded{
			TurnEnded: &aetherv1.TurnEnded{TaskId: id, Turn: uint64(turn)},
		}})
	}
}

// checkTurn notifies a worker if its turn of a call has ended. It replaces a lost
// notice of another gateway.
func (d *Dispatcher) checkTurn(ctx context.Context, w *Worker, id string, turn int64) {
	t, ok, err := d.o.Store.Task(ctx, id)
	d.o.LogFailure("reading a call failed", err)
	if err == nil && (!ok || t.Turn != turn || !machine.AssignedTo(&t, w.Identity)) {
		w.turnEnded(id, turn)
	}
}

// WatchAudience makes the next new reader of a call send the worker a ReaderJoined. It reports whether
// the call is assigned to the worker.
func (w *Worker) WatchAudience(id string) bool {
	return w.withSlot(id, func(x *slot) { x.knowsAudience = true })
}

// ReaderJoined notifies a call's worker that its audience is outdated.
func (d *Dispatcher) ReaderJoined(id string) {
	ws := &d.workers
	ws.mu.Lock()
	defer ws.mu.Unlock()
	if w := ws.holders[id]; w != nil && w.slots[id].knowsAudience && w.Notify != nil {
		w.slots[id].knowsAudience = false
		w.Notify(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_ReaderJoined{ReaderJoined: &aetherv1.ReaderJoined{TaskId: id}}})
	}
}

// maxNotedSteps bounds the names of steps in a slot. Each further step costs a read.
const maxNotedSteps = 64

// NoteStep remembers the name of a step that a local worker has stored for a call.
func (d *Dispatcher) NoteStep(id, name string) {
	d.workers.mu.Lock()
	defer d.workers.mu.Unlock()
	if w := d.workers.holders[id]; w != nil {
		if x := w.slots[id]; len(x.steps) < maxNotedSteps && !slices.Contains(x.steps, name) {
			x.steps = append(x.steps, name)
		}
	}
}

// NotedSteps returns the names that [Dispatcher.NoteStep] has remembered. The caller must not modify them.
func (d *Dispatcher) NotedSteps(id string) []string {
	d.workers.mu.Lock()
	defer d.workers.mu.Unlock()
	if w := d.workers.holders[id]; w != nil {
		return w.slots[id].steps
	}
	return nil
}
