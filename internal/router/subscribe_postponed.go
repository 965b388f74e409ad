package router

import (
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// A message that only a user's grace has admitted waits until she is a member again (delivery rule S11). Usually she is
// one by the time that her window connects. If it connects with a token for another workspace, the message becomes a
// retry without a failure. The position can then pass it, and it keeps its copy and its quota as any retry does.

// membershipPoll is how often an inbox with such messages checks its user's memberships.
const membershipPoll = time.Second

// postponed holds the retries of an inbox that wait for a membership.
type postponed struct {
	count atomic.Int32 // of awaited

	mu sync.Mutex // a leaf
	// awaited has the workspaces of each, by position. A poll is scheduled unless it is empty.
	awaited map[uint64][]string
}

// withholds implements [delivery.Inbox].Withholds.
func (r *Router) withholds(v *envelope.View) bool { return r.Members().Withholds(v) }

// mustWait reports whether a retry waits for a membership. One that is void or expired is done instead.
func (in *inbox) mustWait(v *envelope.View) bool {
	return in.Withholds(v) && !v.Expired(in.Now()) && (in.Void == nil || !in.Void(v))
}

// isFull reports whether the inbox must take no new message, because too many wait for a retry or a membership.
func (in *inbox) isFull() bool {
	return in.retries.Full() || in.postponed.count.Load() >= retry.MaxPending
}

// postpone makes a message a retry that waits for a membership. The mailbox's lock may be held.
func (in *inbox) postpone(v *envelope.View, position uint64) {
	if row, found := in.retries.Get(position); !found {
		in.retries.Put(row, nil) // a commit that passes it stores it too (C10)
		in.saveRetries()
	}
	w := &in.postponed
	w.mu.Lock()
	first := len(w.awaited) == 0
	if first {
		w.awaited = map[uint64][]string{}
	}
	w.awaited[position] = v.AwaitedWorkspaces()
	w.count.Store(int32(len(w.awaited)))
	w.mu.Unlock()
	if first {
		in.sub.retryQueue.Add(membershipPoll, in.releasePostponed)
	}
}

// releasePostponed schedules the retries whose user is a member again. If some remain, it returns the delay after which
// to call it again.
func (in *inbox) releasePostponed() (again time.Duration) {
	window, _ := address.Parse(in.topic) // the session has connected with it
	current := in.p.r.Members().WorkspacesOf(window.UserID())
	var released []uint64
	w := &in.postponed
	w.mu.Lock()
	for position, awaited := range w.awaited {
		if slices.ContainsFunc(awaited, func(workspace string) bool { return slices.Contains(current, workspace) }) {
			released = append(released, position)
			delete(w.awaited, position)
		}
	}
	w.count.Store(int32(len(w.awaited)))
	if len(w.awaited) > 0 {
		again = membershipPoll
	}
	w.mu.Unlock()
	if len(released) > 0 {
		slices.Sort(released)
		in.scheduleRetries(0, released...)
		in.Mailbox().Recheck()
	}
	return again
}
