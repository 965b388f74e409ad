package admin

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/policy"
	"github.com/aether-gateway/gateway/internal/acl/workspace"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// The sources of a principal's workspace.
const (
	fromIdentity = "identity"
	fromRequest  = "request"
	fromSession  = "session"
	fromAddress  = "address"
)

// ExplainSend implements the service.
func (s *Service) ExplainSend(ctx context.Context, r *adminv1.ExplainSendRequest) (*adminv1.ExplainSendResponse, error) {
	a, err := address.Parse(r.GetAddress())
	if err != nil {
		return nil, status.Errorf(codes.InvalidArgument, "the address: %v", err)
	}
	p, err := explainedPrincipal(r, a)
	if err != nil {
		return nil, status.Error(codes.InvalidArgument, err.Error())
	}
	if len(r.GetRoles()) > 0 && p.Kind != acl.User {
		return nil, status.Errorf(codes.InvalidArgument, "only users have roles, and %.64q is not a user", r.GetIdentity())
	}
	set := s.o.Rules.Set()
	if set == nil {
		return nil, status.Error(codes.Unavailable, "the rules are not loaded yet; try again in a moment")
	}
	response := &adminv1.ExplainSendResponse{}
	switch {
	case p.Kind != acl.User && p.Workspace != "":
		response.WorkspaceFrom = fromIdentity
	case p.Workspace != "":
		response.WorkspaceFrom = fromRequest
	case p.Kind == acl.User:
		response.WorkspaceFrom = s.place(ctx, p, a)
	}
	response.Workspace = p.Workspace
	p.Roles = acl.NewRoles(p.Workspaces, r.GetRoles(), nil)
	e := set.Explain(p, a, s.o.Members)
	response.Allowed, response.Reason = e.Decision.Allowed, reason(p, e.Decision, e.Text)
	response.AllowedWithoutRules, response.ReasonWithoutRules = e.Before.Allowed, reason(p, e.Before, e.BeforeText)
	response.AllowedThroughAgents = e.ThroughAgents
	for _, rule := range e.Rules {
		response.Rules = append(response.Rules, ruleOf(rule.Rule))
	}
	if p.Kind == acl.User && p.Workspace != "" && s.o.Members.Barred(p.Address.UserID(), p.Workspace) {
		out := fmt.Sprintf("user %q is not a member of workspace %q: an operator removed them", p.Address.UserID(), p.Workspace)
		response.Allowed, response.AllowedThroughAgents, response.Reason = false, false, out
		response.AllowedWithoutRules, response.ReasonWithoutRules = false, out
	}
	if ws := cmp.Or(a.Workspace(), p.Workspace); ws != "" && !s.o.Spaces.Exists(ws) {
		none := workspace.NotFoundText(ws)
		response.Allowed, response.AllowedThroughAgents, response.Reason = false, false, none
		response.AllowedWithoutRules, response.ReasonWithoutRules = false, none
	}
	return response, nil
}

// explainedPrincipal returns the principal that a request names. An end user stands for a replica of its
// service, whose credential by default covers the workspace of the address.
func explainedPrincipal(r *adminv1.ExplainSendRequest, to address.Address) (*acl.Principal, error) {
	who, workspaces := acl.PersonOf(r.GetIdentity()), r.GetWorkspaces()
	if who.Service == "" {
		return policy.PrincipalOf(r.GetIdentity(), workspaces...)
	}
	if len(workspaces) == 0 && to.Workspace() != "" {
		workspaces = []string{to.Workspace()}
	}
	service, _, _ := strings.Cut(r.GetIdentity(), "#")
	if service == "sv::"+who.Service {
		service += "::replica"
	}
	p, err := policy.PrincipalOf(service, workspaces...)
	if err != nil {
		return nil, err
	}
	p.EndUser = who.Name
	return p, nil
}

// reason is the text of a decision for an operator, with a hint about missing input.
func reason(p *acl.Principal, d acl.Decision, text string) string {
	switch {
	case d.Reason != acl.ReasonNoWorkspace:
		return text
	case p.Kind == acl.User:
		return fmt.Sprintf("the result depends on the workspace; %s is offline, so specify one with --workspace", p.Name())
	}
	return "the result depends on the credential's workspaces; specify them with --workspace"
}

// place finds the workspace of a user for whom the request names none: that of the user's session,
// or else of the target address. It returns the source, or "" if there is none.
func (s *Service) place(ctx context.Context, p *acl.Principal, to address.Address) string {
	identity := p.Address.String()
	ws, from := to.Workspace(), fromAddress
	// A gateway that does not respond counts as not having the session. The response names the source
	// of the assumed workspace.
	if list, err := s.ListSessions(ctx, &adminv1.ListSessionsRequest{IdentityPrefix: identity, Kind: auth.KindUser}); err == nil {
		if i := slices.IndexFunc(list.GetSessions(), func(x *adminv1.Session) bool { return x.GetIdentity() == identity && x.GetWorkspace() != "" }); i >= 0 {
			ws, from = list.GetSessions()[i].GetWorkspace(), fromSession
		}
	}
	if ws == "" {
		return ""
	}
	p.Workspace = ws
	if p.Workspaces.IsEmpty() {
		p.Workspaces = acl.Workspaces(ws)
	}
	return from
}
