package delay

import (
	"container/heap"
	"context"
	"sync"
	"time"
)

// Queue runs tasks one at a time, each when it is due. It has one goroutine while it has tasks.
// Its owner bounds their number. It is safe for concurrent use.
type Queue struct {
	spawn func(func(context.Context)) bool
	wake  chan struct{} // capacity 1

	mu      sync.Mutex
	tasks   taskHeap
	running bool
	closed  bool
}

type task struct {
	due time.Time
	do  func() time.Duration
}

// NewQueue returns a queue that starts its goroutine with spawn. If spawn reports false, the
// queue drops its tasks.
func NewQueue(spawn func(func(context.Context)) bool) *Queue {
	return &Queue{spawn: spawn, wake: make(chan struct{}, 1)}
}

// Add schedules do. The queue calls it again after the delay that it returns, until that is 0.
func (q *Queue) Add(after time.Duration, do func() time.Duration) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.closed {
		return
	}
	heap.Push(&q.tasks, task{time.Now().Add(after), do})
	if q.running {
		q.notify()
		return
	}
	q.running = q.spawn(q.run)
	if !q.running {
		q.tasks = nil
	}
}

// Len returns the number of scheduled tasks.
func (q *Queue) Len() int {
	q.mu.Lock()
	defer q.mu.Unlock()
	return len(q.tasks)
}

// Close drops the scheduled tasks and all later ones. It does not wait for a running task.
func (q *Queue) Close() {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.closed, q.tasks = true, nil
	q.notify()
}

func (q *Queue) notify() {
	select {
	case q.wake <- struct{}{}:
	default:
	}
}

func (q *Queue) run(ctx context.Context) {
	for {
		do, after, ok := q.next()
		if !ok {
			return
		}
		if do == nil {
			if !q.wait(ctx, after) {
				return
			}
		} else if again := do(); again > 0 {
			q.Add(again, do)
		}
	}
}

// next returns a due task, or the time until the next one. ok is false if the queue is empty.
func (q *Queue) next() (do func() time.Duration, after time.Duration, ok bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if len(q.tasks) == 0 {
		q.running = false
		return nil, 0, false
	}
	if after = time.Until(q.tasks[0].due); after > 0 {
		return nil, after, true
	}
	return heap.Pop(&q.tasks).(task).do, 0, true
}

func (q *Queue) wait(ctx context.Context, after time.Duration) bool {
	t := time.NewTimer(after)
	defer t.Stop()
	select {
	case <-t.C:
	case <-q.wake:
	case <-ctx.Done():
		return false
	}
	return true
}

// taskHeap has the earliest task on top.
type taskHeap []task

func (h taskHeap) Len() int           { return len(h) }
func (h taskHeap) Less(i, j int) bool { return h[i].due.Before(h[j].due) }
func (h taskHeap) Swap(i, j int)      { h[i], h[j] = h[j], h[i] }
func (h *taskHeap) Push(x any)        { *h = append(*h, x.(task)) }

func (h *taskHeap) Pop() any {
	old := *h
	last := len(old) - 1
	x := old[last]
	old[last] = task{}
	*h = old[:last]
	return x
}
