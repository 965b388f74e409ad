package router

import (
	"context"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// commitAll commits positions about once a second. It has a goroutine of its
// own, so that a store that hangs delays positions only.
func (r *Router) commitAll(ctx context.Context) {
	tick := time.NewTicker(commitInterval)
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return
		case <-tick.C:
			r.commit(ctx)
		}
	}
}

// commitTimeout bounds one round of commits.
const commitTimeout = 5 * time.Second

func (r *Router) subscriptions() []*Subscription {
	r.mu.Lock()
	defer r.mu.Unlock()
	subs := make([]*Subscription, 0, len(r.subs))
	for s := range r.subs {
		subs = append(subs, s)
	}
	return subs
}

// commit stores the positions that moved, in one statement.
func (r *Router) commit(ctx context.Context) {
	subs := r.subscriptions()
	r.lowerPositions(ctx, subs...)
	var list []store.Commit
	for _, s := range subs {
		due := s.commits()
		list = append(list, due...)
		if len(due) > 0 || s.handedMore() {
			s.keepMark()
		}
	}
	ctx, cancel := context.WithTimeout(ctx, commitTimeout)
	defer cancel()
	if len(list) == 0 {
		return
	}
	if err := r.positions.Commit(ctx, list); err != nil {
		r.stats.CommitFailures.Add(1)
		r.log.Warn("committing positions failed; retrying with the next batch", "positions", len(list), "error", err)
		for _, s := range subs {
			s.uncommitted()
		}
		return
	}
	for _, s := range subs {
		s.committed()
	}
	r.stats.Commits.Add(uint64(len(list)))
}

func (s *Subscription) committed() {
	for _, in := range s.inboxes {
		in.Committed()
	}
}

// uncommitted makes all positions due again after a failed commit.
func (s *Subscription) uncommitted() {
	for _, in := range s.inboxes {
		in.Uncommitted()
	}
}
