package history

import (
	"bytes"
	"container/list"
	"sort"
	"time"

	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

const (
	// addressShare is the divisor of the limit that bounds one address. A large backlog is cheap to
	// read from the log, and must not evict the small ones.
	addressShare = 8
	// runOverhead and messageOverhead estimate the memory of the bookkeeping, in bytes.
	runOverhead     = 256
	messageOverhead = 64
	// recheckMS is how long an answer of OfflineOptions.Elsewhere counts as current.
	recheckMS = 1000
)

// OfflineOptions configure an [Offline] cache.
type OfflineOptions struct {
	// Limit bounds the memory in bytes. The address that has gone longest without a new message is
	// evicted first.
	Limit int
	// MaxAge and MaxBytes are the retention of the log; 0 means no limit. A message leaves the cache
	// at half of either, well before the log can remove it.
	MaxAge   time.Duration
	MaxBytes int64
	// Elsewhere reports whether another gateway reads an address. Its messages are not cached.
	Elsewhere func(address string) bool
}

// Offline caches the messages of the offline addresses of a partition, so that a receiver that
// returns to a small backlog needs no read of the log. For each address it holds one run: every
// message between two positions, without the duplicates. It is not safe for concurrent use: the
// partition's lock guards it.
type Offline struct {
	o     OfflineOptions
	runs  map[string]*run
	order list.List // of the runs, by their last message
	bytes int
	grown int64 // the bytes that the tail has read
}

type run struct {
	address  string
	place    *list.Element
	messages []cached
	bytes    int
	// closed reports that a message was left out, so that no later one can be added.
	closed bool
	// grown and beganMS are the size of the log and the time at the first message.
	grown, beganMS int64
	checkedMS      int64 // when Elsewhere was last asked
}

type cached struct {
	position int64
	envelope []byte
}

// NewOffline returns an empty cache.
func NewOffline(o OfflineOptions) *Offline { return &Offline{o: o, runs: map[string]*run{}} }

// Add offers a message from the tail that has no receiver on this gateway. The caller calls
// [Offline.Drop] for an address before it resumes after a message that it has not offered.
func (c *Offline) Add(v *envelope.View, position int64) {
	if !hasOneReceiver(v.Topic) {
		return
	}
	r := c.runs[string(v.Topic)]
	if r == nil || c.outdated(r, v.TimestampMS) {
		c.remove(r)
		r = c.begin(string(v.Topic), v.TimestampMS)
	}
	size := len(v.Raw()) + messageOverhead
	r.closed = r.closed || r.bytes+size > c.o.Limit/addressShare
	if !r.closed {
		r.messages = append(r.messages, cached{position, bytes.Clone(v.Raw())})
		r.bytes, c.bytes = r.bytes+size, c.bytes+size
		c.order.MoveToBack(r.place)
	}
	for c.bytes > c.o.Limit {
		c.remove(c.order.Front().Value.(*run))
	}
}

// hasOneReceiver reports whether an address is exclusive and not an event address, which a reader
// of all events may also consume. It runs for every message, so it does not parse the address.
func hasOneReceiver(address []byte) bool {
	prefix, _, _ := bytes.Cut(address, []byte{':'})
	switch string(prefix) {
	case "ag", "tu", "ta", "us", "sv", "br":
		return true
	}
	return false
}

func (c *Offline) begin(address string, nowMS int64) *run {
	r := &run{address: address, bytes: runOverhead + len(address), grown: c.grown, beganMS: nowMS, checkedMS: nowMS, closed: c.o.Elsewhere(address)}
	r.place = c.order.PushBack(r)
	c.runs[address], c.bytes = r, c.bytes+r.bytes
	return r
}

// outdated reports whether a run must begin again: it is near retention, holds nothing, or another
// gateway has taken over its address.
func (c *Offline) outdated(r *run, nowMS int64) bool {
	if nowMS-r.checkedMS < recheckMS {
		return false
	}
	r.checkedMS = nowMS
	return len(r.messages) == 0 || c.nearRetention(r, nowMS) || c.o.Elsewhere(r.address)
}

func (c *Offline) nearRetention(r *run, nowMS int64) bool {
	return c.o.MaxAge > 0 && nowMS-r.beganMS >= c.o.MaxAge.Milliseconds()/2 || c.o.MaxBytes > 0 && c.grown-r.grown >= c.o.MaxBytes/2
}

// Grow counts the bytes of an entry that the tail has read.
func (c *Offline) Grow(bytes int) { c.grown += int64(bytes) }

// Next returns the first message of an address after a position. ok is false unless the cache
// knows that no other lies in between. The envelope is read-only, and the caller may keep it.
func (c *Offline) Next(address string, after, nowMS int64) (envelope []byte, position int64, ok bool) {
	r := c.runs[address]
	if r == nil || len(r.messages) == 0 || after+1 < r.messages[0].position || c.nearRetention(r, nowMS) {
		return nil, 0, false
	}
	i := sort.Search(len(r.messages), func(i int) bool { return r.messages[i].position > after })
	if i == len(r.messages) {
		return nil, 0, false
	}
	return r.messages[i].envelope, r.messages[i].position, true
}

// Drop removes the messages of an address.
func (c *Offline) Drop(address string) { c.remove(c.runs[address]) }

// Clear removes all messages.
func (c *Offline) Clear() {
	clear(c.runs)
	c.order.Init()
	c.bytes = 0
}

func (c *Offline) remove(r *run) {
	if r != nil {
		delete(c.runs, r.address)
		c.order.Remove(r.place)
		c.bytes -= r.bytes
	}
}
