package router

import (
	"time"

	"github.com/aether-gateway/gateway/internal/router/dedup"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

func (p *partition) startTail(o Options) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.tail = streams.NewTail(streams.TailOptions{
		Driver: o.Driver, Partition: p.id, Start: p.lookback(), Handle: p.onEntry, Up: p.onTailUp, Down: p.onTailDown, Rewritten: p.onRewritten,
		Overtaken: p.onOvertaken, Logger: p.r.log,
	})
}

// onOvertaken is called if retention may have removed entries that the tail has not read. Another gateway may
// have copied their messages, so the consumers catch up.
func (p *partition) onOvertaken() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.unread = nil
	p.interruptBroadcasts(store.GapRetention, p.tailAt+1)
	p.overtaken = true
}

// leaveTail makes the consumers that the tail feeds continue from its position on their own. The lock is held.
func (p *partition) leaveTail() {
	p.cache.Truncate(0)
	for _, t := range p.targets {
		switch {
		case t.inbox != nil && t.inbox.Fed() == delivery.FedByTail:
			t.inbox.Starve(p.tailAt)
		case t.workers != nil:
			t.workers.leaveTail(p.tailAt)
		}
	}
	if p.allEvents != nil && p.allEvents.Fed() == delivery.FedByTail {
		p.allEvents.Starve(p.tailAt)
	}
}

// onTailUp is called when the tail opens. Live delivery waits until the tail has read a new barrier
// record (delivery rules M1, M3).
func (p *partition) onTailUp() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.liveAllowed = false
	p.openingBarrier = 0
	p.upSince = p.r.now()
	if !p.ready {
		p.cache.Truncate(0) // a new lookback may start elsewhere
	}
	p.offline.Clear() // retention may have overtaken the tail
	p.index.Reopened(!p.ready)
	p.writeBarrier()
}

func (p *partition) onTailDown(err error) {
	p.mu.Lock()
	p.liveAllowed = false
	p.openingBarrier = 0
	p.upSince = time.Time{}
	p.mu.Unlock()
	if p.r.ctx.Err() == nil {
		p.r.log.Warn("partition tail is down", "partition", p.id, "error", err)
	}
}

// onEntry is the tail's callback. It dispatches the envelopes of an entry, and caches and indexes
// it.
func (p *partition) onEntry(e streams.Entry) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.overtaken && e.Offset > streams.Position(p.tailAt+1).Offset() {
		p.leaveTail()
	}
	p.overtaken = false
	it := streams.Open(e.Data)
	malformed, padding := 0, false
	for it.Next() {
		if p.tailView.Parse(it.Bytes()) != nil {
			malformed++
			continue
		}
		padding = p.tailView.Kind == envelope.Marker && len(p.tailView.Payload) > 0
		p.dispatch(&p.tailView, int64(streams.At(e.Offset, it.Index())))
	}
	malformed += it.Skipped()
	p.r.stats.DamagedEnvelopes.Add(uint64(malformed))
	p.tailAt = history.EndOf(e.Offset)
	if p.liveAllowed {
		p.soundAt = p.tailAt
		p.satisfy(&p.tailUp)
	}
	if padding {
		p.cache.AddPadding(e)
	} else {
		p.cache.Add(e)
	}
	p.offline.Grow(len(e.Data))
	damaged := it.Damaged() || malformed > 0
	p.contents.Damaged = damaged
	p.index.Append(e, &p.contents)
	if p.keeper != nil {
		p.keeper.Grew(len(e.Data))
		p.landmarks.note(e, p.r.opts.RetentionBytes)
	}
	p.checkTailWait()
	if p.entryRead != nil {
		close(p.entryRead)
		p.entryRead = nil
	}
	if damaged {
		p.offline.Clear() // only a read of the log reports the damage
		p.unread = nil
		p.reportDamage(e.Offset)
		p.interruptBroadcasts(store.GapDamaged, p.tailAt)
	}
}

// nextEntry returns a channel that is closed when the tail has read another entry.
func (p *partition) nextEntry() <-chan struct{} {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.entryRead == nil {
		p.entryRead = make(chan struct{})
	}
	return p.entryRead
}

// dispatch passes an envelope from the tail to its receivers. The lock is held.
func (p *partition) dispatch(v *envelope.View, position int64) {
	own := v.Origin == p.r.origin
	if own && len(p.unread) > 0 {
		p.checkRead(v.Seq)
	}
	if own && len(p.holding) > 0 {
		// The tail has read everything before this envelope. Release the live messages that waited
		// for that, so that this one is recognised as delivered.
		p.releaseHeld(v.Seq-1, position-1)
	}
	if own && p.r.opts.ByteQuota > 0 {
		p.usage.Arrived(v.Seq)
	}
	var found dedup.Verdict
	switch v.Kind {
	case envelope.Marker:
		if !own {
			p.checkPlacement(v)
		} else if p.openingBarrier != 0 && v.Seq >= p.openingBarrier && !p.liveAllowed {
			p.liveAllowed = true
			p.liveAfter = p.seq
			if !p.ready {
				p.startAt = position
			}
			p.becomeReady()
		}
	case envelope.DroppedRequest:
		if t := p.find(v.Topic); t != nil && t.inbox != nil {
			t.inbox.replies.offer(v, position)
		}
	case envelope.Message, envelope.Progress:
		if p.usage != nil && len(v.Workspace) > 0 {
			p.usage.Add(v.Workspace, v.TimestampMS, position, len(v.Raw()), own)
		}
		if dedup.Applies(v) {
			if found = p.ids.Classify(v, position, own); found.Duplicate {
				p.r.stats.StoredDuplicates.Add(1)
			}
		}
		t := p.find(v.Topic)
		if t == nil && p.ready && !found.Duplicate {
			p.offline.Add(v, position)
		}
		if v.Kind == envelope.Progress {
			p.r.hub.DeliverProgress(v, p.topicOf(string(v.Topic)))
		} else {
			if t != nil {
				p.deliverStored(t, v, position, own, found)
			}
			if v.Tracking != 0 && !found.Duplicate {
				p.countReceivers(v, t, uint64(position))
			}
		}
		if p.inspect.Observed() && !found.Duplicate {
			p.inspect.Offer(v, position)
		}
		if p.watchers.Len() > 0 && !found.Duplicate {
			p.r.hub.DeliverJob(v, uint64(position), &p.watchers)
		}
	}
	p.contents.Add(v, position, found.Duplicate)
	if own {
		p.tailSeq = max(p.tailSeq, v.Seq)
		if len(p.suspects) > 0 {
			p.resolveSuspects(v.Seq, position)
		}
		if len(p.holding) > 0 {
			p.releaseHeld(p.tailSeq, position)
		}
	}
}

func (p *partition) becomeReady() {
	if !p.ready {
		p.ready = true
		p.tail.Anchor() // a shorter lookback may be about to begin
		p.r.readiness.done()
	}
}

func (p *partition) deliverStored(t *target, v *envelope.View, position int64, own bool, found dedup.Verdict) {
	switch {
	case t.inbox != nil:
		in := t.inbox
		in.replies.offer(v, position)
		switch {
		case in.Fed() == delivery.FedByTail:
			if !in.applyVerdict(v, position, own, found) && !in.Stored(v, uint64(position), own) {
				in.Starve(position - 1)
			}
		case found.Twin != 0:
			in.Locate(found.Twin, position)
		case own && !found.Duplicate:
			in.Locate(v.Seq, position)
		}
	case found.Duplicate:
	case t.topic != nil:
		t.topic.Deliver(v, uint64(position))
	case t.workers != nil:
		t.workers.onJob(v, position)
	}
}

// releaseHeld releases the live messages that waited for the tail to read the sequence number tailSeq.
// at is the tail's position.
func (p *partition) releaseHeld(tailSeq uint64, at int64) {
	kept := p.holding[:0]
	for _, in := range p.holding {
		if in.Fed() == delivery.FedByTail && !in.Unfence(tailSeq) {
			in.Starve(at)
		}
		if in.Holding() {
			kept = append(kept, in)
		} else {
			in.holding = false
		}
	}
	clear(p.holding[len(kept):])
	p.holding = kept
}

// reportDamage reports an unreadable entry to every inbox that the tail feeds.
func (p *partition) reportDamage(offset uint64) {
	p.r.stats.DamagedEntries.Add(1)
	p.r.log.Error("corrupt log entry", "partition", p.id, "offset", offset)
	for _, t := range p.targets {
		if t.inbox != nil && t.inbox.Fed() == delivery.FedByTail {
			t.inbox.reportDamage(offset)
		}
	}
	if p.allEvents != nil && p.allEvents.Fed() == delivery.FedByTail {
		p.allEvents.reportDamage(offset)
	}
}

// tick replaces lost barrier records, expires message ids, and reopens a tail that has stalled.
func (p *partition) tick(now time.Time) {
	writable := p.writer.Health() == nil
	p.mu.Lock()
	reset := false
	wanted := !p.liveAllowed && !p.upSince.IsZero() || p.tailWait.upTo != 0
	if wanted && now.Sub(p.barrierAt) > barrierInterval || p.ready && now.Sub(p.barrierAt) > placementInterval {
		if !p.writeBarrier() {
			p.failWaiting(&p.tailWait.precondition, errNotStored())
		}
	}
	switch {
	case p.tailSeq >= p.storedSeq:
		p.lagSince = time.Time{}
	case p.lagSince.IsZero() || p.tailSeq > p.lagSeq:
		p.lagSince, p.lagSeq = now, p.tailSeq
	case p.tailAt != p.lagAt:
		p.lagMoved = now // it lags, but makes progress
	case now.Sub(p.lagSince) > tailTimeout && now.Sub(p.lagMoved) > tailTimeout:
		reset, p.lagSince = true, time.Time{}
	}
	p.lagAt = p.tailAt
	var from *streams.Start
	if p.lookbackTimedOut(now, writable) {
		start := p.lookback()
		from = &start
	}
	p.ids.Expire(now.UnixMilli())
	workspace, window, shortened := p.ids.NextShortened(now.UnixMilli())
	p.retrySuspects(now)
	if p.recent != nil && now.Sub(p.recent.builtAt) > recentLife {
		p.recent = nil
	}
	p.mu.Unlock()
	if shortened {
		p.r.log.Warn("a workspace's message ids are evicted before ten minutes, so a later retry is stored again; raise the setting",
			"workspace", workspace, "window", window, "partition", p.id, "setting", "streams.max_message_ids")
	}
	if from != nil {
		p.tail.Restart(*from)
		return
	}
	if reset {
		p.r.log.Warn("partition tail stalled; reopening it", "partition", p.id)
		p.tail.Reset()
		p.onStall()
	}
}
