package task

import "context"

// EraseTrees is [Service.eraseTrees].
func (s *Service) EraseTrees(ctx context.Context, ids ...string) error { return s.eraseTrees(ctx, ids) }
