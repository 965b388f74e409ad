package task

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/cascade"
)

// EraseTrees is [cascade.Service.EraseTrees].
func (s *Service) EraseTrees(ctx context.Context, ids ...string) error {
	return s.Cascades.EraseTrees(ctx, ids, cascade.EraseCleanups)
}

// CancelForErasure is the first half of [cascade.Service.EraseTrees].
func (s *Service) CancelForErasure(ctx context.Context, calls ...store.Task) error {
	return s.Cascades.CancelForErasure(ctx, calls, "it was deleted", cascade.EraseCleanups)
}
