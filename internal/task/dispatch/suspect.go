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
// store a step or finish, and only the harmful one reaches the limit. The same holds for the other tasks, whose
// limit is their attempts.

// suspectPatience is how long a suspect that waits for other calls keeps further suspects from its worker.
// It is asked for its slot meanwhile (idleparent.go). If it cannot leave, it must share the worker, because
// it may be waiting for one of those suspects.
const suspectPatience = 10 * time.Second

// A task has no step that clears it, and may run for hours. So if either of two suspects is a task, the first keeps the
// second from its worker only for taskPatience, or for lastChancePatience on its last attempt.
const taskPatience = time.Minute

func patienceWith(suspect *store.Task) time.Duration {
	if machine.OnLastAttempt(suspect) {
		return lastChancePatience
	}
	return taskPatience
}

// declinesSuspect reports whether the worker runs a suspect that keeps those of a lane from it. It records that, so
// that the end of that suspicion serves the queues. The periodic jobs do so after the end of a patience. The caller
// holds workers.mu, as it does for excludes and setSuspect.
func (w *Worker) declinesSuspect(l lane) bool {
	for _, x := range w.slots {
		if x.suspect && w.excludes(x, l) {
			w.declinedSuspect = true
			return true
		}
	}
	return false
}

// excludes reports whether the suspect in a slot still keeps those of a lane from its worker.
func (w *Worker) excludes(x *slot, l lane) bool {
	if x.lane == laneCalls && l == laneCalls {
		return time.Since(x.sent) < suspectPatience || len(w.d.readers.Awaited(w.Session)[x.id]) == 0
	}
	return x.watchedUntil.IsZero() || w.d.o.Now().Before(x.watchedUntil)
}

// setSuspect records whether a slot holds a suspect.
func (w *Worker) setSuspect(x *slot, suspect bool) {
	if x.suspect && !suspect && w.declinedSuspect && !w.left {
		w.declinedSuspect = false
		w.serveQueues(x.workspace, laneCalls)
		w.serveQueues(x.workspace, laneTasks)
	}
	x.suspect = suspect
}

// acquit follows the failure of a suspect, which explains the losses of the others. The suspects at the front
// of its queue may then share a worker again, instead of running one by one.
func (d *Dispatcher) acquit(ctx context.Context, queue store.CallQueue) {
	heads, err := d.o.Store.NextCalls(ctx, store.CallSelection{CallQueue: queue, Wanted: assignPage})
	d.o.LogFailure("reading the suspects of a queue failed", err)
	tasks, err := d.o.Store.QueuedTasks(ctx, tasksOfQueue(queue), assignPage)
	d.o.LogFailure("reading the suspects of a queue failed", err)
	for _, t := range slices.Concat(append(heads.Callers, tasks)...) {
		if t.Suspect() {
			_, err := d.tasks.Change(ctx, t.ID, machine.Acquitted{})
			d.o.LogFailure("acquitting a suspect failed", err)
		}
	}
}
