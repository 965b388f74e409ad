package client

import (
	"cmp"
	"context"
	"errors"
	"strings"
	"sync"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// receiver holds the received messages until they are processed, recognises duplicates and keeps
// the acks of the current session. Safe for concurrent use.
//
// The gateway bounds the messages that need an ack at MaxUnacked; the client disconnects from a
// gateway that exceeds twice that. A full buffer of shared messages drops the oldest, and nacks it
// if it is tracked.
type receiver struct {
	client *Client
	keyed  bool // several handlers: one at a time per sender
	batch  int  // acknowledgements that travel at once

	mu      sync.Mutex
	arrived sync.Cond // a message may be ready, or the end
	changed sync.Cond // a backoff or a session has ended, or the end
	queue   messageList
	turns   turns
	shared  int    // shared messages in queue and turns
	lost    uint64 // of those, dropped since one was taken
	busy    map[string]struct{}
	undone  map[messageKey]*Message // void messages whose handlers still run; a redelivery waits for them
	own     window                  // detects redeliveries
	others  window
	link    *link // nil between sessions
	acks    ackLog
	end     error // no more is handed out

	interrupted bool // Close has cut the handlers off
	takers      int  // calls of take that wait for a message
	handling    int  // handlers that are running
	prefetch    prefetcher
	nacks       nackLog

	// An ack is valid only in its delivery's session, so a later one must wait for the redelivery.
	unsentAcks map[messageKey]struct{} // at most MaxUnacked
	attachedAt time.Time
}

func newReceiver(c *Client) *receiver {
	r := &receiver{
		client: c,
		keyed:  c.opts.Handler != nil && c.opts.Concurrency > 1 && !c.opts.Unordered,
		batch:  min(max(c.opts.MaxUnacked/4, 1), ackBatch),
		busy:   make(map[string]struct{}),
		undone: make(map[messageKey]*Message),
		own:    newWindow(c.opts.DedupeWindow),
		others: newWindow(c.opts.DedupeWindow),
		nacks:  nackLog{limit: c.opts.MaxUnacked},

		unsentAcks: make(map[messageKey]struct{}),
	}
	r.arrived.L, r.changed.L = &r.mu, &r.mu
	return r
}

func (r *receiver) window(m *Message) *window {
	if m.shared() {
		return &r.others
	}
	return &r.own
}

// attach begins a session, whose delivery ids start again at 1.
func (r *receiver) attach(l *link) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.link, r.acks, r.attachedAt = l, ackLog{reportsTries: l.supports(extensionTries)}, time.Now()
	r.prefetch.enabled = r.client.opts.Identity.kind == kindTask
}

// detach ends a session. It forgets the queued messages that need an ack, because the gateway
// redelivers them. It remembers those in a running handler, to recognise their redelivery.
func (r *receiver) detach(l *link) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.link == l {
		if time.Since(r.attachedAt) >= redeliveryWait {
			clear(r.unsentAcks)
		}
		r.link, r.acks = nil, ackLog{}
		r.prefetch = prefetcher{started: r.prefetch.started}
		r.nacks.sessionEnded()
	}
	for m := r.queue.head; m != nil; {
		next := m.next
		if !m.shared() {
			r.queue.remove(m)
			if m.ID != "" {
				r.own.forget(m.key)
			}
		}
		m = next
	}
	r.changed.Broadcast()
}

// put queues a received message. It does not block.
func (r *receiver) put(l *link, in *aetherv1.IncomingMessage) error {
	m, id := newMessage(r.client, in), in.GetDeliveryId()
	m.session = l
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.link != l {
		return nil
	}
	if m.tracked {
		if !r.acks.received(id, m.voted) {
			return broken("the gateway sent delivery id %d after %d", id, r.acks.last)
		}
		if r.acks.open > 2*r.client.opts.MaxUnacked+ackBatch {
			return broken("the gateway sent %d messages beyond max_unacked %d", r.acks.open, r.client.opts.MaxUnacked)
		}
		m.link, m.deliveries = l, append(m.first[:0], id)
		m.job = r.prefetch.enabled && strings.HasPrefix(m.Topic, "tb::")
	}
	if m.ID != "" && r.repeated(l, m, id) {
		return nil
	}
	if r.claimed(m, id) {
		return nil
	}
	if s, lost := r.nacks.lost(m); lost {
		r.settleLocked(m, s)
		return nil
	}
	if m.job && r.end != nil {
		r.settleLocked(m, settlement{verdict: released})
		return nil
	}
	if m.job {
		r.jobQueued(m)
	}
	if m.shared() {
		r.dropOldest()
		r.shared++
		if r.turns.hold(m, r.client.filters.fair(m.Topic)) {
			return nil
		}
	}
	r.queue.push(m)
	r.arrived.Signal()
	return nil
}

func (r *receiver) wakeWaiters() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.changed.Broadcast()
}

// repeated reports whether the message is a duplicate, and records its new delivery id. A finished
// message is acknowledged again; one in a running handler is acknowledged when that returns.
func (r *receiver) repeated(l *link, m *Message, id uint64) bool {
	w := r.window(m)
	first, v := w.find(m.key)
	switch {
	case v != open:
		delete(r.unsentAcks, m.key)
		r.endOne(m, id, settlement{verdict: v, reason: "seen before"})
	case first == nil:
		w.begin(m.key, m)
		if m.shared() {
			w.finish(m.key, acked)
		}
		return false
	case !m.shared():
		if first.link != l {
			first.link, first.deliveries = l, nil
		}
		first.deliveries = append(first.deliveries, id)
		if first.started {
			r.prefetch.running++
			r.adapt()
		}
	}
	return true
}

// claimed reports whether the message is an answer to a Request, which is then
// done here.
func (r *receiver) claimed(m *Message, id uint64) bool {
	if !r.client.requests.claim(m) {
		return false
	}
	m.verdict = acked
	if m.ID != "" {
		r.window(m).finish(m.key, acked)
	}
	r.endOne(m, id, settlement{verdict: acked})
	return true
}

// dropOldest makes room for a shared message. If fair queuing holds most of them, it drops from the
// sender that has the most.
func (r *receiver) dropOldest() {
	if r.shared < r.client.opts.SharedBuffer {
		return
	}
	m := r.queue.head
	if 2*r.turns.held >= r.shared {
		m = r.turns.shed()
	} else {
		for !m.shared() {
			m = m.next
		}
		r.remove(m)
	}
	r.shared--
	r.lost++
	r.endAll(m, settlement{verdict: dropped, reason: "the receiver is behind"})
}

// remove takes a message out of the queue, and lets its sender's next one in.
func (r *receiver) remove(m *Message) {
	r.queue.remove(m)
	if next := r.turns.after(m); next != nil {
		r.queue.push(next)
		r.arrived.Signal()
	}
}

// take waits for the next message whose sender is not being served.
func (r *receiver) take(ctx context.Context) (*Message, error) {
	if ctx.Done() != nil {
		defer context.AfterFunc(ctx, func() {
			r.mu.Lock()
			defer r.mu.Unlock()
			r.arrived.Broadcast()
		})()
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	defer r.adapt()
	for {
		if r.end != nil {
			return nil, r.end
		}
		if err := ctx.Err(); err != nil {
			r.arrived.Signal() // the signal may have been meant for another
			if errors.Is(err, context.DeadlineExceeded) {
				r.prefetch.polledAt = time.Now()
			}
			return nil, gaveUp("no message", err)
		}
		if m := r.ready(); m != nil {
			r.remove(m)
			if m.shared() {
				r.shared--
				if r.lost > 0 {
					r.client.notices.put(Gap{Reason: "local", Dropped: r.lost})
					r.lost = 0
				}
			}
			if r.keyed {
				r.busy[m.Source] = struct{}{}
			}
			if r.client.opts.Handler != nil {
				r.handling++
				m.handling = true
			}
			if m.job {
				r.jobStarted(m)
			}
			return m, nil
		}
		r.takers++
		r.adapt()
		r.arrived.Wait()
		r.takers--
	}
}

func (r *receiver) ready() *Message {
	for m := r.queue.head; m != nil; m = m.next {
		if _, taken := r.busy[m.Source]; !taken && r.undone[m.key] == nil {
			return m
		}
	}
	return nil
}

// done ends the run of a handler. It settles the message, unless s is open, and
// frees the message's sender for the next handler.
func (r *receiver) done(m *Message, s settlement) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.handling--
	m.handling = false
	if r.undone[m.key] == m {
		delete(r.undone, m.key)
		r.arrived.Signal()
	}
	if s.verdict != open {
		r.settleLocked(m, s)
	}
	if r.keyed {
		delete(r.busy, m.Source)
		r.arrived.Signal()
	}
	r.adapt()
}

// settle ends a delivery, once.
func (r *receiver) settle(m *Message, s settlement) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.settleLocked(m, s)
}

func (r *receiver) settleLocked(m *Message, s settlement) {
	if m.verdict != open || !m.tracked || r.interrupted && s.verdict == requeued {
		return
	}
	m.verdict = s.verdict
	if m.started {
		r.jobSettled(m)
	}
	if m.void {
		return
	}
	if m.ID != "" {
		r.window(m).finish(m.key, s.verdict)
		if s.verdict == requeued && !m.shared() {
			r.nacks.add(m, s, m.link != r.link)
		}
	}
	r.endAll(m, s)
}

// endAll ends the deliveries of a message that the current session has made.
func (r *receiver) endAll(m *Message, s settlement) {
	if m.link != r.link {
		if s.verdict == acked && !m.shared() && len(r.unsentAcks) < r.client.opts.MaxUnacked {
			r.unsentAcks[m.key] = struct{}{}
		}
		return
	}
	for _, id := range m.deliveries {
		r.endOne(m, id, s)
	}
}

// endOne ends one delivery id of the current session.
func (r *receiver) endOne(m *Message, id uint64, s settlement) {
	if id == 0 || r.link == nil {
		return
	}
	wake := r.acks.settle(id, s, r.batch, time.Now())
	if !r.acks.urgent && r.acks.fresh > 0 && r.gatewayWaitsFor(m) {
		r.acks.urgent, wake = true, true
	}
	if wake {
		r.link.kick()
	}
}

// gatewayWaitsFor reports whether the gateway may send nothing more until it has
// the acknowledgement of m. It delivers a suspect alone, as a redelivery, and it
// assigns jobs only up to the prefetch.
func (r *receiver) gatewayWaitsFor(m *Message) bool {
	if m.shared() {
		return false
	}
	alone := r.acks.open == 0 && r.acks.fresh == 1 && (m.Redelivered || r.prefetch.enabled)
	return alone || m.job && r.acks.fresh >= r.prefetch.depth/4
}

// flush returns the acknowledgement frames that are due, and the time after
// which the writer must call it again; 0 is never.
func (r *receiver) flush(l *link, force bool) ([]*aetherv1.DeliveryAck, time.Duration) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.link != l {
		return nil, 0
	}
	now := time.Now()
	check := r.checkUnstarted(now)
	due, wait := r.acks.due(r.batch, now)
	var frames []*aetherv1.DeliveryAck
	if due || force && r.acks.fresh > 0 {
		frames = r.acks.flush()
	} else if wait > 0 { // the delayed acknowledgements will carry the prefetch
		return nil, min(wait, cmp.Or(check, wait))
	}
	if want := r.wantedPrefetch(); r.prefetch.enabled && want != r.prefetch.sent {
		if len(frames) == 0 {
			frames = append(frames, &aetherv1.DeliveryAck{})
		}
		// It goes first, so that the gateway does not refill the slots that these frames free.
		frames[0].Prefetch, r.prefetch.sent = want.proto(), want
	}
	return frames, check
}

// awaitUnsentAcks waits for the redeliveries that the unsent acks need. It reports whether all came.
func (r *receiver) awaitUnsentAcks(ctx context.Context) bool {
	ctx, cancel := context.WithTimeout(ctx, reconnectWait)
	defer cancel()
	for {
		r.mu.Lock()
		sent, overdue := len(r.unsentAcks) == 0, r.link != nil && time.Since(r.attachedAt) >= redeliveryWait
		r.mu.Unlock()
		if sent || overdue {
			return sent
		}
		select {
		case <-time.After(redeliveryWait / 100):
		case <-r.client.done:
			return false
		case <-ctx.Done():
			return false
		}
	}
}

// stop hands nothing out any more, and releases the unstarted jobs; the first
// reason counts.
func (r *receiver) stop(reason error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.end == nil {
		r.end = reason
	}
	r.client.order.stop()
	r.releaseUnstarted()
	r.adapt()
	r.arrived.Broadcast()
	r.changed.Broadcast()
}

// messageList is a queue of messages; one is in at most one list.
type messageList struct{ head, tail *Message }

func (q *messageList) push(m *Message) {
	m.prev, m.next = q.tail, nil
	if q.tail == nil {
		q.head = m
	} else {
		q.tail.next = m
	}
	q.tail = m
}

func (q *messageList) remove(m *Message) {
	if m.prev == nil {
		q.head = m.next
	} else {
		m.prev.next = m.next
	}
	if m.next == nil {
		q.tail = m.prev
	} else {
		m.next.prev = m.prev
	}
	m.prev, m.next = nil, nil
}
