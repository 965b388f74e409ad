package access

import (
	"encoding/json"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Credential is what a caller has presented. It is safe for concurrent use.
type Credential interface {
	// RecordForCall returns the form in which a call stores the credential, or nil for an anonymous caller. A specifier
	// that is not empty replaces the credential's pattern.
	RecordForCall(workspace, specifier string, roles []string) json.RawMessage
}

// Caller is the principal that makes a request, as it is at the time of the request.
type Caller struct {
	Identity, Session string
	Principal         acl.Principal
	// Implementation is the principal's implementation, or empty.
	Implementation string
	// Worker is nil if the session cannot take tasks.
	Worker *dispatch.Worker
	// Apps, Replica and EndUser are those of [machine.Actor].
	Apps, Replica bool
	EndUser       string
	// Credential is nil for a trigger.
	Credential Credential
	// Files reports that the client can fetch files.
	Files bool
	// HTTPService and asFormer are those of [machine.Actor].
	HTTPService, asFormer bool
	// Trigger is set if the caller is a trigger, which has no session. Hops is then the distance of its event
	// from the start of a chain of calls and events.
	Trigger *store.Trigger
	Hops    uint32
	// Scheduled reports that a schedule makes the request in the principal's name.
	Scheduled bool
}

// Actor returns a caller as the state machine knows it.
func (s *Service) Actor(c *Caller) machine.Actor {
	a := machine.Actor{Principal: &c.Principal, Implementation: c.Implementation, Apps: c.Apps, Replica: c.Replica, EndUser: c.EndUser}
	a.Identity, a.Session, a.Gateway = c.Identity, c.Session, s.o.Presence.Self().ID
	a.HTTPService, a.AsFormer = c.HTTPService, c.asFormer
	if c.Worker != nil {
		a.Instance = c.Worker.Instance
	}
	return a
}

// Roles returns the caller's roles in a task. A task is invisible to a caller without a role.
func (s *Service) Roles(c *Caller, t *store.Task) machine.Role {
	return s.o.Machine.Roles(s.Actor(c), t)
}

// Offline reports whether an identity is certainly not connected to any gateway. It does not block.
func (s *Service) Offline(identity string) bool {
	online, certain := s.o.Presence.Held(identity)
	return certain && !online
}

// Person returns the name by which a question can have the caller as an approver, or "".
func (s *Service) Person(c *Caller) string { return s.Actor(c).Person() }

// Workspace resolves and checks a task's workspace: the named one, or else the caller's, the
// target's, or the only one of the credential.
func (s *Service) Workspace(c *Caller, named string, to address.Address) (string, *wireerr.Error) {
	p := &c.Principal
	ws := named
	if ws == "" {
		ws = p.Workspace
	}
	if ws == "" {
		ws = to.Workspace()
	}
	if ws == "" && !p.Kind.WorkspaceScoped() {
		ws, _ = p.Workspaces.Only()
	}
	switch {
	case ws == "":
		return "", wireerr.New(wireerr.InvalidArgument, "workspace is empty, and the credential covers several")
	case address.ValidWorkspace(ws) != nil:
		return "", wireerr.New(wireerr.InvalidArgument, "workspace: %v", address.ValidWorkspace(ws))
	case !acl.CoversWorkspace(p, ws):
		return "", wireerr.New(wireerr.PermissionDenied, "the caller is not in workspace %.64q", ws)
	case to.Workspace() != "" && to.Workspace() != ws:
		return "", wireerr.New(wireerr.InvalidArgument, "the target is not in the task's workspace")
	case !s.o.Exists(ws):
		return "", wireerr.New(wireerr.NotFound, "workspace %.64q does not exist", ws)
	}
	return ws, nil
}

// OwnerOf returns the owner of the calls that a caller makes.
func (s *Service) OwnerOf(c *Caller) string { return s.Actor(c).Owner() }

// Owns reports whether a call belongs to the caller.
func (s *Service) Owns(c *Caller, t *store.Task) bool { return s.Actor(c).IsOwner(t.Owner) }
