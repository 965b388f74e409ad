// Package retry holds the rules for a message whose delivery failed: the backoff, the
// limits that dead-letter it, and the isolation of a message that crashes its
// consumer. Pools and exclusive addresses share these rules. The package delivers
// nothing.
package retry

import (
	"cmp"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
	"github.com/aether-gateway/gateway/internal/store"
)

// Bounds of retries.
const (
	// MaxDelay bounds the delay that a consumer may request.
	MaxDelay = time.Hour
	// MaxPending is the number of retries at which an address gets no new messages.
	MaxPending = 10_000
	// MaxUnhandled is how often workers may lack a handler for a job before that uses its attempts.
	MaxUnhandled = 20
	// maxError bounds a handler's error in a message's status, in bytes. A dead letter has more of it.
	maxError = 512
)

// ShortError returns the part of a handler's error that a message's status shows. It shares no memory with text.
func ShortError(text string) string { return strings.Clone(diagnostic.Clean(text, maxError)) }

// Policy limits and spaces the attempts of a message. A zero field is unset.
type Policy struct {
	// MaxAttempts is the number of failed attempts that dead-letters a message.
	// MaxCrashes is the same for attempts that ended in a crash.
	MaxAttempts, MaxCrashes int
	// InitialDelay follows the first nack. The delay doubles up to MaxDelay.
	InitialDelay, MaxDelay time.Duration
}

// Default retries a message for about six minutes.
var Default = Policy{MaxAttempts: 20, MaxCrashes: 3, InitialDelay: 200 * time.Millisecond, MaxDelay: 30 * time.Second}

// Or returns p with its unset fields taken from other.
func (p Policy) Or(other Policy) Policy {
	return Policy{
		MaxAttempts: cmp.Or(p.MaxAttempts, other.MaxAttempts), MaxCrashes: cmp.Or(p.MaxCrashes, other.MaxCrashes),
		InitialDelay: cmp.Or(p.InitialDelay, other.InitialDelay), MaxDelay: cmp.Or(p.MaxDelay, other.MaxDelay),
	}
}

// Nack is a consumer's request to deliver a message again.
type Nack struct {
	// Consumer is the identity that failed, Error the reason that it gave.
	Consumer, Error string
	// Chosen reports that the consumer has chosen Error for the sender. Otherwise it may quote an exception.
	Chosen bool
	// Tries is the number of tries that the consumer has made of this delivery. 0 means one.
	Tries int
	// After replaces the backoff if it is positive.
	After time.Duration
	// DeadLetter dead-letters the message at once, without its remaining attempts.
	DeadLetter bool
	// Unhandled reports that a pool's worker has no handler for the job, although a newer worker may have one.
	Unhandled bool
}

// Fail records a nack in r and sets the time of the next attempt. A handler that
// returned did not crash its process, so the message is no longer a suspect.
func (p Policy) Fail(r *store.Retry, n Nack, now time.Time) {
	delays := p
	if n.Unhandled && !n.DeadLetter && r.Unhandled < MaxUnhandled {
		r.Unhandled++
		delays = Default // a deploy takes its time, however quickly the pool retries a failure
	} else {
		r.Nacks += max(n.Tries, 1)
	}
	r.Suspicion, r.Loss, r.Holder = none, none, ""
	r.Delivered, r.Consumer, r.LastError = true, n.Consumer, ShortError(n.Error)
	after := min(n.After, MaxDelay)
	if after <= 0 {
		after = delays.backoff(r.Nacks + r.Unhandled)
	}
	r.DueMS = now.Add(after).UnixMilli() + 1 // rounded up
}

// backoff returns the delay after a number of nacks. Jitter shortens it by up to a
// fifth.
func (p Policy) backoff(nacks int) time.Duration {
	longest := max(p.MaxDelay, p.InitialDelay) // the two may come from different settings
	return delay.Exponential{First: p.InitialDelay, Max: longest, Jitter: 0.2}.Delay(nacks - 1)
}

// Failed returns the number of attempts that failed.
func Failed(r *store.Retry) int { return r.Nacks + r.Crashes }

// Exhausted reports whether the message must be dead-lettered.
func (p Policy) Exhausted(r *store.Retry) bool {
	return Failed(r) >= p.MaxAttempts || r.Crashes >= p.MaxCrashes
}

// Last reports whether one more nack exhausts the message.
func (p Policy) Last(r *store.Retry) bool { return Failed(r)+1 >= p.MaxAttempts }

// Crashed reports whether r must be dead-lettered without a further delivery. stored is r before
// [Resolve]. A message that only a lowered MaxAttempts has exhausted gets one more attempt, which
// gives its dead letter the handler's error.
func (p Policy) Crashed(stored, r *store.Retry) bool {
	return r.Crashes > stored.Crashes && p.Exhausted(r) || r.Crashes >= p.MaxCrashes
}
