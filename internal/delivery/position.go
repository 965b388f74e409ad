package delivery

// Watermark returns the highest position up to which everything is done, if
// the log was handed on up to at (S5).
func (in *Inbox) Watermark(at int64) (position int64) {
	m := in.box
	m.mu.Lock()
	defer m.mu.Unlock()
	if in.feeder != FedByTail || at < in.at {
		at = in.at
	}
	if in.cut {
		at = min(at, in.cutAt)
	}
	if lowest, ok := m.ledger.lowest(in); ok && lowest-1 < at {
		return lowest - 1
	}
	return at
}

// Due reports whether the inbox has something worth committing: deliveries
// that became done since the last call.
func (in *Inbox) Due() bool {
	in.box.mu.Lock()
	defer in.box.mu.Unlock()
	due := in.moved
	in.moved = false
	return due
}

// Committing records what is handed to the store, and reports whether that is
// more than was handed to it before.
func (in *Inbox) Committing(position int64) bool {
	in.box.mu.Lock()
	defer in.box.mu.Unlock()
	if position <= max(in.saved, in.commit) {
		return false
	}
	in.commit = position
	return true
}

// Committed records that the store has taken what was handed to it.
func (in *Inbox) Committed() {
	in.box.mu.Lock()
	defer in.box.mu.Unlock()
	in.saved = in.commit
}

// Renew makes the position due although nothing became done.
func (in *Inbox) Renew() {
	in.box.mu.Lock()
	defer in.box.mu.Unlock()
	in.moved = true
}

// SetSaved records a position that was stored for the inbox before it was fed.
func (in *Inbox) SetSaved(position int64) {
	in.box.mu.Lock()
	defer in.box.mu.Unlock()
	in.saved, in.commit = position, position
}

// Uncommitted records that the store has not taken what was handed to it.
func (in *Inbox) Uncommitted() {
	in.box.mu.Lock()
	defer in.box.mu.Unlock()
	in.commit, in.moved = in.saved, true
}

// Handed returns the highest position of a delivery that went out, of this
// session or of those before it, if that is above the watermark: up to there
// messages will come again. It is [NoPosition] otherwise.
func (in *Inbox) Handed(watermark int64) int64 {
	in.box.mu.Lock()
	defer in.box.mu.Unlock()
	if highest := max(in.Repeats, in.sent); highest > watermark {
		return highest
	}
	return none
}

// HandedLive returns the highest seq of a live delivery, of this session or of
// those before it, that the log has not shown, so that it has no position: up to
// there messages of this gateway may come again. seen is what the tail has
// shown. It is 0 if there is none.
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

// Stop makes the inbox take nothing more that is new. Live deliveries are
// still given their positions (S7).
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

// Expecting reports whether a live delivery has yet to be seen in the log. seen
// is what the tail has shown: what it has passed over was never stored.
func (in *Inbox) Expecting(seen uint64) bool {
	in.box.mu.Lock()
	defer in.box.mu.Unlock()
	n := in.expected.len()
	return n > 0 && (in.feeder != FedByTail || in.expected.at(n-1).seq > seen)
}

// Behind reports whether live deliveries have yet to be seen in the log and
// nobody reads it for the inbox.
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
