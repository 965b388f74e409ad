package operator

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/task/wait"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Reassigned is the result of [Service.ReassignCalls].
type Reassigned struct {
	// Calls are the ids of the reassigned calls. Skipped has the reason for each call that keeps its approver.
	Calls, Skipped []string
}

// ReassignCalls replaces an approver in a page of the open calls that match a filter, for an operator.
// next is the token of the next page; empty after the last one.
func (s *Service) ReassignCalls(ctx context.Context, f store.TaskFilter, token string, r wait.Reassignment) (done Reassigned, next string, rejected *wireerr.Error) {
	if r.Approver == r.Successor {
		return done, "", wireerr.New(wireerr.InvalidArgument, "the approver and the new approver must differ")
	}
	rejected = cmp.Or(machine.CheckApprover(r.Approver), machine.CheckApprover(r.Successor))
	if rejected != nil {
		return done, "", rejected
	}
	f.Awaits, f.OrSuccessor = wait.ApproverKey(r.Approver), r.Approver
	calls, next, rejected := s.openCalls(ctx, f, token)
	for i := range calls {
		asks, err := s.o.Waits.Reassign(ctx, &calls[i], r)
		switch failure := s.o.Errors.Rejection(err); {
		case errors.Is(err, store.ErrNotFound):
		case failure != nil && taskwire.ServerFault(failure):
			return done, "", failure
		case failure != nil:
			done.Skipped = append(done.Skipped, fmt.Sprintf("the call %s keeps its approver: %s", calls[i].ID, failure.Message))
		case asks:
			done.Calls = append(done.Calls, calls[i].ID)
		}
	}
	return done, next, rejected
}
