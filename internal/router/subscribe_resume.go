package router

import (
	"context"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/store"
)

// fenced reports whether another gateway can take the lease without this one knowing.
func fenced(l presence.Lease) bool { return l.Hold != nil && l.Hold.Fence() != nil }

// inherit reads the watermark that the predecessor saved in the lease.
func (s *Subscription) inherit() {
	var err error
	s.inherited, err = parseWatermark(s.reads.Watermark)
	if err != nil {
		// Another version wrote it. The committed positions apply.
		s.r.log.Warn("cannot decode the previous session's watermark in the lease", "identity", s.reads.Identity, "error", err)
	}
	for key, m := range s.inherited {
		if m.delivered != none {
			h := s.r.redeliveries.get(key)
			h.position = max(h.position, m.delivered)
			s.r.redeliveries.set(key, h)
		}
	}
}

// resumePosition returns the position at which the session resumes (delivery rule L4): the
// inherited one if that is exact, and otherwise the higher of the inherited and the committed one.
// An inherited position that the store lacks counts only in the same history of the store, and if the log has its witness (C11). The
// session has already begun in the store, which fences the predecessor (C1).
func (s *Subscription) resumePosition(ctx context.Context, p *partition, key string, from store.Resumption, log store.LogRef) (position uint64, known bool, err error) {
	position, known = from.Position, from.Known
	m, ok := s.inherited[key]
	if !ok || m.position == none || m.log.Generation != log.Generation || known && !s.reads.Exact && uint64(m.position) <= position {
		return position, known, nil
	}
	if known && uint64(m.position) <= position {
		return uint64(m.position), true, nil
	}
	mayBeUndone := s.inherited.isOfAnotherHistory(s.history) // a restore undoes the effects of the messages in between
	if !mayBeUndone && (m.log.Reader == log.Reader || p.hasWitness(ctx, m.log.Witness)) {
		position, known = uint64(m.position), true
	}
	// The witness is stored in any case: if the log lacks it, the next audit reports the loss.
	m.log.Partition = log.Partition
	err = s.r.store.Commit(ctx, []store.Commit{{Identity: key, Address: key, Position: position, Epoch: s.reads.Lease.Epoch, Log: m.log}})
	return position, known, err
}

// hasWitness reports whether the log has a witness. A failed lookup counts as no, which causes
// redeliveries and no loss.
func (p *partition) hasWitness(ctx context.Context, w store.Witness) bool {
	if p.history.Caches(w.Position, w.Checksum) { // the index would open a consumer for each session of a crowd
		return true
	}
	ctx, cancel := context.WithTimeout(ctx, p.r.lookupTimeout())
	defer cancel()
	found, _ := p.index.Has(ctx, w)
	return found
}

// watermark returns the session's progress in each address.
func (s *Subscription) watermark() watermark {
	w := make(watermark, len(s.inboxes))
	for _, in := range s.inboxes {
		var m addressProgress
		m.position, m.log = in.progress()
		if in.retries.PassedBy(m.position) {
			m.position = none // the store may lose the retry while the lease keeps the position
		}
		m.delivered = in.Handed(m.position)
		if m.position != none || m.delivered != none {
			w[in.Address] = m
		}
	}
	w.setHistory(s.history)
	return w
}

// saveWatermark saves the watermark in the lease, for a successor that cannot reach this gateway
// (delivery rule L4).
func (s *Subscription) saveWatermark() {
	if s.r.presence == nil || !fenced(s.reads.Lease) {
		return
	}
	for _, in := range s.inboxes {
		in.savedDelivered = in.Handed(none)
	}
	s.keepInLease(s.watermark().encode())
}

func (s *Subscription) keepInLease(watermark []byte) {
	if watermark != nil && s.r.presence != nil && fenced(s.reads.Lease) && !s.reads.Lease.Lost() {
		_ = s.r.presence.SaveWatermark(s.reads.Lease, watermark) // fails only if it is too large
	}
}

// deliveredMore reports whether the session has received messages since its watermark was saved.
func (s *Subscription) deliveredMore() bool {
	for _, in := range s.inboxes {
		if in.Handed(in.savedDelivered) != none {
			return true
		}
	}
	return false
}
