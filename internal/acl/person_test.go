package acl_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/acl"
)

func TestPersonOfAPrincipal(t *testing.T) {
	t.Parallel()
	roles := acl.RolesIn("own", []string{"hr"})
	for _, c := range []struct {
		p    acl.Principal
		want acl.Person
	}{
		{acl.Principal{Kind: acl.User, Address: parse(t, "us::ann::1"), Roles: roles}, acl.Person{Name: "ann", Roles: roles}},
		{acl.Principal{Kind: acl.Service, Address: parse(t, "sv::web::1"), EndUser: "ann", Roles: roles}, acl.Person{Service: "web", Name: "ann"}},
		{acl.Principal{Kind: acl.Service, Address: parse(t, "sv::web::1")}, acl.Person{}},
		{acl.Principal{Kind: acl.Agent, Address: parse(t, "ag::own::i::s")}, acl.Person{}},
	} {
		if got := c.p.Person(); got != c.want {
			t.Errorf("%+v is %+v, want %+v", c.p, got, c.want)
		}
	}
}

func TestPersonOfAName(t *testing.T) {
	t.Parallel()
	for name, want := range map[string]acl.Person{
		"us::ann::":         {Name: "ann"},
		"us::ann::tab":      {Name: "ann"},
		"sv::web#ann":       {Service: "web", Name: "ann"},
		"sv::web::1#a::b#c": {Service: "web", Name: "a::b#c"},
		"sv::web::1":        {},
		"sv::web#":          {},
		"br::web::1#ann":    {},
		"ag::own::i::s":     {},
		"":                  {},
	} {
		if got := acl.PersonOf(name); got != want {
			t.Errorf("%q is %+v, want %+v", name, got, want)
		}
	}
}

func TestWhichAddressesReachAgentsOrUsers(t *testing.T) {
	t.Parallel()
	for column, target := range targets {
		a := parse(t, target)
		if want := slices.Contains(strings.Fields("ag ga tu ta tb"), column); acl.ReachesAgents(a) != want {
			t.Errorf("%s reaches agents: %t", a, !want)
		}
		if want := slices.Contains(strings.Fields("us uw gu"), column); acl.ReachesUsers(a) != want {
			t.Errorf("%s reaches users: %t", a, !want)
		}
	}
}

func TestCallRulesApplyOnlyBetweenAPersonAndAgents(t *testing.T) {
	t.Parallel()
	ann, reserving := acl.Person{Name: "ann"}, fixedRules{call: acl.ReasonReserved}
	for _, c := range []struct {
		who   acl.Person
		to    string
		rules acl.Rules
		want  acl.Reason
	}{
		{ann, "tb::own::i", reserving, acl.ReasonReserved},
		{ann, "tb::own::i", fixedRules{}, acl.ReasonNone},
		{ann, "tb::own::i", nil, acl.ReasonNone},
		{ann, "gu::own", reserving, acl.ReasonNone},
		{acl.Person{}, "tb::own::i", reserving, acl.ReasonNone},
	} {
		if d := acl.DecideFor(c.who, parse(t, c.to), c.rules); d != decision(c.want) {
			t.Errorf("%+v to %s, with %+v: %+v", c.who, c.to, c.rules, d)
		}
	}
}

// Callers let an open call continue despite a denial by a call rule, so that must be the last check.
func TestTheOrderOfTheChecksOnAPerson(t *testing.T) {
	t.Parallel()
	user, agent := senderIn(t, "user", "own"), senderIn(t, "agent", "own")
	represented, endUser := senderIn(t, "user", "own"), senderIn(t, "service", "own")
	represented.Represented, endUser.EndUser = true, "ann"
	closed := fixedRules{unlisted: true, call: acl.ReasonCallRule}
	closedButAllowed, closedAndDenied := closed, closed
	closedButAllowed.effect, closedAndDenied.effect = acl.Allow, acl.Deny
	for _, c := range []struct {
		name  string
		from  *acl.Principal
		to    string
		rules fixedRules
		want  acl.Reason
	}{
		{"a deny rule comes first", user, "tb::other::i", closedAndDenied, acl.ReasonRule},
		{"then the workspace", user, "tb::other::i", closed, acl.ReasonWorkspace},
		{"then the list", user, "tb::own::i", closed, acl.ReasonUnlisted},
		{"then the call rules", user, "tb::own::i", fixedRules{call: acl.ReasonCallRule}, acl.ReasonCallRule},
		{"an allow rule overrides the list", user, "tb::own::i", fixedRules{effect: acl.Allow, unlisted: true}, acl.ReasonNone},
		{"an allow rule does not override a call rule", user, "tb::own::i", closedButAllowed, acl.ReasonCallRule},
		{"not even in another workspace", user, "tb::other::i", closedButAllowed, acl.ReasonCallRule},
		{"only call rules bind a grant's subject", represented, "tb::own::i", closed, acl.ReasonCallRule},
		{"only call rules bind an end user", endUser, "tb::own::i", closed, acl.ReasonCallRule},
		{"neither binds an agent", agent, "tb::own::i", closed, acl.ReasonNone},
		{"neither closes the addresses of users", user, "gu::own", closed, acl.ReasonNone},
	} {
		if d := acl.DecideWith(c.from, parse(t, c.to), nil, c.rules); d != decision(c.want) {
			t.Errorf("%s: %+v, want %q", c.name, d, c.want)
		}
	}
}

func TestOnlyTwoReasonsAreThoseOfCallRules(t *testing.T) {
	t.Parallel()
	var got []acl.Reason
	for r := range acl.ReasonExpired + 1 {
		if decision(r).ByCallRule() {
			got = append(got, r)
		}
	}
	if !slices.Equal(got, []acl.Reason{acl.ReasonCallRule, acl.ReasonReserved}) {
		t.Errorf("the reasons are %q", got)
	}
}
