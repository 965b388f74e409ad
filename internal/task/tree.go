package task

import (
	"context"
	"errors"
	"slices"

	"golang.org/x/sync/errgroup"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/chore"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// The gateway that stores the end of a call cancels its children. The lookup of the call's dependents
// (ended.go) also finds whether it has any. A child that is stored after that lookup checks its parent
// itself, and [Service.sweepParents] repairs what a dead gateway leaves of either.

// maxConcurrentEnds bounds the calls that one job ends at once. Their writes share statements.
const maxConcurrentEnds = 32

// parentsPage is the number of open children whose parents one sweep checks.
const parentsPage = 5000

// cancelChildren cancels the descendants of ended calls, level by level. It stops at detached ones.
func (s *Service) cancelChildren(ctx context.Context, parents ...string) error {
	for len(parents) > 0 {
		n := min(len(parents), sweepPage)
		children, err := s.o.Store.Tasks(ctx, store.TaskFilter{ChildrenOf: parents[:n], Attached: true}, store.TaskPage{}, sweepPage)
		if err != nil {
			return err
		}
		more := len(children) == sweepPage
		ended, err := s.endAll(ctx, slices.DeleteFunc(children, func(t store.Task) bool { return !t.Parent.Ended }), machine.Lapse{})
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

// endAll applies an input to calls that were just read, and returns those that have ended. The queued
// ones come first, so that none is assigned to a slot that another one frees.
func (s *Service) endAll(ctx context.Context, calls []store.Task, in machine.Input) (ended []string, err error) {
	ended = make([]string, len(calls))
	for _, queued := range []bool{true, false} {
		var group errgroup.Group
		group.SetLimit(maxConcurrentEnds)
		for i := range calls {
			if (calls[i].State == store.TaskQueued) != queued {
				continue
			}
			group.Go(func() error {
				t, err := s.update(ctx, calls[i].ID, update{input: always(in), cached: &calls[i]})
				if t.State.Over() {
					ended[i] = t.ID
				}
				if machine.LostRace(err) {
					return nil
				}
				return err
			})
		}
		err = errors.Join(err, group.Wait())
	}
	return slices.DeleteFunc(ended, func(id string) bool { return id == "" }), err
}

func (s *Service) initCascade() {
	s.parentChore = chore.Define(s.chores, func(ctx context.Context, id string) {
		s.logFailure("checking the parent of a call failed", s.checkParent(ctx, id))
	})
	s.sweepDeadlinesLater = chore.DefineSingle(s.chores, func(ctx context.Context) {
		s.logFailure("failing overdue calls failed", s.sweepDeadlines(ctx))
	})
}

// checkParentLater checks in the background that the parent of a new child is still open. It does not block.
func (s *Service) checkParentLater(id string) { s.parentChore(id) }

// checkParent ends the new children of a call that has ended while they were being stored. Children that
// are stored together share one check.
func (s *Service) checkParent(ctx context.Context, id string) error {
	parent, exists, err := s.o.Store.Task(ctx, id)
	if err != nil || exists && !parent.State.Over() {
		return err
	}
	if exists {
		return s.cancelChildren(ctx, id)
	}
	return s.EachPage(ctx, store.TaskFilter{ChildrenOf: []string{id}}, func(children []store.Task) error {
		var ids []string
		for i := range children {
			if children[i].Spared == "" {
				ids = append(ids, children[i].ID)
			}
		}
		return s.eraseTrees(ctx, ids, eraseCleanups)
	})
}

// sweepParents cancels the open children of ended calls. Each run continues where the last one stopped.
func (s *Service) sweepParents(ctx context.Context) error {
	parents, next, err := s.o.Store.EndedParents(ctx, s.sweptParent, parentsPage)
	if err != nil {
		return err
	}
	s.sweptParent = next
	return s.cancelChildren(ctx, parents...)
}

// eraseTrees cancels and deletes calls with all their children, also the detached ones. It deletes the
// leaves first, so that a repetition after a failure finds the rest.
func (s *Service) eraseTrees(ctx context.Context, ids []string, cleanups cleanupPolicy) error {
	for part := range slices.Chunk(ids, sweepPage) {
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
	return s.EachPage(ctx, store.TaskFilter{ChildrenOf: parents}, func(children []store.Task) error {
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
