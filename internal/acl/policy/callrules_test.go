package policy

import (
	"errors"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/acl"
)

// bookWith returns a book with rules of the form "EFFECT PRINCIPAL ACTION ADDRESS".
func bookWith(t *testing.T, listed UserAgents, rules ...string) *Book {
	t.Helper()
	b := NewBook(&memory{}, 0, listed)
	err := b.Refresh(t.Context())
	for _, text := range rules {
		f := strings.Fields(text)
		_, addErr := b.Add(t.Context(), rule(f[0], f[1], f[2], f[3], "strict"))
		err = errors.Join(err, addErr)
	}
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// inShop returns a principal of the workspace shop. Its name may end in an end user.
func inShop(t *testing.T, name string) *acl.Principal {
	t.Helper()
	identity, endUser, _ := strings.Cut(name, "#")
	p, err := PrincipalOf(identity, "shop")
	if err != nil {
		t.Fatal(err)
	}
	p.EndUser = endUser
	return p
}

func TestCallRules(t *testing.T) {
	t.Parallel()
	b := bookWith(t, nil,
		"deny us::mallory::* call tb::shop::billing", "allow us::mallory::* send tb::shop::billing", "deny sv::web#a::b#c call tb::*::billing",
		"allow us::maria::* call tb::*::hr", "allow sv::staff#* call tb::shop::hr", "deny sv::staff#tom call tb::shop::*", "deny us::*::* call tb::lab::*")
	const open, denied, reserved = acl.ReasonNone, acl.ReasonCallRule, acl.ReasonReserved
	for name, want := range map[string][3]acl.Reason{
		"us::mallory::any":   {denied, reserved, open},
		"us::maria::1":       {open, open, open},
		"us::tom::1":         {open, reserved, open},
		"sv::web::1#a::b#c":  {denied, reserved, open},
		"sv::web::1#maria":   {open, reserved, open},
		"sv::web::1#*":       {open, reserved, open},
		"sv::staff::7#ann":   {open, open, open},
		"sv::staff::7#tom":   {denied, denied, denied},
		"sv::web::1":         {open, open, open},
		"ag::shop::other::1": {open, open, open},
	} {
		p := inShop(t, name)
		for i, agent := range []string{"billing", "hr", "assistant"} {
			for _, form := range []string{"tb::shop::X", "ag::shop::X::1", "tu::shop::X::1", "ta::shop::X::1"} {
				to := parse(t, strings.Replace(form, "X", agent, 1))
				e := b.Set().Explain(p, to, nil)
				if e.Decision.Reason != want[i] || !e.Decision.Allowed && len(e.Rules) == 0 {
					t.Errorf("%s to %s: %+v, want %q", name, to, e, want[i])
				}
			}
		}
		if d := acl.DecideWith(p, parse(t, "ga::shop"), nil, b); d.Allowed != (want == [3]acl.Reason{}) {
			t.Errorf("a broadcast of %s: %+v", name, d)
		}
	}
	if NewBook(&memory{}, 0, nil).DecideCall(acl.Person{Name: "ann"}, parse(t, "tb::shop::hr")).Allowed {
		t.Error("rules that are not loaded allow a call")
	}
}

func TestCallRuleRejectsWhatAUserCouldEvade(t *testing.T) {
	t.Parallel()
	rejects := func(field, principal, to string) {
		_, err := Compile(rule("deny", principal, "call", to, "strict"))
		if bad, ok := errors.AsType[*InvalidError](err); !ok || bad.Field != field {
			t.Errorf("%s at %s: %v", principal, to, err)
		}
	}
	for _, principal := range []string{"", "ann", "us::::*", "us::ann::cli", "us::ann", "ag::shop::a::*", "sv::web::*", "sv::web#", "sv::#ann", "sv::web::1#ann", "sv::web#a*", "*::*::*"} {
		rejects("principal", principal, "tb::shop::billing")
	}
	for _, to := range []string{"", "ag::shop::billing::1", "tb::shop", "*::shop::billing", "tb::shop::bill*"} {
		rejects("address", "us::ann::*", to)
	}
}

func TestUserAgents(t *testing.T) {
	t.Parallel()
	ann, byGrant := inShop(t, "us::ann::1"), inShop(t, "us::ann::1")
	byGrant.Represented = true
	for _, c := range []struct {
		listed UserAgents
		from   *acl.Principal
		to     string
		want   bool
	}{
		{nil, ann, "ga::shop", true},
		{UserAgents{}, ann, "tb::shop::reports", false},
		{UserAgents{}, ann, "gu::shop", true},
		{UserAgents{}, byGrant, "tb::shop::reports", true},
		{UserAgents{}, inShop(t, "us::maria::1"), "tb::shop::reports", true},
		{UserAgents{}, inShop(t, "sv::web::1#ann"), "tb::shop::reports", true},
		{UserAgents{}, inShop(t, "ag::shop::assistant::1"), "ga::shop", true},
		{UserAgents{"lab::reports", "shop::assistant"}, ann, "tb::shop::reports", false},
		{UserAgents{"*::reports"}, ann, "ag::shop::reports::1", true},
		{UserAgents{"*::reports"}, ann, "ag::lab::reports::1", false},
		{UserAgents{"shop::*"}, ann, "tb::shop::reports", true},
		{UserAgents{"shop::*"}, ann, "ga::shop", false},
	} {
		b := bookWith(t, c.listed, "allow us::maria::* send tb::shop::reports")
		if d := acl.DecideWith(c.from, parse(t, c.to), nil, b); d.Allowed != c.want {
			t.Errorf("with %q, %s to %s: %+v", c.listed, c.from.Name(), c.to, d)
		}
	}
}

func TestExplainSaysWhetherAgentsMayCallForAUser(t *testing.T) {
	t.Parallel()
	b := bookWith(t, UserAgents{}, "deny us::mallory::* call tb::shop::billing")
	for user, may := range map[string]bool{"us::ann::1": true, "us::mallory::1": false} {
		e := b.Set().Explain(inShop(t, user), parse(t, "tb::shop::billing"), nil)
		if e.ThroughAgents != may || strings.Contains(e.Text, "a call rule denies") == may {
			t.Errorf("%s: %+v", user, e)
		}
	}
}
