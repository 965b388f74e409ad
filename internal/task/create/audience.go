package create

import (
	"strings"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// anyWindow stands for a viewer's windows in a permission check.
const anyWindow = "viewer"

// checkViewer checks that the caller may name the viewer of a request, if it has one.
func (s *Service) checkViewer(c *access.Caller, r *aetherv1.CreateTaskRequest, workspace string) *wireerr.Error {
	viewer, p := r.GetViewer(), &c.Principal
	if viewer == "" {
		return nil
	}
	switch {
	case r.GetCall() != nil:
		return wireerr.New(wireerr.InvalidArgument, "viewer is only for tasks, not for calls")
	case addressesOf(viewer, workspace) == nil:
		return wireerr.New(wireerr.InvalidArgument, "viewer is %.64q; expected a user id, such as alice", viewer)
	case p.Kind == acl.User && viewer != p.Address.UserID():
		return wireerr.New(wireerr.PermissionDenied, "viewer: a user may name only herself")
	}
	if p.Kind == acl.User {
		return nil
	}
	return s.mayShow(p, addressesOf(viewer, workspace))
}

// addressesOf returns the addresses at which a user must be reachable to be shown a task, or nil if her id is invalid. A rule
// may name either address, and only the first needs a membership.
func addressesOf(user, workspace string) []address.Address {
	window, badWindow := address.User(user, anyWindow)
	windows, badWindows := address.UserWorkspace(user, workspace)
	if badWindow != nil || badWindows != nil {
		return nil
	}
	return []address.Address{window, windows}
}

// mayShow checks that a principal may send to the addresses of a viewer.
func (s *Service) mayShow(p *acl.Principal, addresses []address.Address) *wireerr.Error {
	for _, to := range addresses {
		if d := s.o.Decide(p, to); !d.Allowed {
			return wireerr.New(wireerr.PermissionDenied, "viewer: %s", d.Message(p, to))
		}
	}
	return nil
}

// maxWatchers is the number of users and roles that a task can name as its watchers.
const maxWatchers = 16

// checkWatchers checks that the caller may name the watchers of a request, if it has any. Its viewer is checked already.
func (s *Service) checkWatchers(c *access.Caller, r *aetherv1.CreateTaskRequest, workspace string) *wireerr.Error {
	switch watchers := r.GetWatchers(); {
	case len(watchers) == 0:
		return nil
	case r.GetCall() != nil:
		return wireerr.New(wireerr.InvalidArgument, "watchers are only for tasks, not for calls")
	case c.Principal.Kind == acl.User:
		return wireerr.New(wireerr.PermissionDenied, "watchers: a user may name none; let an agent create the task")
	case r.GetViewer() == "":
		return wireerr.New(wireerr.InvalidArgument, "watchers: the task needs a viewer too")
	case len(watchers) > maxWatchers:
		return wireerr.New(wireerr.InvalidArgument, "watchers has %d entries; the limit is %d", len(watchers), maxWatchers)
	}
	for _, name := range r.GetWatchers() {
		if role, isRole := strings.CutPrefix(name, machine.RolePrefix); isRole && acl.ValidRole(role) {
			continue
		}
		addresses := addressesOf(name, workspace)
		if addresses == nil {
			return wireerr.New(wireerr.InvalidArgument, "watchers has %.64q; expected a user id, such as alice, or a role, such as role::staff", name)
		}
		if err := s.mayNameWatcher(&c.Principal, addresses); err != nil {
			return err
		}
	}
	return nil
}

// mayNameWatcher checks that only a missing membership keeps a principal from a user's addresses. A watcher gets no
// notices, and reads a task only from within its workspace, so her membership is checked then.
func (s *Service) mayNameWatcher(p *acl.Principal, addresses []address.Address) *wireerr.Error {
	for _, to := range addresses {
		if d := s.o.Decide(p, to); !d.Allowed && d.Reason != acl.ReasonNotMember && d.Reason != acl.ReasonExpired {
			return wireerr.New(wireerr.PermissionDenied, "watchers: %s", d.Message(p, to))
		}
	}
	return nil
}

// checkNotify checks that a stored message can reach the caller, if its request asks for one.
func (s *Service) checkNotify(c *access.Caller, r *aetherv1.CreateTaskRequest) *wireerr.Error {
	switch {
	case !r.GetNotify():
		return nil
	case r.GetCall() != nil:
		return wireerr.New(wireerr.InvalidArgument, "notify is only for tasks; read the result of a call instead")
	case c.Principal.Address.IsZero():
		return wireerr.New(wireerr.InvalidArgument, "notify: %s has no address that receives messages", c.Identity)
	case c.Principal.Kind == acl.Task, c.Replica:
		return wireerr.New(wireerr.InvalidArgument, "notify: the address %s ends with its process; create the task as an agent with a specifier, or as a unique task", c.Identity)
	case s.o.Emit == nil:
		return wireerr.New(wireerr.NotImplemented, "notify is not supported")
	}
	return nil
}
