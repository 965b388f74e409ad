package policy_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/policy"
	"github.com/aether-gateway/gateway/internal/acl/policy/policytest"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

func TestExplain(t *testing.T) {
	t.Parallel()
	s := setOf(t, []policytest.Rule{
		{Effect: "allow", Principal: "ag::own::*", Action: "send", Address: "br::*", Grammar: "subtree"},
		{Effect: "deny", Principal: "ag::own::impl::1", Action: "send", Address: "br::slack::1", Grammar: "strict"},
		{Effect: "deny", Principal: "ag::own::impl::1", Action: "send", Address: "metric::own", Grammar: "strict"},
		{Effect: "deny", Principal: "ag::own::impl::1", Action: "observe", Address: "br::slack::1", Grammar: "strict"},
	})
	agent := principalOf(t, testSenders[0])
	explain := func(to string) (policy.Explanation, string) {
		e := s.Explain(agent, parse(t, to), world{testWorld})
		return e, idsOf(e.Rules)
	}
	if e, ids := explain("br::slack::1"); e.Decision.Allowed || e.Decision.Reason != acl.ReasonRule || e.Before.Reason != acl.ReasonKind || ids != "[1 2]" ||
		e.Text == "" || e.BeforeText == "" {
		t.Errorf("%+v, rules %s", e, ids)
	}
	if e, ids := explain("br::slack::2"); !e.Decision.Allowed || e.Before.Allowed || e.Text != "" || ids != "[1]" {
		t.Errorf("%+v, rules %s", e, ids)
	}
	if e, ids := explain("metric::*"); e.Decision.Allowed || !e.Before.Allowed || ids != "[3]" {
		t.Errorf("%+v, rules %s", e, ids)
	}
	if e, ids := explain("ga::other"); e.Decision.Reason != acl.ReasonWorkspace || e.Text != e.BeforeText || ids != "[]" {
		t.Errorf("%+v, rules %s", e, ids)
	}
}

func TestPrincipalOfRejectsInvalidInput(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		identity   string
		workspaces []string
	}{
		{"", nil},
		{"ga::w", nil},
		{"ag::w::i", nil},
		{"ag::w::i::*", nil},
		{"ag::w::i::s::t", nil},
		{"orc::i", nil},
		{"orc::i::s::t", nil},
		{"orc::i::*", nil},
		{"wfe::", nil},
		{"metrics::a b", nil},
		{"sv::i::s", []string{"a b"}},
		{"sv::i::s", []string{"receiver1"}},
		{"br::i::s", []string{""}},
	} {
		if p, err := policy.PrincipalOf(c.identity, c.workspaces...); err == nil {
			t.Errorf("%q in %q is %+v", c.identity, c.workspaces, p)
		}
	}
}

func TestPrincipalOfSaysWhyAnAddressIsMalformed(t *testing.T) {
	t.Parallel()
	_, err := policy.PrincipalOf("ag::w::i")
	if _, ok := errors.AsType[*address.ParseError](err); !ok {
		t.Errorf("the error is %v", err)
	}
}

func TestPrincipalOfPlacesEachKindInItsWorkspaces(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ identity, given, current, covered string }{
		{"ag::own::i::s", "", "own", "own"},
		{"ag::own::i::s", "a b", "own", "own"},
		{"tu::own::i::s", "*", "own", "own"},
		{"us::u::w", "b a", "b", "a,b"},
		{"us::u::w", "a *", "a", "*"},
		{"us::u::w", "* a", "", "*"},
		{"us::u::w", "", "", ""},
		{"sv::i::s", "a b", "", "a,b"},
		{"sv::i::s", "*", "", "*"},
		{"wfe::1", "a", "", "a"},
	} {
		p, err := policy.PrincipalOf(c.identity, strings.Fields(c.given)...)
		if err != nil || p.Workspace != c.current || p.Workspaces.String() != c.covered {
			t.Errorf("%s in %q: %+v, %v", c.identity, c.given, p, err)
		}
	}
}

func TestMatchingOrdersRulesByID(t *testing.T) {
	t.Parallel()
	var rules []*policy.Rule
	for _, id := range []int64{7, 1 << 40, 2} {
		rules = append(rules, compiled(t, id, ruleOf("deny wfe::* send ga::*")))
	}
	if got := idsOf(policy.NewSet(rules).Matching("wfe::1", acl.ActionSend, "ga::w")); got != fmt.Sprint([]int64{2, 7, 1 << 40}) {
		t.Errorf("the rules are %s", got)
	}
}

func TestExplainSaysWhetherAgentsMayCallForAPerson(t *testing.T) {
	t.Parallel()
	b := bookWith(t, policy.UserAgents{"shop::listed"},
		"deny us::mallory::* call tb::shop::*", "deny *::* send tb::shop::closed subtree", "deny *::* send gu::shop subtree")
	for _, c := range []struct {
		from, to        string
		through, either bool
	}{
		{"us::ann::1", "tb::shop::unlisted", true, false},
		{"us::ann::1", "tb::shop::closed", true, false},
		{"sv::web::1#ann", "tb::shop::closed", true, false},
		{"us::mallory::1", "tb::shop::unlisted", false, true},
		{"us::mallory::1", "tb::shop::listed", false, false}, // the call rule is the reason itself
		{"us::ann::1", "tb::shop::listed", false, false},
		{"us::ann::1", "tb::lab::unlisted", false, false},
		{"us::ann::1", "ga::shop", false, false},
		{"us::ann::1", "gu::shop", false, false},
		{"ag::shop::bot::1", "tb::shop::closed", false, false},
	} {
		p, to := inShop(t, c.from), parse(t, c.to)
		e := b.Set().Explain(p, to, nil)
		want := e.Decision.Message(p, to)
		if c.either {
			want += "; other agents may not call it for this user either: " + acl.ReasonCallRule.String()
		}
		if e.ThroughAgents != c.through || e.Text != want {
			t.Errorf("%s to %s: %+v", c.from, c.to, e)
		}
	}
}

func TestTheListOfUserAgentsCountsWithoutRules(t *testing.T) {
	t.Parallel()
	b := bookWith(t, policy.UserAgents{}, "allow us::ann::* send tb::shop::hr")
	if e := b.Set().Explain(inShop(t, "us::ann::1"), parse(t, "tb::shop::hr"), nil); !e.Decision.Allowed || e.Before.Reason != acl.ReasonUnlisted {
		t.Errorf("%+v", e)
	}
}

func TestExplainListsTheCallRulesThatConcernAPerson(t *testing.T) {
	t.Parallel()
	b := bookWith(t, nil,
		"allow us::maria::* call tb::shop::hr",
		"allow role::boss call tb::shop::hr",
		"deny us::mallory::* call tb::*::hr",
		"deny us::mallory::* call tb::shop::billing",
		"deny us::mallory::* call tb::lab::hr",
		"deny us::*::* call tb::*::vault",
		"deny us::*::* observe tb::shop::hr",
		"allow us::mallory::* send tb::shop::hr",
		"deny us::*::* call tb::attic::*",
	)
	for _, c := range []struct{ from, role, to, want string }{
		{"us::maria::1", "", "tb::shop::hr", "[1]"},
		{"us::ann::1", "boss", "ag::shop::hr::1", "[2]"},
		{"us::ann::1", "staff", "tb::shop::hr", "[1 2]"}, // these reserve the agent for others
		{"us::mallory::1", "", "tb::shop::hr", "[8 3]"},
		{"us::mallory::1", "", "ga::shop", "[3 4 6]"},
		{"us::mallory::1", "", "tb::shop::other", "[]"},
		{"us::mallory::1", "", "gu::attic", "[]"},
		{"ag::shop::bot::1", "", "tb::shop::hr", "[]"},
	} {
		p := inShop(t, c.from)
		p.Roles = acl.RolesIn("shop", strings.Fields(c.role))
		if got := idsOf(b.Set().Explain(p, parse(t, c.to), nil).Rules); got != c.want {
			t.Errorf("%s to %s: the rules are %s, want %s", c.from, c.to, got, c.want)
		}
	}
}
