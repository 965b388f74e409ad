package router

import (
	"context"
	"time"

	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
)

// firstPositionTTL is how long the cached first position of a log counts as current.
const firstPositionTTL = time.Second

// checkRetention passes the followers whose next entry retention has removed to [partition.feedCopies]. It reports
// whether the pass still has a follower.
func (r *catchUpReader) checkRetention(ctx context.Context, p *pass) (some bool, err error) {
	first := r.p.history.First()
	if !p.unchecked {
		if first, err = r.p.history.FindFirst(ctx); err != nil {
			return false, err
		}
	}
	var list []follower
	r.mu.Lock()
	if p.isDone() { // first may be that of another log
		r.mu.Unlock()
		return false, nil
	}
	if !p.unchecked {
		r.checked = r.p.r.now()
	}
	for f, a := range r.followers {
		if (a.pass == nil || a.pass == p) && f.at()+1 < first {
			delete(r.followers, f)
			list = append(list, f)
			continue
		}
		some = some || a.pass == p
	}
	p.at = max(p.at, first-1)
	r.mu.Unlock()
	for _, f := range list {
		if f.setFeeder(delivery.FedByReader) {
			r.p.r.spawn(func(ctx context.Context) { r.p.feedCopies(ctx, f, first) })
		}
	}
	return some, nil
}

// mayHaveGap reports whether a pass has met a jump in offsets that retention may have caused.
func (r *catchUpReader) mayHaveGap(p *pass, e streams.Entry) bool {
	expected := p.next
	p.next = e.Offset + 1
	if e.Offset <= expected {
		return false
	}
	overtaken, err := r.p.history.Overtaken(r.p.r.ctx, expected)
	return overtaken || err != nil
}

// skipRemoved reports the gap to the session, and continues at the first retained position. The
// inbox stands just before a position that its plan needs, so an old position alone causes no gap.
func (in *inbox) skipRemoved(first int64) {
	if at := in.At(); at+1 < first {
		in.ReportGap(store.GapRetention, at+1)
		in.Advance(first - 1)
	}
}
