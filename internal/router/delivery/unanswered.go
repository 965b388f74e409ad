package delivery

import "time"

// Unanswered is a delivery that the client has had for ForMS, without an ack or a nack.
type Unanswered struct {
	Address  string
	Position uint64
	ForMS    int64
	// Tries is nil unless the client retries it in place.
	Tries *FailedTries
}

// Unanswered yields such deliveries, oldest first, if they have a position. A mailbox in Auto mode has
// none. It holds the mailbox's lock meanwhile.
func (m *Mailbox) Unanswered(yield func(Unanswered) bool) {
	if m.opts.Mode != Client {
		return
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	now := time.Now().UnixMilli()
	for id := m.ledger.first; id < m.ledger.next; id++ {
		r := m.ledger.at(id)
		if r.inbox == nil || r.position == none || r.flags&(recordSent|recordNacked|recordDone) != recordSent {
			continue
		}
		if !yield(Unanswered{Address: r.inbox.Address, Position: uint64(r.position), ForMS: max(now-r.sentAt, 0), Tries: m.tried.of(id)}) {
			return
		}
	}
}
