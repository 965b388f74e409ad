package redis

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	goredis "github.com/redis/go-redis/v9"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
)

const (
	// maxAttempts bounds how often a claim starts over because its name has changed holders.
	maxAttempts = 3
	// turnTimeouts bounds the wait of a claim for its turn, as a multiple of a call's time limit.
	turnTimeouts = 3
)

var errTooManyClaims = &presence.UnavailableError{Reason: "too many concurrent lease requests"}

// Acquire implements [presence.Leases].
func (p *Presence) Acquire(ctx context.Context, sessionID string, names ...string) (presence.Lease, error) {
	g, err := p.Claim(ctx, presence.Claim{SessionID: sessionID, Names: names})
	return g.Lease, err
}

// attempt is a claim in flight, with the incarnation and fence at its start.
type attempt struct {
	presence.Claim
	incarnation string
	fence       *presence.Fence
	names       []any
}

// Claim implements [presence.Registry].
func (p *Presence) Claim(ctx context.Context, c presence.Claim) (presence.ClaimResult, error) {
	if err := c.Check(); err != nil {
		return presence.ClaimResult{}, err
	}
	a := attempt{Claim: c}
	a.Names = slices.Clone(c.Names)
	for _, name := range a.Names {
		a.names = append(a.names, name)
	}
	if err := p.begin(&a); err != nil {
		return presence.ClaimResult{}, err
	}
	g, err := p.claim(ctx, &a)
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.pending, c.SessionID)
	return g, err
}

func (p *Presence) begin(a *attempt) error {
	p.mu.Lock()
	defer p.mu.Unlock()
	if err := p.ready(); err != nil {
		return err
	}
	if _, pending := p.pending[a.SessionID]; pending || p.own[a.SessionID] != nil {
		return errSessionIDUsed
	}
	p.pending[a.SessionID] = false
	a.incarnation, a.fence = p.incarnation, p.fence
	return nil
}

var errSessionIDUsed = fmt.Errorf("%w: the session id is in use", presence.ErrInvalid)

func (p *Presence) claim(ctx context.Context, a *attempt) (presence.ClaimResult, error) {
	for range maxAttempts {
		args := append([]any{a.SessionID, a.Resume}, a.names...)
		if err := p.awaitTurn(ctx); err != nil {
			return presence.ClaimResult{}, err
		}
		r, err := p.run(ctx, claimScript, a.incarnation, args...)
		if err != nil {
			err = p.abandonClaim(ctx, a, err)
		}
		<-p.claims // only now, so that the next claim learns of a failure
		if err != nil {
			return presence.ClaimResult{}, err
		}
		if r.status == statusTake {
			g, again, err := p.takeOver(ctx, a, r)
			if again {
				continue
			}
			return g, err
		}
		if r.status != statusOK {
			return presence.ClaimResult{}, p.statusError(a, r)
		}
		g := presence.ClaimResult{Resumed: r.number(1) == 1}
		if w := r.text(2); w != "" {
			g.Watermark = []byte(w)
		}
		return p.adopt(a, uint64(r.number(0)), r.list(3), g)
	}
	return presence.ClaimResult{}, presence.ErrHeld
}

// awaitTurn takes a place in p.claims. In the library's own queue, a burst of claims would use up
// their time limits and those of all other calls, and a healthy Redis would count as down.
func (p *Presence) awaitTurn(ctx context.Context) error {
	select {
	case p.claims <- struct{}{}:
	case <-time.After(turnTimeouts * p.server.timeout):
		return errTooManyClaims
	case <-ctx.Done():
		return &presence.UnavailableError{Reason: ctx.Err().Error()}
	}
	p.mu.RLock()
	defer p.mu.RUnlock()
	err := p.ready()
	if err != nil {
		<-p.claims
	}
	return err
}

// takeOver asks the holder in r to yield, and then takes its lease (delivery rule L4). again
// reports that the lease has moved to another session meanwhile.
func (p *Presence) takeOver(ctx context.Context, a *attempt, r reply) (g presence.ClaimResult, again bool, err error) {
	old, epoch, boot, alive := r.text(0), uint64(r.number(1)), r.text(2), r.number(3) == 1
	if err := r.err(); err != nil {
		return presence.ClaimResult{}, false, p.abandonClaim(ctx, a, err)
	}
	var handed yielded
	if alive {
		handed = p.requestYield(ctx, boot, old, a.Resume)
	}
	if err := ctx.Err(); err != nil {
		return presence.ClaimResult{}, false, &presence.UnavailableError{Reason: err.Error()}
	}
	exact := "0"
	if handed.exact {
		exact = "1"
	}
	args := append([]any{a.SessionID, a.Resume, old, decimal(epoch), exact, handed.watermark}, a.names...)
	if r, err = p.run(ctx, takeScript, a.incarnation, args...); err != nil {
		return presence.ClaimResult{}, false, p.abandonClaim(ctx, a, err)
	}
	if r.status == statusMoved {
		return presence.ClaimResult{}, true, nil
	}
	if r.status != statusOK {
		return presence.ClaimResult{}, false, p.statusError(a, r)
	}
	g = presence.ClaimResult{Resumed: true, Exact: r.number(2) == 1}
	if w := r.text(1); w != "" || g.Exact {
		g.Watermark = []byte(w)
	}
	if boot == p.self.ID {
		p.superseded(old, g.Exact)
	}
	g, err = p.adopt(a, uint64(r.number(0)), r.list(3), g)
	return g, false, err
}

// superseded ends a session of this gateway after a local takeover.
func (p *Presence) superseded(id string, exact bool) {
	p.mu.Lock()
	if h := p.own[id]; h != nil {
		h.handedOver = h.handedOver || exact
	}
	p.mu.Unlock()
	p.lose(id, 0)
}

// adopt records a granted lease. It releases the lease instead if the gateway was fenced or closed,
// or the lease was taken over, while the claim was in flight.
func (p *Presence) adopt(a *attempt, epoch uint64, preds []string, g presence.ClaimResult) (presence.ClaimResult, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.closed || p.fence != a.fence || a.fence.Fenced() {
		p.releases[a.SessionID] = ""
		return presence.ClaimResult{}, &presence.UnavailableError{Reason: "the gateway was fenced during the request", RetryAfter: p.o.Beat}
	}
	if p.pending[a.SessionID] {
		p.releases[a.SessionID] = ""
		return presence.ClaimResult{}, presence.ErrHeld // a successor has resumed this session
	}
	g.Lease = presence.Lease{SessionID: a.SessionID, Names: a.Names, Epoch: epoch, Hold: presence.NewHold(a.fence)}
	// If the incarnation has changed meanwhile, the next heartbeat registers
	// the lease.
	h := &ownLease{lease: g.Lease, preds: preds, watermark: g.Watermark, registeredIn: a.incarnation}
	p.own[a.SessionID] = h
	for _, name := range a.Names {
		set, key := p.nameMap(name)
		set[key] = h
	}
	return g, nil
}

// abandonClaim handles a claim with an unknown outcome. It queues a release, which also blocks the
// session id in case the script runs late.
func (p *Presence) abandonClaim(ctx context.Context, a *attempt, err error) error {
	fault := p.wrapError(err)
	if errors.Is(err, goredis.ErrPoolTimeout) {
		return errTooManyClaims // the claim was not sent
	}
	p.mu.Lock()
	p.releases[a.SessionID] = ""
	if ctx.Err() == nil {
		p.markDown(fault)
	}
	p.mu.Unlock()
	return &presence.UnavailableError{Reason: fault.Error(), RetryAfter: p.o.Beat}
}

// markDown rejects further calls until a heartbeat succeeds. The caller holds p.mu.
func (p *Presence) markDown(fault error) {
	if p.down == nil {
		p.down = fault
		p.requestBeat()
	}
}

// statusError converts a script's status to an error.
func (p *Presence) statusError(a *attempt, r reply) error {
	switch r.status {
	case statusHeld:
		return &presence.HeldError{SessionID: r.text(0)}
	case statusWait:
		return &presence.UnavailableError{
			Reason: "Redis has no state yet; gateways are re-registering their leases", RetryAfter: time.Duration(r.number(0)) * time.Millisecond,
		}
	case statusUsed, statusTomb:
		return errSessionIDUsed
	case statusOther, statusDead:
		p.requestBeat()
		return &presence.UnavailableError{Reason: "Redis has lost its state", RetryAfter: p.o.Beat}
	}
	return &presence.UnavailableError{Reason: errReply.Error()}
}

// Confirm implements [presence.Registry].
func (p *Presence) Confirm(lease presence.Lease) {
	p.mu.Lock()
	defer p.mu.Unlock()
	h := p.own[lease.SessionID]
	if h == nil || h.lease.Epoch != lease.Epoch || len(h.preds) == 0 {
		return
	}
	h.preds = nil
	p.confirms[lease.SessionID] = lease.Epoch
	p.requestBeat()
}

// SaveWatermark implements [presence.Registry].
func (p *Presence) SaveWatermark(lease presence.Lease, watermark []byte) error {
	if len(watermark) > presence.MaxWatermark {
		return fmt.Errorf("%w: a watermark of %d bytes; the limit is %d", presence.ErrInvalid, len(watermark), presence.MaxWatermark)
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if h := p.own[lease.SessionID]; h != nil && h.lease.Epoch == lease.Epoch && !h.handedOver {
		h.watermark, h.dirty = watermark, true
	}
	return nil
}

// Find implements [presence.Registry].
func (p *Presence) Find(ctx context.Context, sessionID string) (presence.SessionInfo, error) {
	if sessionID == "" || len(sessionID) > presence.MaxSessionID {
		return presence.SessionInfo{}, presence.ErrNotFound
	}
	p.mu.RLock()
	incarnation, unready := p.incarnation, p.ready()
	p.mu.RUnlock()
	if unready != nil {
		return presence.SessionInfo{}, unready
	}
	r, err := p.run(ctx, findScript, incarnation, sessionID)
	if err != nil {
		return presence.SessionInfo{}, &presence.UnavailableError{Reason: p.wrapError(err).Error(), RetryAfter: p.o.Beat}
	}
	switch r.status {
	case statusOK:
		h := presence.SessionInfo{SessionID: r.text(0), Epoch: uint64(r.number(1)), Ended: r.number(2) == 1, Names: r.list(3)}
		return h, r.err()
	case statusNone:
		return presence.SessionInfo{}, presence.ErrNotFound
	}
	return presence.SessionInfo{}, p.statusError(nil, r)
}

// Holder implements [presence.Leases].
func (p *Presence) Holder(name string) (string, bool) {
	e, held := p.Lookup(name)
	return e.SessionID, held
}

// Held implements [presence.Directory].
func (p *Presence) Held(name string) (held, certain bool) {
	if p.ownLeaseOf(name) != nil {
		return true, true
	}
	e, held, certain := p.dir.lookup(name)
	// An entry of this gateway without an own lease is stale.
	return held && e.boot != p.self.ID, certain
}

// Lookup implements [presence.Directory].
func (p *Presence) Lookup(name string) (presence.Entry, bool) {
	if h := p.ownLeaseOf(name); h != nil {
		p.mu.RLock()
		defer p.mu.RUnlock()
		return presence.Entry{SessionID: h.lease.SessionID, Instance: p.self.ID, Epoch: h.lease.Epoch, Active: h.active}, true
	}
	e, held, _ := p.dir.lookup(name)
	if !held || e.boot == p.self.ID {
		return presence.Entry{}, false
	}
	return presence.Entry{SessionID: e.session, Instance: e.boot, Epoch: e.epoch, Active: e.active}, true
}

// ownLeaseOf returns this gateway's lease that covers name, or nil.
func (p *Presence) ownLeaseOf(name string) *ownLease {
	p.mu.RLock()
	defer p.mu.RUnlock()
	if p.fence.Fenced() {
		return nil
	}
	if h := p.names[name]; h != nil {
		return h
	}
	if prefix, ok := presence.Wildcard(name); ok {
		name = prefix
	}
	for prefix := range presence.Prefixes(name) {
		if h := p.wild[prefix]; h != nil {
			return h
		}
	}
	return nil
}

// Self implements [presence.Directory].
func (p *Presence) Self() presence.Instance { return p.self }

// Instances implements [presence.Directory].
func (p *Presence) Instances() ([]presence.Instance, bool) { return p.dir.instances() }
