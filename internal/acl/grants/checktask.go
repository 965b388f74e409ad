package grants

import (
	"context"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// CheckTask checks that the grant of a task is still valid, and that its subject may still send to
// the task's worker. to is zero if the creator runs the task.
//
// If only a lapsed membership denies the task, the error wraps [acl.ErrMembershipExpired].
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
	outside := s.checkSubjectWorkspace(p, workspace)
	if outside != nil {
		if p.Kind != acl.User || s.o.Members.Lapse(p.Address.UserID(), workspace) == acl.NoLapse {
			return outside
		}
		outside = outside.Because(acl.ErrMembershipExpired)
	}
	if to.IsZero() {
		return outside
	}
	if d := s.o.Decide(p, to); !d.Allowed {
		return errGrantInvalid("the grant's subject lacks permission: %s", d.Message(p, to))
	}
	return outside
}
