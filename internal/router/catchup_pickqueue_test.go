package router

import (
	"testing"
	"time"
)

func TestPickerStarvesNoFollower(t *testing.T) {
	t.Parallel()
	var q pickQueue
	now, long, others := time.Now(), new(eager), 2
	q.add(long, 100)
	offset, _ := q.next(0, now)
	q.add(new(eager), 1)
	q.add(new(eager), 1<<40)
	for range 40 { // four time slices
		for _, w := range q.take(offset, offset+1) {
			if w.follower == long {
				q.add(long, offset+100)
			} else {
				others--
			}
		}
		now = now.Add(passSlice / 10)
		offset, _ = q.next(offset+1, now)
	}
	if others != 0 {
		t.Errorf("%d followers still wait beside an endless backlog", others)
	}
}
