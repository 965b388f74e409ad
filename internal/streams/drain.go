package streams

import "context"

// waiter is a call of Flush that waits for the items up to a number.
type waiter struct {
	upTo uint64
	done chan struct{}
}

// Flush waits until Settled has received an outcome for every item that was appended before the
// call. It returns the error of ctx if ctx ends first.
func (w *Writer[T]) Flush(ctx context.Context) error {
	w.mu.Lock()
	done := make(chan struct{})
	w.waiters = append(w.waiters, waiter{w.appended, done})
	w.release()
	w.mu.Unlock()
	select {
	case <-done:
		return nil
	case <-ctx.Done():
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	for i := range w.waiters {
		if w.waiters[i].done == done {
			w.waiters = append(w.waiters[:i], w.waiters[i+1:]...)
			return ctx.Err()
		}
	}
	return nil // release won the race
}

// release wakes the flushes whose items have all been reported. The caller holds w.mu.
func (w *Writer[T]) release() {
	if w.reporting || len(w.waiters) == 0 {
		return // the reporting goroutine calls release again
	}
	lowest := w.appended + 1 // the number of the oldest unreported item, or a lower bound
	if len(w.pending) > 0 {
		lowest = w.pending[0].first
	}
	for _, b := range w.unconfirmed {
		if b.unreported > 0 {
			lowest = b.first
			break
		}
	}
	kept := w.waiters[:0]
	for _, f := range w.waiters {
		if f.upTo < lowest {
			close(f.done)
			continue
		}
		kept = append(kept, f)
	}
	w.waiters = kept
}

// Close rejects further items, flushes until ctx ends, and stops the writer. If ctx ends first,
// Close returns its error, and reports pending items as NotStored and unconfirmed ones as Unknown.
// Further calls wait for the first.
func (w *Writer[T]) Close(ctx context.Context) error {
	w.mu.Lock()
	first := !w.closing
	w.closing = true
	w.mu.Unlock()
	if !first {
		select {
		case <-w.closed:
			return nil
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	err := w.Flush(ctx)
	close(w.stop)
	w.tasks.Wait()
	w.abandon()
	close(w.closed)
	return err
}

// abandon reports all remaining items. The connection has ended, and Append already fails.
func (w *Writer[T]) abandon() {
	w.settling.Lock()
	defer w.settling.Unlock()

	w.mu.Lock()
	var unknown, notStored []T
	for _, b := range w.unconfirmed {
		unknown = b.takeUnreported(unknown, func(*T) bool { return true })
	}
	for _, b := range w.pending {
		notStored = append(notStored, b.items...)
	}
	w.unconfirmed, w.pending, w.free, w.bytes = nil, nil, nil, 0
	w.reporting = true
	w.mu.Unlock()

	w.report(unknown, Unknown)
	w.report(notStored, NotStored)

	w.mu.Lock()
	w.reporting = false
	w.release()
	w.mu.Unlock()
}
