package delivery

import (
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// Batch holds the frames that the pump writes next, in order. The pump reuses it, and its
// frames are valid until the next Take.
type Batch struct {
	Frames [][]byte
	// Shared is the number of trailing frames whose bytes other sessions share. They are
	// immutable and stay valid.
	Shared int
	// Gaps are the losses to report before the frames.
	Gaps []Gap
	// Feed lists the stalled inboxes that have room again and need a feeder.
	Feed []*Inbox

	bytes   int      // of Frames
	votes   []Ballot // of shared frames in Auto mode; cast after the write
	retired []*chunk
	cursors []*Cursor // the cursors to read for this batch
	shared  []Shared  // scratch
	taken   []takenDelivery
}

type takenDelivery struct {
	id    uint64
	index int // in Frames
}

const (
	batchFrames = 64
	batchBytes  = 64 << 10
)

func (b *Batch) reset() {
	for _, c := range b.retired {
		c.release()
	}
	clear(b.retired)
	clear(b.Frames)
	b.Frames, b.Gaps, b.Feed = b.Frames[:0], b.Gaps[:0], b.Feed[:0]
	b.retired, b.taken, b.bytes, b.Shared = b.retired[:0], b.taken[:0], 0, 0
	clear(b.votes)
	b.votes = b.votes[:0]
}

// Take fills b with the frames that may be written now. If it reports false, b is empty and
// the pump waits for [Mailbox.Wake].
func (m *Mailbox) Take(b *Batch) bool {
	b.reset()
	for {
		m.mu.Lock()
		m.takeOwn(b)
		if len(b.cursors) == 0 {
			took := len(b.Frames) > 0 || len(b.Gaps) > 0 || len(b.Feed) > 0
			m.asleep = !took
			m.mu.Unlock()
			return took
		}
		m.mu.Unlock()
		// Read without mu, because a ring holds its lock while it wakes a cursor, which takes mu.
		m.takeCursors(b)
		if len(b.Frames) > 0 || len(b.Gaps) > 0 || len(b.Feed) > 0 {
			return true
		}
	}
}

// takeOwn takes frames from the lanes and picks the ready cursors. The caller holds mu.
func (m *Mailbox) takeOwn(b *Batch) {
	// A full lane must not starve the later ones. If they have frames, replies get half of the
	// batch, and tracked deliveries half of the rest.
	share := 1
	if m.tracked.frames > 0 || m.ready.len() > 0 {
		share = 2
	}
	b.takeAll(&m.urgent, 1)
	b.takeAll(&m.replies, share)
	m.charges.takenResponses = b.capacity()
	if share = 1; m.ready.len() > 0 {
		share = 2
	}
	before := m.highest
	m.takeTracked(b, share)
	m.takeGaps(b, before)
	m.writing, m.charges.takenOversize = b.capacity(), 0
	if m.highest != before {
		m.markProgress()
		m.charges.takenOversize, m.charges.queuedOversize = m.charges.queuedOversize, 0
	}
	m.account()
	m.takeStalled(b)
	for m.ready.len() > 0 && len(b.cursors) < batchFrames {
		c := *m.ready.at(0)
		m.ready.drop(1)
		c.ready = false
		b.cursors = append(b.cursors, c)
	}
}

// takeCursors reads the picked cursors, giving each an equal share of the remaining room.
func (m *Mailbox) takeCursors(b *Batch) {
	for i, c := range b.cursors {
		frames, bytes := b.room(len(b.cursors) - i)
		more := true
		if frames > 0 && bytes > 0 {
			var gap Gap
			b.shared, gap, more = c.read(b.shared[:0], frames, bytes)
			if gap.Dropped > 0 {
				gap.Reason, gap.First = store.GapLagged, none
				b.Gaps = append(b.Gaps, gap)
			}
			m.takeShared(b, c)
		}
		if more {
			c.wake()
		}
	}
	clear(b.cursors)
	clear(b.shared)
	b.cursors, b.shared = b.cursors[:0], b.shared[:0]
}

// takeShared adds the frames read from a cursor to the batch.
func (m *Mailbox) takeShared(b *Batch, c *Cursor) {
	for i := range b.shared {
		s := &b.shared[i]
		b.Frames = append(b.Frames, s.Frame)
		b.bytes += len(s.Frame)
		b.Shared++
		if ballot := s.Ballots[c]; ballot.Box != nil {
			b.Shared = 0 // the frame may be replaced by a copy with this session's delivery id
			m.mu.Lock()
			m.takeVoted(b, ballot)
			m.mu.Unlock()
		}
	}
}

// capacity returns the bytes of the chunks that the batch holds.
func (b *Batch) capacity() (bytes int) {
	for _, c := range b.retired {
		bytes += cap(c.b)
	}
	return bytes
}

// room returns the remaining frames and bytes of the batch, divided by share.
func (b *Batch) room(share int) (frames, bytes int) {
	return (batchFrames - len(b.Frames) + share - 1) / share, (batchBytes - b.bytes + share - 1) / share
}

func (b *Batch) takeAll(l *lane, share int) {
	for frames, bytes := b.room(share); l.frames > 0 && frames > 0 && bytes > 0; frames-- {
		bytes -= b.pop(l)
	}
}

func (b *Batch) pop(l *lane) int {
	frame, retired, _ := l.pop(b.retired)
	b.retired = retired
	b.Frames = append(b.Frames, frame)
	b.bytes += len(frame)
	return len(frame)
}

// takeTracked takes deliveries as far as the window allows.
func (m *Mailbox) takeTracked(b *Batch, share int) {
	var now int64
	if m.opts.Mode == Client && m.tracked.frames > 0 {
		now = time.Now().UnixMilli()
	}
	for frames, bytes := b.room(share); m.tracked.frames > 0 && frames > 0 && bytes > 0; frames-- {
		m.dropExpired(b)
		if m.tracked.frames == 0 || m.opts.Mode == Client && m.unacked >= m.opts.MaxUnacked || m.isolating() {
			return
		}
		m.highest++
		r := m.ledger.at(m.highest)
		r.flags |= recordSent
		r.sentAt = now
		m.alone = r.flags&recordAlone != 0
		if r.inbox != nil {
			r.inbox.sent, r.inbox.inGap = max(r.inbox.sent, r.position), false
		}
		m.unacked++
		b.taken = append(b.taken, takenDelivery{id: m.highest, index: len(b.Frames)})
		bytes -= b.pop(&m.tracked)
		m.renumber(b, r)
	}
}

// takeStalled moves the stalled inboxes that have room to b.Feed, once the lane is half empty.
func (m *Mailbox) takeStalled(b *Batch) {
	if m.draining || len(m.stalled) == 0 || !m.halfEmpty() {
		return
	}
	kept := m.stalled[:0]
	for _, in := range m.stalled {
		if in.Worker && !m.acceptsJob(in.need) || !in.Worker && (!m.room(in.need) || in.paused()) {
			kept = append(kept, in)
			continue
		}
		in.stalled, in.need = false, 0
		b.Feed = append(b.Feed, in)
	}
	clear(m.stalled[len(kept):])
	m.stalled = kept
}

// halfEmpty reports whether there is enough room to resume reading the log. Resuming earlier
// would read one frame at a time.
func (m *Mailbox) halfEmpty() bool {
	if m.tracked.frames == 0 {
		return true
	}
	if m.opts.Mode == Client && m.ledger.len() > openRecords*m.opts.MaxUnacked/2 {
		return false
	}
	return m.tracked.bytes <= m.queueLimit()/2 && m.tracked.frames <= maxQueueFrames/2
}

// Written records that the pump wrote b at now, in ms of the gateway's uptime.
func (m *Mailbox) Written(b *Batch, now int64) {
	if m.opts.Mode != Auto && len(b.Gaps) == 0 {
		return
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.gapsWritten(now)
	if m.opts.Mode != Auto {
		return
	}
	next := 0
	for i, frame := range b.Frames {
		m.written += uint64(len(frame))
		if next < len(b.taken) && b.taken[next].index == i {
			if id := b.taken[next].id; id >= m.ledger.first {
				r := m.ledger.at(id)
				r.sentAt, r.sentEnd = now, m.written
			}
			next++
		}
	}
	m.castWritten(b)
}
