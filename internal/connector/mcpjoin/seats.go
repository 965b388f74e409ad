package mcpjoin

import (
	"context"
	"errors"
	"io"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/connector/join"
	"github.com/aether-gateway/gateway/internal/wire/catalog"
)

var errSeatsTaken = errors.New("all seats are taken")

// seat is a server that starts on demand, and the link to its latest run.
type seat struct {
	server       *join.Server
	link         atomic.Pointer[link]
	preferModern atomic.Bool // the revision for the next start
	// second serves the caller's legacy hosts if this seat's run is modern. A server keeps the revision
	// of its handshake, and cannot send requests in the modern one. The lock of [seats] guards the field.
	second *seat
	// vacated is closed when the processes of the seat's evicted predecessor have exited. It is nil without one.
	vacated chan struct{}
}

// unused reports whether a seat has neither work nor a process. The seat may be nil.
func (s *seat) unused() bool { return s == nil || s.server.Unused() }

// idleSince returns when the last work of a seat and its second has ended. The lock of [seats] is held.
func (s *seat) idleSince() (since time.Time, idle bool) {
	for ; s != nil; s = s.second {
		ended, isIdle := s.server.IdleSince()
		if !isIdle {
			return time.Time{}, false
		}
		if ended.After(since) {
			since = ended
		}
	}
	return since, true
}

// close stops the processes of an idle seat and its second, and waits for their exit. The seat is no longer listed.
func (s *seat) close() {
	for ; s != nil; s = s.second {
		s.server.Stop() // so that the log gives idleness as the reason
		s.server.Close()
	}
}

// replace closes an evicted seat in the background. Meanwhile s counts as busy and starts no process, so that the
// limit also bounds the processes that are stopping. Closing the connector's server waits for those too.
func (s *seat) replace(evicted *seat) {
	s.vacated = make(chan struct{})
	release := s.server.Hold()
	go func() {
		evicted.close()
		release()
		close(s.vacated)
	}()
}

// of returns the seat that a host tries first. The lock of [seats] is held.
func (s *seat) of(h host) *seat {
	if s != nil && !h.modern && !s.second.unused() {
		return s.second
	}
	return s
}

// attach makes the handshake with a new run.
func (s *seat) attach(ctx context.Context, input io.Writer, output io.Reader, owner string, h *hub, log *slog.Logger) error {
	l := newLink(input, output, owner, h, log)
	if err := l.handshake(ctx, s.preferModern.Load()); err != nil {
		return err
	}
	l.hold = s.server.Hold
	s.link.Store(l)
	return nil
}

// seats gives each caller its server: the shared one, or one of its own.
type seats struct {
	shared *seat
	// limit bounds the callers that have a server of their own; 0 means that all share one.
	limit int
	// neverEvicts keeps an idle server although a further caller needs its seat.
	neverEvicts bool
	// spawn returns a caller's server, which is not running yet.
	spawn func(s *seat, owner string) *join.Server

	mu  sync.Mutex
	own map[string]*seat
}

// suits reports whether a host uses a link. The shared link is legacy if the server has that revision.
func (p *seats) suits(l *link, h host) bool {
	return h.modern || !l.modern || l.owner == "" || p.shared.link.Load().modern
}

// current returns the link of a host's server, or nil if that is not running.
func (p *seats) current(h host) *link {
	s := p.shared
	if p.limit > 0 && h.owner != "" {
		p.mu.Lock()
		s = p.own[h.owner].of(h)
		p.mu.Unlock()
	}
	if s == nil || !s.server.Running() {
		return nil
	}
	if l := s.link.Load(); l != nil && p.suits(l, h) {
		return l
	}
	return nil
}

// reserve returns a host's seat, which stays until release is called. It is nil if all are taken, and none can be evicted.
func (p *seats) reserve(h host) (s *seat, release func()) {
	owner := h.owner
	if p.limit == 0 || owner == "" { // only the connector's own requests have no owner
		return p.shared, p.shared.server.Hold()
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if s = p.own[owner]; s == nil {
		for other, old := range p.own {
			if old.unused() && old.second.unused() {
				delete(p.own, other)
				old.close()
			}
		}
		var evicted *seat
		if len(p.own) >= p.limit {
			if evicted = p.evict(); evicted == nil {
				return nil, func() {}
			}
		}
		s = &seat{}
		s.server, p.own[owner] = p.spawn(s, owner), s
		if evicted != nil {
			s.replace(evicted)
		}
	}
	s = s.of(h)
	return s, s.server.Hold()
}

// evict removes and returns the seat that has been idle longest, or returns nil. The lock is held.
func (p *seats) evict() (evicted *seat) {
	if p.neverEvicts {
		return nil
	}
	var owner string
	var earliest time.Time
	for other, s := range p.own {
		if since, idle := s.idleSince(); idle && (evicted == nil || since.Before(earliest)) {
			evicted, owner, earliest = s, other, since
		}
	}
	delete(p.own, owner)
	return evicted
}

// secondOf returns the second seat of a caller that has reserved a seat.
func (p *seats) secondOf(owner string) *seat {
	p.mu.Lock()
	defer p.mu.Unlock()
	first := p.own[owner]
	if first.second == nil {
		first.second = &seat{}
		first.second.server = p.spawn(first.second, owner)
	}
	return first.second
}

// acquire starts a host's server if necessary, and keeps it running until release is called.
func (p *seats) acquire(ctx context.Context, h host) (_ *link, release func(), err error) {
	s, reserved := p.reserve(h)
	defer reserved()
	if s == nil {
		full := errorf(catalog.CodeServer, "%d other callers use the server, which is the connector's --max-callers; retry when one is idle", p.limit)
		full.Data = encode(map[string]string{"code": "ERR_UNAVAILABLE"})
		return nil, nil, errors.Join(errSeatsTaken, full)
	}
	if s.vacated != nil {
		select {
		case <-s.vacated:
		case <-ctx.Done():
			return nil, nil, context.Cause(ctx)
		}
	}
	if s != p.shared {
		s.preferModern.Store(h.modern)
	}
	if release, err = s.server.Acquire(ctx); err == nil && !p.suits(s.link.Load(), h) {
		release()
		s = p.secondOf(h.owner)
		release, err = s.server.Acquire(ctx)
	}
	if err != nil {
		return nil, nil, err
	}
	return s.link.Load(), release, nil
}
