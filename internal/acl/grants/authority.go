package grants

import (
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// AuthorizeHTTP is [Service.Authorize] for an HTTP call, whose target also receives the terms of
// the grant. The result is nil if the caller acts for itself.
func (s *Service) AuthorizeHTTP(p *acl.Principal, session string, a *aetherv1.AuthorizationContext, to address.Address, workspace string) (resolved *aetherv1.AuthorizationContext, cacheMiss bool, err *wireerr.Error) {
	delegated, err := ActsOnBehalf(p, a)
	if err != nil || !delegated {
		return nil, false, err
	}
	e, cacheMiss, err := s.checkUse(&Use{Actor: p, Session: session, Authorization: a, Operation: acl.ActionSend.String(), Level: LevelWrite, Workspace: workspace, To: to})
	if err != nil {
		return nil, cacheMiss, err
	}
	subject := ref{e.SubjectType, e.SubjectID}
	terms := &aetherv1.ResolvedAuthorityInfo{
		RootSubject: subject.wire(), AudienceType: e.AudienceType, AudienceId: e.AudienceID,
		MaxAccessLevel: e.terms.Level, WorkspaceScope: e.terms.Workspaces,
	}
	if !e.ExpiresAt.IsZero() {
		terms.ExpiresAtMs = e.ExpiresAt.UnixMilli()
	}
	return &aetherv1.AuthorizationContext{AuthorityMode: "on_behalf_of", Subject: subject.wire(), GrantId: e.ID, Resolved: terms}, false, nil
}
