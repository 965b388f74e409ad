package dispatch

import (
	"cmp"
	"slices"
	"strings"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
)

// A worker can hang while its connection lives on, for example with a blocked event loop. Every worker
// answers the assignment of a call at once, with a claim or a rejection, so a missing answer shows that it
// hangs. The dispatcher then returns the call to its pool, and gives the worker no more of the pool's work
// until it makes a request.
//
// The assignment itself is the probe that ends this. The worker is not told that an unanswered turn has
// ended, so it sends its claim when it runs again. The claim fails, and shows that the worker is back.
//
// A call to one identity has nowhere else to go, so it stays assigned.
//
// A worker may claim its other tasks when it likes, for example one after the other. It owes an answer to
// their assignments only while it is doubted: from the report timeout of an attempt until its next request
// or report. The same holds for the calls to its identity.

const (
	// claimTimeout is how long a worker may take to answer. It doubles with each miss in a row, up to
	// maxDoublings times, so that a worker that is always slow still gets to run calls.
	claimTimeout = 3 * time.Second
	maxDoublings = 6
	// claimRetryTimeout is how long a call stays assigned after a claim that has not been stored. It
	// covers a slow store and the worker's retry.
	claimRetryTimeout = 15 * time.Second
)

// responsiveness is what the dispatcher knows of a worker's answers. workers.mu guards it.
type responsiveness struct {
	// askedAt is the time of the first assignment since the worker's last request to which it owes an answer, or zero.
	askedAt time.Time
	// doubted reports that an attempt of the worker has had a report timeout, and it has made no request since.
	doubted bool
	// silent reports that the worker has missed an answer, and has made no request since.
	silent      bool
	silentSince time.Time
	misses      int // since its last answer within claimTimeout
	// stalledSince is when a launcher's poll first found the worker mute with open messages or HTTP calls, or zero.
	stalledSince time.Time
}

func (r *responsiveness) patience() time.Duration { return claimTimeout << min(r.misses, maxDoublings) }

// markSent records that a worker is about to get the assignment of a task.
func (ws *workers) markSent(w *Worker, t *store.Task) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	x := w.slots[t.ID]
	if x == nil || x.lane == laneLaunches {
		return
	}
	if x.lane == laneTasks {
		unclaimed := t.State == store.TaskAssigned && x.rev <= t.Rev
		if w.doubted || unclaimed && slices.Contains(strings.Fields(t.SilentWorkers), w.Identity) {
			ws.doubt(w)
		}
		return
	}
	x.sent, x.sentTurn = time.Now(), t.Turn
	// After a reconnect, a repeated claim can overtake the repeated assignment. The slot then has a later revision.
	if t.Mode == store.TaskPool && t.State == store.TaskAssigned && x.rev <= t.Rev {
		x.claimBy, x.unanswered = x.sent.Add(w.patience()), true
		w.askedAt = cmp.Or(w.askedAt, x.sent)
		ws.asked[w] = struct{}{}
	}
	if w.doubted {
		ws.doubt(w)
	}
}

// doubt makes a worker owe an answer for each task and call that it has not begun. The caller holds ws.mu.
func (ws *workers) doubt(w *Worker) {
	if !w.doubted {
		w.mute.Store(true)
	}
	w.doubted = true
	now := time.Now()
	for _, x := range w.unclaimedTasks() {
		if x.row.Mode == store.TaskPool && x.claimBy.IsZero() {
			x.claimBy, x.unanswered = now.Add(w.patience()), true
		}
	}
	if w.countSlots((*slot).unclaimed) > 0 {
		w.askedAt = cmp.Or(w.askedAt, now)
		ws.asked[w] = struct{}{}
	}
}

// endDoubt lets a worker claim its tasks when it likes again. The caller holds workers.mu.
func (w *Worker) endDoubt() {
	if !w.doubted {
		return
	}
	w.doubted = false
	for _, x := range w.unclaimedTasks() {
		x.claimBy, x.unanswered = time.Time{}, false
	}
}

// unclaimedTasks returns the slots of the tasks that the worker has not begun, without calls. The caller
// holds workers.mu.
func (w *Worker) unclaimedTasks() (unclaimed []*slot) {
	for _, x := range w.slots {
		if x.lane == laneTasks && x.unclaimed() {
			unclaimed = append(unclaimed, x)
		}
	}
	return unclaimed
}

// unclaimed reports whether the worker has not begun an assigned task or call.
func (x *slot) unclaimed() bool {
	return x.counts && x.row != nil && x.row.State == store.TaskAssigned
}

// countSlots counts the worker's slots that match. The caller holds workers.mu.
func (w *Worker) countSlots(match func(*slot) bool) (n int) {
	for _, x := range w.slots {
		if match(x) {
			n++
		}
	}
	return n
}

// markUnsent undoes markSent after a failed delivery, to which the worker owes no answer.
func (ws *workers) markUnsent(w *Worker, id string) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	w.askedAt = time.Time{}
	if x := w.slots[id]; x != nil {
		x.unanswered = false
	}
}

// Heard records a request about tasks or calls from the worker, which may be nil. op is nil unless the
// request is an operation. A session calls it when the request arrives, so that a wait for the store does
// not count against the worker. It does not block.
func (w *Worker) Heard(op *aetherv1.TaskOperation) {
	if w == nil || w.d == nil {
		return
	}
	w.d.workers.mu.Lock()
	defer w.d.workers.mu.Unlock()
	w.endDoubt()
	if x := w.slots[op.GetTaskId()]; x != nil && !x.claimBy.IsZero() && (op.GetTurn() == 0 || op.GetTurn() == uint64(x.sentTurn)) {
		if x.unanswered && time.Since(x.sent) < claimTimeout {
			w.misses = 0
		}
		x.claimBy, x.unanswered = time.Now().Add(claimRetryTimeout), false
	}
	w.askedAt = time.Time{}
	if w.silent {
		w.silent = false
		w.serveQueues(w.Principal.Workspace, laneCalls)
		w.serveQueues(w.Principal.Workspace, laneTasks)
	}
}

// HeardProgram records any frame that shows that the program of the worker, which may be nil, still runs. It takes no lock.
func (w *Worker) HeardProgram() {
	if w != nil && w.mute.Load() {
		w.mute.Store(false)
	}
}

// HeardReport records a report on a task from the worker, which may be nil. A report can take the place of a
// claim, so it ends a doubt as a request does. It does not block.
func (w *Worker) HeardReport() {
	if w == nil || w.d == nil {
		return
	}
	w.d.workers.mu.Lock()
	doubted := w.doubted
	w.d.workers.mu.Unlock()
	if doubted {
		w.Heard(nil)
	}
}

// withdrawUnclaimed returns the calls and tasks to their pools whose workers have not claimed them in time. That
// costs them neither an attempt nor a loss.
func (d *Dispatcher) withdrawUnclaimed() {
	for _, w := range d.workers.findUnclaimed(time.Now()) {
		d.o.Logger.Warn("a worker does not claim its calls or tasks; it gets no more from its pool until it responds", "identity", w.Identity)
	}
}

// findUnclaimed queues the withdrawal of each overdue call, and returns the workers that have become silent.
func (ws *workers) findUnclaimed(now time.Time) (silenced []*Worker) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	for w := range ws.asked {
		missed := !w.askedAt.IsZero() && now.Sub(w.askedAt) >= w.patience()
		var unclaimed []*slot
		for _, x := range w.slots {
			if !x.claimBy.IsZero() {
				unclaimed = append(unclaimed, x)
				missed = missed || x.unanswered && !now.Before(x.claimBy)
			}
		}
		if missed && !w.silent && !w.left {
			w.silent, w.silentSince = true, now
			w.misses++
			silenced = append(silenced, w)
		}
		for _, x := range unclaimed {
			if w.silent && x.unanswered || !now.Before(x.claimBy) {
				w.d.later.requeue(ownedTurn{worker: w, id: x.id})
			}
		}
		if w.left || len(unclaimed) == 0 && (w.silent || w.askedAt.IsZero()) {
			delete(ws.asked, w)
		}
	}
	return silenced
}
