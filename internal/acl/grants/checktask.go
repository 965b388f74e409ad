package grants

import (
	"context"

	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// CheckTask checks that the grant of a task is still valid, and that its subject may still send to
// the task's worker. to is zero if the creator runs the task.
func (s *Service) CheckTask(ctx context.Context, grantID, workspace string, to address.Address) *wireerr.Error {
	e := s.find(grantID)
	if e == nil {
		if err := s.Lookup(ctx); err != nil {
			return unavailable(err)
		}
		if e = s.find(grantID); e == nil {
			return errNoGrant()
		}
	}
	if err := s.checkChain(e, nil); err != nil {
		return err
	}
	p := e.subjectIn(workspace)
	if err := s.checkSubjectWorkspace(p, workspace); err != nil || to.IsZero() {
		return err
	}
	if d := s.o.Decide(p, to); !d.Allowed {
		return errGrantInvalid("the grant's subject lacks permission: %s", d.Message(p, to))
	}
	return nil
}
