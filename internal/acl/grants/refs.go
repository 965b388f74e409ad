package grants

import (
	"slices"
	"strings"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/policy"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// ref names a principal by its kind and identity. A bare user id names all windows of that user.
type ref struct{ kind, id string }

func (r ref) wire() *aetherv1.PrincipalRef {
	if r.kind == "" {
		return nil
	}
	return &aetherv1.PrincipalRef{PrincipalType: r.kind, PrincipalId: r.id}
}

// refKinds maps each principal type on the wire to the kinds that it accepts.
var refKinds = map[string][]acl.Kind{
	"agent":           {acl.Agent},
	"task":            {acl.UniqueTask, acl.Task},
	"unique_task":     {acl.UniqueTask},
	"non_unique_task": {acl.Task},
	"user":            {acl.User},
	"workflow_engine": {acl.WorkflowEngine},
	"metrics_bridge":  {acl.MetricsBridge},
	"orchestrator":    {acl.Orchestrator},
	"service":         {acl.Service},
	"bridge":          {acl.Bridge},
}

// parseRef validates a client's reference. field names it in errors.
func parseRef(field, kind, id string) (ref, *wireerr.Error) {
	kinds, known := refKinds[strings.ToLower(kind)]
	switch {
	case !known:
		return ref{}, wireerr.New(wireerr.InvalidArgument, "%s: %.32q is not a principal type", field, kind)
	case kinds[0] == acl.User && !strings.Contains(id, "::"):
		if err := address.ValidSegment(id); err != nil {
			return ref{}, wireerr.New(wireerr.InvalidArgument, "%s: the user id: %v", field, err)
		}
		return ref{acl.User.String(), id}, nil
	}
	p, err := policy.PrincipalOf(id)
	if err != nil {
		return ref{}, wireerr.New(wireerr.InvalidArgument, "%s: %v", field, err)
	}
	if !slices.Contains(kinds, p.Kind) {
		return ref{}, wireerr.New(wireerr.InvalidArgument, "%s: the type %.32q does not match %.64q", field, kind, id)
	}
	return ref{p.Kind.String(), id}, nil
}

// refOf returns the reference to a principal. For a user, it covers all windows.
func refOf(p *acl.Principal) ref {
	if p.Kind == acl.User {
		return ref{p.Kind.String(), p.Address.UserID()}
	}
	return ref{p.Kind.String(), p.Name()}
}

// refersTo reports whether a reference names the principal. Identities contain "::" and user ids
// do not, so the two cannot collide.
func refersTo(kind, id string, p *acl.Principal) bool {
	if id == "" || kind != p.Kind.String() {
		return false
	}
	return id == p.Name() || p.Kind == acl.User && id == p.Address.UserID()
}

// same reports whether two references name the same principal. All windows of a user count as one.
func (r ref) same(other ref) bool { return r.kind == other.kind && r.owner() == other.owner() }

// owner returns the user id for a user's window, and the identity otherwise.
func (r ref) owner() string {
	if r.kind == acl.User.String() {
		if a, err := address.Parse(r.id); err == nil {
			return a.UserID()
		}
	}
	return r.id
}

// ruleAddress returns an address by which access rules can match the principal, or zero.
func (r ref) ruleAddress(workspaces acl.WorkspaceSet) address.Address {
	if a, err := address.Parse(r.id); err == nil {
		return a
	}
	if r.kind == acl.User.String() {
		if names := workspaces.Names(); len(names) > 0 {
			if a, err := address.UserWorkspace(r.id, names[0]); err == nil {
				return a
			}
		}
	}
	return address.Address{}
}

// workspace returns the workspace in the principal's address, or "".
func (r ref) workspace() string {
	if a, err := address.Parse(r.id); err == nil {
		return a.Workspace()
	}
	return ""
}
