package client

import (
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

const (
	// pipelineWork is how much work a worker with fast handlers prefetches.
	pipelineWork = 100 * time.Millisecond
	// shrinkAfter is how long a job may stay unstarted before the worker shrinks
	// its prefetch.
	shrinkAfter = 500 * time.Millisecond
	// releaseAfter is the further time until the worker releases its unstarted
	// jobs. Jobs that the gateway assigned under the larger prefetch arrive in
	// this time, so they cannot overtake the released ones.
	releaseAfter = 500 * time.Millisecond
	// pollMemory is how long a Receive call that timed out keeps its slot. Without
	// the slot, a program that polls with a timeout below one round trip would
	// never get a job.
	pollMemory = time.Minute
)

// prefetcher is the state from which a pool worker derives its prefetch: the
// number of jobs that it can start now or, once its handlers have proved fast,
// a pipeline of pipelineWork. receiver.mu guards it.
type prefetcher struct {
	enabled bool // the session is a pool worker's

	started  messageList // jobs that the program has taken and not settled
	running  int         // their deliveries in the current session
	queued   int         // unstarted jobs in the receiver's queue
	depth    int         // length of the pipeline; 0 while handlers are slow or unknown
	shrunkAt time.Time   // when an unstarted job reset depth; zero if none is overdue
	polledAt time.Time   // when Receive last timed out; zero once it has returned a job
	timed    bool        // the writer will wake up to check the unstarted jobs
	sent     prefetch    // the last value sent to the gateway
}

// prefetch is a comparable aetherv1.Prefetch.
type prefetch struct {
	jobs         int
	onePerSender bool
}

func (p prefetch) proto() *aetherv1.Prefetch {
	return &aetherv1.Prefetch{Jobs: uint32(p.jobs), OnePerSender: p.onePerSender}
}

// measure adapts the depth to a job that ran for took, beside parallel-1 others.
// Each fast success adds one job, so the depth doubles per round trip and one
// fast job among slow ones prefetches little. A failure proves no speed: a
// worker whose dependency is down must not attract the pool's jobs.
func (p *prefetcher) measure(took time.Duration, parallel, limit int, failed bool) {
	if took >= pipelineWork {
		p.depth = 0
		return
	}
	fits := min(int64(pipelineWork/max(took, time.Microsecond)+1)*int64(parallel), int64(limit))
	switch {
	case int64(p.depth) > fits:
		p.depth = max(int(fits), p.depth/2)
	case int64(p.depth) < fits && !failed && p.shrunkAt.IsZero():
		p.depth++
	}
}

// wantedPrefetch is the prefetch that fits the worker's present state. A job
// from an earlier session occupies a handler, but counts as running only after
// the gateway has delivered it again.
func (r *receiver) wantedPrefetch() prefetch {
	if r.end != nil {
		return prefetch{}
	}
	o, p := &r.client.opts, &r.prefetch
	free := r.takers
	if o.Handler != nil {
		free = o.Concurrency - r.handling
	} else if free == 0 && !p.polledAt.IsZero() && time.Since(p.polledAt) < pollMemory {
		free = 1
	}
	// With ExplicitAcks a job may outlive its handler. It then blocks no later job
	// of its sender, and the program may need that job before it acknowledges.
	blocking := r.keyed && (!o.ExplicitAcks || p.running <= r.handling)
	return prefetch{
		jobs:         min(max(p.running+free, p.depth), o.MaxUnacked),
		onePerSender: blocking && p.depth < min(o.Concurrency, o.MaxUnacked),
	}
}

// firstPrefetch returns the prefetch for the next handshake; nil unless the
// client is a pool worker.
func (r *receiver) firstPrefetch() *aetherv1.Prefetch {
	if r.client.opts.Identity.kind != kindTask {
		return nil
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.prefetch.sent = r.wantedPrefetch()
	return r.prefetch.sent.proto()
}

// adapt wakes the writer if the prefetch has to change and no acknowledgement
// is about to carry the change.
func (r *receiver) adapt() {
	if r.prefetch.enabled && r.acks.fresh == 0 && r.wantedPrefetch() != r.prefetch.sent {
		r.link.kick()
	}
}

// jobQueued records that a job has joined the queue.
func (r *receiver) jobQueued(m *Message) {
	m.since = time.Now()
	r.prefetch.queued++
	if !r.prefetch.timed {
		r.prefetch.timed = true
		r.link.kick()
	}
}

// jobStarted records that the program has taken a job from the queue.
func (r *receiver) jobStarted(m *Message) {
	p := &r.prefetch
	m.since, m.started = time.Now(), true
	p.polledAt = time.Time{}
	p.queued--
	p.running += len(m.deliveries)
	p.started.push(m)
}

// jobSettled records the end of a started job.
func (r *receiver) jobSettled(m *Message) {
	p := &r.prefetch
	p.started.remove(m)
	if m.link == r.link {
		p.measure(time.Since(m.since), p.running, r.client.opts.MaxUnacked, m.verdict == requeued)
		p.running -= len(m.deliveries)
	}
}

// checkUnstarted shrinks the prefetch and then releases the unstarted jobs when
// the oldest is overdue. It returns the time until the next check; 0 is none.
func (r *receiver) checkUnstarted(now time.Time) time.Duration {
	p := &r.prefetch
	p.timed = p.queued > 0
	if !p.timed {
		p.shrunkAt = time.Time{}
		return 0
	}
	oldest := r.queue.head
	for !oldest.job {
		oldest = oldest.next
	}
	if wait := shrinkAfter - now.Sub(oldest.since); wait > 0 {
		p.shrunkAt = time.Time{}
		return wait
	}
	if p.shrunkAt.IsZero() {
		p.depth, p.shrunkAt = 0, now
	}
	if wait := releaseAfter - now.Sub(p.shrunkAt); wait > 0 {
		return wait
	}
	r.releaseUnstarted()
	p.timed, p.shrunkAt = false, time.Time{}
	return 0
}

// releaseUnstarted returns all unstarted jobs to the pool.
func (r *receiver) releaseUnstarted() {
	for m := r.queue.head; r.prefetch.queued > 0; {
		next := m.next
		if m.job {
			r.queue.remove(m)
			r.prefetch.queued--
			r.settleLocked(m, settlement{verdict: released})
		}
		m = next
	}
}
