package client

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"maps"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/client/internal/giveway"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/delay"
)

const (
	// maxTries is the number of failed tries after which a message becomes a dead letter.
	maxTries = 20
	// trustSessionFor is how long the client starts tries on the gateway's word that its session is open.
	trustSessionFor = time.Second
)

var (
	// tryBackoff equals the gateway's default backoff.
	tryBackoff = delay.Exponential{First: 200 * time.Millisecond, Max: 30 * time.Second, Jitter: 0.2}
	// outageBackoff follows a try that does not count. It is shorter, so that work continues soon after an outage.
	outageBackoff = delay.Exponential{First: 200 * time.Millisecond, Max: 5 * time.Second, Jitter: 0.2}
)

// Postpone wraps a handler's error to say that the message is not at fault. With [Options.InOrder], the client
// tries the message again after a backoff of up to 5 s, and the try does not count. So a message that is always
// postponed blocks all later ones. Without that option, the error is an ordinary one. Postpone(nil) is nil.
func Postpone(err error) error {
	if err == nil {
		return nil
	}
	return &postponeError{err}
}

type postponeError struct{ error }

func (p *postponeError) Unwrap() error { return p.error }

// ordering implements [Options.InOrder]: it retries a failed message in place, and never nacks it for a retry.
// Only the handler's goroutine uses it, except where a member says otherwise.
type ordering struct {
	c *Client
	// closing ends when the receiver stops. Any goroutine may call stop.
	closing context.Context
	stop    context.CancelFunc
	// outages counts the gateway's reports of an outage. Any goroutine may add to it.
	outages atomic.Uint64
	// retrying is set while a message has failed, and is not settled yet. Any goroutine may read it.
	retrying atomic.Bool

	failed      failedTries // it outlasts a session, so that a redelivery continues the count and the backoff
	confirmed   *link       // the session that the gateway has last confirmed
	confirmedAt time.Time
}

// failedTries describes the message that has failed last.
type failedTries struct {
	key       messageKey
	counted   int
	uncounted int // since the last counted one
	due       time.Time
	reason    string // of the last one
}

// try is one run of the handler, which gets its own copy of the message. receiver.mu guards result.
type try struct {
	original *Message
	number   int
	result   settlement
	ended    chan struct{} // closed when result is set
}

func newOrdering(c *Client) *ordering {
	o := &ordering{c: c}
	o.closing, o.stop = context.WithCancel(c.ctx)
	return o
}

// observe takes note of a rejection by the gateway. It is safe for concurrent use.
func (o *ordering) observe(e *Error) {
	if e != nil && (e.Code == CodeUnavailable || e.Code == CodePublishFailed) {
		o.outages.Add(1)
	}
}

// handle tries a message until it is settled, its session has ended, or the client closes.
func (o *ordering) handle(m *Message) {
	var last settlement
	defer func() { o.c.recv.done(m, last) }()
	tries := failedTries{key: m.key}
	if m.ID != "" && o.failed.key == m.key {
		tries, o.failed = o.failed, failedTries{}
	}
	for {
		if !tries.due.IsZero() {
			o.c.recv.reportTries(m, tries)
		}
		l := o.awaitTry(m, tries.due)
		if l == nil {
			if !tries.due.IsZero() {
				o.failed = tries
			}
			return
		}
		result, counts := o.runTry(m, l, tries)
		if !result.asksForRetry() {
			return
		}
		var backoff time.Duration
		if counts {
			backoff = tryBackoff.Delay(tries.counted)
			tries.counted, tries.uncounted = tries.counted+1, 0
		} else {
			backoff = outageBackoff.Delay(tries.uncounted)
			tries.uncounted++
		}
		if tries.counted == maxTries {
			o.retrying.Store(false)
			last = result
			last.deadLetter, last.delay, last.tries = true, 0, maxTries
			return
		}
		tries.due, tries.reason = time.Now().Add(cmp.Or(result.delay, backoff)), result.reason
	}
}

// runTry runs the handler once. It settles the message unless the result asks for a retry, and reports whether
// such a failure counts.
func (o *ordering) runTry(m *Message, l *link, earlier failedTries) (result settlement, counts bool) {
	c, outages := o.c, o.outages.Load()
	copied := c.recv.copyForTry(m, earlier.counted+1)
	copied.session = l
	copied.Redelivered = m.Redelivered || !earlier.due.IsZero()

	var err error
	postponed, givesWay, returned := false, false, false
	<-inBackground(func() { // the handler may end its goroutine
		defer func() {
			if !returned {
				err = c.handlerCrashed(copied, recover())
				result = messageFailureOf(err)
			}
		}()
		result, err = c.callHandler(copied)
		_, postponed = errors.AsType[*postponeError](err)
		givesWay = errors.Is(err, giveway.Err)
		returned = true
	})

	copied.settle(result)
	<-copied.try.ended // a post can still fail the try, so the next message must wait for it
	result = copied.try.result
	if err == nil && result.asksForRetry() { // the handler has called Nack, or a post has failed
		err = errors.New(result.reason)
	}
	if err != nil {
		c.reportFailure(copied, err)
	}
	o.retrying.Store(result.asksForRetry() && !givesWay)
	outage := copied.SessionEnded() || l.draining.Load() || o.outages.Load() != outages || c.sends.inOutage()
	return result, !postponed && !outage
}

// awaitTry waits until a try may start, and returns its session. It returns nil if the client must leave the
// message to a later delivery.
//
// A process that was frozen runs on before it has read the end of its session, and its successor may have finished
// the message. So awaitTry asks the gateway, unless it has just done so. A late response proves nothing, because it
// may have waited in a buffer during the freeze.
func (o *ordering) awaitTry(m *Message, due time.Time) *link {
	for patience := trustSessionFor; ; patience *= patienceGrowth {
		l := o.c.recv.awaitDue(m, due)
		if l == nil {
			return nil
		}
		if l != o.confirmed {
			o.confirmed, o.confirmedAt = l, l.began
		}
		if elapsed(o.confirmedAt) < trustSessionFor {
			return l
		}
		asked := time.Now()
		if l.roundTrip(o.closing) && elapsed(asked) < patience {
			o.confirmedAt = time.Now()
		}
	}
}

// roundTrip reports whether the gateway responds in this session. It asks for the client's own connection status,
// because a response to a heartbeat does not say which heartbeat it answers.
func (l *link) roundTrip(ctx context.Context) bool {
	self := &aetherv1.PrincipalRef{PrincipalId: cmp.Or(l.session.Address, l.c.opts.Identity.String())}
	request := func(id string) *aetherv1.UpstreamMessage {
		status := &aetherv1.ConnectionStatusRequest{RequestId: id, Principal: self}
		return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_ConnectionStatusRequest{ConnectionStatusRequest: status}}
	}
	_, _ = l.call(ctx, l.sendFrame, request, nil) // a rejection is a response too
	return l.ctx.Err() == nil && ctx.Err() == nil
}

// awaitDue waits until a time, and returns the session that holds the message. If that session ends or the receiver
// stops, it forgets the message and returns nil. A redelivery then joins the queue like a new message.
func (r *receiver) awaitDue(m *Message, due time.Time) *link {
	if wait := time.Until(due); wait > 0 {
		defer time.AfterFunc(wait, r.wakeWaiters).Stop()
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	// If the session has ended, wait for detach, which removes the later messages from the queue.
	for r.end == nil && m.link == r.link {
		if m.link.ctx.Err() == nil && !time.Now().Before(due) {
			return m.link
		}
		r.changed.Wait()
	}
	if !m.void { // otherwise the key may be its redelivery's
		r.own.forget(m.key)
	}
	return nil
}

// reportTries tells the session that holds a message why it waits for another try.
func (r *receiver) reportTries(m *Message, tries failedTries) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if m.link == r.link && r.acks.reportsTries {
		r.acks.tried(m.deliveries[0], tries.counted, tries.reason)
		r.link.kick()
	}
}

// announceRetry reports that the close interrupts a retry, so that the client's launch begins no cooldown.
func (r *receiver) announceRetry() {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.client.order.retrying.Load() && r.link != nil {
		r.acks.closing, r.acks.retrying = true, true
	}
}

// Following returns up to limit of the messages that wait behind this one, in their order. Each still gets its own turn,
// so only read their fields. The state of package agent uses it to prepare several writes at once.
func (m *Message) Following(limit int) (waiting []*Message) {
	if m.client == nil {
		return nil
	}
	r := m.client.recv
	r.mu.Lock()
	defer r.mu.Unlock()
	for next := r.queue.head; next != nil && len(waiting) < limit; next = next.next {
		waiting = append(waiting, next)
	}
	return waiting
}

// copyForTry returns the message as the gateway has delivered it, whatever an earlier try has changed.
func (r *receiver) copyForTry(m *Message, number int) *Message {
	r.mu.Lock()
	m.run = nil
	copied := *m
	r.mu.Unlock()
	copied.Payload, copied.Metadata = bytes.Clone(m.Payload), maps.Clone(m.Metadata)
	copied.try, copied.Attempt = &try{original: m, number: number, ended: make(chan struct{})}, number
	return &copied
}

// settleTry ends a try, once. It also settles the message, unless the result asks for a retry.
func (r *receiver) settleTry(t *try, s settlement) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if t.result.verdict == open {
		t.result, s.tries = s, t.number
		if !s.asksForRetry() {
			r.settleLocked(t.original, s)
		}
		close(t.ended)
	}
}
