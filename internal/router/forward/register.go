package forward

import (
	"context"
	"time"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// register stores the first position of a new trigger. It needs no lease, so that no gateway waits for
// another one before it is ready.
//
// Several gateways may store one, and the highest counts. But each has found the end of the log before it saw
// that there was no position, and so before any of them was ready.
func (t *Trigger) register(ctx context.Context) error {
	partition := t.o.Placement.Of(t.From.String())
	key := backlog.RouteKey(partition, t.Name)
	for { // the store ignores a commit if the log has changed meanwhile
		log, err := t.o.Router.Log(ctx, partition)
		if err != nil {
			return err
		}
		position, err := t.o.Router.Barrier(ctx, partition)
		if err != nil {
			return err
		}
		_, known, err := t.o.Positions.Position(ctx, t.identity, key)
		if err != nil || known {
			return err
		}
		if t.Since > 0 {
			position, err = t.positionBefore(ctx, partition, time.Now().Add(-t.Since), position)
			if err != nil {
				return err
			}
		}
		err = t.o.Positions.Commit(ctx, []store.Commit{{Identity: t.identity, Address: key, Position: uint64(max(position, 0)), Log: log}})
		if err != nil {
			return err
		}
	}
}

// positionBefore returns the position that precedes the first envelope from a time on. It is at most end.
func (t *Trigger) positionBefore(ctx context.Context, partition int, since time.Time, end int64) (int64, error) {
	// The log's clock may be behind, and the consumer must at least get the barrier that has found the end.
	const clockSkew = time.Minute
	found := make(chan int64, 1)
	consumer, err := t.o.Driver.OpenConsumer(ctx, partition, streams.Since(since.Add(-clockSkew)), func(e streams.Entry) {
		var v envelope.View
		for it := streams.Open(e.Data); len(found) == 0 && it.Next(); {
			if v.Parse(it.Bytes()) == nil && v.TimestampMS >= since.UnixMilli() {
				found <- min(int64(streams.At(e.Offset, it.Index()))-1, end)
			}
		}
		if len(found) == 0 && e.Offset >= streams.Position(end).Offset() {
			found <- end
		}
	})
	if err != nil {
		return 0, err
	}
	defer consumer.Close()
	select {
	case position := <-found:
		return position, nil
	case <-consumer.Done():
		return 0, streams.ErrClosed
	case <-ctx.Done():
		return 0, ctx.Err()
	}
}
