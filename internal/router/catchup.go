package router

import (
	"context"
	"sync/atomic"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/router/dedup"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/router/pool"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// follower reads a partition at its own pace: an inbox or a pool. It has one feeder at a time: the
// tail, the session's pump or the catch-up reader. Only the feeder calls at, take, advance and
// fallBehind.
type follower interface {
	// at returns the position up to which it has been offered everything.
	at() int64
	// wants reports whether it reads an address.
	wants(topic []byte) bool
	// addressHash returns the [history.Hash] of its address. ok is false if it reads several.
	addressHash() (address uint64, ok bool)
	// take offers a message. It reports false if the follower is full.
	take(v *envelope.View, position uint64, own bool) bool
	// advance moves at over the messages of other addresses.
	advance(position int64)
	// fallBehind stops the follower at a position until it has room.
	fallBehind(position int64)
	// setFeeder changes the feeder. It reports false if the follower cannot be fed.
	setFeeder(who delivery.Feeder) bool
	// indexed returns its cursor in the backlog index.
	indexed() *cursor
	// join prepares it for the tail. The partition's lock is held.
	join()
	reportDamage(offset uint64)
	// skipRemoved is called when retention has removed everything below first (delivery rule C6).
	skipRemoved(first int64)
}

// CatchUp continues an inbox that has room again. The session's pump calls it.
func (r *Router) CatchUp(in *delivery.Inbox) {
	switch owner := in.Owner.(type) {
	case *inbox:
		owner.p.startCatchUp(owner.feed.Load())
	case *pool.Worker:
		owner.Wake()
	}
}

// startCatchUp offers a follower the cached messages until it is full, joins the tail, or needs the
// catch-up reader.
func (p *partition) startCatchUp(f follower) {
	if f.setFeeder(delivery.FedByPump) {
		p.catchUp(f)
	}
}

// catchUp is startCatchUp for a caller that is already the feeder.
func (p *partition) catchUp(f follower) {
	for {
		p.mu.Lock()
		if f.indexed().ended.Load() {
			p.mu.Unlock()
			return
		}
		at, planned := p.skipAhead(f)
		if !p.cache.Covers(at) {
			raw, position, cached := p.offline.Next(f.indexed().key, at, p.r.nowMS())
			p.mu.Unlock()
			// An operator's policy on the broker may keep less than the configured retention.
			if cached && planned && at+1 >= p.history.First() {
				if p.offerCached(f, raw, position) {
					continue
				}
				f.fallBehind(position - 1)
				return
			}
			switch {
			case !f.setFeeder(delivery.FedByReader):
			case planned:
				p.readLog(f)
			default:
				p.r.spawn(func(ctx context.Context) { p.replan(ctx, f) })
			}
			return
		}
		if address, ok := f.addressHash(); ok {
			if upTo := p.cache.Skip(at, address); upTo > at {
				f.advance(upTo)
				p.mu.Unlock()
				continue
			}
		}
		e, summary, more := p.cache.After(at)
		if !more {
			// From here on the tail delivers (delivery rule S1).
			f.join()
			f.setFeeder(delivery.FedByTail)
			p.mu.Unlock()
			return
		}
		p.mu.Unlock()
		summary.Read(e)
		if upTo, ok := p.offerEntry(f, e, nil); !ok {
			f.fallBehind(upTo)
			return
		}
	}
}

// offerCached offers a follower a message from the offline cache. It reports false if the follower
// is full.
func (p *partition) offerCached(f follower, raw []byte, position int64) bool {
	var v envelope.View
	_ = v.Parse(raw) // the tail has parsed it
	if !f.take(&v, uint64(position), v.Origin == p.r.origin) {
		return false
	}
	f.advance(position)
	return true
}

// offerEntry offers a follower its messages in an entry. If it reports false, the follower is full
// after upTo and the caller lets it fall behind. seen, if set, recognises duplicates that the tail
// has not classified.
func (p *partition) offerEntry(f follower, e streams.Entry, seen *dedup.Scanner) (upTo int64, ok bool) {
	at := f.at()
	if at >= history.EndOf(e.Offset) {
		return at, true
	}
	it := streams.Open(e.Data)
	var v envelope.View
	malformed := false
	for it.Next() {
		position := int64(streams.At(e.Offset, it.Index()))
		if position <= at && seen == nil {
			continue
		}
		if v.Parse(it.Bytes()) != nil {
			malformed = malformed || position > at
			continue
		}
		if v.Kind > envelope.Progress || !f.wants(v.Topic) {
			continue
		}
		own := v.Origin == p.r.origin
		if dedup.Applies(&v) && p.skipDuplicate(f, &v, position, own, seen) || position <= at {
			continue
		}
		if !f.take(&v, uint64(position), own) {
			return position - 1, false
		}
	}
	if it.Damaged() || it.Skipped() > 0 || malformed {
		f.reportDamage(e.Offset)
	}
	upTo = history.EndOf(e.Offset)
	f.advance(upTo)
	return upTo, true
}

// skipDuplicate reports whether a message is a duplicate, or was already delivered live as its
// twin.
func (p *partition) skipDuplicate(f follower, v *envelope.View, position int64, own bool, seen *dedup.Scanner) bool {
	found := p.verdicts.At(position)
	if seen != nil && seen.Duplicate(v, position) || f.indexed().plan.Load().Duplicate(position) {
		found.Duplicate = true
	}
	in, isInbox := f.(*feed)
	if !isInbox {
		return found.Duplicate
	}
	return in.applyVerdict(v, position, own, found)
}

// cursor is the place of a [follower] in the backlog index.
type cursor struct {
	key  string
	plan atomic.Pointer[backlog.Plan]
	// ended reports that the follower ignores its feeder. It is set under the partition's lock.
	ended atomic.Bool
}

func (c *cursor) indexed() *cursor { return c }

// skipAhead advances a follower over the positions that hold nothing for it. It returns the new
// position, and whether the plan says to read from there. The lock is held, so that no rewind
// intervenes.
func (p *partition) skipAhead(f follower) (at int64, read bool) {
	at, read = f.indexed().plan.Load().Skip(f.at())
	f.advance(at)
	return f.at(), read
}

// replan loads the next plan of a follower, and continues its catch-up. If the index is
// unavailable, the follower scans the log for a while.
func (p *partition) replan(ctx context.Context, f follower) {
	ctx, cancel := context.WithTimeout(ctx, p.r.lookupTimeout())
	defer cancel()
	c, at := f.indexed(), f.at()
	if page, err := p.index.Lookup(ctx, c.key, at); err != nil || page.UpTo <= at {
		c.plan.Store(p.index.Scan(at))
	} else {
		if in, ok := f.(*feed); ok && page.Gap.Reason != store.GapRecreated { // the rewind reports that
			in.reportGap(&page)
		}
		c.plan.Store(page.Plan(p.r.deletedAt(c.key)))
	}
	p.catchUp(f)
}
