package client

import "context"

// contextWatch abandons the sends of one context when it ends. Consecutive sends with the
// same context share a watch, because a registration costs as much as encoding a send.
// sendQueue.mu guards it.
type contextWatch struct {
	done  <-chan struct{}
	stop  func() bool
	sends int
}

// watch ties a queued send to its context, if that can end. A Post outlives its context.
func (q *sendQueue) watch(ctx context.Context, o *outgoing) {
	if o.post || !o.queued || ctx.Done() == nil {
		return
	}
	if q.lastWatch == nil || q.lastWatch.done != ctx.Done() {
		w := &contextWatch{done: ctx.Done()}
		w.stop = context.AfterFunc(ctx, func() { q.abandon(w, ctx.Err()) })
		q.lastWatch = w
	}
	o.watch = q.lastWatch
	o.watch.sends++
}

// unwatch ends a watch with its last send.
func (q *sendQueue) unwatch(w *contextWatch) {
	w.sends--
	if w.sends > 0 {
		return
	}
	w.stop()
	if q.lastWatch == w {
		q.lastWatch = nil
	}
}

// abandon ends the sends of a watch whose context has ended.
func (q *sendQueue) abandon(w *contextWatch, cause error) {
	q.mu.Lock()
	defer q.mu.Unlock()
	for o := q.head; o != nil && w.sends > 0; {
		next := o.next
		if o.watch == w {
			q.giveUp(o, cause)
		}
		o = next
	}
}
