package task

import (
	"context"
	"maps"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
)

const (
	// DefaultMaxTasks and MaxTasks are the default and the upper bound of
	// [Worker.MaxTasks] for a client that negotiated the tasks extension.
	DefaultMaxTasks, MaxTasks = 16, 1024
	// Any other client gets pool tasks while it holds fewer than maxPooled tasks, and targeted
	// ones while it holds fewer than maxTargeted.
	maxPooled   = 16
	maxTargeted = 128
)

// Worker is a session that can hold tasks. Its exported fields do not change
// after [Service.Join].
type Worker struct {
	Identity, Session string
	Principal         acl.Principal
	// Implementation names the worker's pool. It is empty if the worker is in none.
	Implementation string
	// Instance identifies the client process across its sessions. It is empty,
	// and MaxTasks is 0, unless the client negotiated the tasks extension.
	Instance string
	// MaxTasks is the number of tasks that the worker takes at once.
	MaxTasks int
	// WantsRunning reports that the client has asked for [aetherv1.RunningTasks]. It needs Notify.
	WantsRunning bool
	// Deliver queues a frame for the session. It returns false if the session's queue is full
	// or the session is ending. It must not block. It is nil if the session takes no
	// assignments.
	Deliver func(*aetherv1.DownstreamMessage) bool
	// Notify queues a small frame for the session. It must not block, and may be nil.
	Notify func(*aetherv1.DownstreamMessage)

	s            *Service
	callAttempts atomic.Int32 // ServeCalls.max_attempts
	prompt       atomic.Bool  // its last claim of a call arrived within ClaimWait
	// workers.mu guards the remaining fields.
	slots   map[string]*slot // by task id; bounded by the open tasks of workspaces
	tasks   capacity         // its limit is MaxTasks
	calls   capacity         // its limit is ServeCalls.concurrency
	adopted bool             // slots include the tasks of the identity's earlier sessions
	backlog bool             // calls to its identity may be queued, and a new one must not overtake them
	left    bool
}

// capacity is how many slots of one kind count against a worker's limit. Calls
// and other tasks have separate capacities and queues.
type capacity struct {
	used, limit int
	lingering   int  // ServeCalls.lingering; the limit already excludes them
	declined    bool // the worker was too full for a task, so the next free slot serves its queues
}

func (w *Worker) capacity(calls bool) *capacity {
	if calls {
		return &w.calls
	}
	return &w.tasks
}

// slot is a task that a worker holds or is about to hold. The store is the
// authority; [Service.reconcile] repairs slots that differ from it.
type slot struct {
	id, workspace string
	rev           int64       // the last revision seen; 0: reserved, not yet stored
	stamp         uint64      // workers.clock when rev was set
	row           *store.Task // of a call: the last revision seen, without payload; read-only
	unstored      *unstored   // of a call that is delivered but not yet stored
	sent          time.Time   // when the worker got the call's assignment
	quiet         quiet
	call          bool // the task is a call
	reporting     bool // the worker is ending its turn, so the response replaces TurnEnded
	counts        bool // against the worker's limit
	busy          bool // a goroutine is assigning or adopting the task
	announced     bool // the session got the assignment, or needs none
}

// workers indexes this gateway's workers. Only the locks of the chores and of a session's
// mailbox are taken below its lock.
type workers struct {
	mu       sync.Mutex
	by       map[string]*Worker              // by identity, until Leave
	sessions map[string]*Worker              // by session, until their tasks are released
	pools    map[string]map[*Worker]struct{} // by implementation
	holders  map[string]*Worker              // by task id, for stored slots
	fresh    []*Worker                       // waiting for adoptNew; at most one for each session
	clock    uint64                          // counts confirmations of slots; see compare
}

func (ws *workers) init() {
	ws.by, ws.sessions, ws.holders = map[string]*Worker{}, map[string]*Worker{}, map[string]*Worker{}
	ws.pools = map[string]map[*Worker]struct{}{}
}

// Join registers a worker. Its session must be ready to take frames.
func (s *Service) Join(w *Worker) {
	w.s, w.slots, w.tasks.limit = s, map[string]*slot{}, w.MaxTasks
	s.workers.mu.Lock()
	s.workers.by[w.Identity], s.workers.sessions[w.Session] = w, w
	if w.Implementation != "" {
		pool := s.workers.pools[w.Implementation]
		if pool == nil {
			pool = map[*Worker]struct{}{}
			s.workers.pools[w.Implementation] = pool
		}
		pool[w] = struct{}{}
	}
	s.workers.fresh = append(s.workers.fresh, w)
	s.workers.mu.Unlock()
	s.chores.add(chore{kind: choreAdopt})
}

// Leave stops the assignment of tasks to the worker. It does not block.
// [Worker.Release] must follow.
func (w *Worker) Leave() {
	if w == nil || w.s == nil {
		return
	}
	ws := &w.s.workers
	ws.mu.Lock()
	defer ws.mu.Unlock()
	w.left = true
	if ws.by[w.Identity] == w {
		delete(ws.by, w.Identity)
	}
	if pool := ws.pools[w.Implementation]; pool != nil {
		delete(pool, w)
		if len(pool) == 0 {
			delete(ws.pools, w.Implementation)
		}
	}
}

// releaseTimeout bounds how long a clean close waits for the store.
const releaseTimeout = 2 * time.Second

// Release takes the tasks from a worker whose session has ended. After a clean
// close it waits for the store, so that the client's next step sees the result.
func (w *Worker) Release(clean bool) {
	if w == nil || w.s == nil {
		return
	}
	s := w.s
	s.workers.mu.Lock()
	delete(s.workers.sessions, w.Session)
	ids := slices.Sorted(maps.Keys(w.slots))
	for _, x := range w.slots {
		s.workers.remove(w, x)
	}
	s.workers.mu.Unlock()
	if !clean {
		for _, id := range ids {
			s.chores.add(chore{kind: choreRelease, id: id, worker: w})
		}
		return
	}
	ctx, cancel := context.WithTimeout(s.ctx, releaseTimeout)
	defer cancel()
	for i := 0; i < len(ids) && ctx.Err() == nil; i++ {
		s.release(ctx, ids[i], w.Session, true)
	}
}

// find returns the local worker of an identity, or nil.
func (ws *workers) find(identity string) *Worker {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	return ws.by[identity]
}

// bestOfPool returns the local worker of a pool that has room and the lowest rank, or nil.
// present reports whether the pool has any local worker, with room or not.
func (ws *workers) bestOfPool(pool store.Pool, calls bool, missed []string) (best *Worker, rank int, present bool) {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	for c := range ws.pools[pool.Implementation] {
		if !acl.CoversWorkspace(&c.Principal, pool.Workspace) {
			continue
		}
		if present = true; c.declines(store.TaskPool, calls) || slices.Contains(missed, c.Identity) {
			continue
		}
		if r := c.rank(calls); best == nil || r < rank || r == rank && c.Identity < best.Identity {
			best, rank = c, r
		}
	}
	return best, rank, present
}

// rank orders the workers of a pool by load. At equal load a non-unique task comes first,
// because it exists only to take pool work. The caller holds workers.mu.
func (w *Worker) rank(calls bool) int {
	c := w.capacity(calls)
	rank := (c.used + c.lingering) * 4
	switch w.Principal.Kind {
	case acl.Task:
	case acl.Service:
		rank++
	case acl.UniqueTask:
		rank += 2
	default:
		rank += 3
	}
	return rank
}

// room returns how many further tasks of a mode the worker takes. The caller holds workers.mu.
func (w *Worker) room(mode store.TaskMode, calls bool) int {
	c := w.capacity(calls)
	switch {
	case calls || c.limit > 0:
		return c.limit - c.used
	case mode == store.TaskPool:
		return maxPooled - c.used
	}
	return maxTargeted - c.used
}

// declines reports whether the worker has no room for a task that may be queued. It records
// that, so that the next free slot serves the queues. The caller holds workers.mu.
func (w *Worker) declines(mode store.TaskMode, calls bool) bool {
	if w.room(mode, calls) > 0 {
		return false
	}
	w.capacity(calls).declined = true
	w.backlog = w.backlog || calls && mode == store.TaskTargeted
	return true
}

// adopted reports whether a worker's slots are complete.
func (ws *workers) adopted(w *Worker) bool {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	return w.adopted
}

// wanted returns how many tasks to read from the queue of a worker's identity, or 0 if the
// worker is full. It includes those being assigned, and one more to find the end of the queue.
func (ws *workers) wanted(w *Worker, calls bool) int {
	ws.mu.Lock()
	defer ws.mu.Unlock()
	if w.declines(store.TaskTargeted, calls) {
		return 0
	}
	n := w.room(store.TaskTargeted, calls) + 1
	for _, x := range w.slots {
		if x.rev == 0 && x.call == calls {
			n++
		}
	}
	return min(n, assignPage)
}
