package session

import (
	"context"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/base/permit"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	// maxConcurrent and maxConcurrentBytes bound a session's concurrent requests;
	// further ones are throttled. A worker has one append in flight for each call.
	maxConcurrent      = 2048
	maxConcurrentBytes = 8 << 20
)

// concurrent counts a session's requests that need no order. The zero value is idle.
type concurrent struct {
	mu     sync.Mutex
	ctx    context.Context // ends with end; nil until the first request
	cancel context.CancelFunc
	jobs   *permit.Pool // for those that compete with other sessions for the store
	n      int
	bytes  int
	idle   chan struct{} // closed when n becomes 0; nil while it is 0
}

// enter counts a request, and reports false if there are too many. The first request sets the number of permits.
func (c *concurrent) enter(parent context.Context, size, permits int) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.n >= maxConcurrent || c.n > 0 && c.bytes+size > maxConcurrentBytes {
		return false
	}
	if c.ctx == nil {
		c.ctx, c.cancel = context.WithCancel(parent)
		c.jobs = permit.NewPool(permits)
	}
	if c.n == 0 {
		c.idle = make(chan struct{})
	}
	c.n++
	c.bytes += size
	return true
}

func (c *concurrent) leave(size int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.bytes -= size
	c.n--
	if c.n == 0 {
		close(c.idle)
		c.idle = nil
	}
}

func (c *concurrent) running() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.n
}

// settled returns a channel that is closed when no request is running.
func (c *concurrent) settled() <-chan struct{} {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.idle != nil {
		return c.idle
	}
	done := make(chan struct{})
	close(done)
	return done
}

// end cancels the running requests and returns settled. The session starts no request afterwards.
func (c *concurrent) end() <-chan struct{} {
	c.mu.Lock()
	if c.cancel != nil {
		c.cancel()
	}
	c.mu.Unlock()
	return c.settled()
}

// concurrently is [frameHandler.enqueue] for a request that needs no order. With needsPermits, the
// request first takes a permit of the session and then one of the manager. Appends need no permits,
// because they share one statement.
func (s *frameHandler) concurrently(size int, needsPermits bool, do func(context.Context)) *wireerr.Error {
	c := &s.concurrent
	size, err := s.charge(size)
	if err != nil {
		return err
	}
	entered := c.enter(s.st.Context(), size, s.m.o.Shares.Session())
	if !entered {
		s.free(size)
		return wireerr.New(wireerr.RateLimited, "too many requests in flight; the limit is %d requests and %d bytes", maxConcurrent, maxConcurrentBytes).After(jobRetry)
	}
	s.collector.hold()
	s.m.spawn(func() {
		defer c.leave(size)
		defer s.free(size)
		defer s.collector.release()
		if !needsPermits {
			ctx, cancel := context.WithTimeout(c.ctx, jobTimeout)
			defer cancel()
			s.guard(func() { do(ctx) })
			return
		}
		var permits permit.Request
		defer permits.Release()
		acquired := permits.Acquire(c.ctx, c.jobs)
		s.unread.awaitShare(c.ctx)
		if !acquired || s.endIfExpired(s.m.o.Now()) || s.endIfLeaseLost() {
			return
		}
		ctx, cancel := context.WithTimeout(c.ctx, jobTimeout)
		defer cancel()
		permits.Acquire(ctx, s.m.jobPermits) // without a permit the request runs with an ended context
		s.guard(func() { do(permits.Context(ctx)) })
	})
	return nil
}

// spareTimeout is how long a goroutine waits for another request.
const spareTimeout = 50 * time.Millisecond

// spawn runs a request on a goroutine that has just finished one, or else on a new one. Growing the
// stack of a new goroutine takes a tenth of a call's CPU time.
func (m *Manager) spawn(request func()) {
	select {
	case m.spare <- request:
		return
	default:
	}
	m.wg.Go(func() {
		idle := time.NewTimer(spareTimeout)
		defer idle.Stop()
		for {
			request()
			idle.Reset(spareTimeout)
			select {
			case request = <-m.spare:
			case <-idle.C:
				return
			}
		}
	})
}
