package task

import (
	"context"
	"errors"
	"slices"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/journal"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// A clean-up is a child with CallParent.after_end. It is stored as a call that waits for its parent.

// afterParent returns the input for a clean-up whose parent has ended. A step that Stop could not interrupt
// may still have the effect that the clean-up must undo, so the clean-up waits for it.
func (s *Service) afterParent(ctx context.Context, cleanup *store.Task) (machine.Input, error) {
	parent, found, err := s.o.Store.Task(ctx, cleanup.ParentID)
	if !found {
		return machine.DependenciesRead{}, err
	}
	age := s.o.Now().Sub(parent.EndedAt)
	if machine.MayLinger(&parent, s.o.Now()) && (age < machine.LingerNotice || s.dispatcher.Lingers(ctx, parent.AssignedTo)) {
		return machine.ParentLingers{}, nil
	}
	replaced, err := s.isReplaced(ctx, cleanup)
	if replaced {
		return machine.Command{Event: machine.Cancel, Reason: "new code of its parent has ordered another clean-up in its place"}, nil
	}
	return machine.DependenciesRead{}, err
}

// isReplaced reports whether a deploy has reworded the request of a clean-up, so that its parent has two.
func (s *Service) isReplaced(ctx context.Context, cleanup *store.Task) (bool, error) {
	diverged, err := s.o.Store.DivergedRecords(ctx, cleanup.ParentID, 1)
	if len(diverged) == 0 {
		return false, err
	}
	addresses := map[string]string{}
	err = s.EachPage(ctx, store.TaskFilter{ChildrenOf: []string{cleanup.ParentID}}, func(children []store.Task) error {
		for i := range children {
			if child := &children[i]; machine.IsCleanup(child) {
				addresses[child.ID] = child.Implementation + " " + child.Target
			}
		}
		return nil
	})
	if err != nil || len(addresses) < 2 {
		return false, err
	}
	return journal.IsReplaced(ctx, s.o.Store, cleanup.ParentID, cleanup.ID, addresses)
}

// watchParent lets the end of its parent start a stored clean-up. The periodic check of waits makes up for a failure.
func (s *Service) watchParent(ctx context.Context, cleanup *store.Task) {
	s.logFailure("storing the dependency of a clean-up failed", s.o.Store.WaitTask(ctx, cleanup.ID, []string{cleanup.ParentID}))
	s.later.checkWait(cleanup.ID)
}

// parentStatus returns how the parent of a clean-up has ended. It is unspecified if that has expired.
func (s *Service) parentStatus(ctx context.Context, cleanup *store.Task) (aetherv1.TaskStatus, error) {
	parent, err := s.read(ctx, cleanup.ParentID)
	if errors.Is(err, store.ErrNotFound) {
		return aetherv1.TaskStatus_TASK_STATUS_UNSPECIFIED, nil
	}
	return Status(parent.State), err
}

// checkNoCleanup rejects the retry of an ended call whose clean-up has started, or may start at any moment.
// The replay would rely on what the clean-up has undone.
func (s *Service) checkNoCleanup(ctx context.Context, call *store.Task) error {
	return s.EachPage(ctx, store.TaskFilter{ChildrenOf: []string{call.ID}}, func(children []store.Task) error {
		for i := range children {
			child := &children[i]
			neverRuns := child.State.Over() && child.Turn == 0
			if machine.IsCleanup(child) && !neverRuns {
				return wireerr.New(wireerr.InvalidArgument, "the call cannot be retried, because its clean-up %s has started", child.ID)
			}
		}
		return nil
	})
}

// cancelForErasure cancels calls. It first cancels the clean-ups that wait below them, so that none starts.
func (s *Service) cancelForErasure(ctx context.Context, calls []store.Task, reason string) error {
	if len(calls) == 0 {
		return nil
	}
	cancel, erased := machine.Command{Event: machine.Cancel, Reason: reason}, map[string]bool{}
	waiting := store.TaskFilter{States: []store.TaskState{store.TaskWaitingDependency}}
	for i := range calls {
		erased[calls[i].ID] = true
		waiting.RootIDs = append(waiting.RootIDs, calls[i].RootID)
	}
	err := s.EachPage(ctx, waiting, func(page []store.Task) error {
		cleanups := slices.DeleteFunc(slices.Clone(page), func(t store.Task) bool {
			return !machine.IsCleanup(&t) || !slices.ContainsFunc(machine.SpecOf(&t).Ancestors, func(id string) bool { return erased[id] })
		})
		_, err := s.endAll(ctx, cleanups, cancel)
		return err
	})
	if err == nil {
		_, err = s.endAll(ctx, calls, cancel)
	}
	return err
}
