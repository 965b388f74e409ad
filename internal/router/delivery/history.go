package delivery

import (
	"math"

	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// History describes the earlier deliveries of a message. The zero value means none.
type History struct {
	// Failed is the number of attempts that failed.
	Failed int
	// Redelivered reports that a handler may have seen the message.
	Redelivered bool
	// Alone makes the delivery the only unacknowledged one of its session. It has no
	// effect in Auto mode.
	Alone bool
}

// deliveries returns the number of earlier deliveries that are known.
func (h History) deliveries() uint8 {
	if h.Redelivered {
		return uint8(min(max(h.Failed, 1), math.MaxUint8-1))
	}
	return 0
}

// Deliver queues a message whose state is stored apart from the inbox's position: a
// pool job or a retry. The delivery does not hold the watermark back. Deliver reports
// false if there is no room. An expired or void message is done at once.
func (in *Inbox) Deliver(v *envelope.View, position uint64, h History) bool {
	m := in.box
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.closed || m.ledger.len() >= maxRecords {
		return false
	}
	if in.obsolete(v, int64(position)) {
		in.Done(position)
		in.finish(int64(position))
		return true
	}
	id, ok := m.queue(in, v, int64(position), h, recordReported|recordDetached)
	if ok && !in.Worker && int64(position) > in.commit {
		in.addAhead(int64(position), id)
	}
	return ok
}

// isolating reports whether the next delivery must wait, because it or the previous one is
// marked Alone. The caller holds mu.
func (m *Mailbox) isolating() bool {
	if m.opts.Mode != Client || m.unacked == 0 {
		return false
	}
	return m.alone || m.ledger.at(m.highest+1).flags&recordAlone != 0
}

// Recheck makes the pump look again at inboxes that wait for room.
func (m *Mailbox) Recheck() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.signal()
}
