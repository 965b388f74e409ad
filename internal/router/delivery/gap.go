package delivery

import (
	"math"
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
)

// Gap reports that a session may have missed messages of an address.
type Gap struct {
	Topic  string
	Reason store.GapReason
	// First is the first position that may be missing, or [NoPosition] if that is unknown.
	First int64
	// Dropped and Bytes count the messages that a slow reader of a shared address has missed.
	Dropped, Bytes uint64
}

// A client does not acknowledge a gap notice. An inbox therefore keeps its watermark before the gap
// until the notice has arrived, so that a later session would find the gap again (delivery rule C12).
// A notice has arrived when a later delivery is acknowledged, or when it is done by the rules of
// Auto mode.

// notice stands for the gap notices of one inbox that may not have arrived.
type notice struct {
	inbox   *Inbox
	hold    int64  // the watermark does not pass it
	queued  []Gap  // not yet taken by the pump; at most one for each reason
	after   uint64 // the ledger id of the last delivery that was taken before the newest notice
	written bool   // the pump wrote the newest notice at sentAt
	sentAt  int64
}

// ReportGap queues a gap notice before all deliveries that the pump has not taken. first is the first
// position that may be missing, or [NoPosition].
func (in *Inbox) ReportGap(reason store.GapReason, first int64) {
	in.box.mu.Lock()
	defer in.box.mu.Unlock()
	in.reportGap(reason, first)
}

// GapArrived reports whether the inbox has had gap notices, and all have arrived.
func (in *Inbox) GapArrived() bool {
	in.box.mu.Lock()
	defer in.box.mu.Unlock()
	return in.notified && in.notice == nil
}

// The functions below need the mailbox's lock.

func (in *Inbox) reportGap(reason store.GapReason, first int64) {
	m := in.box
	if in.notice == nil {
		in.notice, in.notified = &notice{inbox: in, hold: math.MaxInt64}, true
		m.notices = append(m.notices, in.notice)
	}
	n := in.notice
	n.hold, n.written = min(n.hold, max(first-1, in.commit)), false
	if i := slices.IndexFunc(n.queued, func(g Gap) bool { return g.Reason == reason }); i >= 0 {
		n.queued[i].First = min(n.queued[i].First, first)
	} else {
		n.queued = append(n.queued, Gap{Topic: in.Address, Reason: reason, First: first})
	}
	m.signal()
}

// takeGaps adds the queued notices to a batch whose deliveries follow the ledger id after.
func (m *Mailbox) takeGaps(b *Batch, after uint64) {
	if m.closed {
		return
	}
	for _, n := range m.notices {
		if len(n.queued) > 0 {
			b.Gaps, n.queued, n.after = append(b.Gaps, n.queued...), nil, after
		}
	}
}

// gapsWritten records that the pump has written all notices that it took.
func (m *Mailbox) gapsWritten(now int64) {
	for _, n := range m.notices {
		if len(n.queued) == 0 && !n.written {
			n.written, n.sentAt = true, now
		}
	}
}

// deliveryArrived ends the notices that precede a delivery which the client has received.
func (m *Mailbox) deliveryArrived(id uint64) {
	if len(m.notices) > 0 {
		m.endNotices(func(n *notice) bool { return len(n.queued) == 0 && n.after < id })
	}
}

func (m *Mailbox) endNotices(arrived func(*notice) bool) {
	m.notices = slices.DeleteFunc(m.notices, func(n *notice) bool {
		if !arrived(n) {
			return false
		}
		n.inbox.notice = nil
		n.inbox.markDue()
		return true
	})
}
