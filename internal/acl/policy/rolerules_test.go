package policy_test

import (
	"errors"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/policy"
	"github.com/aether-gateway/gateway/internal/acl/policy/policytest"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

func TestPlaceholdersAndRolesAgreeWithTheOracle(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(1, 2))
	pick := func(from ...string) string { return from[random.IntN(len(from))] }
	name := func() string { return pick("ann", "hr", "p:hr", "{user}", "{role}") }
	role := func() string { return pick(name(), name(), "*", "hr::*", "ann::hr", "ann hr", "HR", "") }
	pattern := func() string { return pick("shop", "shop", "lab", "*") + "::" + pick("a", "b", "*") }
	outcomes := map[acl.Reason]int{}
	for range 2000 {
		var rules []policytest.Rule
		stored := &memory{}
		for range random.Int64N(4) {
			r := policytest.Rule{Effect: pick("allow", "deny"), Principal: "us::" + pick(name(), "*") + "::*", Action: "call", Address: "tb::" + pattern(), Grammar: "strict"}
			switch random.IntN(4) {
			case 0:
				r.Action, r.Address = "send", "ag::"+pattern()+"::*"
			case 1, 2:
				r.Effect, r.Principal = "allow", "role::"+pick(name(), name(), "ann hr")
			}
			rules = append(rules, r)
			stored.rules = append(stored.rules, rule(r.Effect, r.Principal, r.Action, r.Address, r.Grammar))
		}
		var listed policy.UserAgents
		for range random.IntN(4) {
			listed = append(listed, pick(pattern(), pick("", "ag::", "tu::")+pattern()+pick("::{user}", "::{role}")))
		}
		set := load(t, policy.NewBook(stored, 0, listed))
		common, local, second := role(), role(), pick("lab", "other")
		user := policytest.User{ID: name(), Workspace: "shop", Roles: map[string][]string{"shop": {common, local}, second: {common}}}
		p := inShop(t, "us::"+user.ID+"::win")
		p.Roles = acl.NewRoles(acl.Workspaces("shop", second), []string{common}, map[string][]string{"shop": {local}})
		for range 30 {
			to := pick("ag", "tu", "ta", "tb") + "::" + pick("shop", "shop", "lab") + "::" + pick("a", "b")
			if !strings.HasPrefix(to, "tb") {
				to += "::" + name()
			}
			d := acl.DecideWith(p, parse(t, to), nil, set)
			if d.Allowed != user.Reaches(to, listed, rules) {
				t.Fatalf("%+v to %s, with %q and %v: %v", user, to, listed, rules, d.Reason)
			}
			outcomes[d.Reason]++
		}
	}
	for _, reason := range []acl.Reason{acl.ReasonNone, acl.ReasonUnlisted, acl.ReasonReserved, acl.ReasonCallRule, acl.ReasonRule, acl.ReasonWorkspace} {
		if outcomes[reason] < 100 {
			t.Errorf("only %d cases of %q", outcomes[reason], reason)
		}
	}
}

func TestARoleAppearsOnlyInAllowRulesForCall(t *testing.T) {
	t.Parallel()
	for text, field := range map[string]string{
		"deny role::hr call": "effect", "allow role::hr send": "action", "allow role::hr task:manage": "action",
		"allow role:: call": "principal", "allow role::* call": "principal", "allow role::a::b call": "principal",
		"allow role::" + strings.Repeat("r", 129) + " call": "principal",
	} {
		f := strings.Fields(text)
		_, err := policy.Compile(rule(f[0], f[1], f[2], "tb::shop::payroll", "strict"))
		if bad, ok := errors.AsType[*policy.InvalidError](err); !ok || bad.Field != field {
			t.Errorf("%s: %v", text, err)
		}
	}
	rules := bookWith(t, nil, "allow role::hr call tb::shop::payroll", "allow role::boss call tb::shop::payroll").Set().Rules()
	if warnings := policy.Warnings(rules[1], rules); len(warnings) > 0 {
		t.Errorf("the rule for a second role has %v", warnings)
	}
}

func TestABroadcastNeedsEveryReservedAgentsRole(t *testing.T) {
	t.Parallel()
	b, ann := bookWith(t, nil, "allow role::hr call tb::shop::payroll", "allow role::boss call tb::*::board"), inShop(t, "us::ann::1")
	for roles, want := range map[string]bool{"hr": false, "boss": false, "hr boss": true} {
		ann.Roles = acl.RolesIn("shop", strings.Fields(roles))
		if d := acl.DecideWith(ann, parse(t, "ga::shop"), nil, b); d.Allowed != want {
			t.Errorf("with %s: %v", roles, d.Reason)
		}
	}
}

func TestRolesAndPlaceholdersCostASendNoAllocation(t *testing.T) {
	b, ann := bookWith(t, policy.UserAgents{"shop::team::{role}"}, "allow role::hr call tb::shop::team"), inShop(t, "us::ann::1")
	ann.Roles = acl.RolesIn("shop", []string{"staff", "hr"})
	to := parse(t, "ag::shop::team::hr")
	allocations := testing.AllocsPerRun(100, func() {
		if !acl.DecideWith(ann, to, nil, b).Allowed || len(ann.Roles.Kept("shop", to, b)) != 2 {
			t.Fatal("the roles do not count")
		}
	})
	if allocations != 0 {
		t.Errorf("%v allocations", allocations)
	}
}

func TestNamesRoleFindsTheRulesOfARole(t *testing.T) {
	t.Parallel()
	b := bookWith(t, nil, "allow role::hr call tb::shop::payroll", "allow role::hr call tb::*::leave", "allow us::ann::* call tb::shop::payroll")
	for _, c := range []struct {
		role string
		to   address.Address
		want bool
	}{
		{"hr", parse(t, "ag::shop::payroll::1"), true},
		{"hr", parse(t, "tb::lab::leave"), true},
		{"hr", parse(t, "tb::lab::payroll"), false},
		{"hr", address.Address{}, true},
		{"ann", parse(t, "tb::shop::payroll"), false},
		{"ann", address.Address{}, false},
		{"", address.Address{}, false},
	} {
		if b.NamesRole(c.role, c.to) != c.want {
			t.Errorf("a rule allows %q the address %q: %t", c.role, c.to, !c.want)
		}
	}
}
