package local

import (
	"context"
	"fmt"
	"slices"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
)

// Acquire implements [presence.Leases].
func (l *Leases) Acquire(ctx context.Context, sessionID string, names ...string) (presence.Lease, error) {
	g, err := l.Claim(ctx, presence.Claim{SessionID: sessionID, Names: names})
	return g.Lease, err
}

// maxAttempts bounds how often a claim starts over because its name has changed holders.
const maxAttempts = 3

// Claim implements [presence.Registry].
func (l *Leases) Claim(ctx context.Context, c presence.Claim) (presence.ClaimResult, error) {
	if err := c.Check(); err != nil {
		return presence.ClaimResult{}, err
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	for range maxAttempts {
		if l.closed {
			return presence.ClaimResult{}, presence.ErrClosed
		}
		if l.sessions[c.SessionID] != nil {
			return presence.ClaimResult{}, fmt.Errorf("%w: the session id is in use", presence.ErrInvalid)
		}
		old := l.holder(c.Names[0])
		if old == nil || old.lease.Names[0] != c.Names[0] || !old.accepts(c.Resume) {
			return l.claimNew(c)
		}
		if rec := l.firstConflict(c.Names, old); rec != nil {
			return presence.ClaimResult{}, &presence.HeldError{SessionID: rec.lease.SessionID}
		}
		l.yield(ctx, old)
		if err := ctx.Err(); err != nil {
			l.dropIfReleased(old)
			return presence.ClaimResult{}, &presence.UnavailableError{Reason: err.Error()}
		}
		if l.sessions[old.lease.SessionID] == old {
			if rec := l.firstConflict(c.Names, old); rec != nil {
				l.dropIfReleased(old)
				return presence.ClaimResult{}, &presence.HeldError{SessionID: rec.lease.SessionID}
			}
			return l.takeOver(c, old), nil
		}
	}
	return presence.ClaimResult{}, presence.ErrHeld
}

func (r *record) accepts(id string) bool {
	return r.lease.SessionID == id || slices.Contains(r.preds, id)
}

func (l *Leases) firstConflict(names []string, except *record) *record {
	for _, name := range names {
		if rec := l.conflict(name, except); rec != nil {
			return rec
		}
	}
	return nil
}

func (l *Leases) claimNew(c presence.Claim) (presence.ClaimResult, error) {
	if rec := l.firstConflict(c.Names, nil); rec != nil {
		return presence.ClaimResult{}, &presence.HeldError{SessionID: rec.lease.SessionID}
	}
	rec := l.add(c)
	g := presence.ClaimResult{Lease: rec.lease}
	if gone, ok := l.findEnded(c.Resume); ok && gone.holding.Names[0] == c.Names[0] {
		delete(l.gone, c.Resume)
		rec.watermark, rec.preds = gone.watermark, []string{c.Resume}
		l.aliases[c.Resume] = rec
		g.Resumed, g.Watermark = true, gone.watermark
	}
	return g, nil
}

// add creates the record for a claim that has no conflicts.
func (l *Leases) add(c presence.Claim) *record {
	// Unix milliseconds, so that a new process never issues an epoch below
	// one that an earlier process left in the store (delivery rule L1).
	l.epoch = max(l.epoch+1, uint64(l.now().UnixMilli()))
	rec := &record{lease: presence.Lease{
		SessionID: c.SessionID, Names: slices.Clone(c.Names), Epoch: l.epoch, Hold: presence.NewHold(nil),
	}}
	l.sessions[c.SessionID] = rec
	for _, name := range rec.lease.Names {
		set, key := l.nameMap(name)
		set[key] = rec
	}
	return rec
}

// yield asks a session to stop. It releases l.mu meanwhile, so another claim may have taken the
// record when it returns.
func (l *Leases) yield(ctx context.Context, old *record) {
	if l.handler == nil {
		return
	}
	h := l.handler
	old.yielding++
	l.mu.Unlock()
	ctx, cancel := context.WithTimeout(ctx, presence.HandOverTimeout)
	watermark, exact := h.Yield(ctx, old.lease.SessionID)
	cancel()
	l.mu.Lock()
	old.yielding--
	if exact && len(watermark) <= presence.MaxWatermark {
		old.watermark, old.exact = watermark, true
	}
}

// dropIfReleased drops a released record, unless a takeover is still waiting for it.
func (l *Leases) dropIfReleased(rec *record) {
	if rec.released && rec.yielding == 0 && l.sessions[rec.lease.SessionID] == rec {
		l.drop(rec)
	}
}

func (l *Leases) takeOver(c presence.Claim, old *record) presence.ClaimResult {
	l.unlink(old)
	rec := l.add(c)
	rec.watermark = old.watermark
	rec.preds = append(old.preds, old.lease.SessionID)
	rec.preds = rec.preds[max(0, len(rec.preds)-maxPreds):]
	if !slices.Contains(rec.preds, c.Resume) {
		rec.preds[0] = c.Resume // keep the only id that the client is known to have
	}
	for _, id := range rec.preds {
		l.aliases[id] = rec
	}
	old.lease.Hold.Drop()
	if !old.exact && l.handler != nil {
		h := l.handler
		l.mu.Unlock()
		h.Lost(old.lease, presence.ErrSuperseded)
		l.mu.Lock()
	}
	return presence.ClaimResult{Lease: rec.lease, Resumed: true, Watermark: old.watermark, Exact: old.exact}
}

// Activate implements [presence.Registry].
func (l *Leases) Activate(_ context.Context, lease presence.Lease) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if rec := l.current(lease); rec != nil {
		rec.active = true
	}
}

// Confirm implements [presence.Registry].
func (l *Leases) Confirm(lease presence.Lease) {
	l.mu.Lock()
	defer l.mu.Unlock()
	rec := l.current(lease)
	if rec == nil {
		return
	}
	for _, id := range rec.preds {
		if l.aliases[id] == rec {
			delete(l.aliases, id)
		}
	}
	rec.preds = nil
}

func (l *Leases) current(lease presence.Lease) *record {
	if rec := l.sessions[lease.SessionID]; rec != nil && rec.lease.Epoch == lease.Epoch {
		return rec
	}
	return nil
}

// SaveWatermark implements [presence.Registry].
func (l *Leases) SaveWatermark(lease presence.Lease, watermark []byte) error {
	if len(watermark) > presence.MaxWatermark {
		return presence.ErrInvalid
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if rec := l.current(lease); rec != nil && !rec.exact {
		rec.watermark = watermark
	}
	return nil
}

// Release implements [presence.Leases].
func (l *Leases) Release(_ context.Context, lease presence.Lease) error {
	l.mu.Lock()
	defer l.mu.Unlock()
	rec := l.current(lease)
	if rec == nil {
		return nil
	}
	rec.lease.Hold.Drop()
	rec.released = true
	l.dropIfReleased(rec)
	return nil
}

// Find implements [presence.Registry].
func (l *Leases) Find(_ context.Context, sessionID string) (presence.SessionInfo, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	rec := l.sessions[sessionID]
	if rec == nil {
		rec = l.aliases[sessionID]
	}
	if rec != nil {
		return presence.SessionInfo{SessionID: rec.lease.SessionID, Names: rec.lease.Names, Epoch: rec.lease.Epoch}, nil
	}
	if gone, ok := l.findEnded(sessionID); ok {
		return gone.holding, nil
	}
	return presence.SessionInfo{}, presence.ErrNotFound
}

func (l *Leases) findEnded(id string) (endedSession, bool) {
	gone, ok := l.gone[id]
	return gone, ok && l.now().Before(gone.until)
}
