package router

import (
	"context"
	"maps"
	"slices"
	"sync"

	"github.com/aether-gateway/gateway/internal/store"
)

// lateCommits holds the final positions that ended sessions could not commit, by identity. The store
// ignores one if the identity's next session has begun (delivery rule C1).
type lateCommits struct {
	mu         sync.Mutex // a leaf
	byIdentity map[string][]store.Commit
}

func (l *lateCommits) keep(identity string, commits []store.Commit) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.byIdentity == nil {
		l.byIdentity = map[string][]store.Commit{}
	}
	l.byIdentity[identity] = commits
}

func (l *lateCommits) has(identity string) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return len(l.byIdentity[identity]) > 0
}

// commitLate tries again to commit the positions of ended sessions. After a failure it keeps them.
func (r *Router) commitLate(ctx context.Context) error {
	l := &r.late
	l.mu.Lock()
	tried := maps.Clone(l.byIdentity)
	l.mu.Unlock()
	if len(tried) == 0 {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, commitTimeout)
	defer cancel()
	if err := r.store.Commit(ctx, slices.Concat(slices.Collect(maps.Values(tried))...)); err != nil {
		return err
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	maps.DeleteFunc(l.byIdentity, func(identity string, commits []store.Commit) bool { return slices.Equal(commits, tried[identity]) })
	return nil
}
