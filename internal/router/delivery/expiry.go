package delivery

import (
	"sort"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// Expiry is checked twice: when a message is queued, and when the pump takes it, because a
// slow reader can delay it in between. Callers in this file hold the mailbox's lock.

// expired reports whether a message has expired before being queued, and if so reports the loss.
func (in *Inbox) expired(v *envelope.View, position int64) bool {
	if v.ExpiresAtMS == 0 || in.Now == nil || !v.Expired(in.Now()) {
		in.inGap = false
		return false
	}
	if in.Expired != nil {
		in.Expired(v)
	}
	if v.ByRetention && (in.unwanted == nil || !in.unwanted(v)) {
		in.reportAged(position)
	}
	return true
}

// reportAged queues one gap for a run of messages that retention has ended.
func (in *Inbox) reportAged(position int64) {
	if !in.inGap {
		in.reportGap(store.GapRetention, position)
	}
	in.inGap = true
}

// deadline is the expiry of a queued message.
type deadline struct {
	record      uint64
	atMS        int64
	origin, seq uint64
	byRetention bool
}

// trackDeadline records the expiry of a queued message, if it has one.
func (m *Mailbox) trackDeadline(in *Inbox, v *envelope.View, record uint64) {
	if v.ExpiresAtMS != 0 && in.Now != nil {
		m.deadlines.push(deadline{record, v.ExpiresAtMS, v.Origin, v.Seq, v.ByRetention})
	}
}

// dropExpired ends the expired deliveries at the front of the tracked lane.
func (m *Mailbox) dropExpired(b *Batch) {
	for m.tracked.frames > 0 && m.deadlines.len() > 0 {
		d := *m.deadlines.at(0)
		if d.record <= m.highest { // already sent
			m.deadlines.drop(1)
			continue
		}
		if d.record > m.highest+1 {
			return
		}
		in, position := m.ledger.at(d.record).inbox, m.ledger.at(d.record).position
		if in == nil || in.Now() <= d.atMS {
			return
		}
		_, b.retired, _ = m.tracked.pop(b.retired)
		m.highest++
		m.votes.skipped.add(d.record)
		m.vote(d.record, VoteNack, reasonExpired)
		m.done(d.record)
		m.trim()
		if in.Expired != nil {
			in.Expired(&envelope.View{Origin: d.origin, Seq: d.seq})
		}
		if d.byRetention {
			in.reportAged(position)
		}
	}
}

// skips lists the ledger records that were never sent. They use no wire id, because wire ids
// must be consecutive.
type skips struct {
	records queue[uint64] // those still in the ledger, ascending
	trimmed uint64        // the number of those trimmed from the ledger
}

func (s *skips) add(record uint64) { s.records.push(record) }

func (s *skips) count() uint64 { return s.trimmed + uint64(s.records.len()) }

// record returns the ledger id of the n-th sent record. If that was trimmed, the result is
// some trimmed id.
func (s *skips) record(n uint64) uint64 {
	n += s.trimmed
	return n + uint64(sort.Search(s.records.len(), func(i int) bool { return *s.records.at(i) > n+uint64(i) }))
}

// trim drops the skips before the ledger's first record.
func (s *skips) trim(first uint64) {
	for s.records.len() > 0 && *s.records.at(0) < first {
		s.records.drop(1)
		s.trimmed++
	}
}
