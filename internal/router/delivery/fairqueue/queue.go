package fairqueue

import (
	"hash/maphash"
	"sync"
	"sync/atomic"
)

// Reject is the reason why a message was not queued.
type Reject uint8

// The reasons.
const (
	Taken    Reject = iota
	Oversize        // it costs more than the whole budget
	Foreign         // its sender is out of scope
	AtGate          // the queue is shut
)

// Result is the result of [Queue.Push].
type Result struct {
	Reject Reject
	// Evicted counts the messages that made room for it.
	Evicted int
	// Woke reports that the reader was woken.
	Woke bool
}

// Gap is the reader's unreported loss.
type Gap struct {
	// Count and Bytes are the number and the cost of the evicted and oversize messages.
	Count, Bytes uint64
	// Oversize counts the oversize messages among them.
	Oversize uint64
}

// Stats are the contents and the totals of a queue.
type Stats struct {
	Messages, Bytes, Principals int
	// Evicted and Oversize are indexed by the sender's class.
	Evicted, Oversize [Classes]uint64
	// Starved counts the visits at which a bucket's next message exceeded its deficit.
	Starved uint64
}

// Queue is one reader's queue. All methods are safe for concurrent use.
type Queue[T any] struct {
	opts    Options
	seed    maphash.Seed
	evicted func(T) // may be nil

	mu     sync.Mutex
	shut   bool
	asleep bool // the reader has emptied the queue
	nodes  []node[T]
	free   int32 // first unused node
	// The ends of the list of all messages.
	oldest, newest int32
	messages       int
	bytes          int

	table   []*bucket // by hash, chained; a power of two
	buckets int       // the number of buckets with messages
	spare   *bucket   // empty buckets for reuse
	// current is the visited bucket. granted reports that it has received its quantum.
	current *bucket
	granted bool

	gap     Gap
	stats   Stats
	counted Stats // the part of stats and of the contents that Counters include
}

const none int32 = -1

// node is a queued message. Nodes live in one slice, which saves allocations and garbage
// collection.
type node[T any] struct {
	item         T
	cost         int
	of           *bucket
	behind       int32 // the next node of its bucket, or the next unused one
	older, newer int32
}

// bucket holds the messages of one sender. It is in the rotation while it has any.
type bucket struct {
	name        []byte
	hash        uint64
	chain       *bucket // of the table, or of the spare
	first, last int32
	messages    int
	bytes       int
	deficit     int
	class       Class
	next, prev  *bucket // the rotation
}

// New returns an empty queue. evicted, if set, receives each evicted or cleared message. It runs
// with the queue's lock held and must not call the queue.
func New[T any](o Options, evicted func(T)) *Queue[T] {
	return &Queue[T]{
		opts: o.withDefaults(), seed: maphash.MakeSeed(), evicted: evicted, shut: o.Shut, asleep: true,
		free: none, oldest: none, newest: none,
	}
}

// Open makes the queue accept messages. It reports whether the queue was shut.
func (r *Queue[T]) Open() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	was := r.shut
	r.shut = false
	return was
}

// Shut makes the queue reject messages. Queued messages stay.
func (r *Queue[T]) Shut() {
	r.mu.Lock()
	r.shut = true
	r.mu.Unlock()
}

// Push queues a message. An empty principal is the system. Push never blocks.
func (r *Queue[T]) Push(principal []byte, cost int, item T) (res Result) {
	r.mu.Lock()
	defer r.mu.Unlock()
	switch {
	case r.shut:
		return Result{Reject: AtGate}
	case !r.opts.Scope.takes(principal):
		return Result{Reject: Foreign}
	case cost > r.opts.Budget:
		r.stats.Oversize[ClassOf(principal)]++
		r.gap.Oversize++
		r.gap.Count++
		r.gap.Bytes += uint64(cost)
		r.report()
		return Result{Reject: Oversize, Woke: r.wake()}
	}
	for r.bytes+cost > r.opts.Budget {
		r.evict(r.victim())
		res.Evicted++
	}
	b := r.bucket(principal)
	if b.messages >= r.opts.PerPrincipal {
		r.evict(b)
		res.Evicted++
		b = r.bucket(principal) // it may have been emptied
	}
	r.append(b, cost, item)
	r.report()
	res.Woke = r.wake()
	return res
}

func (r *Queue[T]) wake() bool {
	if !r.asleep {
		return false
	}
	r.asleep = false
	if r.opts.Wake != nil {
		r.opts.Wake()
	}
	return true
}

// victim returns the bucket to evict from.
func (r *Queue[T]) victim() *bucket {
	if !r.opts.Fattest {
		return r.nodes[r.oldest].of
	}
	fattest := r.current
	for b := r.current.next; b != r.current; b = b.next {
		if b.bytes > fattest.bytes {
			fattest = b
		}
	}
	return fattest
}

func (r *Queue[T]) evict(b *bucket) {
	r.stats.Evicted[b.class]++
	r.gap.Count++
	r.gap.Bytes += uint64(r.nodes[b.first].cost)
	if item := r.remove(b); r.evicted != nil {
		r.evicted(item)
	}
}

// report updates the shared counters.
func (r *Queue[T]) report() {
	c := r.opts.Counters
	if c == nil {
		return
	}
	for class := range Classes {
		add(&c.Evicted[class], r.stats.Evicted[class], &r.counted.Evicted[class])
		add(&c.Oversize[class], r.stats.Oversize[class], &r.counted.Oversize[class])
	}
	add(&c.Starved, r.stats.Starved, &r.counted.Starved)
	if n := r.buckets - r.counted.Principals; n != 0 {
		c.Principals.Add(int64(n))
		r.counted.Principals = r.buckets
	}
	if n := r.bytes - r.counted.Bytes; n != 0 {
		c.Bytes.Add(int64(n))
		r.counted.Bytes = r.bytes
	}
}

func add(to *atomic.Uint64, is uint64, was *uint64) {
	if is != *was {
		to.Add(is - *was)
		*was = is
	}
}

// Pop returns the next message. If there is none, the next Push wakes the reader.
func (r *Queue[T]) Pop() (item T, ok bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	b := r.turn(r.opts.Budget)
	if b == nil {
		r.asleep = true
		return item, false
	}
	item = r.serve(b)
	r.report()
	return item, true
}

// Take appends up to n messages to dst, and stops once they cost the given bytes. If more is false,
// the next Push wakes the reader.
func (r *Queue[T]) Take(dst []T, n, bytes int) (_ []T, more bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for ; n > 0 && bytes > 0; n-- {
		b := r.turn(r.opts.Budget)
		if b == nil {
			break
		}
		bytes -= r.nodes[b.first].cost
		dst = append(dst, r.serve(b))
	}
	r.report()
	r.asleep = r.messages == 0
	return dst, !r.asleep
}

// Drain appends up to n messages to dst that cost at most budget together. It skips the buckets
// whose first message does not fit. If more is false, the next Push wakes the reader.
func (r *Queue[T]) Drain(dst []T, n, budget int) (_ []T, bytes int, more bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for ; n > 0; n-- {
		b := r.turn(budget - bytes)
		if b == nil {
			break
		}
		bytes += r.nodes[b.first].cost
		dst = append(dst, r.serve(b))
	}
	r.report()
	r.asleep = r.messages == 0
	return dst, bytes, !r.asleep
}

// turn advances to the next bucket whose first message fits both its deficit and limit. It returns
// nil if there is none.
func (r *Queue[T]) turn(limit int) *bucket {
	if r.current == nil {
		return nil
	}
	began, granted := r.current, r.granted
	// passed counts the consecutive buckets that limit excludes.
	for passed := 0; passed < r.buckets; {
		b := r.current
		head := r.nodes[b.first].cost
		switch {
		case head > limit:
			passed++
		default:
			passed = 0
			if !r.granted {
				b.deficit += r.opts.Quantum
				r.granted = true
			}
			if head <= b.deficit {
				return b
			}
			r.stats.Starved++
		}
		r.current, r.granted = b.next, false
	}
	r.current, r.granted = began, granted // no bucket was served
	return nil
}

func (r *Queue[T]) serve(b *bucket) T {
	b.deficit -= r.nodes[b.first].cost
	return r.remove(b)
}

// Gap returns the loss since the last call.
func (r *Queue[T]) Gap() Gap {
	r.mu.Lock()
	defer r.mu.Unlock()
	g := r.gap
	r.gap = Gap{}
	return g
}

// Stats returns the queue's contents and totals.
func (r *Queue[T]) Stats() Stats {
	r.mu.Lock()
	defer r.mu.Unlock()
	s := r.stats
	s.Messages, s.Bytes, s.Principals = r.messages, r.bytes, r.buckets
	return s
}

// Clear drops the queued messages and the unreported loss.
func (r *Queue[T]) Clear() {
	r.mu.Lock()
	defer r.mu.Unlock()
	for i := r.oldest; i != none && r.evicted != nil; i = r.nodes[i].newer {
		r.evicted(r.nodes[i].item)
	}
	r.nodes, r.free, r.oldest, r.newest = nil, none, none, none
	r.messages, r.bytes, r.buckets = 0, 0, 0
	r.table, r.spare, r.current = nil, nil, nil
	r.gap = Gap{}
	r.report()
}

// Each calls f for the queued messages, oldest first. f must not call the queue.
func (r *Queue[T]) Each(f func(item T)) {
	r.mu.Lock()
	defer r.mu.Unlock()
	for i := r.oldest; i != none; i = r.nodes[i].newer {
		f(r.nodes[i].item)
	}
}
