package cascade

import (
	"context"
	"slices"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/journal"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// A clean-up is a child with CallParent.after_end. It is stored as a call that waits for its parent.

// ParentOfCleanup reads a parent. Of a deleted one, it returns what its spared clean-up has kept.
func (s *Service) ParentOfCleanup(ctx context.Context, cleanup *store.Task) (parent store.Task, found bool, err error) {
	parent, found, err = s.o.Store.Task(ctx, cleanup.ParentID)
	if found || err != nil {
		return parent, found, err
	}
	current, _, err := s.o.Store.Task(ctx, cleanup.ID) // it may have been spared since it was read
	parent, found = machine.DeletedParent(&current)
	return parent, found, err
}

// IsReplaced reports whether a deploy has reworded the request of a clean-up, so that its parent has two.
func (s *Service) IsReplaced(ctx context.Context, cleanup *store.Task) (bool, error) {
	diverged, err := s.o.Store.DivergedRecords(ctx, cleanup.ParentID, 1)
	if len(diverged) == 0 {
		return false, err
	}
	addresses := map[string]string{}
	err = s.o.Writer.EachPage(ctx, store.TaskFilter{ChildrenOf: []string{cleanup.ParentID}}, func(children []store.Task) error {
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

// ParentStatus returns how the parent of a clean-up has ended. It is unspecified if that has expired.
func (s *Service) ParentStatus(ctx context.Context, cleanup *store.Task) (aetherv1.TaskStatus, error) {
	parent, found, err := s.ParentOfCleanup(ctx, cleanup)
	if !found {
		return aetherv1.TaskStatus_TASK_STATUS_UNSPECIFIED, err
	}
	return taskwire.Status(parent.State), err
}

// CheckNoCleanup rejects the retry of an ended call whose clean-up has started, or may start at any moment.
// The replay would rely on what the clean-up has undone.
func (s *Service) CheckNoCleanup(ctx context.Context, call *store.Task) error {
	return s.o.Writer.EachPage(ctx, store.TaskFilter{ChildrenOf: []string{call.ID}}, func(children []store.Task) error {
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

// ReportCleanup notifies the operators of a failed clean-up, because no caller waits for its result. The report has
// no content of the call, so it outlives an erasure.
func (s *Service) ReportCleanup(ended *store.Task) {
	e := audit.Event{
		Kind: audit.Cleanup, Actor: machine.QueueAddress(ended), Action: "clean up", Target: ended.ID,
		Outcome: audit.OK, Detail: "after the call " + ended.ParentID,
	}
	switch {
	case ended.State == store.TaskFailed || ended.State == store.TaskRejected:
		e.Outcome = audit.Failed
		s.o.Audit.Record(e)
		s.o.Stats.FailedCleanups.Add(1)
		s.o.Logger.Warn("a clean-up failed", "task", ended.ID, "agent", e.Actor, "parent", ended.ParentID, "parent_deleted", ended.Spared != "")
	case ended.State == store.TaskCompleted && ended.Attempt > 1:
		s.o.Audit.Record(e)
	}
}

// CleanupPolicy says what the erasure of a call does with its open clean-ups.
type CleanupPolicy uint8

const (
	EraseCleanups CleanupPolicy = iota
	SpareCleanups               // see [machine.Spare]
)

// spare reports whether a child outlives the erasure of its ended parent, and prepares it for that.
func (s *Service) spare(ctx context.Context, child *store.Task, cleanups CleanupPolicy) (bool, error) {
	if cleanups == EraseCleanups || !machine.IsCleanup(child) || child.State.Over() {
		return false, nil
	}
	replaced, err := s.IsReplaced(ctx, child) // that needs the parent's journal
	if replaced || err != nil {
		return false, err
	}
	parent, err := s.o.Writer.Read(ctx, child.ParentID)
	if err == nil {
		_, err = s.o.Writer.Change(ctx, child.ID, machine.Spare{Parent: &parent})
	}
	return true, taskwire.IgnoreNotFound(err) // a concurrent deletion has come first
}

// CancelForErasure cancels calls. With EraseCleanups, it first cancels the clean-ups that wait below them, so that none starts.
func (s *Service) CancelForErasure(ctx context.Context, calls []store.Task, reason string, policy CleanupPolicy) error {
	if len(calls) == 0 {
		return nil
	}
	cancel, erased := machine.Command{Event: machine.Cancel, Reason: reason}, map[string]bool{}
	if policy == SpareCleanups {
		_, err := s.o.Writer.EndAll(ctx, calls, cancel)
		return err
	}
	waiting := store.TaskFilter{States: []store.TaskState{store.TaskWaitingDependency}}
	for i := range calls {
		erased[calls[i].ID] = true
		waiting.RootIDs = append(waiting.RootIDs, calls[i].RootID)
	}
	err := s.o.Writer.EachPage(ctx, waiting, func(page []store.Task) error {
		cleanups := slices.DeleteFunc(slices.Clone(page), func(t store.Task) bool {
			return !machine.IsCleanup(&t) || !slices.ContainsFunc(t.Spec.Ancestors, func(id string) bool { return erased[id] })
		})
		_, err := s.o.Writer.EndAll(ctx, cleanups, cancel)
		return err
	})
	if err == nil {
		_, err = s.o.Writer.EndAll(ctx, calls, cancel)
	}
	return err
}
