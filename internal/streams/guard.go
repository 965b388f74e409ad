package streams

import (
	"context"
	"errors"
	"io"
	"sync/atomic"
	"time"
)

const (
	// openTimeout bounds the opening of a producer or consumer.
	openTimeout = 5 * time.Second
	// gracePeriod is how long a guard waits for a cancelled call or for a Close, before it abandons
	// the call.
	gracePeriod = time.Second
	// maxHung bounds the abandoned calls of open. At the bound, guardOpen fails at once.
	maxHung = 4
)

var (
	errHung    = errors.New("streams: a driver call ignored its context's cancellation")
	errStopped = errors.New("streams: stopped")
	errReset   = errors.New("streams: connection was reset")
)

// guard protects a writer or tail from driver calls that hang. A driver must return when its
// context ends, but its client library may block on a silent peer. The guard runs each call in a
// goroutine, which it can abandon.
type guard struct {
	clock Clock
	hung  atomic.Int32
}

// guardOpen calls open, and cancels it after openTimeout or when stop is closed. It then waits for
// up to gracePeriod. It closes a result that arrives after the cancellation.
func guardOpen[R io.Closer](g *guard, stop <-chan struct{}, open func(context.Context) (R, error)) (R, error) {
	type result struct {
		r   R
		err error
	}
	var none R
	if g.hung.Load() >= maxHung {
		return none, errHung
	}
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()

	var decided atomic.Bool // set by the first to finish: the call, or the wait for it
	done := make(chan result, 1)
	go func() {
		r, err := open(ctx)
		if decided.CompareAndSwap(false, true) {
			done <- result{r, err}
			return
		}
		if err == nil {
			_ = r.Close()
		}
		g.hung.Add(-1)
	}()

	end := context.DeadlineExceeded
	timer := g.clock.NewTimer(openTimeout)
	defer timer.Stop()
	select {
	case res := <-done:
		return res.r, res.err
	case <-timer.C():
	case <-stop:
		end = errStopped
	}
	cancel()
	timer.Reset(gracePeriod)
	select {
	case res := <-done:
		if res.err == nil {
			g.close(res.r)
		}
		return none, end
	case <-timer.C():
	}
	g.hung.Add(1)
	if decided.CompareAndSwap(false, true) {
		return none, errHung
	}
	g.hung.Add(-1)
	if res := <-done; res.err == nil {
		g.close(res.r)
	}
	return none, end
}

// close closes c, and reports whether Close returned within gracePeriod.
func (g *guard) close(c io.Closer) bool {
	done := make(chan struct{})
	go func() {
		defer close(done)
		_ = c.Close()
	}()
	return g.wait(done)
}

// wait reports whether done is closed within gracePeriod.
func (g *guard) wait(done <-chan struct{}) bool {
	select {
	case <-done:
		return true
	default:
	}
	timer := g.clock.NewTimer(gracePeriod)
	defer timer.Stop()
	select {
	case <-done:
		return true
	case <-timer.C():
		return false
	}
}
