package router

import (
	"bytes"
	"context"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/delay"
	"github.com/aether-gateway/gateway/internal/delivery"
	"github.com/aether-gateway/gateway/internal/envelope"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
)

// A log that was recreated, or whose broker lost its end, stores new entries at offsets that the
// tail has passed (delivery rule C2). The router detects this in two ways: the tail finds a
// different entry where it stopped, or it stalls and a confirmed entry lies below its position. The
// tail and its followers then continue at the first difference, and the sessions get a gap.

const (
	// probeTime bounds the search for a confirmed entry that the tail has not read.
	probeTime = 5 * time.Second
	// probeSpan widens that search for the skew of the broker's clock.
	probeSpan = 30 * time.Second
	// compareIdle is the silence after which a comparison assumes the end of the log.
	compareIdle = 3 * time.Second
)

// onRewritten is called by the tail when an entry that it had read has changed.
func (p *partition) onRewritten() { p.checkForRewind(func(context.Context) bool { return true }) }

// onStall is called when the tail reads nothing although entries are confirmed.
func (p *partition) onStall() { p.checkForRewind(p.storedBelow) }

// checkForRewind rewinds the partition in the background, if differs confirms that the log has
// changed. One check runs at a time.
func (p *partition) checkForRewind(differs func(context.Context) bool) {
	if !p.comparing.CompareAndSwap(false, true) {
		return
	}
	if !p.r.spawn(func(ctx context.Context) {
		defer p.comparing.Store(false)
		for differs(ctx) && ctx.Err() == nil {
			err := p.rewind(ctx)
			if err == nil {
				return
			}
			p.r.log.Warn("cannot compare a changed partition with the entries already read", "partition", p.id, "error", err)
			if !delay.Sleep(ctx, time.Second) {
				return
			}
		}
	}) {
		p.comparing.Store(false)
	}
}

// storedBelow reports whether an own envelope that the tail has not read lies below the tail's
// position.
func (p *partition) storedBelow(ctx context.Context) bool {
	p.mu.Lock()
	seen, at := p.tailSeq, p.tailAt
	p.mu.Unlock()
	if at == none {
		return false
	}
	found := make(chan int64, 1)
	var v envelope.View
	ctx, cancel := context.WithTimeout(ctx, probeTime)
	defer cancel()
	c, err := p.r.opts.Driver.OpenConsumer(ctx, p.id, streams.Since(p.r.now().Add(-tailTimeout-probeSpan)), func(e streams.Entry) {
		for it := streams.Open(e.Data); it.Next(); {
			if v.Parse(it.Bytes()) == nil && v.Origin == p.r.origin && v.Seq > seen {
				select {
				case found <- int64(streams.At(e.Offset, it.Index())):
				default:
				}
			}
		}
	})
	if err != nil {
		return false // the next stall retries
	}
	defer func() { _ = c.Close() }()
	select {
	case position := <-found:
		return position <= at
	case <-c.Done():
	case <-ctx.Done():
	}
	return false
}

// rewind moves the tail and its followers back to the last cached entry that the log still has, or
// to the beginning of the log.
func (p *partition) rewind(ctx context.Context) error {
	p.mu.Lock()
	had := slices.Clone(p.cache.Entries())
	p.mu.Unlock()
	same, err := p.commonPrefix(ctx, had)
	if err != nil {
		return err
	}
	start, at := streams.First(), none
	if same > 0 {
		last := had[same-1].Offset
		start, at = streams.From(last+1), history.EndOf(last)
	}
	p.mu.Lock()
	if n := len(p.cache.Entries()); n != len(had) || n > 0 && p.cache.Entries()[n-1].Offset != had[n-1].Offset {
		p.mu.Unlock()
		return nil // the tail has moved: it was only slow
	}
	if same > 0 && same == len(had) {
		p.mu.Unlock()
		return nil // nothing differs
	}
	p.r.log.Error("the log lost confirmed entries or was recreated; resuming at the first difference",
		"partition", p.id, "position", at+1, "was", p.tailAt)
	p.cache.Truncate(same)
	p.offline.Clear()
	p.startAt = min(p.startAt, at)
	p.tailAt, p.liveAllowed, p.openingBarrier, p.lagSince = at, false, 0, time.Time{}
	for _, t := range p.targets {
		switch {
		case t.inbox != nil:
			t.inbox.rewind(at)
		case t.workers != nil:
			t.workers.rewind()
		}
	}
	if p.allEvents != nil {
		p.allEvents.rewind(at)
	}
	p.index.Rewind(at)
	p.history.ForgetFirst()
	if p.usage != nil {
		p.usage.Rewind(at)
	}
	p.mu.Unlock()
	p.tail.Rewind(start)
	return nil
}

// commonPrefix returns how many of the first entries in had the log still has.
func (p *partition) commonPrefix(ctx context.Context, had []streams.Entry) (same int, err error) {
	if len(had) == 0 {
		return 0, nil
	}
	type verdict struct{ equal bool }
	verdicts := make(chan verdict)
	over := make(chan struct{})
	defer close(over)
	next := 0 // owned by the consumer's goroutine
	opening, cancel := context.WithTimeout(ctx, readerIdle)
	c, err := p.r.opts.Driver.OpenConsumer(opening, p.id, streams.From(had[0].Offset), func(e streams.Entry) {
		if next == len(had) {
			return
		}
		equal := e.Offset == had[next].Offset && bytes.Equal(e.Data, had[next].Data)
		if next++; !equal {
			next = len(had)
		}
		select {
		case verdicts <- verdict{equal}:
		case <-over:
		}
	})
	cancel()
	if err != nil {
		return 0, err
	}
	defer func() { _ = c.Close() }()
	idle := time.NewTimer(compareIdle)
	defer idle.Stop()
	for same < len(had) {
		select {
		case v := <-verdicts:
			if !v.equal {
				return same, nil
			}
			same++
			idle.Reset(compareIdle)
		case <-c.Done():
			return 0, streams.ErrClosed
		case <-idle.C:
			return same, nil // the log ends here
		case <-ctx.Done():
			return 0, ctx.Err()
		}
	}
	return same, nil
}

// rewind moves an inbox back to a position, unless it has not come that far. The partition's lock
// is held.
func (in *inbox) rewind(at int64) {
	if in.suspected || in.Fed() != delivery.FedByTail && in.At() <= at {
		return
	}
	in.holding = false
	in.p.forgetHolding(in)
	in.lower(at)
	in.sub.gap(Gap{Topic: in.Address, Reason: GapRecreated, FirstMissing: uint64(at + 1), HasFirst: true})
	in.Rewind(at)
}

// forgetHolding removes an inbox from p.holding. It will read its held messages from the log.
func (p *partition) forgetHolding(in *inbox) {
	p.holding = slices.DeleteFunc(p.holding, func(other *inbox) bool { return other == in })
}

// lower schedules the lowering of the committed position, which belongs to another log. The
// partition's lock is held.
func (in *inbox) lower(at int64) {
	in.lowered, in.lowerTo = true, max(at, 0)
	in.dropRetries(at)
}

// lowering returns the position to which the committed one must be lowered, if any.
func (in *inbox) lowering() (to int64, ok bool) {
	in.p.mu.Lock()
	defer in.p.mu.Unlock()
	return in.lowerTo, in.lowered
}

// lowerPositions lowers the committed positions that belong to another log. Their inboxes commit
// nothing until it succeeds.
func (r *Router) lowerPositions(ctx context.Context, subs ...*Subscription) {
	var list []store.Commit
	var lowered []*inbox
	for _, s := range subs {
		if s.reads.Lease.Lost() {
			continue
		}
		for _, in := range s.inboxes {
			if to, ok := in.lowering(); ok {
				list = append(list, store.Commit{
					Identity: in.Identity, Address: in.Address, Position: uint64(to), Epoch: s.reads.Lease.Epoch,
				})
				lowered = append(lowered, in)
			}
		}
	}
	if len(list) == 0 {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, commitTimeout)
	defer cancel()
	if err := r.store.RewindPositions(ctx, list); err != nil {
		r.stats.CommitFailures.Add(1)
		r.log.Warn("rewinding positions after a log change failed; retrying", "positions", len(list), "error", err)
		return
	}
	for i, in := range lowered {
		in.p.mu.Lock()
		if in.lowerTo == int64(list[i].Position) {
			in.lowered = false
			in.SetSaved(in.lowerTo)
		}
		in.p.mu.Unlock()
	}
}
