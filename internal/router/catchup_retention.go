package router

import (
	"context"
	"time"

	"github.com/aether-gateway/gateway/internal/delivery"
	"github.com/aether-gateway/gateway/internal/streams"
)

// firstFor is how long the known first position of a log counts as current.
const firstFor = time.Second

// checkLost looks whether retention has removed what those need whom a pass may
// serve, and tells them (delivery rule C6). They go on at what is left.
// It reports false if the pass has nobody to serve then.
func (r *reader) checkLost(ctx context.Context, p *pass) (some bool, err error) {
	first := r.p.history.First()
	if !p.unchecked {
		if first, err = r.p.history.FindFirst(ctx); err != nil {
			return false, err
		}
	}
	var list []reading
	r.mu.Lock()
	if !p.unchecked {
		r.checked = r.p.r.now()
	}
	for rd, pl := range r.waiting {
		if (pl.pass == nil || pl.pass == p) && rd.at()+1 < first {
			delete(r.waiting, rd)
			list = append(list, rd)
			continue
		}
		some = some || pl.pass == p
	}
	p.at = max(p.at, first-1)
	r.mu.Unlock()
	for _, rd := range list {
		if rd.claim(delivery.FedByReader) {
			rd.lose(first)
			r.p.r.spawn(func(context.Context) { r.p.catchUp(rd) })
		}
	}
	return some, nil
}

// suspicious reports whether a pass has come to a gap that retention may have
// torn since it was last looked for. Gaps of other kinds are rare.
func (r *reader) suspicious(p *pass, e streams.Entry) bool {
	expected := p.next
	if p.next = e.Offset + 1; e.Offset <= expected {
		return false
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if p.unchecked {
		r.checked = time.Time{}
		return true
	}
	return p.entries > 1 && r.p.r.now().Sub(r.checked) > firstFor
}

// lose tells the session that retention has removed what it was to get, and
// leads on to what is left. The inbox stands just before a position that its plan
// needs, so an old position alone causes no gap.
func (in *inbox) lose(first int64) {
	if at := in.At(); at+1 < first {
		in.sub.gap(Gap{Topic: in.Address, Reason: GapRetention, FirstMissing: uint64(at + 1), HasFirst: true})
		in.Advance(first - 1)
		in.Renew()
	}
}
