package delivery

import (
	"math"
	"sync"
	"sync/atomic"

	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// AckMode selects who decides that a delivery is done.
type AckMode uint8

const (
	// Auto lets the gateway decide, for clients that send no acks (delivery rule A).
	Auto AckMode = iota
	// Client waits for the client's acknowledgement.
	Client
)

// Options configure a [Mailbox].
type Options struct {
	Mode AckMode
	// MaxUnacked is the window: the maximum number of unacknowledged deliveries in Client
	// mode. The default is 256.
	MaxUnacked int
	// QueueBytes limits the tracked lane. An empty lane accepts one larger frame, called
	// oversize. The default is 1 MiB.
	QueueBytes int
	// Budget, if set, is shared with other mailboxes, and lowers QueueBytes as it fills.
	Budget *Budget
	// Shares bound the mailboxes of one caller together.
	Shares Shares
	// ControlBytes limits the queued urgent frames and replies. A client that exceeds it has
	// stopped reading. The default is 8 MiB.
	ControlBytes int
	// Lagged, if set, is called when the session falls behind on a topic that disconnects slow
	// readers. It runs with locks held and must not block.
	Lagged func(topic string)
}

const (
	defaultMaxUnacked   = 256
	defaultQueueBytes   = 1 << 20
	defaultControlBytes = 8 << 20

	maxQueueFrames = 4096
	// openRecords limits how far deliveries may run ahead of the oldest open one, as a
	// multiple of MaxUnacked (delivery rule S6).
	openRecords = 16
	// maxRecords bounds the ledger in Auto mode, and for deliveries that do not hold the
	// watermark back.
	maxRecords = 1 << 17
)

func (o Options) withDefaults() Options {
	if o.MaxUnacked <= 0 {
		o.MaxUnacked = defaultMaxUnacked
	}
	if o.QueueBytes <= 0 {
		o.QueueBytes = defaultQueueBytes
	}
	if o.ControlBytes <= 0 {
		o.ControlBytes = defaultControlBytes
	}
	return o
}

// Mailbox holds all outbound frames of one session. Any goroutine may fill it. Only the pump
// empties it.
type Mailbox struct {
	opts Options
	wake chan struct{} // capacity 1, so a wake-up neither blocks nor gets lost

	mu       sync.Mutex
	quiet    atomic.Bool // see Progressed
	closed   bool
	draining bool // accepts no more deliveries
	asleep   bool
	// The lanes, by priority: urgent frames (errors, signals, heartbeats), replies (such as
	// receipts), and the deliveries of inboxes. An overflow of the first two ends the session.
	// A delivery that does not fit stays in the log.
	urgent, replies, tracked lane
	// ready lists the cursors with unread frames, once each, in round-robin order.
	ready queue[*Cursor]

	ledger    ledger
	votes     votes
	tried     reportedTries
	unacked   int             // sent, without an ack or nack
	alone     bool            // the last delivery that was taken has recordAlone
	highest   uint64          // the ledger id of the last record taken from the lane
	upTo      uint64          // the last cumulative ack, as a wire id
	upToRec   uint64          // the last ledger id that it covers
	notices   []*notice       // at most one per inbox
	deadlines queue[deadline] // the expiries in the tracked lane, in its order
	stalled   []*Inbox        // inboxes without a feeder, which wait for room

	written uint64 // bytes given to the stream, for Auto mode

	writing int // capacity of the chunks that the pump's batch holds
	fenced  int // bytes that the inboxes hold for a fence
	charged int // bytes that the budget counts for this mailbox
	charges charges
}

// NewMailbox returns an empty mailbox.
func NewMailbox(o Options) *Mailbox {
	return &Mailbox{opts: o.withDefaults(), wake: make(chan struct{}, 1), ledger: newLedger()}
}

// Mode returns the mailbox's acknowledgement mode.
func (m *Mailbox) Mode() AckMode { return m.opts.Mode }

// Wake returns the channel on which the pump waits for frames.
func (m *Mailbox) Wake() <-chan struct{} { return m.wake }

// Nudge wakes the pump for frames that are queued outside the mailbox.
func (m *Mailbox) Nudge() {
	select {
	case m.wake <- struct{}{}:
	default:
	}
}

// signal wakes the pump if it sleeps. The caller holds mu.
func (m *Mailbox) signal() {
	if !m.asleep {
		return
	}
	m.asleep = false
	m.Nudge()
}

// Urgent queues a frame with the highest priority. It reports false if the frame exceeds
// ControlBytes or [Shares.Responses], and the session must then end.
func (m *Mailbox) Urgent(frame []byte) bool { return m.push(&m.urgent, frame) }

// Reply queues the response to a client's request. It reports false like Urgent.
func (m *Mailbox) Reply(frame []byte) bool { return m.push(&m.replies, frame) }

// Activity returns the number of open deliveries, and a number that rises with each delivery. It omits broadcasts.
func (m *Mailbox) Activity() (open int, total uint64) {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.load(), m.highest
}

// Unread returns the queued bytes of urgent frames and replies.
func (m *Mailbox) Unread() int {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.urgent.bytes + m.replies.bytes
}

func (m *Mailbox) push(l *lane, frame []byte) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.closed {
		return true
	}
	if !m.responseRoom(len(frame)) {
		return false
	}
	l.pushFrame(frame)
	m.account()
	m.signal()
	return true
}

// room reports whether a tracked frame fits.
func (m *Mailbox) room(size int) bool {
	if !m.laneRoom(size) {
		return false
	}
	if m.opts.Mode == Auto {
		return m.ledger.len() < maxRecords
	}
	return m.ledger.len() < openRecords*m.opts.MaxUnacked
}

func (m *Mailbox) laneRoom(size int) bool {
	if m.tracked.frames == 0 {
		return !m.oversize(size) || m.oversizeRoom()
	}
	return m.tracked.bytes+size <= m.queueLimit() && m.tracked.frames < maxQueueFrames
}

// oversize reports whether a delivery alone exceeds the limit of the tracked lane.
func (m *Mailbox) oversize(size int) bool {
	return size > minQueueBytes && size > m.queueLimit()
}

// Roomy reports whether the tracked lane has room for at least a small delivery.
func (m *Mailbox) Roomy() bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	return !m.closed && !m.draining && m.laneRoom(0)
}

// offer queues a delivery if the lane and the ledger have room. The caller holds mu.
func (m *Mailbox) offer(in *Inbox, v *envelope.View, position int64, h History, flags recordFlags) (id uint64, ok bool) {
	if !m.room(0) || in.paused() {
		return 0, false
	}
	if id, ok = m.queue(in, v, position, h, flags); !ok {
		in.need = FrameBound(v)
	}
	return id, ok
}

// FrameBound returns an upper bound for the size of a message's frame.
func FrameBound(v *envelope.View) int {
	return v.FrameSize(envelope.Delivery{ID: math.MaxUint64, Position: math.MaxUint64, Known: true, Redelivered: true, Failed: math.MaxUint32})
}

func (in *Inbox) paused() bool { return in.Paused != nil && in.Paused() }

// queue is offer without the bound on the ledger (S6).
func (m *Mailbox) queue(in *Inbox, v *envelope.View, position int64, h History, flags recordFlags) (id uint64, ok bool) {
	ahead := m.votes.ahead()
	d := envelope.Delivery{ID: m.ledger.next + ahead, Redelivered: h.Redelivered, Failed: uint32(h.Failed)}
	if position != none {
		d.Position, d.Known = uint64(position), true
	}
	size := v.FrameSize(d)
	if m.draining || !m.laneRoom(size) {
		return 0, false
	}
	if h.Alone {
		flags |= recordAlone
	}
	entry := record{inbox: in, position: position, attempts: h.deliveries(), flags: flags, ahead: uint32(ahead)}
	if id, done := m.tamper(in, v, entry); done {
		return id, true
	}
	id = m.ledger.add(entry)
	m.register(in, v, id)
	m.trackDeadline(in, v, id)
	if m.tracked.frames == 0 && m.oversize(size) {
		m.charges.queuedOversize = size
	}
	m.tracked.push(size, func(dst []byte) []byte { return v.AppendFrame(dst, d) })
	m.account()
	m.signal()
	return id, true
}

// OnlyAnswers drops the queued deliveries and accepts no more, so that an ending session sends
// only urgent frames and replies. The dropped deliveries stay open in the ledger.
func (m *Mailbox) OnlyAnswers() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.tracked.clear()
	m.ready.clear()
	m.stalled = nil
	m.charges.queuedOversize = 0
	m.draining = true
	m.account()
}

// Close drops all queued frames and accepts no more. The ledger stays, for the final watermark.
func (m *Mailbox) Close() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.closed = true
	m.urgent.clear()
	m.replies.clear()
	m.tracked.clear()
	m.ready.clear()
	m.stalled = nil
	m.account()
	m.asleep = true
	m.signal()
}

func (m *Mailbox) load() int {
	if m.opts.Mode == Client {
		return m.tracked.frames + m.unacked
	}
	return m.tracked.frames
}

func (m *Mailbox) acceptsJob(size int) bool {
	return !m.closed && !m.draining && m.load() < m.opts.MaxUnacked && m.laneRoom(size) && m.ledger.len() < maxRecords
}
