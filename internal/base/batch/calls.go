package batch

import (
	"cmp"
	"context"
	"sync/atomic"
)

// Calls is a [Queue] for callers that have deadlines of their own. It is safe for concurrent use.
type Calls[T any] struct {
	queue Queue[*call[T]]
	run   func(context.Context, []T) error
}

type call[T any] struct {
	ctx  context.Context
	item T
	err  error
}

// NewCalls returns calls that run writes in groups. The context of run ends when all callers of its
// group have left. gather is [Queue.Gather].
func NewCalls[T any](gather int, run func(context.Context, []T) error) *Calls[T] {
	c := &Calls[T]{run: run}
	c.queue.Flush, c.queue.Gather = c.flush, gather
	return c
}

// Do returns the error of the item's group, in which no other item has its key. If ctx ends first,
// Do returns that error at once. A group that has already begun may then still write the item.
func (c *Calls[T]) Do(ctx context.Context, key string, item T) error {
	own := &call[T]{ctx: ctx, item: item}
	select {
	case err := <-c.queue.Add(ctx, key, 0, own):
		if err == nil && own.err != nil {
			return cmp.Or(ctx.Err(), own.err) // the caller's deadline may have cancelled the group
		}
		return err
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (c *Calls[T]) flush(group []*call[T]) {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	var left atomic.Int64
	items := make([]T, len(group))
	for i, member := range group {
		items[i] = member.item
		stop := context.AfterFunc(member.ctx, func() {
			if left.Add(1) == int64(len(group)) {
				cancel()
			}
		})
		defer stop()
	}
	err := c.run(ctx, items)
	for _, member := range group {
		member.err = err
	}
}
