package router

import (
	"cmp"
	"slices"
	"sort"
	"sync"
	"time"
)

// pickQueue has the followers that wait for a partition's picker, each once. Its lock is a leaf.
type pickQueue struct {
	mu      sync.Mutex
	waiting []pick // by offset
	order   uint64
	wake    chan struct{} // capacity 1; nil unless the picker runs
	// The number of time slices so far, and the end of the current one.
	turns    int
	turnEnds time.Time
}

// pick is a follower that waits for an entry.
type pick struct {
	follower
	offset uint64
	order  uint64 // of arrival
}

// search returns the index of the first follower at or after an offset. The lock is held.
func (q *pickQueue) search(offset uint64) int {
	return sort.Search(len(q.waiting), func(i int) bool { return q.waiting[i].offset >= offset })
}

// add queues a follower, and reports whether the caller must start the picker.
func (q *pickQueue) add(f follower, offset uint64) (start bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.order++
	q.waiting = slices.Insert(q.waiting, q.search(offset+1), pick{f, offset, q.order})
	if q.wake == nil {
		q.wake = make(chan struct{}, 1)
		return true
	}
	select {
	case q.wake <- struct{}{}:
	default:
	}
	return false
}

func (q *pickQueue) remove(f follower) {
	q.mu.Lock()
	defer q.mu.Unlock()
	q.waiting = slices.DeleteFunc(q.waiting, func(w pick) bool { return w.follower == f })
}

// take removes the followers that wait for the offsets from first up to, but not including, end.
func (q *pickQueue) take(first, end uint64) []pick {
	q.mu.Lock()
	defer q.mu.Unlock()
	from, to := q.search(first), q.search(end)
	taken := slices.Clone(q.waiting[from:to])
	q.waiting = slices.Delete(q.waiting, from, to)
	return taken
}

// next returns the first wanted offset at or after from, or else the lowest. If no follower waits, it returns
// a channel that signals the next one.
//
// Time slices begin in turn at the lowest offset, so that late followers catch up with the others and share
// their reads, and at the follower that has waited longest, so that none starves.
func (q *pickQueue) next(from uint64, now time.Time) (offset uint64, empty <-chan struct{}) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if len(q.waiting) == 0 {
		return 0, q.wake
	}
	if now.After(q.turnEnds) {
		q.turns++
		from, q.turnEnds = 0, now.Add(passSlice)
		if q.turns%2 == 0 {
			from = slices.MinFunc(q.waiting, func(a, b pick) int { return cmp.Compare(a.order, b.order) }).offset
		}
	}
	return q.waiting[q.search(from)%len(q.waiting)].offset, nil
}

// lowestOrStop returns the lowest wanted offset. If there is none, the picker must end.
func (q *pickQueue) lowestOrStop() (offset uint64, ok bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if len(q.waiting) == 0 {
		q.waiting, q.wake = nil, nil
		return 0, false
	}
	return q.waiting[0].offset, true
}

// nthAfter returns the nth different wanted offset after another, if there are that many.
func (q *pickQueue) nthAfter(offset uint64, n int) (uint64, bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	for range n {
		i := q.search(offset + 1)
		if i == len(q.waiting) {
			return 0, false
		}
		offset = q.waiting[i].offset
	}
	return offset, true
}
