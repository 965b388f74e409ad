package policy

import (
	"fmt"
	"slices"
	"strings"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/subject"
)

// Warning flags a valid rule that may not do what its author meant.
type Warning struct {
	// Code is one of the codes below.
	Code string
	// Text is a sentence for the operator.
	Text string
	// Rules holds the ids of the first ten related rules.
	Rules []int64
}

// The codes of warnings.
const (
	// MeantAsSubtree flags a strict pattern whose final "*" matches one segment, although
	// deeper names exist.
	MeantAsSubtree = "meant_as_subtree"
	// MatchesNothing flags a pattern with a number of segments that no such name has.
	MatchesNothing = "matches_nothing"
	// OpensNothing flags an allow rule for addresses that no rule can open.
	OpensNothing = "opens_nothing"
	// Contradicts flags an overlap with rules of the opposite effect. The deny rule wins there.
	Contradicts = "contradicts"
	// Covered flags a rule that another rule of the same effect makes redundant.
	Covered = "covered"
	// Bypass flags a deny rule that leaves open a pool, or a pool's agents.
	Bypass = "bypass"
	// Reserves flags the first allow rule with the action call for an agent, which denies it to all other people.
	Reserves = "reserves"
)

// maxWarningIDs is the maximum number of ids in a warning.
const maxWarningIDs = 10

// Warnings checks a rule by itself and against others, which may include it.
func Warnings(r *Rule, others []*Rule) (list []Warning) {
	list = append(list, patternWarnings("principal", r.principal, r.principalForms())...)
	list = append(list, patternWarnings("address", r.address, r.targetForms())...)
	if r.effect == acl.Allow && r.action == acl.ActionSend {
		switch opensAny, matchesAny := opens(r.principal, r.address); {
		case opensAny || !matchesAny:
		case !openableAtAll(r.address):
			list = append(list, Warning{Code: OpensNothing, Text: fmt.Sprintf("no rule can allow access to the address %q", r.Address)})
		default:
			list = append(list, Warning{Code: OpensNothing, Text: fmt.Sprintf("no rule can allow access to the address %q for senders such as %q", r.Address, r.Principal)})
		}
	}
	reserves := func(x *Rule) bool { return x.effect == acl.Allow && x.action == acl.ActionCall }
	reservedBefore := func(x *Rule) bool { return x.ID != r.ID && reserves(x) && x.address.Covers(r.address) }
	if reserves(r) && !slices.ContainsFunc(others, reservedBefore) {
		list = append(list, Warning{Code: Reserves, Text: r.Address + " is now denied to all users and end users whom no allow rule with the action call names"})
	}
	var conflicting, covered []int64
	for _, o := range others {
		if o.ID == r.ID || o.action != r.action {
			continue
		}
		switch {
		case o.effect != r.effect:
			if r.principal.Overlaps(o.principal) && r.address.Overlaps(o.address) {
				conflicting = append(conflicting, o.ID)
			}
		case o.principal.Covers(r.principal) && o.address.Covers(r.address):
			covered = append(covered, o.ID)
		}
	}
	if n := len(conflicting); n > 0 {
		list = append(list, Warning{Contradicts, contradiction(r.effect, n), firstIDs(conflicting)})
	}
	if n := len(covered); n > 0 {
		list = append(list, Warning{Covered, fmt.Sprintf("%s the same effect already, for everything that this rule matches", rulesHave(n)), firstIDs(covered)})
	}
	return append(list, bypassWarnings(r, others)...)
}

// bypassWarnings checks that a deny rule for sends leaves no other way from the same sender to the same
// workers. An open way is only a warning, because an operator may intend it: agents can be set up to take
// calls only through their pool.
func bypassWarnings(r *Rule, others []*Rule) (list []Warning) {
	deniesSend := func(x *Rule) bool { return x.effect == acl.Deny && x.action == acl.ActionSend }
	if !deniesSend(r) {
		return nil
	}
	check := func(way, target string) {
		// The pattern consists of the rule's own segments and wildcards, so it compiles.
		to, _ := subject.CompileAddress(r.address.Grammar(), target)
		closes := func(x *Rule) bool { return deniesSend(x) && x.principal.Covers(r.principal) && x.address.Covers(to) }
		if closes(r) || slices.ContainsFunc(others, closes) {
			return
		}
		command := acl.RuleCommand(acl.Deny, r.Principal, target)
		if r.Grammar != "strict" {
			command += " --grammar " + r.Grammar
		}
		list = append(list, Warning{Code: Bypass, Text: fmt.Sprintf("this rule does not cover %s; to deny that too, run `%s`", way, command)})
	}
	matches := func(prefixes ...string) bool {
		return anyForm(addressForms, func(f form) bool { return slices.Contains(prefixes, f.prefix) && f.fits(r.address) })
	}
	segments := append(strings.Split(r.Address, "::"), "*", "*") // a final * can stand for several
	implementation := segments[1] + "::" + segments[2]
	if matches("ag", "tu", "ta") {
		check("the pool, which reaches the same agents or tasks", "tb::"+implementation)
	}
	if matches("tb") {
		check("the own addresses of the pool's agents", "ag::"+implementation+"::*")
	}
	return list
}

func contradiction(e acl.Effect, n int) string {
	if e == acl.Deny {
		return fmt.Sprintf("%s some of what this rule denies; where both match, it is denied", countRules(n, "allows", "allow"))
	}
	return fmt.Sprintf("%s some of what this rule allows; where both match, it is denied", countRules(n, "denies", "deny"))
}

func rulesHave(n int) string { return countRules(n, "has", "have") }

func countRules(n int, one, many string) string {
	if n == 1 {
		return "another rule " + one
	}
	return fmt.Sprintf("%d other rules %s", n, many)
}

func firstIDs(ids []int64) []int64 {
	slices.Sort(ids)
	return slices.Clip(ids[:min(len(ids), maxWarningIDs)])
}

// patternWarnings checks one pattern. Nil forms allow any name.
func patternWarnings(field string, p *subject.Pattern, forms []form) (list []Warning) {
	if p.MeantAsSubtree() && matchesMoreAsSubtree(p, forms) {
		list = append(list, Warning{Code: MeantAsSubtree, Text: fmt.Sprintf(
			"the last * of the %s %q is exactly one segment in the strict grammar: use the grammar subtree to match all deeper segments", field, p)})
	}
	if matchesNothing(p, forms) {
		list = append(list, Warning{Code: MatchesNothing, Text: fmt.Sprintf("the %s %q %s", field, p, whyNothingMatches)})
	}
	return list
}

const whyNothingMatches = "matches nothing: no name of that kind has that number of segments; in the grammar subtree, a final * matches all deeper segments"

func matchesNothing(p *subject.Pattern, forms []form) bool {
	return forms != nil && !anyForm(forms, func(f form) bool { return f.fits(p) })
}

// checkHolds rejects a new deny rule that would stop no client. Such an allow rule fails closed, and only gets a
// warning. [Compile] accepts both, because stored rules must load.
func checkHolds(r *Rule) error {
	switch who := strings.Split(r.Principal, "::"); {
	case r.effect != acl.Deny:
	case matchesNothing(r.principal, r.principalForms()):
		return invalid("principal", "%q %s", r.Principal, whyNothingMatches)
	case matchesNothing(r.address, r.targetForms()):
		return invalid("address", "%q %s", r.Address, whyNothingMatches)
	case len(who) == 3 && who[0] == "us" && who[2] != "*":
		return invalid("principal", "names one window, but a user can open any other; write us::%s::*", who[1])
	}
	return nil
}

// matchesMoreAsSubtree reports whether the pattern would match more names in the subtree grammar.
func matchesMoreAsSubtree(p *subject.Pattern, forms []form) bool {
	if forms == nil {
		return true
	}
	wide, err := subject.CompileAddress(subject.Subtree, p.String())
	return err == nil && anyForm(forms, func(f form) bool { return f.fits(wide) && !f.fits(p) })
}

// opens reports whether an allow rule with these patterns can open any address to any
// principal, and whether the patterns match any names at all.
func opens(principals, addresses *subject.Pattern) (opensAny, matchesAny bool) {
	for _, from := range identityForms {
		if !from.fits(principals) {
			continue
		}
		for i, prefix := range address.Prefixes() {
			if addressForms[i].fits(addresses) {
				matchesAny = true
				if acl.CanOpen(from.kind, prefix) {
					return true, true
				}
			}
		}
	}
	return false, matchesAny
}

// openableAtAll reports whether the pattern matches a prefix that an allow rule can open.
func openableAtAll(p *subject.Pattern) bool {
	for i, prefix := range address.Prefixes() {
		if addressForms[i].fits(p) && acl.Openable(prefix) {
			return true
		}
	}
	return false
}
