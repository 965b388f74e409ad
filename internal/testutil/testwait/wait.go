// Package testwait polls for a condition, in real or in virtual time. Use it where a test has no event to wait for.
//
// Only tests import this package. It imports nothing of the gateway.
package testwait

import (
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// Eventually polls until a condition holds. It fails the test after [testtier.HangGuard].
func Eventually(tb testing.TB, what string, holds func() bool) {
	tb.Helper()
	Patience{Limit: testtier.HangGuard}.Await(tb, what, holds)
}

// Succeeds polls until try returns nil. It fails the test with the last error after [testtier.HangGuard].
func Succeeds(tb testing.TB, try func() error) {
	tb.Helper()
	var err error
	succeeded := Within(testtier.HangGuard, func() bool {
		err = try()
		return err == nil
	})
	if !succeeded {
		tb.Fatal(err)
	}
}

// Within polls for at most limit, and reports whether the condition held.
func Within(limit time.Duration, holds func() bool) bool {
	return Patience{Limit: limit}.poll(holds)
}

// Patience describes the waits of a suite that needs other limits than those of [Eventually].
type Patience struct {
	// Limit is the longest wait.
	Limit time.Duration
	// Progress, if set, counts the work of a process that tests share. A wait then also ends when the count
	// has not changed for [testtier.HangGuard].
	Progress *atomic.Int64
	// Settle lets all other goroutines of the synctest bubble block before each check.
	Settle bool
}

// Await polls until a condition holds. It fails the test when the wait expires.
func (p Patience) Await(tb testing.TB, what string, holds func() bool) {
	tb.Helper()
	if !p.poll(holds) {
		tb.Fatalf("timed out waiting for: %s", what)
	}
}

func (p Patience) poll(holds func() bool) bool {
	for w := p.Begin(); ; <-w.Tick() {
		if p.Settle {
			synctest.Wait()
		}
		if holds() {
			return true
		}
		if w.Expired() {
			return false
		}
	}
}

// Wait is the clock of one wait, for a loop that also selects on channels. It is not safe for concurrent use.
type Wait struct {
	patience     Patience
	seen         int64
	began, moved time.Time
}

// Begin starts a wait.
func (p Patience) Begin() *Wait {
	return &Wait{patience: p, began: time.Now(), moved: time.Now()}
}

// Expired reports whether the test should stop waiting.
func (w *Wait) Expired() bool {
	return time.Since(w.began) >= w.patience.Limit || w.stalled()
}

func (w *Wait) stalled() bool {
	if w.patience.Progress == nil {
		return false
	}
	if count := w.patience.Progress.Load(); count != w.seen {
		w.seen, w.moved = count, time.Now()
	}
	return time.Since(w.moved) >= testtier.HangGuard
}

// Tick signals when to check again. The pauses grow, so that a short wait ends soon and a long one costs little.
// They are longer for a shared process, whose time each poll takes from the other tests.
func (w *Wait) Tick() <-chan time.Time {
	shortest, longest := time.Millisecond, 50*time.Millisecond
	if w.patience.Progress != nil {
		shortest, longest = 20*time.Millisecond, time.Second
	}
	return time.After(min(shortest+time.Since(w.began)/20, longest))
}
