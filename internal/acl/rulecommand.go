package acl

import (
	"strings"

	"github.com/aether-gateway/gateway/internal/wire/address"
)

// RuleCommand returns the shell command that adds a rule for sends, given its two patterns.
func RuleCommand(effect Effect, principal, target string) string {
	return "gateway rule add " + effect.String() + " --principal " + shellQuote(principal) + " --address " + shellQuote(target)
}

func shellQuote(s string) string { return "'" + strings.ReplaceAll(s, "'", `'\''`) + "'" }

// allowHint completes the denial of a send to a service or a bridge with the rule that would allow it. It
// returns "" for any other address, and for a user, to whom an operator's command is of no use.
func allowHint(p *Principal, to address.Address) string {
	if p.Kind == User || p.Name() == "" || to.Prefix() != address.PrefixService && to.Prefix() != address.PrefixBridge {
		return ""
	}
	return "; an operator can allow it with: " + RuleCommand(Allow, anyInstance(p.Name()), anyInstance(to.String()))
}

// anyInstance returns the pattern for all instances of an identity's implementation, because a replica
// has a new name after each start.
func anyInstance(identity string) string {
	segments := strings.Split(identity, "::")
	if len(segments) > 2 { // a shorter one names no implementation
		segments[len(segments)-1] = "*"
	}
	return strings.Join(segments, "::")
}
