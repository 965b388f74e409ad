package streams

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"sync/atomic"
)

// TailOptions configure a [Tail]. Driver and Handle are required.
type TailOptions struct {
	Driver    Driver
	Partition int
	// Start is where the tail opens until it has handled an entry; usually [Next].
	Start Start
	// Handle receives each entry once, in offset order, also across reconnects. It is called from
	// one goroutine at a time, and the tail reads nothing while it runs.
	Handle func(Entry)
	// Up is called for each new connection, before its first Handle.
	Up func()
	// Down is called when a connection has ended, after its last Handle.
	Down func(error)
	// Rewritten is called when the log differs from the handled entries, at offset or before it: the
	// log has lost its end, or was recreated. The tail handles nothing more until [Tail.Rewind].
	// Like Handle, it must not call the tail.
	Rewritten func(offset uint64)
	// Overtaken is called before the next Handle if retention has removed the last handled entry
	// while the tail was down.
	Overtaken func()
	// Logger logs connection changes. The default discards them.
	Logger *slog.Logger
	// Clock defaults to [RealClock].
	Clock Clock
}

// Tail follows the end of a partition across reconnects. It reopens at the last entries that it has
// handled, checks that they are unchanged, and continues after them. It also reopens after a jump
// of offsets that the driver does not explain.
//
// A tail cannot distinguish a dead connection from an idle log. A caller that expects an entry and
// does not get it calls [Tail.Reset].
//
// The methods are safe for concurrent use. A Tail must be closed, but not from a callback.
type Tail struct {
	o     TailOptions
	guard guard

	// handling is held while a callback runs. It guards the next four fields.
	handling handlerLock
	recent   []handled // the last handled entries, oldest first; at most overlap
	start    Start     // where to open while recent is empty
	rewound  bool      // Rewind was called: handle nothing until the next connection
	skip     *Start    // set by Restart: where connections start until one has handled an entry

	anchored atomic.Bool // set by Anchor: Restart has no effect

	downReason atomic.Pointer[error] // nil while connected

	joined atomic.Pointer[chan struct{}] // see Joined; replaced and closed under handling

	reset    chan struct{} // capacity 1: asks serve to drop the connection
	stop     chan struct{}
	stopOnce sync.Once
	stopped  chan struct{}
}

// tailConn is the state of one consumer of a tail.
type tailConn struct {
	up chan struct{} // closed after Up; entries wait for it
	// over is closed when the tail drops the consumer. Later entries are discarded.
	over chan struct{}
	skip *Start // the place that Restart gave, if it started there

	// Tail.handling guards the remaining fields.
	began  bool   // an entry has arrived
	next   uint64 // the offset after that entry
	joined bool   // it has passed the entries that were handled before
	ended  bool   // its entries are dropped
}

func (o *tailConn) isOver() bool {
	select {
	case <-o.over:
		return true
	default:
		return false
	}
}

// NewTail returns a tail and starts it. It connects in the background.
func NewTail(o TailOptions) *Tail {
	if o.Logger == nil {
		o.Logger = slog.New(slog.DiscardHandler)
	}
	if o.Clock == nil {
		o.Clock = RealClock()
	}
	if o.Up == nil {
		o.Up = func() {}
	}
	if o.Down == nil {
		o.Down = func(error) {}
	}
	if o.Rewritten == nil {
		o.Rewritten = func(uint64) {}
	}
	if o.Overtaken == nil {
		o.Overtaken = func() {}
	}
	o.Logger = o.Logger.With("partition", o.Partition)
	t := &Tail{
		o:        o,
		guard:    guard{clock: o.Clock},
		start:    o.Start,
		handling: make(handlerLock, 1),
		reset:    make(chan struct{}, 1),
		stop:     make(chan struct{}),
		stopped:  make(chan struct{}),
	}
	t.joined.Store(new(make(chan struct{})))
	t.setDownReason(errConnecting)
	go t.run()
	return t
}

// Reset drops the connection. The tail reconnects and continues where it was.
func (t *Tail) Reset() {
	select {
	case t.reset <- struct{}{}:
	default:
	}
}

// Restart drops the connection and reopens at from. The tail skips the entries between the last
// handled one and from, and never handles an entry twice.
func (t *Tail) Restart(from Start) {
	t.handling.Lock()
	t.skip = &from
	t.handling.Unlock()
	t.Reset()
}

// Anchor makes every later connection continue at the last handled entry, even if [Tail.Restart]
// has already been called. Handle may call it.
func (t *Tail) Anchor() { t.anchored.Store(true) }

// Close stops the tail. No callback runs after it returns.
func (t *Tail) Close() {
	t.stopOnce.Do(func() { close(t.stop) })
	<-t.stopped
}

func (t *Tail) run() {
	defer close(t.stopped)
	failures := 0
	for n := 0; ; n++ {
		o := &tailConn{up: make(chan struct{}), over: make(chan struct{})}
		c, err := guardOpen(&t.guard, t.stop, func(ctx context.Context) (Consumer, error) {
			return t.o.Driver.OpenConsumer(ctx, t.o.Partition, t.from(o), func(e Entry) { t.handle(o, e) })
		})
		switch {
		case err == nil:
			t.o.Logger.Info("tail connected", "failures", failures)
			failures = 0
			before := t.o.Clock.Now()
			t.setDownReason(nil)
			t.setDownReason(t.serve(o, c))
			if t.o.Clock.Now().Sub(before) > stableAfter {
				n = 0
			}
		default:
			// An abandoned open may still succeed and deliver entries.
			close(o.over)
			t.setDownReason(err)
			if failures++; failures == 1 && !errors.Is(err, errStopped) {
				t.o.Logger.Warn("tail cannot connect; retrying", "error", err)
			}
		}
		if !pause(t.o.Clock, reconnect.Delay(n), t.stop) {
			return
		}
	}
}

func (t *Tail) from(o *tailConn) Start {
	t.handling.Lock()
	defer t.handling.Unlock()
	t.rewound = false
	if t.anchored.Load() {
		t.skip = nil
	}
	if t.skip != nil {
		o.skip = t.skip
		return *t.skip
	}
	if len(t.recent) > 0 {
		return From(t.recent[0].offset)
	}
	return t.start
}

// serve lets the consumer's entries through until the connection is lost or reset, or the tail is
// closed. It returns the reason.
func (t *Tail) serve(o *tailConn, c Consumer) error {
	select {
	case <-t.reset: // stale: it was meant for an earlier connection
	default:
	}
	t.handling.Lock()
	if t.skip != nil && t.skip != o.skip {
		t.Reset() // Restart was called while this connection opened
	}
	t.o.Up()
	if len(t.recent) == 0 {
		t.join(o)
	}
	if t.rewound { // Rewind was called while this connection opened
		t.Reset()
	}
	t.handling.Unlock()
	close(o.up)

	err := ErrClosed
	select {
	case <-c.Done():
	case <-t.reset:
		err = errReset
	case <-t.stop:
		err = errStopped
	}

	// Close over before taking the lock, so that a consumer with many queued entries cannot keep
	// the lock busy.
	close(o.over)
	t.handling.Lock()
	if o.joined {
		t.joined.Store(new(make(chan struct{})))
	}
	t.o.Down(err)
	t.handling.Unlock()
	if !errors.Is(err, errStopped) {
		t.o.Logger.Warn("tail lost its connection", "error", err)
	}
	if !t.guard.close(c) {
		t.o.Logger.Warn("closing a consumer timed out; abandoning it")
	}
	return err
}

// handle passes a new entry of the current connection to Handle.
func (t *Tail) handle(o *tailConn, e Entry) {
	select {
	case <-o.up:
	case <-o.over:
		return
	}
	t.handling.Lock()
	defer t.handling.Unlock()
	if !o.isOver() && !t.rewound && t.continues(o, e) {
		if t.skip == o.skip {
			t.skip = nil
		}
		t.remember(e)
		t.o.Handle(e)
	}
}

// handlerLock is a mutex whose waiters do not stop the virtual clock of testing/synctest. A handler may wait for the
// store, so a sync.Mutex would hang the simulation. Its capacity is 1.
type handlerLock chan struct{}

func (l handlerLock) Lock()   { l <- struct{}{} }
func (l handlerLock) Unlock() { <-l }

// Rewind forgets the handled entries and reopens at start, after the log was rewritten (delivery
// rule C2). It discards further entries of the current connection.
func (t *Tail) Rewind(start Start) {
	t.handling.Lock()
	t.recent = nil
	t.start, t.rewound = start, true
	t.handling.Unlock()
	t.Reset()
}
