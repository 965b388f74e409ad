package wait

import (
	"context"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// afterParent returns the input for a clean-up whose parent has ended. A step that Stop could not interrupt
// may still have the effect that the clean-up must undo, so the clean-up waits for it.
func (s *Service) afterParent(ctx context.Context, cleanup *store.Task) (machine.Input, error) {
	parent, found, err := s.o.Cascades.ParentOfCleanup(ctx, cleanup)
	if !found {
		return machine.DependenciesRead{}, err
	}
	age := s.o.Now().Sub(parent.EndedAt)
	if machine.MayLinger(&parent, s.o.Now()) && (age < machine.LingerNotice || s.o.Dispatcher.Lingers(ctx, parent.AssignedTo)) {
		return machine.ParentLingers{}, nil
	}
	replaced, err := s.o.Cascades.IsReplaced(ctx, cleanup)
	if replaced {
		return machine.Command{Event: machine.Cancel, Reason: "new code of its parent has ordered another clean-up in its place"}, nil
	}
	return machine.DependenciesRead{}, err
}

// WatchParent lets the end of its parent start a stored clean-up. The periodic check of waits makes up for a failure.
func (s *Service) WatchParent(ctx context.Context, cleanup *store.Task) {
	s.o.Errors.LogFailure("storing the dependency of a clean-up failed", s.o.Store.WaitTask(ctx, cleanup.ID, []string{cleanup.ParentID}))
	s.CheckWaitLater(cleanup.ID)
}
