package delivery

import (
	"slices"
	"sort"

	"github.com/aether-gateway/gateway/internal/envelope"
)

// A message is looked at for its age twice: when it is queued, and when its turn
// has come, since a slow reader keeps it waiting in between. The mailbox's lock is
// held in all of this file.

// expired reports whether a message comes too late to be queued.
func (in *Inbox) expired(v *envelope.View) bool {
	if v.ExpiresAtMS == 0 || in.Now == nil || !v.Expired(in.Now()) {
		in.inGap = false
		return false
	}
	if in.Expired != nil {
		in.Expired(v)
	}
	if v.ByRetention && (in.unwanted == nil || !in.unwanted(v)) {
		in.tellAged()
	}
	return true
}

// tellAged tells the reader that retention has ended a message, once for a run of
// them. What was for workers was for none of them in particular.
func (in *Inbox) tellAged() {
	if in.Worker {
		return
	}
	in.moved = true // or the next session would be told again
	m, gap := in.box, Gap{Topic: in.Address, Aged: true}
	if !in.inGap && !m.deaf && !slices.Contains(m.aged, gap) {
		m.aged = append(m.aged, gap)
		m.signal()
	}
	in.inGap = true
}

// deadline is the end of a message that is queued.
type deadline struct {
	record      uint64
	atMS        int64
	origin, seq uint64
	byRetention bool
}

// watchAge remembers when a message that is queued ends, if it does.
func (m *Mailbox) watchAge(in *Inbox, v *envelope.View, record uint64) {
	if v.ExpiresAtMS != 0 && in.Now != nil {
		m.deadlines.push(deadline{record, v.ExpiresAtMS, v.Origin, v.Seq, v.ByRetention})
	}
}

// dropExpired ends the deliveries whose turn it is and whose time is over.
func (m *Mailbox) dropExpired(b *Batch) {
	for m.tracked.frames > 0 && m.deadlines.len() > 0 {
		d := *m.deadlines.at(0)
		if d.record <= m.highest { // it went out in time
			m.deadlines.drop(1)
			continue
		}
		if d.record > m.highest+1 {
			return
		}
		in := m.ledger.at(d.record).inbox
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
			in.tellAged()
		}
	}
}

// skips are the records of the ledger that never went out. They take no id on the
// wire, where ids rise by one.
type skips struct {
	records queue[uint64] // rising; those that the ledger still has
	passed  uint64        // how many it has forgotten
}

func (s *skips) add(record uint64) { s.records.push(record) }

func (s *skips) count() uint64 { return s.passed + uint64(s.records.len()) }

// record returns the n-th record that went out; for one that the ledger has
// forgotten it may return another such.
func (s *skips) record(n uint64) uint64 {
	n += s.passed
	return n + uint64(sort.Search(s.records.len(), func(i int) bool { return *s.records.at(i) > n+uint64(i) }))
}

// trim forgets those below the first record of the ledger.
func (s *skips) trim(first uint64) {
	for s.records.len() > 0 && *s.records.at(0) < first {
		s.records.drop(1)
		s.passed++
	}
}
