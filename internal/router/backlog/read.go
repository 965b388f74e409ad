package backlog

import (
	"context"
	"errors"
	"time"

	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

const (
	// readIdle is how long a read waits for an entry that must come.
	readIdle = 5 * time.Second
	// backfillEntries bounds the entries of one transaction of a backfill.
	backfillEntries = 16_384
)

// read passes entries to visit until visit reports false.
func (x *Index) read(ctx context.Context, from streams.Start, visit func(streams.Entry) bool) error {
	return streams.Reading{Driver: x.o.Driver, Partition: x.o.Partition, From: from, Idle: readIdle}.Each(ctx, visit)
}

// firstEntry returns the first entry from a start. If retention has emptied the log, it returns an
// entry without data at the next offset.
func (x *Index) firstEntry(ctx context.Context, from streams.Start) (first streams.Entry, err error) {
	err = x.read(ctx, from, func(e streams.Entry) bool {
		first = e
		return false
	})
	if errors.Is(err, streams.ErrIdle) {
		asking, cancel := context.WithTimeout(ctx, readIdle)
		defer cancel()
		wanted, _ := from.Offset()
		if next, failed := x.o.Driver.First(asking, x.o.Partition); failed == nil && next.Data == nil && next.Offset > wanted {
			return next, nil
		}
	}
	return first, err
}

// removedUpTo returns the position before the log's first entry. It waits for that entry,
// whereas [streams.Driver.First] takes a slow log for an empty one.
func (x *Index) removedUpTo(ctx context.Context) (int64, error) {
	e, err := x.firstEntry(ctx, streams.First())
	return before(e.Offset), err
}

// backfill reads the next batch above after from the log. The batch ends at upTo or earlier.
func (x *Index) backfill(ctx context.Context, after, upTo int64) (*batch, error) {
	b, duplicate := newBatch(after, x.o.AllEvents), x.o.Duplicates()
	var c Contents
	var v envelope.View
	err := x.read(ctx, streams.From(offsetOf(after+1)), func(e streams.Entry) bool {
		if b.skipTo(min(before(e.Offset), upTo)); b.upTo == upTo {
			return false
		}
		it := streams.Open(e.Data)
		for it.Next() {
			if v.Parse(it.Bytes()) != nil {
				c.Damaged = true
				continue
			}
			position := int64(streams.At(e.Offset, it.Index()))
			c.Add(&v, position, duplicate(&v, position))
		}
		c.Damaged = c.Damaged || it.Damaged() || it.Skipped() > 0
		b.add(e, &c)
		c.reset()
		return b.upTo < upTo && !b.full() && len(b.entries) < backfillEntries
	})
	return b, err
}
