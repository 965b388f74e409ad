package schedule

import (
	"context"

	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/writer"
)

// firingsPage bounds the calls that [Service.cancelFirings] reads at once.
const firingsPage = 256

// deleteForAgent removes a schedule, and cancels its calls that have not started. It returns the schedule if it has done
// either. It leaves one that has fired for the last time, because the step that has set it may still be repeated.
func (s *Service) deleteForAgent(ctx context.Context, worker *access.Caller, call *store.Task, name string) ([]*Schedule, error) {
	f, err := named(call, name)
	if err != nil {
		return nil, err
	}
	found, err := s.pending(ctx, call, f)
	if err == nil && len(found) > 0 {
		_, err = s.o.Store.DeleteSchedules(ctx, f)
	}
	if err != nil {
		return nil, err
	}
	cancelled, err := s.cancelFirings(ctx, call, f.Name)
	if len(found) == 0 && cancelled != nil {
		found = []*Schedule{{Schedule: store.Schedule{Name: f.Name, ContextID: cancelled.ContextID}, To: machine.QueueAddress(call)}}
	}
	if len(found) > 0 {
		s.o.Audit.Record(audit.Event{Kind: audit.Task, Actor: worker.Identity, Action: "delete schedule", Target: f.Name, Outcome: audit.OK})
	}
	return found, err
}

// cancelFirings cancels the unstarted calls of the schedule with a stored name, and returns one of them, or nil. It
// searches the calls of the owner, because a call can wait for longer than its schedule exists.
func (s *Service) cancelFirings(ctx context.Context, call *store.Task, name string) (cancelled *store.Task, err error) {
	unstarted := callsOf(call.Workspace, call.Owner)
	unstarted.Phase = store.PhaseSubmitted
	for after := (store.TaskPage{}); ; {
		page, err := s.o.Store.Tasks(ctx, unstarted, after, firingsPage)
		if err != nil {
			return cancelled, err
		}
		for i := range page {
			t := &page[i]
			after = store.TaskPage{CreatedAt: t.CreatedAt, ID: t.ID}
			if t.ID == call.ID || !machine.SetByAgent(t) || t.Spec.Metadata[NameKey] != name {
				continue
			}
			isCancelled, err := s.cancelUnstarted(ctx, t.ID)
			if err != nil {
				return cancelled, err
			}
			if isCancelled {
				cancelled = t
			}
		}
		if len(page) < firingsPage {
			return cancelled, nil
		}
	}
}

// cancelUnstarted cancels the call of a removed schedule, unless it has started or ended.
func (s *Service) cancelUnstarted(ctx context.Context, id string) (isCancelled bool, err error) {
	t, err := s.o.Writer.Update(ctx, id, writer.Update{Input: func(t *store.Task) (machine.Input, error) {
		if t.Phase() != store.PhaseSubmitted {
			return nil, machine.ErrUnchanged
		}
		return machine.Command{Event: machine.Cancel, Reason: "its schedule was removed"}, nil
	}})
	if machine.LostRace(err) {
		return false, nil
	}
	return err == nil && t.State == store.TaskCancelled, err
}
