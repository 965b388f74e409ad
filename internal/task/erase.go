package task

import (
	"context"
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/writer"
)

// eraseTrees cancels and deletes calls with all their children, also the detached ones. It deletes the
// leaves first, so that a repetition after a failure finds the rest.
func (s *Service) eraseTrees(ctx context.Context, ids []string, cleanups cleanupPolicy) error {
	for part := range slices.Chunk(ids, writer.SweepPage) {
		open, err := s.o.Store.Tasks(ctx, store.TaskFilter{IDs: part, Active: true}, store.TaskPage{}, len(part))
		if err == nil {
			err = s.cancelForErasure(ctx, open, "it was deleted", cleanups)
		}
		if err == nil {
			err = s.eraseChildren(ctx, part, cleanups)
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

func (s *Service) eraseChildren(ctx context.Context, parents []string, cleanups cleanupPolicy) error {
	return s.Writer.EachPage(ctx, store.TaskFilter{ChildrenOf: parents}, func(children []store.Task) error {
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
		return s.eraseTrees(ctx, ids, cleanups)
	})
}
