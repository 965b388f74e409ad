package backlog

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/store"
)

const (
	// tick is the interval of the indexer.
	tick = 2 * time.Second
	// dueAge is the age at which a batch is stored: at least one full tick, in which connected
	// consumers commit. While another gateway moves the mark, standbyAge applies instead.
	dueAge     = 2
	standbyAge = 4
	// retryPause is the least time between a failure and the next attempt.
	retryPause = 250 * time.Millisecond
)

// Run keeps the stored index a few seconds behind the tail, until ctx ends. The tail must have
// reached the end of the log once.
func (x *Index) Run(ctx context.Context) {
	ticker := time.NewTicker(tick)
	defer ticker.Stop()
	for failing := false; ; {
		err := x.withTurn(ctx, func() error { return x.step(ctx, None) })
		switch {
		case ctx.Err() != nil:
			return
		case err == nil:
			if failing {
				x.o.Logger.Info("backlog indexing resumed")
			}
			failing = false
		default:
			if x.o.Failures.Add(1); !failing {
				x.o.Logger.Warn("backlog indexing failed; retrying", "error", err)
			}
			failing = true
			delay.Sleep(ctx, retryPause)
		}
		select {
		case <-ticker.C:
			x.age()
		case <-x.wake:
		case <-ctx.Done():
			return
		}
	}
}

func (x *Index) age() {
	x.mu.Lock()
	defer x.mu.Unlock()
	for _, b := range x.batches {
		b.age++
	}
}

// Flush stores the index up to the tail's present position.
func (x *Index) Flush(ctx context.Context) error {
	x.mu.Lock()
	tail := x.tail
	x.mu.Unlock()
	return x.withTurn(ctx, func() error { return x.step(ctx, tail) })
}

// step stores the batches that are due, and all that begin before the position upTo. The caller
// has the turn, here and below. If another gateway has moved the mark since the last step, this one
// stands by: it lets its batches wait longer, and leaves a rebuild to the other. If it must store one
// all the same, it takes over. Otherwise two gateways could both stand by, and each store every batch.
func (x *Index) step(ctx context.Context, upTo int64) error {
	for {
		known, _ := x.Mark()
		at, err := x.verify(ctx)
		if err != nil {
			return err
		}
		standby := known.Generation == at.mark.Generation && known.Position < at.mark.Position
		for more := true; more && err == nil; standby = false {
			more, err = x.advance(ctx, &at, upTo, standby)
		}
		if !errors.Is(err, store.ErrMarkMoved) {
			return err
		}
	}
}

// advance stores one batch. It reports false if none was due.
func (x *Index) advance(ctx context.Context, at *verified, upTo int64, standby bool) (more bool, err error) {
	from, forced := at.mark, at.mark.Position < upTo
	b, after, tail := x.dueBatch(forced, standby)
	missing := from.Position < after
	switch {
	case missing && (forced || !standby):
		if b, err = x.backfill(ctx, from.Position, after); err != nil {
			return false, err
		}
	case missing || b == nil:
		return false, nil
	}
	to := from
	to.Position, to.Checksum, to.EntryMS = b.upTo, b.checksumAt(offsetOf(b.upTo)), b.entryMS
	to.Grown += b.grownAbove(from.Position)
	if err := x.recordGaps(ctx, &to, b, from.Position); err != nil {
		return false, err
	}
	if x.rewinds.Load() != at.rewinds {
		return false, ErrUnverified // the batch may be from either log
	}
	stored, err := x.o.Store.AdvanceIndex(ctx, from, to, b.above(from.Position), b.ids, tail)
	if err != nil {
		return false, err
	}
	x.o.Segments.Add(uint64(len(stored)))
	if to.Gap != from.Gap {
		x.o.Logger.Error("entries were removed or damaged before they were indexed; consumers get a history gap", "first", to.Gap.First, "last", to.Gap.Last)
	}
	at.mark = to
	if missing {
		x.o.Recovered(slices.Compact(stored))
		if to.Position >= after {
			x.o.Logger.Info("backlog index rebuilt from the log", "mark", to.Position)
		}
	}
	*at, err = x.adopt(*at)
	return true, err
}

// dueBatch closes and returns the oldest batch if it is due. It also returns the bounds of all
// batches.
func (x *Index) dueBatch(forced, standby bool) (b *batch, after, tail int64) {
	x.mu.Lock()
	defer x.mu.Unlock()
	age := dueAge
	if standby {
		age = standbyAge
	}
	if len(x.batches) > 0 && (forced || x.crowded() || x.batches[0].age >= age) {
		b = x.batches[0]
		b.age = max(b.age, 1)
	}
	return b, x.after, x.tail
}

// recordGaps extends the mark's gap to the unreadable positions of a batch that lie above after.
func (x *Index) recordGaps(ctx context.Context, mark *store.IndexMark, b *batch, after int64) error {
	record := func(reason store.GapReason, list []store.Range) {
		if n := len(list); n > 0 && list[n-1].Last > mark.Gap.Last {
			mark.Gap = store.IndexGap{Reason: reason, First: list[0].First, Last: list[n-1].Last, AtMS: x.o.Now().UnixMilli()}
		}
	}
	if skipped := clip(nil, after, b.upTo, b.skipped...); len(skipped) > 0 {
		removed, err := x.removedUpTo(ctx)
		if err != nil {
			return err
		}
		record(store.GapRetention, clip(nil, after, removed, skipped...))
	}
	record(store.GapDamaged, clip(nil, after, b.upTo, b.damaged...))
	return nil
}
