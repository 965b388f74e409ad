package delivery

import (
	"slices"
	"sort"

	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// Feeder is the source of an inbox's messages. An inbox has one at a time.
type Feeder uint8

const (
	// FedByNobody means that the inbox waits for room. The pump then gets it in [Batch.Feed].
	FedByNobody Feeder = iota
	// FedByPump means that the session's pump feeds the inbox from recent entries.
	FedByPump
	// FedByReader means that a catch-up reader feeds the inbox from the log.
	FedByReader
	// FedByTail means that the inbox has caught up and joined the tail.
	FedByTail
)

// Limits on the messages that an inbox holds for a fence (delivery rule S2). Beyond them, the
// inbox falls back to reading the log.
const (
	maxHeld      = 512
	maxHeldBytes = 256 << 10
)

// Inbox is a session's position in the log of one durable address (delivery rules S1 to S5).
// Its feeder calls its methods, as does the router under the partition's lock. The methods
// take the mailbox's lock.
type Inbox struct {
	// Identity and Address are the key of its committed position.
	Identity, Address string
	// Skip, if set, reports the messages that the position under another key already covers.
	Skip func(topic []byte, position uint64) bool
	// Now returns Unix milliseconds.
	Now func() int64
	// Expired, if set, is called for each expired message, with the mailbox's lock held. For a
	// message that expired in the queue, only Origin and Seq are set.
	Expired func(v *envelope.View)
	// Void, if set, reports the messages that must no longer be delivered. They count as done.
	// The mailbox's lock is held.
	Void func(*envelope.View) bool
	// Withholds, if set, reports the messages that must not be delivered yet. Such a message does not hold up the
	// others: Postpone takes it over once it has a position, and the watermark may then pass it. The mailbox's lock is held.
	Withholds func(*envelope.View) bool
	Postpone  func(v *envelope.View, position uint64)
	// Repeats is the highest position that an earlier session was sent but did not commit, or
	// [NoPosition]. Messages up to it are flagged as redelivered.
	Repeats int64
	// RepeatsSeq is the same for live deliveries without a position, as a sequence number of
	// this gateway, or 0.
	RepeatsSeq uint64
	// Ballot, if set, returns the receiver's ballot in a tracked send or a request. The mailbox's lock is held.
	Ballot func(*envelope.View) Ballot
	// Owner is the caller's data, by which it recognises the inbox in [Batch.Feed].
	Owner any
	// Done, if set, receives the position of each delivery that is done and was not
	// nacked. It covers the deliveries of [Inbox.Deliver] and those that Earlier
	// knows. The mailbox's lock is held.
	Done func(position uint64)
	// Earlier, if set, returns the history of a message that the log shows. With skip,
	// the message is not delivered from the log. The mailbox's lock is held.
	Earlier func(position uint64) (h History, skip bool)
	// Paused, if set, reports that the inbox must take no new message now. Call
	// [Mailbox.Recheck] when that ends. The mailbox's lock is held.
	Paused func() bool
	// Worker marks a pool worker's inbox. It must not queue jobs beyond its window, because
	// other workers could run them.
	Worker bool

	box    *Mailbox
	feeder Feeder
	// unwanted, if set, reports the messages that the reader's filter excludes. They count as done.
	unwanted func(*envelope.View) bool
	// at is the position up to which all messages were offered, until the inbox joins the tail
	// (S1, S5).
	at       int64
	expected queue[expectation] // live deliveries not yet read from the log, by ascending seq (S3)
	stopped  bool               // accepts no new messages (S7)
	cut      bool               // the watermark must not pass cutAt
	cutAt    int64
	// ahead is ordered by position. A retry joins it, and so does a live delivery whose id is below overtaken,
	// which was the next id when the log last showed a message that had not been delivered live.
	ahead     []ahead
	overtaken uint64
	// finishedTo is the highest position that is done or skipped, and finishes counts such messages.
	finishedTo int64
	finishes   uint64
	answered   []int64 // ascending; see [Inbox.Answered]
	// announced holds the seqs from [Inbox.Announce].
	announced map[uint64]struct{}
	held      []heldMessage // live messages that wait for a fence (S2)
	heldSize  int
	notice    *notice // nil if all gap notices have arrived
	notified  bool    // it has had a gap notice
	inGap     bool    // a retention gap was reported, and no unexpired message has followed
	stalled   bool    // listed in the mailbox's stalled inboxes
	need      int     // the size of the frame that did not fit
	commitDue bool    // a commit is due
	sent      int64   // the highest position that the pump has taken
	commit    int64   // the last position given to the store
	saved     int64   // the last position that the store has confirmed
}

// expectation is a live message that the tail has not read yet. id is its ledger id, or 0
// if the message was filtered out or obsolete.
type expectation struct {
	seq uint64
	id  uint64
}

type heldMessage struct {
	envelope []byte
	seq      uint64
	fence    uint64
}

// NewInbox adds an inbox that starts after position, or at the start of the log if known is false.
func (m *Mailbox) NewInbox(identity, address string, position uint64, known bool) *Inbox {
	in := &Inbox{Identity: identity, Address: address, box: m, at: none, commit: none, saved: none, Repeats: none, sent: none, finishedTo: none}
	if known {
		in.at, in.commit, in.saved = int64(position), int64(position), int64(position)
	}
	return in
}

// Mailbox returns the mailbox that the inbox belongs to.
func (in *Inbox) Mailbox() *Mailbox { return in.box }

// Narrow sets the filter for later messages; nil accepts all. Redeliveries through
// [Inbox.Deliver] ignore it. unwanted is called with the mailbox's lock held.
func (in *Inbox) Narrow(unwanted func(*envelope.View) bool) {
	in.box.mu.Lock()
	defer in.box.mu.Unlock()
	in.unwanted = unwanted
}

// At returns the position up to which all messages were offered, or [NoPosition].
func (in *Inbox) At() (position int64) {
	in.box.mu.Lock()
	defer in.box.mu.Unlock()
	return in.at
}

// Advance raises At to a position that the feeder has passed.
func (in *Inbox) Advance(position int64) {
	in.box.mu.Lock()
	in.advance(position)
	in.box.mu.Unlock()
}

// Jump sets At, even to a lower position.
func (in *Inbox) Jump(position int64) {
	in.box.mu.Lock()
	in.at = position
	in.box.mu.Unlock()
}

// Rewind voids the positions after to, which belong to another log, and leaves the inbox without a
// feeder. tail is the position of the tail before the change. The caller has stopped the feeder.
func (in *Inbox) Rewind(to, tail int64) {
	in.box.mu.Lock()
	defer in.box.mu.Unlock()
	if in.feeder == FedByTail {
		in.at = max(in.at, tail)
	}
	in.at, in.cutAt, in.feeder = min(in.at, to), min(in.cutAt, to), FedByNobody
	in.sent, in.Repeats = min(in.sent, to), min(in.Repeats, to)
	in.commit, in.saved = min(in.commit, to), min(in.saved, to) // the reset lowers the stored position
	in.void(to)
}

// VoidAfter takes their positions from the open deliveries after a position. The client may still
// acknowledge them, which then has no effect on any position.
func (in *Inbox) VoidAfter(position int64) {
	in.box.mu.Lock()
	defer in.box.mu.Unlock()
	in.void(position)
}

func (in *Inbox) void(after int64) {
	i, _ := in.findAhead(after + 1)
	in.ahead = in.ahead[:i]
	i, _ = slices.BinarySearch(in.answered, after+1)
	in.answered, in.finishedTo = in.answered[:i], min(in.finishedTo, after)
	l := &in.box.ledger
	for id := l.first; id < l.next; id++ {
		if r := l.at(id); r.inbox == in && r.position > after {
			r.position, r.flags = none, r.flags&^recordReported
		}
	}
}

// Fed returns the feeder.
func (in *Inbox) Fed() Feeder {
	in.box.mu.Lock()
	defer in.box.mu.Unlock()
	return in.feeder
}

// Feed sets the feeder. It reports false if the mailbox is closed, or if the pump would be a second
// feeder.
func (in *Inbox) Feed(f Feeder) bool {
	in.box.mu.Lock()
	defer in.box.mu.Unlock()
	if in.box.closed || f == FedByPump && in.feeder != FedByNobody {
		return false
	}
	in.feeder = f
	return true
}

// StarveFor leaves a worker's inbox without a feeder until it has room for a frame of this size.
func (in *Inbox) StarveFor(size int) {
	in.box.mu.Lock()
	defer in.box.mu.Unlock()
	in.need = size
	in.stall()
}

// Starve makes the inbox fall behind after position. It has no feeder until there is room, and
// the pump then gets it in [Batch.Feed]. Messages held for a fence are dropped, because the
// catch-up reads them from the log.
func (in *Inbox) Starve(position int64) {
	in.box.mu.Lock()
	defer in.box.mu.Unlock()
	in.advance(position)
	in.stall()
}

func (in *Inbox) stall() {
	in.feeder = FedByNobody
	in.held = nil
	in.addAssigned(-in.heldSize)
	if !in.box.closed && !in.stalled {
		in.stalled = true
		in.box.stalled = append(in.box.stalled, in)
		in.box.signal()
	}
}

// Stored offers a message that was read from the log at position. own means that this gateway
// wrote it. If Stored reports false, there is no room, and the caller must offer this and all
// later messages again.
func (in *Inbox) Stored(v *envelope.View, position uint64, own bool) bool {
	m := in.box
	m.mu.Lock()
	defer m.mu.Unlock()
	if own && in.matchLive(v.Seq, int64(position)) {
		return true
	}
	if int64(position) <= in.at {
		return true // a reader ahead of the tail has already offered it (S1)
	}
	if i, found := in.findAhead(int64(position)); found && in.ahead[i].id == 0 {
		in.finish(int64(position))
		return true
	}
	in.overtaken = m.ledger.next
	if in.stopped || m.closed {
		// The final commit must not pass this undelivered message (S5).
		in.cutAfter(int64(position) - 1)
		return true
	}
	var h History
	skip := in.Skip != nil && in.Skip(v.Topic, position) || in.obsolete(v, int64(position)) || in.unwanted != nil && in.unwanted(v)
	if !skip && in.Earlier != nil {
		h, skip = in.Earlier(position)
	}
	if !skip && in.withheld(v) {
		if in.paused() {
			return false
		}
		in.Postpone(v, position)
		skip = true
	}
	if skip {
		in.finish(int64(position)) // so a later session with another filter does not get it either
		return true
	}
	var flags recordFlags
	if h != (History{}) {
		flags = recordReported
	}
	h.Redelivered = h.Redelivered || int64(position) <= in.Repeats || own && (v.Seq <= in.RepeatsSeq || in.isAnnounced(v.Seq))
	_, ok := m.offer(in, v, int64(position), h, flags)
	if ok && own {
		delete(in.announced, v.Seq)
	}
	return ok
}

// matchLive gives the live delivery seq its position, and reports whether there was one. Live
// deliveries with a lower seq were never stored, so it stops expecting them (S3).
func (in *Inbox) matchLive(seq uint64, position int64) bool {
	n := 0
	for n < in.expected.len() && in.expected.at(n).seq < seq {
		n++
	}
	matched := n < in.expected.len() && in.expected.at(n).seq == seq
	if matched {
		id := in.expected.at(n).id
		in.place(id, position)
		if id != 0 && id < in.overtaken {
			in.addAhead(position, id)
		}
		n++
	}
	in.expected.drop(n)
	return matched
}

// Locate gives a live delivery the position at which the tail shows it, while another
// feeder serves the inbox. A nack needs that position to free the ledger, and the feeder
// may be waiting for just that. The delivery stays expected.
func (in *Inbox) Locate(seq uint64, position int64) {
	in.box.mu.Lock()
	defer in.box.mu.Unlock()
	n := in.expected.len()
	if i := sort.Search(n, func(i int) bool { return in.expected.at(i).seq >= seq }); i < n && in.expected.at(i).seq == seq {
		in.place(in.expected.at(i).id, position)
	}
}

// place gives a live delivery its position.
func (in *Inbox) place(id uint64, position int64) {
	if id >= in.box.ledger.first {
		r := in.box.ledger.at(id)
		r.position = position
		if r.flags&recordSent != 0 {
			in.sent = max(in.sent, position)
			in.box.markProgress()
		}
		if r.flags&recordDone != 0 {
			in.finish(position)
		}
		return
	}
	in.finish(position) // it was done before it had a position, so the watermark can advance now
	if id != 0 {
		in.sent = max(in.sent, position)
	}
}

// NeverStored reports whether the log has lost a live delivery. seen is the highest seq that
// the tail has read (S3). The inbox then stops expecting it, so that a resend is not skipped as its twin.
func (in *Inbox) NeverStored(id, seen uint64) bool {
	m := in.box
	m.mu.Lock()
	defer m.mu.Unlock()
	if id < m.ledger.first || m.ledger.at(id).position != none {
		return false
	}
	if in.liveSeq(id) > seen {
		return false
	}
	for i := range in.expected.len() {
		if in.expected.at(i).id == id {
			in.expected.remove(i)
			break
		}
	}
	return true
}

// liveSeq returns the sequence number of a live delivery that waits for its position, or 0.
// The caller holds the mailbox's lock.
func (in *Inbox) liveSeq(id uint64) uint64 {
	for i := range in.expected.len() {
		if e := in.expected.at(i); e.id == id {
			return e.seq
		}
	}
	return 0
}

// obsolete reports whether a message is void or expired. It then counts as done.
func (in *Inbox) obsolete(v *envelope.View, position int64) bool {
	return in.Void != nil && in.Void(v) || in.expired(v, position)
}

func (in *Inbox) withheld(v *envelope.View) bool {
	return v.AwaitsMembership && in.Withholds != nil && in.Withholds(v)
}

// Live offers a message before it is stored (S3). If fence is above seen, the highest seq that
// the tail has read, the inbox holds the message until [Inbox.Unfence] (S2). If Live reports
// false, there is no room, and the inbox must fall back to the log.
func (in *Inbox) Live(v *envelope.View, raw []byte, fence, seen uint64) bool {
	m := in.box
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.closed {
		return true
	}
	if in.stopped {
		return true // the tail will read it from the log
	}
	if fence > seen {
		return in.hold(raw, v.Seq, fence)
	}
	return in.live(v)
}

func (in *Inbox) live(v *envelope.View) bool {
	if in.obsolete(v, none) || in.unwanted != nil && in.unwanted(v) {
		in.expect(v.Seq, 0)
		return true
	}
	if in.withheld(v) {
		return true // the tail will read it from the log
	}
	id, ok := in.box.offer(in, v, none, History{Redelivered: in.isAnnounced(v.Seq)}, 0)
	if ok {
		delete(in.announced, v.Seq)
		in.expect(v.Seq, id)
	}
	return ok
}

func (in *Inbox) expect(seq, id uint64) {
	in.expected.push(expectation{})
	i := in.expected.len() - 1
	for ; i > 0 && in.expected.at(i-1).seq > seq; i-- {
		*in.expected.at(i) = *in.expected.at(i - 1)
	}
	*in.expected.at(i) = expectation{seq, id}
}

func (in *Inbox) hold(raw []byte, seq, fence uint64) bool {
	if len(in.held) >= maxHeld || in.heldSize+len(raw) > in.box.opts.Budget.allow(maxHeldBytes) {
		return false
	}
	in.held = append(in.held, heldMessage{append([]byte(nil), raw...), seq, fence})
	in.addAssigned(len(raw))
	return true
}

// addAssigned records a change in the bytes that wait for a fence.
func (in *Inbox) addAssigned(bytes int) {
	in.heldSize += bytes
	in.box.fenced += bytes
	in.box.account()
}

// Holding reports whether messages wait for a fence.
func (in *Inbox) Holding() bool {
	in.box.mu.Lock()
	defer in.box.mu.Unlock()
	return len(in.held) > 0
}

// Unfence offers the held messages whose fence is at most seen. If it reports false, there is
// no room, and the inbox must fall back to the log.
func (in *Inbox) Unfence(seen uint64) bool {
	m := in.box
	m.mu.Lock()
	defer m.mu.Unlock()
	kept := in.held[:0]
	for _, h := range in.held {
		if h.fence > seen {
			kept = append(kept, h)
			continue
		}
		in.addAssigned(-len(h.envelope))
		var v envelope.View
		if v.Parse(h.envelope) != nil {
			continue
		}
		if !in.live(&v) {
			return false
		}
	}
	clear(in.held[len(kept):])
	in.held = kept
	return true
}
