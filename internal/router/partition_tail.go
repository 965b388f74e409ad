package router

import (
	"time"

	"github.com/aether-gateway/gateway/internal/delivery"
	"github.com/aether-gateway/gateway/internal/envelope"
	"github.com/aether-gateway/gateway/internal/router/dedup"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/streams"
)

func (p *partition) start(o Options) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.tail = streams.NewTail(streams.TailOptions{
		Driver: o.Driver, Partition: p.id, Start: p.lookback(), Handle: p.handle, Up: p.up, Down: p.down, Rewritten: p.rewritten,
		Logger: p.r.log,
	})
}

// up is called when the tail opens. Until a marker that is written now has
// come back, nobody is handed anything live (delivery rules M1, M3).
func (p *partition) up() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.handover = false
	p.marker = 0
	p.upSince = p.r.now()
	if !p.ready {
		p.recent.Truncate(0) // it may begin elsewhere than where it stopped
	}
	p.index.Reopened(!p.ready)
	p.mark()
}

func (p *partition) down(err error) {
	p.mu.Lock()
	p.handover = false
	p.marker = 0
	p.upSince = time.Time{}
	p.mu.Unlock()
	if p.r.ctx.Err() == nil {
		p.r.log.Warn("partition tail is down", "partition", p.id, "error", err)
	}
}

// handle is the tail: it shows an entry to everybody whom it concerns.
func (p *partition) handle(e streams.Entry) {
	p.mu.Lock()
	defer p.mu.Unlock()
	it := streams.Open(e.Data)
	malformed := 0
	for it.Next() {
		if p.view.Parse(it.Bytes()) != nil {
			malformed++
			continue
		}
		p.show(&p.view, int64(streams.At(e.Offset, it.Index())))
	}
	malformed += it.Skipped()
	p.r.stats.DamagedEnvelopes.Add(uint64(malformed))
	p.tailAt = history.EndOf(e.Offset)
	p.recent.Add(e)
	damaged := it.Damaged() || malformed > 0
	p.contents.Damaged = damaged
	p.index.Append(e, &p.contents)
	p.comeBack()
	if p.shown != nil {
		close(p.shown)
		p.shown = nil
	}
	if damaged {
		p.damaged(e.Offset)
	}
}

// nextEntry returns a channel that is closed when the tail has shown another
// entry.
func (p *partition) nextEntry() <-chan struct{} {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.shown == nil {
		p.shown = make(chan struct{})
	}
	return p.shown
}

// show hands an envelope on. The lock is held.
func (p *partition) show(v *envelope.View, position int64) {
	own := v.Origin == p.r.origin
	if own && len(p.holding) > 0 {
		// Everything before this envelope has been shown: who waited for that
		// goes first, so that its own copy is recognised below.
		p.unfence(v.Seq-1, position-1)
	}
	var found dedup.Verdict
	switch v.Kind {
	case envelope.Marker:
		if !own {
			p.compare(v)
		} else if p.marker != 0 && v.Seq >= p.marker && !p.handover {
			p.handover = true
			p.fence = p.seq
			if !p.ready {
				p.startAt = position
			}
			p.becomeReady()
		}
	case envelope.Message, envelope.Progress:
		if p.usage != nil && len(v.Workspace) > 0 {
			p.usage.Add(v.Workspace, v.TimestampMS, position, len(v.Raw()), own)
		}
		if dedup.Applies(v) {
			if found = p.ids.Classify(v, position, own); found.Duplicate {
				p.r.stats.Copies.Add(1)
			}
		}
		if v.Kind == envelope.Progress {
			p.r.hub.DeliverProgress(v, p.topicOf(string(v.Topic)))
		} else {
			t := p.find(v.Topic)
			if t != nil {
				p.hand(t, v, position, own, found)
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
		p.seen = max(p.seen, v.Seq)
		if len(p.suspects) > 0 {
			p.judge(v.Seq, position)
		}
		if len(p.holding) > 0 {
			p.unfence(p.seen, position)
		}
	}
}

func (p *partition) becomeReady() {
	if !p.ready {
		p.ready = true
		p.r.readiness.done()
	}
}

func (p *partition) hand(t *target, v *envelope.View, position int64, own bool, found dedup.Verdict) {
	switch {
	case t.inbox != nil:
		in := t.inbox
		in.replies.show(v, position)
		switch {
		case in.Fed() == delivery.FedByTail:
			if !in.copied(v, position, own, found) && !in.Stored(v, uint64(position), own) {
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
		t.workers.show(v, position)
	}
}

// unfence lets out what waited for seen. at is what the tail has handed on.
func (p *partition) unfence(seen uint64, at int64) {
	kept := p.holding[:0]
	for _, in := range p.holding {
		if in.Fed() == delivery.FedByTail && !in.Unfence(seen) {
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

// damaged tells every reader at the tail that an entry could not be read.
func (p *partition) damaged(offset uint64) {
	p.r.stats.DamagedEntries.Add(1)
	p.r.log.Error("corrupt log entry", "partition", p.id, "offset", offset)
	for _, t := range p.targets {
		if t.inbox != nil && t.inbox.Fed() == delivery.FedByTail {
			t.inbox.tellDamaged(offset)
		}
	}
	if p.wild != nil && p.wild.Fed() == delivery.FedByTail {
		p.wild.tellDamaged(offset)
	}
}

// tick looks after what no event moves: markers that were lost, and a tail
// that shows nothing although entries are confirmed.
func (p *partition) tick(now time.Time) {
	p.mu.Lock()
	reset := false
	wanted := !p.handover && !p.upSince.IsZero() || p.returning.upTo != 0
	if wanted && now.Sub(p.markedAt) > markInterval || p.ready && now.Sub(p.markedAt) > markEvery {
		if !p.mark() {
			p.refuse(&p.returning.gate, errHeld())
		}
	}
	switch {
	case p.seen >= p.stored:
		p.lagSince = time.Time{}
	case p.lagSince.IsZero() || p.seen > p.lagSeen:
		p.lagSince, p.lagSeen = now, p.seen
	case p.tailAt != p.lagAt:
		p.lagMoved = now // it is behind, and reads
	case now.Sub(p.lagSince) > tailTimeout && now.Sub(p.lagMoved) > tailTimeout:
		reset, p.lagSince = true, time.Time{}
	}
	p.lagAt = p.tailAt
	var from *streams.Start
	if p.tooLong(now) {
		start := p.lookback()
		from = &start
	}
	p.ids.Expire(now.UnixMilli())
	p.retrySuspects(now)
	p.mu.Unlock()
	if from != nil {
		p.tail.Restart(*from)
		return
	}
	if reset {
		p.r.log.Warn("partition tail stalled; reopening it", "partition", p.id)
		p.tail.Reset()
		p.hangs()
	}
}
