package session

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/base/permit"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	// maxJobs and maxJobBytes bound a session's queued jobs. Further ones are rejected, but an
	// empty queue accepts a single larger job.
	maxJobs     = 128
	maxJobBytes = 4 << 20
	// jobTimeout bounds a job, including its wait for the gateway's permit.
	jobTimeout = 5 * time.Second
	// maxUnread bounds a client's unread responses, in bytes. Above it, the session's next job
	// waits, and the session takes no task assignments and drops task events.
	maxUnread = 1 << 20
	// jobRetry is the retry delay of a throttled request. It is also the interval at which a
	// request or the pump polls for room in its caller's memory.
	jobRetry = 100 * time.Millisecond
)

// job is one request of the client that needs the store.
type job struct {
	size int
	do   func(context.Context)
	// respond follows do and the earlier jobs' responses. It also runs if the session's end has prevented do.
	respond func()
	// Adjacent jobs of one kind form a group, unless they have the same subject; see workgroup.go.
	kind    jobKind
	subject string
	// yields lets do give its permit back while it waits for a shared statement; see [permit.Yield].
	yields bool
}

// work is a session's queue of jobs. They run beside the receive loop, in request order. Only the jobs of a
// group run at once, so that they share a commit. The queue has a goroutine only while it has jobs.
// The zero value is idle.
type work struct {
	// blocked is set while the next job waits for the client to read. The pump then signals room,
	// which has capacity 1.
	blocked atomic.Bool
	room    chan struct{}
	// added signals a new job to a running group. It has capacity 1.
	added chan struct{}

	mu      sync.Mutex
	waiting []job // bounded by maxJobs and maxJobBytes; further jobs are rejected
	bytes   int
	running bool
	ended   bool               // the queue has ended and runs no more jobs
	stop    context.CancelFunc // cancels the goroutine's context
	idle    chan struct{}      // closed when the goroutine finishes; created by settled
}

// put queues a job; ok is false if the queue is full. An ended queue drops the job. If begin is not
// nil, the caller must start the queue's goroutine with that context.
func (w *work) put(parent context.Context, j job) (begin context.Context, ok bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	switch {
	case w.ended:
		return nil, true // the session has ended, so drop the job
	case len(w.waiting) >= maxJobs, len(w.waiting) > 0 && w.bytes+j.size > maxJobBytes:
		return nil, false
	}
	w.waiting = append(w.waiting, j)
	w.bytes += j.size
	if w.running {
		select {
		case w.added <- struct{}{}:
		default:
		}
		return nil, true
	}
	if w.room == nil {
		w.room, w.added = make(chan struct{}, 1), make(chan struct{}, 1)
	}
	w.running = true
	begin, w.stop = context.WithCancel(parent)
	return begin, true
}

// next returns the oldest job. If there is none, ok is false and the goroutine must exit; the next
// put starts another.
func (w *work) next() (j job, ok bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.ended || len(w.waiting) == 0 {
		w.setIdle()
		return job{}, false
	}
	return w.pop(), true
}

// pop removes the oldest job. The caller holds mu.
func (w *work) pop() job {
	j := w.waiting[0]
	w.waiting[0] = job{}
	w.waiting = w.waiting[1:]
	w.bytes -= j.size
	return j
}

// setIdle records that the goroutine has finished. The caller holds mu.
func (w *work) setIdle() {
	w.waiting, w.bytes, w.running = nil, 0, false
	if w.stop != nil {
		w.stop()
		w.stop = nil
	}
	if w.idle != nil {
		close(w.idle)
		w.idle = nil
	}
}

// abort ends the queue after its goroutine has panicked.
func (w *work) abort() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.ended = true
	w.setIdle()
}

// settled returns a channel that is closed when no job is queued or running.
func (w *work) settled() <-chan struct{} {
	w.mu.Lock()
	defer w.mu.Unlock()
	done := w.idle
	if done == nil {
		done = make(chan struct{})
		if !w.running {
			close(done)
			return done
		}
		w.idle = done
	}
	return done
}

// end drops the queued jobs and cancels the running one. The channel is closed when that job has
// returned.
func (w *work) end() <-chan struct{} {
	w.mu.Lock()
	w.ended, w.waiting, w.bytes = true, nil, 0
	if w.stop != nil {
		w.stop()
	}
	w.mu.Unlock()
	return w.settled()
}

// wrote wakes a job that waits for the client to read. The pump calls it after each batch.
func (w *work) wrote() {
	if w.blocked.Load() && w.blocked.CompareAndSwap(true, false) {
		select {
		case w.room <- struct{}{}:
		default:
		}
	}
}

// awaitRoom waits until the client's unread responses are at most maxUnread.
func (w *work) awaitRoom(ctx context.Context, unread func() int) {
	for unread() > maxUnread {
		w.blocked.Store(true)
		if unread() <= maxUnread {
			return
		}
		select {
		case <-w.room:
		case <-ctx.Done():
			return
		}
	}
}

// enqueue queues a request that needs the store. It runs after the session's earlier jobs, with a
// context that ends after jobTimeout or with the session. size is the memory that the job holds, in
// bytes. do runs without the lock s.handling, so the caller must first copy any part of the
// principal that do needs. If the queue is full, enqueue returns an error. do is not called then,
// nor if the session ends first.
func (s *Session) enqueue(j job) *wireerr.Error {
	begin, ok := s.work.put(s.st.Context(), j)
	if !ok {
		return wireerr.New(wireerr.RateLimited, "too many requests in flight; the limit is %d requests and %d bytes", maxJobs, maxJobBytes).After(jobRetry)
	}
	if begin != nil {
		s.m.wg.Go(func() { s.guard(func() { s.runJobs(begin) }) })
	}
	return nil
}

// runJobs runs the queued jobs until none is left.
func (s *Session) runJobs(ctx context.Context) {
	finished := false
	defer func() {
		if !finished {
			s.work.abort() // a job has panicked, which ends the session
		}
	}()
	for {
		j, ok := s.work.next()
		if finished = !ok; finished {
			return
		}
		s.work.awaitRoom(ctx, s.box.Unread)
		if j.kind != runsAlone && (j.kind != createsTask || s.work.createsNext()) {
			s.runGroup(ctx, j)
			continue
		}
		s.runWhenAllowed(ctx, j, nil)
		j.respond()
	}
}

// runWhenAllowed runs a job once its caller has room for the response, unless the session must end. share has the
// permits of the job's group, or is nil.
func (s *Session) runWhenAllowed(ctx context.Context, j job, share *permit.Pool) {
	for done := false; !done; {
		s.unread.awaitShare(ctx)
		done = s.endIfExpired(s.m.o.Now()) || s.endIfLeaseLost() || s.runJob(ctx, j, share)
	}
}

// runJob runs a job with one of the gateway's permits. If the timeout comes first, the job runs
// without a permit and with an ended context, so that it reports the error to the client.
// It reports false, and runs nothing, if the caller's unread responses have filled its share.
func (s *Session) runJob(ctx context.Context, j job, share *permit.Pool) bool {
	ctx, cancel := context.WithTimeout(ctx, jobTimeout)
	defer cancel()
	var permits permit.Request
	defer permits.Release()
	if share != nil {
		permits.Acquire(ctx, share)
	}
	permits.Acquire(ctx, s.m.jobPermits)
	if ctx.Err() == nil && s.unread.crowded() {
		return false
	}
	if j.yields {
		ctx = permits.Context(ctx)
	}
	j.do(ctx)
	return true
}

// endWork drops the queued requests, cancels the running ones and waits up to limit for them. None
// may take effect after another session has taken the identity.
func (s *Session) endWork(limit time.Duration) {
	defer s.releaseMemory()
	timeout := time.NewTimer(limit)
	defer timeout.Stop()
	for _, ended := range []<-chan struct{}{s.work.end(), s.concurrent.end()} {
		select {
		case <-ended:
		case <-timeout.C:
			return
		}
	}
}
