package delivery

import "slices"

// Watermark returns the highest position up to which all messages are done (S5). at is the
// tail's position, which counts only while the tail feeds the inbox.
func (in *Inbox) Watermark(at int64) (position int64) {
	in.box.mu.Lock()
	defer in.box.mu.Unlock()
	return in.watermark(at)
}

func (in *Inbox) watermark(at int64) int64 {
	at = in.offeredUpTo(at)
	if lowest, ok := in.box.ledger.lowest(in); ok && lowest-1 < at {
		at = lowest - 1
	}
	passed, _ := in.findAhead(at + 1)
	in.ahead = in.ahead[passed:]
	passed, _ = slices.BinarySearch(in.answered, at+1)
	in.answered = in.answered[passed:]
	return at
}

// offeredUpTo returns what the watermark would be without open deliveries. The caller holds the mailbox's lock.
func (in *Inbox) offeredUpTo(at int64) int64 {
	if in.feeder != FedByTail || at < in.at {
		at = in.at
	}
	if in.cut {
		at = min(at, in.cutAt)
	}
	if in.notice != nil {
		at = min(at, in.notice.hold)
	}
	return at
}

// Progressed reports whether [Inbox.Due] or [Inbox.Handed] may have changed for any inbox since the
// last call. It lets the periodic commit skip an idle session without taking a lock.
func (m *Mailbox) Progressed() bool { return !m.quiet.Load() && !m.quiet.Swap(true) }

// markProgress makes the next call of Progressed report true. The caller holds mu.
func (m *Mailbox) markProgress() {
	if m.quiet.Load() { // a load is cheaper than a store
		m.quiet.Store(false)
	}
}

// markDue makes a commit due. The caller holds the mailbox's lock.
func (in *Inbox) markDue() {
	in.commitDue = true
	in.box.markProgress()
}

// Due reports whether the watermark may have advanced since the last call.
func (in *Inbox) Due() bool {
	in.box.mu.Lock()
	defer in.box.mu.Unlock()
	due := in.commitDue
	in.commitDue = false
	return due
}

// Committing records that a commit of position starts. It reports false if an earlier commit
// covers the position.
func (in *Inbox) Committing(position int64) bool {
	in.box.mu.Lock()
	defer in.box.mu.Unlock()
	if position <= max(in.saved, in.commit) {
		return false
	}
	in.commit = position
	return true
}

// Committed records that the commit succeeded.
func (in *Inbox) Committed() {
	in.box.mu.Lock()
	defer in.box.mu.Unlock()
	in.saved = in.commit
}

// Renew makes a commit due, although no delivery has finished.
func (in *Inbox) Renew() {
	in.box.mu.Lock()
	defer in.box.mu.Unlock()
	in.markDue()
}

// SetSaved records the stored position, before the inbox is fed.
func (in *Inbox) SetSaved(position int64) {
	in.box.mu.Lock()
	defer in.box.mu.Unlock()
	in.saved, in.commit = position, position
}

// Uncommitted records that the commit failed, and makes another one due.
func (in *Inbox) Uncommitted() {
	in.box.mu.Lock()
	defer in.box.mu.Unlock()
	in.commit = in.saved
	in.markDue()
}

// Handed returns the highest position sent to this or an earlier session, if it is above the
// watermark, and otherwise [NoPosition]. Messages up to it will be redeliveries.
func (in *Inbox) Handed(watermark int64) int64 {
	in.box.mu.Lock()
	defer in.box.mu.Unlock()
	if highest := max(in.Repeats, in.sent); highest > watermark {
		return highest
	}
	return none
}

// HandedLive is Handed for live deliveries without a position. It returns the highest such seq
// sent to this or an earlier session, or 0. seen is the highest seq that the tail has read.
func (in *Inbox) HandedLive(seen uint64) uint64 {
	in.box.mu.Lock()
	defer in.box.mu.Unlock()
	highest := in.RepeatsSeq
	for i := range in.expected.len() {
		if e := in.expected.at(i); e.id != 0 && e.id <= in.box.highest {
			highest = max(highest, e.seq)
		}
	}
	if highest <= seen && in.expected.len() == 0 {
		return 0
	}
	return highest
}

// Stop makes the inbox accept no new messages. Live deliveries still get their positions (S7).
func (in *Inbox) Stop() {
	in.box.mu.Lock()
	defer in.box.mu.Unlock()
	in.stopped = true
	in.held, in.heldSize = nil, 0
}

// Detach records that the tail offers the inbox nothing after position. The watermark
// never passes that position, however far the tail advances.
func (in *Inbox) Detach(position int64) {
	in.box.mu.Lock()
	defer in.box.mu.Unlock()
	in.cutAfter(max(position, in.at))
}

// cutAfter keeps the watermark at or below position, unless it has a limit already.
func (in *Inbox) cutAfter(position int64) {
	if !in.cut {
		in.cut, in.cutAt = true, position
	}
}

// Expecting reports whether a live delivery still waits for its position. seen is the highest
// seq that the tail has read. If the tail feeds the inbox, a seq that it has skipped was never
// stored.
func (in *Inbox) Expecting(seen uint64) bool {
	in.box.mu.Lock()
	defer in.box.mu.Unlock()
	n := in.expected.len()
	return n > 0 && (in.feeder != FedByTail || in.expected.at(n-1).seq > seen)
}

// Behind reports whether live deliveries wait for their positions while the inbox has no feeder.
func (in *Inbox) Behind() bool {
	in.box.mu.Lock()
	defer in.box.mu.Unlock()
	return in.feeder == FedByNobody && in.expected.len() > 0
}

// Unfinished is a delivery that is not done.
type Unfinished struct {
	Position uint64
	// Attempts is the number of times that the message is known to have been sent.
	Attempts uint8
	// Out reports that the delivery was sent and has neither an ack nor a nack.
	Out bool
}

// Unfinished returns the deliveries of an inbox that are not done and have a position,
// oldest first.
func (in *Inbox) Unfinished() []Unfinished {
	m := in.box
	m.mu.Lock()
	defer m.mu.Unlock()
	var list []Unfinished
	for id := m.ledger.first; id < m.ledger.next; id++ {
		r := m.ledger.at(id)
		if r.inbox != in || r.flags&recordDone != 0 || r.position == none {
			continue
		}
		u := Unfinished{Position: uint64(r.position), Attempts: r.attempts, Out: r.flags&(recordSent|recordNacked) == recordSent}
		if r.flags&recordSent != 0 {
			u.Attempts++
		}
		list = append(list, u)
	}
	return list
}
