// Package delay runs work later: a cancellable sleep, exponential backoff, and a queue of timed
// tasks that share one goroutine.
package delay

import (
	"cmp"
	"context"
	"math"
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

// Exponential is a policy of exponential backoff.
type Exponential struct {
	// First is the first delay, and Max the longest.
	First, Max time.Duration
	// Factor is the growth from one delay to the next; default 2.
	Factor float64
	// Jitter is the largest share, from 0 to 1, that is randomly taken off a delay. It keeps
	// clients that failed together from retrying together.
	Jitter float64
}

// Delay returns the delay with the number n, counted from 0.
func (e Exponential) Delay(n int) time.Duration {
	growth := min(math.Pow(cmp.Or(e.Factor, 2), float64(max(n, 0))), math.MaxInt64)
	d := e.Max
	if grown := float64(e.First) * growth; grown < float64(d) {
		d = time.Duration(grown)
	}
	return d - time.Duration(rand.Float64()*e.Jitter*float64(d))
}

// Backoff returns the usual delay after a number of consecutive failures of the store or the log.
func Backoff(failures int) time.Duration {
	return Exponential{First: 50 * time.Millisecond, Max: 2 * time.Second, Jitter: 0.5}.Delay(failures)
}

// PostponedError is the result of work that cannot begin yet, and asks to be run again after some time.
type PostponedError struct {
	Reason string
	For    time.Duration
}

func (e *PostponedError) Error() string { return e.Reason }
