package taskevent

import (
	"context"
	"slices"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	// One statement reads maxCursors pages, each of up to pageEvents events and
	// pageBytes beyond its first event.
	maxCursors = 64
	pageEvents = 1024
	pageBytes  = 128 << 10
	// sinkBackoff is how long a subscription waits for a sink without room, and
	// storeBackoff how long after a failed read.
	sinkBackoff  = 10 * time.Millisecond
	storeBackoff = 500 * time.Millisecond
)

// job is a subscription's pending work at the time it left the queue.
type job struct {
	*subscription
	read    bool // it needs the store
	events  []store.TaskEvent
	fail    *wireerr.Error
	verify  bool         // a read begins with the event at the cursor
	explain *QueueReason // nil unless it is new
	yield   bool         // another subscription has displaced it
}

// serve is the one goroutine that moves cursors and calls sinks.
func (s *Service) serve() {
	var delayed []*subscription // each at most once, because it stays marked as queued
	var retry <-chan time.Time
	for {
		select {
		case <-s.ctx.Done():
			return
		case <-s.hub.work:
		case <-retry:
			s.hub.resume(delayed)
			delayed, retry = nil, nil
		}
		later, backoff := s.round(s.hub.take())
		if delayed = append(delayed, s.hub.suspend(later)...); len(delayed) > 0 && retry == nil {
			retry = time.After(backoff)
		}
	}
}

// take empties the queue.
func (h *hub) take() []job {
	h.mu.Lock()
	defer h.mu.Unlock()
	jobs := make([]job, 0, len(h.queue))
	for _, x := range h.queue {
		if !x.removed && !x.repairing {
			jobs = append(jobs, job{x, x.stale, x.fresh, x.failure, x.doubtful || x.fresh != nil, x.takeReason(), x.displaced})
		}
		if pieces := x.pieces.take(); x.live != nil {
			x.live.pending.add(pieces...)
		}
		x.idle = x.idle && !x.stale && x.fresh == nil
		x.queued, x.stale, x.doubtful, x.fresh = false, false, false, nil
	}
	h.queue = nil
	return jobs
}

// suspend keeps subscriptions out of the queue until resume. It returns those
// that are not queued already.
func (h *hub) suspend(subs []*subscription) (suspended []*subscription) {
	h.mu.Lock()
	defer h.mu.Unlock()
	for _, x := range subs {
		x.stale, x.doubtful, x.fresh = true, true, nil
		if !x.queued {
			x.queued = true
			suspended = append(suspended, x)
		}
	}
	return suspended
}

func (h *hub) resume(subs []*subscription) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.queue = append(h.queue, subs...)
}

// round serves each job once. It returns the subscriptions to retry after a backoff.
func (s *Service) round(jobs []job) (later []*subscription, backoff time.Duration) {
	var cursors []store.TaskCursor
	readers := map[store.TaskCursor][]*subscription{}
	for _, j := range jobs {
		x := j.subscription
		if j.explain != nil {
			s.sendReason(x, j.explain)
		}
		switch {
		case j.fail != nil:
			s.finish(x, &aetherv1.TaskEventBatch{
				End: aetherv1.TaskEventBatch_END_ERROR, ErrorCode: string(j.fail.Code), ErrorMessage: j.fail.Message,
			})
		case j.yield:
			s.finish(x, &aetherv1.TaskEventBatch{End: aetherv1.TaskEventBatch_END_LIMIT})
		case !x.sink.Ready():
			later = append(later, x)
		case !j.read && (j.events == nil || j.events[0].Seq == x.last.Seq+1):
			s.deliver(x, store.TaskEventPage{Events: j.events})
		default:
			c := store.TaskCursor{TaskID: x.request.GetTaskId(), After: x.last.Seq}
			if j.verify && c.After > 0 && !x.crowded {
				c.After--
			}
			readers[c] = append(readers[c], x)
			if len(readers[c]) == 1 {
				cursors = append(cursors, c)
			}
		}
	}
	var err error
	for part := range slices.Chunk(cursors, maxCursors) {
		var pages []store.TaskEventPage
		if err == nil {
			ctx, cancel := context.WithTimeout(s.ctx, storeTimeout)
			pages, err = s.o.Store.ReadTaskEvents(ctx, part, pageEvents, pageBytes)
			cancel()
		}
		for i, c := range part {
			for _, x := range readers[c] {
				switch {
				case err != nil || !x.sink.Ready():
					later = append(later, x)
				case c.After < x.last.Seq:
					s.deliverVerified(x, pages[i])
				default:
					x.crowded = false
					s.deliver(x, pages[i])
				}
			}
		}
	}
	if err != nil {
		s.warn("reading task events failed; retrying", err)
		return later, storeBackoff
	}
	return later, sinkBackoff
}

// deliver sends the page that follows a subscription's cursor, and the pieces that follow the page.
func (s *Service) deliver(x *subscription, page store.TaskEventPage) {
	r, b := x.request, &aetherv1.TaskEventBatch{}
	full := func() bool { return r.GetMaxBytes() > 0 && x.sent >= r.GetMaxBytes() }
	for i, bytes := 0, 0; i < len(page.Events); i++ {
		e := &page.Events[i]
		if full() || i > 0 && bytes+int(e.Size()) > pageBytes {
			page.More = true
			break
		}
		w, rewound := x.pass(e)
		if w != nil {
			b.Events = append(b.Events, w)
			bytes += int(e.Size())
			x.sent += uint64(e.Size())
		}
		if rewound {
			page.More = true
			break
		}
	}
	if x.live != nil && !page.More && !full() {
		for _, w := range x.live.advance(&x.last) {
			b.Events = append(b.Events, w)
			x.sent += uint64(store.TaskEventOverhead + len(w.GetName()) + len(w.GetData()))
		}
	}
	switch {
	case !page.More && ends(&x.last):
		b.End, b.Status = aetherv1.TaskEventBatch_END_TERMINAL, Wire(&x.last)
	case !page.More && Asks(&x.last) && r.GetUntil() != aetherv1.SubscribeTaskEvents_UNTIL_UNSPECIFIED:
		b.End, b.Status = aetherv1.TaskEventBatch_END_WAITING, Wire(&x.last)
	case !page.More && r.GetUntil() == aetherv1.SubscribeTaskEvents_UNTIL_STORED:
		b.End = aetherv1.TaskEventBatch_END_STORED
	case full():
		b.End = aetherv1.TaskEventBatch_END_LIMIT
	case page.More:
		s.hub.mu.Lock()
		s.hub.readOn(x)
		s.hub.mu.Unlock()
	}
	if b.GetEnd() != aetherv1.TaskEventBatch_END_UNSPECIFIED {
		s.finish(x, b)
	} else if len(b.GetEvents()) > 0 {
		x.send(b)
	}
}

// pass moves the cursor to the next event, and returns what the subscriber gets of it, or nil. rewound
// reports that the cursor has moved back instead; see [liveReader.pass].
func (x *subscription) pass(e *store.TaskEvent) (w *aetherv1.StoredEvent, rewound bool) {
	x.moveTo(e)
	switch {
	case x.live != nil:
		if w, rewound = x.live.pass(e); rewound {
			x.last = store.TaskEvent{Seq: int64(x.live.seq)}
		}
	case !x.request.GetSkipOutput() || !isOutput(e):
		w = Wire(e)
	}
	return w, rewound
}

func (x *subscription) moveTo(e *store.TaskEvent) {
	x.last = *e
	if e.Kind != store.EventStatus {
		x.last.Data = nil
	}
}

// finish sends the last batch. It first removes the subscription, so that the client can reuse
// the id at once.
func (s *Service) finish(x *subscription, b *aetherv1.TaskEventBatch) {
	s.hub.mu.Lock()
	s.hub.remove(x)
	s.hub.mu.Unlock()
	x.send(b)
}

func (x *subscription) send(b *aetherv1.TaskEventBatch) {
	b.SubscriptionId, b.TaskId = x.request.GetSubscriptionId(), x.request.GetTaskId()
	x.sink.Send(b)
}
