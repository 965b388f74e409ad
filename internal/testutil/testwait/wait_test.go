package testwait

import (
	"io"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

// failures counts the fatal errors of a test, and lets it continue.
type failures struct {
	testing.TB
	count int
}

func (f *failures) Fatal(...any)          { f.count++ }
func (f *failures) Fatalf(string, ...any) { f.count++ }

func TestWaitFailsOnlyAfterAMinute(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		for takes, want := range map[time.Duration]int{59 * time.Second: 0, 61 * time.Second: 2} {
			f, began := &failures{TB: t}, time.Now()
			Eventually(f, "the time has passed", func() bool { return time.Since(began) >= takes })
			began = time.Now()
			Succeeds(f, func() error {
				if time.Since(began) < takes {
					return io.EOF
				}
				return nil
			})
			if f.count != want {
				t.Errorf("%d waits of %v have failed, want %d", f.count, takes, want)
			}
		}
	})
}

func TestProgressExtendsAWaitUpToItsLimit(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		const limit = 5 * time.Minute
		for busy, want := range map[time.Duration]time.Duration{0: time.Minute, 2 * time.Minute: 3 * time.Minute, time.Hour: limit} {
			var events atomic.Int64
			w := Patience{Limit: limit, Progress: &events}.Begin()
			for ; !w.Expired(); <-w.Tick() {
				if time.Since(w.began) < busy {
					events.Add(1)
				}
			}
			if waited := time.Since(w.began).Truncate(5 * time.Second); waited != want {
				t.Errorf("with progress for %v, the wait lasts %v, want %v", busy, waited, want)
			}
		}
	})
}
