package streams

import (
	"encoding/binary"
	"time"
)

// itemOverhead is the size that each item adds to its envelope's towards MaxPendingBytes.
const itemOverhead = 64

// growWhole is the size from which an entry's buffer grows to its limit in one step. Growth
// by append would copy a full entry five times.
const growWhole = 48 << 10

// itemFlags record what has happened to one item of a batch.
type itemFlags uint8

const (
	reported itemFlags = 1 << iota // Settled got its outcome before the entry was confirmed
	removed                        // its envelope must be emptied before the next send
	emptied                        // its envelope has been emptied
)

// batch is an entry together with the items of its envelopes. It grows while it is pending, and is
// fixed once it has an id.
type batch[T any] struct {
	id         uint64      // publishing id; 0 while pending
	data       []byte      // the encoded entry
	items      []T         // one for each envelope
	flags      []itemFlags // one for each item; nil until a flag is set
	first      uint64      // the number of the first item, counted from the writer's start
	unreported int         // items without an outcome

	since  time.Time // when the first item was appended
	sentAt time.Time // when it was last sent

	sealed    bool // accepts no more items; see Writer.arm
	timedOut  bool // its items were reported as Unknown
	confirmed bool
	// shared reports that an abandoned producer may still read data, so it must not be reused.
	shared bool
}

// size returns the bytes that the batch counts towards MaxPendingBytes.
func (b *batch[T]) size() int { return len(b.data) + itemOverhead*len(b.items) }

func (b *batch[T]) hasRoom(envelope, limit int) bool {
	return !b.sealed && len(b.items) < MaxEnvelopes && len(b.data)+encodedSize(envelope) <= min(MaxEntryBytes, limit)
}

func (b *batch[T]) add(envelope []byte, sum uint32, item T) {
	if need := len(b.data) + encodedSize(len(envelope)); need > cap(b.data) && need > growWhole {
		b.data = append(make([]byte, 0, max(need, MaxEntryBytes)), b.data...)
	}
	b.data = appendEnvelope(b.data, envelope, sum)
	b.items = append(b.items, item)
	b.unreported++
}

func (b *batch[T]) is(i int, m itemFlags) bool { return b.flags != nil && b.flags[i]&m != 0 }

func (b *batch[T]) set(i int, m itemFlags) {
	if b.flags == nil {
		b.flags = make([]itemFlags, len(b.items))
	}
	b.flags[i] |= m
}

// takeUnreported appends the unreported items that choose selects to list, and flags them as
// reported.
func (b *batch[T]) takeUnreported(list []T, choose func(*T) bool) []T {
	for i := range b.items {
		if !b.is(i, reported) && choose(&b.items[i]) {
			b.set(i, reported)
			b.unreported--
			list = append(list, b.items[i])
		}
	}
	return list
}

// envelopeEnd returns the end of the envelope that starts at data[at].
func envelopeEnd(data []byte, at int) int {
	length, n := binary.Uvarint(data[at:])
	at += n
	if length > 0 {
		at += checksumBytes + int(length)
	}
	return at
}

// drop removes the items that choose selects, and their envelopes, from a pending batch.
func (b *batch[T]) drop(choose func(*T) bool) {
	kept, to := 0, 1
	for i, at := 0, 1; i < len(b.items); i++ {
		end := envelopeEnd(b.data, at)
		if !choose(&b.items[i]) {
			b.items[kept] = b.items[i]
			kept++
			to += copy(b.data[to:], b.data[at:end])
		}
		at = end
	}
	clear(b.items[kept:])
	b.items, b.data, b.unreported = b.items[:kept], b.data[:to], kept
}

// empty replaces the envelopes of removed items with empty ones (delivery rule P5). It writes to a
// new buffer, because an abandoned producer may still read the old one.
func (b *batch[T]) empty() {
	pending := false
	for i := range b.flags {
		pending = pending || b.flags[i]&(removed|emptied) == removed
	}
	if !pending {
		return
	}
	data := BeginEntry(make([]byte, 0, len(b.data)))
	for i, at := 0, 1; i < len(b.items); i++ {
		end := envelopeEnd(b.data, at)
		if b.is(i, removed) {
			b.set(i, emptied)
			data = AppendEnvelope(data, nil)
		} else {
			data = append(data, b.data[at:end]...)
		}
		at = end
	}
	b.data, b.shared = data, false
}
