// Package batch is a group commit: the writes that arrive during one flush form
// the next one. It does not delay a write to wait for others.
package batch

import (
	"context"
	"sync"
)

// A group has up to MaxItems items, and no further one after maxBytes.
const (
	MaxItems = 1024
	maxBytes = 4 << 20
)

// Queue groups items. Its methods are safe for concurrent use.
type Queue[T any] struct {
	// Flush writes a group. One call runs at a time.
	Flush func([]T)

	mu      sync.Mutex
	waiting []*entry[T] // one for each blocked caller
	running bool
	wg      sync.WaitGroup
}

type entry[T any] struct {
	ctx  context.Context
	key  string
	size int
	item T
	done chan error // capacity 1
}

// Do returns nil when a flush of the item has returned. No group has two items
// of one key. If ctx ends before the item's turn, Do returns that error then, and
// the item is not flushed.
func (q *Queue[T]) Do(ctx context.Context, key string, size int, item T) error {
	e := &entry[T]{ctx, key, size, item, make(chan error, 1)}
	q.mu.Lock()
	q.waiting = append(q.waiting, e)
	if !q.running {
		q.running = true
		q.wg.Go(q.run)
	}
	q.mu.Unlock()
	return <-e.done
}

// Wait waits for the queue's goroutine. No call of Do may be in progress.
func (q *Queue[T]) Wait() { q.wg.Wait() }

func (q *Queue[T]) run() {
	for group := q.next(); len(group) > 0; group = q.next() {
		items := make([]T, len(group))
		for i, e := range group {
			items[i] = e.item
		}
		q.Flush(items)
		for _, e := range group {
			e.done <- nil
		}
	}
}

// next takes the next group. After an empty one the goroutine must end.
func (q *Queue[T]) next() (group []*entry[T]) {
	q.mu.Lock()
	defer q.mu.Unlock()
	var later []*entry[T]
	keys, bytes := make(map[string]bool, min(len(q.waiting), MaxItems)), 0
	for _, e := range q.waiting {
		switch err := e.ctx.Err(); {
		case err != nil:
			e.done <- err
		case len(group) == MaxItems || bytes >= maxBytes || keys[e.key]:
			later = append(later, e)
		default:
			group, keys[e.key], bytes = append(group, e), true, bytes+e.size
		}
	}
	q.waiting, q.running = later, len(group) > 0
	return group
}
