package orchestrator

import (
	"container/heap"
	"container/list"
	"time"
)

// A budget can defer thousands of checks, which must not all run whenever it has room for one launch. So they stand in
// a line. The first one runs when the budget has room, and the others are parked. Each check that leaves the line wakes
// two more, so the line moves as fast as the budget allows.

const (
	wakesPerLeaver = 2
	// parkedFor is when a parked check runs without being woken. Its work may be gone by then.
	parkedFor = 5 * time.Minute
)

// deferBy puts a running check into the line of a budget, unless it stands there already. [checkQueue.done] follows.
func (l *checkQueue) deferBy(identity string, b budget, now time.Time) {
	l.mu.Lock()
	defer l.mu.Unlock()
	k := l.by[identity]
	k.deferred = true
	if k.line != nil && *k.line == b {
		return
	}
	l.leaveLine(k, now)
	if l.lines[b] == nil {
		l.lines[b] = list.New()
	}
	k.line, k.place = &b, l.lines[b].PushBack(k)
}

// leaveLine does nothing if the check stands in no line. The caller holds l.mu.
func (l *checkQueue) leaveLine(k *check, now time.Time) {
	if k.line == nil {
		return
	}
	line := l.lines[*k.line]
	line.Remove(k.place)
	if line.Len() == 0 {
		delete(l.lines, *k.line)
	}
	k.line, k.place = nil, nil
	for place, woken := line.Front(), 0; place != nil && woken < wakesPerLeaver; place = place.Next() {
		if next := place.Value.(*check); next.index >= 0 && now.Before(next.due) {
			next.due = now
			heap.Fix(&l.heap, next.index)
			woken++
		}
	}
}
