package router

import (
	"context"
	"sync/atomic"

	"github.com/aether-gateway/gateway/internal/backlog"
	"github.com/aether-gateway/gateway/internal/delivery"
	"github.com/aether-gateway/gateway/internal/envelope"
	"github.com/aether-gateway/gateway/internal/pool"
	"github.com/aether-gateway/gateway/internal/router/dedup"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/streams"
)

// reading is something that reads a partition at its own pace: an inbox, or a
// pool. It has one feeder at a time; take, starve, advance and at
// are the feeder's.
type reading interface {
	// at is the position up to which everything was handed on.
	at() int64
	// wants reports whether an address is read.
	wants(topic []byte) bool
	// skims returns the hash of the only address that is read, if entries without
	// it may be passed over; the feeder asks.
	skims() (address uint64, ok bool)
	// take hands a message over; false means that there is no room.
	take(v *envelope.View, position uint64, own bool) bool
	// advance moves at over what does not concern it.
	advance(position int64)
	// starve leaves it behind position until it has room.
	starve(position int64)
	// claim makes who the feeder; false means that it is gone.
	claim(who delivery.Feeder) bool
	// indexed returns its place in the backlog index.
	indexed() *cursor
	// join prepares for the tail. The partition's lock is held.
	join()
	tellDamaged(offset uint64)
	// lose is called when nothing below the position first is left (C6).
	lose(first int64)
}

// Feed is called by a session's pump for an inbox that has room again.
func (r *Router) Feed(in *delivery.Inbox) {
	switch owner := in.Owner.(type) {
	case *inbox:
		owner.p.feed(owner)
	case *pool.Worker:
		owner.Wake()
	}
}

// feed hands a reading what the ring has, until it is full, has joined the
// tail, or must be served by the partition's reader.
func (p *partition) feed(rd reading) {
	if rd.claim(delivery.FedByPump) {
		p.catchUp(rd)
	}
}

// catchUp is feed for the one who is its feeder already.
func (p *partition) catchUp(rd reading) {
	for {
		p.mu.Lock()
		at, planned := p.skipAhead(rd)
		if !p.recent.Covers(at) {
			p.mu.Unlock()
			switch {
			case !rd.claim(delivery.FedByReader):
			case planned:
				p.reader.add(rd)
			default:
				p.r.spawn(func(ctx context.Context) { p.replan(ctx, rd) })
			}
			return
		}
		if address, ok := rd.skims(); ok {
			if upTo := p.recent.Skip(at, address); upTo > at {
				rd.advance(upTo)
				p.mu.Unlock()
				continue
			}
		}
		e, glance, more := p.recent.After(at)
		if !more {
			// The end of the log: from here on the tail delivers (S1).
			rd.join()
			rd.claim(delivery.FedByTail)
			p.mu.Unlock()
			return
		}
		p.mu.Unlock()
		glance.Read(e)
		if upTo, ok := p.handOn(rd, e, nil); !ok {
			rd.starve(upTo)
			return
		}
	}
}

// handOn gives a reading what concerns it of an entry. It reports false if
// there was no room for what comes after upTo; the reading is to starve then.
// seen, if not nil, recognises copies that the tail has not judged.
func (p *partition) handOn(rd reading, e streams.Entry, seen *dedup.Scanner) (upTo int64, ok bool) {
	at := rd.at()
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
		if v.Kind > envelope.Progress || !rd.wants(v.Topic) {
			continue
		}
		own := v.Origin == p.r.origin
		if dedup.Applies(&v) && p.passOver(rd, &v, position, own, seen) || position <= at {
			continue
		}
		if !rd.take(&v, uint64(position), own) {
			return position - 1, false
		}
	}
	if it.Damaged() || it.Skipped() > 0 || malformed {
		rd.tellDamaged(e.Offset)
	}
	upTo = history.EndOf(e.Offset)
	rd.advance(upTo)
	return upTo, true
}

// passOver reports whether a message is a copy of one that came before, or was
// handed over live as another copy.
func (p *partition) passOver(rd reading, v *envelope.View, position int64, own bool, seen *dedup.Scanner) bool {
	found := p.verdicts.At(position)
	if seen != nil && seen.Duplicate(v, position) || rd.indexed().plan.Load().Duplicate(position) {
		found.Duplicate = true
	}
	in, isInbox := rd.(*inbox)
	if !isInbox {
		return found.Duplicate
	}
	return in.copied(v, position, own, found)
}

// cursor is the place of a [reading] in the backlog index.
type cursor struct {
	key  string
	plan atomic.Pointer[backlog.Plan]
}

func (c *cursor) indexed() *cursor { return c }

// skipAhead advances a reading over the positions that hold nothing for it. It returns the new
// position, and whether the plan says to read from there. The lock is held, so that no rewind
// intervenes.
func (p *partition) skipAhead(rd reading) (at int64, read bool) {
	at, read = rd.indexed().plan.Load().Skip(rd.at())
	rd.advance(at)
	return rd.at(), read
}

// replan loads the next plan of a reading, and continues to feed it. Without the index, the
// reading scans the log for a while.
func (p *partition) replan(ctx context.Context, rd reading) {
	ctx, cancel := context.WithTimeout(ctx, p.r.lookupTimeout())
	defer cancel()
	c, at := rd.indexed(), rd.at()
	if page, err := p.index.Lookup(ctx, c.key, at); err != nil || page.UpTo <= at {
		c.plan.Store(p.index.Scan(at))
	} else {
		if in, ok := rd.(*inbox); ok && page.Gap.Reason != backlog.GapRecreated { // the rewind reports that
			in.reportGap(&page)
		}
		c.plan.Store(page.Plan(p.r.deletedAt(c.key)))
	}
	p.catchUp(rd)
}
