package presence

import (
	"sync"
	"sync/atomic"
	"time"
)

// Fence decides whether a gateway may still act under its leases (delivery rule L2). It trips when
// the last confirmed renewal is too old, and stays tripped. A gateway that recovers creates a new
// fence. The old fence's leases thus stay lost, however soon a suspended process reaches the
// network again.
//
// The methods are safe for concurrent use. Age, Fenced and Done accept a nil Fence, which never
// trips.
type Fence struct {
	now   func() time.Time
	limit time.Duration

	renewed atomic.Pointer[time.Time] // when the last confirmed renewal was sent
	tripped atomic.Bool
	mu      sync.Mutex // serialises Renew and tripping
	done    chan struct{}
}

// NewFence returns a fence that trips limit after renewed, the time at which the last confirmed
// renewal was sent. now is [time.Now] except in tests.
func NewFence(now func() time.Time, limit time.Duration, renewed time.Time) *Fence {
	f := &Fence{now: now, limit: limit, done: make(chan struct{})}
	f.renewed.Store(&renewed)
	return f
}

// Age returns the time since the last confirmed renewal was sent; see [Elapsed].
func (f *Fence) Age() time.Duration {
	if f == nil {
		return 0
	}
	return Elapsed(*f.renewed.Load(), f.now())
}

// Elapsed returns the time from earlier to later, at least 0. It takes the larger result of the
// monotonic and the wall clock: the first stops while the machine is suspended, and the second can
// be set back.
func Elapsed(earlier, later time.Time) time.Duration {
	return max(0, later.Sub(earlier), later.Round(0).Sub(earlier.Round(0)))
}

// Fenced reports whether the fence has tripped.
func (f *Fence) Fenced() bool {
	if f == nil {
		return false
	}
	if f.tripped.Load() {
		return true
	}
	if f.Age() < f.limit {
		return false
	}
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.check()
}

// check trips the fence if the renewal is too old. The caller holds f.mu.
func (f *Fence) check() bool {
	if !f.tripped.Load() && f.Age() >= f.limit {
		f.tripped.Store(true)
		close(f.done)
	}
	return f.tripped.Load()
}

// Renew records a confirmed renewal that was sent at the given time. It reports false if the fence
// has already tripped.
func (f *Fence) Renew(sent time.Time) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.check() {
		return false
	}
	f.renewed.Store(&sent)
	return !f.check()
}

// Trip trips the fence now.
func (f *Fence) Trip() {
	f.mu.Lock()
	defer f.mu.Unlock()
	if !f.tripped.Load() {
		f.tripped.Store(true)
		close(f.done)
	}
}

// Done is closed once a check finds the fence tripped. The gateway checks several times per second.
func (f *Fence) Done() <-chan struct{} {
	if f == nil {
		return nil
	}
	return f.done
}

// Hold is the validity of one lease, which ends with Drop or when its [Fence] trips.
type Hold struct {
	fence *Fence
	lost  atomic.Bool
}

// NewHold returns a valid hold under f, which may be nil.
func NewHold(f *Fence) *Hold { return &Hold{fence: f} }

// Lost reports whether the lease is no longer valid.
func (h *Hold) Lost() bool { return h.lost.Load() || h.fence.Fenced() }

// Drop marks the lease as lost.
func (h *Hold) Drop() { h.lost.Store(true) }

// Fence returns the hold's fence, which may be nil.
func (h *Hold) Fence() *Fence { return h.fence }
