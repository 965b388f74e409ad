package dispatch

import (
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// Drain records that the worker, which may be nil, is closing. It gets no further tasks. Its calls have their own
// announcement; see [Worker.ServeCalls]. Drain may precede [Dispatcher.Join], and does not block.
func (w *Worker) Drain(r *aetherv1.DrainTasks) {
	if w == nil || r == nil {
		return
	}
	w.draining.Store(true)
	if !r.GetReturnUnclaimed() {
		return
	}
	repeated := w.returnsTasks.Swap(true)
	if repeated || w.d == nil {
		return
	}
	w.d.workers.mu.Lock()
	defer w.d.workers.mu.Unlock()
	for _, x := range w.slots {
		w.returnIfDraining(x)
	}
}

// returnIfDraining takes a task back from a worker that will not claim it. The caller holds workers.mu.
func (w *Worker) returnIfDraining(x *slot) {
	if !w.returnsTasks.Load() || x.lane != laneTasks || !x.unclaimed() {
		return
	}
	w.d.later.requeue(ownedTurn{worker: w, id: x.id})
	// If that write fails, withdrawUnclaimed repeats it.
	x.claimBy = time.Now()
	w.d.workers.asked[w] = struct{}{}
}
