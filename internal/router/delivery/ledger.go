package delivery

// record is the state of one delivery that takes an ack.
type record struct {
	inbox    *Inbox
	position int64  // none until the tail has read the message
	sentAt   int64  // Auto mode: the gateway's uptime in ms at the write; Client mode: the Unix ms of the take
	sentEnd  uint64 // Auto mode: the mailbox's written bytes after this frame; 0 before the write
	ahead    uint32 // wire id minus ledger id, as encoded in the queued frame
	attempts uint8
	flags    recordFlags
}

type recordFlags uint8

const (
	recordSent recordFlags = 1 << iota
	recordDone
	recordNacked   // awaits redelivery under a new id
	recordVotes    // has a ballot in a tracked send
	recordReported // [Inbox.Done] receives it
	recordDetached // it does not hold the watermark back
	recordAlone    // see [History].Alone
)

// NoPosition is the position before the first.
const NoPosition int64 = -1

const none = NoPosition

// ledger holds the deliveries from the oldest open one to the newest. Ids are consecutive and
// start at 1.
type ledger struct {
	ring  []record // length is a power of two
	first uint64   // id of the oldest record
	next  uint64   // id of the next delivery
}

func newLedger() ledger { return ledger{first: 1, next: 1} }

func (l *ledger) len() int { return int(l.next - l.first) }

func (l *ledger) add(r record) (id uint64) {
	if l.len() == len(l.ring) {
		l.grow()
	}
	id = l.next
	l.ring[id&uint64(len(l.ring)-1)] = r
	l.next++
	return id
}

func (l *ledger) grow() {
	size := max(16, 2*len(l.ring))
	ring := make([]record, size)
	for id := l.first; id < l.next; id++ {
		ring[id&uint64(size-1)] = l.ring[id&uint64(len(l.ring)-1)]
	}
	l.ring = ring
}

// at returns the record of an id that is not below first.
func (l *ledger) at(id uint64) *record { return &l.ring[id&uint64(len(l.ring)-1)] }

// trim drops the done records at the front.
func (l *ledger) trim() {
	for l.first < l.next && l.at(l.first).flags&recordDone != 0 {
		*l.at(l.first) = record{}
		l.first++
	}
}

// lowest returns the lowest known position among the open deliveries that hold back the
// inbox's watermark.
func (l *ledger) lowest(in *Inbox) (position int64, ok bool) {
	for id := l.first; id < l.next; id++ {
		r := l.at(id)
		if r.inbox != in || r.flags&(recordDone|recordDetached) != 0 || r.position == none {
			continue
		}
		if !ok || r.position < position {
			position, ok = r.position, true
		}
	}
	return position, ok
}
