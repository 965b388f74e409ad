package router

import (
	"bytes"
	"context"
	"math"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// A log that was recreated, or whose broker lost its end, stores new entries at offsets that were
// in use (delivery rule C2). The tail detects this in three ways: it finds different entries where it
// stopped, it stalls while a confirmed entry lies below its position, or it passes a confirmed
// message without reading it. It then continues at the first difference. See [partition.moveBack] for
// all other positions.

const (
	// probeTime bounds the search for a confirmed entry that the tail has not read.
	probeTime = 5 * time.Second
	// probeSpan widens that search for the skew of the broker's clock.
	probeSpan = 30 * time.Second
	// compareIdle is the silence after which a comparison assumes the end of the log.
	compareIdle = 3 * time.Second
	// maxUnread bounds [partition].unread. Beyond it, the newest entry replaces the one before.
	maxUnread = 1024
)

// onRewritten is called by the tail when the log has changed at an offset, or before it.
func (p *partition) onRewritten(offset uint64) {
	p.checkForRewind(offset, func(context.Context) bool { return true })
}

// onStall is called when the tail reads nothing although entries are confirmed.
func (p *partition) onStall() { p.checkForRewind(math.MaxUint64, p.storedBelow) }

// expectRead notes a confirmed entry that the tail must read. The lock is held, here and in checkRead.
func (p *partition) expectRead(items []pending) {
	for _, it := range slices.Backward(items) {
		if it.sender != nil && it.seq > p.tailSeq {
			p.unread = append(p.unread[:min(len(p.unread), maxUnread-1)], it.seq)
			if p.liveAllowed {
				p.soundSeq = it.seq
			}
			return
		}
	}
}

// checkRead is called with each own sequence number that the tail reads. If a reopened tail has passed
// a confirmed message, the log has lost that, although it has all entries that the tail had read.
func (p *partition) checkRead(seq uint64) {
	n, read := slices.BinarySearch(p.unread, seq)
	if n > 0 && !p.liveAllowed {
		p.r.log.Error("the log lost confirmed entries before this gateway read them", "partition", p.id, "position", p.soundAt+1)
		p.index.Rewind(p.soundAt, false)
		p.moveBack(p.soundAt)
	}
	if read {
		n++
	}
	p.unread = slices.Delete(p.unread, 0, n)
}

// checkForRewind rewinds the partition in the background, if differs confirms that the log has
// changed. No entry from the offset changed on is kept. One check runs at a time.
func (p *partition) checkForRewind(changed uint64, differs func(context.Context) bool) {
	if !p.comparing.CompareAndSwap(false, true) {
		return
	}
	if !p.r.spawn(func(ctx context.Context) {
		defer p.comparing.Store(false)
		for differs(ctx) && ctx.Err() == nil {
			err := p.rewind(ctx, changed)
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
// to [partition.survivingPrefix].
func (p *partition) rewind(ctx context.Context, changed uint64) error {
	p.mu.Lock()
	had, was := slices.Clone(p.cache.Entries()), p.tailAt
	p.mu.Unlock()
	same, err := p.commonPrefix(ctx, slices.DeleteFunc(had, func(e streams.Entry) bool { return e.Offset >= changed }))
	survived := none
	if err == nil && same == 0 {
		survived, err = p.survivingPrefix(ctx, changed, was)
	}
	if err != nil {
		return err
	}
	p.mu.Lock()
	kept := p.cache.Entries()
	if p.tailAt != was || same > len(kept) || same > 0 && same == len(kept) {
		p.mu.Unlock()
		return nil // the tail was only slow
	}
	start, at := streams.First(), none
	switch {
	case !p.ready:
		start, same = p.lookback(), 0
	case same > 0:
		start, at = streams.From(kept[same-1].Offset+1), history.EndOf(kept[same-1].Offset)
	case survived != none:
		start, at = streams.From(streams.Position(survived).Offset()+1), survived
	}
	p.r.log.Error("the log lost confirmed entries or was recreated; resuming at the first difference",
		"partition", p.id, "position", at+1, "was", was)
	p.index.Rewind(at, true)
	p.history.Rewind()
	p.ids.Rewind(at)
	p.landmarks.rewind(at)
	p.cache.Truncate(same)
	p.offline.Clear()
	p.moveBack(at)
	p.startAt, p.soundAt = min(p.startAt, at), min(p.soundAt, at)
	// An entry that was confirmed while the tail was down may have gone with a later loss.
	p.unread = slices.DeleteFunc(p.unread, func(seq uint64) bool { return seq <= p.soundSeq })
	p.tailAt, p.liveAllowed, p.openingBarrier, p.lagSince = at, false, 0, time.Time{}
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
	verdicts := make(chan bool, len(had)) // it never blocks, because Close waits for the handler
	opening, cancel := context.WithTimeout(ctx, readerIdle)
	rest := had // owned by the consumer's goroutine
	c, err := p.r.opts.Driver.OpenConsumer(opening, p.id, streams.From(had[0].Offset), func(e streams.Entry) {
		if len(rest) > 0 {
			verdicts <- e.Offset == rest[0].Offset && bytes.Equal(e.Data, rest[0].Data)
			rest = rest[1:]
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
		case equal := <-verdicts:
			if !equal {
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
