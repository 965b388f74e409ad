package outcome

import (
	"slices"
	"strconv"
	"sync"

	"github.com/aether-gateway/gateway/internal/router/delivery/tracker"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Session holds the permits and the open tracked sends of one sender. It is safe for concurrent use.
type Session struct {
	t       *Table
	permits *tracker.Permits
	sends   map[*trackedSend]struct{} // guarded by the table's lock

	mu       sync.Mutex     // a leaf
	inFlight map[string]int // by address, for addresses with a declared bound
	expected int            // outcomes that the sender waits for
	idle     chan struct{}  // closed when expected reaches 0; may be nil
}

// NewSession returns the state of a new sender.
func (t *Table) NewSession() *Session {
	return &Session{t: t, permits: tracker.NewPermits(t.o.Limits.MaxInFlight)}
}

// Available returns the number of tracked sends that the session may still begin.
func (s *Session) Available() int { return s.permits.Available() }

// Acquire takes a permit for a request, or throttles it. A nil request needs no permit.
func (s *Session) Acquire(req *Request) *wireerr.Error {
	if req == nil {
		return nil
	}
	if !s.permits.Take() {
		limit := s.t.o.Limits.MaxInFlight
		return wireerr.New(wireerr.RateLimited, "%d tracked sends of this session have no outcome yet", limit).With("limit", strconv.Itoa(limit))
	}
	if req.bound <= 0 {
		return nil
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.inFlight[req.topic] >= req.bound {
		s.permits.Return()
		return wireerr.New(wireerr.RateLimited, "%d tracked sends of this session to this address have no outcome yet", req.bound).
			With("limit", strconv.Itoa(req.bound)).With("topic", req.topic)
	}
	if s.inFlight == nil {
		s.inFlight = map[string]int{}
	}
	s.inFlight[req.topic]++
	return nil
}

// Release returns the permit of a request that the table did not take. req may be nil.
func (s *Session) Release(req *Request) {
	if req != nil {
		s.release(req.topic)
	}
}

func (s *Session) release(topic string) {
	s.permits.Return()
	s.mu.Lock()
	defer s.mu.Unlock()
	if n := s.inFlight[topic]; n > 1 {
		s.inFlight[topic] = n - 1
	} else {
		delete(s.inFlight, topic)
	}
}

// waitFor is called with the table's lock held.
func (s *Session) waitFor(send *trackedSend) {
	s.expect()
	if s.sends == nil {
		s.sends = map[*trackedSend]struct{}{}
	}
	s.sends[send] = struct{}{}
}

func (s *Session) expect() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.expected++
}

func (s *Session) answered() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.expected--
	s.closeIfIdle()
}

func (s *Session) closeIfIdle() {
	if s.expected == 0 && s.idle != nil {
		close(s.idle)
		s.idle = nil
	}
}

// Concluded returns a channel that is closed when every tracked send has its outcome. The session
// must have stopped sending.
func (s *Session) Concluded() <-chan struct{} {
	s.mu.Lock()
	defer s.mu.Unlock()
	idle := make(chan struct{})
	s.idle = idle
	s.closeIfIdle()
	return idle
}

// Close stops waiting for outcomes. Sends that a later session could retry stay open.
func (s *Session) Close() {
	t := s.t
	t.mu.Lock()
	defer t.mu.Unlock()
	for send := range s.sends {
		send.waiters = slices.DeleteFunc(send.waiters, func(w waiter) bool { return w.session == s })
		switch {
		case len(send.waiters) > 0:
		case send.clientID && t.orphans[send.source] < maxOrphans:
			send.orphan = true
			t.orphans[send.source]++
		default:
			t.open.Cancel(send.ref)
			t.remove(send)
		}
	}
	s.sends = nil
}
