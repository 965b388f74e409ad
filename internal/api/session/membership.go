package session

import (
	"context"
	"errors"
	"fmt"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/workspace"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// ensureWorkspace creates a principal's workspace if auto-creation is on, and otherwise rejects the
// principal if the workspace does not exist.
func (m *Manager) ensureWorkspace(ctx context.Context, p *acl.Principal, c *auth.Credential) error {
	if !p.Kind.WorkspaceScoped() || p.Workspace == "" {
		return nil
	}
	err := m.o.Router.Workspaces().Ensure(ctx, p.Workspace, c.Subject)
	cooldown, coolingDown := errors.AsType[*store.CooldownError](err)
	switch {
	case err == nil:
		return nil
	case errors.Is(err, workspace.ErrNotFound):
		return status.Error(codes.FailedPrecondition, workspace.NotFoundText(p.Workspace))
	case coolingDown:
		return unavailable(cooldown.After, "workspace %q was deleted a moment ago; reconnect", p.Workspace)
	}
	m.o.Logger.Warn("a workspace could not be created", "workspace", p.Workspace, "error", err)
	return status.Error(codes.Unavailable, "the workspace could not be created; reconnect")
}

// The signal codes for a lost workspace or membership.
const (
	signalWorkspace  = "WORKSPACE_DELETED"
	signalMembership = "MEMBERSHIP_REVOKED"
)

// endIfWorkspaceLost evicts the session if its workspace was deleted or its user is no longer a member,
// and reports whether that is so. It runs after each such change.
func (s *Session) endIfWorkspaceLost() bool {
	at := s.location.Load()
	ws := at.workspace
	if !s.kind.WorkspaceScoped() || ws == "" {
		return false
	}
	r := s.m.o.Router
	generation, exists := r.Workspaces().Check(ws)
	switch {
	case !exists || generation != at.generation:
		s.evictFromDeleted(ws)
	case s.kind == acl.User && !r.Members().MayEnter(s.claimedID.UserID, ws, s.lifetime.held.Load().credential.Scope()):
		s.evict(codes.PermissionDenied, signalMembership, fmt.Sprintf("the user has "+wireerr.PhraseNoMembership+" in workspace %q", ws))
	default:
		return false
	}
	return true
}

func (s *Session) evictFromDeleted(workspace string) {
	s.evict(codes.PermissionDenied, signalWorkspace, fmt.Sprintf("workspace %q was deleted", workspace))
}

// accessInputs holds everything that the result of [Session.endIfWorkspaceLost] depends on.
type accessInputs struct {
	version    uint64 // of the workspaces and memberships
	location   *location
	credential *heldCredential
}

// recheckWorkspace calls endIfWorkspaceLost if its result may have changed since the last call. It
// finds the losses that no notice reports, and those that raced with a handshake or a switch.
func (s *Session) recheckWorkspace() (lost bool) {
	current := accessInputs{s.m.o.Router.Workspaces().Version(), s.location.Load(), s.lifetime.held.Load()}
	if current == s.checkedAccess {
		return false
	}
	lost = s.endIfWorkspaceLost()
	if !lost {
		s.checkedAccess = current
	}
	return lost
}

// onWorkspaceLoss checks the sessions of a workspace that was deleted or has lost a member.
func (m *Manager) onWorkspaceLoss(l workspace.Loss) {
	for _, s := range m.all() {
		if s.location.Load().workspace == l.Workspace {
			s.endIfWorkspaceLost()
		}
	}
}
