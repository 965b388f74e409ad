package taskevent

import (
	"slices"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
)

// maxExpected bounds the expected calls; the readers of further ones read the store.
const maxExpected = 1024

// expected is a new call whose creator is about to subscribe, with all its events
// so far. Any event that this gateway did not see discards it, and so does the poll.
type expected struct {
	session string
	task    *store.Task // nil until it is stored; read-only
	events  []store.TaskEvent
}

// Expect collects the status events of a call that a session is about to create,
// so that the session's first subscription needs no read.
func (s *Service) Expect(session, id string) {
	h := &s.hub
	h.mu.Lock()
	defer h.mu.Unlock()
	if len(h.expected) < maxExpected {
		h.expected[id] = &expected{session: session}
	}
}

// changed passes the events of a transition that this gateway has stored to the task's subscribers.
func (h *hub) changed(t store.Task, events []store.TaskEvent) {
	t.Payload = nil
	h.mu.Lock()
	defer h.mu.Unlock()
	if e := h.expected[t.ID]; e != nil && events[0].Seq == int64(len(e.events))+1 && len(e.events)+len(events) <= maxFresh {
		e.task, e.events = &t, append(e.events, events...)
	} else {
		delete(h.expected, t.ID)
	}
	h.pass(events)
}

// SubscribeExpected is [Service.Subscribe] for the first subscription to a call that
// the session has just created. It returns the task and its last seq, or nil if the
// caller must read them and use Subscribe.
func (s *Service) SubscribeExpected(session string, r *aetherv1.SubscribeTaskEvents, sink Sink, allowed func(*store.Task) bool) (*store.Task, int64) {
	h, id := &s.hub, r.GetTaskId()
	var t *store.Task
	h.mu.Lock()
	e := h.expected[id]
	if e != nil && e.session == session {
		t = e.task
	}
	h.mu.Unlock()
	if t == nil || r.GetAfterSeq() > 0 || r.GetUntil() == aetherv1.SubscribeTaskEvents_UNTIL_STORED || !allowed(t) {
		return nil, 0
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.expected[id] != e {
		return nil, 0
	}
	delete(h.expected, id)
	x := &subscription{session: session, request: r, sink: sink, allowed: allowed, fresh: slices.Clip(e.events)}
	if h.add(x) != nil {
		return nil, 0
	}
	h.enqueue(x)
	return e.task, int64(len(e.events))
}
