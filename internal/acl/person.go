package acl

import (
	"strings"

	"github.com/aether-gateway/gateway/internal/wire/address"
)

// Person is a user, or an end user of a service. The zero value is no person.
type Person struct {
	// Service is the implementation of an end user's service, or "" for a user.
	Service string
	Name    string
	// Roles is nil for an end user.
	Roles *Roles
}

// Person returns the user that p is, or the end user for whom it acts.
func (p *Principal) Person() Person {
	switch {
	case p.Kind == User:
		return Person{Name: p.Address.UserID(), Roles: p.Roles}
	case p.EndUser != "":
		return Person{Service: p.Address.Implementation(), Name: p.EndUser}
	}
	return Person{}
}

// PersonOf returns the person in a name such as us::ann::, sv::web#ann or sv::web::1#ann. It does not
// validate the segments.
func PersonOf(name string) Person {
	identity, endUser, _ := strings.Cut(name, "#")
	prefix, rest, _ := strings.Cut(identity, "::")
	first, _, _ := strings.Cut(rest, "::")
	switch {
	case prefix == address.PrefixUser.String():
		return Person{Name: first}
	case prefix == address.PrefixService.String() && endUser != "":
		return Person{Service: first, Name: endUser}
	}
	return Person{}
}

// ReachesAgents reports whether the workers of an implementation can receive what is sent to a. An
// agent's replicas connect as tasks, so the addresses of tasks count too.
func ReachesAgents(a address.Address) bool { return (agents | tasks).has(a.Prefix()) }

// DecideFor checks the call rules for a request that a person makes, or that an agent makes for that
// person. It allows a request without a person. rules may be nil.
func DecideFor(who Person, a address.Address, rules Rules) Decision {
	if who == (Person{}) || rules == nil || !ReachesAgents(a) {
		return allow()
	}
	return rules.DecideCall(who, a)
}

// ByCallRule reports whether the rules with the action call are the cause of a denial.
func (d Decision) ByCallRule() bool { return d.Reason == ReasonCallRule || d.Reason == ReasonReserved }
