package conformance

import (
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// longestWait ends a wait in spite of progress, as when a client reconnects without end.
const longestWait = 5 * testtier.HangGuard

// driverEvents is the progress of all drivers. The scenarios share the drivers, so on a busy machine one may
// wait for the work of the others. Results do not count, because a hung scenario that polls still gets them.
var driverEvents atomic.Int64

// guard bounds one wait. It expires after [testtier.HangGuard] without progress, or after longestWait.
type guard struct {
	progress     *atomic.Int64
	seen         int64
	began, moved time.Time
}

func newGuard(progress *atomic.Int64) *guard {
	return &guard{progress: progress, seen: progress.Load(), began: time.Now(), moved: time.Now()}
}

func (g *guard) expired() bool {
	if count := g.progress.Load(); count != g.seen {
		g.seen, g.moved = count, time.Now()
	}
	return time.Since(g.moved) >= testtier.HangGuard || time.Since(g.began) >= longestWait
}

// tick signals when to check again. The pauses grow, so that polls do not use up a slow driver's time.
func (g *guard) tick() <-chan time.Time {
	return time.After(min(20*time.Millisecond+time.Since(g.began)/20, time.Second))
}

// eventually polls until done reports true.
func eventually(t *testing.T, what string, done func() bool) {
	t.Helper()
	for g := newGuard(&driverEvents); !done(); <-g.tick() {
		if g.expired() {
			t.Fatalf("timed out waiting for %s", what)
		}
	}
}

// within polls for at most limit, and returns whether done reported true.
func within(limit time.Duration, done func() bool) bool {
	tick := time.NewTicker(20 * time.Millisecond)
	defer tick.Stop()
	for deadline := time.Now().Add(limit); !done(); <-tick.C {
		if time.Now().After(deadline) {
			return false
		}
	}
	return true
}

func TestProgressExtendsAWaitUpToItsLimit(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		for busy, want := range map[time.Duration]time.Duration{0: time.Minute, 2 * time.Minute: 3 * time.Minute, time.Hour: longestWait} {
			var events atomic.Int64
			g := newGuard(&events)
			for ; !g.expired(); <-g.tick() {
				if time.Since(g.began) < busy {
					events.Add(1)
				}
			}
			if waited := time.Since(g.began).Truncate(5 * time.Second); waited != want {
				t.Errorf("with progress for %v, the wait lasts %v, want %v", busy, waited, want)
			}
		}
	})
}
