package orchestrator

import (
	"container/heap"
	"container/list"
	"time"
)

// A budget can defer thousands of checks, which must not all run whenever it has room for one launch. So they stand in
// a line. One of them runs when the budget has room, and the others are parked. Each check that leaves the line wakes
// the next two, so the line moves as fast as the budget allows.

const (
	wakesPerLeaver = 2
	// parkedFor is when a parked check runs without being woken. Its work may be gone by then.
	parkedFor = 5 * time.Minute
)

// line has the checks that one budget has deferred. It exists while one of them is not parked.
type line struct {
	budget budget
	parked list.List // of *check
	awake  int
}

// placeInLine is the part of a check that concerns lines. The queue's lock guards it.
type placeInLine struct {
	line       *line         // nil if it is in none
	place      *list.Element // nil unless it is parked
	deferredBy *budget       // nil unless its current run has been deferred
}

// deferBy records that a budget has deferred a running check. [checkQueue.done] follows.
func (l *checkQueue) deferBy(identity string, b budget) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.by[identity].deferredBy = &b
}

// updateLine moves a check that has run into the line of the budget that has deferred it, or out of its line. It
// reports whether it has parked the check. The caller holds l.mu.
func (l *checkQueue) updateLine(k *check, now time.Time) (parked bool) {
	b := k.deferredBy
	k.deferredBy = nil
	if k.line != nil && (b == nil || *b != k.line.budget) {
		l.leaveLine(k, now)
	}
	if b == nil {
		return false
	}
	isNew := k.line == nil
	if isNew {
		if l.lines[*b] == nil {
			l.lines[*b] = &line{budget: *b}
		}
		k.line = l.lines[*b]
		k.line.awake++
	}
	if k.line.awake == 1 || k.renewed {
		return false
	}
	k.line.awake--
	if isNew {
		k.place = k.line.parked.PushBack(k)
	} else {
		k.place = k.line.parked.PushFront(k)
	}
	return true
}

func (l *checkQueue) leaveLine(k *check, now time.Time) {
	former := k.line
	k.line = nil
	former.awake--
	for range min(wakesPerLeaver, former.parked.Len()) {
		next := former.parked.Front().Value.(*check)
		next.unpark()
		if now.Before(next.due) {
			next.due = now
			heap.Fix(&l.heap, next.index)
		}
	}
	if former.awake == 0 {
		delete(l.lines, former.budget)
	}
}

// unpark does nothing unless the check is parked.
func (p *placeInLine) unpark() {
	if p.place != nil {
		p.line.parked.Remove(p.place)
		p.line.awake++
		p.place = nil
	}
}
