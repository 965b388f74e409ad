package history

import (
	"bytes"
	"slices"
	"sort"
	"time"

	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// None is the position before the first.
const None int64 = -1

// maxSkipped bounds the work of one call of [Cache.Skip].
const maxSkipped = 1024

// EndOf returns the last position that the entry at an offset can have.
func EndOf(offset uint64) int64 { return int64(streams.At(offset, 1023)) }

// Cache holds the recent entries of a partition, so that a session that is slightly behind needs
// no consumer of its own. It is not safe for concurrent use: the partition's lock guards it.
type Cache struct {
	// Limit bounds the bytes. The oldest entries are evicted, but never the newest.
	Limit int

	entries   []streams.Entry
	summaries []*LazySummary // by entry; nil until its first read
	sizes     []int          // by entry; 0 for one that shares the data of an earlier one
	bytes     int            // their sum
	padding   []byte         // the data of the last entry of a padding
	floor     int64          // the cache has everything after this position, unless it is empty
}

// Add appends the tail's next entry.
func (c *Cache) Add(e streams.Entry) { c.add(e, len(e.Data)) }

// AddPadding is [Cache.Add] for an entry that only fills a segment. The entries of one padding are equal, so they share
// their memory, and evict no messages.
func (c *Cache) AddPadding(e streams.Entry) {
	size := len(e.Data)
	if bytes.Equal(e.Data, c.padding) {
		e.Data, size = c.padding, 0
	}
	c.padding = e.Data
	c.add(e, size)
}

func (c *Cache) add(e streams.Entry, size int) {
	if len(c.entries) == 0 {
		c.floor = int64(streams.At(e.Offset, 0)) - 1
	}
	c.entries, c.summaries, c.sizes = append(c.entries, e), append(c.summaries, nil), append(c.sizes, size)
	c.bytes += size
	for c.bytes > c.Limit && len(c.entries) > 1 {
		c.evictOldest()
	}
}

// expire gives up the entries that end before a position and are older than t. The newest entry stays, because the
// tail is joined there, but the cache no longer covers it.
func (c *Cache) expire(below int64, t time.Time) {
	c.floor = max(c.floor, min(below-1, c.EndBefore(t)))
	for len(c.entries) > 1 && EndOf(c.entries[0].Offset) <= c.floor {
		c.evictOldest()
	}
}

func (c *Cache) evictOldest() {
	c.bytes -= c.sizes[0]
	c.floor = max(c.floor, EndOf(c.entries[0].Offset))
	c.entries[0], c.summaries[0] = streams.Entry{}, nil
	c.entries, c.summaries, c.sizes = c.entries[1:], c.summaries[1:], c.sizes[1:]
}

// Truncate keeps the oldest n entries.
func (c *Cache) Truncate(n int) {
	for _, size := range c.sizes[n:] {
		c.bytes -= size
	}
	clear(c.entries[n:])
	clear(c.summaries[n:])
	c.entries, c.summaries, c.sizes = c.entries[:n], c.summaries[:n], c.sizes[:n]
}

// Entries returns the entries, oldest first. The slice is valid until the cache changes.
func (c *Cache) Entries() []streams.Entry { return c.entries }

// From returns a copy of the list of entries that end at or after a position.
func (c *Cache) From(position int64) []streams.Entry {
	return slices.Clone(c.entries[c.indexAfter(position-1):])
}

// Covers reports whether the cache has every entry after a position that the tail has read.
func (c *Cache) Covers(at int64) bool { return len(c.entries) > 0 && at >= c.floor }

// After returns the first entry that ends after a covered position.
func (c *Cache) After(at int64) (streams.Entry, *LazySummary, bool) {
	i := c.indexAfter(at)
	if i == len(c.entries) {
		return streams.Entry{}, nil, false
	}
	if c.summaries[i] == nil {
		c.summaries[i] = new(LazySummary)
	}
	return c.entries[i], c.summaries[i], true
}

// Skip advances a position over the entries whose summaries lack the address with a [Hash].
func (c *Cache) Skip(at int64, address uint64) int64 {
	first := c.indexAfter(at)
	for i := first; i < len(c.entries) && i < first+maxSkipped; i++ {
		if s := c.summaries[i]; s == nil || !s.summary.Load().Lacks(address) {
			break
		}
		at = EndOf(c.entries[i].Offset)
	}
	return at
}

// EndBefore returns the end of the last entry that is older than t, or [None].
func (c *Cache) EndBefore(t time.Time) int64 {
	i := sort.Search(len(c.entries), func(i int) bool {
		var v envelope.View
		it := streams.Open(c.entries[i].Data)
		return !it.Next() || v.Parse(it.Bytes()) != nil || v.TimestampMS >= t.UnixMilli()
	})
	if i == 0 {
		return None
	}
	return EndOf(c.entries[i-1].Offset)
}

func (c *Cache) indexAfter(at int64) int {
	return sort.Search(len(c.entries), func(i int) bool { return EndOf(c.entries[i].Offset) > at })
}

func (c *Cache) entry(offset uint64) (streams.Entry, bool) {
	i := sort.Search(len(c.entries), func(i int) bool { return c.entries[i].Offset >= offset })
	if i == len(c.entries) || c.entries[i].Offset != offset {
		return streams.Entry{}, false
	}
	return c.entries[i], true
}
