package redis

import (
	"context"
	"errors"
	"time"

	goredis "github.com/redis/go-redis/v9"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
)

// chunk bounds the leases in one script call, so that no call blocks Redis for long.
const chunk = 200

// runHeartbeats sends a heartbeat every Beat, and sooner after a failure or on request (delivery
// rule L2).
func (p *Presence) runHeartbeats() {
	wait := time.NewTimer(p.o.Beat)
	defer wait.Stop()
	for {
		select {
		case <-p.ctx.Done():
			return
		case <-wait.C:
		case <-p.beatNow:
		}
		began := time.Now()
		next := p.o.Beat
		if err := p.beat(p.ctx); err != nil {
			next = p.o.Beat / 4
		}
		wait.Reset(max(next-time.Since(began), p.o.Beat/10))
		delay.Sleep(p.ctx, p.cooldown())
	}
}

// cooldown returns the least time between two heartbeats. Each of them scans all leases, and each
// session of a returning crowd requests one.
func (p *Presence) cooldown() time.Duration {
	const perLease = 10 * time.Microsecond
	p.mu.RLock()
	defer p.mu.RUnlock()
	return min(time.Duration(len(p.own))*perLease, p.o.Beat/10)
}

// requestBeat requests a heartbeat now.
func (p *Presence) requestBeat() {
	select {
	case p.beatNow <- struct{}{}:
	default:
	}
}

// watchFence checks the fence on its own goroutine, because a heartbeat may hang.
func (p *Presence) watchFence() {
	tick := time.NewTicker(p.o.Beat / 5)
	defer tick.Stop()
	for {
		select {
		case <-p.ctx.Done():
			return
		case <-tick.C:
			p.checkFence()
		}
	}
}

// checkFence ends all leases if the fence has tripped.
func (p *Presence) checkFence() {
	p.mu.Lock()
	if p.fence == nil || !p.fence.Fenced() || len(p.own) == 0 {
		p.mu.Unlock()
		return
	}
	lost := make([]presence.Lease, 0, len(p.own))
	for id, h := range p.own {
		lost = append(lost, h.lease)
		p.releases[id] = "" // Redis may still have the lease when it is reachable again
	}
	clear(p.own)
	clear(p.names)
	clear(p.wild)
	clear(p.confirms)
	p.stats.Fences++
	age, h := p.fence.Age(), p.handler
	p.mu.Unlock()
	p.log.Error("presence: leases could not be renewed in time; the gateway is fenced", "age", age, "sessions", len(lost))
	for _, lease := range lost {
		lease.Hold.Drop()
		if h != nil {
			h.Lost(lease, presence.ErrFenced)
		}
	}
}

// beat sends a heartbeat and, if it succeeds, the pending writes.
func (p *Presence) beat(ctx context.Context) error {
	err := p.renew(ctx)
	p.mu.Lock()
	before := p.down
	p.down = err
	if err == nil {
		p.stats.Beats++
	} else {
		p.stats.BeatsFailed++
	}
	p.mu.Unlock()
	p.checkFence()
	switch {
	case ctx.Err() != nil:
	case err != nil && before == nil:
		p.log.Warn("presence: heartbeat failed", "error", err)
	case err == nil && before != nil:
		p.log.Info("presence: heartbeat recovered")
	}
	if err == nil {
		p.flush(ctx)
	}
	return err
}

// renew runs the heartbeat script and applies its response. If Redis has a new incarnation or
// considered this gateway dead, renew registers the leases again before it renews the fence. It
// then ends the leases that Redis reports as taken, and updates the directory.
func (p *Presence) renew(ctx context.Context) error {
	p.mu.RLock()
	sent, incarnation := p.o.now(), p.incarnation
	elapsed := int64(-1)
	if !p.confirmed.IsZero() {
		elapsed = presence.Elapsed(p.confirmed, sent).Milliseconds()
	}
	args := []any{newID(), p.self.Name, elapsed}
	for _, id := range p.lostSeen {
		args = append(args, id)
	}
	seen := len(p.lostSeen)
	p.mu.RUnlock()

	var info serverInfo
	var err error
	if incarnation == "" {
		if info, err = p.firstContact(ctx); err != nil {
			return err
		}
	}
	r, err := p.runOnBeatClient(ctx, beatScript, incarnation, args...)
	if err != nil {
		return p.wrapError(err)
	}
	if r.status == statusDuplicate {
		return &duplicateInstanceError{at: r.text(0)}
	}
	current, known, grace, version := r.text(0), r.number(1) == 1, time.Duration(r.number(2))*time.Millisecond, uint64(r.number(3))
	peerFields, lost := r.list(4), r.list(5)
	if r.status != statusOK || r.bad || len(peerFields)%2 != 0 {
		return errReply
	}
	if current != incarnation {
		if info == "" { // a new server may have other ACLs
			if info, err = p.checkServer(ctx); err != nil {
				return err
			}
		}
		p.changeIncarnation(current)
		seen = 0 // changeIncarnation has cleared lostSeen
		if info.evicts() {
			p.log.Warn("presence: Redis may evict leases when its memory is full; set its maxmemory-policy to noeviction", "maxmemory-policy", info.field("maxmemory_policy"))
		}
	}
	p.checkFence() // so that lost leases are not registered again
	if err := p.register(ctx, current, known); err != nil {
		return err
	}

	p.mu.Lock()
	if p.fence == nil || !p.fence.Renew(sent) {
		// The old fence's leases stay lost. New leases get a new fence.
		for len(p.own) > 0 {
			p.mu.Unlock()
			p.checkFence()
			p.mu.Lock()
		}
		p.fence = presence.NewFence(p.o.now, p.o.FenceAfter, sent)
	}
	p.confirmed, p.graceUntil = sent, sent.Add(grace)
	p.lostSeen = append(p.lostSeen[seen:], lost...)
	p.mu.Unlock()

	for _, id := range lost {
		p.lose(id, 0)
	}
	peers := make([]presence.Instance, 0, len(peerFields)/2)
	for ; len(peerFields) > 0; peerFields = peerFields[2:] {
		peers = append(peers, presence.Instance{ID: peerFields[0], Name: peerFields[1]})
	}
	for _, peer := range p.dir.beat(current, version, peers, sent, grace > 0) {
		p.inbox.Put(presence.Notice{From: peer.ID, Kind: presence.KindGone, Payload: []byte(peer.Name)})
	}
	return nil
}

// changeIncarnation resets the state that referred to the previous incarnation (delivery rule L1).
func (p *Presence) changeIncarnation(current string) {
	p.mu.Lock()
	first := p.incarnation == ""
	p.incarnation = current
	clear(p.releases) // Redis has no lease left to release
	p.lostSeen = nil
	leases := len(p.own)
	p.mu.Unlock()
	p.dir.setIncarnation(current)
	p.requestScan()
	if !first {
		p.log.Warn("presence: Redis lost its state; re-registering leases", "leases", leases)
	}
}

// register sends Redis the leases that it lacks (delivery rule L1). If known is false, Redis
// considered this gateway dead, and register sends them all.
func (p *Presence) register(ctx context.Context, incarnation string, known bool) error {
	p.mu.RLock()
	var list []*ownLease
	for _, h := range p.own {
		if h.registeredIn != incarnation || !known {
			list = append(list, h)
		}
	}
	p.mu.RUnlock()
	for len(list) > 0 {
		part := list[:min(len(list), chunk)]
		list = list[len(part):]
		var args []any
		p.mu.RLock()
		for _, h := range part {
			args = append(args, h.lease.SessionID, decimal(h.lease.Epoch), h.watermark, len(h.preds))
			for _, id := range h.preds {
				args = append(args, id)
			}
			args = append(args, len(h.lease.Names))
			for _, name := range h.lease.Names {
				args = append(args, name)
			}
		}
		p.mu.RUnlock()
		r, err := p.runOnBeatClient(ctx, registerScript, incarnation, args...)
		if err != nil {
			return p.wrapError(err)
		}
		if r.status != statusOK {
			return errIncarnationChanged
		}
		lost := r.list(0)
		if r.bad {
			return errReply
		}
		p.mu.Lock()
		for _, h := range part {
			h.registeredIn, h.activeIn = incarnation, ""
		}
		p.mu.Unlock()
		for _, id := range lost {
			p.lose(id, 0)
		}
	}
	return nil
}

// errIncarnationChanged reports that Redis lost its state again during register.
var errIncarnationChanged = errors.New("Redis changed during lease registration")

// lose ends a lease of this gateway that another session has taken. later is that session's epoch,
// and the lease stays unless its own is lower. If later is 0, the lease always ends, and a claim in
// flight for the session fails.
func (p *Presence) lose(id string, later uint64) {
	p.mu.Lock()
	h := p.own[id]
	if _, pending := p.pending[id]; pending && later == 0 {
		p.pending[id] = true
	}
	if h == nil || later != 0 && h.lease.Epoch >= later {
		p.mu.Unlock()
		return
	}
	p.forget(h)
	handler, handed := p.handler, h.handedOver
	p.mu.Unlock()
	h.lease.Hold.Drop()
	if !handed && handler != nil {
		handler.Lost(h.lease, presence.ErrSuperseded)
	}
}

// forget removes a lease from this gateway's maps. The caller holds p.mu.
func (p *Presence) forget(h *ownLease) {
	delete(p.own, h.lease.SessionID)
	delete(p.confirms, h.lease.SessionID)
	for _, name := range h.lease.Names {
		if set, key := p.nameMap(name); set[key] == h {
			delete(set, key)
		}
	}
}

func (p *Presence) nameMap(name string) (map[string]*ownLease, string) {
	if prefix, ok := presence.Wildcard(name); ok {
		return p.wild, prefix
	}
	return p.names, name
}

// flush writes the pending watermarks, confirmations, releases and activations. It retries failures
// at the next flush.
func (p *Presence) flush(ctx context.Context) {
	now := p.o.now()
	p.mu.Lock()
	incarnation := p.incarnation
	for id, h := range p.own {
		if h.released && !h.yielding(now) {
			p.forget(h)
			p.releases[id] = decimal(h.lease.Epoch)
		}
	}
	p.mu.Unlock()
	if !p.flushWatermarks(ctx, incarnation) {
		return
	}
	p.flushConfirms(ctx, incarnation)
	p.flushReleases(ctx, incarnation)
	p.flushActive(ctx, incarnation)
}

// runPending runs one script of a flush. It first renews the leases if that is due, because the
// pending writes of a crowd can take longer than the fence allows.
func (p *Presence) runPending(ctx context.Context, s *goredis.Script, incarnation string, args ...any) (reply, error) {
	p.mu.RLock()
	due := presence.Elapsed(p.confirmed, p.o.now()) >= p.o.Beat
	p.mu.RUnlock()
	if due {
		if err := p.renew(ctx); err != nil {
			return reply{}, err
		}
	}
	return p.runOnBeatClient(ctx, s, incarnation, args...)
}

func (p *Presence) flushWatermarks(ctx context.Context, incarnation string) bool {
	p.mu.RLock()
	var dirty []*ownLease
	for _, h := range p.own {
		if h.dirty && !h.handedOver {
			dirty = append(dirty, h)
		}
	}
	p.mu.RUnlock()
	for len(dirty) > 0 {
		part := dirty[:min(len(dirty), chunk)]
		dirty = dirty[len(part):]
		var args []any
		p.mu.Lock()
		for _, h := range part {
			args = append(args, h.lease.SessionID, decimal(h.lease.Epoch), h.watermark)
			h.dirty = false
		}
		p.mu.Unlock()
		if r, err := p.runPending(ctx, markScript, incarnation, args...); err != nil || r.status != statusOK {
			p.mu.Lock()
			for _, h := range part {
				h.dirty = true
			}
			p.mu.Unlock()
			return false
		}
	}
	return true
}

// flushConfirms writes the pending confirmations. It skips a session that is yielding, because that
// claim arrived before its first frame (delivery rule L5).
func (p *Presence) flushConfirms(ctx context.Context, incarnation string) {
	now := p.o.now()
	for {
		p.mu.RLock()
		list := map[string]uint64{}
		var args []any
		for id, epoch := range p.confirms {
			if len(list) == chunk {
				break
			}
			if h := p.own[id]; h != nil && h.yielding(now) {
				continue
			}
			list[id] = epoch
			args = append(args, id, decimal(epoch))
		}
		p.mu.RUnlock()
		if len(args) == 0 {
			return
		}
		if r, err := p.runPending(ctx, confirmScript, incarnation, args...); err != nil || r.status != statusOK {
			return
		}
		p.mu.Lock()
		for id, epoch := range list {
			if p.confirms[id] == epoch {
				delete(p.confirms, id)
			}
		}
		p.mu.Unlock()
	}
}

func (p *Presence) flushReleases(ctx context.Context, incarnation string) {
	for {
		p.mu.RLock()
		list := map[string]string{}
		var args []any
		for id, epoch := range p.releases {
			if len(list) == chunk {
				break
			}
			list[id] = epoch
			args = append(args, id, epoch)
		}
		p.mu.RUnlock()
		if len(args) == 0 {
			return
		}
		if r, err := p.runPending(ctx, releaseScript, incarnation, args...); err != nil || r.status != statusOK {
			return
		}
		p.mu.Lock()
		for id, epoch := range list {
			if p.releases[id] == epoch {
				delete(p.releases, id)
			}
		}
		p.mu.Unlock()
	}
}
