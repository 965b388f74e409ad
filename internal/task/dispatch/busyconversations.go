package dispatch

import (
	"context"
	"slices"

	"github.com/aether-gateway/gateway/internal/base/fifo"
	"github.com/aether-gateway/gateway/internal/store"
)

// maxBusyThreads bounds busyThreads, which forgets the oldest thread.
const maxBusyThreads = 4096

// busyThreads remembers the conversations' threads in which a worker of this gateway has begun a call that
// is still open. A new call of such a thread goes straight to its queue, so that no worker gets an assignment
// that the store then rejects. It is only a hint: the store decides. workers.mu guards it.
type busyThreads struct {
	calls fifo.Map[store.Thread, string] // the id of that call, or "" after its end
}

// observe follows a stored change of a task.
func (b *busyThreads) observe(t *store.Task) {
	switch {
	case t.Gate == "":
	case t.State.Over():
		if id, _ := b.calls.Get(t.Thread()); id == t.ID {
			b.calls.Put(t.Thread(), "")
		}
	case t.AssignedTo != "":
		b.calls.Put(t.Thread(), t.ID)
	}
}

// mayHoldUp reports whether a new call to a worker probably has to wait for its conversation.
func (b *busyThreads) mayHoldUp(t *store.Task, w *Worker) bool {
	id, _ := b.calls.Get(t.Thread())
	return id != "" && (t.Gate != "" || w.whenBusy.gate() != "")
}

// admittedBefore returns the calls that keep the conversation of a blocked call busy.
func (d *Dispatcher) admittedBefore(ctx context.Context, t *store.Task) (ids []string, err error) {
	admitted, err := d.o.Store.AdmittedCalls(ctx, t.Thread())
	for i := range admitted {
		if waitsFor(t, &admitted[i]) {
			ids = append(ids, admitted[i].ID)
		}
	}
	return ids, err
}

func waitsFor(blocked, admitted *store.Task) bool {
	return !slices.Contains(blocked.Spec.Ancestors, admitted.ID)
}

// admittedCalls caches the admitted calls of threads for one request or sweep.
type admittedCalls map[store.Thread][]store.Task

// exclusiveBefore returns the exclusive call for which a task waits, or "".
func (d *Dispatcher) exclusiveBefore(ctx context.Context, t *store.Task, cache admittedCalls) (id string, err error) {
	if !t.Blocked() {
		return "", nil
	}
	admitted, known := cache[t.Thread()]
	if !known {
		admitted, err = d.o.Store.AdmittedCalls(ctx, t.Thread())
		cache[t.Thread()] = admitted
	}
	for i := range admitted {
		if admitted[i].Exclusive && waitsFor(t, &admitted[i]) {
			return admitted[i].ID, nil
		}
	}
	return "", err
}
