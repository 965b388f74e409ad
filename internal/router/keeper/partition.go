package keeper

import (
	"context"
	"errors"
	"math"
	"sync/atomic"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

const (
	// A round runs whenever a stream has grown by a sixteenth of its limit. Only every fourth round moves the copy mark.
	// The others look below the mark for messages that have become unfinished again, for example on another gateway.
	roundShare = 16
	// The tail wakes the copier whenever the stream has grown by a 64th of its limit, but by at least minWakeBytes.
	wakeShare, minWakeBytes = 64, 16 << 10
	// The embedded log waits for a copier that stores nothing while one more stream fills, and for one that makes
	// progress until it holds maxGuardStreams. For both purposes, a stream has at least minGuardBytes.
	maxGuardStreams, minGuardBytes = 10, 64 << 20
)

// PartitionOptions connect a [Partition] to the router. All are required.
type PartitionOptions struct {
	Log   *history.Log
	Index *backlog.Index
	// Owns and Duplicates are those of [backlog.Options].
	Owns       func(key string) bool
	Duplicates func() func(v *envelope.View, position int64) bool
}

// Partition decides when the messages of one partition are copied. It is safe for concurrent use.
type Partition struct {
	PartitionOptions
	k  *Keeper
	id int
	// wake starts the copier, and wakeLister the job that lists replayed ranges.
	wake, wakeLister chan struct{}

	mark atomic.Pointer[store.CopyMark] // as it was last read; nil before that
	// late reports that the copier has used up half of its margin.
	late atomic.Bool
	// revived asks this gateway for a round, because old messages may have become unfinished.
	revived atomic.Bool
	// listingWanted reports that a replayed range lacks a listing.
	listingWanted atomic.Bool
	// startedAt is the growth at which this gateway first read the copy mark. progressAt is the growth at which it last
	// stored a page of copies, or saw the mark move.
	startedAt, progressAt atomic.Int64
	recording             store.Lock // admits one search for losses
	unreadable            unreadableEntries

	unannounced int64 // the bytes since the tail last woke the copier; the tail owns it
	roundAt     int64 // the growth at the last round; the copier owns it
}

// Add adds the next partition.
func (k *Keeper) Add(o PartitionOptions) *Partition {
	p := &Partition{PartitionOptions: o, k: k, id: len(k.parts), wake: make(chan struct{}, 1), wakeLister: make(chan struct{}, 1)}
	k.parts = append(k.parts, p)
	return p
}

// Grew is called by the tail with the size of each entry that it has indexed. It does not block.
func (p *Partition) Grew(size int) {
	p.unannounced += int64(size) + backlog.EntryOverhead
	if p.k.Copying() && p.unannounced >= max(p.k.o.MaxBytes/wakeShare, minWakeBytes) {
		p.unannounced = 0
		p.checkMargin()
		signal(p.wake)
	}
}

// Revive reports that messages before the copy mark may have become unfinished, as after a replay.
func (p *Partition) Revive() {
	p.revived.Store(true)
	p.k.counter.outdated.Store(true)
	signal(p.wake)
}

// The shares of its margin, as divisors, after which a copier gets help from the other gateways, and counts as late.
const helpShare, lateShare = 8, 2

// exceedsMargin reports whether the copier has used more than a share of its margin at some growth. The margin begins
// half a stream after the copied position, because the next message is due by then at the latest.
func (o *Options) exceedsMargin(m *store.CopyMark, grown, share int64) bool {
	half := o.MaxBytes / 2
	margin := max(half-o.SegmentBytes, 0)
	return m.Copied.Grown >= 0 && grown-m.Copied.Grown > half+margin/share
}

// checkMargin finds out whether the copier is late, and logs a change.
func (p *Partition) checkMargin() {
	m := p.mark.Load()
	late := m != nil && p.k.Copying() && p.k.o.exceedsMargin(m, p.Index.Grown(), lateShare)
	wasLate := p.late.Swap(late)
	switch {
	case late && !wasLate:
		p.k.o.Logger.Warn("the copying of unread messages has fallen behind", "partition", p.id)
	case wasLate && !late:
		p.k.o.Logger.Info("the copying of unread messages has caught up", "partition", p.id)
	}
	p.k.logFallback()
}

// KeepFrom returns the first offset that the size limit of a [streams.Guarded] log must spare. The log waits for a slow
// copier, but only within the bounds that maxGuardStreams describes.
func (p *Partition) KeepFrom() uint64 {
	m := p.mark.Load()
	if m == nil {
		return 0
	}
	grown, stream := p.Index.Grown(), max(p.k.o.MaxBytes, minGuardBytes)
	stalled := grown-p.progressAt.Load() > stream
	// What the log held at the start is exempt, so that the copier can catch up after an operator has lowered the limit.
	overgrown := grown-max(m.Copied.Grown, p.startedAt.Load()) > maxGuardStreams*stream
	if stalled || overgrown {
		return math.MaxUint64
	}
	return streams.Position(m.Copied.Position + 1).Offset()
}

// first returns the first position of the log, as far as this gateway knows it.
func (p *Partition) first() int64 {
	indexed, _ := p.Index.Mark()
	if m := p.mark.Load(); m != nil && m.Generation == indexed.Generation {
		return max(p.Log.First(), m.RemovedBelow)
	}
	return p.Log.First()
}

// due reports whether the copy mark must move (rule U1). That is so before the first round, a quarter of a stream after
// the noted position, and in any case half a stream after the copied one.
func (p *Partition) due(m *store.CopyMark) bool {
	grown, limit := p.Index.Grown(), p.k.o.MaxBytes
	return p.k.Copying() && (m.Copied.Grown < 0 || grown-m.Noted.Grown >= limit/4 || grown-m.Copied.Grown >= limit/2)
}

// step records new losses, and runs a round if one is needed. Otherwise it does no I/O.
func (p *Partition) step(ctx context.Context) (err error) {
	indexed, verified := p.Index.Mark()
	if !verified {
		return nil
	}
	p.checkMargin()
	m, grown := p.mark.Load(), p.Index.Grown()
	restored := m != nil && grown < m.Noted.Grown // growth falls only if an operator has restored the store
	if m == nil || m.Generation != indexed.Generation || restored || p.due(m) {
		m, err = p.loadMark(ctx)
		if err != nil {
			return err
		}
	}
	wanted := p.due(m) || grown-p.roundAt >= p.k.o.MaxBytes/roundShare || grown < p.roundAt
	responsible := p.k.o.Elected() || p.k.o.exceedsMargin(m, grown, helpShare)
	if p.k.Copying() && (p.revived.Load() || wanted && responsible) {
		revived := p.revived.Swap(false)
		err = p.advance(ctx, m)
		if err == nil {
			p.roundAt = grown
		} else if revived {
			p.revived.Store(true)
		}
	}
	return errors.Join(err, p.RecordLosses(ctx))
}

// advance runs a round, and then moves the copy mark if that is due.
func (p *Partition) advance(ctx context.Context, m *store.CopyMark) error {
	if !p.due(m) {
		_, err := p.copyUpTo(ctx, m.Generation, m.Copied.Position)
		return err
	}
	err := p.Index.Flush(ctx)
	if err != nil {
		return err
	}
	indexed, _ := p.Index.Mark()
	present, target := store.Milestone{Position: indexed.Position, Grown: indexed.Grown}, m.Noted
	wait := forwarderWait
	if m.Copied.Grown < 0 || present.Grown-target.Grown >= p.k.o.MaxBytes/2 {
		target = present // in the first round, and after an outage or a smaller limit, the noted position is too old
		wait = urgentWait
	}
	listed, err := p.k.awaitForwarders(ctx, map[int]int64{p.id: target.Position}, wait)
	if err != nil {
		return err
	}
	complete, err := p.copyUpTo(ctx, m.Generation, target.Position)
	if err != nil || !listed || !complete {
		return err
	}
	return p.moveMark(ctx, m, target, present)
}
