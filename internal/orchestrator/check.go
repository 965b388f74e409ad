package orchestrator

import (
	"container/heap"
	"container/list"
	"sync"
	"time"
)

const (
	// maxChecks bounds the pending checks. Further ones are dropped, and a sweep makes up for
	// them. Those below priorityLive are dropped from maxLesserChecks on.
	maxChecks       = 1 << 16
	maxLesserChecks = maxChecks * 3 / 4
	// checkBatch is the number of checks in one round.
	checkBatch = 256
	// parallelism is the number of checks that run concurrently, apart from those that wait for a shared commit.
	parallelism = 8
)

// check is a pending decision on whether to launch an identity.
type check struct {
	identity string
	// sender is that of the message that triggered the check. It is empty if the check is only
	// for an old backlog.
	sender string
	// fresh means that a message has just been stored and cannot have been consumed, so the
	// check needs no backlog lookup.
	fresh      bool
	due, again time.Time // again is the time of a second check, or zero
	tries      int
	index      int  // index in the heap; -1 while the check runs
	renewed    bool // the check was requested again while it ran
	// priority is that of the sender's hosted launch.
	priority int32
	// line is the budget in whose line the check has a place, or nil. deferred means that it has deferred the latest run.
	line     *budget
	place    *list.Element
	deferred bool
}

// checkQueue holds at most one check per identity, ordered by due time. Requests for the same
// identity are merged.
type checkQueue struct {
	mu       sync.Mutex
	wake     chan struct{}
	by       map[string]*check
	heap     checkHeap
	lines    map[budget]*list.List // of *check
	overflow bool                  // a check was dropped
}

func (l *checkQueue) init() {
	l.wake, l.by, l.lines = make(chan struct{}, 1), map[string]*check{}, map[budget]*list.List{}
}

// add requests a check at due, and a second one at again unless that is zero. It returns false
// if the queue is full.
func (l *checkQueue) add(identity, sender string, due, again time.Time) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.merge(check{identity: identity, sender: sender, fresh: sender != "", due: due, again: again})
}

// addHosted is add for the work of a hosted agent. It ends the delay of a pending check if that was for another sender,
// whose budget may have deferred it. It lowers the priority only of such a delayed check.
func (l *checkQueue) addHosted(r check) {
	l.mu.Lock()
	defer l.mu.Unlock()
	k := l.by[r.identity]
	if k != nil && r.sender != "" && r.sender != k.sender && (k.sender == "" || k.tries > 0 || r.priority >= k.priority) {
		k.sender, k.priority, k.tries = r.sender, r.priority, 0
	}
	l.merge(r)
}

// merge adds a requested check, or merges it into the pending one. The caller holds l.mu.
func (l *checkQueue) merge(r check) bool {
	k := l.by[r.identity]
	switch {
	case k == nil && (len(l.by) >= maxChecks || len(l.by) >= maxLesserChecks && r.priority < priorityLive):
		l.overflow = true
		return false
	case k == nil:
		k = new(r)
		l.by[r.identity] = k
		heap.Push(&l.heap, k)
	default:
		if k.sender == "" && r.sender != "" {
			// The first new message ends the backoff or cooldown of an old backlog.
			k.sender, k.tries = r.sender, 0
		}
		k.fresh = k.fresh || r.fresh
		if !r.again.IsZero() {
			k.tries, k.fresh = 0, false // a session has ended, and may have consumed the backlog
		}
		if r.again.After(k.again) {
			k.again = r.again
		}
		switch {
		case k.index < 0:
			k.renewed = true
		case r.due.Before(k.due) && k.tries == 0:
			k.due = r.due
			heap.Fix(&l.heap, k.index)
		}
	}
	signal(l.wake)
	return true
}

// take returns copies of the due checks, and the time until the next one is due. The originals
// stay in the map until done, so that add can merge requests into them.
func (l *checkQueue) take(now time.Time) (due []check, after time.Duration) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for len(l.heap) > 0 && len(due) < checkBatch {
		if after = l.heap[0].due.Sub(now); after > 0 {
			return due, after
		}
		k := heap.Pop(&l.heap).(*check)
		k.deferred = false
		due = append(due, *k)
		k.fresh = false // the message may be consumed before a retry
	}
	if len(l.heap) == 0 {
		after = time.Hour
	}
	return due, after
}

// done ends a check that take returned. It requeues the check if it was requested again
// meanwhile, if later is positive, or if a second check is pending.
func (l *checkQueue) done(identity string, now time.Time, later time.Duration) {
	l.mu.Lock()
	defer l.mu.Unlock()
	k := l.by[identity]
	if !k.deferred {
		l.leaveLine(k, now)
	} else if k.place.Prev() != nil && !k.renewed {
		later = parkedFor
	}
	switch {
	case k.renewed:
		// A new request must not wait for a long backoff or cooldown.
		k.tries, k.due = 0, now.Add(min(later, firstRetry))
	case later > 0:
		k.tries++
		k.due = now.Add(later)
	case !k.again.IsZero():
		k.tries, k.due, k.again, k.sender = 0, k.again, time.Time{}, ""
	default:
		delete(l.by, k.identity)
		return
	}
	k.renewed = false
	heap.Push(&l.heap, k)
}

// overflowed reports, once, that checks were dropped. It waits until the queue is half empty,
// so that the sweep has room.
func (l *checkQueue) overflowed() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	if !l.overflow || len(l.by) > maxChecks/2 {
		return false
	}
	l.overflow = false
	return true
}

// hasRoom reports whether the queue is less than half full.
func (l *checkQueue) hasRoom() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return len(l.by) < maxChecks/2
}

// checkHeap implements [heap.Interface], with the earliest due time first.
type checkHeap []*check

func (h checkHeap) Len() int           { return len(h) }
func (h checkHeap) Less(i, j int) bool { return h[i].due.Before(h[j].due) }

func (h checkHeap) Swap(i, j int) {
	h[i], h[j] = h[j], h[i]
	h[i].index, h[j].index = i, j
}

func (h *checkHeap) Push(x any) {
	k := x.(*check)
	k.index = len(*h)
	*h = append(*h, k)
}

func (h *checkHeap) Pop() any {
	old := *h
	k := old[len(old)-1]
	old[len(old)-1] = nil
	*h = old[:len(old)-1]
	k.index = -1
	return k
}
