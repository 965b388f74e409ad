package orchestrator

import (
	"container/heap"
	"sync"
	"time"
)

const (
	// maxChecks bounds the pending checks. Further ones are dropped, and a sweep makes up for
	// them.
	maxChecks = 1 << 16
	// checkBatch is the number of checks in one round.
	checkBatch = 256
	// parallelism is the number of checks that run concurrently.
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
}

// checkQueue holds at most one check per identity, ordered by due time. Requests for the same
// identity are merged.
type checkQueue struct {
	mu       sync.Mutex
	wake     chan struct{}
	by       map[string]*check
	heap     checkHeap
	overflow bool // a check was dropped
}

func (l *checkQueue) init() {
	l.wake, l.by = make(chan struct{}, 1), map[string]*check{}
}

// add requests a check at due, and a second one at again unless that is zero. It returns false
// if the queue is full.
func (l *checkQueue) add(identity, sender string, due, again time.Time) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	k := l.by[identity]
	switch {
	case k == nil && len(l.by) >= maxChecks:
		l.overflow = true
		return false
	case k == nil:
		k = &check{identity: identity, sender: sender, fresh: sender != "", due: due, again: again}
		l.by[identity] = k
		heap.Push(&l.heap, k)
	default:
		if k.sender == "" && sender != "" {
			// The first new message ends the backoff or cooldown of an old backlog.
			k.sender, k.tries = sender, 0
		}
		if sender != "" {
			k.fresh = true
		}
		if !again.IsZero() {
			k.tries, k.fresh = 0, false // a session has ended, and may have consumed the backlog
		}
		if again.After(k.again) {
			k.again = again
		}
		switch {
		case k.index < 0:
			k.renewed = true
		case due.Before(k.due) && k.tries == 0:
			k.due = due
			heap.Fix(&l.heap, k.index)
		}
	}
	signal(l.wake)
	return true
}

// changeSender ends the delay of a pending check if it was for another sender, whose budget may have deferred it.
// The caller then calls add.
func (l *checkQueue) changeSender(identity, sender string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if k := l.by[identity]; k != nil && sender != "" && sender != k.sender {
		k.sender, k.tries = sender, 0
	}
}

// take returns copies of the due checks, and the time until the next one is due. The originals
// stay in the map until done, so that add can merge requests into them.
func (l *checkQueue) take(now time.Time) (list []check, after time.Duration) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for len(l.heap) > 0 && len(list) < checkBatch {
		if after = l.heap[0].due.Sub(now); after > 0 {
			return list, after
		}
		k := heap.Pop(&l.heap).(*check)
		list = append(list, *k)
		k.fresh = false // the message may be consumed before a retry
	}
	if len(l.heap) == 0 {
		after = time.Hour
	}
	return list, after
}

// done ends a check that take returned. It requeues the check if it was requested again
// meanwhile, if later is positive, or if a second check is pending.
func (l *checkQueue) done(identity string, now time.Time, later time.Duration) {
	l.mu.Lock()
	defer l.mu.Unlock()
	k := l.by[identity]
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
