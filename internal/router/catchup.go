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
	// take offers a message, which is own if this gateway wrote it. It reports false if the follower is full.
	take(v *envelope.View, position uint64, own bool) bool
	// pass reports a message that the feeder skips, and that the stored position must not stay behind.
	pass(position int64)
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
	canBeFed := f.setFeeder(delivery.FedByPump)
	if canBeFed {
		p.catchUp(f)
	}
}

// catchUp is startCatchUp for a caller that is already the feeder. Each round looks for the follower's
// next messages in the cache of recent entries, or else in the offline cache, or else in the log.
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
			usable := cached && planned && at+1 >= p.history.First()
			if !usable {
				p.handToReader(f, planned)
				return
			}
			taken := p.offerCached(f, raw, position)
			if !taken {
				f.fallBehind(position - 1)
				return
			}
			continue
		}
		if address, single := f.addressHash(); single {
			endOfOthers := p.cache.Skip(at, address)
			if endOfOthers > at {
				f.advance(endOfOthers)
				p.mu.Unlock()
				continue
			}
		}
		entry, summary, more := p.cache.After(at)
		if !more {
			// From here on the tail delivers (delivery rule S1).
			f.join()
			f.setFeeder(delivery.FedByTail)
			p.mu.Unlock()
			return
		}
		p.mu.Unlock()
		summary.Read(entry)
		upTo, tookAll := p.offerEntry(f, entry, nil) // the tail has classified its duplicates
		if !tookAll {
			f.fallBehind(upTo)
			return
		}
	}
}

// handToReader lets the catch-up reader feed a follower from the log. Unless the follower's plan
// says to read from its position, it first gets a new plan from the backlog index.
func (p *partition) handToReader(f follower, planned bool) {
	canBeFed := f.setFeeder(delivery.FedByReader)
	if !canBeFed {
		return
	}
	if planned {
		p.readLog(f)
		return
	}
	p.r.spawn(func(ctx context.Context) { p.replan(ctx, f) })
}

// offerCached offers a follower a message from the offline cache. It reports false if the follower
// is full.
func (p *partition) offerCached(f follower, raw []byte, position int64) bool {
	var v envelope.View
	_ = v.Parse(raw) // the tail has parsed it
	own := v.Origin == p.r.origin
	taken := f.take(&v, uint64(position), own)
	if taken {
		f.advance(position)
	}
	return taken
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
		offeredBefore := position <= at
		if offeredBefore && seen == nil {
			continue
		}
		if err := v.Parse(it.Bytes()); err != nil {
			malformed = malformed || !offeredBefore
			continue
		}
		if v.Kind > envelope.Progress || !f.wants(v.Topic) {
			continue
		}
		own := v.Origin == p.r.origin
		// The scanner must also see the messages that were offered before, to recognise their duplicates.
		duplicate := false
		if dedup.Applies(&v) {
			duplicate = p.skipDuplicate(f, &v, position, own, seen)
		}
		if duplicate || offeredBefore {
			continue
		}
		taken := f.take(&v, uint64(position), own)
		if !taken {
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
	seenBefore := false
	if seen != nil {
		seenBefore = seen.Duplicate(v, position) // it also remembers the message
	}
	if seenBefore || f.indexed().plan.Load().Duplicate(position) {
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
	place, at := f.indexed(), f.at()
	page, err := p.index.Lookup(ctx, place.key, at)
	if err != nil || page.UpTo <= at {
		place.plan.Store(p.index.Scan(at))
		p.catchUp(f)
		return
	}
	in, isInbox := f.(*feed)
	if isInbox && page.Gap.Reason != store.GapRecreated { // the rewind reports that
		in.reportGap(&page)
	}
	if isInbox {
		p.locked(func() { page.AddUnindexed(in.pruning.unlisted) })
	}
	place.plan.Store(page.Plan(p.r.deletedAt(place.key)))
	p.catchUp(f)
}
