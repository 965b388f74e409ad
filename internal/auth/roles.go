package auth

import (
	"strings"

	"github.com/aether-gateway/gateway/internal/acl"
)

// ownRoles returns the roles of claims that no provider has mapped.
func (c *Claims) ownRoles() *acl.Roles {
	if c.Kind != KindUser {
		return nil
	}
	return acl.NewRoles(c.scope(), c.Roles, nil)
}

// mappedRoles returns the roles of a provider's token as permissions and handlers see them. They must not
// cross tenants: those of a rule count only in the workspaces that it names, if any, and those of the claim
// stay in the provider's namespace. The roles of rules come first, so [acl.Roles.Kept] prefers them.
func (v *Verifier) mappedRoles(p *Provider, m *Mapping) *acl.Roles {
	if m.Claims.Kind != KindUser {
		return nil
	}
	var common []string
	byWorkspace := map[string][]string{}
	for _, number := range m.Rules {
		rule := &p.o.Rules[number-1]
		for _, role := range rule.Roles {
			if len(rule.Workspaces) == 0 {
				common = append(common, role)
			}
			for _, workspace := range rule.Workspaces {
				byWorkspace[workspace] = append(byWorkspace[workspace], role)
			}
		}
	}
	for _, role := range m.ClaimedRoles {
		switch {
		case role == "":
		case p.o.UserNamespace != "":
			common = append(common, p.o.UserNamespace+":"+role)
		case !v.hasNamespace(role):
			common = append(common, role)
		}
	}
	return acl.NewRoles(m.Claims.scope(), common, byWorkspace)
}

// hasNamespace reports whether a role begins with the namespace of a provider. Other roles with a colon,
// such as read:orders, are ordinary names.
func (v *Verifier) hasNamespace(role string) bool {
	prefix, _, found := strings.Cut(role, ":")
	if !found || prefix == "" {
		return false
	}
	for _, p := range v.providers {
		if p.o.UserNamespace == prefix {
			return true
		}
	}
	return false
}
