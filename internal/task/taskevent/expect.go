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
	taskSeq int64       // the last seq at that revision
	events  []store.TaskEvent
	pieces  pieceQueue
	kept    bool // it outlasts the subscription
}

// Expect collects the events of a call that a session is about to create,
// so that the session's first subscription needs no read.
func (s *Service) Expect(session, id string) {
	h := &s.hub
	h.mu.Lock()
	defer h.mu.Unlock()
	if session != "" && len(h.expected) < maxExpected {
		h.expected[id] = &expected{session: session}
	}
}

// Created completes an expected call that another gateway has stored, and whose update has arrived.
func (s *Service) Created(t *store.Task) {
	h := &s.hub
	h.mu.Lock()
	defer h.mu.Unlock()
	if e := h.expected[t.ID]; e != nil && len(e.events) > 0 {
		e.task, e.taskSeq = t, int64(len(t.FirstEvents()))
	}
}

// collect adds events to an expected call, or discards that. t is the task after them, or nil. The caller
// holds h.mu.
func (h *hub) collect(t *store.Task, events []store.TaskEvent) {
	e := h.expected[events[0].TaskID]
	if e == nil || events[0].Seq != int64(len(e.events))+1 || len(e.events)+len(events) > maxFresh || Size(events) > maxCarried {
		delete(h.expected, events[0].TaskID)
		return
	}
	if e.events = append(e.events, events...); t != nil {
		e.task, e.taskSeq = t, int64(len(e.events))
	}
}

// Expected returns a recent revision of a call that the session has just created, or nil. It is read-only.
func (s *Service) Expected(session, id string) *store.Task {
	h := &s.hub
	h.mu.Lock()
	defer h.mu.Unlock()
	if e := h.expected[id]; e != nil && e.session == session {
		return e.task
	}
	return nil
}

// Keep continues to collect the events of an expected call after its subscription. take ends that. It returns
// the call as [Service.Expected] does, with its events from the first one.
func (s *Service) Keep(session, id string) (take func() (*store.Task, []store.TaskEvent)) {
	h := &s.hub
	h.mu.Lock()
	defer h.mu.Unlock()
	if e := h.expected[id]; e != nil && e.session == session {
		e.kept = true
	}
	return func() (*store.Task, []store.TaskEvent) {
		h.mu.Lock()
		defer h.mu.Unlock()
		e := h.expected[id]
		if e == nil || e.session != session {
			return nil, nil
		}
		delete(h.expected, id)
		return e.task, e.events
	}
}

// SubscribeExpected is [Service.Subscribe] for the first subscription to a call that
// the session has just created. It returns the task and its last seq, or nil if the
// caller must read them and use Subscribe.
func (s *Service) SubscribeExpected(session string, r *aetherv1.SubscribeTaskEvents, sink Sink, allowed func(*store.Task) bool) (*store.Task, int64) {
	h, id := &s.hub, r.GetTaskId()
	t := s.Expected(session, id)
	if t == nil || startOf(r) > 0 || r.GetUntil() == aetherv1.SubscribeTaskEvents_UNTIL_STORED || !allowed(t) {
		return nil, 0
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	e := h.expected[id]
	if e == nil {
		return nil, 0
	}
	if !e.kept {
		delete(h.expected, id)
	}
	x := &subscription{session: session, request: r, sink: sink, allowed: allowed, fresh: slices.Clip(e.events), pieces: e.pieces}
	e.pieces = pieceQueue{}
	const news = true // it starts before the first event
	if h.add(x, news) != nil {
		return nil, 0
	}
	h.enqueue(x)
	return e.task, e.taskSeq
}
