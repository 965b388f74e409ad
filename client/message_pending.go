package client

import (
	"container/list"
	"context"
	"sync"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

const (
	// repeatFor is how long after its first write a send may be retried; the gateway remembers ids
	// for ten minutes (delivery rule P6).
	repeatFor = 9 * time.Minute
	// maxWrites bounds how often one send is written: if the connection broke each
	// time, the send may well be the reason.
	maxWrites = 8
)

// Pending is a send in flight. Safe for concurrent use.
type Pending struct {
	// MessageID is the message's id.
	MessageID string

	done     chan struct{}
	receipt  Receipt // these three are set before done is closed
	err      error
	isRepeat bool // an earlier send has used the message id, and not an earlier copy of this one
}

// Done is closed when the outcome is known.
func (p *Pending) Done() <-chan struct{} { return p.done }

// Wait returns the outcome, as [Client.Send] does. The ctx limits only the wait: if it
// ends, the error has CodeGaveUp and the send stays in flight.
func (p *Pending) Wait(ctx context.Context) (Receipt, error) {
	select {
	case <-p.done: // much cheaper than the select below
		return p.receipt, p.err
	default:
	}
	select {
	case <-p.done:
	case <-ctx.Done():
		select {
		case <-p.done:
		default:
			return Receipt{}, gaveUp("the send is still in flight", ctx.Err())
		}
	}
	return p.receipt, p.err
}

// outgoing is a send from the call until its outcome. Only the writer changes the
// frame, under sendQueue.mu.
type outgoing struct {
	sendMemory
	frame       *aetherv1.UpstreamMessage
	msg         *aetherv1.SendMessage
	requestID   string
	size        int
	post        bool
	failFast    bool // throttling fails it
	waitsForLog bool // it waits out an outage of the log
	called      time.Time
	awaitReply  bool      // it is a Request
	deadline    time.Time // of the caller's context; zero if it has none
	pending     *Pending

	batch          *postBatch // counts a post
	needsNoReceipt bool       // it is a post that neither outlasts throttling nor can fail a handler

	// Guarded by sendQueue.mu.
	prev, next  *outgoing
	sequence    uint64
	queued      bool
	inFlight    bool // written in this session, and not answered
	writes      int  // copies that the gateway may have stored
	firstWrite  time.Time
	throttle    *throttle // holds it for a retry; nil if none does
	heldSince   time.Time
	outageSince time.Time     // when an outage first delayed it
	watch       *contextWatch // nil if no context can end it
}

// sendQueue holds the sends without an outcome, in the order of the calls. The writer takes them
// one by one. A written send stays until it is answered, and a new session starts again at the
// oldest. Safe for concurrent use.
//
// It is bounded by messages and bytes: callers wait for room, in arrival order.
type sendQueue struct {
	maxCount, maxBytes int
	notices            *notices

	mu         sync.Mutex
	head, tail *outgoing
	unwritten  *outgoing // the first not yet written in this session
	requests   map[string]*outgoing
	count      int
	bytes      int
	waiting    list.List // of *turn
	arrivals   uint64    // counts the turns
	overflow   overflow
	link       *link  // nil between sessions
	closed     *Error // it accepts no more sends
	emptied    chan struct{}
	lastWatch  *contextWatch // of the newest send that has one, while it has sends

	sequence  uint64               // of the newest send
	throttles map[string]*throttle // by address
	credited  []*throttle          // may write in this tick
	ticker    *time.Timer          // nil while no tick is due
}

type turn struct {
	o       *outgoing
	arrival uint64
	ready   chan struct{}
	err     *Error
}

func newSendQueue(c *Client) *sendQueue {
	return &sendQueue{
		maxCount: c.opts.MaxPending, maxBytes: c.opts.PendingBytes, notices: c.notices,
		requests: make(map[string]*outgoing), throttles: make(map[string]*throttle),
	}
}

// add takes a send, waiting for room.
func (q *sendQueue) add(ctx context.Context, o *outgoing) error {
	if err := ctx.Err(); err != nil {
		return notSent(o, err)
	}
	q.mu.Lock()
	if q.closed != nil {
		defer q.mu.Unlock()
		return q.closed.of(o)
	}
	if q.waiting.Len() == 0 && q.overflow.posts.Len() == 0 && q.fits(o) {
		q.append(o)
		q.watch(ctx, o)
		q.mu.Unlock()
		return nil
	}
	q.arrivals++
	t := &turn{o: o, arrival: q.arrivals, ready: make(chan struct{})}
	place := q.waiting.PushBack(t)
	if o.post {
		q.bufferPosts(time.Now())
	}
	q.mu.Unlock()
	select {
	case <-t.ready:
	case <-ctx.Done():
	}
	q.mu.Lock()
	defer q.mu.Unlock()
	select {
	case <-t.ready:
	default:
		q.waiting.Remove(place)
		q.admit() // a smaller one behind it may fit
		return notSent(o, ctx.Err())
	}
	if t.err != nil {
		return t.err
	}
	q.watch(ctx, o)
	return nil
}

// fits reports whether a send has room. One always has when no other is in flight.
func (q *sendQueue) fits(o *outgoing) bool {
	return q.count == 0 || q.count < q.maxCount && q.bytes+o.size <= q.maxBytes
}

func (q *sendQueue) append(o *outgoing) {
	q.sequence++
	o.queued, o.sequence = true, q.sequence
	o.prev = q.tail
	if q.tail == nil {
		q.head = o
	} else {
		q.tail.next = o
	}
	q.tail = o
	if q.unwritten == nil {
		q.unwritten = o
	}
	q.count++
	q.bytes += o.size
	q.requests[o.requestID] = o
	if q.link != nil {
		q.link.kick()
	}
}

// admit admits waiting callers and buffered posts in the order of their arrival, while there is room.
func (q *sendQueue) admit() {
	for {
		place, buffered := q.firstInLine()
		if place == nil {
			return
		}
		t := place.Value.(*turn)
		if !q.fits(t.o) {
			return
		}
		q.append(t.o)
		if buffered {
			q.overflow.remove(place)
		} else {
			q.waiting.Remove(place)
			close(t.ready)
		}
	}
}

// end takes a send out of the queue with its outcome.
func (q *sendQueue) end(o *outgoing, r Receipt, err *Error) {
	if !o.queued {
		return
	}
	o.queued = false
	if q.unwritten == o {
		q.unwritten = o.next
	}
	if o.prev == nil {
		q.head = o.next
	} else {
		o.prev.next = o.next
	}
	if o.next == nil {
		q.tail = o.prev
	} else {
		o.next.prev = o.prev
	}
	o.prev, o.next = nil, nil
	if o.throttle != nil {
		o.throttle.remove(o)
	}
	delete(q.requests, o.requestID)
	q.count--
	q.bytes -= o.size
	if o.watch != nil {
		q.unwatch(o.watch)
	}
	o.pending.receipt = r
	if err != nil {
		o.pending.err = err
		if o.post {
			q.postFailed(o, err)
		}
	}
	o.endPost()
	close(o.pending.done)
	q.admit()
	if q.count == 0 && q.emptied != nil {
		close(q.emptied)
		q.emptied = nil
	}
}

// postFailed reports the failure of a post to the program, and to the work that has made it.
func (q *sendQueue) postFailed(o *outgoing, err *Error) {
	q.notices.put(Refused{Err: err})
	o.batch.fail(err)
}

// endPost ends the waits for a post. It ignores any other send.
func (o *outgoing) endPost() {
	if o.post {
		o.batch.remove()
	}
}

// attach begins a session, which writes all unanswered sends again, in order.
func (q *sendQueue) attach(l *link) {
	l.c.requests.attach()
	q.mu.Lock()
	defer q.mu.Unlock()
	q.link = l
	for o := q.head; o != nil; {
		next := o.next
		if o.writes > 0 && (o.writes >= maxWrites || elapsed(o.firstWrite) > repeatFor) {
			q.end(o, Receipt{}, unknownOutcome(o, "the connection broke before the response, and a retry is not safe", nil))
		}
		o = next
	}
	q.unwritten = q.head
}

func (q *sendQueue) detach(l *link) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.link == l {
		q.link = nil
		q.forgetThrottles()
	}
}

// next returns the frame that is to be written now, or nil.
func (q *sendQueue) next(l *link) *outgoing {
	if frame := l.c.requests.registrations(); frame != nil {
		return &outgoing{frame: frame}
	}
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.link != l {
		return nil
	}
	o, resumes := q.nextRetry()
	if o == nil {
		if o = q.nextUnwritten(); o == nil {
			return nil
		}
	}
	m := o.msg
	m.RequestId, m.AwaitReply, m.Sequence, m.ResumesFrom = o.requestID, o.awaitReply, 0, resumes
	if !o.failFast {
		m.Sequence = o.sequence
	} else if o.needsNoReceipt {
		m.RequestId = ""
	}
	o.users.Add(1)
	o.inFlight = true
	o.writes++
	if o.writes == 1 {
		o.firstWrite = time.Now()
	}
	return o
}

// nextUnwritten returns the oldest unwritten send that no throttle holds back.
func (q *sendQueue) nextUnwritten() *outgoing {
	for o := q.unwritten; o != nil; o = q.unwritten {
		q.unwritten = o.next
		t := q.throttles[o.msg.GetTargetTopic()]
		if t == nil || o.failFast {
			return o
		}
		if !t.announce && len(t.held) == 0 && t.credit > 0 {
			t.credit--
			return o
		}
		t.hold(o)
	}
	return nil
}

// written ends the writer's use of a send, and completes one that gets no response.
func (q *sendQueue) written(o *outgoing) {
	defer o.release()
	if o.msg == nil || o.msg.GetRequestId() != "" {
		return
	}
	q.mu.Lock()
	defer q.mu.Unlock()
	q.end(o, Receipt{MessageID: o.msg.GetMessageId(), To: o.msg.GetTargetTopic()}, nil)
}

// stored hands a receipt to its send.
func (q *sendQueue) stored(r *aetherv1.SendReceipt) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if o := q.requests[r.GetRequestId()]; o != nil {
		if t := q.throttles[o.msg.GetTargetTopic()]; t != nil {
			t.outage = nil
		}
		o.pending.isRepeat = r.GetDuplicate() && o.writes == 1
		var lost *Error
		if r.GetNoConsumers() && r.GetStatus() == aetherv1.SendReceipt_STATUS_STORED {
			lost = refused(CodeNotFound, "the pool %s has no worker and is not durable; connect a worker first", o.msg.GetTargetTopic()).at(o.msg)
			lost.Details = map[string]string{"reason": "no_consumers"}
		}
		q.end(o, Receipt{
			MessageID: o.msg.GetMessageId(), To: o.msg.GetTargetTopic(), Duplicate: r.GetDuplicate(),
			Outcome: receiptOutcome(r.GetStatus()), Reason: r.GetReason(), Acked: int(r.GetAcked()), Eligible: int(r.GetEligible()),
			NoConsumers: r.GetNoConsumers(), CallsOnly: r.GetCallsOnly(), Dropped: r.GetDropped(),
		}, lost)
		o.release()
	}
}

// refuse passes a rejection to its send. It reports false if no such send is pending.
func (q *sendQueue) refuse(id string, e *Error) bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	o := q.requests[id]
	if id == "" || o == nil {
		return false
	}
	if !q.throttled(o, e) {
		e.idempotent = true
		e.notStored = e.notStored && o.writes <= 1 // an earlier copy may be stored
		q.end(o, Receipt{}, e.of(o))
	}
	return true
}

// giveUp ends a send whose context has ended. The lock is held.
func (q *sendQueue) giveUp(o *outgoing, cause error) {
	if o.throttle != nil {
		q.end(o, Receipt{}, throttleError(o, cause))
		return
	}
	if o.writes == 0 {
		q.end(o, Receipt{}, notSent(o, cause))
		return
	}
	q.end(o, Receipt{}, unknownOutcome(o, "no response yet: "+cause.Error(), cause))
}

// close rejects new sends; the first reason counts. The channel is closed when no send is in
// flight.
func (q *sendQueue) close(reason *Error) <-chan struct{} {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.closed == nil {
		told := *reason
		told.notStored = true
		q.closed = &told
	}
	for e := q.waiting.Front(); e != nil; e = q.waiting.Front() {
		t := q.waiting.Remove(e).(*turn)
		t.err = q.closed.of(t.o)
		close(t.ready)
	}
	if q.count == 0 {
		empty := make(chan struct{})
		close(empty)
		return empty
	}
	if q.emptied == nil {
		q.emptied = make(chan struct{})
	}
	return q.emptied
}

// abort ends every send, because there will be no further session.
func (q *sendQueue) abort(reason *Error) {
	q.close(reason)
	q.mu.Lock()
	defer q.mu.Unlock()
	for q.head != nil {
		o := q.head
		err := notSent(o, reason)
		if o.writes > 0 {
			err = unknownOutcome(o, "the connection ended before the response: "+reason.Error(), reason)
		}
		q.end(o, Receipt{}, err)
	}
}

// elapsed is the larger of the monotonic and the wall-clock time since then. The monotonic clock
// stops while the machine sleeps, but the gateway's clock does not.
func elapsed(since time.Time) time.Duration {
	now := time.Now()
	return max(now.Sub(since), now.Round(0).Sub(since.Round(0)))
}

// of is a copy of the error that names the send.
func (e *Error) of(o *outgoing) *Error {
	c := *e
	return c.at(o.msg)
}

func notSent(o *outgoing, cause error) *Error {
	e := &Error{Code: CodeNotSent, Message: "not sent: " + cause.Error(), Retryable: true, notStored: true, cause: cause}
	return e.at(o.msg)
}

func unknownOutcome(o *outgoing, why string, cause error) *Error {
	e := &Error{Code: CodeUnknownOutcome, Message: "may have been stored: " + why, Retryable: true, cause: cause}
	e.idempotent = elapsed(o.firstWrite) <= repeatFor
	return e.at(o.msg)
}
