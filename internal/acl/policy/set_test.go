package policy_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/policy"
	"github.com/aether-gateway/gateway/internal/acl/policy/policytest"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// decide makes the same checks as the router's send path.
func decide(p *acl.Principal, to, app string, m acl.Members, s *policy.Set) string {
	a, err := address.Parse(to)
	if err != nil {
		return policytest.BadName
	}
	if !acl.DecideWith(p, a, m, s).Allowed {
		return policytest.Denied
	}
	if a.Prefix() == address.PrefixMetric && a.Workspace() == "" && p.Workspace == "" && !acl.DecideMetrics(p, app, s).Allowed {
		return policytest.Denied
	}
	return policytest.Stored
}

// Every sender, prefix, workspace and malformed address is compared with the oracle, under
// random rules.
func TestMatrixWithRules(t *testing.T) {
	t.Parallel()
	good := policytest.Addresses(testWorkspaces, testUsers)
	all := append(policytest.Malformed("own"), good...)
	r := rand.New(rand.NewPCG(1, 2))
	total, stored := 0, 0
	for round := range 30 {
		rules := policytest.Rules(r, 4*round, identities(testSenders), good)
		var texts []string
		for _, x := range rules {
			texts = append(texts, strings.Join([]string{x.Effect, x.Principal, x.Action, x.Address, x.Grammar}, " "))
		}
		s := bookWithRemovals(t, world{testWorld}, texts...).Set()
		for _, sender := range testSenders {
			p := principalOf(t, sender)
			for _, to := range all {
				want := testWorld.Outcome(sender, to, rules)
				if got := decide(p, to, sender.App, world{testWorld}, s); got != want {
					t.Errorf("%s to %q: %s, the oracle says %s, with %+v", sender.Identity, to, got, want, rules)
				}
				total++
				if want == policytest.Stored {
					stored++
				}
			}
		}
	}
	if stored < total/100 || stored > total/2 {
		t.Errorf("%d of %d are allowed", stored, total)
	}
}

// The parser and the oracle agree on which generated addresses are malformed.
func TestMalformed(t *testing.T) {
	t.Parallel()
	for _, s := range policytest.Malformed("own") {
		if _, err := address.Parse(s); err == nil || policytest.Valid(s) {
			t.Errorf("%q is an address: %v", s, err)
		}
	}
	for _, s := range policytest.Addresses(testWorkspaces, testUsers) {
		if _, err := address.Parse(s); err != nil || !policytest.Valid(s) {
			t.Errorf("%q is no address: %v", s, err)
		}
	}
}

// The trie gives the same result as matching the rules one by one.
func TestSetAgainstRules(t *testing.T) {
	t.Parallel()
	r := rand.New(rand.NewPCG(3, 4))
	good := policytest.Addresses(testWorkspaces, testUsers)
	for range 200 {
		rules := policytest.Rules(r, 30, identities(testSenders), good)
		s := setOf(t, rules)
		for range 100 {
			identity := identities(testSenders)[r.IntN(len(testSenders))]
			to := good[r.IntN(len(good))]
			action := []acl.Action{acl.ActionSend, acl.ActionObserve, acl.ActionKVRead}[r.IntN(3)]
			want := acl.NoEffect
			for _, m := range s.Matching(identity, action, to) {
				if want != acl.Deny {
					want, _ = acl.ParseEffect(m.Effect)
				}
			}
			if got := s.EffectOn(identity, action, to); got != want {
				t.Fatalf("%s %s %s: %s, want %s of %+v", identity, action, to, got, want, rules)
			}
		}
	}
}

func TestSetFailsClosed(t *testing.T) {
	t.Parallel()
	s := setOf(t, []policytest.Rule{{Effect: "allow", Principal: "*::*", Action: "send", Address: "*::*", Grammar: "subtree"}})
	agent := principalOf(t, testSenders[0])
	if s.Effect(&acl.Principal{Kind: acl.Agent}, acl.ActionSend, parse(t, "br::i::s")) != acl.Deny {
		t.Error("a principal without a name is allowed something")
	}
	if s.Effect(agent, acl.ActionSend, address.Address{}) != acl.Deny {
		t.Error("no address is allowed")
	}
	if s.Effect(&acl.Principal{Kind: acl.WorkflowEngine, Identity: "a::b::c::d::e"}, acl.ActionSend, parse(t, "br::i::s")) != acl.Deny {
		t.Error("a name that is too long is allowed")
	}
	for _, action := range []acl.Action{acl.ActionUnknown, acl.ActionKVWrite, 255} {
		if s.Effect(agent, action, parse(t, "br::i::s")) != acl.NoEffect {
			t.Errorf("action %d has rules", action)
		}
	}
	if new(policy.Set).Effect(agent, acl.ActionSend, parse(t, "br::i::s")) != acl.NoEffect {
		t.Error("no rules have an effect")
	}
}

// A wildcard in a client's name is literal text.
func TestWildcardsInNames(t *testing.T) {
	t.Parallel()
	s := setOf(t, []policytest.Rule{
		{Effect: "allow", Principal: "sv::impl::1", Action: "send", Address: "sv::i::s", Grammar: "strict"},
		{Effect: "allow", Principal: "wfe::1", Action: "send", Address: "sv::i::s", Grammar: "strict"},
	})
	for _, name := range []string{"wfe::*", "wfe::#", "*::1", "wfe::1*", "*::*", "sv::impl::*", "sv::*::1", "wfe::1::", "::1", "WFE::1"} {
		for _, to := range []string{"sv::i::s"} {
			if e := s.EffectOn(name, acl.ActionSend, to); e != acl.NoEffect {
				t.Errorf("%q: %s", name, e)
			}
			if e := s.Effect(&acl.Principal{Kind: acl.WorkflowEngine, Identity: name}, acl.ActionSend, parse(t, to)); e == acl.Allow {
				t.Errorf("%q: %s", name, e)
			}
		}
	}
	for _, to := range []string{"sv::i::*", "sv::*::s", "*::*", "sv::i::s::", "sv::i"} {
		if e := s.EffectOn("wfe::1", acl.ActionSend, to); e != acl.NoEffect {
			t.Errorf("to %q: %s", to, e)
		}
	}
}

func TestAReplicaMatchesAsATaskAndAsAnAgent(t *testing.T) {
	t.Parallel()
	// Each name lists the prefixes under which rules match it.
	for name, matchedAs := range map[string][]string{
		"ta::shop::p::" + replicaID: {"ag", "ta"},
		"ta::shop::p::1":            {"ta"},
		"tu::shop::p::" + replicaID: {"tu"},
		"ag::shop::p::" + replicaID: {"ag"},
	} {
		for _, prefix := range []string{"ag", "ta", "tu"} {
			pattern, want := prefix+"::shop::p::*", slices.Contains(matchedAs, prefix)
			s := bookWith(t, nil, "deny "+pattern+" send sv::i::s", "deny wfe::1 send "+pattern).Set()
			for from, to := range map[string]string{name: "sv::i::s", "wfe::1": name} {
				byAddress := s.Effect(inShop(t, from), acl.ActionSend, parse(t, to)) == acl.Deny
				byText := s.EffectOn(from, acl.ActionSend, to) == acl.Deny
				listed := len(s.Matching(from, acl.ActionSend, to)) == 1
				if byAddress != want || byText != want || listed != want {
					t.Errorf("%s to %s, with rules for %s: %t, %t and %t, want %t", from, to, pattern, byAddress, byText, listed, want)
				}
			}
		}
	}
}

func TestAShortOrLongNameIsNoReplica(t *testing.T) {
	t.Parallel()
	b := bookWith(t, nil, "allow wfe::1 kv:read ag::* subtree")
	for _, key := range []string{"ta::shop", "ta::shop::p::" + replicaID + "::key"} {
		if b.EffectOn("wfe::1", acl.ActionKVRead, key) != acl.NoEffect || len(b.Set().Matching("wfe::1", acl.ActionKVRead, key)) > 0 {
			t.Errorf("the rule matches %s", key)
		}
	}
}

func TestEveryRuleCountsAmongManySiblings(t *testing.T) {
	t.Parallel()
	var rules []string
	for n := range 12 {
		rules = append(rules, fmt.Sprintf("deny wfe::1 send ga::w%d", n), fmt.Sprintf("deny wfe::2 send ga::w%d", n))
		b := bookWith(t, nil, rules...)
		for i := range n + 2 {
			for _, engine := range []string{"wfe::1", "wfe::2"} {
				if denied := b.EffectOn(engine, acl.ActionSend, fmt.Sprint("ga::w", i)) == acl.Deny; denied != (i <= n) {
					t.Errorf("with rules up to w%d, %s is denied w%d: %t", n, engine, i, denied)
				}
			}
		}
	}
}

func TestMetricAnyMeansTheSendersWorkspace(t *testing.T) {
	t.Parallel()
	b := bookWith(t, nil, "deny *::* send metric::shop subtree", "deny wfe::all send metric::*")
	for _, c := range []struct {
		from, to string
		want     acl.Effect
		rules    string
	}{
		{"ag::shop::a::1", "metric::*", acl.Deny, "[1]"},
		{"ag::shop::a::1", "metric::lab", acl.NoEffect, "[]"},
		{"ag::lab::a::1", "metric::*", acl.NoEffect, "[]"},
		{"wfe::1", "metric::*", acl.NoEffect, "[]"},
		{"wfe::all", "metric::*", acl.Deny, "[2]"},
	} {
		p, to := inShop(t, c.from), parse(t, c.to)
		if got, ids := b.Effect(p, acl.ActionSend, to), idsOf(b.Set().Explain(p, to, nil).Rules); got != c.want || ids != c.rules {
			t.Errorf("%s to %s: %s by the rules %s", c.from, c.to, got, ids)
		}
	}
}

// A task has no name until the gateway assigns one.
func TestAnActionWithoutRulesNeedsNoNameOrAddress(t *testing.T) {
	t.Parallel()
	b := bookWith(t, nil, "deny *::* observe *::* subtree")
	if got := b.Effect(&acl.Principal{Kind: acl.Task}, acl.ActionSend, address.Address{}); got != acl.NoEffect {
		t.Errorf("the effect is %s", got)
	}
}

func TestAnEmptySegmentDoesNotShortenAName(t *testing.T) {
	t.Parallel()
	b := bookWith(t, nil, "allow wfe::* send sv::i::s")
	if b.Allows(&acl.Principal{Kind: acl.WorkflowEngine, Identity: "wfe::::1"}, acl.ActionSend, parse(t, "sv::i::s")) {
		t.Error("a pattern of two segments matches a name of three")
	}
}
