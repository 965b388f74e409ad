package cache

import (
	"context"
	"errors"
	"sync"
	"time"
)

// LookupTimeout bounds one lookup.
const LookupTimeout = 2 * time.Second

var errStopped = errors.New("the gateway is shutting down")

// Lookups refresh a cache after a miss, because the row may be new. A caller waits for a refresh
// that begins after its call. One refresh runs at a time, with a delay between two, however many
// callers miss. Lookups is safe for concurrent use.
type Lookups struct {
	refresh func(context.Context) error
	pause   time.Duration
	ctx     context.Context // ends with Close
	cancel  context.CancelFunc
	wg      sync.WaitGroup

	mu     sync.Mutex
	next   *lookup   // the refresh that new callers join; nil if none is scheduled
	latest *lookup   // the last refresh that has begun; nil before the first
	last   time.Time // when it began
}

type lookup struct {
	done chan struct{}
	err  error
}

// NewLookups returns lookups that call refresh, at least pause apart.
func NewLookups(pause time.Duration, refresh func(context.Context) error) *Lookups {
	l := &Lookups{refresh: refresh, pause: pause}
	l.ctx, l.cancel = context.WithCancel(context.Background())
	return l
}

// Lookup refreshes the cache. If it returns nil, a row that the cache lacks does not exist.
func (l *Lookups) Lookup(ctx context.Context) error {
	l.mu.Lock()
	if l.ctx.Err() != nil {
		l.mu.Unlock()
		return errStopped
	}
	k := l.next
	if k == nil {
		k = &lookup{done: make(chan struct{})}
		l.next = k
		previous, pause := l.latest, time.Until(l.last.Add(l.pause))
		l.wg.Go(func() { l.run(k, previous, pause) })
	}
	l.mu.Unlock()
	select {
	case <-k.done:
		return k.err
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (l *Lookups) run(k, previous *lookup, after time.Duration) {
	defer close(k.done)
	pause := time.NewTimer(after)
	defer pause.Stop()
	if previous != nil {
		<-previous.done
	}
	select {
	case <-pause.C:
	case <-l.ctx.Done():
		k.err = errStopped
		return
	}
	l.mu.Lock()
	l.next, l.latest, l.last = nil, k, time.Now()
	l.mu.Unlock()
	ctx, cancel := context.WithTimeout(l.ctx, LookupTimeout)
	defer cancel()
	k.err = l.refresh(ctx)
}

// Close cancels a running lookup and waits for it. No other begins.
func (l *Lookups) Close() {
	l.mu.Lock() // no lookup begins after this
	l.cancel()
	l.mu.Unlock()
	l.wg.Wait()
}
