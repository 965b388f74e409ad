package streams

import (
	"errors"
	"log/slog"
	"sync"
	"time"
)

// MaxEnvelopeBytes is the maximum size of an envelope. A broker frame holds 1 MiB, including the
// headers of the frame and the entry.
const MaxEnvelopeBytes = 1<<20 - 16<<10

var (
	// ErrFull is returned by [Writer.Append] when the pending and unconfirmed envelopes reach
	// MaxPendingBytes.
	ErrFull = errors.New("streams: the publish queue is full")
	// ErrUnavailable is returned by [Writer.Append] when the log has been unreachable for longer
	// than Timeout, and as [WriterOptions.Ordered] describes.
	ErrUnavailable = errors.New("streams: the log cannot be reached")
	// ErrTooLarge is returned by [Writer.Append] for an envelope of more than
	// MaxEnvelopeBytes, or above the limit of a [Limited] driver.
	ErrTooLarge = errors.New("streams: an envelope is too large for the log")
	// ErrEmpty is returned by [Writer.Append] for an empty envelope, which readers would skip.
	ErrEmpty = errors.New("streams: an envelope is empty")
)

// Outcome is the result of appending an envelope (delivery rule P4).
type Outcome uint8

const (
	// Stored means that the log has confirmed the envelope.
	Stored Outcome = iota + 1
	// NotStored means that the envelope is not stored and never will be.
	NotStored
	// Unknown means that the envelope may be stored, now or later.
	Unknown
)

// String returns the outcome's name, for logs.
func (o Outcome) String() string {
	switch o {
	case Stored:
		return "stored"
	case NotStored:
		return "not stored"
	case Unknown:
		return "unknown"
	}
	return "invalid"
}

// WriterOptions configure a [Writer]. Driver and Name are required.
type WriterOptions[T any] struct {
	Driver    Driver
	Partition int
	// Name is the producer name for the writer's whole life. It must be random and never used
	// before (delivery rule P1).
	Name string
	// Logger logs connection changes. The default discards them.
	Logger *slog.Logger
	// Clock defaults to [RealClock].
	Clock Clock

	// MaxPendingBytes bounds the pending and unconfirmed envelopes together. At the bound, Append
	// returns [ErrFull]. Each envelope counts about 70 bytes more than its size. Default 32 MiB.
	MaxPendingBytes int
	// Timeout sets three limits: the wait for an envelope's outcome, the outage after which Append
	// fails at once, and the wait for a confirm before the writer reconnects. Default 5 s.
	Timeout time.Duration
	// MaxUnconfirmed is the maximum number of entries in flight. Large, full entries may double it.
	// Default 4.
	MaxUnconfirmed int
	// Pace is the longest time that an entry waits after the one before it, to
	// gather envelopes. The wait shrinks to zero under light load. A full entry
	// never waits. Default 2 ms.
	Pace time.Duration
	// PaceEnvelopes is the number of envelopes in an entry from which the next
	// entry waits for the whole of Pace. 1 fixes the pace. Default 20.
	PaceEnvelopes int
	// Linger delays the first entry after a pause of twice Pace. The live delivery of its envelopes
	// then does not compete for the cores with a broker that has just woken up. On two cores, a
	// message reaches its receiver 80 µs earlier. Default 0.
	Linger time.Duration
	// Lingers selects the items that benefit from Linger; nil selects all. An entry without such an
	// item is sent at once. Lingers runs under the writer's lock and must not call the writer.
	Lingers func(*T) bool

	// Settled receives the outcome of each item, from one goroutine at a time. Items with the same
	// outcome arrive in the order of Append. items is valid only during the call. Settled must not
	// block or call Flush or Close; it may call Append and Remove.
	//
	// An item that was reported as Unknown is reported again as Stored if its entry is confirmed
	// later. No other item is reported twice.
	Settled func(items []T, outcome Outcome)
	// Follows reports whether later must fail when failed does, to keep their order (delivery rule
	// P4: same sender and address). It runs under the writer's lock and must not call the writer.
	// If it is nil, items fail independently.
	Follows func(failed, later *T) bool
	// Ordered, if set, selects the items that Append rejects while Settled is being called for a failed
	// item that they follow. From then on, the caller holds them back itself. Ordered runs under the
	// writer's lock and must not call the writer.
	Ordered func(*T) bool
	// Voided, if set, is called before each send or resend of an entry. It returns nil, or a
	// function that selects the items that must not be stored any more (delivery rules L2, P5). The
	// writer empties their envelopes and reports them as Unknown. Voided runs under the writer's
	// lock and must not call the writer.
	Voided func() func(item *T) bool
	// FollowsKey, if set, returns the same key for any two items for which Follows can be true. It
	// avoids a quadratic number of comparisons when many items fail at once.
	FollowsKey func(*T) uint64
}

// Writer stores envelopes in one partition. It batches them into entries, keeps each entry until it
// is confirmed, and reconnects and resends by itself (delivery rules P1, P2, P4, P5). The caller
// attaches an item to each envelope, and gets it back with the outcome.
//
// All methods are safe for concurrent use. A Writer must be closed.
type Writer[T any] struct {
	o     WriterOptions[T]
	guard guard
	tick  time.Duration

	// settling serialises the calls of Settled. It is taken before mu.
	settling sync.Mutex

	mu          sync.Mutex
	pending     []*batch[T] // batches without an id; bounded by MaxPendingBytes
	unconfirmed []*batch[T] // sent batches, by ascending id; see MaxUnconfirmed
	free        []*batch[T] // recycled; at most maxFree
	bytes       int         // the size of pending, unconfirmed and settled
	appended    uint64      // the number of items since the start
	lastID      uint64      // the last assigned publishing id
	storedID    uint64      // the last confirmed publishing id
	conn        *writerConn // nil while disconnected
	downSince   time.Time
	downReason  error        // why conn is nil
	wantItem    bool         // the flusher waits for an Append
	wantItems   int          // the flusher waits for the pace, or for a pending entry with this many items
	wantRoom    bool         // the flusher waits for a confirm
	armed       bool         // the janitor's timer is running
	reporting   bool         // Settled is running for items that are in neither list
	failing     func(T) bool // selects the followers of the items that Expire is reporting; may be nil
	waiters     []waiter
	closing     bool
	fatal       error

	janitor Timer
	stop    chan struct{} // closed to stop the goroutines
	tasks   sync.WaitGroup
	closed  chan struct{} // closed when Close has finished
	settled []*batch[T]   // scratch space for confirmed; guarded by settling
}

// maxFree bounds the recycled batches. An idle writer keeps only idleFree of them.
const (
	maxFree  = 32
	idleFree = 4
)

// NewWriter returns a writer and starts it. It connects in the background.
func NewWriter[T any](o WriterOptions[T]) *Writer[T] {
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	if o.Clock == nil {
		o.Clock = RealClock()
	}
	if o.MaxPendingBytes <= 0 {
		o.MaxPendingBytes = 32 << 20
	}
	if o.Timeout <= 0 {
		o.Timeout = 5 * time.Second
	}
	if o.MaxUnconfirmed <= 0 {
		o.MaxUnconfirmed = 4
	}
	if o.Pace <= 0 {
		o.Pace = 2 * time.Millisecond
	}
	if o.PaceEnvelopes <= 0 {
		o.PaceEnvelopes = 20
	}
	if o.Settled == nil {
		o.Settled = func([]T, Outcome) {}
	}
	o.Logger = o.Logger.With("partition", o.Partition)
	w := &Writer[T]{
		o:          o,
		guard:      guard{clock: o.Clock},
		tick:       max(o.Timeout/10, time.Millisecond),
		downSince:  o.Clock.Now(),
		downReason: errConnecting,
		stop:       make(chan struct{}),
		closed:     make(chan struct{}),
	}
	w.janitor = o.Clock.NewTimer(w.tick)
	w.armed = true
	w.tasks.Go(w.run)
	w.tasks.Go(w.runJanitor)
	return w
}

// Append copies the envelope into a pending batch. It does no I/O and does not block. Envelopes are
// stored in the order of Append, and Settled later receives the item with its outcome.
//
// After an error, the envelope is not stored and Settled is not called. The errors are [ErrFull],
// [ErrUnavailable], [ErrTooLarge], [ErrEmpty], [ErrClosed] and that of [Writer.Err].
func (w *Writer[T]) Append(envelope []byte, item T) error {
	if len(envelope) == 0 {
		return ErrEmpty
	}
	if len(envelope) > min(MaxEnvelopeBytes, entryLimit(w.o.Driver)-entryHead) {
		return ErrTooLarge
	}
	sum := checksum(envelope) // most of the work, so it runs outside the lock

	w.mu.Lock()
	if err := w.appendError(); err != nil {
		w.mu.Unlock()
		return err
	}
	if w.failing != nil && w.failing(item) {
		w.mu.Unlock()
		return ErrUnavailable
	}
	if w.bytes+encodedSize(len(envelope))+itemOverhead > w.o.MaxPendingBytes {
		w.mu.Unlock()
		return ErrFull
	}
	b := w.batchFor(len(envelope))
	before := b.size()
	b.add(envelope, sum, item)
	w.bytes += b.size() - before
	w.appended++
	if !w.armed {
		w.armed = true
		w.janitor.Reset(w.tick)
	}
	s := w.conn
	filled := len(w.pending) == 2 && len(b.items) == 1 // the previous batch need not wait for the pace
	complete := len(b.items) == w.wantItems && len(w.unconfirmed) == 0
	wake := (w.wantItem || filled || complete) && s != nil
	w.wantItem = w.wantItem && !wake
	w.mu.Unlock()

	if wake {
		s.signal()
	}
	return nil
}

func (w *Writer[T]) appendError() error {
	switch {
	case w.fatal != nil:
		return w.fatal
	case w.closing:
		return ErrClosed
	case w.conn == nil && w.o.Clock.Now().Sub(w.downSince) > w.o.Timeout:
		return ErrUnavailable
	}
	return nil
}

// batchFor returns a pending batch with room for an envelope of the given size.
func (w *Writer[T]) batchFor(envelope int) *batch[T] {
	if n := len(w.pending); n > 0 && w.pending[n-1].hasRoom(envelope, entryLimit(w.o.Driver)) {
		return w.pending[n-1]
	}
	var b *batch[T]
	if n := len(w.free); n > 0 {
		b, w.free[n-1] = w.free[n-1], nil
		w.free = w.free[:n-1]
	} else {
		b = new(batch[T])
	}
	b.data = BeginEntry(b.data)
	b.first = w.appended + 1
	b.since = w.o.Clock.Now()
	w.bytes += b.size()
	w.pending = append(w.pending, b)
	return b
}

// recycle releases a batch's bytes and keeps its buffers for reuse. The batch must be in neither
// list.
func (w *Writer[T]) recycle(b *batch[T]) {
	w.bytes -= b.size()
	if b.shared || len(w.free) >= maxFree || cap(b.data) > 2*MaxEntryBytes {
		return
	}
	clear(b.items)
	*b = batch[T]{data: b.data[:0], items: b.items[:0]}
	w.free = append(w.free, b)
}

// Remove drops the matching pending items, and returns them in the order of Append. They are not
// stored, and Settled does not receive them.
//
// Matching items that were already sent are stored if the first copy of their entry is. Before a
// resend, the writer empties their envelopes (delivery rule P5). Settled receives them as Stored,
// or as Unknown after a resend. match runs under the writer's lock and must not call the writer.
func (w *Writer[T]) Remove(match func(*T) bool) (dropped []T) {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, b := range w.unconfirmed {
		for i := range b.items {
			if match(&b.items[i]) {
				b.set(i, removed)
			}
		}
	}
	w.dropPending(func(item *T) bool {
		if !match(item) {
			return false
		}
		dropped = append(dropped, *item)
		return true
	})
	w.release()
	return dropped
}

// dropPending removes the pending items that choose selects.
func (w *Writer[T]) dropPending(choose func(*T) bool) {
	kept := w.pending[:0]
	for _, b := range w.pending {
		size := b.size()
		b.drop(choose)
		w.bytes += b.size() - size
		if len(b.items) == 0 {
			w.recycle(b)
			continue
		}
		kept = append(kept, b)
	}
	clear(w.pending[len(kept):])
	w.pending = kept
}

// Connected reports whether a producer is open.
func (w *Writer[T]) Connected() bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.conn != nil
}

// Err returns the error that ended the writer permanently, such as [ErrNameUsed], or nil. A lost
// connection does not end a writer.
func (w *Writer[T]) Err() error {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.fatal
}

// Reset makes the writer reconnect and resend its unconfirmed entries. It does nothing while the
// writer is disconnected.
func (w *Writer[T]) Reset() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.conn.drop()
}
