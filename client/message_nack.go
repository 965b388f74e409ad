package client

import (
	"errors"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
)

// maxRetryAfter bounds the delay that a handler can name.
const maxRetryAfter = time.Hour

// RetryAfter wraps the error of a message or call handler to set the delay before the
// next attempt, for example the Retry-After of an HTTP 429 response. The delay is capped
// at one hour; 0 or less leaves it to the gateway's backoff. The attempt counts as
// failed, like any other. RetryAfter(nil, d) is nil.
func RetryAfter(err error, delay time.Duration) error {
	if err == nil {
		return nil
	}
	return &retryError{err, delay}
}

type retryError struct {
	error
	delay time.Duration
}

func (r *retryError) Unwrap() error { return r.error }

// RetryAfterOf returns the delay that [RetryAfter] has set for an error, or 0.
func RetryAfterOf(err error) time.Duration {
	if err == nil {
		return 0
	}
	return failureOf(err).delay
}

// NackAfter reports a failed attempt, and sets the delay before the next one. [RetryAfter] gives the delay's
// limits.
func (m *Message) NackAfter(reason string, delay time.Duration) {
	m.settle(failure(requeued, reason, delay))
}

// DeadLetter wraps a handler's error to say that no further attempt can succeed, as with a payload
// that cannot be decoded. The gateway moves the message to the dead-letter queue at once, where an
// operator can read the error and replay the message. For a broadcast, a task or a call it acts
// like [Drop]. DeadLetter(nil) is nil.
//
// A replay has the original's id in the metadata `aether-replay-of`. If the message was sent under a grant, replay
// it within seven days of the grant's expiry.
//
// Dead letters that count against no workspace's quota share the gateway's streams.retention.max_bytes. Beyond
// that, the gateway deletes the oldest, and reports the loss.
func DeadLetter(err error) error {
	if err == nil {
		return nil
	}
	return &deadLetterError{Drop(err)}
}

type deadLetterError struct{ error }

func (d *deadLetterError) Unwrap() error { return d.error }

// IsDeadLetter reports whether a handler's error comes from [DeadLetter].
func IsDeadLetter(err error) bool {
	_, ok := errors.AsType[*deadLetterError](err)
	return ok
}

// DeadLetter moves the message to the dead-letter queue without a further attempt; see [DeadLetter].
func (m *Message) DeadLetter(reason string) { m.settle(deadLettered(reason)) }

// settlement is how a delivery ended, with the details of a nack.
type settlement struct {
	verdict verdict
	reason  string
	delay   time.Duration // before the next attempt; 0 is the gateway's backoff
	// deadLetter goes with the verdict requeued, and asks the gateway to skip the remaining attempts.
	deadLetter bool
	// unhandled goes with the verdict requeued; see [Unhandled].
	unhandled bool
	// tries counts the tries of Options.InOrder that a dead letter has had.
	tries int
	// raised marks the text of a handler's error, which the program has not chosen for the sender.
	raised bool
}

func (s settlement) asksForRetry() bool { return s.verdict == requeued && !s.deadLetter }

func deadLettered(reason string) settlement {
	s := failure(requeued, reason, 0)
	s.deadLetter = true
	return s
}

func failure(v verdict, reason string, delay time.Duration) settlement {
	return settlement{verdict: v, reason: diagnostic.Clean(reason, diagnostic.MaxReason), delay: min(max(delay, 0), maxRetryAfter)}
}

// messageFailureOf translates the error of a message handler.
func messageFailureOf(err error) settlement {
	s := failureOf(err)
	if IsDeadLetter(err) {
		s = deadLettered(s.reason)
	}
	s.raised = !isChosen(err)
	return s
}

// isChosen reports whether a handler has chosen the whole text of its error for the sender or caller.
func isChosen(err error) bool {
	switch err.(type) { //nolint:errorlint // a wrapper can add text that was not meant for them
	case *finalError, *dropError, *deadLetterError, *unhandledError:
		return true
	}
	return false
}

// failureOf translates the errors that mean the same for messages, tasks and calls.
func failureOf(err error) settlement {
	if isDrop(err) {
		return failure(dropped, err.Error(), 0)
	}
	var delay time.Duration
	if r, ok := errors.AsType[*retryError](err); ok {
		delay = r.delay
	}
	return failure(requeued, err.Error(), delay)
}

// delayMS rounds the delay up, because 0 has another meaning.
func (s settlement) delayMS() int64 { return (s.delay + time.Millisecond - 1).Milliseconds() }

func (s settlement) nack(id uint64) *aetherv1.Nack {
	return &aetherv1.Nack{
		DeliveryId: id, Reason: s.reason, Requeue: s.verdict == requeued, RetryAfterMs: s.delayMS(), DeadLetter: s.deadLetter, Chosen: new(!s.raised),
		Unhandled: s.unhandled,
	}
}

// nackLog remembers the latest nacks, because a broken connection may lose them.
// If a later session delivers the same attempt again, the receiver repeats the
// nack and does not run the handler. Not safe for concurrent use.
type nackLog struct {
	limit  int // entries; the oldest is dropped
	byKey  map[messageKey]*loggedNack
	order  []*loggedNack // a ring once it is full
	oldest int
}

type loggedNack struct {
	settlement
	key     messageKey
	attempt int
	at      time.Time
	unsure  bool // the session of its delivery has ended
}

func (l *nackLog) add(m *Message, s settlement, sessionEnded bool) {
	n := &loggedNack{settlement: s, key: m.key, attempt: m.Attempt, at: time.Now(), unsure: sessionEnded}
	if l.byKey == nil {
		l.byKey = make(map[messageKey]*loggedNack)
	}
	if len(l.order) < l.limit {
		l.order = append(l.order, n)
	} else {
		if old := l.order[l.oldest]; l.byKey[old.key] == old {
			delete(l.byKey, old.key)
		}
		l.order[l.oldest] = n
		l.oldest = (l.oldest + 1) % l.limit
	}
	l.byKey[m.key] = n
}

func (l *nackLog) sessionEnded() {
	for _, n := range l.byKey {
		n.unsure = true
	}
}

// lost returns the nack of this attempt of m, if the gateway never received it.
func (l *nackLog) lost(m *Message) (settlement, bool) {
	n := l.byKey[m.key]
	if n == nil || !n.unsure || n.attempt != m.Attempt {
		return settlement{}, false
	}
	s := n.settlement
	if s.delay > 0 {
		s.delay = max(s.delay-time.Since(n.at), time.Millisecond)
	}
	return s, true
}
