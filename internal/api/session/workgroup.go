package session

import (
	"context"
	"slices"
	"sync"

	"github.com/aether-gateway/gateway/internal/base/permit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/writer"
)

// A worker's adjacent operations on different tasks run at once, so that they share a commit. They respond in
// request order, so the worker starts its tasks in the order of its claims. Any other job waits for the whole group.
//
// Adjacent creations of tasks form a group too. Each begins only when the one before it has joined a commit, which
// keeps their tasks in order; see [writer.Place].
//
// Adjacent writes of different keys form a group, and so do cancellations of different tasks. They take effect in any order.

// jobKind says with which other jobs a job may run at once.
type jobKind uint8

const (
	runsAlone   jobKind = iota
	movesTask           // the subject is the task's id
	cancelsTask         // the subject is the task's id
	createsTask         // the subject is the idempotency key, or empty
	writesKey           // the subject is the key's name
)

// maxGroup bounds the jobs of a session that run at once, and maxJobBytes their size. Further ones stay queued.
const maxGroup = writer.MaxSequence

// groupMember is a job that has begun, and has not responded yet.
type groupMember struct {
	job
	done chan struct{}
}

// createsNext reports whether the oldest job is a creation.
func (w *work) createsNext() bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	return len(w.waiting) > 0 && w.waiting[0].kind == createsTask
}

// nextBeside returns the oldest job if it may join a group.
func (w *work) nextBeside(group []groupMember) (j job, ok bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if len(w.waiting) == 0 || len(group) >= maxGroup {
		return job{}, false
	}
	next := &w.waiting[0]
	size := next.size
	for _, m := range group {
		size += m.size
	}
	sameSubject := next.subject != "" && slices.ContainsFunc(group, func(m groupMember) bool { return m.subject == next.subject })
	if next.kind != group[0].kind || sameSubject || size > maxJobBytes {
		return job{}, false
	}
	return w.pop(), true
}

// jobGroup is the state of [Session.runGroup].
type jobGroup struct {
	members  []groupMember
	share    *permit.Pool
	sequence store.Sequence
	// joining is closed when the newest member lets the next one begin. It is nil once the group has seen that.
	joining chan struct{}
}

// runGroup runs a job and those that join it, until all have responded.
func (s *Session) runGroup(ctx context.Context, first job) {
	g := &jobGroup{share: permit.NewPool(s.m.o.Shares.Session())} // leaves permits for the other sessions
	for s.beginMember(ctx, g, first); len(g.members) > 0; {
		for g.joining == nil && !g.sequence.Interrupted() && s.box.Unread() <= maxUnread {
			j, ok := s.work.nextBeside(g.members)
			if !ok {
				break
			}
			s.beginMember(ctx, g, j)
		}
		select {
		case <-g.members[0].done:
			g.members[0].respond()
			g.members = slices.Delete(g.members, 0, 1)
		case <-g.joining:
			g.joining = nil
		case <-s.work.added:
		}
	}
}

// beginMember runs a job as the newest member of a group.
func (s *Session) beginMember(ctx context.Context, g *jobGroup, j job) {
	done, finish := make(chan struct{}), func() {}
	if j.kind == createsTask {
		joining := make(chan struct{})
		place := &writer.Place{Sequence: &g.sequence, Joined: sync.OnceFunc(func() { close(joining) })}
		if n := len(g.members); n > 0 {
			place.Earlier = g.members[n-1].done
		}
		g.joining, ctx = joining, writer.WithPlace(ctx, place)
		finish = func() {
			if place.Earlier != nil {
				<-place.Earlier // so that done stands for all earlier members
			}
			place.Joined()
		}
	}
	g.members = append(g.members, groupMember{j, done})
	s.m.spawn(func() {
		defer close(done)
		defer finish()
		s.guard(func() { s.runWhenAllowed(ctx, j, g.share) })
	})
}
