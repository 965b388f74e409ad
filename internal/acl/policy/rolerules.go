package policy

import (
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// RolePrefix begins the principal of a rule for a role.
const RolePrefix = "role::"

// parseRole sets the role of a rule whose principal names one.
func (r *Rule) parseRole() error {
	role, isRole := strings.CutPrefix(r.Principal, RolePrefix)
	switch {
	case !isRole:
		return nil
	case r.effect != acl.Allow:
		return invalid("effect", "must be allow for a role, because a deny rule would miss a token that lacks the claim; allow the agent to the other roles instead")
	case r.action != acl.ActionCall:
		return invalid("action", "must be call for a role; a call rule also covers the user's messages and tasks")
	case !acl.ValidRole(role) || strings.Contains(role, "*") || strings.Contains(role, "::"):
		return invalid("principal", "is %.64q; expected one role of 1 to %d bytes without * or ::, such as role::hr", r.Principal, acl.MaxRoleBytes)
	}
	r.role = role
	return nil
}

// NamesRole implements [acl.Rules].
func (s *Set) NamesRole(role string, a address.Address) bool {
	if a.IsZero() {
		return len(s.agentsOfRole[role]) > 0
	}
	return s.allowsRole(role, agentAt(a))
}

func (s *Set) allowsRole(role string, to agent) bool {
	return s.agentsOfRole[role].match(to)
}

func (s *Set) allowsAnyRole(roles *acl.Roles, to agent) bool {
	return slices.ContainsFunc(roles.In(to.workspace), func(role string) bool { return s.allowsRole(role, to) })
}

// addRoleRule indexes a rule for a role.
func (s *Set) addRoleRule(r *Rule) {
	if s.agentsOfRole[r.role] == nil {
		s.agentsOfRole[r.role] = agentPatterns{}
	}
	s.agentsOfRole[r.role][r.agent] = true
}
