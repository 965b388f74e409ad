package router

import (
	"context"
	"math"
	"time"

	"github.com/aether-gateway/gateway/internal/router/broadcast"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
)

// A session that recovers its broadcasts first joins the live ring. It then reads the cache from its
// client's place up to the position at which it joined, and queues those messages in front (delivery rule S9).

const (
	// recoverTimeout bounds the wait for a tail that is behind a client's place.
	recoverTimeout = 3 * time.Second
	// recentLife is how long a partition keeps its index of recent broadcasts.
	recentLife = 30 * time.Second
	// recentSpan is how far back that index reaches at least, so that one serves all returning clients.
	recentSpan = 3 * time.Minute
)

// Received says how far an earlier session has received its shared addresses.
type Received struct {
	// Bookmarks are from [Subscription.Bookmarks]. An address without one gets a gap.
	Bookmarks []broadcast.Bookmark
	// Positions are those of the client's last messages, by address. They are not trusted, and can only
	// skip messages.
	Positions map[string]uint64
}

// recentBroadcasts is a partition's index of its cached broadcasts. It exists only after a session has
// recovered. The partition's lock guards the fields.
type recentBroadcasts struct {
	index   broadcast.Recent
	first   int64 // the first position that it covers
	bytes   int   // of the entries that it keeps in memory
	builtAt time.Time
}

// Bookmarks returns the bookmarks of the addresses that the session can recover, in their order. It must not
// run concurrently with [Subscription.Move], and neither must AdvanceBookmarks.
func (s *Subscription) Bookmarks() (bookmarks []broadcast.Bookmark) {
	for _, l := range s.listens {
		if l.Recovers {
			l.p.locked(func() { bookmarks = append(bookmarks, l.Bookmark) })
		}
	}
	return bookmarks
}

// AdvanceBookmarks moves the bookmark of each address without queued frames to the tail. Only the pump
// calls it, between two batches.
func (s *Subscription) AdvanceBookmarks() {
	for _, l := range s.listens {
		if l.Recovers {
			l.p.locked(l.advance)
		}
	}
}

// advance moves the bookmark to the tail, if that is possible. The partition's lock is held.
func (l listening) advance() {
	if tail, err := l.p.index.Log(); err == nil {
		l.Advance(tail)
	}
}

// joinRecovering joins the addresses that the session can recover, and queues what it has missed.
func (s *Subscription) joinRecovering(ctx context.Context, listens []listening) {
	ctx, cancel := context.WithTimeout(ctx, recoverTimeout)
	defer cancel()
	received := s.reads.Received
	for i, l := range listens {
		_, _ = l.p.index.Verify(ctx) // a failure leaves the listener without a bookmark
		switch {
		case received == nil:
			l.p.locked(l.join)
		case i < len(received.Bookmarks):
			l.joinFrom(ctx, received.Bookmarks[i], received.Positions[l.Address()])
		default:
			l.joinFrom(ctx, broadcast.Bookmark{}, 0)
		}
	}
}

// joinFrom joins the address, and queues its messages after a bookmark and after the position last, or else a gap.
func (l listening) joinFrom(ctx context.Context, since broadcast.Bookmark, last uint64) {
	p, after := l.p, since.Position
	known := since.Checksum != 0
	since.Unordered = since.Unordered || l.Fair()
	if !since.Unordered {
		after = max(after, int64(min(last, math.MaxInt64)))
	}
	if known && after > p.history.Tail() {
		_, _ = p.end(ctx) // the client's last gateway was ahead; a failure leads to a gap
	}
	var joined broadcast.Bookmark
	p.locked(func() {
		l.join()
		joined = l.Bookmark
	})
	var frames []delivery.Shared
	ok := known && joined.Checksum != 0 && joined.Generation == since.Generation && after <= joined.Position
	if ok {
		frames, ok = l.missed(since, after, joined.Position)
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	if ok && l.Bookmark == joined { // a loss of the log would have cleared it
		l.Replay(since, frames)
	} else {
		l.ReportUnrecoverable()
	}
}

// missed returns the listener's frames between two positions. ok is false unless these are certainly all.
func (l listening) missed(since broadcast.Bookmark, after, upTo int64) (frames []delivery.Shared, ok bool) {
	p := l.p
	if p.history.Cached(since.Position-1) && !p.history.Caches(since.Position, since.Checksum) {
		return nil, false // the bookmark is from another log
	}
	messages, ok := p.cachedBroadcasts(l.Address(), after, upTo)
	if !ok {
		return nil, false
	}
	if len(messages) > 0 && messages[0].Position == after {
		messages = messages[1:]
	} else if after != since.Position {
		return nil, false // the client's last message is not in this log
	}
	return p.r.hub.Missed(l.Listener, messages, p.verdicts)
}

// cachedBroadcasts returns the messages of an address from the position first to the position last. ok is
// false if the cache does not have them all.
func (p *partition) cachedBroadcasts(address string, first, last int64) (messages []*broadcast.Cached, ok bool) {
	p.mu.Lock()
	if first < p.intactFrom || !p.cache.Covers(first-1) {
		p.mu.Unlock()
		return nil, false
	}
	if p.recent == nil || first < p.recent.first || p.recent.bytes > 2*p.cache.Limit {
		now := p.r.now()
		p.recent = &recentBroadcasts{first: min(first, p.cache.EndBefore(now.Add(-recentSpan))), builtAt: now}
	}
	recent := p.recent
	p.mu.Unlock()
	messages = recent.index.Between(address, first, last, func(position int64) []streams.Entry {
		p.mu.Lock()
		defer p.mu.Unlock()
		entries := p.cache.From(max(position, recent.first))
		for _, e := range entries {
			recent.bytes += len(e.Data)
		}
		return entries
	})
	// The index lacks the entries that the cache has evicted before they were indexed.
	return messages, p.history.Cached(first - 1)
}

// interruptBroadcasts reports to the sessions that recover that the tail has skipped or lost entries. No
// later session recovers from a position before intactFrom. The lock is held.
func (p *partition) interruptBroadcasts(reason store.GapReason, intactFrom int64) {
	p.intactFrom, p.recent = intactFrom, nil
	for _, t := range p.targets {
		if t.topic != nil {
			t.topic.ReportLoss(reason)
		}
	}
}
