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

var errIdle = errors.New("backlog: the log returns no entry")

// read passes entries to visit until visit reports false. visit does not run after read has
// returned.
func (x *Index) read(ctx context.Context, from streams.Start, visit func(streams.Entry) bool) error {
	alive, finished := make(chan struct{}, 1), make(chan struct{})
	more := true // of the consumer's goroutine
	opening, cancel := context.WithTimeout(ctx, readIdle)
	defer cancel()
	c, err := x.o.Driver.OpenConsumer(opening, x.o.Partition, from, func(e streams.Entry) {
		if !more {
			return
		}
		if more = visit(e); !more {
			close(finished)
		}
		select {
		case alive <- struct{}{}:
		default:
		}
	})
	if err != nil {
		return err
	}
	defer func() { _ = c.Close() }()
	idle := time.NewTimer(readIdle)
	defer idle.Stop()
	for {
		select {
		case <-finished:
			return nil
		case <-alive:
			idle.Reset(readIdle)
		case <-c.Done():
			return streams.ErrClosed
		case <-idle.C:
			return errIdle
		case <-ctx.Done():
			return ctx.Err()
		}
	}
}

// firstEntry returns the first entry from a start. If retention has emptied the log, it returns an
// entry without data at the next offset.
func (x *Index) firstEntry(ctx context.Context, from streams.Start) (first streams.Entry, err error) {
	err = x.read(ctx, from, func(e streams.Entry) bool {
		first = e
		return false
	})
	if errors.Is(err, errIdle) {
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
