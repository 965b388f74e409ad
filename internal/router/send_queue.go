package router

import (
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/acl/limits/quota"
	"github.com/aether-gateway/gateway/internal/router/dedup"
	"github.com/aether-gateway/gateway/internal/router/inspect"
	"github.com/aether-gateway/gateway/internal/router/outcome"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/telemetry/tracing"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// A send may have to wait for a precondition before it is numbered, such as a barrier record
// (delivery rule M2). It waits in the queue of its sender and address. Later sends to that address
// queue behind it, which keeps their order. The sender's receive loop and its other addresses do
// not wait.
//
// [partition.nextPrecondition] is asked when a send arrives, and whenever it reaches the head of
// its queue. To add a precondition, return it there. Then call [partition.satisfy] when it may
// hold, or [partition.failWaiting] when it never will. A whole queue fails after the publish
// timeout. A send that fails here is certainly not stored. One that leaves its queue has the rest of
// that timeout for its confirmation.

// Bounds on queued sends. A send beyond them fails with a retryable error. One larger send is
// accepted if its sender has none queued.
const (
	maxQueuedSends          = 8192    // per sender
	maxQueuedSenderBytes    = 8 << 20 // per sender
	maxQueuedPartitionBytes = 32 << 20
	queuedSendOverhead      = 512 // includes its names
	metadataOverhead        = 64  // per key
	pendingGrantOverhead    = 4096
	queueCheckInterval      = 250 * time.Millisecond
)

// precondition is something that sends wait for. The lock of its partition guards it. The zero
// value is ready, and one without queues holds no resources.
type precondition struct {
	queues map[*sendQueue]struct{} // whose first send waits for it
}

// draft is a send that is checked and stamped, but not numbered.
type draft struct {
	envelope  envelope.Envelope
	requestID string
	to        func([]byte)     // receives the receipt; nil: the sender's mailbox
	byClient  bool             // the client chose the message id
	retries   bool             // the log may have a message with that id
	silent    bool             // only a failure is answered
	id        dedup.Key        // if byClient
	digest    uint64           // if byClient
	span      *tracing.Span    // may be nil
	track     *outcome.Request // nil if it is not tracked, or once the outcome table owns the permit
	// grant is set while the send's grant awaits a lookup.
	grant *pendingGrant
	// poolLookups counts the lookups of pools that began before the send arrived.
	// [partition.poolPrecondition] sets the next two fields.
	poolLookups             uint64
	noConsumers, unattended bool
	// callsOnly reports that the pool's members take only calls.
	callsOnly bool
	// exceedsAddresses is set by [partition.addressPrecondition].
	exceedsAddresses bool
	order            sendOrder
	// dueMS is the time at which a send fails if it has been queued, and otherwise 0.
	dueMS int64
}

// size estimates the memory of a queued send.
func (d *draft) size() int {
	n := queuedSendOverhead + len(d.envelope.Payload)
	if d.grant != nil {
		n += pendingGrantOverhead
	}
	for k, v := range d.envelope.Metadata {
		n += metadataOverhead + len(k) + len(v)
	}
	return n
}

type queueKey struct {
	sender  *Sender
	address string
}

// sendQueue holds the waiting sends of one sender to one address, oldest first. The partition keeps
// no empty queue.
type sendQueue struct {
	key       queueKey
	sends     []draft
	blockedBy *precondition // of the first send
}

// sendQueues are the queues of a partition. Its lock guards them.
type sendQueues struct {
	byKey map[queueKey]*sendQueue
	bytes int
	// lastDueMS is the latest dueMS of the sends that have left a queue; 0 once that has passed.
	lastDueMS int64
}

// submit accepts a send or queues it. The lock is held.
func (p *partition) submit(s *Sender, d *draft) *wireerr.Error {
	if s.dropped.Load() {
		return errDropped()
	}
	if err := s.blocked(d.order); err != nil {
		return err
	}
	d.poolLookups = p.pools.lookups
	if len(p.queues.byKey) > 0 {
		if q := p.queues.byKey[queueKey{s, d.envelope.Topic}]; q != nil {
			return p.enqueue(q, d)
		}
	}
	if pre := p.nextPrecondition(s, d); pre != nil {
		q := &sendQueue{key: queueKey{s, d.envelope.Topic}}
		if err := p.enqueue(q, d); err != nil {
			return err
		}
		if p.queues.byKey == nil {
			p.queues.byKey = map[queueKey]*sendQueue{}
		}
		p.queues.byKey[q.key] = q
		q.wait(pre)
		return nil
	}
	return p.accept(s, d)
}

// nextPrecondition returns what a send must wait for, or nil. The lock is held.
func (p *partition) nextPrecondition(s *Sender, d *draft) *precondition {
	if d.grant != nil {
		if pre := d.grant.lookup.precondition(p); pre != nil {
			return pre
		}
	}
	if d.byClient {
		if pre := p.tailPrecondition(s); pre != nil {
			return pre
		}
		// Only the tail can show that the log still has the first message with this id.
		if !p.liveAllowed {
			if r := p.ids.Find(d.id, p.r.nowMS(), p.tailSeq); r != nil && r.Outcome == streams.Stored {
				d.retries = true
				return &p.tailUp
			}
		}
	}
	if address.IsPool(d.envelope.Topic) {
		return p.poolPrecondition(d)
	}
	return p.addressPrecondition(d)
}

// enqueue appends a send to a queue.
func (p *partition) enqueue(q *sendQueue, d *draft) *wireerr.Error {
	s, size := q.key.sender, d.size()
	sends, bytes := s.queuedSends.Load(), s.queuedBytes.Load()
	if sends >= maxQueuedSends || sends > 0 && bytes+int64(size) > maxQueuedSenderBytes || p.queues.bytes+size > maxQueuedPartitionBytes {
		return wireerr.New(wireerr.Unavailable, "the publish queue is full; the message is not stored").Because(streams.ErrFull)
	}
	s.queuedSends.Add(1)
	s.queuedBytes.Add(int64(size))
	p.queues.bytes += size
	s.unanswered.Add(1)
	queued := *d
	queued.dueMS = p.r.now().Add(p.r.opts.PublishTimeout).UnixMilli()
	queued.envelope.Payload = slices.Clone(d.envelope.Payload) // the caller reuses its buffer
	q.sends = append(q.sends, queued)
	return nil
}

func (q *sendQueue) wait(pre *precondition) {
	if pre.queues == nil {
		pre.queues = map[*sendQueue]struct{}{}
	}
	pre.queues[q] = struct{}{}
	q.blockedBy = pre
}

// leave detaches a queue from its precondition.
func (q *sendQueue) leave() {
	if q.blockedBy != nil {
		delete(q.blockedBy.queues, q)
		q.blockedBy = nil
	}
}

// pop removes the first send of a queue. The caller calls [Sender.finishSend] after it has accepted
// or failed the send.
func (p *partition) pop(q *sendQueue) draft {
	d := q.sends[0]
	q.sends[0] = draft{}
	q.sends = q.sends[1:]
	size := d.size()
	q.key.sender.queuedSends.Add(-1)
	q.key.sender.queuedBytes.Add(-int64(size))
	p.queues.bytes -= size
	return d
}

// satisfy continues the queues that wait for a precondition. The lock is held.
func (p *partition) satisfy(pre *precondition) {
	waiting := pre.queues
	pre.queues = nil
	for q := range waiting {
		q.blockedBy = nil
		p.advance(q)
	}
}

// advance accepts the sends of a queue until one must wait.
func (p *partition) advance(q *sendQueue) {
	s := q.key.sender
	for len(q.sends) > 0 {
		if pre := p.nextPrecondition(s, &q.sends[0]); pre != nil {
			q.wait(pre)
			return
		}
		d := p.pop(q)
		p.queues.lastDueMS = max(p.queues.lastDueMS, d.dueMS)
		err := s.blockedBehind(d.order)
		if err == nil {
			err = p.accept(s, &d)
		}
		if err != nil {
			s.failQueued(&d, err)
		}
		s.finishSend() // accept counts it again if it is still unanswered
		if err != nil && s.failsQueue(&d, err) {
			p.failQueue(q, err) // no later send may overtake it (delivery rule P4)
			return
		}
	}
	delete(p.queues.byKey, q.key)
}

// failsQueue reports whether the sends that are queued behind a rejected one must fail with it.
func (s *Sender) failsQueue(d *draft, err *wireerr.Error) bool {
	if quota.ShortageOf(err) != nil {
		return s.onResult != nil // a route keeps its order, but each send of a session gets its own answer
	}
	return err.Code == wireerr.Unavailable || d.order.sequence != 0 && throttles(err)
}

// failWaiting fails the queues that wait for a precondition. The lock is held.
func (p *partition) failWaiting(pre *precondition, err *wireerr.Error) {
	waiting := pre.queues
	pre.queues = nil
	for q := range waiting {
		q.blockedBy = nil
		p.failQueue(q, err)
	}
}

func (p *partition) failQueue(q *sendQueue, err *wireerr.Error) {
	q.leave()
	for len(q.sends) > 0 {
		d := p.pop(q)
		q.key.sender.failQueued(&d, err)
		q.key.sender.finishSend()
	}
	delete(p.queues.byKey, q.key)
}

func (s *Sender) failQueued(d *draft, err *wireerr.Error) {
	if d.retries && err.Code == wireerr.Unavailable {
		err = errUnconfirmed("the log cannot be read now")
	}
	d.span.End(string(err.Code))
	if err.Code == wireerr.QuotaExceeded {
		s.recordQueuedRejection(d, err)
	} else {
		s.r.stats.Failed.Add(1)
	}
	s.tracking.Release(d.track)
	a := d.receiptRef()
	s.fail(a, a.annotate(s.throttle(d.order, err)))
}

// recordQueuedRejection leaves the same traces as an error of [Sender.Send].
func (s *Sender) recordQueuedRejection(d *draft, err *wireerr.Error) {
	s.r.stats.Rejected.Add(1)
	if s.onDenied != nil {
		s.onDenied(d.envelope.Topic, err)
	}
	if d.byClient && s.onResult == nil {
		s.r.inspector.Record(inspect.Rejection{
			MessageID: d.envelope.MessageID, Source: s.source, Topic: d.envelope.Topic, Code: err.Code, Message: err.Message, At: s.r.now(),
		})
	}
}

func errDropped() *wireerr.Error {
	return wireerr.New(wireerr.Unavailable, "the session has ended; the message is not stored")
}

// failFollowers fails the queues behind sends that failed (delivery rule P4). The lock is held.
func (p *partition) failFollowers(items []pending) {
	if len(p.queues.byKey) == 0 {
		return
	}
	for i := range items {
		if q := p.queues.byKey[queueKey{items[i].sender, items[i].key.address}]; q != nil {
			p.failQueue(q, errNotStored())
		}
	}
}

// failOverdue fails the sends that were queued a publish timeout ago, in their queue or in the writer.
func (p *partition) failOverdue(now time.Time) {
	nowMS := now.UnixMilli()
	p.mu.Lock()
	for _, q := range p.queues.byKey {
		if q.sends[0].dueMS <= nowMS {
			p.failQueue(q, errNotStored())
		}
	}
	inWriter := p.queues.lastDueMS != 0
	if p.queues.lastDueMS <= nowMS {
		p.queues.lastDueMS = 0
	}
	p.mu.Unlock()
	if inWriter {
		p.writer.Expire(func(it *pending) bool { return it.dueMS != 0 && it.dueMS <= nowMS })
	}
}

// failQueues fails the queues of a sender, or all queues if s is nil. The lock is held.
func (p *partition) failQueues(s *Sender) {
	for _, q := range p.queues.byKey {
		if s == nil || q.key.sender == s {
			p.failQueue(q, errNotStored())
		}
	}
}

// tailWait is the precondition that the tail has read an envelope which was numbered after a
// session began (delivery rule M2). One barrier record serves all waiting senders.
type tailWait struct {
	precondition precondition
	upTo         uint64 // the awaited sequence number; 0: no sender waits
}

// tailPrecondition returns the precondition of a sender whose session the tail has not reached, or
// nil. The lock is held.
func (p *partition) tailPrecondition(s *Sender) *precondition {
	base := s.parts[p.id].base
	if p.tailSeq > base {
		return nil
	}
	if p.tailWait.upTo == 0 {
		// If nothing was numbered since the session began, the tail needs a barrier record. If the
		// writer rejects it, the router's clock tries once more.
		if p.seq == base {
			p.writeBarrier()
		}
		p.tailWait.upTo = max(p.seq, base+1)
	}
	return &p.tailWait.precondition
}

// checkTailWait continues the senders whose session the tail has reached. The lock is held.
func (p *partition) checkTailWait() {
	if p.tailWait.upTo != 0 && p.tailSeq >= p.tailWait.upTo {
		p.tailWait.upTo = 0
		p.satisfy(&p.tailWait.precondition)
	}
}

func (d *draft) receiptRef() receiptRef {
	return receiptRef{d.requestID, d.envelope.MessageID, d.envelope.Topic, d.to, d.order}
}
