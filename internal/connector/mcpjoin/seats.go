package mcpjoin

import (
	"context"
	"io"
	"log/slog"
	"sync"
	"sync/atomic"

	"github.com/aether-gateway/gateway/internal/connector/join"
	"github.com/aether-gateway/gateway/internal/wire/catalog"
)

// seat is a server that starts on demand, and the link to its latest run.
type seat struct {
	server       *join.Server
	link         atomic.Pointer[link]
	preferModern atomic.Bool // the revision for the next start
}

// attach makes the handshake with a new run.
func (s *seat) attach(ctx context.Context, input io.Writer, output io.Reader, owner string, h *hub, log *slog.Logger) error {
	l := newLink(input, output, owner, h, log)
	if err := l.handshake(ctx, s.preferModern.Load()); err != nil {
		return err
	}
	s.link.Store(l)
	return nil
}

// seats gives each caller its server: the shared one, or one of its own.
type seats struct {
	shared *seat
	// limit bounds the callers that have a server of their own; 0 means that all share one.
	limit int
	// spawn returns a caller's server, which is not running yet.
	spawn func(s *seat, owner string) *join.Server

	mu  sync.Mutex
	own map[string]*seat
}

// current returns the link of a caller's server, or nil if that is not running.
func (p *seats) current(owner string) *link {
	s := p.shared
	if p.limit > 0 && owner != "" {
		p.mu.Lock()
		s = p.own[owner]
		p.mu.Unlock()
	}
	if s == nil || !s.server.Running() {
		return nil
	}
	return s.link.Load()
}

// reserve returns a caller's seat, which stays until release is called. It is nil if all are taken.
func (p *seats) reserve(owner string) (s *seat, release func()) {
	if p.limit == 0 || owner == "" { // only the connector's own requests have no owner
		return p.shared, p.shared.server.Hold()
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if s = p.own[owner]; s == nil {
		for other, old := range p.own {
			if old.server.Unused() {
				old.server.Close()
				delete(p.own, other)
			}
		}
		if len(p.own) >= p.limit {
			return nil, func() {}
		}
		s = &seat{}
		s.server, p.own[owner] = p.spawn(s, owner), s
	}
	return s, s.server.Hold()
}

// hold keeps the server of a caller that has acquired it.
func (p *seats) hold(owner string) (release func()) {
	_, release = p.reserve(owner)
	return release
}

// acquire starts a host's server if necessary, and keeps it running until release is called.
func (p *seats) acquire(ctx context.Context, h host) (_ *link, release func(), err error) {
	s, reserved := p.reserve(h.owner)
	defer reserved()
	if s == nil {
		full := errorf(catalog.CodeServer, "%d other callers use the server, which is the connector's --max-callers; retry when one is idle", p.limit)
		full.Data = encode(map[string]string{"code": "ERR_UNAVAILABLE"})
		return nil, nil, full
	}
	if s != p.shared {
		s.preferModern.Store(h.modern)
	}
	if release, err = s.server.Acquire(ctx); err != nil {
		return nil, nil, err
	}
	return s.link.Load(), release, nil
}
