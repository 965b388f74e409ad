package streams

import (
	"context"
	"errors"
	"time"
)

var (
	// ErrClosed reports that an object is closed or has lost its connection.
	ErrClosed = errors.New("streams: closed")
	// ErrNameUsed reports that the log has entries under a writer's producer name that the writer
	// did not send (delivery rule P1).
	ErrNameUsed = errors.New("streams: producer name has been used before")
	// ErrNoEntry is returned by [Driver.Pick] for an offset without an entry, and never for a timeout.
	ErrNoEntry = errors.New("streams: no entry at this offset")
)

// Entry is what a partition stores under one offset: the encoded form of one
// or more envelopes.
type Entry struct {
	// Offset is the entry's place in its partition. Offsets rise, but may have gaps.
	Offset uint64
	// Data is read-only. The receiver may keep it.
	Data []byte
	// Unused counts the offsets between a consumer's previous entry and this one. A driver sets it
	// only if it has made sure that the log holds no entry there.
	Unused uint64
}

// Start is the place at which a consumer starts. The zero value is [First].
type Start struct {
	kind   startKind
	offset uint64
	time   time.Time
}

type startKind uint8

const (
	startFirst startKind = iota
	startNext
	startOffset
	startTime
)

// First starts at the oldest entry that the log still has.
func First() Start { return Start{kind: startFirst} }

// Next starts after the last entry that was stored when the consumer opened.
func Next() Start { return Start{kind: startNext} }

// From starts at the first entry at or after offset, also if retention has removed that offset or
// the log has not reached it yet.
func From(offset uint64) Start { return Start{kind: startOffset, offset: offset} }

// Since starts at the first entry that was stored at t or later by the log's clock, or slightly
// before it.
func Since(t time.Time) Start { return Start{kind: startTime, time: t} }

// Time returns the time of a [Since] start.
func (s Start) Time() (t time.Time, ok bool) { return s.time, s.kind == startTime }

// Offset returns the offset of a [From] start.
func (s Start) Offset() (offset uint64, ok bool) { return s.offset, s.kind == startOffset }

// IsNext reports whether the start is [Next].
func (s Start) IsNext() bool { return s.kind == startNext }

// Driver stores entries. It is safe for concurrent use, and every call returns when its context
// ends.
//
// A driver does not reconnect. A producer or consumer that loses its connection closes its Done
// channel, and the caller opens a new one.
type Driver interface {
	// Partitions returns the number of partitions, which are numbered from 0.
	Partitions() int

	// OpenProducer opens a producer on a partition. The log deduplicates by name: it confirms but
	// does not store an entry whose id is not above the name's last stored id (delivery rules P1,
	// P2).
	//
	// The driver calls confirmed with the id of each stored entry, in ascending order and from one
	// goroutine at a time. confirmed must not block.
	OpenProducer(ctx context.Context, partition int, name string, confirmed func(id uint64)) (Producer, error)

	// OpenConsumer passes entries to handle in offset order, from one goroutine. A slow handle
	// delays only this consumer.
	OpenConsumer(ctx context.Context, partition int, from Start, handle func(Entry)) (Consumer, error)

	// Pick reads single entries, which is cheaper than a consumer for each. It passes the entry at
	// offset to visit, on the caller's goroutine, and continues at the offset that visit returns. It
	// returns [ErrNoEntry] if the partition has no entry at one of these offsets. The offsets may come in any
	// order, and visit may wait for the next one.
	Pick(ctx context.Context, partition int, offset uint64, visit Picker) error

	// First returns the oldest entry that the partition still has. For an empty partition, Data is
	// nil, and Offset is the offset below which all entries have been removed, or 0 if the driver
	// cannot tell.
	First(ctx context.Context, partition int) (Entry, error)

	// Close closes the driver with all its producers and consumers.
	Close() error
}

// Guarded is implemented by a [Driver] that applies the size limit itself, and can therefore delay it.
type Guarded interface {
	// Guard sets the function that returns the first offset that the size limit must spare. keepFrom does not block.
	Guard(keepFrom func(partition int) (offset uint64))
}

// Segmented is implemented by a [Driver] whose server removes only whole segments of a partition, and closes a segment
// only when that is full.
type Segmented interface {
	// SegmentBytes returns the size of a full segment. known is false if the partition has another retention or segment
	// size than the driver was given. It does no I/O.
	SegmentBytes(partition int) (bytes int64, known bool)
}

// Picker receives an entry from [Driver.Pick], and returns the offset of the next one to read.
type Picker func(Entry) (next uint64, more bool)

// Producer appends entries to one partition. One goroutine at a time may call Send. Close may run
// concurrently with it.
type Producer interface {
	// LastID returns the highest id that the log had stored under the producer's name when the
	// producer opened, or 0.
	LastID() uint64
	// Send submits an entry. Ids must rise with each call. The caller must not change the bytes
	// until the id is confirmed or the producer is closed. Send returns [ErrClosed] after the
	// connection is lost; the outcome of unconfirmed entries is then unknown.
	Send(id uint64, entry []byte) error
	// Done is closed when the producer has ended.
	Done() <-chan struct{}
	// Close closes the producer. No confirm arrives after it returns.
	Close() error
}

// Consumer reads one partition until it is closed.
type Consumer interface {
	// Done is closed when the consumer has ended.
	Done() <-chan struct{}
	// Close stops the consumer and waits for a running handle, so handle must not call it.
	Close() error
}
