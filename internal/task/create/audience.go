package create

import (
	"context"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// anyWindow stands for a viewer's windows in a permission check.
const anyWindow = "viewer"

// checkViewer checks that the caller may name the viewer of a request, if it has one.
func (s *Service) checkViewer(ctx context.Context, c *access.Caller, r *aetherv1.CreateTaskRequest, workspace string) *wireerr.Error {
	viewer, p := r.GetViewer(), &c.Principal
	if viewer == "" {
		return nil
	}
	window, badWindow := address.User(viewer, anyWindow)
	windows, badWindows := address.UserWorkspace(viewer, workspace)
	switch {
	case r.GetCall() != nil:
		return wireerr.New(wireerr.InvalidArgument, "viewer is only for tasks, not for calls")
	case badWindow != nil || badWindows != nil:
		return wireerr.New(wireerr.InvalidArgument, "viewer is %.64q; expected a user id, such as alice", viewer)
	case p.Kind == acl.User && viewer != p.Address.UserID():
		return wireerr.New(wireerr.PermissionDenied, "viewer: a user may name only herself")
	}
	err := s.o.Access.RequireSchema(ctx, store.ViewersSchema, "viewer")
	if err != nil || p.Kind == acl.User {
		return err
	}
	// A rule may name either address, and only the first needs a membership.
	for _, to := range []address.Address{window, windows} {
		if d := s.o.Decide(p, to); !d.Allowed {
			return wireerr.New(wireerr.PermissionDenied, "viewer: %s", d.Message(p, to))
		}
	}
	return nil
}

// checkNotify checks that a stored message can reach the caller, if its request asks for one.
func (s *Service) checkNotify(ctx context.Context, c *access.Caller, r *aetherv1.CreateTaskRequest) *wireerr.Error {
	switch {
	case !r.GetNotify():
		return nil
	case r.GetCall() != nil:
		return wireerr.New(wireerr.InvalidArgument, "notify is only for tasks; read the result of a call instead")
	case c.Principal.Address.IsZero():
		return wireerr.New(wireerr.InvalidArgument, "notify: %s has no address that receives messages", c.Identity)
	case c.Principal.Kind == acl.Task, c.Replica:
		return wireerr.New(wireerr.InvalidArgument, "notify: the address %s ends with its process; create the task as an agent or a unique task", c.Identity)
	case s.o.Emit == nil:
		return wireerr.New(wireerr.NotImplemented, "notify is not supported")
	}
	return s.o.Access.RequireSchema(ctx, store.ViewersSchema, "notify")
}
