package dispatch

import (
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
