package router

import (
	"cmp"
	"sync/atomic"

	"github.com/aether-gateway/gateway/internal/streams"
)

// The cost of a seek in entries: before the first measurement, and its bounds.
const (
	usualSeekCost = 64
	minSeekCost   = 16
	maxSeekCost   = 2048
)

// seekCost is the number of entries that a consumer reads in the time that opening another one
// takes. It differs widely between logs, and with the broker's load. The zero value is ready.
type seekCost struct{ entries atomic.Int64 }

// near reports whether reading on from one position to another is cheaper than a seek.
func (c *seekCost) near(from, to int64) bool {
	return to-from <= int64(streams.At(uint64(cmp.Or(c.entries.Load(), usualSeekCost)), 0))
}

// measure learns from a pass whose consumer is closed.
func (c *seekCost) measure(p *pass) {
	if p.entries >= minSeekCost && p.waited > 0 {
		c.entries.Store(min(max(int64(p.opening)*p.entries/int64(p.waited), minSeekCost), maxSeekCost))
	}
}
