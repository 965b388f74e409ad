package forward

import (
	"context"
	"time"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// register stores the position at which a new trigger begins to read: the end of the log, or an earlier position
// if Since is set. It leaves a stored position as it is. It takes no lease, so that no gateway waits for another
// one before it is ready.
//
// Gateways that start together may therefore each store a position, and the store keeps the highest. That skips no
// event that was sent after one of them was ready. Each gateway finds the end of the log first, and only then sees
// that there is no position, so no gateway was ready when it found that end.
func (t *Trigger) register(ctx context.Context) error {
	partition := t.o.Placement.Of(t.From.String())
	key := backlog.RouteKey(partition, t.Name)
	// The store ignores a commit if the log has changed meanwhile, so the loop ends only when it reads a position back.
	for {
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

// positionBefore searches the log for the first envelope that is not older than since, and returns the position
// before it. If there is none up to end, it returns end.
func (t *Trigger) positionBefore(ctx context.Context, partition int, since time.Time, end int64) (int64, error) {
	// The log seeks by its own clock, which may be behind the gateway's, so the search begins early. Otherwise it
	// could miss envelopes, or even the barrier at end, and then wait for an entry that never comes.
	const clockSkew = time.Minute
	found := make(chan int64, 1) // the first result counts
	consumer, err := t.o.Driver.OpenConsumer(ctx, partition, streams.Since(since.Add(-clockSkew)), func(e streams.Entry) {
		var v envelope.View
		for it := streams.Open(e.Data); len(found) == 0 && it.Next(); {
			if v.Parse(it.Bytes()) == nil && v.TimestampMS >= since.UnixMilli() {
				found <- min(int64(streams.At(e.Offset, it.Index()))-1, end)
			}
		}
		reachedEnd := e.Offset >= streams.Position(end).Offset()
		if len(found) == 0 && reachedEnd {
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
