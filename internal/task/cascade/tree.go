package cascade

import (
	"context"
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/writer"
)

// The gateway that stores the end of a call cancels its children. The lookup of the call's dependents
// (in package task) also finds whether it has any. A child that is stored after that lookup checks its parent
// itself, and [Service.SweepParents] repairs what a dead gateway leaves of either.

// parentsPage is the number of open children whose parents one sweep checks.
const parentsPage = 5000

// CancelChildren cancels the descendants of ended calls, level by level. It stops at detached ones.
func (s *Service) CancelChildren(ctx context.Context, parents ...string) error {
	for len(parents) > 0 {
		n := min(len(parents), writer.SweepPage)
		children, err := s.o.Store.Tasks(ctx, store.TaskFilter{ChildrenOf: parents[:n], Attached: true}, store.TaskPage{}, writer.SweepPage)
		if err != nil {
			return err
		}
		more := len(children) == writer.SweepPage
		ended, err := s.o.Writer.EndAll(ctx, slices.DeleteFunc(children, func(t store.Task) bool { return !t.Parent.Ended }), machine.Lapse{})
		if err != nil {
			return err
		}
		if !more || len(ended) == 0 { // none ends if the parents are open
			parents = parents[n:]
		}
		parents = append(parents, ended...)
	}
	return nil
}

// CheckParentLater checks in the background that the parent of a new child is still open. It does not block.
func (s *Service) CheckParentLater(id string) { s.parentChore(id) }

// checkParent ends the new children of a call that has ended while they were being stored. Children that
// are stored together share one check.
func (s *Service) checkParent(ctx context.Context, id string) error {
	parent, exists, err := s.o.Store.Task(ctx, id)
	if err != nil || exists && !parent.State.Over() {
		return err
	}
	if exists {
		return s.CancelChildren(ctx, id)
	}
	return s.o.Writer.EachPage(ctx, store.TaskFilter{ChildrenOf: []string{id}}, func(children []store.Task) error {
		var ids []string
		for i := range children {
			if children[i].Spared == "" {
				ids = append(ids, children[i].ID)
			}
		}
		return s.EraseTrees(ctx, ids, EraseCleanups)
	})
}

// SweepParents cancels the open children of ended calls. Each run continues where the last one stopped.
func (s *Service) SweepParents(ctx context.Context) error {
	parents, next, err := s.o.Store.EndedParents(ctx, s.sweptParent, parentsPage)
	if err != nil {
		return err
	}
	s.sweptParent = next
	return s.CancelChildren(ctx, parents...)
}
