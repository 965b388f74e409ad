package grants

import (
	"context"
	"fmt"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/policy"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// operatorWindow is the placeholder window of a user for whom an operator issues a grant.
// Access rules match identities, and a user's identity includes a window.
const operatorWindow = "operator"

// Issue creates a grant for an operator. The subject may be offline. The request must name an
// audience, and its source session is ignored. Access rules for grant:issue do not apply to
// operators.
func (s *Service) Issue(ctx context.Context, by string, subject *aetherv1.PrincipalRef, r *aetherv1.AuthorityGrantExchangeRequest) (store.Grant, *wireerr.Error) {
	req := fromExchange(r)
	if err := req.check(); err != nil {
		return store.Grant{}, err
	}
	subjectRef, err := parseRef("subject", subject.GetPrincipalType(), subject.GetPrincipalId())
	if err != nil {
		return store.Grant{}, err
	}
	p, err := subjectOf(subjectRef, r.GetWorkspaceScope())
	if err != nil {
		return store.Grant{}, err
	}
	to, err := s.audienceOf(ctx, nil, req, ref{})
	switch {
	case err != nil:
		return store.Grant{}, err
	case to.delegate.kind == "":
		return store.Grant{}, errArgument("audience is missing: it names the principal that may act")
	}
	g, err := s.newRoot(p, nil, req, to)
	if err != nil {
		return store.Grant{}, err
	}
	g.IssuedBy = by
	return g, s.add(ctx, "grant issue", g)
}

// subjectOf returns the principal on whose behalf an operator issues a grant.
func subjectOf(subjectRef ref, workspaces []string) (*acl.Principal, *wireerr.Error) {
	id := subjectRef.id
	if subjectRef.kind == acl.User.String() && subjectRef.owner() == id {
		id = fmt.Sprintf("us::%s::%s", id, operatorWindow)
	}
	p, err := policy.PrincipalOf(id)
	if err != nil {
		return nil, errArgument("subject: %v", err)
	}
	if p.Kind.WorkspaceScoped() && p.Kind != acl.User {
		return p, nil
	}
	if len(workspaces) == 0 {
		return nil, errArgument("workspace_scope is missing: it lists the workspaces that the grant covers")
	}
	p.Workspaces = workspaceSet(workspaces)
	return p, nil
}

// List reads a page of grants from the store, newest first, and the total number of matches.
func (s *Service) List(ctx context.Context, f store.GrantFilter, offset, limit int) ([]store.Grant, int, error) {
	return s.o.Store.Grants(ctx, f, offset, limit)
}

// Revoke ends a grant and its descendants for an operator, and returns the number of grants
// that it ended. It returns [store.ErrNotFound] for an unknown grant.
func (s *Service) Revoke(ctx context.Context, id, by, reason string) (g store.Grant, n int, err error) {
	g, ok, err := s.o.Store.Grant(ctx, id)
	switch {
	case err != nil && !isInvalidText(err):
		return g, 0, err
	case err != nil || !ok:
		return g, 0, store.ErrNotFound
	}
	if n, err = s.o.Store.RevokeGrants(ctx, []string{id}, by, reason); err != nil {
		return g, 0, err
	}
	_ = s.refresh(ctx) // on failure, the change feed refreshes the cache
	if revoked, ok, err := s.o.Store.Grant(ctx, id); err == nil && ok {
		g = revoked
	}
	return g, n, nil
}
