package task

import (
	"context"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// grantTimeout bounds how long a change waits for the transfer of the task's grant.
const grantTimeout = 2 * time.Second

// transferGrant makes a task's grant follow a change. The transfer to a new worker happens
// before the worker is notified, because it may use the grant at once. A failed transfer, and
// the revocation at the task's end, run in the background.
func (s *Service) transferGrant(before, after *store.Task) {
	if after.Grant.GrantID == "" || s.o.Grants == nil {
		return
	}
	transferred := false
	if !after.State.Over() {
		if after.AssignedTo == "" || after.AssignedTo == before.AssignedTo {
			return
		}
		ctx, cancel := context.WithTimeout(s.ctx, grantTimeout)
		defer cancel()
		transferred = s.o.Grants.AssignTask(ctx, after.ID, after.AssignedTo) == nil
	}
	if !transferred {
		s.syncGrantLater(after.ID)
	}
}

// syncGrant transfers a task's grant to its current worker, or revokes it if the task has
// ended.
func (s *Service) syncGrant(ctx context.Context, id string) {
	t, ok, err := s.o.Store.Task(ctx, id)
	if err == nil && ok && s.o.Grants != nil {
		if t.State.Over() {
			err = s.o.Grants.EndTask(ctx, id)
		} else if t.AssignedTo != "" {
			err = s.o.Grants.AssignTask(ctx, id, t.AssignedTo)
		}
	}
	s.errors.LogFailure("transferring a task's grant failed", err)
}
