package grants

import (
	"context"
	"errors"
	"sync/atomic"

	"github.com/aether-gateway/gateway/internal/store"
)

var errDown = errors.New("store is down")

type inner interface{ store.Grants }

// failingStore fails the methods below while down is set.
type failingStore struct {
	inner
	down atomic.Bool
}

func (s *failingStore) AddGrants(ctx context.Context, list []store.Grant, limit int) error {
	if s.down.Load() {
		return errDown
	}
	return s.inner.AddGrants(ctx, list, limit)
}

func (s *failingStore) Grant(ctx context.Context, id string) (g store.Grant, ok bool, err error) {
	if s.down.Load() {
		return g, false, errDown
	}
	return s.inner.Grant(ctx, id)
}

func (s *failingStore) Grants(ctx context.Context, f store.GrantFilter, offset, limit int) ([]store.Grant, int, error) {
	if s.down.Load() {
		return nil, 0, errDown
	}
	return s.inner.Grants(ctx, f, offset, limit)
}

func (s *failingStore) GrantChanges(ctx context.Context, after store.Cursor, limit int) ([]store.Grant, store.Cursor, error) {
	if s.down.Load() {
		return nil, after, errDown
	}
	return s.inner.GrantChanges(ctx, after, limit)
}
