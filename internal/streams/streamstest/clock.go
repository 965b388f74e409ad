package streamstest

import (
	"sync"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/streams"
)

// Clock is a [streams.Clock] that moves only when the test advances it. It is safe for concurrent
// use.
type Clock struct {
	mu     sync.Mutex
	now    time.Time
	timers map[*timer]struct{} // the running timers
	set    chan struct{}       // closed and replaced when a timer is set
}

// NewClock returns a clock that is set to an arbitrary time.
func NewClock() *Clock {
	return &Clock{
		now:    time.Date(2030, 1, 2, 3, 4, 5, 0, time.UTC),
		timers: make(map[*timer]struct{}),
		set:    make(chan struct{}),
	}
}

// Now returns the clock's time.
func (c *Clock) Now() time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.now
}

// NewTimer returns a timer that fires when the clock has advanced by d.
func (c *Clock) NewTimer(d time.Duration) streams.Timer {
	t := &timer{clock: c, c: make(chan time.Time, 1)}
	t.Reset(d)
	return t
}

// Advance moves the clock forward and fires the due timers.
func (c *Clock) Advance(d time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.now = c.now.Add(d)
	for t := range c.timers {
		t.fireIfDue()
	}
}

// AwaitTimer waits until a timer is due within d. It fails the test after hangGuard.
func (c *Clock) AwaitTimer(t testing.TB, d time.Duration) {
	t.Helper()
	expired := time.After(hangGuard)
	for {
		c.mu.Lock()
		set := c.set
		limit := c.now.Add(d)
		for timer := range c.timers {
			if !timer.due.After(limit) {
				c.mu.Unlock()
				return
			}
		}
		c.mu.Unlock()
		select {
		case <-set:
		case <-expired:
			t.Fatalf("no timer is due within %v", d)
		}
	}
}

// AdvanceUntil repeatedly advances to the next timer that is due within d, until cond holds. It
// fails the test after hangGuard. In a synctest bubble, it advances only when all other goroutines
// are blocked.
func (c *Clock) AdvanceUntil(t testing.TB, d time.Duration, what string, cond func() bool) {
	t.Helper()
	// Let other goroutines run before each step.
	ticker := time.NewTicker(time.Millisecond)
	defer ticker.Stop()
	expired := time.After(hangGuard)
	for !cond() {
		select {
		case <-ticker.C:
			if !cond() {
				c.step(d)
			}
		case <-expired:
			t.Fatalf("timed out waiting for %s", what)
		}
	}
}

// step advances to the next timer that is due within d.
func (c *Clock) step(d time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	next := c.now.Add(d)
	found := false
	for t := range c.timers {
		if !t.due.After(next) {
			next, found = t.due, true
		}
	}
	if !found {
		return
	}
	c.now = next
	for t := range c.timers {
		t.fireIfDue()
	}
}

type timer struct {
	clock *Clock
	c     chan time.Time
	due   time.Time
}

func (t *timer) C() <-chan time.Time { return t.c }

func (t *timer) Reset(d time.Duration) { t.ResetAt(t.clock.Now().Add(d)) }

func (t *timer) ResetAt(due time.Time) {
	t.clock.mu.Lock()
	defer t.clock.mu.Unlock()
	t.drain()
	t.due = due
	t.clock.timers[t] = struct{}{}
	close(t.clock.set)
	t.clock.set = make(chan struct{})
	t.fireIfDue()
}

func (t *timer) Stop() {
	t.clock.mu.Lock()
	defer t.clock.mu.Unlock()
	t.drain()
	delete(t.clock.timers, t)
}

func (t *timer) drain() {
	select {
	case <-t.c:
	default:
	}
}

func (t *timer) fireIfDue() {
	if !t.due.After(t.clock.now) {
		t.c <- t.clock.now
		delete(t.clock.timers, t)
	}
}
