package redis

import (
	"context"
	"crypto/rand"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
)

// A takeover from another gateway (delivery rule L4) is a request and a response on the two
// gateways' channels. Either may be lost. The wait is therefore bounded, and take.lua makes the
// decision.
const (
	kindYield   = "yield"   // fields: request id, session, the claim's Resume
	kindYielded = "yielded" // fields: request id, exact, watermark

	// maxYields bounds the concurrent yields. Further sessions are taken over without yielding.
	maxYields = 256
	// responseMargin is the part of [presence.HandOverTimeout] that is reserved for the response.
	responseMargin = 50 * time.Millisecond
	// yieldHold is how long a yielding session's names stay reserved for its successor.
	yieldHold = 2 * time.Second
)

type yielded struct {
	watermark []byte
	exact     bool
}

func newID() string { return strings.ToLower(rand.Text()) }

// requestYield asks a gateway to stop a session, and waits for up to [presence.HandOverTimeout].
func (p *Presence) requestYield(ctx context.Context, boot, session, resume string) yielded {
	ctx, cancel := context.WithTimeout(ctx, presence.HandOverTimeout)
	defer cancel()
	if boot == p.self.ID {
		return p.yield(ctx, session, resume)
	}
	id := newID()
	answer := make(chan yielded, 1)
	p.mu.Lock()
	p.yieldReplies[id] = answer
	p.mu.Unlock()
	defer func() {
		p.mu.Lock()
		defer p.mu.Unlock()
		delete(p.yieldReplies, id)
	}()
	message := yieldFrame(p.self.ID, id, session, resume)
	if n, err := p.client.Publish(ctx, p.channel(boot), message).Result(); err != nil || n == 0 {
		return yielded{} // the gateway is not subscribed
	}
	select {
	case y := <-answer:
		return y
	case <-ctx.Done():
		return yielded{}
	}
}

// yield stops a session of this gateway for a claim with the given Resume. After its first frame, a
// session does not stop for a predecessor's id (delivery rule L5). Redis may not know of that frame
// yet, so yield confirms it now, and take.lua then rejects the claim.
func (p *Presence) yield(ctx context.Context, session, resume string) yielded {
	p.mu.Lock()
	h, handler := p.own[session], p.handler
	if h == nil {
		p.mu.Unlock()
		return yielded{}
	}
	if resume != session && !slices.Contains(h.preds, resume) && !h.yielding(p.o.now()) {
		incarnation := p.incarnation
		p.mu.Unlock()
		if _, err := p.run(ctx, confirmScript, incarnation, session, decimal(h.lease.Epoch)); err != nil {
			p.log.Warn("presence: confirming a resumed session failed", "error", p.wrapError(err))
		}
		return yielded{}
	}
	h.yieldUntil = p.o.now().Add(yieldHold)
	done := yielded{watermark: h.watermark, exact: h.handedOver}
	p.mu.Unlock()
	if done.exact {
		return done
	}
	if handler == nil {
		return yielded{}
	}
	watermark, exact := handler.Yield(ctx, session)
	if !exact || len(watermark) > presence.MaxWatermark || h.lease.Hold.Fence().Fenced() {
		return yielded{}
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	h.handedOver, h.watermark, h.dirty = true, watermark, false
	return yielded{watermark: watermark, exact: true}
}

// onControl handles the requests and responses of takeovers. It does not block.
func (p *Presence) onControl(from, kind string, payload []byte) {
	switch kind {
	case kindYield:
		list, err := fields(string(payload), 3)
		if err != nil {
			return
		}
		select {
		case p.yields <- struct{}{}:
			p.wg.Go(func() {
				defer func() { <-p.yields }()
				p.serveYield(from, list[0], list[1], list[2])
			})
		default:
		}
	case kindYielded:
		list, err := fields(string(payload), 3)
		if err != nil {
			return
		}
		p.mu.RLock()
		answer := p.yieldReplies[list[0]]
		p.mu.RUnlock()
		if answer != nil {
			select {
			case answer <- yielded{watermark: []byte(list[2]), exact: list[1] == "true"}:
			default: // a duplicate response
			}
		}
	}
}

func (p *Presence) serveYield(from, id, session, resume string) {
	limited, cancel := context.WithTimeout(p.ctx, presence.HandOverTimeout-responseMargin)
	y := p.yield(limited, session, resume)
	cancel()
	ctx, cancel := context.WithTimeout(p.ctx, p.server.timeout)
	defer cancel()
	if y.exact {
		p.storeFinalWatermark(ctx, session, y.watermark)
	}
	if err := p.client.Publish(ctx, p.channel(from), yieldedFrame(p.self.ID, id, y)).Err(); err != nil {
		p.log.Warn("presence: sending the watermark for a takeover failed", "error", p.wrapError(err))
	}
}

// storeFinalWatermark writes a stopped session's watermark to its lease, in case the response is
// lost.
func (p *Presence) storeFinalWatermark(ctx context.Context, session string, watermark []byte) {
	p.mu.RLock()
	h, incarnation := p.own[session], p.incarnation
	p.mu.RUnlock()
	if h == nil {
		return
	}
	if _, err := p.run(ctx, yieldScript, incarnation, session, decimal(h.lease.Epoch), watermark); err != nil {
		p.log.Warn("presence: storing the watermark for a takeover failed", "error", p.wrapError(err))
	}
}

func yieldFrame(from, id, session, resume string) []byte {
	return frame(from, controlPrefix+kindYield, appendField(appendField(appendField(nil, id), session), resume))
}

func yieldedFrame(from, id string, y yielded) []byte {
	payload := appendField(appendField(appendField(nil, id), strconv.FormatBool(y.exact)), string(y.watermark))
	return frame(from, controlPrefix+kindYielded, payload)
}
