package redis

import (
	"context"
	"errors"
	"net"
	"time"

	goredis "github.com/redis/go-redis/v9"

	"github.com/aether-gateway/gateway/internal/base/delay"
)

// listen runs the connection that receives changes and notices. After any failure it reconnects and
// scans the directory, because missed changes cannot be requested.
func (p *Presence) listen() {
	backoff := delay.Exponential{First: p.o.Beat * 3 / 20, Max: p.o.Beat * 3 / 2, Jitter: 2.0 / 3}
	for n := 0; p.ctx.Err() == nil; n++ {
		if p.subscribe() {
			n = 0
		}
		delay.Sleep(p.ctx, backoff.Delay(n))
	}
}

// subscribe serves one connection until it fails. It reports whether the subscription succeeded.
func (p *Presence) subscribe() (served bool) {
	channels := []string{p.base + "dir", p.channel(""), p.channel(p.self.ID)}
	ps := p.client.Subscribe(p.ctx) // connects with the first channel
	stop := context.AfterFunc(p.ctx, func() { ps.Close() })
	defer func() {
		p.dir.unsync()
		stop()
		ps.Close()
	}()
	ctx, cancel := context.WithTimeout(p.ctx, p.server.timeout)
	err := ps.Subscribe(ctx, channels...)
	cancel()
	if err != nil {
		return false
	}
	p.dir.unsync()
	pinged := false
	for subscribed := 0; ; {
		if p.dir.behind(p.o.now().Add(-2 * p.o.Beat)) {
			return served // changes have stopped arriving
		}
		message, err := ps.ReceiveTimeout(p.ctx, 2*p.o.Beat)
		if err != nil {
			var late net.Error
			if !errors.As(err, &late) || !late.Timeout() || pinged || p.ctx.Err() != nil || subscribed < len(channels) {
				return served
			}
			// A silent connection may be idle or dead.
			pinged = true
			if err := ps.Ping(p.ctx); err != nil {
				return served
			}
			continue
		}
		pinged = false
		switch m := message.(type) {
		case *goredis.Subscription:
			if subscribed++; subscribed == len(channels) {
				served = true
				p.requestScan()
			}
		case *goredis.Message:
			if m.Channel == channels[0] {
				p.onChanges(m.Payload)
			} else {
				p.onNotice(m.Payload)
			}
		}
	}
}

// onChanges applies a change to the directory, and ends own leases whose names have a newer holder.
func (p *Presence) onChanges(message string) {
	incarnation, version, changes, err := parseChanges(message)
	if err != nil {
		p.requestScan()
		return
	}
	if !p.dir.apply(incarnation, version, changes) {
		p.requestScan()
	}
	for _, c := range changes {
		if c.session == "" {
			continue
		}
		p.mu.RLock()
		set, key := p.nameMap(c.name)
		h := set[key]
		p.mu.RUnlock()
		if h != nil && h.lease.SessionID != c.session {
			p.lose(h.lease.SessionID, c.epoch)
		}
	}
}

// requestScan requests a scan of the directory.
func (p *Presence) requestScan() {
	select {
	case p.rescan <- struct{}{}:
	default:
	}
}

// runScans reloads the directory: at the start, after a missed change, and every ScanInterval
// (delivery rule C7).
func (p *Presence) runScans() {
	tick := time.NewTicker(p.o.ScanInterval)
	defer tick.Stop()
	var again <-chan time.Time
	for {
		select {
		case <-p.ctx.Done():
			return
		case <-p.rescan:
		case <-tick.C:
		case <-again:
		}
		again = nil
		if !p.scan() {
			again = time.After(p.o.Beat / 4)
		}
	}
}

const scanPageSize = 500

// scan reads the directory page by page, in name order, and reports whether it succeeded.
func (p *Presence) scan() bool {
	p.mu.RLock()
	incarnation, unready := p.incarnation, p.ready()
	before := make([]*ownLease, 0, len(p.own))
	for _, h := range p.own {
		before = append(before, h)
	}
	p.mu.RUnlock()
	if unready != nil {
		return false
	}
	p.dir.scanBegin()
	began := int64(-1)
	for cursor := ""; ; {
		r, err := p.run(p.ctx, scanScript, incarnation, cursor, scanPageSize)
		if err != nil || r.status != statusOK {
			p.dir.scanAbort()
			return false
		}
		version := r.number(0)
		cursor = r.text(1)
		rows, err := parseRows(r.list(2))
		if err != nil || r.bad || !p.dir.applyPage(incarnation, uint64(version), rows) {
			p.dir.scanAbort()
			return false
		}
		if began < 0 {
			began = version
		}
		if cursor == "" {
			break
		}
	}
	if !p.dir.scanEnd(incarnation, uint64(began)) {
		return false
	}
	p.count(&p.stats.Scans)
	p.dropForgotten()
	p.restoreMissing(before)
	return true
}

// restoreMissing registers again the leases that a scan did not find, because Redis evicted their
// keys or an operator deleted them. That also detects another session that holds the names now.
func (p *Presence) restoreMissing(before []*ownLease) {
	missing := 0
	for _, h := range before {
		e, _, certain := p.dir.lookup(h.lease.Names[0])
		if !certain || e.session == h.lease.SessionID {
			continue
		}
		p.mu.Lock()
		if p.own[h.lease.SessionID] == h {
			h.registeredIn = ""
			missing++
		}
		p.mu.Unlock()
	}
	if missing > 0 {
		p.log.Warn("presence: leases are missing in Redis; re-registering them", "leases", missing)
		p.requestBeat()
	}
}

// dropForgotten releases leases that the directory assigns to this gateway and that it does not
// know. There should be none.
func (p *Presence) dropForgotten() {
	sessions := p.dir.sessionsOf(p.self.ID)
	p.mu.Lock()
	defer p.mu.Unlock()
	for id := range sessions {
		_, pending := p.pending[id]
		_, waits := p.releases[id]
		if p.own[id] == nil && !pending && !waits {
			p.releases[id] = ""
		}
	}
}
