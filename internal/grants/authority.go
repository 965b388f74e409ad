package grants

import (
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/address"
	"github.com/aether-gateway/gateway/internal/wireerr"
)

// Authority is [Service.Authorize] for an HTTP call, whose target learns the terms of the grant. The
// result is nil if the caller acts for itself.
func (s *Service) Authority(p *acl.Principal, session string, a *aetherv1.AuthorizationContext, to address.Address, workspace string) (resolved *aetherv1.AuthorizationContext, unknown bool, err *wireerr.Error) {
	named, err := Names(p, a)
	if err != nil || !named {
		return nil, false, err
	}
	h, unknown, err := s.use(&Use{Actor: p, Session: session, Under: a, Operation: acl.ActionSend.String(), Level: LevelWrite, Workspace: workspace, To: to})
	if err != nil {
		return nil, unknown, err
	}
	subject := ref{h.SubjectType, h.SubjectID}
	terms := &aetherv1.ResolvedAuthorityInfo{
		RootSubject: subject.wire(), AudienceType: h.AudienceType, AudienceId: h.AudienceID,
		MaxAccessLevel: h.terms.Level, WorkspaceScope: h.terms.Workspaces,
	}
	if !h.ExpiresAt.IsZero() {
		terms.ExpiresAtMs = h.ExpiresAt.UnixMilli()
	}
	return &aetherv1.AuthorizationContext{AuthorityMode: "on_behalf_of", Subject: subject.wire(), GrantId: h.ID, Resolved: terms}, false, nil
}
