package orchestrator

import (
	"errors"
	"fmt"
	"strings"

	"github.com/aether-gateway/gateway/internal/wire/address"
)

// anySpecifier takes the place of the specifier in a pattern.
const anySpecifier = "*"

// Scope is what a launcher serves: a pool, one identity, or a pattern. A pattern, such as ag::shop::support::*,
// matches every specifier.
type Scope struct {
	// member is the address itself, or one that the pattern matches.
	member  address.Address
	pattern bool
}

// ParseScope parses the address or the pattern of a launcher. Its error may be shown to clients.
func ParseScope(text string) (Scope, error) {
	prefix, pattern := strings.CutSuffix(text, "::"+anySpecifier)
	member := text
	if pattern {
		member = prefix + "::x"
	}
	a, err := address.Parse(member)
	invalid, _ := errors.AsType[*address.ParseError](err)
	switch {
	case strings.Contains(member, anySpecifier), pattern && (strings.Count(text, "::") != 3 || patternOf(text) == ""):
		return Scope{}, fmt.Errorf("%.256q is not a pattern such as ag::WORKSPACE::IMPLEMENTATION::*: only the whole specifier of an ag or tu address can be *", text)
	case pattern && invalid != nil: // its own text would quote the member
		return Scope{}, fmt.Errorf("%.256q is not a pattern: %v", text, invalid.Reason)
	case err != nil:
		return Scope{}, fmt.Errorf("%.256q: %w", text, err)
	case !canLaunch(a):
		return Scope{}, fmt.Errorf("%.256q: expected a pool tb::WORKSPACE::IMPLEMENTATION, or an ag or tu address", text)
	}
	return Scope{a, pattern}, nil
}

// Workspace returns the workspace of the scope's addresses.
func (s Scope) Workspace() string { return s.member.Workspace() }

// Implementation returns their implementation.
func (s Scope) Implementation() string { return s.member.Implementation() }

// IsPattern reports whether the scope is a pattern.
func (s Scope) IsPattern() bool { return s.pattern }

// IsIdentity reports whether the scope is one identity, which can have only one process.
func (s Scope) IsIdentity() bool { return !s.pattern && isNamed(s.member) }

// String returns the text that [ParseScope] takes.
func (s Scope) String() string {
	if s.pattern {
		return patternOf(s.member.String())
	}
	return s.member.String()
}

// covers reports whether an address is in the scope.
func (s Scope) covers(target string) bool {
	return target == s.member.String() || s.pattern && patternOf(target) == s.String()
}

// patternOf returns the pattern that matches a valid address, or "" if it is not an ag or tu address.
func patternOf(identity string) string {
	if !strings.HasPrefix(identity, "ag::") && !strings.HasPrefix(identity, "tu::") {
		return ""
	}
	return identity[:strings.LastIndex(identity, "::")] + "::" + anySpecifier
}

// prefixOf returns what the identities of a pattern begin with.
func prefixOf(pattern string) string { return strings.TrimSuffix(pattern, anySpecifier) }

// isNamed reports whether an address is an identity whose specifier the sender chooses.
func isNamed(a address.Address) bool {
	return a.Prefix() == address.PrefixAgent || a.Prefix() == address.PrefixUniqueTask
}

// canLaunch reports whether a process can be launched for a kind of address.
func canLaunch(a address.Address) bool {
	return isNamed(a) || a.Prefix() == address.PrefixTaskBroadcast
}
