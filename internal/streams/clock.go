package streams

import (
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
)

// Clock is a source of time that tests can replace. It is safe for concurrent use.
type Clock interface {
	Now() time.Time
	// NewTimer returns a timer that fires once, d from now.
	NewTimer(d time.Duration) Timer
}

// Timer behaves like [time.Timer]: after Stop or Reset, C delivers no stale value. It is safe for
// concurrent use.
type Timer interface {
	C() <-chan time.Time
	Reset(d time.Duration)
	// ResetAt is Reset for an absolute time. It stays correct if the clock has advanced since the
	// caller computed due.
	ResetAt(due time.Time)
	Stop()
}

// RealClock returns the system clock.
func RealClock() Clock { return realClock{} }

type realClock struct{}

func (realClock) Now() time.Time { return time.Now() }

func (realClock) NewTimer(d time.Duration) Timer { return realTimer{time.NewTimer(d)} }

type realTimer struct{ t *time.Timer }

func (t realTimer) C() <-chan time.Time   { return t.t.C }
func (t realTimer) Reset(d time.Duration) { t.t.Reset(d) }
func (t realTimer) ResetAt(due time.Time) { t.t.Reset(time.Until(due)) }
func (t realTimer) Stop()                 { t.t.Stop() }

// reconnect is the backoff between connection attempts. It starts short, because most outages are
// brief.
var reconnect = delay.Exponential{First: 75 * time.Millisecond, Max: 3 * time.Second, Factor: 1.6, Jitter: 2.0 / 3}

// stableAfter is how long a connection must last to reset the backoff.
const stableAfter = 2 * time.Second

// pause sleeps for d. It reports false if stop was closed first.
func pause(clock Clock, d time.Duration, stop <-chan struct{}) bool {
	t := clock.NewTimer(d)
	defer t.Stop()
	select {
	case <-t.C():
		return true
	case <-stop:
		return false
	}
}
