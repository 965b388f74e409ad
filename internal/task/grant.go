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
	if after.Grant.GrantID == "" || s.grants() == nil {
		return
	}
	transferred := false
	if !after.State.Over() {
		if after.AssignedTo == "" || after.AssignedTo == before.AssignedTo {
			return
		}
		ctx, cancel := context.WithTimeout(s.ctx, grantTimeout)
		defer cancel()
		transferred = s.grants().AssignTask(ctx, after.ID, after.AssignedTo) == nil
	}
	if !transferred {
		s.chores.add(chore{kind: choreGrant, id: after.ID})
	}
}
