// Package budget bounds the memory that requests hold, and separately that of unread frames, in all and for each
// caller. It also estimates the decoded size of JSON and protobuf, so that a request is charged before it is decoded.
//
// The ordinary queues of deliveries have a budget of their own, in package delivery.
package budget

import (
	"bytes"
	"errors"
	"io"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	// Default is the size of a budget, in bytes, if none is given.
	Default = 256 << 20
	// small is the size up to which a claim may use the larger share.
	small = 256 << 10
)

// Budget is the memory of all requests. It is safe for concurrent use.
//
// A caller's share depends on the free memory, so that further callers always find room. The other
// claims of a caller may hold as much as is free, and half as much beside a large claim. One caller
// thus gets half of the budget for small requests, and about a third for large ones.
type Budget struct {
	limit int64
	// unread is the budget of [Claim.Unread]. It is nil in that budget itself.
	unread *Budget

	mu    sync.Mutex
	total int64
	held  map[string]int64 // by caller

	reservations reservations
}

// New returns a budget of limit bytes for requests, and as many for unread frames; 0 selects [Default].
func New(limit int64) *Budget {
	if limit <= 0 {
		limit = Default
	}
	return &Budget{
		limit: limit, held: map[string]int64{}, reservations: reservations{held: map[string]int64{}},
		unread: &Budget{limit: limit, held: map[string]int64{}},
	}
}

// Claim is the charge of one request or session. It is safe for concurrent use, and must be released.
// A nil claim has no limit.
type Claim struct {
	of     *Budget
	caller string
	// The budget's lock guards these.
	bytes    int64
	released bool
}

// Claim returns an empty claim. The callers without a credential share the name "". A nil budget
// returns nil.
func (b *Budget) Claim(caller string) *Claim {
	if b == nil {
		return nil
	}
	return &Claim{of: b, caller: caller}
}

// Unread returns an empty claim of the same caller for output that a client has yet to read. The client decides how
// long that takes, so such claims have a budget of their own, and never throttle a request. A caller that holds nothing
// in that budget always finds room, so stalled callers cannot stop one that reads. c must be the claim of a request,
// and the result does not support [Claim.Reserve].
func (c *Claim) Unread() *Claim {
	if c == nil {
		return nil
	}
	return c.of.unread.Claim(c.caller)
}

// Grow charges n more bytes. It is ERR_RATE_LIMITED if they do not fit now, and ERR_PAYLOAD_TOO_LARGE
// if they never can.
func (c *Claim) Grow(n int64) *wireerr.Error {
	if c == nil || n <= 0 {
		return nil
	}
	c.of.mu.Lock()
	defer c.of.mu.Unlock()
	err := c.checkRoom(n)
	if err == nil {
		c.add(n)
	}
	return err
}

// checkRoom returns the error of [Claim.Grow]. It needs the budget's lock.
func (c *Claim) checkRoom(n int64) *wireerr.Error {
	b := c.of
	own, needed := c.bytes+n, b.held[c.caller]-c.bytes
	if most := b.limit / 2; own > most {
		return wireerr.New(wireerr.PayloadTooLarge, "the request needs %d bytes of memory once it is decoded; the limit is %d", own, most)
	}
	if b.unread == nil && b.held[c.caller] == 0 {
		return nil
	}
	if own > small {
		needed = 2*needed + own/2
	}
	if needed > b.limit-b.total-n {
		return wireerr.New(wireerr.RateLimited, "the caller's open requests hold its share of the memory; retry, or open fewer at once").After(time.Second)
	}
	return nil
}

// Adjust changes the charge by n bytes without a check, for memory that is freed or already in use.
func (c *Claim) Adjust(n int64) {
	if c == nil || n == 0 {
		return
	}
	c.of.mu.Lock()
	defer c.of.mu.Unlock()
	c.add(n)
}

// Crowded reports whether the claim's caller holds its share for large claims. It is for memory whose
// size is known only once it is in use.
func (c *Claim) Crowded() bool {
	if c == nil {
		return false
	}
	b := c.of
	b.mu.Lock()
	defer b.mu.Unlock()
	return 2*b.held[c.caller] > max(b.limit-b.total, 0)
}

// Exhausted reports whether the claim's caller holds more than is free, and more than least bytes. It is
// the limit for memory that cannot wait while the caller is [Claim.Crowded].
func (c *Claim) Exhausted(least int64) bool {
	if c == nil {
		return false
	}
	b := c.of
	b.mu.Lock()
	defer b.mu.Unlock()
	return b.held[c.caller] > max(b.limit-b.total, least)
}

// Release ends the charge. Later changes have no effect.
func (c *Claim) Release() {
	if c == nil {
		return
	}
	c.of.mu.Lock()
	defer c.of.mu.Unlock()
	c.add(-c.bytes)
	c.released = true
}

// add needs the budget's lock.
func (c *Claim) add(n int64) {
	if c.released {
		return
	}
	b := c.of
	n = max(n, -c.bytes)
	c.bytes += n
	b.total += n
	b.held[c.caller] += n
	if b.held[c.caller] == 0 {
		delete(b.held, c.caller)
	}
}

// bodyCopies is how often a request holds its body: as it arrived, and in the buffers of a library.
const bodyCopies = 3

// ReadAll reads a body, and charges it as it arrives. The caller bounds r. The error is that of r or of
// [Claim.Grow].
func (c *Claim) ReadAll(r io.Reader) ([]byte, error) {
	var body bytes.Buffer
	for {
		n, err := io.CopyN(&body, r, 32<<10)
		if full := c.Grow(bodyCopies * n); full != nil {
			return nil, full
		}
		switch {
		case errors.Is(err, io.EOF):
			return bytes.Clone(body.Bytes()), nil // without the spare half of the buffer
		case err != nil:
			return nil, err
		}
	}
}
