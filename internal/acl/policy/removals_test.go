package policy_test

import (
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/policy"
	"github.com/aether-gateway/gateway/internal/acl/policy/policytest"
)

// An operator has removed ann from lab.
var removedFromLab = world{policytest.World{
	Members: map[string][]string{"ann": {"shop"}, "bob": {"shop"}, "lea": {"lab"}, "max": {"lab", "shop"}},
	Barred:  map[string][]string{"ann": {"lab"}},
}}

func bookWithRemovals(t *testing.T, removals policy.Removals, rules ...string) *policy.Book {
	t.Helper()
	b := policy.NewBook(storeWith(rules...), 0, nil)
	b.SetRemovals(removals)
	return load(t, b)
}

func TestARemovalOverridesOnlyTheAllowRulesBetweenTheUserAndTheWorkspace(t *testing.T) {
	t.Parallel()
	rules := []string{"allow *::* send *::* subtree", "allow *::* observe *::* subtree", "deny *::* status:read *::* subtree"}
	after, before := bookWithRemovals(t, removedFromLab, rules...), bookWith(t, nil, rules...)
	for _, c := range []struct {
		from, to string
		want     acl.Effect
	}{
		{"us::ann::1", "tb::lab::a", acl.NoEffect},
		{"us::ann::1", "uw::max::lab", acl.NoEffect},
		{"us::ann::1", "us::lea::1", acl.NoEffect},
		{"ag::lab::a::1", "us::ann::1", acl.NoEffect},
		{"ag::lab::a::1", "uw::ann::shop", acl.NoEffect},
		{"us::ann::1", "us::max::1", acl.Allow},
		{"us::ann::1", "uw::lea::third", acl.Allow},
		{"us::ann::1", "tb::third::a", acl.Allow},
		{"us::ann::1", "sv::i::s", acl.Allow},
		{"us::bob::1", "tb::lab::a", acl.Allow},
		{"us::bob::1", "us::lea::1", acl.Allow},
		{"ag::lab::a::1", "us::bob::1", acl.Allow},
		{"ag::lab::a::1", "tb::shop::a", acl.Allow},
		{"ag::third::a::1", "us::ann::1", acl.Allow},
	} {
		p, to := inShop(t, c.from), parse(t, c.to)
		for _, action := range []acl.Action{acl.ActionSend, acl.ActionObserve} {
			if got := after.Effect(p, action, to); got != c.want {
				t.Errorf("%s, %s, %s: %s, want %s", c.from, action, c.to, got, c.want)
			}
		}
		if got := after.Effect(p, acl.ActionStatusRead, to); got != acl.Deny {
			t.Errorf("%s to %s: a deny rule has the effect %s", c.from, c.to, got)
		}
		if got := before.Effect(p, acl.ActionSend, to); got != acl.Allow {
			t.Errorf("%s to %s, without the removal: %s", c.from, c.to, got)
		}
	}
}

func TestExplainNamesARemovalOnlyIfItMatters(t *testing.T) {
	t.Parallel()
	s := bookWithRemovals(t, removedFromLab, "allow us::ann::* send tb::lab::a").Set()
	for _, c := range []struct {
		from, to       string
		allowed, named bool
	}{
		{"us::ann::1", "tb::lab::a", false, true},
		{"us::ann::1", "tb::third::a", false, false},
		{"ag::lab::a::1", "uw::ann::lab", true, false}, // the send needs no rule
	} {
		e := s.Explain(inShop(t, c.from), parse(t, c.to), removedFromLab)
		if e.Decision.Allowed != c.allowed || strings.Contains(e.Text, "an operator has removed the user") != c.named {
			t.Errorf("%s to %s: %+v", c.from, c.to, e)
		}
	}
}
