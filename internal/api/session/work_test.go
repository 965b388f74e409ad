package session

import (
	"context"
	"log/slog"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/base/permit"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// still is a stream on which nothing happens.
type still struct {
	Stream
	ctx context.Context
}

func (s still) Context() context.Context { return s.ctx }

const maxRunningJobs = 5

// worker returns a session that only runs jobs, and a function that ends its stream.
func worker(t *testing.T) (*Session, context.CancelFunc) {
	t.Helper()
	ctx, cancel := context.WithCancel(context.Background())
	m := &Manager{o: Options{Now: time.Now, Logger: slog.New(slog.DiscardHandler)}, jobPermits: permit.NewPool(maxRunningJobs)}
	s := &Session{m: m, st: still{ctx: ctx}, box: delivery.NewMailbox(delivery.Options{}), ended: make(chan struct{})}
	s.lifetime.held.Store(&heldCredential{expires: forever, warning: forever})
	t.Cleanup(func() {
		cancel()
		<-s.work.end()
		m.wg.Wait()
	})
	return s, cancel
}

func must(t *testing.T, err *wireerr.Error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// Jobs run in request order, one at a time, and the goroutine exits when the queue is empty.
func TestWorkKeepsOrder(t *testing.T) {
	t.Parallel()
	s, _ := worker(t)
	var done []int
	for round := range 50 {
		for i := range 3 {
			must(t, enqueueFunc(s, 0, func(context.Context) { done = append(done, round*3+i) }))
		}
		if round%2 == 0 {
			<-s.work.settled()
		}
	}
	<-s.work.settled()
	s.m.wg.Wait()
	for i, n := range done {
		if n != i {
			t.Fatalf("done in the order %v", done)
		}
	}
	if len(done) != 150 {
		t.Fatalf("%d were done", len(done))
	}
}

// Jobs above the bounds on number and bytes are rejected and never run. An empty queue accepts a
// large one.
func TestWorkIsBounded(t *testing.T) {
	t.Parallel()
	s, _ := worker(t)
	hold, begun := make(chan struct{}), make(chan struct{})
	var done atomic.Int32
	must(t, enqueueFunc(s, 2*maxJobBytes, func(context.Context) { close(begun); <-hold }))
	<-begun
	count := func(context.Context) { done.Add(1) }
	for range maxJobs {
		must(t, enqueueFunc(s, 1, count))
	}
	err := enqueueFunc(s, 1, count)
	if err == nil || err.Code != wireerr.RateLimited || !err.Retryable || err.RetryAfter <= 0 {
		t.Errorf("one too many: %v", err)
	}
	close(hold)
	<-s.work.settled()
	if done.Load() != maxJobs {
		t.Errorf("%d were done", done.Load())
	}
	hold, begun = make(chan struct{}), make(chan struct{})
	must(t, enqueueFunc(s, 1, func(context.Context) { close(begun); <-hold }))
	<-begun
	must(t, enqueueFunc(s, maxJobBytes-1, count))
	must(t, enqueueFunc(s, 1, count))
	if err := enqueueFunc(s, 1, count); err == nil {
		t.Error("more bytes than may wait")
	}
	close(hold)
	<-s.work.settled()
}

// The end of a session drops the queued jobs, cancels the running one and waits for it. No job runs
// afterwards.
func TestWorkEndsWithTheSession(t *testing.T) {
	t.Parallel()
	s, _ := worker(t)
	begun := make(chan struct{})
	var after atomic.Bool
	must(t, enqueueFunc(s, 0, func(ctx context.Context) { close(begun); <-ctx.Done() }))
	must(t, enqueueFunc(s, 0, func(context.Context) { after.Store(true) }))
	<-begun
	s.endWork(time.Minute)
	must(t, enqueueFunc(s, 0, func(context.Context) { after.Store(true) }))
	s.m.wg.Wait()
	if after.Load() {
		t.Error("something was done after the end")
	}
}

// A job that panics ends only its session, and the teardown does not wait for the jobs behind it.
func TestWorkThatPanics(t *testing.T) {
	t.Parallel()
	s, _ := worker(t)
	must(t, enqueueFunc(s, 0, func(context.Context) { panic("a defect") }))
	must(t, enqueueFunc(s, 0, func(context.Context) {}))
	<-s.ended
	<-s.work.settled()
	s.m.wg.Wait()
	if s.why.err == nil {
		t.Error("the session ended without a reason")
	}
}

// The jobs of a client that does not read its responses wait, and continue when it reads. The
// session does not end.
func TestWorkWaitsForTheReader(t *testing.T) {
	t.Parallel()
	s, _ := worker(t)
	var done atomic.Int32
	response := func(context.Context) {
		done.Add(1) // first: nothing wakes the reader after the last reply
		s.box.Reply(make([]byte, maxUnread/2+1))
	}
	for range 20 { // 10 MiB, more than a mailbox may hold
		must(t, enqueueFunc(s, 0, response))
	}
	var batch delivery.Batch
	for done.Load() < 20 {
		if s.box.Take(&batch) {
			s.work.wrote()
			continue
		}
		<-s.box.Wake()
	}
	<-s.work.settled()
}

// The number of running jobs is bounded across all sessions.
func TestWorkOfManySessions(t *testing.T) {
	t.Parallel()
	first, _ := worker(t)
	var now, most atomic.Int32
	var all sync.WaitGroup
	for range 50 {
		s, _ := worker(t)
		s.m.jobPermits = first.m.jobPermits
		for range 5 {
			all.Add(1)
			must(t, enqueueFunc(s, 0, func(context.Context) {
				defer all.Done()
				n := now.Add(1)
				for old := most.Load(); n > old && !most.CompareAndSwap(old, n); old = most.Load() {
				}
				now.Add(-1)
			}))
		}
	}
	all.Wait()
	if most.Load() > maxRunningJobs {
		t.Errorf("%d at a time", most.Load())
	}
}

// The queued jobs of an expired session do not run.
func TestWorkOfAnExpiredSession(t *testing.T) {
	t.Parallel()
	s, _ := worker(t)
	hold, begun := make(chan struct{}), make(chan struct{})
	var after atomic.Bool
	must(t, enqueueFunc(s, 0, func(context.Context) { close(begun); <-hold }))
	<-begun
	must(t, enqueueFunc(s, 0, func(context.Context) { after.Store(true) }))
	s.lifetime.held.Store(&heldCredential{expires: 1, warning: 1})
	close(hold)
	<-s.ended
	s.m.wg.Wait()
	if after.Load() {
		t.Error("the job ran after the expiry")
	}
}

// A worker that completes its own task gets the answer before its token is revoked.
// A request that hangs delays the revocation only by settleTimeout.
func TestTaskOverWaitsForRequestsInProgress(t *testing.T) {
	t.Parallel()
	for _, hangs := range []bool{false, true} {
		synctest.Test(t, func(t *testing.T) {
			s, _ := worker(t)
			response := make(chan struct{})
			must(t, enqueueFunc(s, 0, func(ctx context.Context) {
				select {
				case <-response:
				case <-ctx.Done():
				}
			}))
			began := time.Now()
			s.revokeTaskToken("the task has ended")
			synctest.Wait()
			if s.hasEnded() {
				t.Fatal("the session ended before the request was answered")
			}
			want := settleTimeout
			if !hangs {
				want = 0
				close(response)
			}
			<-s.ended
			if took := time.Since(began); took != want {
				t.Fatalf("the session ended after %s, want %s", took, want)
			}
		})
	}
}

func enqueueFunc(s *Session, size int, do func(context.Context)) *wireerr.Error {
	return s.enqueue(job{size: size, do: do, respond: func() {}})
}
