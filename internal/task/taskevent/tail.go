package taskevent

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// keepHead is the number of polls for which the head of a silent worker stays cached.
const keepHead = int(5 * time.Minute / pollEvery)

// head is the end of a running task's history, for the session that owns its turn. It is read-only.
// A stale head does no harm: every transition takes the next seq, so the store rejects the append, and
// a live reader the piece.
type head struct {
	session string
	task    *store.Task
	last    store.TaskEvent // without its data
}

func newHead(session string, task *store.Task, last store.TaskEvent) *head {
	last.Data = nil
	return &head{session, task, last}
}

// ownedBy is false for nil.
func (h *head) ownedBy(session string, turn uint64) bool {
	return h != nil && h.session == session && uint64(h.task.Turn) == turn
}

// tail orders this gateway's writes to a task, and caches its head.
type tail struct {
	lock     chan struct{} // held during an append
	head     atomic.Pointer[head]
	unstored atomic.Int64 // the size of the pieces since the last append

	users int // guarded by tails.mu
	idle  int // the polls since its last use; guarded by tails.mu
}

// tails holds the tails of running tasks and of recent appends. The slots of workers and the request
// rate limits bound their number.
type tails struct {
	mu      sync.Mutex
	by      map[string]*tail
	loading chan struct{}
}

func (ts *tails) init() { ts.by, ts.loading = map[string]*tail{}, make(chan struct{}, maxLoading) }

func (ts *tails) acquire(id string) *tail {
	ts.mu.Lock()
	defer ts.mu.Unlock()
	t := ts.by[id]
	if t == nil {
		t = &tail{lock: make(chan struct{}, 1)}
		ts.by[id] = t
	}
	t.users++
	t.idle = 0
	return t
}

func (ts *tails) release(t *tail) {
	ts.mu.Lock()
	defer ts.mu.Unlock()
	t.users--
}

// find returns a task's tail and head. Either may be nil.
func (ts *tails) find(id string) (*tail, *head) {
	ts.mu.Lock()
	defer ts.mu.Unlock()
	if t := ts.by[id]; t != nil {
		return t, t.head.Load()
	}
	return nil, nil
}

// begin caches the head of a turn that has just begun.
func (ts *tails) begin(h *head) {
	t := ts.acquire(h.task.ID)
	defer ts.release(t)
	t.unstored.Store(0)
	t.head.Store(h)
}

// drop removes a task's head from the cache, and returns it or nil.
func (ts *tails) drop(id string) *head {
	if t, _ := ts.find(id); t != nil {
		return t.head.Swap(nil)
	}
	return nil
}

// lock waits until no other goroutine writes to a task through its tail.
func (ts *tails) lock(ctx context.Context, id string) (t *tail, unlock func(), err error) {
	t = ts.acquire(id)
	select {
	case t.lock <- struct{}{}:
		return t, func() {
			<-t.lock
			ts.release(t)
		}, nil
	case <-ctx.Done():
		ts.release(t)
		return nil, nil, ctx.Err()
	}
}

// Lock holds back this gateway's appends to a task until unlock is called.
func (s *Service) Lock(ctx context.Context, id string) (unlock func(), err error) {
	_, unlock, err = s.tails.lock(ctx, id)
	return unlock, err
}

// evict drops the unused tails. Each poll calls it.
func (ts *tails) evict() {
	ts.mu.Lock()
	defer ts.mu.Unlock()
	for id, t := range ts.by {
		if t.idle++; t.users == 0 && (t.head.Load() == nil || t.idle > keepHead) {
			delete(ts.by, id)
		}
	}
}
