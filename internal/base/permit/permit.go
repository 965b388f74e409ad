// Package permit bounds the requests that use a scarce resource at once, such as the connections of a
// database. A request can give its permits back while it waits for something else. It then gets them again
// before any new request does: its deadline already runs, and behind a burst it would never finish.
package permit

import (
	"container/list"
	"context"
	"sync"
)

// Pool is a fixed number of permits. It is safe for concurrent use. Its users bound the requests that wait.
type Pool struct {
	mu   sync.Mutex
	free int
	// The requests that wait, oldest first. Each element is a channel, which is closed to grant a permit.
	resuming, starting list.List
}

// NewPool returns a pool of n permits.
func NewPool(n int) *Pool { return &Pool{free: n} }

// acquire takes a permit, and reports false if ctx ends while it waits in one of the pool's queues.
func (p *Pool) acquire(ctx context.Context, queue *list.List) bool {
	p.mu.Lock()
	if p.free > 0 {
		p.free--
		p.mu.Unlock()
		return true
	}
	granted := make(chan struct{})
	place := queue.PushBack(granted)
	p.mu.Unlock()

	select {
	case <-granted:
		return true
	case <-ctx.Done():
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	select {
	case <-granted:
		return true
	default:
		queue.Remove(place)
		return false
	}
}

func (p *Pool) release() {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, queue := range []*list.List{&p.resuming, &p.starting} {
		if first := queue.Front(); first != nil {
			close(queue.Remove(first).(chan struct{}))
			return
		}
	}
	p.free++
}

// Request holds the permits of one request. The zero value has none. It is not safe for concurrent use.
type Request struct {
	pools []*Pool
	held  int // it holds a permit of each of pools[:held]
}

// Acquire takes a permit of a pool, and reports false if ctx ends first. All requests must take their
// pools in the same order, which prevents deadlock.
func (r *Request) Acquire(ctx context.Context, p *Pool) bool {
	acquired := p.acquire(ctx, &p.starting)
	if acquired {
		r.pools = append(r.pools, p)
		r.held++
	}
	return acquired
}

// Release gives all permits back.
func (r *Request) Release() {
	for ; r.held > 0; r.held-- {
		r.pools[r.held-1].release()
	}
}

// Context returns a context with which [Yield] releases the request's permits. If ctx ends before they are
// back, the request continues without them, so that it can report that end.
func (r *Request) Context(ctx context.Context) context.Context {
	resume := func() {
		for _, p := range r.pools[r.held:] {
			acquired := p.acquire(ctx, &p.resuming)
			if !acquired {
				return
			}
			r.held++
		}
	}
	return WithYield(ctx, func() func() {
		r.Release()
		return resume
	})
}
