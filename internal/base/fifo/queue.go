package fifo

import (
	"errors"
	"iter"
	"sync"
)

// The reasons why [Queue.Put] rejects an item.
var (
	ErrFull   = errors.New("the queue is full")
	ErrClosed = errors.New("the queue is closed")
)

// Queue is a bounded queue with one consumer, which runs only while there are items. An idle queue
// holds no memory. The zero value is ready to use, and is safe for concurrent use.
type Queue[T any] struct {
	mu        sync.Mutex
	items     []T
	consuming bool
	closed    bool
}

// Put appends an item, unless limit items are queued. If there is no consumer, it calls start,
// which must start a goroutine that ranges over [Queue.Batches] or [Queue.All] to the end. start
// runs under the queue's lock, and so never after Close.
func (q *Queue[T]) Put(item T, limit int, start func()) error {
	q.mu.Lock()
	defer q.mu.Unlock()
	switch {
	case q.closed:
		return ErrClosed
	case len(q.items) >= limit:
		return ErrFull
	}
	q.items = append(q.items, item)
	if !q.consuming {
		q.consuming = true
		start()
	}
	return nil
}

// Batches removes and yields up to size items at a time, until the queue is empty.
func (q *Queue[T]) Batches(size int) iter.Seq[[]T] {
	return func(yield func([]T) bool) {
		for {
			batch := q.take(size)
			if len(batch) == 0 || !yield(batch) {
				return
			}
			clear(batch)
		}
	}
}

// All removes and yields one item at a time, until the queue is empty.
func (q *Queue[T]) All() iter.Seq[T] {
	return func(yield func(T) bool) {
		q.Batches(1)(func(batch []T) bool { return yield(batch[0]) })
	}
}

func (q *Queue[T]) take(size int) []T {
	q.mu.Lock()
	defer q.mu.Unlock()
	n := min(len(q.items), size)
	batch := q.items[:n:n]
	q.items = q.items[n:]
	if n == 0 {
		q.items, q.consuming = nil, false
	}
	return batch
}

// Close drops the queued items and rejects new ones. It does not wait for the consumer.
func (q *Queue[T]) Close() {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.closed, q.items = true, nil
}
