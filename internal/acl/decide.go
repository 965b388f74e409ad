package acl

import "github.com/aether-gateway/gateway/internal/wire/address"

// Principal is an authenticated client, reduced to what permission checks need. The zero value
// is denied everything. Decide only reads it. Its owner may change Workspace between
// decisions, but not during one.
type Principal struct {
	Kind Kind
	// Address is where the principal receives messages, and the source stamped on its sends.
	// It is zero for orchestrators, workflow engines and metrics bridges.
	Address address.Address
	// Identity is the identity string of a principal without an address:
	// orc::implementation::specifier, wfe::instance or metrics::instance.
	Identity string
	// Workspace is the current workspace of an agent, task or user. It is "" for a user who
	// has not chosen one, and for the other kinds.
	Workspace string
	// Workspaces are those that the credential covers. A user may switch between them.
	Workspaces WorkspaceSet
	// Roles are those of a user's credential. Other kinds and the subjects of grants have none.
	Roles *Roles
	// EndUser is the person for whom a service makes the current request, or "".
	EndUser string
	// Represented marks the subject of a grant, for whom another principal makes the request.
	Represented bool
}

// Confined reports whether the principal is kept from what lies outside its workspaces.
// That spares a credential for all workspaces, and a bridge or metrics bridge whose credential names none.
func (p *Principal) Confined() bool {
	unnamedBridge := p.Kind.IsBridge() && p.Workspaces.IsEmpty()
	return !p.Workspaces.IsAll() && !unnamedBridge
}

// Exempt reports whether the principal is a bridge to which the workspace rule does not apply.
func (p *Principal) Exempt() bool { return p.Kind == Bridge && !p.Confined() }

// HasNamesakes reports whether a client in another workspace can have the same identity string as the principal.
// If so, the tasks and sends of that identity in other workspaces do not count as the principal's own.
func (p *Principal) HasNamesakes() bool {
	return p.Kind == WorkflowEngine || p.Confined() && !p.Kind.WorkspaceScoped()
}

// Name returns the identity string that rules match, or "" if none is assigned yet.
func (p *Principal) Name() string {
	if p.Address.IsZero() {
		return p.Identity
	}
	return p.Address.String()
}

// Members reports the workspace memberships of users. The send path calls it concurrently, so
// its methods must not block or allocate. They report false for an unknown user.
type Members interface {
	// InWorkspace reports whether the user is a member of the workspace.
	InWorkspace(userID, workspace string) bool
	// InAny reports whether the user is a member of any workspace in the set.
	InAny(userID string, set WorkspaceSet) bool
	// Barred reports whether an operator has removed the user from the workspace. It is false for "".
	Barred(userID, workspace string) bool
	// Lapse describes the former membership of a user who is not in the workspace.
	Lapse(userID, workspace string) Lapse
	// LapseInAny returns the user's greatest lapse among the workspaces in the set.
	LapseInAny(userID string, set WorkspaceSet) Lapse
}

// Decision is the result of a permission check. The zero value is a denial.
type Decision struct {
	Allowed bool
	Reason  Reason // ReasonNone if allowed
}

func allow() Decision        { return Decision{Allowed: true} }
func deny(r Reason) Decision { return Decision{Reason: r} }
func allowIf(ok bool, r Reason) Decision {
	if ok {
		return allow()
	}
	return deny(r)
}

// DecideWith checks whether p may send to a, by the matrix, the workspace rule, and then the access rules, which
// may be nil. With nil Members, no user is a member of any workspace. It is safe for concurrent use, and does
// not block or allocate.
func DecideWith(p *Principal, a address.Address, m Members, rules Rules) Decision {
	switch {
	case p == nil || !p.Kind.Known():
		return deny(ReasonUnknownSender)
	case a.IsZero():
		return deny(ReasonNoAddress)
	}
	d := decide(p, a, m)
	if rules != nil {
		d = refine(p, a, d, m, rules)
	}
	return d
}

func decide(p *Principal, a address.Address, m Members) Decision {
	if !inMatrix(p.Kind, a.Prefix()) {
		return deny(ReasonKind)
	}
	if p.Exempt() {
		return allow()
	}
	// The stored form of the metrics address names no workspace, so the workspace rule could
	// not apply. Clients send to metric::* or metric::{workspace}, and the gateway rewrites
	// that. A bridge may use it, and the caller checks the workspace that its message names.
	if a.IsMetricReceiver() {
		return allowIf(p.Kind == Bridge, ReasonStoredForm)
	}
	if p.Kind.WorkspaceScoped() {
		return inOwnWorkspace(p, a, m)
	}
	return inCoveredWorkspaces(p, a, m)
}

// inOwnWorkspace is the workspace rule for agents, tasks and users, which reach only their
// current workspace.
func inOwnWorkspace(p *Principal, a address.Address, m Members) Decision {
	switch {
	case p.Workspace == "":
		return deny(ReasonNoWorkspace)
	case a.Prefix() == address.PrefixUser:
		return reachUser(a.UserID(), p.Workspace, m)
	case a.IsMetricAny():
		return allow() // the metrics of the sender's own workspace
	}
	// An address without a workspace fails here, because the sender's is not empty.
	return allowIf(a.Workspace() == p.Workspace, ReasonWorkspace)
}

// inCoveredWorkspaces is the workspace rule for services, orchestrators, workflow engines and
// confined bridges, which reach the workspaces that their credential covers.
func inCoveredWorkspaces(p *Principal, a address.Address, m Members) Decision {
	switch {
	case p.Workspaces.IsEmpty():
		return deny(ReasonNoWorkspace)
	case a.Prefix() == address.PrefixUser:
		return reachUserInAny(a.UserID(), p.Workspaces, m)
	case a.IsMetricAny():
		// The message names the workspace, and the caller checks it with CoversWorkspace.
		return allow()
	}
	return allowIf(p.Workspaces.Covers(a.Workspace()), ReasonWorkspace)
}

// CoversWorkspace reports whether p may act in a workspace. Agents, tasks and users may act in
// their current one, exempt bridges in any, and the others in those that their credential
// covers. An invalid name is never covered.
func CoversWorkspace(p *Principal, ws string) bool {
	switch {
	case p == nil || !p.Kind.Known() || ws == "":
		return false
	case p.Kind.WorkspaceScoped():
		return ws == p.Workspace
	case p.Exempt() || p.Workspaces.IsAll():
		return address.ValidWorkspace(ws) == nil
	}
	return p.Workspaces.Covers(ws)
}
