// Package batch is a group commit: the writes that arrive during one flush form
// the next one. It never delays a write that has the queue to itself.
package batch

import (
	"context"
	"sync"
	"time"
)

// A group has up to MaxItems items, and no further one after maxBytes.
const (
	MaxItems = 1024
	maxBytes = 4 << 20
)

// maxPatience bounds the wait for a fuller group. A queue that was idle for
// forgetAfter does not wait.
const (
	maxPatience = 5 * time.Millisecond
	forgetAfter = 20 * time.Millisecond
)

// Queue groups items. Its methods are safe for concurrent use.
type Queue[T any] struct {
	// Flush writes a group. One call runs at a time.
	Flush func([]T)
	// Gather makes a group wait until it is as large as the last two were, up to this
	// size. It waits at most as long as the last flush took. Without that, a burst
	// splits into its first item and the rest. 0 disables it.
	Gather int

	mu      sync.Mutex
	waiting []*entry[T] // one for each blocked caller
	running bool
	stopped chan struct{} // closed when the latest goroutine has ended; nil before the first
	want    int           // the size that full waits for
	full    chan struct{} // closed when want items wait; nil unless run waits for it

	// Only the running goroutine uses these.
	sizes   [2]int // of the last groups
	took    time.Duration
	flushed time.Time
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
	return <-q.Add(ctx, key, size, item)
}

// Add is [Queue.Do] without the wait: it returns the channel that receives the result. Items with different keys are
// flushed in the order of these calls.
func (q *Queue[T]) Add(ctx context.Context, key string, size int, item T) <-chan error {
	e := &entry[T]{ctx, key, size, item, make(chan error, 1)}
	q.mu.Lock()
	q.waiting = append(q.waiting, e)
	if !q.running {
		q.running, q.stopped = true, make(chan struct{})
		go q.run(q.stopped)
	}
	if q.full != nil && len(q.waiting) >= q.want {
		close(q.full)
		q.full = nil
	}
	q.mu.Unlock()
	return e.done
}

// Wait waits until the items that were added before it have their results. Other goroutines may still add items, as
// the request of another gateway does during a shutdown.
func (q *Queue[T]) Wait() {
	q.mu.Lock()
	stopped := q.stopped
	q.mu.Unlock()
	if stopped != nil {
		<-stopped
	}
}

func (q *Queue[T]) run(stopped chan<- struct{}) {
	defer close(stopped)
	for group := q.next(); len(group) > 0; group = q.next() {
		items := make([]T, len(group))
		for i, e := range group {
			items[i] = e.item
		}
		began := time.Now()
		q.Flush(items)
		q.sizes, q.flushed = [2]int{len(group), q.sizes[0]}, time.Now()
		q.took = q.flushed.Sub(began)
		for _, e := range group {
			e.done <- nil
		}
	}
}

// gather waits for a fuller group. It releases the lock meanwhile.
func (q *Queue[T]) gather() {
	if time.Since(q.flushed) > forgetAfter {
		q.sizes = [2]int{}
	}
	q.want = min(q.Gather, max(q.sizes[0], q.sizes[1]))
	if len(q.waiting) == 0 || len(q.waiting) >= q.want || q.took <= 0 {
		return
	}
	full, timeout := make(chan struct{}), time.NewTimer(min(q.took, maxPatience))
	defer timeout.Stop()
	q.full = full
	q.mu.Unlock()
	select {
	case <-full:
	case <-timeout.C:
	}
	q.mu.Lock()
	q.full = nil
}

// next takes the next group. After an empty one the goroutine must end.
func (q *Queue[T]) next() (group []*entry[T]) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.gather()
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
