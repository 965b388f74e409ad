package client

import (
	"cmp"
	"slices"
	"strconv"
	"time"
)

// When the gateway throttles a send, it also rejects the later sends to that address;
// aether.v1.SendMessage.sequence describes the protocol. The send queue holds them all,
// pauses, and writes them again in order. Sends to other addresses continue.

const (
	// throttleLimit is how long a send without a deadline waits out throttling.
	throttleLimit = 30 * time.Second
	// The pause is the gateway's hint, but at least minThrottlePause. That minimum doubles
	// up to maxThrottlePause while the same send is throttled. The gateway saves up two
	// seconds of each rate, so such pauses cost no throughput.
	minThrottlePause = 50 * time.Millisecond
	maxThrottlePause = time.Second
	// throttleTick paces the sends after a pause: one in the first tick, then twice as
	// many in each. Writing all at once would get most of them rejected again.
	throttleTick = 10 * time.Millisecond

	detailThrottledFrom = "throttled_from"
)

// throttle is the state of one throttled address in the current session. It is guarded
// by sendQueue.mu.
type throttle struct {
	held  []*outgoing // by sequence; part of the queue's bounds
	cause *Error      // the last rejection

	outage    *Error // the log's last failure; nil once a send has a receipt
	awaitsLog bool   // a send waits for the end of that outage; valid during a tick

	paused  bool
	from    uint64 // sequence of the earliest throttled send
	pause   time.Duration
	retryAt time.Time
	pending bool // a rejection is still to come; valid during a tick

	burst, credit int  // sends allowed in this tick, and how many of them remain
	announce      bool // the next send resumes the address
}

func (t *throttle) find(o *outgoing) int {
	i, _ := slices.BinarySearchFunc(t.held, o.sequence, func(h *outgoing, n uint64) int { return cmp.Compare(h.sequence, n) })
	return i
}

func (t *throttle) hold(o *outgoing) {
	if o.heldSince.IsZero() {
		o.heldSince = time.Now()
	}
	o.throttle = t
	t.held = slices.Insert(t.held, t.find(o), o)
}

func (t *throttle) remove(o *outgoing) {
	i := t.find(o)
	o.throttle, t.held = nil, slices.Delete(t.held, i, i+1)
}

// throttled holds a send for a retry, if the gateway has kept its place in the order.
func (q *sendQueue) throttled(o *outgoing, e *Error) bool {
	from, err := strconv.ParseUint(e.Details[detailThrottledFrom], 10, 64)
	if err != nil || !o.inFlight || o.failFast {
		return false
	}
	o.inFlight = false
	if e.notStored || o.writes > 1 {
		o.writes-- // all copies that the log has not confirmed count as one
	}
	t := q.throttles[o.msg.GetTargetTopic()]
	if t == nil {
		t = &throttle{}
		q.throttles[o.msg.GetTargetTopic()] = t
	}
	if t.paused {
		from = min(from, t.from)
	} else {
		if from != t.from {
			t.pause = 0
		}
		t.pause = min(max(2*t.pause, minThrottlePause), maxThrottlePause)
		t.paused, t.credit, t.cause, t.retryAt = true, 0, e, time.Now().Add(t.pause)
	}
	t.from = from
	if at := time.Now().Add(e.RetryAfter); at.After(t.retryAt) {
		t.retryAt = at
	}
	t.hold(o)
	if isLogOutage(e) {
		t.outage = e
		if !o.waitsForLog {
			q.end(o, Receipt{}, outageError(o, e, nil))
		}
	}
	if q.ticker == nil {
		q.ticker = time.AfterFunc(throttleTick, q.tick)
	}
	return true
}

// tick fails the sends that have waited too long, ends pauses and hands out credit.
func (q *sendQueue) tick() {
	q.mu.Lock()
	defer q.mu.Unlock()
	now := time.Now()
	q.limitOutages(now)
	for o := q.head; o != nil; {
		next := o.next
		if o.throttle != nil && o.overdue(now) {
			q.end(o, Receipt{}, throttleError(o, nil))
		} else if t := q.throttles[o.msg.GetTargetTopic()]; t != nil && o.inFlight && !o.failFast && o.sequence >= t.from {
			t.pending = true
		}
		o = next
	}
	q.credited = q.credited[:0]
	for address, t := range q.throttles {
		pending := t.pending
		t.pending = false
		switch {
		case t.paused && (pending || now.Before(t.retryAt)):
			continue
		case len(t.held) == 0 && !t.awaitsLog:
			delete(q.throttles, address)
			continue
		case t.paused:
			t.paused, t.announce, t.burst = false, true, 1
		case t.credit == 0:
			t.burst = min(2*t.burst, q.maxCount)
		}
		t.credit = t.burst
		q.credited = append(q.credited, t)
	}
	if len(q.credited) > 0 {
		q.link.kick()
	}
	q.ticker = nil
	if len(q.throttles) > 0 {
		q.ticker = time.AfterFunc(throttleTick, q.tick)
	}
}

// overdue reports whether a held send has used up its time.
func (o *outgoing) overdue(now time.Time) bool {
	return now.Sub(o.heldSince) >= throttleLimit && o.needsLimit(now)
}

// needsLimit reports whether the client's own limits apply. A send's context ends it at its
// deadline; a Post outlives its context, and has those limits at least.
func (o *outgoing) needsLimit(now time.Time) bool {
	return o.deadline.IsZero() || o.post && now.After(o.deadline)
}

// nextRetry returns a held send that may be written now, or nil. resumes is its
// SendMessage.resumes_from.
func (q *sendQueue) nextRetry() (o *outgoing, resumes uint64) {
	for n := len(q.credited); n > 0; n-- {
		t := q.credited[n-1]
		if t.credit == 0 || len(t.held) == 0 {
			q.credited = q.credited[:n-1]
			continue
		}
		o = t.held[0]
		t.remove(o)
		t.credit--
		if t.announce {
			t.announce, resumes = false, t.from
		}
		return o, resumes
	}
	return nil, 0
}

// forgetThrottles ends all throttling with the session. The next session writes all
// sends again, in order.
func (q *sendQueue) forgetThrottles() {
	clear(q.throttles)
	q.credited = nil
	for o := q.head; o != nil; o = o.next {
		o.throttle, o.inFlight, o.heldSince = nil, false, time.Time{}
	}
}

// throttleError is the error of a held send that cannot wait any longer. cause is the
// error of its context, or nil.
func throttleError(o *outgoing, cause error) *Error {
	if outage := o.throttle.outage; outage != nil {
		return outageError(o, outage, cause)
	}
	e := o.throttle.cause.of(o)
	e.Message = "still throttled after " + time.Since(o.heldSince).Round(time.Millisecond).String() + ": " + e.Message
	e.cause, e.notStored, e.idempotent = cause, o.writes == 0, true
	return e
}
