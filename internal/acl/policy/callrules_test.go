package policy_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/policy"
)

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
}

func TestCallRuleRejectsWhatAUserCouldEvade(t *testing.T) {
	t.Parallel()
	rejects := func(field, principal, to string) {
		_, err := policy.Compile(rule("deny", principal, "call", to, "strict"))
		if bad, ok := errors.AsType[*policy.InvalidError](err); !ok || bad.Field != field {
			t.Errorf("%s at %s: %v", principal, to, err)
		}
	}
	for _, principal := range []string{"", "ann", "us::::*", "us::ann::cli", "us::ann", "ag::shop::a::*", "sv::web::*", "sv::web#", "sv::#ann", "sv::web::1#ann", "sv::web#a*", "sv::#", "us::ann::*#ann", "*::*::*"} {
		rejects("principal", principal, "tb::shop::billing")
	}
	for _, to := range []string{"", "ag::shop::billing::1", "tb::shop", "*::shop::billing", "tb::shop::bill*"} {
		rejects("address", "us::ann::*", to)
	}
}

func TestEveryFormOfCallRuleReservesAnAgent(t *testing.T) {
	t.Parallel()
	hr := parse(t, "tb::shop::hr")
	for _, pattern := range []string{"tb::shop::hr", "tb::shop::*", "tb::*::hr", "tb::*::*"} {
		b := bookWith(t, nil, "allow us::maria::* call "+pattern)
		maria, tom := b.DecideCall(acl.Person{Name: "maria"}, hr), b.DecideCall(acl.Person{Name: "tom"}, hr)
		if !maria.Allowed || tom.Reason != acl.ReasonReserved {
			t.Errorf("%s: the named user gets %v, and another %v", pattern, maria, tom)
		}
	}
}

func TestALaterDenyRuleLeavesAnAgentReserved(t *testing.T) {
	t.Parallel()
	b := bookWith(t, nil, "allow us::maria::* call tb::shop::hr", "deny us::mallory::* call tb::shop::hr")
	if d := b.DecideCall(acl.Person{Name: "tom"}, parse(t, "tb::shop::hr")); d.Reason != acl.ReasonReserved {
		t.Errorf("another user gets %+v", d)
	}
}

func TestADeniedBroadcastAlwaysHasTheSameReason(t *testing.T) {
	t.Parallel()
	b := bookWith(t, nil, "allow us::maria::* call tb::shop::hr", "deny us::mallory::* call tb::shop::billing")
	mallory := inShop(t, "us::mallory::1")
	for range 200 {
		e := b.Set().Explain(mallory, parse(t, "ga::shop"), nil)
		if e.Decision != (acl.Decision{Reason: acl.ReasonCallRule}) || idsOf(e.Rules) != "[2]" {
			t.Fatalf("%q, by the rules %s", e.Text, idsOf(e.Rules))
		}
	}
}

func TestTheNameOfAnEndUserIsAnyTextWithinTheLimit(t *testing.T) {
	t.Parallel()
	longest := strings.Repeat("n", 256)
	for name, valid := range map[string]bool{longest: true, "Ann Lee <ann@example.com>": true, longest + "n": false, "ann\xff": false} {
		r, err := policy.Compile(rule("deny", "sv::web#"+name, "call", "tb::shop::hr", "strict"))
		if (err == nil) != valid {
			t.Errorf("%q: %v", name, err)
		}
		if err == nil && policy.NewSet([]*policy.Rule{r}).DecideCall(acl.Person{Service: "web", Name: name}, parse(t, "tb::shop::hr")).Allowed {
			t.Errorf("the rule does not deny %q", name)
		}
	}
}
