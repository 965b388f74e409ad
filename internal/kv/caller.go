package kv

import (
	"cmp"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/base/loglimit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// Caller is the principal that makes a request.
type Caller struct {
	Principal acl.Principal
	// Identity is the identity string, and Session the session's id.
	Identity, Session string
	// Implementation is that of an agent, task or service. It is ignored for other kinds.
	Implementation string
	// Home is the result of [Service.Home].
	Home string
	// Warned records that the session has caused the warning about an ignored user. It may be nil.
	Warned *atomic.Bool
}

// The stored scope values. They equal the wire's, with additional ones for checkpoints and engines.
const (
	scopeGlobal              = uint8(aetherv1.KVOperation_SCOPE_GLOBAL)
	scopeWorkspace           = uint8(aetherv1.KVOperation_SCOPE_WORKSPACE)
	scopeUser                = uint8(aetherv1.KVOperation_SCOPE_USER)
	scopeUserWorkspace       = uint8(aetherv1.KVOperation_SCOPE_USER_WORKSPACE)
	scopeGlobalExclusive     = uint8(aetherv1.KVOperation_SCOPE_GLOBAL_EXCLUSIVE)
	scopeWorkspaceExclusive  = uint8(aetherv1.KVOperation_SCOPE_WORKSPACE_EXCLUSIVE)
	scopeUserShared          = uint8(aetherv1.KVOperation_SCOPE_USER_SHARED)
	scopeUserWorkspaceShared = uint8(aetherv1.KVOperation_SCOPE_USER_WORKSPACE_SHARED)
	scopeWorkspaceShared     = uint8(aetherv1.KVOperation_SCOPE_WORKSPACE_SHARED)
	scopeCheckpoint          = store.KVCheckpointScope
	scopeEngineNames         = uint8(110)
)

// place is the set of keys that a request addresses.
type place struct {
	space store.KVSpace
	// name identifies the keyspace in access rules. A single key is name + "::" + key.
	name string
	// account is who the keys are counted for.
	account store.KVAccount
}

// checkKind rejects the kinds of principal that have no keys.
func (c *Caller) checkKind() *wireerr.Error {
	switch c.Principal.Kind {
	case acl.Agent, acl.UniqueTask, acl.Task, acl.Service, acl.WorkflowEngine, acl.MetricsBridge:
		return nil
	}
	return wireerr.New(wireerr.InvalidPrincipal, "a principal of kind %s has no keys", c.Principal.Kind)
}

// implementation returns the implementation under which the caller's keys are stored. Kinds
// without one get a name that no implementation can have.
func (c *Caller) implementation() string {
	switch c.Principal.Kind {
	case acl.WorkflowEngine, acl.MetricsBridge:
		return "#" + c.Principal.Kind.String()
	}
	return c.Implementation
}

// workspace returns the workspace of a request, if the caller may use it.
func (s *Service) workspace(c *Caller, named string) (string, *wireerr.Error) {
	p := &c.Principal
	if p.Kind.WorkspaceScoped() {
		if named != "" && named != p.Workspace {
			return "", wireerr.New(wireerr.PermissionDenied, "the keys of another workspace are not accessible")
		}
		return p.Workspace, nil
	}
	if named == "" {
		only, ok := p.Workspaces.Only()
		if !ok {
			return "", wireerr.New(wireerr.InvalidArgument, "workspace is missing: a principal of kind %s must specify it", p.Kind)
		}
		named = only
	}
	if !acl.CoversWorkspace(p, named) {
		return "", wireerr.New(wireerr.PermissionDenied, "the credential does not cover this workspace")
	}
	if s.o.Spaces != nil {
		if _, exists := s.o.Spaces.Check(named); !exists {
			return "", wireerr.New(wireerr.NotFound, "workspace %.64q does not exist", named)
		}
	}
	return named, nil
}

// warnOfIgnoredUser logs once for each session. The request is valid, but may be a mistake: the public Python
// SDK sends the default scope for a name that it does not know.
func (s *Service) warnOfIgnoredUser(c *Caller, scope string) {
	if c.Warned == nil || !c.Warned.Swap(true) {
		s.o.Logger.Warn("a key request names a user, but all users share its scope; check the scope's spelling", "identity", c.Identity, "scope", scope)
	}
}

// place resolves a scope to the keys that it means for the caller.
func (s *Service) place(c *Caller, scope aetherv1.KVOperation_Scope, workspace, user string) (pl place, err *wireerr.Error) {
	if err = c.checkKind(); err != nil {
		return pl, err
	}
	if scope == aetherv1.KVOperation_SCOPE_UNSPECIFIED {
		scope = aetherv1.KVOperation_SCOPE_WORKSPACE
	}
	if s.o.SharedScopes && scope == aetherv1.KVOperation_SCOPE_WORKSPACE {
		scope = aetherv1.KVOperation_SCOPE_WORKSPACE_SHARED
	}
	scopeName, known := scopeNames[scope]
	if !known {
		return pl, wireerr.New(wireerr.InvalidArgument, "scope %d is unknown", scope)
	}
	sp := &pl.space
	sp.Scope = uint8(scope)
	if (sp.Scope == scopeGlobal || sp.Scope == scopeUser) && s.o.Isolate && c.Principal.Confined() {
		return place{}, wireerr.New(wireerr.PermissionDenied,
			"workspaces.isolate denies the scope %s, which all workspaces share; use the scope user_workspace or workspace", scopeName)
	}
	switch sp.Scope {
	case scopeWorkspace, scopeUserWorkspace, scopeWorkspaceExclusive, scopeUserWorkspaceShared, scopeWorkspaceShared:
		sp.Workspace, err = s.workspace(c, workspace)
		if err != nil {
			return place{}, err
		}
	}
	switch sp.Scope {
	case scopeGlobal, scopeWorkspace, scopeUser, scopeUserWorkspace:
		if sp.Scope != scopeGlobal || !s.o.SharedScopes {
			sp.Implementation = c.implementation()
		}
	}
	switch sp.Scope {
	case scopeGlobalExclusive, scopeWorkspaceExclusive:
		sp.Owner = c.Identity
	case scopeUser, scopeUserWorkspace, scopeUserShared, scopeUserWorkspaceShared:
		if address.ValidSegment(user) != nil && !store.IsCallerKeyOwner(user) {
			return place{}, wireerr.New(wireerr.InvalidArgument, "user_id must name the user of this scope")
		}
		sp.Owner = user
	}
	if user != "" && sp.Owner != user {
		s.warnOfIgnoredUser(c, scopeName)
	}
	if sp.Scope == scopeUserShared && !s.sharesWorkspace(c, user) {
		return place{}, wireerr.New(wireerr.PermissionDenied, "the user is not a member of any of the caller's workspaces")
	}
	if sp.Scope == scopeGlobalExclusive {
		// Deleting the identity's workspace also deletes these keys.
		sp.Workspace = cmp.Or(c.Home, c.Principal.Workspace)
	}
	pl.account = store.KVAccount{Name: c.account(sp), Writer: c.Principal.Workspace}
	parts := []string{scopeName, strings.TrimPrefix(sp.Implementation, "#"), sp.Owner}
	if sp.Scope != scopeGlobalExclusive {
		parts = slices.Insert(parts, 1, sp.Workspace)
	}
	pl.name = strings.Join(slices.DeleteFunc(parts, func(s string) bool { return s == "" }), "::")
	return pl, nil
}

var scopeNames = map[aetherv1.KVOperation_Scope]string{
	aetherv1.KVOperation_SCOPE_GLOBAL:                "global",
	aetherv1.KVOperation_SCOPE_WORKSPACE:             "workspace",
	aetherv1.KVOperation_SCOPE_USER:                  "user",
	aetherv1.KVOperation_SCOPE_USER_WORKSPACE:        "user_workspace",
	aetherv1.KVOperation_SCOPE_GLOBAL_EXCLUSIVE:      "global_exclusive",
	aetherv1.KVOperation_SCOPE_WORKSPACE_EXCLUSIVE:   "workspace_exclusive",
	aetherv1.KVOperation_SCOPE_USER_SHARED:           "user_shared",
	aetherv1.KVOperation_SCOPE_USER_WORKSPACE_SHARED: "user_workspace_shared",
	aetherv1.KVOperation_SCOPE_WORKSPACE_SHARED:      "workspace_shared",
}

// checkpoints returns the keyspace of the caller's checkpoints.
func (c *Caller) checkpoints() (place, *wireerr.Error) {
	if err := c.checkKind(); err != nil {
		return place{}, err
	}
	sp := store.KVSpace{Workspace: cmp.Or(c.Home, c.Principal.Workspace), Scope: scopeCheckpoint, Owner: c.Identity}
	return place{space: sp, name: "checkpoint::" + c.Identity, account: store.KVAccount{Name: c.account(&sp)}}, nil
}

// account returns the quota account of a space. That is its workspace, or else its
// implementation, the caller's workspace or the caller's implementation, in this order.
func (c *Caller) account(sp *store.KVSpace) string {
	switch {
	case sp.Workspace != "":
		return store.KVWorkspaceAccount + sp.Workspace
	case sp.Implementation != "":
		return "implementation " + sp.Implementation
	case c.Principal.Workspace != "":
		return store.KVWorkspaceAccount + c.Principal.Workspace
	}
	return "implementation " + c.implementation()
}

// sharesWorkspace reports whether the user is a member of one of the caller's workspaces. All
// implementations share a user's USER_SHARED keys, so unrelated callers must be kept out.
func (s *Service) sharesWorkspace(c *Caller, user string) bool {
	m := s.o.Members
	switch {
	case m == nil:
		return false
	case c.Principal.Kind.WorkspaceScoped():
		return m.InWorkspace(user, c.Principal.Workspace)
	}
	return m.InAny(user, c.Principal.Workspaces)
}

// permitted returns an error if a rule denies one of the actions on the name.
func (s *Service) permitted(c *Caller, name string, actions ...acl.Action) *wireerr.Error {
	for _, action := range actions {
		if s.denied(c, action, name) {
			return wireerr.New(wireerr.PermissionDenied, "a rule denies %s of these keys", action)
		}
	}
	return nil
}

func (s *Service) denied(c *Caller, action acl.Action, name string) bool {
	if s.o.Rules == nil {
		return false
	}
	denied := s.o.Rules.EffectOn(c.Identity, action, name) == acl.Deny
	if !denied && s.o.SharedScopes {
		s.warnOfLapsedRule(c, action, name)
	}
	return denied
}

// warnOfLapsedRule logs a permitted access that a rule denies under the name that it has without SharedScopes.
func (s *Service) warnOfLapsedRule(c *Caller, action acl.Action, name string) {
	parts := strings.Split(name, "::")
	implementation := strings.TrimPrefix(c.implementation(), "#")
	var former []string
	switch parts[0] {
	case "global":
		former = []string{"global", implementation}
	case "workspace_shared":
		former = []string{"workspace", parts[1], implementation}
	default:
		return
	}
	scope, key := parts[:len(former)-1], parts[len(former)-1:]
	if s.o.Rules.EffectOn(c.Identity, action, strings.Join(slices.Concat(former, key), "::")) != acl.Deny {
		return
	}
	_, due := s.warnings.Allow(loglimit.ForRequests, time.Now(), c.Identity)
	if due {
		s.o.Logger.Warn("a deny rule has no effect, because kv.shared_scopes renames its keys; add a rule with the new prefix",
			"identity", c.Identity, "action", action.String(), "old_prefix", strings.Join(former, "::"), "new_prefix", strings.Join(scope, "::"))
	}
}
