package cascade

import (
	"context"
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/writer"
)

// EraseTrees cancels and deletes calls with all their children, also the detached ones. It deletes the
// leaves first, so that a repetition after a failure finds the rest.
func (s *Service) EraseTrees(ctx context.Context, ids []string, cleanups CleanupPolicy) error {
	for part := range slices.Chunk(ids, writer.SweepPage) {
		open, err := s.o.Store.Tasks(ctx, store.TaskFilter{IDs: part, Active: true}, store.TaskPage{}, len(part))
		if err == nil {
			err = s.CancelForErasure(ctx, open, "it was deleted", cleanups)
		}
		if err == nil {
			err = s.EraseChildren(ctx, part, cleanups)
		}
		if err == nil {
			err = s.o.Store.DeleteTasks(ctx, part)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// EraseChildren cancels and deletes the descendants of some calls, except the clean-ups that the policy spares.
func (s *Service) EraseChildren(ctx context.Context, parents []string, cleanups CleanupPolicy) error {
	return s.o.Writer.EachPage(ctx, store.TaskFilter{ChildrenOf: parents}, func(children []store.Task) error {
		var ids []string
		for i := range children {
			spared, err := s.spare(ctx, &children[i], cleanups)
			if err != nil {
				return err
			}
			if !spared {
				ids = append(ids, children[i].ID)
			}
		}
		return s.EraseTrees(ctx, ids, cleanups)
	})
}
