package session

import (
	"context"
	"slices"

	"github.com/aether-gateway/gateway/internal/base/permit"
)

// A worker's adjacent operations on different tasks run at once, so that they share a commit. They respond in
// request order, so the worker starts its tasks in the order of its claims. Any other job waits for the whole group.

// maxGroup bounds the jobs of a session that run at once, and maxJobBytes their size. Further ones stay queued.
const maxGroup = 64

// groupMember is a job that has begun, and has not responded yet.
type groupMember struct {
	job
	done chan struct{}
}

// nextBeside returns the oldest job if it may join a group.
func (w *work) nextBeside(group []groupMember) (j job, ok bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if len(w.waiting) == 0 || len(group) >= maxGroup {
		return job{}, false
	}
	task, size := w.waiting[0].task, w.waiting[0].size
	for _, m := range group {
		size += m.size
	}
	if task == "" || size > maxJobBytes || slices.ContainsFunc(group, func(m groupMember) bool { return m.task == task }) {
		return job{}, false
	}
	return w.pop(), true
}

// runGroup runs a job and those that join it, until all have responded.
func (s *Session) runGroup(ctx context.Context, first job) {
	share := permit.NewPool(s.m.o.Shares.Session()) // leaves permits for the other sessions
	begin := func(j job) groupMember {
		done := make(chan struct{})
		s.m.spawn(func() {
			defer close(done)
			s.guard(func() { s.runWhenAllowed(ctx, j, share) })
		})
		return groupMember{j, done}
	}
	for group := []groupMember{begin(first)}; len(group) > 0; {
		for s.box.Unread() <= maxUnread {
			j, ok := s.work.nextBeside(group)
			if !ok {
				break
			}
			group = append(group, begin(j))
		}
		select {
		case <-group[0].done:
			group[0].respond()
			group = slices.Delete(group, 0, 1)
		case <-s.work.added:
		}
	}
}
