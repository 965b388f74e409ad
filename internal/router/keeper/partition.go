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
	// A round runs whenever a stream has grown by this part of its limit, to find the messages that have become
	// unfinished again. Only every fourth one has a new position that is due.
	roundShare = 16
	// The tail wakes the copier after this part of the limit, but not for less than minWakeBytes.
	wakeShare, minWakeBytes = 64, 16 << 10
	// minGuardBytes is the least growth for which the embedded log waits for a copier that fails.
	minGuardBytes = 64 << 20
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
	// guardedSince is the growth at which this gateway last saw the copy mark move.
	guardedSince atomic.Int64
	recording    store.Lock // admits one search for losses
	unreadable   unreadableEntries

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

// hasUsed reports whether the copier has used more than one of some equal parts of its margin. The margin is the
// growth between the moment at which a message is due at the latest, and the moment at which the broker may remove it.
func (p *Partition) hasUsed(m *store.CopyMark, parts int64) bool {
	half := p.k.o.MaxBytes / 2
	margin := max(half-p.k.o.SegmentBytes, 0)
	return m.Copied.Grown >= 0 && p.Index.Grown()-m.Copied.Grown > half+margin/parts
}

func (p *Partition) checkMargin() {
	m := p.mark.Load()
	late := m != nil && p.k.Copying() && p.hasUsed(m, 2)
	wasLate := p.late.Swap(late)
	switch {
	case late && !wasLate:
		p.k.o.Logger.Warn("the copying of unread messages has fallen behind; finished messages count against the storage quota meanwhile", "partition", p.id)
	case wasLate && !late:
		p.k.o.Logger.Info("the copying of unread messages has caught up", "partition", p.id)
	}
}

// KeepFrom returns the first offset that the size limit of a [streams.Guarded] log must spare. A copier that keeps
// failing lets the log grow by only one more stream.
func (p *Partition) KeepFrom() uint64 {
	m := p.mark.Load()
	switch {
	case !p.k.final.Load() && p.k.notFinal.Load():
		return math.MaxUint64
	case m == nil:
		return 0
	case p.Index.Grown()-p.guardedSince.Load() > max(p.k.o.MaxBytes, minGuardBytes):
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

// due reports whether the copy mark must move (rule U1).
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
	restored := m != nil && grown < m.Noted.Grown
	if m == nil || m.Generation != indexed.Generation || restored || p.due(m) {
		m, err = p.loadMark(ctx)
		if err != nil {
			return err
		}
	}
	wanted := p.due(m) || grown-p.roundAt >= p.k.o.MaxBytes/roundShare || grown < p.roundAt
	if p.k.Copying() && (p.revived.Load() || wanted && (p.k.o.Elected() || p.hasUsed(m, 8))) {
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
		target = present // after the upgrade, an outage or a smaller limit, the noted position is too old
		wait = urgentWait
	}
	listed, err := p.k.awaitForwarders(ctx, map[int]int64{p.id: target.Position}, wait)
	if err != nil {
		return err
	}
	complete, err := p.copyUpTo(ctx, m.Generation, target.Position)
	for err == nil && listed && complete {
		var stored *store.CopyMark
		stored, err = p.loadMark(ctx)
		if err != nil || stored.Generation != m.Generation || stored.Copied != m.Copied {
			break // another gateway, or a reset, has moved it
		}
		moved := *stored
		moved.Copied, moved.Noted = target, present
		var replaced bool
		replaced, err = p.replaceMark(ctx, *stored, moved, nil)
		if replaced {
			break
		}
	}
	return err
}
