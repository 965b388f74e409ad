package ring

import "slices"

// The classes without a bit in [Message.Classes].
const (
	// Every matches all messages.
	Every = -1
	// Own uses [Join.Match], for filters beyond the 64 classes.
	Own = -2

	maxClass = 63
)

// Join configures a reader.
type Join struct {
	// Class is the filter class: 0 to 63, [Every] or [Own].
	Class int
	// Match is the filter of the class Own. It must be deterministic and must not call the ring.
	Match func(subject []byte) bool
	// Disconnect closes the reader if it falls behind the ring. Otherwise it continues with
	// the oldest message.
	Disconnect bool
	// Wake is called once when a message arrives for a reader that had read everything.
	// Lagged, if set, is called when the reader falls behind the ring. Both run with the
	// ring's lock held, and must not block or call the ring.
	Wake, Lagged func()
}

type state uint8

const (
	parked  state = iota // has read everything, and waits in the list of its class
	active               // is in the list of the slot that it reads next
	lagging              // its next message was evicted
	gone                 // is closed
)

// Reader is one cursor in a ring.
type Reader[T any] struct {
	// Data is for the caller. The ring does not use it.
	Data any

	ring       *Ring[T]
	join       Join
	next, prev *Reader[T]
	state      state
	since, at  uint64 // the first message after joining; the next to read, unless parked
	passed     tally  // the messages of its class before at
	lost       tally  // unreported evictions of messages that listed it in Only
	own        counts
}

// Lag is a reader's loss.
type Lag struct {
	// Missed and Bytes count the lost messages that match the reader's filter.
	Missed, Bytes uint64
	// Raw counts all messages that the reader skipped, matching or not.
	Raw uint64
}

// Join adds a reader for the messages published from now on. On a closed ring, its first Read
// reports closed.
func (r *Ring[T]) Join(j Join) *Reader[T] {
	if j.Class > maxClass || j.Class < Own || j.Class == Own && j.Match == nil || j.Wake == nil {
		panic("ring: a reader of no class, or without a wake-up")
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	rd := &Reader[T]{ring: r, join: j, since: r.head, at: r.head}
	for j.Class >= len(r.classes) {
		r.classes = append(r.classes, class[T]{})
	}
	r.readers++
	rd.passed = rd.counts().published
	if j.Class == Own {
		r.ownFilters = append(r.ownFilters, rd)
	}
	rd.park()
	return rd
}

// Read appends up to n messages to dst. They fit in bytes, except that the first may be
// larger. The lag precedes them. If more is false, Wake is called for the next message. A
// closed reader gets no further messages.
func (rd *Reader[T]) Read(dst []T, n, bytes int) (_ []T, lag Lag, more, closed bool) {
	r := rd.ring
	r.mu.Lock()
	defer r.mu.Unlock()
	if rd.state == gone {
		return dst, lag, false, true
	}
	lagged := rd.state == lagging
	if lagged {
		lag = rd.catchUp()
	} else if rd.state == active {
		rd.unlink()
	}
	if lagged && rd.join.Disconnect {
		rd.leave()
		return dst, lag, false, true
	}
	full := false
	first := len(dst)
	for size := 0; rd.state != parked && rd.at < r.head; rd.at++ {
		s := r.at(rd.at)
		if !rd.wants(s) {
			rd.pass(s)
			continue
		}
		if n == 0 || len(dst) > first && size+s.Size > bytes {
			full = true
			break
		}
		rd.pass(s)
		dst = append(dst, s.Item)
		n--
		size += s.Size
	}
	switch {
	case full:
		rd.state = active
		r.at(rd.at).waiting.push(rd)
	case rd.state != parked:
		rd.park()
	}
	r.release()
	r.report()
	if !full && r.closed {
		rd.leave()
		return dst, lag, false, true
	}
	return dst, lag, full, false
}

// catchUp moves a lagging reader to the oldest message, and returns its loss. The loss is the
// difference of two running totals of its class: the messages that have left the ring, and
// those that the reader has passed.
func (rd *Reader[T]) catchUp() Lag {
	removed := rd.counts().removed
	missed := removed.minus(rd.passed)
	lag := Lag{Missed: missed.n + rd.lost.n, Bytes: missed.bytes + rd.lost.bytes, Raw: rd.ring.tail - rd.at}
	rd.unlink()
	rd.state, rd.at, rd.passed, rd.lost = active, rd.ring.tail, removed, tally{}
	return lag
}

// pass counts a message as passed, if it is in the reader's class.
func (rd *Reader[T]) pass(s *slot[T]) {
	if rd.inClass(&s.Message) {
		rd.passed.add(s.Size)
	}
}

// park makes a reader wait for the next message of its class. The reader must not be in a list.
func (rd *Reader[T]) park() {
	rd.state = parked
	switch c := rd.join.Class; c {
	case Own:
	case Every:
		rd.ring.every.parked.push(rd)
	default:
		rd.ring.classes[c].parked.push(rd)
	}
}

// wants reports whether a message is for the reader.
func (rd *Reader[T]) wants(s *slot[T]) bool {
	if s.Only != nil {
		return slices.Contains(s.Only, rd)
	}
	return s.Except != rd && rd.inClass(&s.Message)
}

// inClass reports whether a message matches the reader's class.
func (rd *Reader[T]) inClass(m *Message[T]) bool {
	if m.Only != nil {
		return false
	}
	switch c := rd.join.Class; c {
	case Every:
		return true
	case Own:
		return rd.join.Match(m.Subject)
	default:
		return m.Classes&(1<<c) != 0
	}
}

type counts struct{ published, removed tally }

func (rd *Reader[T]) counts() counts {
	switch c := rd.join.Class; c {
	case Own:
		return rd.own
	case Every:
		return counts{rd.ring.every.published, rd.ring.every.removed}
	default:
		return counts{rd.ring.classes[c].published, rd.ring.classes[c].removed}
	}
}

// Leave removes the reader. It is idempotent.
func (rd *Reader[T]) Leave() {
	rd.ring.mu.Lock()
	defer rd.ring.mu.Unlock()
	if rd.state == gone {
		return
	}
	rd.unlink()
	rd.leave()
}

// leave closes a reader that is parked or in no list.
func (rd *Reader[T]) leave() {
	r := rd.ring
	if rd.state == parked {
		rd.unlink()
	}
	rd.state = gone
	if rd.join.Class == Own {
		i := slices.Index(r.ownFilters, rd)
		r.ownFilters = slices.Delete(r.ownFilters, i, i+1)
	}
	r.readers--
	r.release()
	r.report()
	if r.readers == 0 {
		r.slots = nil
	}
}

// unlink removes the reader from its current list.
func (rd *Reader[T]) unlink() {
	var l *list[T]
	switch rd.state {
	case active:
		l = &rd.ring.at(rd.at).waiting
	case lagging:
		l = &rd.ring.lagging
	case parked:
		switch c := rd.join.Class; c {
		case Own:
			return
		case Every:
			l = &rd.ring.every.parked
		default:
			l = &rd.ring.classes[c].parked
		}
	default:
		return
	}
	l.remove(rd)
}

// list is an unordered, intrusive list of readers.
type list[T any] struct{ first *Reader[T] }

func (l *list[T]) push(rd *Reader[T]) {
	rd.next, rd.prev = l.first, nil
	if l.first != nil {
		l.first.prev = rd
	}
	l.first = rd
}

func (l *list[T]) remove(rd *Reader[T]) {
	if rd.prev != nil {
		rd.prev.next = rd.next
	} else if l.first == rd {
		l.first = rd.next
	}
	if rd.next != nil {
		rd.next.prev = rd.prev
	}
	rd.next, rd.prev = nil, nil
}

// all iterates over the readers. yield may remove the current one.
func (l *list[T]) all(yield func(*Reader[T]) bool) {
	for rd := l.first; rd != nil; {
		next := rd.next
		if !yield(rd) {
			return
		}
		rd = next
	}
}
