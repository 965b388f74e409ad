package census

import (
	"context"
	"sync"
	"time"
)

const (
	// minReuse is how long every count is reused. A count is also reused for reuseFactor times its
	// own duration, so that counting takes at most a tenth of the time.
	minReuse    = time.Second
	reuseFactor = 9
	// A caller waits patience for a new count. It then gets the previous one, if that became due
	// less than maxOverdue ago.
	patience   = 250 * time.Millisecond
	maxOverdue = time.Minute
	// countTimeout bounds one count.
	countTimeout = time.Minute
)

// result is the outcome of one count.
type result[T any] struct {
	value T
	err   error
	at    time.Time // when the count began
	due   time.Time // when it is to be repeated
}

// reused runs one count at a time, on request, and shares its result.
type reused[T any] struct {
	owner *Census
	count func(context.Context) (T, error)

	mu      sync.Mutex
	last    *result[T]
	running chan struct{} // closed when the running count ends; nil if none runs
}

// get returns a recent count and its time. A count outlives a caller that stops waiting, so the
// next caller gets it.
func (r *reused[T]) get(ctx context.Context) (value T, at time.Time, err error) {
	last, running := r.refresh()
	if running != nil {
		var impatient <-chan time.Time
		if last != nil && last.err == nil && time.Since(last.due) < maxOverdue {
			timer := time.NewTimer(patience)
			defer timer.Stop()
			impatient = timer.C
		}
		select {
		case <-running:
			r.mu.Lock()
			last = r.last
			r.mu.Unlock()
		case <-impatient:
		case <-ctx.Done():
			return value, at, ctx.Err()
		}
	}
	return last.value, last.at, last.err
}

// refresh starts a count if the last one is due. running is nil if the last one is current.
func (r *reused[T]) refresh() (last *result[T], running <-chan struct{}) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.running == nil && (r.last == nil || !time.Now().Before(r.last.due)) {
		if r.owner.start(r.run) {
			r.running = make(chan struct{})
		} else {
			r.last = &result[T]{err: errClosed}
		}
	}
	return r.last, r.running
}

func (r *reused[T]) run(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, countTimeout)
	defer cancel()
	next := &result[T]{at: time.Now()}
	next.value, next.err = r.count(ctx)
	next.due = time.Now().Add(minReuse)
	if next.err == nil {
		next.due = time.Now().Add(max(minReuse, reuseFactor*time.Since(next.at)))
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	close(r.running)
	r.last, r.running = next, nil
}
