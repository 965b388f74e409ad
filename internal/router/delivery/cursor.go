package delivery

import (
	"math"
	"slices"
	"sync"

	"github.com/aether-gateway/gateway/internal/router/delivery/fairqueue"
	"github.com/aether-gateway/gateway/internal/router/delivery/ring"
)

// Shared is an encoded frame that many sessions share. It is immutable.
type Shared struct {
	Frame []byte
	// Ballots holds the ballot of each cursor that takes part in a tracked send. It is nil for
	// other messages.
	Ballots map[*Cursor]Ballot
}

func (s *Shared) gone(c *Cursor) { s.Ballots[c].Cast(VoteGone, reasonLagged) }

// Ring buffers the frames of one shared address until all its readers have read them.
type Ring = ring.Ring[Shared]

// NewRing returns a ring that votes [VoteGone] for each reader that misses a tracked message.
// Zero limits select the defaults.
func NewRing(capacity, bytes int, counters *ring.Counters) *Ring {
	return ring.New(ring.Options[Shared]{Capacity: capacity, Bytes: bytes, Counters: counters, Missed: func(rd *ring.Reader[Shared], s Shared) {
		s.gone(rd.Data.(*Cursor))
	}})
}

// Cursor is one session's subscription to a shared address. It reads either the address's ring
// or its own fair queue. It has no stored position, and a slow reader gets a [Gap]. It is safe
// for concurrent use, but calls of [Cursor.Follow] and [Cursor.Queue] must not overlap.
type Cursor struct {
	name string
	box  *Mailbox

	// Lock order: mu, then the lock of the ring or fair queue, then the mailbox's.
	mu     sync.Mutex
	reader *ring.Reader[Shared]
	fair   *fairqueue.Queue[Shared]
	// disconnect means that the fair queue's first eviction ends the session.
	disconnect bool
	// kept holds the frames that were unread when the source changed, and recovered ones, within a ring's
	// default limits. lost counts the frames dropped before them.
	kept     queue[Shared]
	keptSize int
	lost     Gap
	left     bool

	ready bool // listed in the mailbox's ready queue; guarded by the mailbox's lock
}

// NewCursor returns a cursor without a source. name is the topic of its gaps.
func (m *Mailbox) NewCursor(name string) *Cursor { return &Cursor{name: name, box: m} }

// Name returns the topic of the cursor's gaps.
func (c *Cursor) Name() string { return c.name }

// wake schedules the cursor for the pump. The caller may hold the lock of a ring or fair queue.
func (c *Cursor) wake() {
	m := c.box
	m.mu.Lock()
	defer m.mu.Unlock()
	if c.ready || m.closed || m.draining {
		return
	}
	c.ready = true
	m.ready.push(c)
	m.signal()
}

// Follow makes a ring the cursor's source. Frames that are still unread come first.
func (c *Cursor) Follow(r *Ring, j ring.Join) {
	j.Wake = c.wake
	if j.Disconnect && c.box.opts.Lagged != nil {
		j.Lagged = func() { c.box.opts.Lagged(c.name) }
	}
	c.switchSource(func() {
		c.reader = r.Join(j)
		c.reader.Data = c
	})
}

// Queue makes a new fair queue the cursor's source. Frames that are still unread come first.
// With disconnect, the first eviction shuts the queue and calls [Options.Lagged].
func (c *Cursor) Queue(o fairqueue.Options, disconnect bool) {
	o.Wake = c.wake
	c.switchSource(func() {
		c.fair = fairqueue.New(o, func(s Shared) { s.gone(c) })
		c.disconnect = disconnect && c.box.opts.Lagged != nil
	})
}

// switchSource saves the unread frames, leaves the old source and calls attach.
func (c *Cursor) switchSource(attach func()) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.left {
		return
	}
	c.keepUnread()
	c.leave()
	attach()
	if c.kept.len() > 0 || c.lost.Dropped > 0 {
		c.wake()
	}
}

// keepUnread moves the source's unread frames to kept. A read reports a gap only before its
// frames, so if the source lost frames, the older kept ones are dropped too.
func (c *Cursor) keepUnread() {
	var items []Shared
	gap := Gap{}
	if c.reader != nil || c.fair != nil {
		items, gap, _ = c.take(nil, math.MaxInt32, math.MaxInt)
	}
	for _, s := range items {
		c.keptSize += len(s.Frame)
		c.kept.push(s)
	}
	for c.kept.len() > len(items) && (gap.Dropped > 0 || c.kept.len() > ring.DefaultCapacity || c.keptSize > ring.DefaultBytes) {
		s := c.kept.at(0)
		c.lost.Dropped++
		c.lost.Bytes += uint64(len(s.Frame))
		c.keptSize -= len(s.Frame)
		s.gone(c)
		c.kept.drop(1)
	}
	c.lost.Dropped += gap.Dropped
	c.lost.Bytes += gap.Bytes
}

// Prepend queues frames before all unread ones.
func (c *Cursor) Prepend(frames ...Shared) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.kept = queue[Shared]{items: slices.Concat(frames, c.kept.items[c.kept.head:])}
	for _, s := range frames {
		c.keptSize += len(s.Frame)
	}
	c.wake()
}

// Append queues a frame after all unread ones.
func (c *Cursor) Append(s Shared) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.keepUnread()
	c.kept.push(s)
	c.keptSize += len(s.Frame)
	c.wake()
}

// Idle reports whether the pump has taken all frames and gaps of a cursor that is still in use. The result
// is not valid during [Mailbox.Take].
func (c *Cursor) Idle() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	m := c.box
	m.mu.Lock()
	defer m.mu.Unlock()
	return !c.ready && !c.left && !m.closed && !m.draining
}

// HasBroadcasts reports whether any cursor may have unread frames.
func (m *Mailbox) HasBroadcasts() bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.ready.len() > 0
}

// Reader returns the cursor's ring reader, or nil.
func (c *Cursor) Reader() *ring.Reader[Shared] {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.reader
}

// Push adds a frame from the sender principal to the cursor's fair queue, if it has one.
// subject is the size of the message's subject.
func (c *Cursor) Push(principal []byte, subject int, s Shared) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.fair == nil {
		return
	}
	res := c.fair.Push(principal, fairqueue.Cost(len(s.Frame), subject), s)
	if res.Reject != fairqueue.Taken {
		s.gone(c)
	}
	if c.disconnect && res.Evicted > 0 {
		c.fair.Shut()
		c.box.opts.Lagged(c.name)
	}
}

// read gives the pump up to n frames of about bytes in total. The gap precedes them. If more
// is set, the pump must read the cursor again.
func (c *Cursor) read(dst []Shared, n, bytes int) (_ []Shared, gap Gap, more bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.left {
		return dst, gap, false
	}
	if c.kept.len() == 0 && c.lost.Dropped == 0 {
		return c.take(dst, n, bytes)
	}
	gap = c.lost
	gap.Topic, c.lost = c.name, Gap{}
	for ; c.kept.len() > 0 && n > 0 && bytes > 0; n-- {
		s := *c.kept.at(0)
		c.kept.drop(1)
		c.keptSize -= len(s.Frame)
		bytes -= len(s.Frame)
		dst = append(dst, s)
	}
	if c.kept.len() == 0 {
		c.kept.clear() // frees its memory
	}
	return dst, gap, true
}

func (c *Cursor) take(dst []Shared, n, bytes int) (_ []Shared, gap Gap, more bool) {
	gap.Topic = c.name
	switch {
	case c.reader != nil:
		var lag ring.Lag
		dst, lag, more, _ = c.reader.Read(dst, n, bytes)
		gap.Dropped, gap.Bytes = lag.Missed, lag.Bytes
	case c.fair != nil:
		g := c.fair.Gap()
		gap.Dropped, gap.Bytes = g.Count, g.Bytes-fairqueue.Overhead*g.Count
		dst, more = c.fair.Take(dst, n, bytes)
	}
	return dst, gap, more
}

// Leave ends the subscription and drops its unread frames. It is idempotent.
func (c *Cursor) Leave() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.left = true
	c.leave()
	c.kept.clear()
	c.keptSize, c.lost = 0, Gap{}
}

func (c *Cursor) leave() {
	if c.reader != nil {
		c.reader.Leave()
	}
	if c.fair != nil {
		c.fair.Shut()
		c.fair.Clear()
	}
	c.reader, c.fair = nil, nil
}
