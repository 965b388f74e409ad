package router

import (
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
)

// moveBack voids every position after to that this gateway's sessions and pools hold, because it may
// belong to another log (delivery rule C11). They read the log again from there, and get a gap. The
// index is unverified meanwhile, so no position is stored. The lock is held.
//
// The tail calls it when it finds a loss, and the index after a reset that goes back further.
func (p *partition) moveBack(to int64) {
	p.rewinds = append(p.rewinds, to)
	inPartition := func(address string) bool { return p.r.partitionOf(address) == p }
	p.r.pools.Rewind(inPartition, to)
	p.r.redeliveries.lower(p.owns, to)
	p.reader.clear()
	p.holding = nil
	p.interruptBroadcasts(store.GapRecreated, min(p.intactFrom, to))
	moveInbox := func(in *inbox) {
		in.rewind(to)
		if in.begun && !in.suspected {
			in.Starve(in.At())
		}
	}
	for _, t := range p.targets {
		switch {
		case t.inbox != nil:
			moveInbox(t.inbox)
		case t.workers != nil:
			t.workers.stop()
		}
	}
	if p.allEvents != nil {
		moveInbox(p.allEvents)
	}
}

// watch returns a function that reports whether a position has become void since the call. Both
// take the lock.
func (p *partition) watch(position uint64) (void func() bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	n := len(p.rewinds)
	return func() bool {
		p.mu.Lock()
		defer p.mu.Unlock()
		return slices.ContainsFunc(p.rewinds[n:], func(to int64) bool { return to < int64(position) })
	}
}

// rewind voids the inbox's positions after to, and leaves it without a feeder. The partition's lock is
// held.
func (in *inbox) rewind(to int64) {
	in.feed.Swap(newFeed(in)).end()
	in.Rewind(to, in.p.tailAt)
	in.holding, in.recreated = false, false
	in.intact.Store(min(in.intact.Load(), to))
	in.retries.RemoveAbove(to)
	in.saveRetries()
	in.replies.rewind(to)
	in.ReportGap(store.GapRecreated, to+1)
}
