package redis

import (
	"context"
	"slices"

	goredis "github.com/redis/go-redis/v9"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
)

// Activate implements [presence.Registry].
func (p *Presence) Activate(ctx context.Context, lease presence.Lease) {
	p.mu.Lock()
	h := p.own[lease.SessionID]
	if h == nil || h.lease.Epoch != lease.Epoch {
		p.mu.Unlock()
		return
	}
	h.active = true
	incarnation := h.registeredIn
	p.mu.Unlock()
	p.activate(ctx, p.run, incarnation, h)
}

// flushActive marks leases as active in Redis, after Activate has failed or they were registered
// again.
func (p *Presence) flushActive(ctx context.Context, incarnation string) {
	p.mu.RLock()
	var due []*ownLease
	for _, h := range p.own {
		if h.active && h.registeredIn == incarnation && h.activeIn != incarnation {
			due = append(due, h)
		}
	}
	p.mu.RUnlock()
	for part := range slices.Chunk(due, chunk) {
		if !p.activate(ctx, p.runPending, incarnation, part...) {
			return
		}
	}
}

// scriptRunner is [Presence.run] or [Presence.runPending].
type scriptRunner func(ctx context.Context, s *goredis.Script, incarnation string, args ...any) (reply, error)

func (p *Presence) activate(ctx context.Context, run scriptRunner, incarnation string, list ...*ownLease) bool {
	args := make([]any, 0, 2*len(list))
	for _, h := range list {
		args = append(args, h.lease.SessionID, decimal(h.lease.Epoch))
	}
	if r, err := run(ctx, activateScript, incarnation, args...); err != nil || r.status != statusOK {
		return false
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, h := range list {
		h.activeIn = incarnation
	}
	return true
}
