package wait

import (
	"context"
	"slices"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/writer"
)

// Reassignment replaces an approver. With DryRun, it is only checked.
type Reassignment struct {
	Approver, Successor string
	DryRun              bool
}

// Reassign replaces an approver in a call's open question and in its later ones. It reports whether the call asks
// that approver; otherwise it does nothing. It is safe to repeat after an error.
func (s *Service) Reassign(ctx context.Context, t *store.Task, r Reassignment) (asks bool, err error) {
	w := t.Wait
	if t.Phase() != store.PhaseAsking {
		_, w, err = s.standingQuestion(ctx, t)
	}
	if err != nil || !w.HasOwnApprovers() || !slices.Contains(w.Question.Approvers, r.Approver) {
		return false, err
	}
	if err := s.o.Machine.MayReassign(t, w, r.Approver, r.Successor); err != nil || r.DryRun {
		return true, err
	}
	earlier, err := s.o.Store.Successors(ctx, t.ID)
	if err != nil {
		return true, err
	}
	if err := s.o.Store.SetSuccessor(ctx, t.ID, machine.Successors(earlier).LeadingTo(t, w, r.Approver), r.Successor); err != nil {
		return true, err
	}
	_, err = s.o.Writer.Update(ctx, t.ID, writer.Update{Input: func(*store.Task) (machine.Input, error) {
		successors, err := s.o.Store.Successors(ctx, t.ID)
		return machine.Reassigned{Successors: successors}, err
	}})
	return true, err
}

// applySuccessors gives a wait the approvers whom its call asks now. It must follow the read of the call.
func (s *Service) applySuccessors(ctx context.Context, t *store.Task, w *store.Wait) error {
	if !w.HasOwnApprovers() {
		return nil
	}
	successors, err := s.o.Store.Successors(ctx, t.ID)
	machine.Successors(successors).Apply(t, w)
	return err
}
