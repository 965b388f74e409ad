package task

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store"
)

// EraseTrees is [Service.eraseTrees].
func (s *Service) EraseTrees(ctx context.Context, ids ...string) error {
	return s.eraseTrees(ctx, ids, eraseCleanups)
}

// CancelForErasure is the first half of [Service.eraseTrees].
func (s *Service) CancelForErasure(ctx context.Context, calls ...store.Task) error {
	return s.cancelForErasure(ctx, calls, "it was deleted", eraseCleanups)
}
