package client

import "time"

// The gateway throttles a send that its log has failed. The send queue retries it as it does any
// throttled send, but with the limits of this file.

const (
	// outageLimit is how long a send that waits for the log does so, unless it has a deadline.
	outageLimit = 2 * time.Minute
	// briefOutageLimit ends any other send, counted from its call. It lies between the five seconds
	// in which the gateway answers and the six that the manual promises.
	briefOutageLimit = 5500 * time.Millisecond
	// trackedOutageLimit replaces it for a tracked send, and leaves the gateway its five seconds.
	trackedOutageLimit = 800 * time.Millisecond
	// expiriesPerTick paces the failures of posts, so that their notices do not overrun the program.
	expiriesPerTick = 128
)

func isLogOutage(e *Error) bool { return e.Details["reason"] == "log_unavailable" }

// awaitsReceivers reports whether the log may have stored a send whose answer is not due yet.
func (o *outgoing) awaitsReceivers() bool { return o.inFlight && o.msg.GetTracking() != nil }

// outwaited reports whether a send has used up its time for an outage.
func (o *outgoing) outwaited(now time.Time) bool {
	switch {
	case !o.waitsForLog && o.msg.GetTracking() != nil:
		return now.Sub(o.called) >= trackedOutageLimit
	case !o.waitsForLog:
		return now.Sub(o.called) >= briefOutageLimit
	case o.writes > 0 && elapsed(o.firstWrite) > repeatFor:
		return true
	}
	return now.Sub(o.outageSince) >= outageLimit && o.needsLimit(now)
}

// outage returns a failure of the log that still delays an address, or nil. The lock is held.
func (q *sendQueue) outage() *Error {
	for _, t := range q.throttles {
		if t.outage != nil {
			return t.outage
		}
	}
	return nil
}

// inOutage reports whether a failure of the log still delays an address.
func (q *sendQueue) inOutage() bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.outage() != nil
}

// limitOutages fails the sends that an outage has delayed for too long. The lock is held.
func (q *sendQueue) limitOutages(now time.Time) {
	for _, t := range q.throttles {
		t.awaitsLog = false
	}
	outage := q.outage()
	if outage == nil {
		return
	}
	expiries := expiriesPerTick
	for o := q.head; o != nil; {
		next := o.next
		if t := q.throttles[o.msg.GetTargetTopic()]; t != nil && t.outage != nil && !o.failFast && !o.awaitsReceivers() {
			t.awaitsLog = true
			o.heldSince = now // an outage does not count towards throttleLimit
			if o.outageSince.IsZero() {
				o.outageSince = now
			}
			if o.outwaited(now) && (!o.post || expiries > 0) {
				expiries--
				q.end(o, Receipt{}, outageError(o, t.outage, nil))
			}
		}
		o = next
	}
	// The sends that wait for the log may fill the queue.
	for place := q.waiting.Front(); place != nil; {
		next := place.Next()
		if t := place.Value.(*turn); !t.o.waitsForLog && now.Sub(t.o.called) >= briefOutageLimit {
			q.waiting.Remove(place)
			t.err = outageError(t.o, outage, nil)
			close(t.ready)
		}
		place = next
	}
	q.expireBuffered(now, outage, expiries)
	q.admit()
	q.bufferPosts(now)
}

// outageError is the error of a send that stops waiting for the log. The rejection may be another
// send's, so the code follows from this send's own copies. cause is the error of its context, or nil.
func outageError(o *outgoing, rejection *Error, cause error) *Error {
	e := rejection.of(o)
	e.Code, e.Message = CodeUnavailable, "the log is unavailable; the message is not stored"
	if o.writes > 0 {
		e.Code, e.Message = CodePublishFailed, "the log did not confirm the message in time; retry with the same message id"
	}
	e.Details = map[string]string{"reason": rejection.Details["reason"], "topic": e.To, "message_id": e.MessageID}
	e.cause, e.notStored, e.idempotent = cause, o.writes == 0, elapsed(o.firstWrite) <= repeatFor
	return e
}

// noteHandler makes the client's sends wait for the log, because a handler that fails repeats its work. A user is
// waiting for the outcome, and should see the error.
func (c *Client) noteHandler() {
	if !c.opts.NoWaitForLog && c.opts.Identity.kind != kindUser {
		c.waitsForLog.Store(true)
	}
}
