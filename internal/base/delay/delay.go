// Package delay runs work later: a cancellable sleep, exponential backoff, and a queue of timed
// tasks that share one goroutine.
package delay

import (
	"context"
	"math/rand/v2"
	"time"
)

// Sleep waits for d. It reports false if ctx ends first.
func Sleep(ctx context.Context, d time.Duration) bool {
	t := time.NewTimer(d)
	defer t.Stop()
	select {
	case <-t.C:
		return true
	case <-ctx.Done():
		return false
	}
}

// Backoff returns the delay after a number of consecutive failures. Its upper bound doubles from
// 50 ms to 2 s, and jitter takes off up to half.
func Backoff(failures int) time.Duration {
	d := min(50*time.Millisecond<<min(failures, 6), 2*time.Second)
	return d/2 + rand.N(d/2)
}
