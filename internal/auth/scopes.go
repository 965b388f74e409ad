package auth

import (
	"fmt"
	"slices"
	"strings"
)

// scopeClaims are the claims that hold a token's OAuth scopes.
var scopeClaims = []string{"scope", "scp"}

// signInScopes choose the claims or the tokens of a sign-in. Providers need not repeat them in a token.
var signInScopes = []string{"openid", "profile", "email", "address", "phone", "groups", "roles", "offline_access"}

// ScopeError is an [ErrRequirement] that a sign-in with other OAuth scopes can resolve.
type ScopeError struct {
	// Scopes are those to request from the token's provider. They may be empty.
	Scopes []string
	detail string
}

func (e *ScopeError) Error() string { return ErrRequirement.Error() + ": " + e.detail }

// Unwrap returns [ErrRequirement].
func (e *ScopeError) Unwrap() error { return ErrRequirement }

// checkRequirements checks a token against [ProviderOptions.Require].
func (p *Provider) checkRequirements(set claimSet) error {
	claim := p.o.Require.unmet(set)
	if claim == "" {
		return nil
	}
	detail := "the claim " + claim + " is missing or has another value"
	if slices.Contains(scopeClaims, claim) {
		return &ScopeError{Scopes: p.o.Scopes, detail: detail}
	}
	return fmt.Errorf("%w: %s", ErrRequirement, detail)
}

// checkScopes checks a user's token against [ProviderOptions.Scopes].
func (p *Provider) checkScopes(set claimSet) error {
	for _, scope := range p.o.Scopes {
		// Entra ID grants api://APPLICATION/NAME as NAME.
		name := scope[strings.LastIndexByte(scope, '/')+1:]
		granted := slices.Contains(set.values("scope"), scope) || slices.Contains(set.values("scp"), scope) || slices.Contains(set.values("scp"), name)
		if !granted && name != ".default" && !slices.Contains(signInScopes, scope) {
			return &ScopeError{Scopes: p.o.Scopes, detail: "it lacks the scope " + scope}
		}
	}
	return nil
}

// checkScopeNames applies the grammar of RFC 6749, which also makes a scope safe in a quoted header value.
func checkScopeNames(scopes []string) error {
	for _, scope := range scopes {
		if scope == "" || strings.ContainsFunc(scope, func(r rune) bool { return r <= ' ' || r > '~' || r == '"' || r == '\\' }) {
			return fmt.Errorf("%.64q is not one scope; expected a list of ASCII names without spaces, quotes or backslashes", scope)
		}
	}
	return nil
}
