package router

import (
	"maps"
	"slices"
	"sync"
)

// subscriptions are the sessions of this gateway. Its lock is a leaf.
type subscriptions struct {
	mu  sync.Mutex
	all map[*Subscription]struct{}
	// notified are those that asked for dead-letter notices, by identity.
	notified map[string]*Subscription
}

func (subs *subscriptions) add(s *Subscription) {
	subs.mu.Lock()
	defer subs.mu.Unlock()
	if subs.all == nil {
		subs.all, subs.notified = map[*Subscription]struct{}{}, map[string]*Subscription{}
	}
	subs.all[s] = struct{}{}
	if s.reads.DeadLetters {
		subs.notified[s.reads.Identity] = s
	}
}

func (subs *subscriptions) remove(s *Subscription) {
	subs.mu.Lock()
	defer subs.mu.Unlock()
	delete(subs.all, s)
	if subs.notified[s.reads.Identity] == s {
		delete(subs.notified, s.reads.Identity)
	}
}

func (subs *subscriptions) list() []*Subscription {
	subs.mu.Lock()
	defer subs.mu.Unlock()
	return slices.AppendSeq(make([]*Subscription, 0, len(subs.all)), maps.Keys(subs.all))
}

// notify queues a dead-letter notice for an identity, and reports whether it has a session here
// that asked for them.
func (subs *subscriptions) notify(identity string, frame []byte) bool {
	subs.mu.Lock()
	s := subs.notified[identity]
	subs.mu.Unlock()
	if s != nil && s.box.Unread() < maxUnreadNotices {
		s.box.Reply(frame)
	}
	return s != nil
}
