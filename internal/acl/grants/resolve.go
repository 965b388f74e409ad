package grants

import (
	"context"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/policy"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Resolve reports whether a grant lets an actor act for a subject. The grant must be visible
// to the caller. The actor defaults to the caller.
func (s *Service) Resolve(ctx context.Context, c *Caller, r *aetherv1.ResolveAuthorityRequest) (*aetherv1.ResolveAuthorityResponse, *wireerr.Error) {
	response := &aetherv1.ResolveAuthorityResponse{RequestId: r.GetRequestId()}
	authority, err := s.resolve(ctx, c, r)
	if err != nil {
		response.Error = err.Error()
		return response, err
	}
	response.Ok, response.Authority = true, authority
	return response, nil
}

func (s *Service) resolve(ctx context.Context, c *Caller, r *aetherv1.ResolveAuthorityRequest) (*aetherv1.ResolvedAuthority, *wireerr.Error) {
	actor := refOf(c.Principal)
	if a := r.GetActor(); a != nil {
		var err *wireerr.Error
		if actor, err = parseRef("actor", a.GetPrincipalType(), a.GetPrincipalId()); err != nil {
			return nil, err
		}
	}
	g, err := s.visibleGrant(ctx, c, r.GetGrantId())
	if err != nil {
		return nil, err
	}
	// The cache is stale if it lacks the grant, or has missed a renewal.
	e := s.find(g.ID)
	if e == nil || e.endReason(s.o.Now()) != "" && g.RevokedAt.IsZero() {
		if lookupErr := s.Lookup(ctx); lookupErr != nil {
			return nil, unavailable(lookupErr)
		}
		if e = s.find(g.ID); e == nil {
			return nil, errGrantInvalid("the grant ended long ago")
		}
	}
	switch {
	case !isActor(actor, e):
		return nil, errGrantInvalid("the actor is not the grant's delegate")
	case r.GetSubject() != nil && !e.isSubject(r.GetSubject()):
		return nil, errGrantInvalid("the subject does not match the grant")
	case r.GetAudienceType() != "" && r.GetAudienceType() != g.AudienceType, r.GetAudienceId() != "" && r.GetAudienceId() != g.AudienceID:
		return nil, errGrantInvalid("the audience does not match the grant")
	}
	if err := s.checkChain(e, nil); err != nil {
		return nil, err
	}
	return &aetherv1.ResolvedAuthority{
		Actor: actor.wire(), Subject: ref{g.SubjectType, g.SubjectID}.wire(),
		Grant: &aetherv1.AuthorityGrantInfo{
			GrantId: g.ID, SubjectType: g.SubjectType, SubjectId: g.SubjectID, RootSubjectType: g.SubjectType, RootSubjectId: g.SubjectID,
			AudienceType: g.AudienceType, AudienceId: g.AudienceID, MaxAccessLevel: e.terms.Level, WorkspaceScope: e.terms.Workspaces, ExpiresAt: unix(g.ExpiresAt),
		},
	}, nil
}

// isActor reports whether the actor is the grant's delegate. A bare user id matches any of the
// user's windows.
func isActor(actor ref, e *entry) bool {
	if p, err := policy.PrincipalOf(actor.id); err == nil {
		return refersTo(e.DelegateType, e.DelegateID, p)
	}
	return actor.kind == acl.User.String() && actor.same(ref{e.DelegateType, e.DelegateID})
}
