package ring

import (
	"math/bits"
	"sync"
	"sync/atomic"
)

const (
	// The default limits of a ring.
	DefaultCapacity = 1024
	DefaultBytes    = 4 << 20

	minSlots = 8
)

// Options configure a ring. Zero values select the defaults.
type Options[T any] struct {
	// Capacity is the maximum number of messages. It is rounded up to a power of two, and is
	// at least 2.
	Capacity int
	// Bytes limits the total size of the messages. An empty ring accepts one larger message.
	Bytes int
	// Missed, if set, is called for each reader that loses a tracked message. It runs with the
	// ring's lock held and must not call the ring.
	Missed func(rd *Reader[T], item T)
	// Counters, if set, may be shared with other rings.
	Counters *Counters
}

// Counters are the totals of several rings. The zero value is ready. It must not be copied.
type Counters struct {
	// Lagged counts the times that a reader fell behind its ring.
	Lagged          atomic.Uint64
	Messages, Bytes atomic.Int64
}

// Message is an item to publish, with its audience.
type Message[T any] struct {
	Item T
	Size int // bytes
	// Classes has bit c set if the message matches class c. The class [Every] needs no bit.
	Classes uint64
	// Subject is for readers of the class [Own]. The ring retains it, so it must not change.
	Subject []byte
	// Except, if set, is a reader that does not get the message, such as its sender.
	Except *Reader[T]
	// Only, if not nil, lists the only readers that get the message, whatever their class.
	Only []*Reader[T]
	// Tracked enables [Options.Missed] for the message.
	Tracked bool
}

// tally counts messages and their bytes.
type tally struct{ n, bytes uint64 }

func (t *tally) add(size int) { t.n++; t.bytes += uint64(size) }

func (t tally) minus(u tally) tally { return tally{t.n - u.n, t.bytes - u.bytes} }

// class is one filter class. Its totals run whether or not it has readers, so its number can
// pass from one filter to another.
type class[T any] struct {
	published tally // all messages of the class
	removed   tally // those that have left the ring
	parked    list[T]
}

type slot[T any] struct {
	Message[T]
	waiting list[T] // the readers whose next message this is
}

// Ring holds the unread messages of one address. Its methods, and those of its readers, are
// safe for concurrent use.
type Ring[T any] struct {
	opts Options[T]

	mu    sync.Mutex
	slots []slot[T] // a power of two, up to the capacity
	// The ring holds the messages numbered tail to head-1.
	head, tail uint64
	bytes      int
	peak       int // the most messages held since the last check for shrinking
	readers    int
	closed     bool

	every   class[T]
	classes []class[T] // up to the highest class ever joined
	// ownFilters lists the readers of the class Own. Each costs one Match call per message.
	ownFilters []*Reader[T]
	// lagging lists the readers whose next message was evicted.
	lagging list[T]
	lagged  uint64
	counted Stats // the part of the stats that Counters include
}

// New returns an empty ring.
func New[T any](o Options[T]) *Ring[T] {
	if o.Capacity <= 0 {
		o.Capacity = DefaultCapacity
	}
	o.Capacity = 1 << bits.Len(uint(max(o.Capacity, 2)-1))
	if o.Bytes <= 0 {
		o.Bytes = DefaultBytes
	}
	return &Ring[T]{opts: o}
}

// Capacity returns the maximum number of messages.
func (r *Ring[T]) Capacity() int { return r.opts.Capacity }

// Stats are the contents and the totals of a ring.
type Stats struct {
	Messages, Bytes int
	Readers         int
	// Lagged counts the times that a reader fell behind the ring.
	Lagged uint64
}

// Stats returns the ring's contents and totals.
func (r *Ring[T]) Stats() Stats {
	r.mu.Lock()
	defer r.mu.Unlock()
	return Stats{int(r.head - r.tail), r.bytes, r.readers, r.lagged}
}

// Publish adds a message and wakes the parked readers that want it. It returns the message's
// consecutive number. ok is false if the ring is closed. Publish never blocks.
func (r *Ring[T]) Publish(m Message[T]) (number uint64, ok bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.closed {
		return 0, false
	}
	number = r.head
	if r.readers == 0 {
		r.head++
		r.tail = r.head
		return number, true
	}
	for r.tail < r.head && (int(r.head-r.tail) == r.opts.Capacity || r.bytes+m.Size > r.opts.Bytes) {
		r.evict()
	}
	if m.Only == nil {
		m.Classes = r.count(m.Classes, m.Size)
	} else {
		m.Classes = 0
	}
	s := r.write(m)
	r.head++
	r.wake(s, number)
	r.release()
	r.report()
	return number, true
}

// report updates the shared counters.
func (r *Ring[T]) report() {
	c := r.opts.Counters
	if c == nil {
		return
	}
	if n := int(r.head-r.tail) - r.counted.Messages; n != 0 {
		c.Messages.Add(int64(n))
		r.counted.Messages += n
	}
	if n := r.bytes - r.counted.Bytes; n != 0 {
		c.Bytes.Add(int64(n))
		r.counted.Bytes += n
	}
	if n := r.lagged - r.counted.Lagged; n != 0 {
		c.Lagged.Add(n)
		r.counted.Lagged += n
	}
}

// count adds a message to the totals of its classes. It returns the classes without the bits
// above the highest class ever joined.
func (r *Ring[T]) count(classes uint64, size int) uint64 {
	if n := len(r.classes); n < 64 {
		classes &= 1<<n - 1
	}
	r.every.published.add(size)
	for rest := classes; rest != 0; rest &= rest - 1 {
		r.classes[bits.TrailingZeros64(rest)].published.add(size)
	}
	return classes
}

// write puts a message into the next slot.
func (r *Ring[T]) write(m Message[T]) *slot[T] {
	kept := int(r.head - r.tail)
	if kept == len(r.slots) {
		r.resize(max(minSlots, 2*kept))
	}
	s := r.at(r.head)
	s.Message = m
	r.bytes += m.Size
	r.peak = max(r.peak, kept+1)
	return s
}

func (r *Ring[T]) at(number uint64) *slot[T] { return &r.slots[number&uint64(len(r.slots)-1)] }

// resize moves the messages to n slots, at most the capacity.
func (r *Ring[T]) resize(n int) {
	n = min(n, r.opts.Capacity)
	slots := make([]slot[T], n)
	for i := r.tail; i < r.head; i++ {
		slots[i&uint64(n-1)] = *r.at(i)
	}
	r.slots, r.peak = slots, int(r.head-r.tail)
}

// wake moves the parked readers that want a message to its slot.
func (r *Ring[T]) wake(s *slot[T], number uint64) {
	if s.Only != nil {
		for _, rd := range s.Only {
			if rd.ring == r && rd.state == parked {
				r.unpark(rd, s, number)
			}
		}
		return
	}
	if e := s.Except; e != nil && (e.ring != r || e.state == gone) {
		s.Except = nil
	}
	r.wakeAll(&r.every.parked, s, number)
	for rest := s.Classes; rest != 0; rest &= rest - 1 {
		r.wakeAll(&r.classes[bits.TrailingZeros64(rest)].parked, s, number)
	}
	for _, rd := range r.ownFilters {
		if rd.join.Match(s.Subject) {
			rd.own.published.add(s.Size)
			if rd.state == parked {
				r.wakeOne(rd, s, number)
			}
		}
	}
}

func (r *Ring[T]) wakeAll(l *list[T], s *slot[T], number uint64) {
	if l.first == nil {
		return
	}
	for rd := range l.all {
		r.wakeOne(rd, s, number)
	}
}

// wakeOne unparks a reader at a message. An excepted reader passes the message and stays parked.
func (r *Ring[T]) wakeOne(rd *Reader[T], s *slot[T], number uint64) {
	if rd == s.Except {
		rd.passed.add(s.Size)
		return
	}
	r.unpark(rd, s, number)
}

func (r *Ring[T]) unpark(rd *Reader[T], s *slot[T], number uint64) {
	rd.unlink()
	rd.state, rd.at = active, number
	s.waiting.push(rd)
	rd.join.Wake()
}

// evict drops the oldest message although it is unread. Its readers become lagging.
func (r *Ring[T]) evict() {
	s := r.at(r.tail)
	for rd := range s.waiting.all {
		rd.unlink()
		rd.state = lagging
		r.lagging.push(rd)
		r.lagged++
		if rd.join.Lagged != nil {
			rd.join.Lagged()
		}
	}
	if s.Tracked && r.opts.Missed != nil {
		for rd := range r.lagging.all {
			if rd.wants(s) {
				r.opts.Missed(rd, s.Item)
			}
		}
	}
	if e := s.Except; e != nil && e.state == lagging && e.inClass(&s.Message) {
		e.passed.add(s.Size)
	}
	for _, rd := range s.Only {
		if rd.ring == r && rd.state == lagging {
			rd.lost.add(s.Size)
		}
	}
	r.drop(s)
}

// drop removes the oldest message.
func (r *Ring[T]) drop(s *slot[T]) {
	if s.Only == nil {
		r.every.removed.add(s.Size)
		for rest := s.Classes; rest != 0; rest &= rest - 1 {
			r.classes[bits.TrailingZeros64(rest)].removed.add(s.Size)
		}
		for _, rd := range r.ownFilters {
			if r.tail >= rd.since && rd.join.Match(s.Subject) {
				rd.own.removed.add(s.Size)
			}
		}
	}
	r.bytes -= s.Size
	s.Message = Message[T]{}
	r.tail++
}

// release drops the messages that every reader has passed, and shrinks an empty ring. It drops
// nothing while a reader lags, because that reader resumes at the tail.
func (r *Ring[T]) release() {
	if r.lagging.first != nil {
		return
	}
	for r.tail < r.head {
		s := r.at(r.tail)
		if s.waiting.first != nil {
			return
		}
		r.drop(s)
	}
	if n := len(r.slots); n > minSlots && r.peak <= n/4 {
		r.resize(n / 2)
	}
	r.peak = 0
}

// Close stops publishing. Readers still get the remaining messages.
func (r *Ring[T]) Close() {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.closed {
		return
	}
	r.closed = true
	for l := range r.parkedLists {
		for rd := range l.all {
			rd.join.Wake()
		}
	}
	for _, rd := range r.ownFilters {
		if rd.state == parked {
			rd.join.Wake()
		}
	}
}

// parkedLists iterates over the lists of parked readers.
func (r *Ring[T]) parkedLists(yield func(*list[T]) bool) {
	if !yield(&r.every.parked) {
		return
	}
	for i := range r.classes {
		if !yield(&r.classes[i].parked) {
			return
		}
	}
}
