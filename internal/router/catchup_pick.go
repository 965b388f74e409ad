package router

import (
	"context"
	"time"

	"github.com/aether-gateway/gateway/internal/router/dedup"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/streams"
)

const (
	// pickLookahead is how many planned entries decide whether a backlog is sparse.
	pickLookahead = 16
	// pickTime bounds one call of [streams.Driver.Pick].
	pickTime = 5 * time.Second
)

// readLog feeds a follower from the log, at a position that its plan needs. One follower at a time
// picks the entries of a sparse backlog. All others share the reader's passes, which read each
// entry once for all of them (delivery rule C8).
func (p *partition) readLog(f follower) {
	if ahead, sparse := p.lookAhead(f); ahead == 0 || !sparse || !p.picking.CompareAndSwap(false, true) {
		p.reader.add(f)
		return
	}
	p.r.spawn(func(ctx context.Context) {
		then := p.pick(ctx, f)
		p.picking.Store(false)
		then()
	})
}

// lookAhead counts the planned entries that follow a follower's next one, and reports whether
// picking them is cheaper than reading through them.
func (p *partition) lookAhead(f follower) (ahead int, sparse bool) {
	plan, first := f.indexed().plan.Load(), f.at()
	last := first
	for ; ahead < pickLookahead; ahead++ {
		next, read := plan.Skip(history.EndOf(streams.Position(last + 1).Offset()))
		if !read {
			break
		}
		last = next
	}
	return ahead, ahead == 0 || p.history.WorthPicking((last-first)/int64(ahead))
}

// pick offers a follower its planned entries while they are sparse. It returns the step that
// passes the follower to its next feeder.
func (p *partition) pick(ctx context.Context, f follower) (then func()) {
	ctx, cancel := context.WithTimeout(ctx, pickTime)
	defer cancel()
	then = func() { p.catchUp(f) }
	plan := f.indexed().plan.Load()
	var seen dedup.Scanner
	err := p.r.opts.Driver.Pick(ctx, p.id, streams.Position(f.at()+1).Offset(), func(e streams.Entry) (next uint64, more bool) {
		if _, valid := plan.Skip(f.at()); !valid || !f.setFeeder(delivery.FedByReader) {
			return 0, false // the log was rewound, or the session has ended
		}
		if upTo, ok := p.offerEntry(f, e, &seen); !ok {
			then = func() { f.fallBehind(upTo) }
			return 0, false
		}
		p.mu.Lock()
		at, planned := p.skipAhead(f)
		covered := p.cache.Covers(at)
		p.mu.Unlock()
		_, sparse := p.lookAhead(f)
		return streams.Position(at + 1).Offset(), planned && !covered && sparse
	})
	if err != nil {
		// The reader reports the entries that retention has removed, and retries a failing log.
		return func() { p.reader.add(f) }
	}
	return then
}
