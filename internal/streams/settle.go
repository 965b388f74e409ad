package streams

import "time"

// confirmed handles the driver's confirm of an entry. It settles the confirmed prefix of the
// unconfirmed entries, so that outcomes keep their order.
//
// It calls Settled on the driver's goroutine, because a hand-off would cost a wake-up per entry.
func (w *Writer[T]) confirmed(s *writerConn, id uint64) {
	w.settling.Lock()
	defer w.settling.Unlock()

	w.mu.Lock()
	if w.conn != s || id > s.sent {
		// The confirm is from an old connection. The new one resends the entry and still needs its
		// bytes, and will get its own confirm.
		w.mu.Unlock()
		return
	}
	for _, b := range w.unconfirmed {
		if b.id == id {
			b.confirmed = true
		}
	}
	n := 0
	for n < len(w.unconfirmed) && w.unconfirmed[n].confirmed {
		n++
	}
	if n == 0 {
		w.mu.Unlock()
		return
	}
	w.storedID = w.unconfirmed[n-1].id
	w.settled = append(w.settled[:0], w.unconfirmed[:n]...)
	rest := copy(w.unconfirmed, w.unconfirmed[n:])
	clear(w.unconfirmed[rest:])
	w.unconfirmed = w.unconfirmed[:rest]
	w.reporting = true
	wake := w.wantRoom
	w.wantRoom = false
	w.mu.Unlock()
	if wake {
		s.signal()
	}

	for _, b := range w.settled {
		w.reportStored(b)
	}

	w.mu.Lock()
	for _, b := range w.settled {
		w.recycle(b)
	}
	w.reporting = false
	w.release()
	w.mu.Unlock()
	clear(w.settled)
}

// reportStored reports the items of a confirmed entry. An item whose envelope was emptied is
// Unknown, because the log may hold either copy of the entry.
func (w *Writer[T]) reportStored(b *batch[T]) {
	if b.flags == nil {
		w.o.Settled(b.items, Stored)
		return
	}
	var stored, unknown []T
	for i := range b.items {
		switch {
		case !b.is(i, emptied):
			stored = append(stored, b.items[i])
		case !b.is(i, reported):
			unknown = append(unknown, b.items[i])
		}
	}
	w.report(unknown, Unknown)
	w.report(stored, Stored)
}

func (w *Writer[T]) report(items []T, outcome Outcome) {
	if len(items) > 0 {
		w.o.Settled(items, outcome)
	}
}

// runJanitor calls Expire whenever the timer fires. One timer serves all timeouts.
func (w *Writer[T]) runJanitor() {
	defer w.janitor.Stop()
	for {
		select {
		case <-w.janitor.C():
			w.Expire(nil)
		case <-w.stop:
			return
		}
	}
}

// Expire fails the items that have timed out (delivery rule P4), and those that early selects. Items
// of an unconfirmed entry become Unknown, and the entry stays to be resent. Pending items become
// NotStored and are dropped. Later items fail too if they follow a failed one.
//
// The writer calls Expire itself, so only a caller with earlier deadlines needs it. early may be nil.
// It runs under the writer's lock and must not call the writer. Settled must not call Expire.
func (w *Writer[T]) Expire(early func(*T) bool) {
	w.settling.Lock()
	defer w.settling.Unlock()

	w.mu.Lock()
	now := w.o.Clock.Now()
	overdue := func(t time.Time) bool { return now.Sub(t) >= w.o.Timeout }
	failed := newFailures(w.o.Follows, w.o.FollowsKey)
	all := func(*T) bool { return true }
	fails := func(item *T) bool {
		if early == nil || !early(item) {
			return failed.followed(item)
		}
		failed.add([]T{*item})
		return true
	}

	var unknown, notStored []T
	for _, b := range w.unconfirmed {
		if s := w.conn; s != nil && b.id <= s.sent && overdue(b.sentAt) {
			// The broker has not confirmed the entry: it hangs, or the link is dead.
			s.drop()
		}
		choose := fails
		if overdue(b.since) && !b.timedOut {
			b.timedOut = true
			choose = all
			failed.add(b.items)
		}
		unknown = b.takeUnreported(unknown, choose)
	}
	for len(w.pending) > 0 && overdue(w.pending[0].since) {
		b := w.pending[0]
		failed.add(b.items)
		notStored = append(notStored, b.items...)
		w.pending = append(w.pending[:0], w.pending[1:]...)
		w.recycle(b)
	}
	if early != nil || !failed.none() {
		w.dropPending(func(item *T) bool {
			if !fails(item) {
				return false
			}
			notStored = append(notStored, *item)
			return true
		})
	}
	if len(notStored) > 0 && w.o.Ordered != nil {
		w.failing = func(item T) bool { return w.o.Ordered(&item) && failed.followed(&item) }
	}
	w.arm(now)
	w.reporting = true
	w.mu.Unlock()

	w.report(unknown, Unknown)
	w.report(notStored, NotStored)

	w.mu.Lock()
	w.reporting, w.failing = false, nil
	w.release()
	w.mu.Unlock()
}

// arm sets the janitor's timer to the next timeout, at most one tick away. An idle writer leaves
// the timer off and releases spare batches. The caller holds w.mu.
func (w *Writer[T]) arm(now time.Time) {
	w.armed = len(w.pending)+len(w.unconfirmed) > 0
	if !w.armed {
		if len(w.free) > idleFree {
			clear(w.free[idleFree:])
			w.free = w.free[:idleFree]
		}
		return
	}
	next := w.tick
	soon := func(t time.Time) { next = min(next, t.Add(w.o.Timeout).Sub(now)) }
	for _, b := range w.unconfirmed {
		if !b.timedOut {
			soon(b.since)
		}
	}
	if len(w.pending) > 0 {
		soon(w.pending[0].since)
		// All items of a batch time out together. A batch stops growing after one tick, so that its
		// last items do not time out much too early.
		if b := w.pending[len(w.pending)-1]; now.Sub(b.since) >= w.tick {
			b.sealed = true
		}
	}
	w.janitor.ResetAt(now.Add(max(next, time.Millisecond)))
}

// fail ends the writer permanently.
func (w *Writer[T]) fail(err error) {
	w.mu.Lock()
	w.fatal = err
	w.mu.Unlock()
	w.abandon()
}
