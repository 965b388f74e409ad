package delivery

import (
	"cmp"
	"slices"
)

// A delivery can be done although the watermark is below it: the client has acknowledged it out of
// order, or it was delivered before an older message, either live or as a retry. The ledger forgets
// the second kind too early, so the inbox lists those itself until the watermark passes them.

// ahead is a message that may be done before the watermark reaches it.
type ahead struct {
	position int64
	id       uint64 // in the ledger; 0 if an earlier session has finished it
}

// SetDoneAhead passes on the result of [Inbox.DoneAhead] of an earlier session, before the inbox is
// fed. The inbox does not deliver these messages.
func (in *Inbox) SetDoneAhead(positions []uint64) {
	in.box.mu.Lock()
	defer in.box.mu.Unlock()
	for _, position := range positions {
		in.ahead = append(in.ahead, ahead{position: int64(position)})
	}
}

// DoneAhead returns the positions above a watermark whose deliveries are done, in ascending order.
// That includes nacked deliveries that have become retries.
func (in *Inbox) DoneAhead(watermark int64) (positions []uint64) {
	in.box.mu.Lock()
	defer in.box.mu.Unlock()
	l := &in.box.ledger
	for _, a := range in.ahead {
		if a.id < l.first && a.position > watermark {
			positions = append(positions, uint64(a.position))
		}
	}
	for id := l.first; id < l.next; id++ {
		if r := l.at(id); r.inbox == in && r.flags&recordDone != 0 && r.position > watermark {
			positions = append(positions, uint64(r.position))
		}
	}
	slices.Sort(positions)
	return slices.Compact(positions)
}

// addAhead lists the newest delivery of the message at a position. The caller holds the mailbox's lock.
func (in *Inbox) addAhead(position int64, id uint64) {
	if i, found := in.findAhead(position); found {
		in.ahead[i].id = id
	} else {
		in.ahead = slices.Insert(in.ahead, i, ahead{position, id})
	}
}

// findAhead returns the index at which in.ahead has a position, or would have it. The caller holds
// the mailbox's lock.
func (in *Inbox) findAhead(position int64) (i int, found bool) {
	return slices.BinarySearchFunc(in.ahead, position, func(a ahead, position int64) int { return cmp.Compare(a.position, position) })
}
