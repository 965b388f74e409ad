package policy

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// A call rule is a rule with the action call. Its principal is a person or a role, and its address is a pool,
// which stands for all addresses of one agent. Call rules use the same kind of trie as the other rules. There, a
// user is us::ID::*, and an end user sv::SERVICE::DIGEST. The name of an end user can have any character, so
// only its digest is a valid segment. The same holds for the name of a role.

// maxEndUser is the maximum length of an end user's name, in bytes.
const maxEndUser = 256

// agent is a workspace and an implementation. In a rule, each may be *.
type agent struct{ workspace, implementation string }

func agentAt(a address.Address) agent { return agent{a.Workspace(), a.Implementation()} }

func (pattern agent) covers(a agent) bool {
	return fitsSegment(pattern.workspace, a.workspace) && fitsSegment(pattern.implementation, a.implementation)
}

// agentPatterns marks the agents that rules name.
type agentPatterns map[agent]bool

// match reports whether a marked pattern covers an agent.
func (m agentPatterns) match(a agent) bool {
	return m[a] || m[agent{a.workspace, "*"}] || m[agent{"*", a.implementation}] || m[agent{"*", "*"}]
}

// segmentsOf returns the name of a person in the trie.
func segmentsOf(who acl.Person) [3]string {
	switch {
	case who.Service == "":
		return [3]string{"us", who.Name, "*"}
	case who.Name == "*":
		return [3]string{"sv", who.Service, "*"}
	}
	return [3]string{"sv", who.Service, digestOf(who.Name)}
}

func digestOf(name string) string {
	digest := sha256.Sum256([]byte(name))
	return hex.EncodeToString(digest[:16])
}

// parseCallRule checks the forms of a call rule's patterns, and returns its principal as the trie has it.
// It rejects a rule for one window or for one instance of an agent, because a user could evade that rule by
// using another window or address.
func (r *Rule) parseCallRule() (principal string, err error) {
	pool := strings.Split(r.Address, "::")
	if len(pool) != 3 || pool[0] != "tb" {
		return "", invalid("address", "is %.64q; a call rule names a pool, such as tb::shop::billing, which stands for all addresses of that agent", r.Address)
	}
	r.agent = agent{pool[1], pool[2]}
	if r.role != "" {
		return RolePrefix + digestOf(r.role), nil
	}
	who := acl.PersonOf(r.Principal)
	isUser := r.Principal == "us::"+who.Name+"::*"
	isEndUser := who.Service != "" && r.Principal == "sv::"+who.Service+"#"+who.Name
	switch {
	case !isUser && !isEndUser:
		return "", invalid("principal", "is %.64q; a call rule names all windows of a user, such as us::ann::*, a role, such as role::hr, or an end user, such as sv::web#ann", r.Principal)
	case len(who.Name) > maxEndUser || !utf8.ValidString(who.Name):
		return "", invalid("principal", "must have a name of at most %d bytes of UTF-8", maxEndUser)
	case who.Name != "*" && strings.Contains(who.Name, "*"):
		return "", invalid("principal", "is %.64q; * stands only for a whole name", r.Principal)
	}
	segments := segmentsOf(who)
	return strings.Join(segments[:], "::"), nil
}

// DecideCall implements [acl.Rules]. It denies a broadcast if it denies any agent of that workspace.
// If a deny rule closes one agent and another is reserved, the deny rule is the reason.
func (s *Set) DecideCall(who acl.Person, a address.Address) acl.Decision {
	if len(s.reserved) == 0 {
		return acl.Decision{Allowed: true}
	}
	person := segmentsOf(who)
	if a.Prefix() != address.PrefixAllAgents {
		return s.decideAgent(person[:], who.Roles, agentAt(a))
	}
	result := acl.Decision{Allowed: true}
	for named := range s.reserved {
		switch d := s.decideAgent(person[:], who.Roles, agent{a.Workspace(), named.implementation}); d.Reason {
		case acl.ReasonCallRule:
			return d
		case acl.ReasonReserved:
			result = d
		}
	}
	return result
}

func (s *Set) decideAgent(person []string, roles *acl.Roles, to agent) acl.Decision {
	effect := s.actions[acl.ActionCall].find([]string{"tb", to.workspace, to.implementation}, person, 0).effect()
	switch {
	case effect == acl.Deny:
		return acl.Decision{Reason: acl.ReasonCallRule}
	case effect == acl.NoEffect && s.reserved.match(to) && !s.allowsAnyRole(roles, to):
		return acl.Decision{Reason: acl.ReasonReserved}
	}
	return acl.Decision{Allowed: true}
}

// callRulesFor lists the call rules that match a person and an address. If the agent is reserved for
// other people, it also lists the allow rules that reserve it.
func (s *Set) callRulesFor(who acl.Person, a address.Address) (list []*Rule) {
	if who == (acl.Person{}) || !acl.ReachesAgents(a) {
		return nil
	}
	person := segmentsOf(who)
	forOthers := s.DecideCall(who, a).Reason == acl.ReasonReserved
	for _, r := range s.rules {
		if r.action != acl.ActionCall || !fitsSegment(r.agent.workspace, a.Workspace()) {
			continue
		}
		reached := a.Prefix() == address.PrefixAllAgents || fitsSegment(r.agent.implementation, a.Implementation())
		hasRole := slices.Contains(who.Roles.In(a.Workspace()), r.role)
		concerned := hasRole || r.principal.Match(strings.Join(person[:], "::")) || forOthers && r.effect == acl.Allow
		if reached && concerned {
			list = append(list, r)
		}
	}
	return list
}
