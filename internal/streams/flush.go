package streams

import (
	"context"
	"errors"
	"fmt"
	"time"
)

// writerConn is the state of one open producer of a writer.
type writerConn struct {
	// sent is the highest id that was sent on this connection. It starts at 0, so the flusher first
	// resends all unconfirmed entries. Writer.mu guards it.
	sent uint64

	wake  chan struct{} // capacity 1: wakes the flusher
	reset chan struct{} // capacity 1: asks serve to drop the connection
	stop  chan struct{} // closed when the connection has ended
}

func newWriterConn() *writerConn {
	return &writerConn{
		wake:  make(chan struct{}, 1),
		reset: make(chan struct{}, 1),
		stop:  make(chan struct{}),
	}
}

func (s *writerConn) signal() {
	select {
	case s.wake <- struct{}{}:
	default:
	}
}

// drop asks for the connection to be closed. It does nothing on a nil connection.
func (s *writerConn) drop() {
	if s == nil {
		return
	}
	select {
	case s.reset <- struct{}{}:
	default:
	}
}

// run keeps the writer connected, with backoff, until it stops.
func (w *Writer[T]) run() {
	failures := 0
	for n := 0; ; n++ {
		s := newWriterConn()
		p, err := guardOpen(&w.guard, w.stop, func(ctx context.Context) (Producer, error) {
			return w.o.Driver.OpenProducer(ctx, w.o.Partition, w.o.Name, func(id uint64) { w.confirmed(s, id) })
		})
		if err == nil {
			err = w.checkLastID(p)
		}
		switch {
		case errors.Is(err, ErrNameUsed):
			w.o.Logger.Error("another writer has used this producer name; not writing", "error", err)
			w.fail(err)
			return
		case err == nil:
			w.o.Logger.Info("writer connected", "failures", failures)
			failures = 0
			before := w.o.Clock.Now()
			reason := w.serve(s, p)
			w.setDownReason(reason)
			if !errors.Is(reason, errStopped) {
				w.o.Logger.Warn("writer lost its connection", "error", reason)
			}
			if w.o.Clock.Now().Sub(before) > stableAfter {
				n = 0
			}
		case !errors.Is(err, errStopped):
			w.setDownReason(err)
			if failures++; failures == 1 {
				w.o.Logger.Warn("writer cannot connect; retrying", "error", err)
			}
		}
		if !pause(w.o.Clock, reconnect.Delay(n), w.stop) {
			return
		}
	}
}

// checkLastID closes the producer and returns [ErrNameUsed] if the log has an id that this writer
// did not assign. The log would confirm and discard all entries up to that id (delivery rule P1).
func (w *Writer[T]) checkLastID(p Producer) error {
	w.mu.Lock()
	assigned, stored := w.lastID, w.storedID
	w.mu.Unlock()
	last := p.LastID()
	if last < stored {
		w.o.Logger.Error("the log lost confirmed entries or this producer's name",
			"last", last, "confirmed", stored)
	}
	if last <= assigned {
		return nil
	}
	w.guard.close(p)
	return fmt.Errorf("%w: last id %d, given %d", ErrNameUsed, last, assigned)
}

// serve runs a flusher on p until the connection is lost or reset, or the writer stops. It returns
// the reason.
func (w *Writer[T]) serve(s *writerConn, p Producer) (reason error) {
	w.mu.Lock()
	w.conn = s
	w.wantItem, w.wantRoom = false, false
	w.mu.Unlock()

	flusherDone := make(chan struct{})
	go func() {
		defer close(flusherDone)
		w.send(s, p)
	}()
	reason = ErrClosed
	select {
	case <-p.Done():
	case <-flusherDone:
	case <-s.reset:
		reason = errReset
	case <-w.stop:
		reason = errStopped
	}

	w.mu.Lock()
	w.conn = nil
	w.downReason = errLost
	w.downSince = w.o.Clock.Now()
	w.mu.Unlock()
	close(s.stop)
	closed := w.guard.close(p)
	if w.guard.wait(flusherDone) && closed {
		return reason
	}
	// The abandoned producer may still read the entries' buffers.
	w.o.Logger.Warn("closing a producer timed out; abandoning it")
	w.mu.Lock()
	for _, b := range w.unconfirmed {
		b.shared = true
	}
	w.mu.Unlock()
	return reason
}

// send is the flusher of one connection (delivery rule P2). It alone assigns ids and sends entries,
// so the ids reach the log in order. It returns when the connection ends or Send fails.
func (w *Writer[T]) send(s *writerConn, p Producer) {
	timer := w.o.Clock.NewTimer(w.o.Pace)
	timer.Stop()
	defer timer.Stop()
	pace := pacer{maxDelay: w.o.Pace, busy: w.o.PaceEnvelopes}
	for {
		id, data, due, idle := w.next(s, &pace)
		switch {
		case id != 0:
			// No lock is held, because Send may block until a confirm is handled.
			if p.Send(id, data) != nil {
				return
			}
		case !due.IsZero():
			timer.ResetAt(due)
			select {
			case <-timer.C():
			case <-s.wake: // the entry is full or as large as the previous one, or that is confirmed
			case <-s.stop:
				return
			}
		default:
			select {
			case <-s.wake:
			case <-s.stop:
				return
			}
			if idle && pace.paused(w.o.Clock.Now()) && w.lingers() {
				shortSleep(w.o.Linger)
			}
		}
	}
}

// lingers reports whether the pending items should wait for Linger after a pause.
func (w *Writer[T]) lingers() bool {
	if w.o.Linger <= 0 || w.o.Lingers == nil {
		return w.o.Linger > 0
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, b := range w.pending {
		for i := range b.items {
			if w.o.Lingers(&b.items[i]) {
				return true
			}
		}
	}
	return false
}

// next returns the flusher's next step. With an id, the flusher sends data now; resends come before
// new entries. With a due time, it waits for the pace. Otherwise it sleeps until it is woken, and
// idle reports that nothing is pending.
func (w *Writer[T]) next(s *writerConn, pace *pacer) (id uint64, data []byte, due time.Time, idle bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.conn != s {
		return 0, nil, time.Time{}, false // the connection has ended, and serve closes s.stop
	}
	for _, b := range w.unconfirmed {
		if b.id > s.sent {
			w.void(b)
			b.sentAt = w.o.Clock.Now()
			s.sent = b.id
			return b.id, b.data, time.Time{}, false
		}
	}
	if len(w.pending) == 0 {
		w.wantItem = true
		return 0, nil, time.Time{}, true
	}
	limit := w.o.MaxUnconfirmed
	if len(w.pending) > 1 && len(w.pending[0].data) > MaxEntryBytes/2 {
		limit *= 2 // a full entry gains nothing from a wait
	}
	if len(w.unconfirmed) >= limit {
		w.wantRoom = true
		return 0, nil, time.Time{}, false
	}
	now := w.o.Clock.Now()
	// Pacing makes entries fuller. An entry with a successor cannot grow, so it does not wait.
	grows := len(w.pending) == 1 && !pace.complete(len(w.unconfirmed), len(w.pending[0].items))
	if due := pace.due(len(w.unconfirmed)); grows && due.After(now) {
		w.wantRoom, w.wantItems = len(w.unconfirmed) > 0, pace.envelopes
		return 0, nil, due, false
	}
	w.wantItems = 0
	b := w.pending[0]
	copy(w.pending, w.pending[1:])
	w.pending[len(w.pending)-1] = nil
	w.pending = w.pending[:len(w.pending)-1]
	w.void(b)
	w.lastID++
	b.id, b.sentAt = w.lastID, now
	w.unconfirmed = append(w.unconfirmed, b)
	s.sent = b.id
	pace.sent(now, len(b.items))
	return b.id, b.data, time.Time{}, false
}

// void empties the envelopes that must not be stored, just before a batch is sent (delivery rule
// P5).
func (w *Writer[T]) void(b *batch[T]) {
	w.discardOversized(b)
	if w.o.Voided != nil {
		if voided := w.o.Voided(); voided != nil {
			for i := range b.items {
				if voided(&b.items[i]) {
					b.set(i, removed)
				}
			}
		}
	}
	before := b.size()
	b.empty()
	w.bytes += b.size() - before
}
