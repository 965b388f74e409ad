package history

import (
	"cmp"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/streams"
)

// The cost of a seek in entries: before the first measurement, and its bounds.
const (
	usualSeekCost = 64
	minSeekCost   = 16
	// MaxSeekCost is the distance in entries beyond which a reader always seeks.
	MaxSeekCost = 2048
)

// SeekCost is the number of entries that a consumer reads in the time that opening another one
// takes. It differs widely between logs, and with the broker's load. The zero value is ready.
type SeekCost struct{ entries atomic.Int64 }

// Near reports whether reading on from one position to another is cheaper than a seek.
func (c *SeekCost) Near(from, to int64) bool {
	return to-from <= int64(streams.At(uint64(cmp.Or(c.entries.Load(), usualSeekCost)), 0))
}

// Measure learns from a consumer: the number of its entries, and how long it waited for the first
// and for all others.
func (c *SeekCost) Measure(entries int64, first, others time.Duration) {
	if entries >= minSeekCost && others > 0 {
		c.entries.Store(min(max(int64(first)*entries/int64(others), minSeekCost), MaxSeekCost))
	}
}

// pickBytes is about what a consumer reads in the time that picking one entry takes.
const pickBytes = 128 << 10

// WorthPicking reports whether picking entries that lie a number of positions apart is cheaper than
// reading them with consumers. It assumes that they are as large as the cached ones.
func (l *Log) WorthPicking(distance int64) bool {
	l.o.Lock.Lock()
	mean := l.o.Cache.bytes / max(len(l.o.Cache.entries), 1)
	l.o.Lock.Unlock()
	between := int64(streams.Position(distance).Offset()) - 1
	return !l.Seek.Near(0, distance) || between*int64(mean) >= pickBytes
}
