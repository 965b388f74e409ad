package delivery

import "slices"

// The watermark cannot pass an open delivery, and a program without a handler leaves one open for good. So an inbox
// also tells its owner which later messages are finished (delivery rule S10).

// maxAnswered bounds the replies that an inbox remembers above its watermark. Further ones are
// finished only by their acks.
const maxAnswered = 1 << 17

// Finished describes the finished messages of an inbox above its watermark.
type Finished struct {
	Watermark int64
	// UpTo ends the part in which each message is finished, unless it is open or has become a retry.
	UpTo int64
	// Last is the highest position in that part that this session has finished.
	Last int64
	// Answered are the replies whose copies the pump has taken, in ascending order. They may lie beyond UpTo. It is
	// empty unless the client holds an open delivery.
	Answered []int64
	// Waiting reports that Answered is not complete yet.
	Waiting bool
	// Changes counts the messages that have finished so far.
	Changes uint64
	// sent has the open deliveries by position, and whether the pump has taken them.
	sent map[int64]bool
}

// Has reports whether a message above the watermark is finished, or has become a retry. If the client has been sent
// the original of a reply, only its ack finishes that.
func (f *Finished) Has(position int64) bool {
	sent, open := f.sent[position]
	_, answered := slices.BinarySearch(f.Answered, position)
	return answered && !sent || position <= f.UpTo && !open
}

// Finished returns the messages that are finished now. at is as for [Inbox.Watermark].
func (in *Inbox) Finished(at int64) Finished {
	m := in.box
	m.mu.Lock()
	defer m.mu.Unlock()
	f := Finished{Watermark: in.watermark(at), UpTo: in.offeredUpTo(at), Changes: in.finishes, sent: map[int64]bool{}}
	f.Last = min(f.UpTo, in.finishedTo)
	held := false
	for id := m.ledger.first; id < m.ledger.next; id++ {
		if r := m.ledger.at(id); r.inbox == in && r.flags&recordDone == 0 {
			f.sent[r.position] = f.sent[r.position] || r.flags&recordSent != 0
			held = held || r.flags&recordSent != 0
		}
	}
	if held && m.replies.frames == 0 && !m.closed {
		f.Answered = slices.Clone(in.answered)
	}
	f.Waiting = len(f.Answered) < len(in.answered)
	return f
}

// Answered records that the mailbox has queued the copy of a reply.
func (in *Inbox) Answered(position int64) {
	in.box.mu.Lock()
	defer in.box.mu.Unlock()
	if !in.stopped && len(in.answered) < maxAnswered {
		i, _ := slices.BinarySearch(in.answered, position)
		in.answered = slices.Insert(in.answered, i, position)
		in.markDue()
	}
}

// FinishedBeyond reports whether a message above a result of [Inbox.Watermark] may be finished.
func (in *Inbox) FinishedBeyond(watermark int64) bool {
	in.box.mu.Lock()
	defer in.box.mu.Unlock()
	return in.finishedTo > watermark || len(in.answered) > 0
}

// ForgetAnswered forgets some replies, whose positions ascend.
func (in *Inbox) ForgetAnswered(positions []int64) {
	in.box.mu.Lock()
	defer in.box.mu.Unlock()
	in.answered = slices.DeleteFunc(in.answered, func(position int64) bool {
		_, found := slices.BinarySearch(positions, position)
		return found
	})
}

// Pass records that the feeder has skipped a message which needs no delivery.
func (in *Inbox) Pass(position int64) {
	in.box.mu.Lock()
	defer in.box.mu.Unlock()
	in.finish(position)
}

// finish makes a commit due for a message that is done or skipped. Otherwise it would count against the storage quota
// until a later message is done. The caller holds the mailbox's lock, here and below.
func (in *Inbox) finish(position int64) {
	in.finishedTo = max(in.finishedTo, position)
	in.finishes++
	in.markDue()
}

// advance raises at. The last commit may have come before that, and so have missed a finished message.
func (in *Inbox) advance(position int64) {
	if in.at < min(in.finishedTo, position) {
		in.markDue()
	}
	in.at = max(in.at, position)
}
