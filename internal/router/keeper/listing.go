package keeper

import (
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// listingMessages bounds the messages of a listing. listingDelay bounds how long a scan holds a match back, because
// retention may be about to remove it.
const listingMessages, listingDelay = 1024, 500 * time.Millisecond

// errOvertaken ends a scan whose beginning retention has removed meanwhile.
var errOvertaken = errors.New("keeper: retention has overtaken a scan")

// List scans the parts of a range that no listing of a key covers, and stores the matches. It leaves out what the
// log no longer has, and what the tail has not read.
func (p *Partition) List(ctx context.Context, key string, r store.Range, matches func(*envelope.View) bool) error {
	log, err := p.Index.Log()
	if err != nil {
		return err
	}
	r.Last = min(r.Last, log.Position)
	for ctx.Err() == nil {
		r.First = max(r.First, p.first())
		holes, err := p.k.o.Store.Unlisted(ctx, key, r)
		if err != nil || len(holes) == 0 {
			return err
		}
		r.First, err = p.listHole(ctx, log, key, holes[0], matches)
		if err != nil && !errors.Is(err, errOvertaken) && !errors.Is(err, store.ErrMarkMoved) {
			return err
		}
	}
	return ctx.Err()
}

// HasListed reports whether a stored listing of a key covers a position.
func (p *Partition) HasListed(ctx context.Context, key string, position int64) (bool, error) {
	holes, err := p.k.o.Store.Unlisted(ctx, key, store.Range{First: position, Last: position})
	return err == nil && len(holes) == 0, err
}

// listHole lists as much of a range as one scan reads, and returns the first position that remains.
func (p *Partition) listHole(ctx context.Context, log store.LogRef, key string, hole store.Range, matches func(*envelope.View) bool) (int64, error) {
	var found []backlog.Sized
	save := func(last int64) error {
		if p.first() > hole.First {
			return errOvertaken
		}
		row := backlog.Encode(key, found)
		row.First, row.Last = hole.First, last
		err := p.k.o.Store.AddListing(ctx, log, row)
		if err != nil {
			return err
		}
		if m := p.mark.Load(); len(found) > 0 && m != nil && row.First <= m.Copied.Position {
			p.Revive()
		}
		hole.First, found = last+1, found[:0]
		return nil
	}
	var failed error
	savedAt := time.Now()
	duplicate, reached := p.Duplicates(), backlog.None
	visit := func(v *envelope.View, position int64) bool {
		if position > hole.Last {
			return false
		}
		reached = position
		if matches(v) && !duplicate(v, position) {
			found = append(found, backlog.Describe(v, position))
		}
		if len(found) == listingMessages || len(found) > 0 && time.Since(savedAt) > listingDelay {
			failed = save(position)
			savedAt = time.Now()
		}
		return failed == nil
	}
	complete, err := p.Log.Scan(ctx, hole.First, visit)
	skipped := false
	if complete {
		reached = hole.Last
	} else if err != nil && failed == nil {
		// A scan cannot pass a damaged entry, so the next entry is read by itself.
		offset := streams.Position(hole.First).Offset()
		if reached != backlog.None {
			offset = streams.Position(reached).Offset() + 1
		}
		if e, outage := p.entry(ctx, offset); outage == nil {
			history.ScanEntry(e, hole.First, visit)
			reached, skipped = min(history.EndOf(offset), hole.Last), e.Data == nil && p.unreadable.has(offset)
		}
	}
	// No list has the messages of a skipped entry, so nothing else would report them. The loss is recorded first,
	// because no scan returns to an entry that a listing covers.
	if skipped {
		err, failed = nil, p.k.o.Store.AddLosses(ctx, []store.Loss{{Kind: store.LostUnlisted, Messages: 1}})
	}
	if failed == nil && reached >= hole.First {
		failed = save(reached)
	}
	return hole.First, cmp.Or(err, failed)
}
