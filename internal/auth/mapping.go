package auth

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/aether-gateway/gateway/internal/wire/address"
)

// Mapping is the identity derived from a provider's token, with the details of the derivation.
type Mapping struct {
	Claims Claims
	// Rules are the numbers of the rules that applied, from 1.
	Rules []int
	// Ignored are the values of the workspaces claim that name no workspace.
	Ignored []string
	// ClaimedRoles are the values of the roles claim, and the keys of the claim that [ClaimNames.RoleKeys] names.
	ClaimedRoles []string
}

// Map derives the claims from a token's payload. It checks the audience and the
// provider's requirements, but neither the signature nor the times. With an
// error, it returns the mapping as far as it got.
func (p *Provider) Map(payload []byte) (m Mapping, err error) {
	set, err := parseClaimSet(payload)
	if err != nil {
		return m, err
	}
	m.Claims, err = p.registered(set)
	if err != nil {
		return m, err
	}
	c := &m.Claims
	if !slices.ContainsFunc(c.Audience, func(a string) bool { return slices.Contains(p.o.Audiences, a) }) {
		return m, fmt.Errorf("%w: expected one of %q", ErrAudience, p.o.Audiences)
	}
	if err := p.checkRequirements(set); err != nil {
		return m, err
	}
	ofKind := p.applyRules(set, &m)
	if c.Kind == "" {
		// Another product's claim of the same name does not make a token invalid.
		c.Kind = set.value(p.o.Claims.Kind)
		if !slices.Contains(Kinds(), c.Kind) || c.Kind == KindViewer && !slices.Contains(p.o.Kinds, KindViewer) {
			c.Kind = KindUser
		}
	}
	if err := allowKind(p.o.Kinds, c.Kind); err != nil {
		return m, err
	}
	// A viewer reads the calls of all users, so what lets every employee into a workspace must not count for it.
	switch {
	case c.Kind == KindOperator, slices.Contains(c.Workspaces, AllWorkspaces):
		c.Workspaces = []string{AllWorkspaces}
	case c.Kind != KindViewer:
		c.Workspaces = sortedSet(slices.Concat(c.Workspaces, p.o.Workspaces, p.claimedWorkspaces(set, &m)))
	case ofKind != nil:
		c.Workspaces = sortedSet(slices.Clone(ofKind.Workspaces))
	default:
		c.Workspaces = sortedSet(p.claimedWorkspaces(set, &m))
	}
	m.ClaimedRoles = append(set.values(p.o.Claims.Roles), set.keys(p.o.Claims.RoleKeys)...)
	c.Roles = sortedSet(append(c.Roles, m.ClaimedRoles...))
	switch c.Kind {
	case KindUser:
		c.User, err = p.user(set)
		if err = cmp.Or(err, p.checkScopes(set)); err != nil {
			return m, err
		}
	case KindOperator, KindViewer:
	default:
		c.Impl, c.Spec = cmp.Or(c.Impl, set.value(p.o.Claims.Impl)), cmp.Or(c.Spec, set.value(p.o.Claims.Spec))
	}
	c.Subject = cmp.Or(c.Subject, c.defaultSubject())
	return m, c.check()
}

// registered reads the claims that all JWTs share.
func (p *Provider) registered(set claimSet) (c Claims, err error) {
	c = Claims{Issuer: p.Issuer(), ID: set.value("jti"), Subject: set.value("sub"), Audience: set.values("aud")}
	if c.Subject != "" && p.o.UserNamespace != "" {
		c.Subject = p.o.UserNamespace + ":" + c.Subject
	}
	// A token with an audience is for that audience, whichever client asked for it.
	if client := cmp.Or(set.value("client_id"), set.value("azp")); len(c.Audience) == 0 && client != "" {
		c.Audience = []string{client}
	}
	var errs [3]error
	c.IssuedAt, errs[0] = set.time("iat")
	c.NotBefore, errs[1] = set.time("nbf")
	c.ExpiresAt, errs[2] = set.time("exp")
	return c, cmp.Or(errs[:]...)
}

// applyRules adds what the matching rules grant. It returns the rule that has set the kind, or nil.
func (p *Provider) applyRules(set claimSet, m *Mapping) (ofKind *Rule) {
	c := &m.Claims
	for i := range p.o.Rules {
		r := &p.o.Rules[i]
		if r.Kind != "" && c.Kind != "" || r.When.unmet(set) != "" {
			continue
		}
		if r.Kind != "" {
			c.Kind, c.Impl, c.Spec = r.Kind, r.Impl, r.Spec
			ofKind = r
		}
		m.Rules = append(m.Rules, i+1)
		c.Workspaces, c.Roles = append(c.Workspaces, r.Workspaces...), append(c.Roles, r.Roles...)
	}
	return ofKind
}

// claimedWorkspaces returns the workspaces that the token names, and adds the claim's other values to m.Ignored.
func (p *Provider) claimedWorkspaces(set claimSet, m *Mapping) (names []string) {
	for _, value := range set.values(p.o.Claims.Workspaces) {
		if name, ok := strings.CutPrefix(value, p.o.WorkspacePrefix); ok && address.ValidWorkspace(name) == nil {
			names = append(names, name)
		} else {
			m.Ignored = append(m.Ignored, value)
		}
	}
	return names
}

// user returns the user id of a token.
func (p *Provider) user(set claimSet) (string, error) {
	claim := p.o.Claims.User
	switch name := set.value(claim); {
	case name == "":
		return "", fmt.Errorf("%w: the user claim %s is missing or is not one value", ErrClaims, claim)
	case strings.ContainsRune(name, utf8.RuneError): // JSON decoding gives it for different invalid names
		return "", fmt.Errorf("%w: the user claim %s is not valid Unicode", ErrClaims, claim)
	case claim == "email" && set.value("email_verified") == "false":
		return "", fmt.Errorf("%w: the provider has not verified the email address", ErrRequirement)
	default:
		return UserID(p.o.UserNamespace, name), nil
	}
}

func sortedSet(names []string) []string {
	slices.Sort(names)
	return slices.Compact(names)
}
