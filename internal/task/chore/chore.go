// Package chore runs short background work that follows a change of a task, such as serving a queue.
// It stores nothing and repeats nothing: a periodic job must make up for each chore that is lost.
package chore

import (
	"context"
	"sync"
	"time"
)

// MaxQueued bounds the chores that wait. The queue drops further ones.
const MaxQueued = 100_000

// Options configure a [Queue]. All are required.
type Options struct {
	// Concurrency is the number of chores that run at once.
	Concurrency int
	// Timeout bounds one run of a chore.
	Timeout time.Duration
	// OnDrop is called for each chore that finds the queue full. It must not block.
	OnDrop func()
}

// Queue runs chores in the order of their arrival. Equal chores that wait together run once, and equal
// chores never run at the same time, because they would repeat each other's reads. Its goroutines exist
// only while it has work. It is safe for concurrent use, and its lock is a leaf.
type Queue struct {
	ctx context.Context
	o   Options

	mu      sync.Mutex
	waiting []chore // at most MaxQueued
	states  map[chore]state
	runners int
	idle    sync.Cond // signals that runners has become 0
	closed  bool
}

// chore is a kind of work with its argument. Its dynamic type is comparable.
type chore interface{ run(context.Context) }

type state uint8

const (
	absent state = iota
	queued
	running
	runningAndAdded // it was added while it ran, so it runs once more
)

// NewQueue returns an empty queue. The contexts of its chores derive from ctx.
func NewQueue(ctx context.Context, o Options) *Queue {
	q := &Queue{ctx: ctx, o: o, states: map[chore]state{}}
	q.idle.L = &q.mu
	return q
}

// Define returns a function that queues a call of run, and does not block. Two chores are equal if the
// same function has queued them with equal arguments.
func Define[A comparable](q *Queue, run func(context.Context, A)) (add func(A)) {
	return func(argument A) { q.add(call[A]{&run, argument}) }
}

// DefineSingle is [Define] for work without an argument.
func DefineSingle(q *Queue, run func(context.Context)) (add func()) {
	addWith := Define(q, func(ctx context.Context, _ struct{}) { run(ctx) })
	return func() { addWith(struct{}{}) }
}

type call[A comparable] struct {
	function *func(context.Context, A)
	argument A
}

func (c call[A]) run(ctx context.Context) { (*c.function)(ctx, c.argument) }

func (q *Queue) add(c chore) {
	q.mu.Lock()
	defer q.mu.Unlock()
	switch {
	case q.closed, q.states[c] == queued:
	case q.states[c] != absent:
		q.states[c] = runningAndAdded
	case len(q.waiting) >= MaxQueued:
		q.o.OnDrop()
	default:
		q.push(c)
		if q.runners < q.o.Concurrency {
			q.runners++
			go q.work()
		}
	}
}

func (q *Queue) push(c chore) {
	q.states[c] = queued
	q.waiting = append(q.waiting, c)
}

// work runs chores until none waits.
func (q *Queue) work() {
	for c := q.next(nil); c != nil; c = q.next(c) {
		ctx, cancel := context.WithTimeout(q.ctx, q.o.Timeout)
		c.run(ctx)
		cancel()
	}
}

// next records the end of a runner's last chore, which may be nil, and returns its next one. If it
// returns nil, the runner must exit.
func (q *Queue) next(finished chore) chore {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.states[finished] == runningAndAdded {
		q.push(finished)
	} else {
		delete(q.states, finished)
	}
	if len(q.waiting) == 0 || q.closed {
		q.waiting = nil
		q.runners--
		if q.runners == 0 {
			q.idle.Broadcast()
		}
		return nil
	}
	c := q.waiting[0]
	q.waiting[0] = nil
	q.waiting = q.waiting[1:]
	q.states[c] = running
	return c
}

// Wait blocks until no chore waits or runs.
func (q *Queue) Wait() {
	q.mu.Lock()
	defer q.mu.Unlock()
	for q.runners > 0 {
		q.idle.Wait()
	}
}

// Close drops the chores that wait and all later ones, and waits for those that run.
func (q *Queue) Close() {
	q.mu.Lock()
	q.closed = true
	q.mu.Unlock()
	q.Wait()
}
