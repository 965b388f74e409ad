package policy

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/acl"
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
		var compiledRules []*Rule
		for id := range random.Int64N(4) {
			r := policytest.Rule{Effect: pick("allow", "deny"), Principal: "us::" + pick(name(), "*") + "::*", Action: "call", Address: "tb::" + pattern(), Grammar: "strict"}
			switch random.IntN(4) {
			case 0:
				r.Action, r.Address = "send", "ag::"+pattern()+"::*"
			case 1, 2:
				r.Effect, r.Principal = "allow", "role::"+pick(name(), name(), "ann hr")
			}
			rules = append(rules, r)
			compiledRules = append(compiledRules, compiled(t, id, rule(r.Effect, r.Principal, r.Action, r.Address, r.Grammar)))
		}
		set := NewSet(compiledRules)
		for range random.IntN(4) {
			set.userAgents = append(set.userAgents, pick(pattern(), pick("", "ag::")+pattern()+pick("::{user}", "::{role}")))
		}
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
			if d.Allowed != user.Reaches(to, set.userAgents, rules) {
				t.Fatalf("%+v to %s, with %q and %v: %v", user, to, set.userAgents, rules, d.Reason)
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
		_, err := Compile(rule(f[0], f[1], f[2], "tb::shop::payroll", "strict"))
		if bad, ok := errors.AsType[*InvalidError](err); !ok || bad.Field != field {
			t.Errorf("%s: %v", text, err)
		}
	}
	rules := bookWith(t, nil, "allow role::hr call tb::shop::payroll", "allow role::boss call tb::shop::payroll").Set().Rules()
	if warnings := Warnings(rules[1], rules); len(warnings) > 0 {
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

func TestWorkKeepsTheRolesThatItNeeds(t *testing.T) {
	t.Parallel()
	var names, rules []string
	for i := range 200 {
		names = append(names, fmt.Sprint("r", i))
		if i >= 100 && i < 190 {
			rules = append(rules, fmt.Sprintf("allow role::r%d call tb::shop::other", i))
		}
	}
	b := bookWith(t, nil, append(rules, "allow role::r198 call tb::shop::team")...)
	kept := acl.RolesIn("shop", names).Kept("shop", parse(t, "ag::shop::team::r199"), b)
	if want := append([]string{"r199", "r198"}, names[100:162]...); !slices.Equal(kept, want) {
		t.Errorf("the work keeps %q", kept)
	}
}

func TestABookNamesNoRoleBeforeItsFirstLoad(t *testing.T) {
	t.Parallel()
	var names []string
	for i := range acl.MaxRoles + 1 {
		names = append(names, fmt.Sprint("r", i))
	}
	unloaded := NewBook(&memory{}, 0, nil)
	kept := acl.RolesIn("shop", names).Kept("shop", parse(t, "tb::shop::team"), unloaded)
	if !slices.Equal(kept, names[:acl.MaxRoles]) {
		t.Errorf("the work keeps %q", kept)
	}
}

func TestOnlyAUserHasOwnInstances(t *testing.T) {
	t.Parallel()
	b, bot := bookWith(t, UserAgents{"shop::a::{user}", "shop::a::{role}"}), inShop(t, "ag::shop::bot::1")
	bot.Roles = acl.RolesIn("shop", []string{"hr"})
	if got := b.OwnInstances(bot, parse(t, "tb::shop::a")); len(got) > 0 {
		t.Errorf("an agent has %v", got)
	}
}

func TestOwnInstances(t *testing.T) {
	t.Parallel()
	b, ann := bookWith(t, UserAgents{"shop::a::{user}", "shop::*::{role}"}), inShop(t, "us::ann::1")
	ann.Roles = acl.RolesIn("shop", []string{"hr", "*", "a::b", "ann"})
	for of, want := range map[string]string{
		"tb::shop::a": "[ag::shop::a::ann ag::shop::a::hr]", "tu::shop::b::1": "[tu::shop::b::hr tu::shop::b::ann]", "tb::lab::a": "[]",
	} {
		if got := fmt.Sprint(b.OwnInstances(ann, parse(t, of))); got != want {
			t.Errorf("of %s: %s", of, got)
		}
	}
}

func TestRolesAndPlaceholdersCostASendNoAllocation(t *testing.T) {
	b, ann := bookWith(t, UserAgents{"shop::team::{role}"}, "allow role::hr call tb::shop::team"), inShop(t, "us::ann::1")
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

func TestNarrowEntryOpensOnlyTheAgent(t *testing.T) {
	set := &Set{userAgents: UserAgents{"ag::*::account::{user}", "ag::cart::{user}"}}
	for to, want := range map[string]bool{
		"ag::shop::account::ann": true, "tu::shop::account::ann": false, "ag::shop::account::bob": false, "tb::shop::account": false,
		"ag::ag::cart::ann": true, "tu::ag::cart::ann": true, "ag::shop::cart::ann": false, // the workspace is named ag
	} {
		a, err := address.Parse(to)
		if opens := !set.Unlisted(acl.Person{Name: "ann"}, a); opens != want || err != nil {
			t.Errorf("%s: open is %t, %v", to, opens, err)
		}
	}
}
