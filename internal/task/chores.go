package task

import (
	"context"
	"sync"

	"github.com/aether-gateway/gateway/internal/store"
)

// choreKind is a kind of background job.
type choreKind uint8

const (
	chorePool       choreKind = iota + 1 // assign the queued tasks of a pool
	choreTarget                          // assign the queued tasks of an identity
	choreLaunches                        // assign the queued launches
	choreSelf                            // return a task to its creator
	choreWake                            // cancel the children of an ended task, and check its dependents
	choreEnded                           // look up which ended tasks have dependents
	choreCheck                           // check whether a task's dependencies have ended
	choreFailQueued                      // fail the queued tasks of an identity whose launch failed
	choreAdopt                           // give new sessions the tasks of their identities
	choreRelease                         // release a task of an ended session
	choreGrant                           // transfer or revoke a task's grant
	choreTurn                            // check whether a worker's turn of a call has ended
	choreArrange                         // admit the blocked calls of a thread
	choreUsed                            // record a reply as a use of its conversation
	choreDefault                         // store a worker's when_busy
	choreBorrow                          // find a free or a borrowed slot for a linked call
	choreLend                            // lend a slot that was returned
	choreParent                          // check whether the parent of a new child has ended
	choreDeadlines                       // fail the calls whose deadline has passed
)

// exclusive reports whether only one chore of the kind runs at a time. Concurrent ones would repeat
// each other's reads.
func (k choreKind) exclusive() bool {
	return k == choreLaunches || k == choreEnded || k == choreDeadlines
}

// chore is one background job. Equal chores that are queued together run once.
type chore struct {
	kind   choreKind
	id     string
	pool   store.Pool
	worker *Worker
	why    string
	calls  bool // for chorePool and choreTarget: the queue of calls, not that of other tasks
	turn   int64
	// cancelled is that of the [sessionEnd] of a release.
	cancelled bool
}

const (
	// maxChores bounds the queue. Further chores are dropped and left to the next sweep.
	maxChores = 100_000
	// maxRunningChores is below the size of the store's connection pool, so that requests still
	// get a connection.
	maxRunningChores = 3
)

// chores is a FIFO queue of background jobs. Its goroutines exist only while it has work.
type chores struct {
	s *Service

	mu     sync.Mutex
	queue  []chore // at most maxChores
	queued map[chore]struct{}
	// again has a key for each exclusive kind that is running. Its value is true if the kind was
	// added meanwhile.
	again   map[choreKind]bool
	running int
	closed  bool
	wg      sync.WaitGroup
}

func (c *chores) init(s *Service) {
	c.s, c.queued, c.again = s, map[chore]struct{}{}, map[choreKind]bool{}
}

// add queues a chore. It does not block.
func (c *chores) add(x chore) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if _, waits := c.queued[x]; waits || c.closed {
		return
	}
	if _, runs := c.again[x.kind]; runs {
		c.again[x.kind] = true
		return
	}
	if len(c.queue) >= maxChores {
		c.s.stats.Dropped.Add(1)
		return
	}
	c.queued[x] = struct{}{}
	c.queue = append(c.queue, x)
	if c.running < maxRunningChores {
		c.running++
		c.wg.Go(c.work)
	}
}

// addForBothQueues adds a chorePool or choreTarget for calls and for other tasks.
func (c *chores) addForBothQueues(x chore) {
	c.add(x)
	x.calls = true
	c.add(x)
}

func (c *chores) next() (chore, bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if len(c.queue) == 0 || c.closed {
		c.running--
		c.queue = nil
		return chore{}, false
	}
	x := c.queue[0]
	c.queue[0] = chore{}
	c.queue = c.queue[1:]
	delete(c.queued, x)
	if x.kind.exclusive() {
		c.again[x.kind] = false
	}
	return x, true
}

func (c *chores) work() {
	for {
		x, ok := c.next()
		if !ok {
			return
		}
		ctx, cancel := context.WithTimeout(c.s.ctx, storeTimeout)
		c.s.runChore(ctx, x)
		cancel()
		if x.kind.exclusive() && c.endExclusive(x.kind) {
			c.add(x)
		}
	}
}

// endExclusive reports whether a chore was added again while it ran.
func (c *chores) endExclusive(kind choreKind) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	again := c.again[kind]
	delete(c.again, kind)
	return again
}

func (c *chores) close() {
	c.mu.Lock()
	c.closed = true
	c.mu.Unlock()
	c.wg.Wait()
}

func (s *Service) runChore(ctx context.Context, x chore) {
	switch x.kind {
	case chorePool:
		s.servePool(ctx, x.pool, x.calls)
	case choreTarget:
		s.serveTarget(ctx, x.id, x.calls)
	case choreLaunches:
		s.serveLaunches(ctx)
	case choreSelf:
		s.assignToCreator(ctx, x.id)
	case choreWake:
		s.logFailure("cancelling the children of a call failed", s.cancelChildren(ctx, x.id))
		s.wakeWaiters(ctx, x.id)
	case choreBorrow:
		s.logFailure("finding a slot for a call failed", s.findSlot(ctx, x.id))
	case choreLend:
		s.lendAgain(ctx, x.worker, x.id)
	case choreParent:
		s.logFailure("checking the parent of a call failed", s.checkParent(ctx, x.id))
	case choreDeadlines:
		s.logFailure("failing overdue calls failed", s.sweepDeadlines(ctx))
	case choreEnded:
		s.findAwaited(ctx)
	case choreCheck:
		s.checkWait(ctx, x.id)
	case choreFailQueued:
		s.failQueued(ctx, x.id, x.why)
	case choreAdopt:
		s.adoptNew(ctx)
	case choreGrant:
		s.syncGrant(ctx, x.id)
	case choreArrange:
		s.logFailure("admitting the calls of a conversation failed", s.arrange(ctx, x.thread()))
	case choreUsed:
		s.logFailure("recording the use of a conversation failed", s.o.Store.TouchConversation(ctx, x.thread().ConversationKey))
	case choreDefault:
		x.worker.StoreDefault(ctx)
	case choreTurn:
		s.checkTurn(ctx, x.worker, x.id, x.turn)
	case choreRelease:
		s.release(ctx, x.id, sessionEnd{session: x.worker.Session, cancelled: x.cancelled})
	}
}
