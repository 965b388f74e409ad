package dispatch

import (
	"context"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// A call that crashes its worker takes the worker's other calls with it. They would all move to the next
// worker together, and all fail at the limit of lost workers. So a call that has lost two workers in a row
// is a suspect ([store.Task.Suspect]), and a worker runs only one suspect at a time. The harmless ones then
// store a step or finish, and only the harmful one reaches the limit.

// suspectPatience is how long a suspect that waits for other calls keeps further suspects from its worker.
// It is asked for its slot meanwhile (idleparent.go). If it cannot leave, it must share the worker, because
// it may be waiting for one of those suspects.
const suspectPatience = 10 * time.Second

// declinesSuspect reports whether the worker runs a suspect. It records that, so that the end of that
// suspicion serves the queues. The caller holds workers.mu, as it does for setSuspect.
func (w *Worker) declinesSuspect() bool {
	for _, x := range w.slots {
		if !x.suspect {
			continue
		}
		if time.Since(x.sent) < suspectPatience || len(w.d.readers.Awaited(w.Session)[x.id]) == 0 {
			w.declinedSuspect = true
			return true
		}
	}
	return false
}

// setSuspect records whether a slot holds a suspect.
func (w *Worker) setSuspect(x *slot, suspect bool) {
	if x.suspect && !suspect && w.declinedSuspect && !w.left {
		w.declinedSuspect = false
		w.serveQueues(x.workspace, laneCalls)
	}
	x.suspect = suspect
}

// acquit follows the failure of a suspect, which explains the losses of the others. The suspects at the front
// of its queue may then share a worker again, instead of running one by one.
func (d *Dispatcher) acquit(ctx context.Context, queue store.CallQueue) {
	heads, err := d.o.Store.NextCalls(ctx, store.CallSelection{CallQueue: queue, Wanted: assignPage})
	d.o.LogFailure("reading the suspects of a queue failed", err)
	for _, call := range slices.Concat(heads.Callers...) {
		if call.Suspect() {
			_, err := d.tasks.Change(ctx, call.ID, machine.Acquitted{})
			d.o.LogFailure("acquitting a suspect failed", err)
		}
	}
}
