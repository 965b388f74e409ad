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
	ctx, cancel := UntilAllEnd(group, func(member *call[T]) context.Context { return member.ctx })
	defer cancel()
	items := make([]T, len(group))
	for i, member := range group {
		items[i] = member.item
	}
	err := c.run(ctx, items)
	for _, member := range group {
		member.err = err
	}
}

// UntilAllEnd returns a context that ends when those of all members have ended. The caller must call cancel.
func UntilAllEnd[T any](members []T, contextOf func(T) context.Context) (ctx context.Context, cancel func()) {
	ctx, end := context.WithCancel(context.Background())
	var ended atomic.Int64
	stops := make([]func() bool, len(members))
	for i, member := range members {
		stops[i] = context.AfterFunc(contextOf(member), func() {
			if ended.Add(1) == int64(len(stops)) {
				end()
			}
		})
	}
	return ctx, func() {
		for _, stop := range stops {
			stop()
		}
		end()
	}
}
