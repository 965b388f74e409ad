// Package bucket provides a token bucket that is small enough to keep one per client. Unlike
// x/time/rate, it has no lock, takes refunds and can go into debt.
package bucket

import "time"

// Rate describes a bucket: it gains PerSecond tokens a second, and holds at most Burst.
type Rate struct{ PerSecond, Burst float64 }

// Bucket is the state of one bucket. The zero value is full. It is not safe for concurrent use.
type Bucket struct {
	missing float64 // tokens below the burst
	at      time.Time
}

// Tokens refills the bucket up to now, and returns its tokens. They are negative during a debt. A
// clock that steps back adds none.
func (b *Bucket) Tokens(r Rate, now time.Time) float64 {
	b.Add(max(0, now.Sub(b.at).Seconds()) * r.PerSecond)
	b.at = now
	return r.Burst - b.missing
}

// Take takes one token. It reports false, and takes nothing, if there is none.
func (b *Bucket) Take(r Rate, now time.Time) bool {
	if b.Tokens(r, now) < 1 {
		return false
	}
	b.missing++
	return true
}

// Add adds tokens, up to the burst. A negative number takes tokens, even into debt; call Tokens
// first, or the next refill repays them with the time before.
func (b *Bucket) Add(tokens float64) { b.missing = max(0, b.missing-tokens) }
