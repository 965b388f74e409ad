package grants

import (
	"context"
	"unicode/utf8"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store/cache"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Use describes an operation on behalf of another principal.
type Use struct {
	// Actor performs the operation in Session. The caller has checked the actor's own permissions.
	Actor   *acl.Principal
	Session string
	// Authorization comes from the actor's request.
	Authorization *aetherv1.AuthorizationContext
	// Operation is a name such as "send". Level is the access level that it requires.
	Operation string
	Level     int32
	// Workspace and To are the operation's workspace and target. Either may be zero.
	Workspace string
	To        address.Address

	// replay marks the send of a dead letter, whose subject's membership may have lapsed.
	replay bool
}

const (
	maxMode     = 64                                 // bytes of an authority_mode or a principal type
	maxIdentity = 2 * address.MaxRunes * utf8.UTFMax // bytes; more than any valid identity has
)

// Direct is the authority mode of a principal that acts for itself.
const Direct = "direct"

// ActsOnBehalf reports whether a request names a grant, and so acts on behalf of another principal.
// It rejects an inconsistent authorization, so that a delegated request never runs as the
// actor's own.
func ActsOnBehalf(actor *acl.Principal, a *aetherv1.AuthorizationContext) (bool, *wireerr.Error) {
	if a == nil {
		return false, nil
	}
	mode, sub := a.GetAuthorityMode(), a.GetSubject()
	switch {
	case len(mode) > maxMode:
		return false, errArgument("authority_mode has more than %d bytes", maxMode)
	case len(sub.GetPrincipalType()) > maxMode || len(sub.GetPrincipalId()) > maxIdentity:
		return false, errArgument("the subject is too long to be a principal")
	case len(a.GetGrantId()) > maxID:
		return false, errNoGrant()
	case a.GetGrantId() != "" && mode == Direct:
		return false, errArgument("authority_mode is direct, but the request names a grant")
	case a.GetGrantId() != "":
		return true, nil
	case sub != nil && !refersTo(sub.GetPrincipalType(), sub.GetPrincipalId(), actor):
		return false, errGrantInvalid("the request is on behalf of another principal but names no grant")
	case sub == nil && mode != "" && mode != Direct:
		return false, errGrantInvalid("authority_mode is %.64q, but the request names no grant", mode)
	}
	return false, nil
}

// errNoGrant returns the same error for a missing grant and for another delegate's grant, so that
// guessing ids reveals nothing.
func errNoGrant() *wireerr.Error { return errGrantInvalid("there is no such grant") }

// Authorize checks the authorization of a send, from memory. onBehalf is the subject as an
// encoded PrincipalRef, which the caller must not modify; it is nil if the sender acts for
// itself. If cacheMiss is set, a stale cache may have caused the error, and the caller should
// retry after [Service.Lookup].
func (s *Service) Authorize(p *acl.Principal, session string, a *aetherv1.AuthorizationContext, to address.Address, workspace string) (onBehalf []byte, cacheMiss bool, err *wireerr.Error) {
	delegated, err := ActsOnBehalf(p, a)
	if err != nil || !delegated {
		return nil, false, err
	}
	u := Use{Actor: p, Session: session, Authorization: a, Operation: acl.ActionSend.String(), Level: LevelWrite, Workspace: workspace, To: to}
	e, cacheMiss, err := s.checkUse(&u)
	if err != nil {
		return nil, cacheMiss, err
	}
	return e.onBehalf, false, nil
}

// checkUse finds the grant that u names and checks that it covers u, from memory. If the actor holds
// the grant, an error has its id in the detail "grant", for the audit log.
func (s *Service) checkUse(u *Use) (e *entry, cacheMiss bool, err *wireerr.Error) {
	e = s.find(u.Authorization.GetGrantId())
	if e == nil || !e.hasDelegate(u.Actor, u.Session) {
		return nil, true, errNoGrant()
	}
	if sub := u.Authorization.GetSubject(); sub != nil && !e.isSubject(sub) {
		return nil, false, errGrantInvalid("the request's subject does not match the grant").With("grant", e.ID)
	}
	if err := s.checkChain(e, u); err != nil {
		return nil, false, err.With("grant", e.ID)
	}
	if err := s.checkSubjectPermission(e, u); err != nil {
		return e, false, err.With("grant", e.ID)
	}
	return e, false, nil
}

// checkUseWithLookup is checkUse with one refresh after a cache miss. It may block, so sends do not
// call it.
func (s *Service) checkUseWithLookup(ctx context.Context, u *Use) (*entry, *wireerr.Error) {
	e, cacheMiss, err := s.checkUse(u)
	if err == nil || !cacheMiss {
		return e, err
	}
	if lookupErr := s.Lookup(ctx); lookupErr != nil {
		return nil, unavailable(lookupErr)
	}
	e, _, err = s.checkUse(u)
	return e, err
}

func unavailable(cause error) *wireerr.Error {
	return wireerr.New(wireerr.Unavailable, "grant lookup is temporarily unavailable").After(cache.LookupTimeout).Because(cause)
}

func (e *entry) isSubject(r *aetherv1.PrincipalRef) bool {
	got, err := parseRef("subject", r.GetPrincipalType(), r.GetPrincipalId())
	return err == nil && got.same(ref{e.SubjectType, e.SubjectID})
}

// checkChain checks that a grant and all its ancestors are valid and cover u. If u is nil, it
// checks only their validity.
func (s *Service) checkChain(e *entry, u *Use) *wireerr.Error {
	now := s.o.Now()
	for depth, g := 0, e; ; depth++ {
		if why := g.endReason(now); why != "" {
			if g != e {
				why = "the grant derives from one that has ended: " + why
			}
			return errGrantInvalid("%s", why)
		}
		if g != e && g.terms.WhileActive && !s.audienceConnected(g) {
			return errGrantInvalid("the grant derives from one whose audience is not connected")
		}
		if u != nil {
			if err := g.checkCovers(u); err != nil {
				return err
			}
		}
		if g.ParentID == "" {
			return nil
		}
		parent := s.find(g.ParentID)
		if parent == nil || depth >= MaxDepth {
			return errGrantInvalid("the grant derives from one that no longer exists")
		}
		g = parent
	}
}

// audienceConnected reports whether the audience of an ancestor grant is connected. The grant in use
// needs no check, because its delegate is making the request. A task's grant counts as active
// until the task revokes it.
func (s *Service) audienceConnected(e *entry) bool {
	if e.boundToTask() {
		return true
	}
	if e.DelegateType == acl.User.String() && e.AudienceType != audienceSession {
		return true // the directory lists windows, and the grant may name only the user
	}
	connected, _ := s.o.Presence.Held(e.DelegateID)
	return connected
}

// checkCovers returns an error unless the grant's terms allow u.
func (e *entry) checkCovers(u *Use) *wireerr.Error {
	switch {
	case e.operations&operation(u.Operation) == 0:
		return errGrantInvalid("the grant does not cover %s", u.Operation)
	case e.terms.Level < u.Level:
		return errGrantInvalid("the grant has access level %d; the request needs %d", e.terms.Level, u.Level)
	case u.Workspace != "" && !e.workspaces.Covers(u.Workspace):
		return errGrantInvalid("the grant does not cover workspace %.128q", u.Workspace)
	case u.To.Workspace() != "" && !e.workspaces.Covers(u.To.Workspace()):
		return errGrantInvalid("the grant does not cover workspace %.128q", u.To.Workspace())
	case u.Workspace == "" && u.To.Workspace() == "" && !e.workspaces.IsAll():
		return errGrantInvalid("the grant is limited to certain workspaces, but the request has no workspace")
	case u.To.IsZero() && e.patterns != nil:
		return errGrantInvalid("the grant is limited to certain addresses, but the request has no address")
	case !u.To.IsZero() && !e.matches(u.To.String()):
		return errGrantInvalid("the grant does not cover the address")
	}
	return nil
}

// checkSubjectPermission returns an error unless the subject has access to the workspace of u. If u
// is a send, the subject must also be allowed to send to the address.
func (s *Service) checkSubjectPermission(e *entry, u *Use) *wireerr.Error {
	p := e.subjectIn(u.Workspace)
	if u.replay && p.Kind == acl.User && p.Workspace != "" {
		if s.o.Members.Barred(p.Address.UserID(), p.Workspace) {
			return errGrantInvalid("an operator has removed the grant's subject from workspace %.128q", p.Workspace)
		}
	} else if err := s.checkSubjectWorkspace(p, u.Workspace); err != nil {
		return err
	}
	if u.Operation != acl.ActionSend.String() {
		return nil // the caller checks the subject, as it does the actor
	}
	if d := s.o.Decide(p, u.To); !d.Allowed {
		return errGrantInvalid("the grant's subject lacks permission: %s", d.Message(p, u.To))
	}
	if u.To.Prefix() == address.PrefixMetric && u.To.Workspace() == "" && u.Workspace != "" {
		if d := acl.DecideMetrics(p, u.Workspace, s.o.Rules); !d.Allowed {
			return errGrantInvalid("the grant's subject lacks permission: %s", d.Message(p, u.To))
		}
	}
	return nil
}

// checkSubjectWorkspace returns an error unless the subject currently has access to the workspace.
func (s *Service) checkSubjectWorkspace(p *acl.Principal, workspace string) *wireerr.Error {
	switch {
	case p.Kind == acl.User && p.Workspace == "":
		return errGrantInvalid("the grant's subject is a user, but the request has no workspace")
	case p.Kind == acl.User:
		if user := p.Address.UserID(); !s.o.Members.InWorkspace(user, p.Workspace) || s.o.Members.Barred(user, p.Workspace) {
			return errGrantInvalid("the grant's subject is not a member of workspace %.128q", p.Workspace)
		}
	case workspace != "" && !acl.CoversWorkspace(p, workspace):
		return errGrantInvalid("the grant's subject has no access to workspace %.128q", workspace)
	}
	return nil
}
