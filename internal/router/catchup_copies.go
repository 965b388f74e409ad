package router

import (
	"context"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/router/dedup"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/keeper"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// feedCopies feeds a follower whose next entry retention has removed, until it is full or has reached the log's
// first position. It reports a gap only for a message without a copy (delivery rule C6). The caller is the feeder.
func (p *partition) feedCopies(ctx context.Context, f follower, first int64) {
	if p.keeper == nil {
		f.skipRemoved(first)
	}
	for failures := 0; f.at()+1 < first; {
		canBeFed := f.setFeeder(delivery.FedByReader)
		if !canBeFed {
			return
		}
		page, err := p.keeper.Read(ctx, f.indexed().key, f.at(), first)
		if err == nil {
			failures = 0
			tookAll := p.offerCopies(f, &page)
			if !tookAll {
				return
			}
			continue
		}
		failures++
		if failures == 1 && ctx.Err() == nil {
			p.r.log.Warn("reading the copies of messages failed; retrying", "address", f.indexed().key, "error", err)
		}
		if !delay.Sleep(ctx, delay.Backoff(failures)) {
			return
		}
	}
	p.catchUp(f)
}

// offerCopies offers a follower a page. If it reports false, the follower has fallen behind.
func (p *partition) offerCopies(f follower, page *keeper.Page) (tookAll bool) {
	var v envelope.View
	for _, c := range page.Copies {
		if len(c.Envelope) == 0 { // erased
			f.pass(c.Position)
			continue
		}
		if v.Parse(c.Envelope) != nil {
			f.reportDamage(streams.Position(c.Position).Offset())
			continue
		}
		own := v.Origin == p.r.origin
		if dedup.Applies(&v) && p.skipDuplicate(f, &v, c.Position, own, nil) {
			continue
		}
		taken := f.take(&v, uint64(c.Position), own)
		if !taken {
			f.fallBehind(c.Position - 1)
			return false
		}
	}
	if page.Lost != none {
		f.advance(page.Lost - 1)
		f.skipRemoved(page.UpTo + 1)
	}
	f.advance(page.UpTo)
	return true
}
