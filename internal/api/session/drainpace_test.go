package session

import (
	"context"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

func TestPaceOfADrain(t *testing.T) {
	const sessions, deadline = 20_000, 15 * time.Second
	for name, c := range map[string]struct {
		lastFrame, lastWrites time.Duration // of each session
		atOnce                int64
	}{
		"slow servers":    {0, 450 * time.Millisecond, maxEnding},
		"hanging servers": {0, time.Minute, sessions},
		"slow clients":    {flushTimeout, 0, sessions / 3},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				ctx, cancel := context.WithTimeout(t.Context(), deadline)
				defer cancel()
				pace := drainPace{places: make(chan struct{}, maxEnding), patience: patienceFor(ctx, sessions)}
				var teardowns sync.WaitGroup
				defer teardowns.Wait()
				var ending atomic.Int64
				began, most := time.Now(), int64(0)
				for range sessions {
					s := &Session{pumpDone: make(chan struct{}), tornDown: make(chan struct{})}
					pace.await(ctx, s)
					most = max(most, ending.Add(1))
					teardowns.Go(func() {
						time.Sleep(c.lastFrame)
						close(s.pumpDone)
						time.Sleep(c.lastWrites)
						ending.Add(-1)
						close(s.tornDown)
					})
				}
				if left := deadline - time.Since(began); left < unreadTimeout {
					t.Errorf("the last session has only %v for its receipts", left)
				}
				if most > c.atOnce {
					t.Errorf("%d sessions have ended at once, want at most %d", most, c.atOnce)
				}
			})
		})
	}
}
