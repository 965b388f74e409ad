package backlog

import (
	"context"
	"errors"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// maxBytes bounds the batches of a partition. Beyond it the oldest batch is dropped, and the
// indexer later reads its entries from the log.
const maxBytes = 8 << 20

// ErrUnverified reports that the gateway has not yet compared the stored index with the log.
// The caller may retry.
var ErrUnverified = errors.New("backlog: the index is not yet verified against the log")

// Options configure an [Index]. All fields are required.
type Options struct {
	Driver    streams.Driver
	Partition int
	Store     store.Backlogs
	// AllEvents is the key under which the index lists the messages of all event addresses of
	// the partition a second time.
	AllEvents string
	// Owns reports whether the position, pool or retries under a key refer to the partition.
	Owns func(key string) bool
	// End writes a barrier record and returns the tail's position once the tail has shown it.
	End func(ctx context.Context) (int64, error)
	// Duplicates returns a function that recognises duplicates in one pass over the log.
	Duplicates func() func(v *envelope.View, position int64) bool
	// LowerPool changes a stored pool in a reset.
	LowerPool func(pool *store.PoolState, to int64) error
	// Rewound is called when a reset has voided the positions after one, unless [Index.Rewind] has
	// already reported as much. The new generation is used only after Rewound has returned.
	Rewound func(to int64)
	// RolledBack is called when the store may have lost positions that this gateway committed.
	RolledBack func()
	// Recovered receives the addresses whose backlog the indexer has read from the log.
	Recovered func(addresses []string)
	// Segments counts stored segments, Failures failed runs of the indexer.
	Segments, Failures *atomic.Uint64
	Now                func() time.Time
	Logger             *slog.Logger
}

// Index is the backlog index of one partition. It is safe for concurrent use. Its lock is a
// leaf, and the functions of [Options] are called without it.
type Index struct {
	o       Options
	turn    chan struct{} // held while the stored mark is verified or moved
	wake    chan struct{} // capacity 1
	rewinds atomic.Int64  // changes under mu
	// resetAgain reports that the store was restored to the middle of a reset which this gateway had seen finish.
	// The index then needs another reset. The turn guards it.
	resetAgain bool

	mu sync.Mutex
	// batches cover the positions above after, up to tail, without a hole.
	batches     []*batch
	after, tail int64
	bytes       int
	evicted     int64           // the size in the log of the entries between mark and after, as far as the tail has read them
	checksum    int64           // of the entry that ends at tail; 0 if it is unknown
	readAt      time.Time       // of that entry
	reopened    bool            // the next entry is the first of a connection
	mark        store.IndexMark // the stored mark that was verified last
	reader      int64           // see [store.Witness]; it changes with rewinds
	verified    bool            // mark, and every position in memory, belong to the present log
	// rewound reports that the log has changed after rewoundTo since mark was verified.
	rewound   bool
	rewoundTo int64
	lost      []*batch // the batches at the time of that change
	// rewoundAt is the time of the last rewind. A reset by another gateway accounts for that rewind's loss only
	// if it begins after coveredAfter. An earlier reset may belong to an earlier loss.
	rewoundAt, coveredAfter time.Time
}

// New returns an index. The caller passes it every entry of the tail, and calls [Index.Run].
func New(o Options) *Index {
	o.Logger = o.Logger.With("partition", o.Partition)
	return &Index{o: o, turn: make(chan struct{}, 1), wake: make(chan struct{}, 1), after: None, tail: None, reopened: true, reader: NewReader()}
}

// Append adds the tail's next entry, and empties c. It does no I/O.
func (x *Index) Append(e streams.Entry, c *Contents) {
	defer c.reset()
	x.mu.Lock()
	defer x.mu.Unlock()
	x.readAt = x.o.Now()
	if x.reopened && len(x.batches) == 0 {
		x.after, x.tail = before(e.Offset), before(e.Offset)
	}
	n := len(x.batches)
	if n == 0 || x.batches[n-1].age > 0 || x.batches[n-1].full() {
		x.batches, n = append(x.batches, newBatch(x.tail, x.o.AllEvents)), n+1
	}
	b := x.batches[n-1]
	x.bytes -= b.bytes
	if x.reopened {
		b.skipTo(before(e.Offset))
	}
	b.add(e, c)
	x.bytes, x.tail, x.checksum, x.reopened = x.bytes+b.bytes, b.upTo, b.entries[len(b.entries)-1].checksum, false
	for x.bytes > maxBytes {
		x.evicted += x.batches[0].grownAbove(x.mark.Position)
		x.drop(x.batches[0].upTo)
	}
	if x.crowded() {
		x.signal()
	}
}

// crowded reports that batches should be stored before their time. The lock is held, here
// and in drop.
func (x *Index) crowded() bool { return x.bytes > maxBytes/2 }

// drop forgets the batches up to a position.
func (x *Index) drop(upTo int64) {
	for len(x.batches) > 0 && x.batches[0].upTo <= upTo {
		x.after, x.bytes = x.batches[0].upTo, x.bytes-x.batches[0].bytes
		x.batches = slices.Delete(x.batches, 0, 1)
	}
}

// Reopened reports that the tail has a new connection. With seek, the tail may continue at a
// later offset than the one at which it stopped.
func (x *Index) Reopened(seek bool) {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.reopened = true
	if seek {
		x.drop(x.tail)
	}
}

// Rewind reports that the log has lost entries after a position, and begins a reset. With reread,
// the tail continues from that position. Otherwise it has read none of the lost entries.
func (x *Index) Rewind(to int64, reread bool) {
	x.mu.Lock()
	defer x.mu.Unlock()
	if reread {
		if x.lost == nil {
			x.lost = x.batches
		}
		x.batches, x.bytes, x.after, x.tail, x.checksum, x.reopened = nil, 0, to, to, 0, true
	}
	// lostAt is the time after which a reset is taken to account for this loss. In general that is the
	// present, because the gateway knows only that the loss has happened by now. But a first rewind with
	// reread concerns the log that the tail was reading. That loss came right after the tail's last
	// entry, and another gateway may have found it sooner and reset the index already.
	x.rewoundAt = x.o.Now()
	lostAt := x.rewoundAt
	if x.rewound {
		to = min(to, x.rewoundTo)
	} else if reread {
		lostAt = x.readAt
	}
	x.coveredAfter = lostAt.Add(clockSkew + resetDelay)
	x.rewound, x.rewoundTo = true, to
	x.void()
	x.signal()
}

// void ends the plans and the [store.LogRef]s that the index has returned. The lock is held.
func (x *Index) void() {
	x.verified, x.reader = false, NewReader()
	x.rewinds.Add(1)
}

// Mark returns the stored mark that was verified last. ok is false before the first
// verification, and between a rewind and the next one.
func (x *Index) Mark() (mark store.IndexMark, ok bool) {
	x.mu.Lock()
	defer x.mu.Unlock()
	return x.mark, x.verified
}

// Grown returns the [store.IndexMark].Grown of the tail's position. It does no I/O, so it also rises while the store
// is unavailable.
func (x *Index) Grown() int64 {
	x.mu.Lock()
	defer x.mu.Unlock()
	grown := x.mark.Grown + x.evicted
	for _, b := range x.batches {
		grown += b.grownAbove(x.mark.Position)
	}
	return grown
}

// Lag returns how many entries of the log lie between the stored mark and the tail. It is 0
// before the first verification.
func (x *Index) Lag() uint64 {
	x.mu.Lock()
	defer x.mu.Unlock()
	if x.mark.Generation == 0 || x.tail <= x.mark.Position {
		return 0
	}
	return offsetOf(x.tail+1) - offsetOf(x.mark.Position+1)
}

// Complete reports whether the stored index and the part in memory together list every message of
// the log. That is not so while the index is rebuilt, or after entries that it could not read.
func (x *Index) Complete() bool {
	x.mu.Lock()
	defer x.mu.Unlock()
	return x.verified && x.mark.Position >= x.after &&
		!slices.ContainsFunc(x.batches, func(b *batch) bool { return len(b.damaged)+len(b.skipped) > 0 })
}

// AppendUnstored appends the addresses that have messages in the part of the index that is only
// in memory. An address may occur more than once.
func (x *Index) AppendUnstored(addresses []string) []string {
	x.mu.Lock()
	defer x.mu.Unlock()
	for _, b := range x.batches {
		addresses = slices.AppendSeq(addresses, maps.Keys(b.newest))
	}
	return addresses
}

func (x *Index) signal() {
	select {
	case x.wake <- struct{}{}:
	default:
	}
}

// withTurn runs f once no other call verifies or moves the mark.
func (x *Index) withTurn(ctx context.Context, f func() error) error {
	select {
	case x.turn <- struct{}{}:
		defer func() { <-x.turn }()
		return f()
	case <-ctx.Done():
		return ctx.Err()
	}
}
