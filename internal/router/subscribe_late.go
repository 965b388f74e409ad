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
//
// It has one entry for each identity, and a session cannot begin to read an address without the store.
// So the sessions that were open when an outage began bound its size.
type lateCommits struct {
	mu         sync.Mutex // a leaf
	byIdentity map[string]*finalPositions
}

// finalPositions is what an ending session commits.
type finalPositions struct {
	identity string
	batch    []store.Commit // the positions that pass no retry
	rows     map[store.Commit]finalRetries
}

// finalRetries are the changes of retries that go with a position.
type finalRetries struct {
	put    []store.Retry // see [retry.Set.RowsFor]
	remove []uint64
}

func (l *lateCommits) keep(late *finalPositions) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.byIdentity == nil {
		l.byIdentity = map[string]*finalPositions{}
	}
	l.byIdentity[late.identity] = late
}

func (l *lateCommits) forget(late *finalPositions) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.byIdentity[late.identity] == late {
		delete(l.byIdentity, late.identity)
	}
}

func (l *lateCommits) list(identity string) []*finalPositions {
	l.mu.Lock()
	defer l.mu.Unlock()
	if identity == "" {
		return slices.Collect(maps.Values(l.byIdentity))
	}
	if late, found := l.byIdentity[identity]; found {
		return []*finalPositions{late}
	}
	return nil
}

// commitLate tries again to commit the positions of an identity's ended session, or those of all
// identities for "". It keeps the positions that it could not commit.
func (r *Router) commitLate(ctx context.Context, identity string) error {
	tried := r.late.list(identity)
	if len(tried) == 0 {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, commitTimeout)
	defer cancel()
	var batch []store.Commit
	for _, late := range tried {
		batch = append(batch, late.batch...)
	}
	if err := r.store.Commit(ctx, batch); err != nil {
		return err
	}
	for _, late := range tried {
		for commit, rows := range late.rows {
			above := func(stored int64) []store.Retry {
				return slices.DeleteFunc(slices.Clone(rows.put), func(row store.Retry) bool { return int64(row.Position) <= stored })
			}
			if err := r.store.CommitPast(ctx, commit, above, rows.remove...); err != nil {
				return err
			}
		}
		r.late.forget(late)
	}
	return nil
}
