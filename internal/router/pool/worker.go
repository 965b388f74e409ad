package pool

import (
	"context"
	"math"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// Prefetch limits the jobs that a worker holds. The session's window is a further
// limit.
type Prefetch struct {
	// Jobs is the most that the worker holds, running ones included.
	Jobs int
	// OnePerSender limits the worker to one job of each sender.
	OnePerSender bool
}

// Unlimited is the prefetch of a worker that states none.
var Unlimited = Prefetch{Jobs: math.MaxInt32}

// WorkerOptions describe a worker that joins a pool.
type WorkerOptions struct {
	retry.Client
	// Inbox receives the worker's jobs. The pool sets its Done and Worker fields.
	Inbox    *delivery.Inbox
	Prefetch Prefetch
	// Durable makes the pool durable. DurableOnceTaking does so when the worker first asks for a job, and is
	// no error for a pool that is declared not durable.
	Durable, DurableOnceTaking bool
}

// Worker is one session's membership of a pool. Its methods are safe for concurrent use.
type Worker struct {
	o        WorkerOptions
	pool     *Pool
	prefetch atomic.Pointer[Prefetch]
	counted  atomic.Bool   // it counts among the takers of its pool, or has left
	joined   chan error    // receives the result of the round that records the worker
	left     chan struct{} // closed after the round that records its end

	// The pool's goroutine owns the remaining fields.
	answered bool // joined has its result
	recorded bool // the join has succeeded
	durable  bool // it has asked for a durable pool
	since    time.Time
	jobs     map[uint64]*job
	unsent   []*job // claimed jobs that the mailbox has no room for yet, in order
	failing  bool   // its last outcome was a nack
	turn     uint64 // when it last received a job; equal workers take turns
}

// job is a message that this gateway has claimed, or may claim.
type job struct {
	store.Retry
	view    *envelope.View // nil if the job must be fetched, or has been delivered
	claimed time.Time
	// evicted reports that another gateway has turned the claim into a retry.
	evicted bool
	// adopted reports that an earlier session of the worker received the job, so its handler
	// may be running before this session delivers it.
	adopted bool
}

// SetPrefetch replaces the worker's prefetch.
func (w *Worker) SetPrefetch(p Prefetch) {
	first := w.storePrefetch(p)
	if first && w.o.DurableOnceTaking {
		w.pool.post(event{do: func() { w.pool.askForDurability(w) }})
	}
	w.pool.Wake()
}

// storePrefetch reports whether the worker asks for its first job.
func (w *Worker) storePrefetch(p Prefetch) (first bool) {
	w.prefetch.Store(&p)
	first = p.Jobs > 0 && !w.counted.Swap(true)
	if first {
		w.pool.takers.Add(1)
	}
	return first
}

// Wake reports that the worker's mailbox has room again.
func (w *Worker) Wake() { w.pool.Wake() }

// Nack reports a failed attempt. The caller ends the delivery in the mailbox.
func (w *Worker) Nack(position uint64, n retry.Nack) {
	w.pool.post(event{do: func() { w.pool.nacked(w, position, n) }})
}

// Release returns jobs at no cost. The caller has ended their
// deliveries in the mailbox.
func (w *Worker) Release(positions []uint64) {
	w.pool.post(event{do: func() {
		for _, position := range positions {
			if j := w.take(position); j != nil {
				j.Delivered = true // a client also releases the jobs of handlers that Close cuts off
				w.pool.requeue(j, 0)
			}
		}
	}})
}

// Leave ends the membership and returns the worker's jobs to the pool. The mailbox must
// be closed. The returned channel is closed when the store has the change.
func (w *Worker) Leave(how retry.End) <-chan struct{} {
	w.pool.size.Add(-1)
	if w.counted.Swap(true) {
		w.pool.takers.Add(-1)
	}
	w.pool.post(event{do: func() { w.pool.removeWorker(w, how) }})
	return w.left
}

// FailedJobsOfPool returns the jobs with a failed attempt that this gateway's workers of the pool have, by
// position. The result is empty if ctx ends first.
func (w *Worker) FailedJobsOfPool(ctx context.Context) map[uint64]store.Retry {
	result := make(chan map[uint64]store.Retry, 1)
	w.pool.post(event{do: func() {
		failed := map[uint64]store.Retry{}
		for _, member := range w.pool.workers {
			for position, j := range member.jobs {
				if retry.Failed(&j.Retry) > 0 {
					failed[position] = j.Retry
				}
			}
		}
		result <- failed
	}})
	select {
	case failed := <-result:
		return failed
	case <-ctx.Done():
		return map[uint64]store.Retry{}
	}
}

// take removes a job from the worker; nil if the worker does not hold it.
func (w *Worker) take(position uint64) *job {
	j := w.jobs[position]
	delete(w.jobs, position)
	return j
}

// acknowledges reports whether the worker's client acknowledges its jobs.
func (w *Worker) acknowledges() bool { return w.o.Inbox.Mailbox().Mode() == delivery.Client }

// room returns the worker's load and the number of further jobs that it takes.
func (w *Worker) room() (load, free int) {
	load, free = w.o.Inbox.Mailbox().Credit()
	switch {
	case len(w.unsent) > 0:
		return load + len(w.unsent), 0
	case free == 0:
		w.o.Inbox.StarveFor(0) // the session's pump calls Wake
	case w.isolated():
		return load, 0
	}
	return load, max(0, min(free, w.prefetch.Load().Jobs-len(w.jobs)))
}

func (w *Worker) hasJobOlderThan(age time.Duration) bool {
	since := time.Now().Add(-age)
	for _, j := range w.jobs {
		if !j.claimed.After(since) {
			return true
		}
	}
	return false
}

// isolated reports whether the worker holds a lone suspect.
func (w *Worker) isolated() bool {
	if len(w.jobs) != 1 || !w.acknowledges() {
		return false
	}
	for _, j := range w.jobs {
		return retry.Suspect(&j.Retry)
	}
	return false
}
