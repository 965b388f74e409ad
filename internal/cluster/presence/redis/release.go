package redis

import (
	"context"
	"slices"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
)

// endedLease is a lease that waits for its release.
type endedLease struct {
	sessionID, epoch string
	watermark        []byte
	dirty            bool // Redis lacks the watermark
}

// Release implements [presence.Leases]. Concurrent releases share their calls of Redis.
func (p *Presence) Release(ctx context.Context, lease presence.Lease) error {
	p.mu.Lock()
	h := p.own[lease.SessionID]
	if h == nil || h.lease.Epoch != lease.Epoch {
		p.mu.Unlock()
		return nil
	}
	h.lease.Hold.Drop()
	if h.yielding(p.o.now()) {
		// A successor is about to take over, so the names must not become free.
		h.released = true
		p.mu.Unlock()
		return nil
	}
	p.forget(h)
	ended := endedLease{lease.SessionID, decimal(lease.Epoch), h.watermark, h.dirty}
	err := p.ready()
	p.mu.Unlock()

	if err == nil {
		err = p.releasing.Do(ctx, lease.SessionID, ended)
	}
	if err == nil {
		return nil
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.releases[lease.SessionID] = ended.epoch
	if ctx.Err() != nil {
		return &presence.UnavailableError{Reason: err.Error(), RetryAfter: p.o.Beat}
	}
	return err
}

// releaseAll releases a group of leases. Under another incarnation, they are already gone.
func (p *Presence) releaseAll(ctx context.Context, group []endedLease) error {
	p.mu.RLock()
	incarnation, unready := p.incarnation, p.ready()
	p.mu.RUnlock()
	if unready != nil {
		return unready
	}
	for part := range slices.Chunk(group, chunk) {
		if err := p.releaseChunk(ctx, incarnation, part); err != nil {
			fault := p.wrapError(err)
			if ctx.Err() == nil {
				p.mu.Lock()
				p.markDown(fault)
				p.mu.Unlock()
			}
			return &presence.UnavailableError{Reason: fault.Error(), RetryAfter: p.o.Beat}
		}
	}
	return nil
}

func (p *Presence) releaseChunk(ctx context.Context, incarnation string, part []endedLease) error {
	var watermarks, leases []any
	for _, l := range part {
		leases = append(leases, l.sessionID, l.epoch)
		if l.dirty { // a session that resumes this one needs its last watermark
			watermarks = append(watermarks, l.sessionID, l.epoch, l.watermark)
		}
	}
	if len(watermarks) > 0 {
		if _, err := p.run(ctx, markScript, incarnation, watermarks...); err != nil {
			return err
		}
	}
	_, err := p.run(ctx, releaseScript, incarnation, leases...)
	return err
}
