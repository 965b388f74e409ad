// Package outcome decides the outcome of tracked sends, FIRST and ALL (delivery rule R1).
//
// The gateway that accepts a send is its origin, and keeps it in its [Table]. Every gateway whose
// tail reads the message reports to the origin how many receivers it has, and later their acks
// and nacks. The origin combines the reports, and notifies the sender once, after the log has
// confirmed the message.
package outcome

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/base/fifo"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/router/delivery/tracker"
	"github.com/aether-gateway/gateway/internal/router/topology"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	// maxSends bounds the open tracked sends of a gateway, and separately its tallies.
	maxSends = 1 << 17
	// maxOrphans bounds the sends of one sender that outlive its session. They wait for retries.
	maxOrphans = DefaultMaxInFlight
	// maxConcluded bounds the outcomes that are kept for retries. The oldest is evicted.
	maxConcluded = 1 << 14
	// maxWaiters bounds the retries that wait for one send.
	maxWaiters = 64
	// sweepInterval is how often the table checks for dead gateways while sends are open.
	sweepInterval = 250 * time.Millisecond

	reasonGatewayLost = "gateway_lost"
	reasonLeft        = "subscriber_left"
	reasonOverload    = "gateway_overloaded"
)

// Waiter receives the result of one send or retry. The table calls one method, at most once,
// without holding its lock.
type Waiter interface {
	// Conclude passes the outcome. duplicate reports that the waiter is a retry.
	Conclude(o tracker.Outcome, duplicate bool)
	// Settle answers a retry whose original has no outcome, because it was not stored or not tracked.
	Settle(streams.Outcome)
}

// Gateways is the part of presence that the table uses.
type Gateways interface {
	Self() presence.Instance
	Instances() (list []presence.Instance, certain bool)
}

// Options configure a [Table].
type Options struct {
	// Origin is this gateway's origin in envelopes.
	Origin uint64
	// Gateways is nil for a gateway without peers.
	Gateways Gateways
	// InstanceOf returns the instance id of the gateway with an origin.
	InstanceOf func(origin uint64) string
	Limits     Limits
	Topics     *topology.Table // may be nil
	Now        func() time.Time
	// HideErrors is the setting tasks.hide_errors; see [Table.HidesErrors].
	HideErrors bool
	// Spawn runs a function in the background. It reports false during shutdown.
	Spawn func(func(context.Context)) bool
}

// Key identifies a tracked send at its origin.
type Key struct {
	Partition int
	Seq       uint64
}

// trackedSend is a send whose sender has no outcome yet.
type trackedSend struct {
	key      Key
	ref      tracker.Ref
	mode     tracker.Mode
	kind     address.Mode
	source   string
	clientID bool // the sender chose the message id, so it may retry
	kept     bool // a pool keeps the job, even if it has no worker now
	orphan   bool
	waiters  []waiter
	stored   bool
	outcome  *tracker.Outcome // nil until it is decided

	tailed  bool                    // the origin's tail has read the message
	votes   map[string]tracker.Vote // by participating gateway; nil until those are fixed
	reports map[string]report       // by gateway
}

type waiter struct {
	Waiter
	session   *Session
	topic     string
	duplicate bool
}

// conclusion is an outcome that [Table.Run] has yet to pass on.
type conclusion struct {
	waiter
	outcome tracker.Outcome
}

// Table holds a gateway's tracked sends, and its tallies for the sends of all gateways. It is safe
// for concurrent use. Its lock is a leaf: callers may hold partition, pool and mailbox locks.
type Table struct {
	o      Options
	self   string
	wake   chan struct{} // capacity 1
	remote atomic.Int32  // retries that wait for another gateway

	mu           sync.Mutex
	open         *tracker.Tracker[*trackedSend]
	sends        map[Key]*trackedSend
	participants map[string]tracker.Member // by instance id
	unfixed      map[*trackedSend]struct{} // their participants wait for a certain list of gateways
	conclusions  []conclusion
	wakeMS       int64          // when Run wakes next; 0: only on a signal
	orphans      map[string]int // by sender
	concluded    fifo.Map[Key, tracker.Outcome]
	tallies      *tracker.Tracker[sendRef]
	peers        Peers              // nil until Connect
	outboxes     map[uint64]*outbox // by origin
}

// New returns an empty table. The caller starts [Table.Run].
func New(o Options) *Table {
	o.Limits = o.Limits.withDefaults()
	t := &Table{
		o: o, wake: make(chan struct{}, 1), sends: map[Key]*trackedSend{}, participants: map[string]tracker.Member{},
		unfixed: map[*trackedSend]struct{}{}, orphans: map[string]int{}, concluded: fifo.New[Key, tracker.Outcome](maxConcluded),
		outboxes: map[uint64]*outbox{},
	}
	if o.Gateways != nil {
		t.self = o.Gateways.Self().ID
	}
	t.open = tracker.New(maxSends, t.onDecided)
	t.tallies = tracker.New(maxSends, t.onTallied)
	return t
}

func (t *Table) nowMS() int64 { return t.o.Now().UnixMilli() }

// Len returns the number of tracked sends without an outcome.
func (t *Table) Len() int {
	t.mu.Lock()
	defer t.mu.Unlock()
	return len(t.sends)
}

// Begin opens a send that has its sequence number, and records the request in its envelope. On
// success the table owns the request's permit. The caller then calls [Table.Confirm] or
// [Table.Abandon].
func (t *Table) Begin(partition int, e *envelope.Envelope, s *Session, req *Request, w Waiter) *wireerr.Error {
	e.Tracking, e.UntilMS = req.wireMode(), t.nowMS()+req.timeout.Milliseconds()
	send := &trackedSend{
		key: Key{partition, e.Seq}, mode: req.mode, kind: req.kind, source: e.Source, clientID: !e.Drawn,
		kept:    req.kind == address.Workers && !e.NoConsumers,
		waiters: []waiter{{Waiter: w, session: s, topic: e.Topic}},
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	var ok bool
	send.ref, ok = t.open.Register(send, send.mode, e.UntilMS)
	if !ok {
		return wireerr.New(wireerr.RateLimited, "%d tracked sends of this gateway have no outcome yet", maxSends)
	}
	t.sends[send.key] = send
	s.waitFor(send)
	t.arm()
	return nil
}

// Abandon drops a send that the log did not take. The caller answers its sender.
func (t *Table) Abandon(key Key) { t.abandon(key) }

// abandon returns the retries that waited for the send.
func (t *Table) abandon(key Key) (retries []waiter) {
	t.mu.Lock()
	defer t.mu.Unlock()
	send := t.sends[key]
	if send == nil {
		return nil
	}
	t.open.Cancel(send.ref)
	t.remove(send)
	for _, w := range send.waiters {
		delete(w.session.sends, send)
		w.session.release(w.topic)
		w.session.answered()
		if w.duplicate {
			retries = append(retries, w)
		}
	}
	return retries
}

// Confirm records the log's outcome of a send. If the send failed, the caller answers its sender
// and the table answers its retries.
func (t *Table) Confirm(key Key, outcome streams.Outcome) {
	if outcome != streams.Stored {
		for _, w := range t.abandon(key) {
			w.Settle(outcome)
		}
		return
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	if send := t.sends[key]; send != nil {
		send.stored = true
		t.conclude(send)
	}
}

// Join makes a retry wait for the outcome of its original. known is false if the table has no
// such send. If Join succeeds, the table owns the retry's permit.
func (t *Table) Join(key Key, s *Session, topic string, w Waiter) (known bool, _ *wireerr.Error) {
	retry := waiter{Waiter: w, session: s, topic: topic, duplicate: true}
	t.mu.Lock()
	defer t.mu.Unlock()
	if o, concluded := t.concluded.Get(key); concluded {
		s.expect()
		t.queue(retry, o)
		return true, nil
	}
	send := t.sends[key]
	if send == nil {
		return false, nil
	}
	if len(send.waiters) >= maxWaiters {
		return true, wireerr.New(wireerr.RateLimited, "too many retries of one message_id are waiting for its outcome")
	}
	t.clearOrphan(send)
	send.waiters = append(send.waiters, retry)
	s.waitFor(send)
	return true, nil
}

// The table's lock is held in all methods from here to Run.

func (t *Table) clearOrphan(send *trackedSend) {
	if !send.orphan {
		return
	}
	send.orphan = false
	t.orphans[send.source]--
	if t.orphans[send.source] <= 0 {
		delete(t.orphans, send.source)
	}
}

func (t *Table) remove(send *trackedSend) {
	delete(t.sends, send.key)
	delete(t.unfixed, send)
	t.clearOrphan(send)
}

// onDecided is the tracker's callback. It replaces the counts of gateways by those of receivers.
func (t *Table) onDecided(send *trackedSend, o tracker.Outcome) {
	o.Acked, o.Eligible = 0, 0
	for _, rep := range send.reports {
		o.Acked += rep.acked
		o.Eligible += rep.eligible
	}
	if send.kind == address.Exclusive {
		o.Eligible = 1
	}
	// Every participant has reported, and none has a receiver.
	if o.Eligible == 0 && send.votes != nil && o.State != tracker.TimedOut && len(send.reports) >= len(send.votes) {
		o.State, o.Reason = tracker.Nacked, tracker.NoEligible
	}
	if o.State == tracker.Acked {
		o.Reason = ""
	}
	o.Gone = false
	send.outcome = &o
	delete(t.unfixed, send)
	t.conclude(send)
}

// conclude queues the outcome of a send once it is both decided and stored.
func (t *Table) conclude(send *trackedSend) {
	if !send.stored || send.outcome == nil {
		return
	}
	t.remove(send)
	if send.clientID {
		t.concluded.Put(send.key, *send.outcome)
	}
	for _, w := range send.waiters {
		delete(w.session.sends, send)
		t.queue(w, *send.outcome)
	}
}

func (t *Table) queue(w waiter, o tracker.Outcome) {
	t.conclusions = append(t.conclusions, conclusion{w, o})
	t.signal()
}

func (t *Table) signal() {
	select {
	case t.wake <- struct{}{}:
	default:
	}
}

// nextWake returns the time of the next timeout or sweep, or 0 if there is none.
func (t *Table) nextWake() (atMS int64) {
	earliest := func(at int64, ok bool) {
		if ok && (atMS == 0 || at < atMS) {
			atMS = at
		}
	}
	earliest(t.open.Next())
	earliest(t.tallies.Next())
	if len(t.sends) > 0 && t.o.Gateways != nil {
		earliest(t.nowMS()+sweepInterval.Milliseconds(), true)
	}
	return atMS
}

// arm wakes Run if it would sleep too long.
func (t *Table) arm() {
	if at := t.nextWake(); at != 0 && (t.wakeMS == 0 || at < t.wakeMS) {
		t.signal()
	}
}

// Run passes outcomes to their waiters and handles timeouts, until ctx ends.
func (t *Table) Run(ctx context.Context) {
	timer := time.NewTimer(time.Hour)
	defer timer.Stop()
	swept := time.Now()
	for ctx.Err() == nil {
		due, sleep := t.advance(&swept)
		for _, c := range due {
			c.deliver()
		}
		if sleep >= 0 {
			timer.Reset(sleep)
		} else {
			timer.Stop()
		}
		select {
		case <-timer.C:
		case <-t.wake:
		case <-ctx.Done():
		}
	}
}

// advance returns the queued outcomes and the time to sleep. A negative time means until a signal.
func (t *Table) advance(swept *time.Time) (due []conclusion, sleep time.Duration) {
	t.mu.Lock()
	defer t.mu.Unlock()
	now := t.nowMS()
	t.open.Advance(now)
	t.tallies.Advance(now)
	if time.Since(*swept) >= sweepInterval {
		*swept = time.Now()
		t.sweep()
	}
	due, t.conclusions = t.conclusions, nil
	t.wakeMS = t.nextWake()
	if t.wakeMS == 0 {
		return due, -1
	}
	return due, max(0, time.Duration(t.wakeMS-now)*time.Millisecond)
}

func (c conclusion) deliver() {
	c.session.release(c.topic) // first: the sender may use the permit as soon as it has the outcome
	c.Conclude(c.outcome, c.duplicate)
	c.session.answered()
}
