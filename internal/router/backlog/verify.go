package backlog

import (
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

const (
	// clockSkew is how far the clocks of gateways may differ, brokerSkew how far the broker's
	// may differ from theirs.
	clockSkew  = 2 * time.Second
	brokerSkew = time.Minute
	// resetDelay is the time after a rewind within which a reset counts as that of the same loss.
	resetDelay = time.Second
)

// verified is a stored mark that matches the log as of a number of rewinds.
type verified struct {
	mark    store.IndexMark
	rewinds int64
}

// Verify returns [Index.Mark]. If that is not verified, Verify first compares the stored mark
// with the log, and creates or resets the index as needed.
func (x *Index) Verify(ctx context.Context) (store.IndexMark, error) {
	for {
		if mark, ok := x.Mark(); ok {
			return mark, nil
		}
		// The indexer keeps the turn while it rebuilds the index, long after it has verified it.
		waiting, cancel := context.WithTimeout(ctx, retryPause)
		var failed error
		_ = x.withTurn(waiting, func() error {
			if _, ok := x.Mark(); !ok {
				_, failed = x.verify(ctx)
			}
			return nil
		})
		cancel()
		if err := errors.Join(failed, ctx.Err()); err != nil {
			return store.IndexMark{}, err
		}
	}
}

// verify reads the stored mark and changes it until it matches the log. After a rewind it begins a
// reset, unless the stored mark shows one that is late enough and keeps no more than the rewind. The
// caller has the turn, here and below.
func (x *Index) verify(ctx context.Context) (verified, error) {
	for {
		x.mu.Lock()
		known, rewound, rewoundTo, rewinds := x.mark, x.rewound, x.rewoundTo, x.rewinds.Load()
		coveredAfter := x.coveredAfter
		x.mu.Unlock()
		mark, err := x.o.Store.IndexMark(ctx, x.o.Partition)
		at := verified{mark, rewinds}
		valid, reset := resetSince(known, mark)
		matches := false
		switch {
		case err != nil:
		case mark.Generation == 0:
			err = x.create(ctx)
		case mark.Resetting:
			x.resetAgain = x.resetAgain || mark.Generation == known.Generation
			err = x.o.Store.ResetIndex(ctx, mark, x.o.Owns, x.o.LowerPool)
		case rewound && known.Generation != 0 && (!reset || valid > rewoundTo || !resetAt(mark).After(coveredAfter)):
			if err = x.beginReset(ctx, mark, x.validInRestored(known, mark, rewoundTo)); err == nil {
				x.cover(rewinds)
			}
		case mark == known:
			matches = true
		default:
			matches, err = x.compare(ctx, at, reset)
		}
		if matches {
			matches, err = x.audit(ctx, at)
		}
		if matches && (mark.Generation < known.Generation || x.resetAgain) {
			// A restore has undone a reset. Sessions may have begun at the restored positions.
			matches, err = false, x.beginReset(ctx, mark, x.validInRestored(known, mark, mark.Position))
		}
		if err != nil && !errors.Is(err, store.ErrMarkMoved) {
			return verified{}, err
		}
		if matches {
			return x.adopt(at)
		}
	}
}

// resetAt returns the time at which the reset of a mark began.
func resetAt(mark store.IndexMark) time.Time { return time.UnixMilli(mark.Gap.AtMS) }

// SentBeforeReset reports whether the last reset may have voided the acknowledgement of a message that is
// still in the log. That happens if a reset keeps too few positions, or a second gateway repeats it.
func (x *Index) SentBeforeReset(position int64, sent time.Time) bool {
	mark, _ := x.Mark()
	return mark.Gap.Reason == store.GapRecreated && position >= mark.Gap.First && sent.Before(resetAt(mark).Add(clockSkew))
}

// cover records that this gateway has begun a reset for its rewinds, so that verify accepts that reset
// whatever its time. It does nothing if another rewind has happened meanwhile.
func (x *Index) cover(rewinds int64) {
	x.mu.Lock()
	defer x.mu.Unlock()
	if x.rewinds.Load() == rewinds {
		x.coveredAfter = time.Time{}
	}
}

// validInRestored returns the last position that a new reset may keep. That is valid, unless a restore
// of the store has undone a reset which this gateway knows, and that reset had kept less.
func (x *Index) validInRestored(known, mark store.IndexMark, valid int64) int64 {
	if (mark.Generation < known.Generation || x.resetAgain) && known.Gap.Reason == store.GapRecreated {
		return min(valid, known.Gap.First-1)
	}
	return valid
}

// resetSince reports whether a mark follows a reset that a known mark precedes, and up to which
// position that reset has kept the positions.
func resetSince(known, mark store.IndexMark) (valid int64, reset bool) {
	valid, missed := mark.Gap.First-1, mark.Generation-known.Generation
	switch recorded := mark.Gap.Reason == store.GapRecreated; {
	case known.Generation == 0 || missed < 0:
		return 0, false
	case missed == 0: // after a restore, another gateway may have used the number again
		return valid, recorded && mark.Gap.AtMS > known.Gap.AtMS
	case missed > 1 || !recorded: // a later gap has replaced the record of what the first reset kept
		return min(valid, known.Position), true
	}
	return valid, true
}

// adopt makes a mark the known one, and forgets the batches that it covers. After a reset, it first
// has the positions in memory lowered like the stored ones.
func (x *Index) adopt(at verified) (verified, error) {
	x.mu.Lock()
	known := x.mark
	valid, reset := resetSince(known, at.mark)
	// After a rewind of the tail, the router has lowered its positions already. That suffices for one reset
	// which follows promptly and keeps at least as much. Any other reset may stand for a second loss.
	reported := x.rewound && valid >= x.rewoundTo && at.mark.Generation <= known.Generation+1 &&
		resetAt(at.mark).Before(x.rewoundAt.Add(resetDelay))
	if reset && !reported && x.rewinds.Load() == at.rewinds {
		x.void()
		at.rewinds++
		x.mu.Unlock()
		x.o.Rewound(valid)
		x.mu.Lock()
	}
	if x.rewinds.Load() != at.rewinds {
		x.mu.Unlock()
		return at, ErrUnverified
	}
	x.mark, x.verified, x.rewound, x.lost = at.mark, true, false, nil
	x.drop(at.mark.Position)
	x.evicted = max(x.evicted-(at.mark.Grown-known.Grown), 0)
	if at.mark.Position >= x.after {
		x.evicted = 0
	}
	x.mu.Unlock()
	lowered := known.Generation != 0 && at.mark.Position < known.Position
	if lowered && !reset {
		x.o.Logger.Warn("the store has lost commits; rebuilding the backlog index from the log", "mark", at.mark.Position, "was", known.Position)
	}
	if reset || lowered {
		x.o.RolledBack()
	}
	return at, nil
}

// create stores a mark before the first entry, so that the indexer reads the whole log.
func (x *Index) create(ctx context.Context) (err error) {
	x.mu.Lock()
	mark := store.IndexMark{Partition: x.o.Partition, Generation: 1, Position: x.after, Origin: x.tail}
	x.mu.Unlock()
	if mark.Position != None {
		removed, err := x.removedUpTo(ctx)
		if err != nil {
			return err
		}
		mark.Position = min(mark.Position, removed)
	}
	_, err = x.o.Store.AdvanceIndex(ctx, store.IndexMark{}, mark, nil, nil, None)
	return err
}

// compare reports whether the log has the mark's entry. If not, it begins a reset.
func (x *Index) compare(ctx context.Context, at verified, barrier bool) (matches bool, err error) {
	matches, end, err := x.findEntry(ctx, at.mark.Position, at.mark.Checksum, barrier)
	if matches || err != nil {
		return matches, err
	}
	valid, err := x.commonPrefix(ctx, at.mark, end)
	if err != nil {
		return false, err
	}
	return false, x.resetAfterLoss(ctx, at, valid)
}

// resetAfterLoss begins a reset from a low estimate of the last valid position, unless a rewind has intervened. The reset
// keeps at least the part that retention has removed, because the unread messages of that part exist only as copies,
// which a reset would delete.
func (x *Index) resetAfterLoss(ctx context.Context, at verified, estimate int64) error {
	removed, err := x.removedUpTo(ctx)
	if err != nil || x.rewinds.Load() != at.rewinds {
		return err
	}
	return x.beginReset(ctx, at.mark, max(estimate, min(removed, at.mark.Position)))
}

// findEntry reports whether the log has the entry that ends at a position. If not, it also returns
// the end of the log. With barrier, it first makes sure that the tail reads the present log.
func (x *Index) findEntry(ctx context.Context, position, checksum int64, barrier bool) (found bool, end int64, err error) {
	if !barrier {
		if found, err = x.hasEntry(ctx, position, checksum); found || err != nil {
			return found, 0, err
		}
	}
	// This gateway's tail may be behind, or may not have noticed that the log has changed.
	if end, err = x.o.End(ctx); err != nil {
		return false, 0, err
	}
	found, err = x.hasEntry(ctx, position, checksum)
	return found, end, err
}

// hasEntry reports whether the log, as far as the tail has read it, has an entry or had it until
// retention removed it.
func (x *Index) hasEntry(ctx context.Context, position, checksum int64) (bool, error) {
	offset, read := offsetOf(position), int64(0)
	x.mu.Lock()
	tail := x.tail
	for _, b := range x.batches {
		read |= b.checksumAt(offset)
	}
	if position == x.mark.Position && x.verified {
		read = cmp.Or(read, x.mark.Checksum)
	}
	x.mu.Unlock()
	switch {
	case position > tail:
		return false, nil
	case checksum == 0:
		return true, nil
	case read != 0:
		return read == checksum, nil
	}
	e, err := x.firstEntry(ctx, streams.From(offset))
	if err != nil {
		// A consumer reads ahead, and so it also fails if the log is damaged shortly after the entry.
		picking, cancel := context.WithTimeout(ctx, readIdle)
		defer cancel()
		err = x.o.Driver.Pick(picking, x.o.Partition, offset, func(picked streams.Entry) (next uint64, more bool) {
			e = picked
			return 0, false
		})
	}
	if err != nil || e.Offset == offset {
		return err == nil && e.Checksum() == checksum, err
	}
	removed, err := x.removedUpTo(ctx)
	return err == nil && position <= removed, err
}

// commonPrefix estimates up to which position a changed log is the one that the mark describes.
// Every entry that was written after the change is newer than the mark's entry. An estimate that
// is too low only causes redeliveries.
func (x *Index) commonPrefix(ctx context.Context, mark store.IndexMark, end int64) (valid int64, err error) {
	if mark.EntryMS == 0 {
		return None, nil
	}
	changed := time.UnixMilli(mark.EntryMS).Add(-clockSkew)
	err = x.read(ctx, streams.Since(changed.Add(-brokerSkew)), func(e streams.Entry) bool {
		valid = min(before(e.Offset), before(offsetOf(mark.Position)))
		var v envelope.View
		it := streams.Open(e.Data)
		older := it.Next() && v.Parse(it.Bytes()) == nil && v.TimestampMS < changed.UnixMilli()
		return older && endOf(e.Offset) < min(mark.Position, end)
	})
	return valid, err
}

// beginReset starts a new generation, in which only the positions up to valid keep their meaning.
func (x *Index) beginReset(ctx context.Context, mark store.IndexMark, valid int64) error {
	x.mu.Lock()
	known, lost := x.mark, x.lost
	x.mu.Unlock()
	to := mark
	to.Generation, to.Resetting, to.Origin = max(mark.Generation, known.Generation)+1, true, min(mark.Origin, valid)
	if valid < mark.Position {
		to.Position, to.Checksum, to.EntryMS = valid, 0, 0
	}
	// The gap ends above every position that the reset keeps or lowers.
	to.Gap = store.IndexGap{Reason: store.GapRecreated, First: valid + 1, Last: max(valid, 0) + 1, AtMS: x.o.Now().UnixMilli()}
	// The reset learns from segments which addresses have lost messages.
	var segments []store.Segment
	for _, b := range lost {
		segments = append(segments, b.above(max(valid, mark.Position))...)
	}
	_, err := x.o.Store.AdvanceIndex(ctx, mark, to, segments, nil, None)
	if err == nil {
		x.resetAgain = false
		x.o.Logger.Error("the log was recreated or has lost entries; resetting the backlog index", "valid", valid, "mark", mark.Position)
	}
	return err
}
