// Package history reads the part of a partition that the tail has already passed: from a cache of
// recent entries if possible, otherwise from the broker, and from the copies in the store once retention has removed
// an entry. [Log.Entry] reads one entry, and [Log.Scan] a range. It delivers nothing.
package history

import (
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

const (
	// maxScans bounds the consumers of a gateway. Further scans wait.
	maxScans = 2

	firstTimeout = 5 * time.Second
)

var (
	errRewound = errors.New("history: the log has changed during the read")
	errNoFirst = errors.New("history: the log has not returned its first entry")
)

// Slots bounds the consumers that the logs of one gateway open.
type Slots struct{ scans chan struct{} }

// NewSlots returns the slots for one gateway.
func NewSlots() Slots { return Slots{make(chan struct{}, maxScans)} }

// Options configure a [Log].
type Options struct {
	Driver    streams.Driver
	Partition int
	Slots     Slots
	// Lock is the partition's lock. It guards Cache and TailAt, which the tail writes.
	Lock   sync.Locker
	Cache  *Cache
	TailAt *int64
	// MaxAge is the log's retention, or 0. Now is needed only with it.
	MaxAge time.Duration
	Now    func() time.Time
	// Copies returns the first copies between two positions, which are excluded. It may be nil.
	Copies func(ctx context.Context, after, below int64) ([]store.Copy, error)
	// Missing is called before a fetch returns [ErrGone], and its error takes the place of that. It may be nil.
	Missing func(context.Context) error
	// Spawn runs a goroutine that ends with its context.
	Spawn func(func(context.Context)) bool
}

// Log reads one partition. It is safe for concurrent use. Its callers do not hold the partition's lock.
type Log struct {
	// Seek estimates the cost of opening a consumer.
	Seek SeekCost

	o       Options
	ctx     context.Context
	first   atomic.Int64
	rewinds atomic.Int64

	// picking is full while the picker runs, which receives from picks.
	picking chan struct{}
	picks   chan pickRequest
}

// New returns the log of a partition. Its fetches fail when ctx ends.
func New(ctx context.Context, o Options) *Log {
	return &Log{o: o, ctx: ctx, picking: make(chan struct{}, 1), picks: make(chan pickRequest)}
}

// Tail returns the position that the tail has reached.
func (l *Log) Tail() int64 {
	l.o.Lock.Lock()
	defer l.o.Lock.Unlock()
	return *l.o.TailAt
}

// Cached reports whether the cache has every entry after a position.
func (l *Log) Cached(after int64) bool {
	l.o.Lock.Lock()
	defer l.o.Lock.Unlock()
	return l.o.Cache.Covers(after)
}

// Caches reports whether the cache has an entry with this checksum at a position.
func (l *Log) Caches(position, checksum int64) bool {
	l.o.Lock.Lock()
	defer l.o.Lock.Unlock()
	e, found := l.o.Cache.entry(streams.Position(position).Offset())
	return found && e.Checksum() == checksum
}

// Recent returns the newest cached entries, oldest first. It stops once they have maxBytes.
func (l *Log) Recent(maxBytes int) []streams.Entry {
	l.o.Lock.Lock()
	defer l.o.Lock.Unlock()
	entries := l.o.Cache.entries
	from := len(entries)
	for size := 0; from > 0 && size < maxBytes; size += len(entries[from].Data) {
		from--
	}
	return slices.Clone(entries[from:])
}

// FindFirst asks the broker for the first position that retention has kept.
func (l *Log) FindFirst(ctx context.Context) (int64, error) {
	first, err := l.askFirst(ctx)
	if errors.Is(err, errNoFirst) {
		return l.First(), nil
	}
	return first, err
}

// Overtaken reports whether retention has caused a consumer's jump over an offset. A log also has offsets that never
// held an entry, and the drivers do not distinguish the two.
func (l *Log) Overtaken(ctx context.Context, offset uint64) (bool, error) {
	if EndOf(offset) < l.First() {
		return true, nil
	}
	first, err := l.askFirst(ctx)
	return EndOf(offset) < first, err
}

func (l *Log) askFirst(ctx context.Context) (int64, error) {
	ctx, cancel := context.WithTimeout(ctx, firstTimeout)
	defer cancel()
	rewinds := l.rewinds.Load()
	e, err := l.o.Driver.First(ctx, l.o.Partition)
	if err != nil {
		return 0, err
	}
	if l.rewinds.Load() != rewinds {
		return 0, errRewound
	}
	if e.Data == nil && e.Offset == 0 { // the driver cannot tell
		return 0, errNoFirst
	}
	first := int64(streams.At(e.Offset, 0))
	l.first.Store(first)
	l.expireCache(first, rewinds)
	return first, nil
}

// expireCache removes from the cache what the log has removed by age. Operators are notified that those messages
// are lost, and may have them sent again, so a quiet partition's cache must not deliver them later.
func (l *Log) expireCache(first, rewinds int64) {
	if l.o.MaxAge <= 0 {
		return
	}
	l.o.Lock.Lock()
	defer l.o.Lock.Unlock()
	if l.rewinds.Load() == rewinds {
		l.o.Cache.expire(first, l.o.Now().Add(-l.o.MaxAge))
	}
}

// removed reports whether retention has removed the entry at an offset. A consumer cannot show
// that if no later entry exists: it stays silent.
func (l *Log) removed(ctx context.Context, offset uint64) bool {
	overtaken, _ := l.Overtaken(ctx, offset)
	return overtaken
}

// First returns the last result of [Log.FindFirst], or 0. It takes no lock.
func (l *Log) First() int64 { return l.first.Load() }

// Rewind forgets what the log has read from the broker, because the broker's log has changed. It
// takes no lock.
func (l *Log) Rewind() {
	l.rewinds.Add(1)
	l.first.Store(0)
}

// OldestTimestamp returns the lowest timestamp in an entry, in Unix milliseconds, or 0.
func OldestTimestamp(e streams.Entry) int64 {
	var v envelope.View
	oldest := int64(0)
	for it := streams.Open(e.Data); it.Next(); {
		if v.Parse(it.Bytes()) == nil && v.TimestampMS > 0 && (oldest == 0 || v.TimestampMS < oldest) {
			oldest = v.TimestampMS
		}
	}
	return oldest
}
