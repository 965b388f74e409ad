package acl_test

import (
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/acltest"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// A deny rule wins even where the matrix allows the send.
func TestDenyRuleWins(t *testing.T) {
	t.Parallel()
	memberships := members{"u": {"own"}}
	for _, p := range []*acl.Principal{
		{Kind: acl.Agent, Workspace: "own"}, {Kind: acl.Bridge}, {Kind: acl.Service, Workspaces: acl.All()}, {Kind: acl.WorkflowEngine, Workspaces: acl.All()},
	} {
		for _, s := range []string{"ga::own", "us::u::w", "metric::*", "br::i::s", "pg::own"} {
			if d := acl.DecideWith(p, parse(t, s), memberships, fixedEffect(acl.Deny)); d.Allowed || d.Reason != acl.ReasonRule {
				t.Errorf("%s to %s: %+v", p.Kind, s, d)
			}
		}
	}
}

func TestAllowRuleOpens(t *testing.T) {
	t.Parallel()
	memberships := barring{members{"here": {"own"}, "there": {"other"}, "barred": {"other"}}, "barred", "own"}
	agent := &acl.Principal{Kind: acl.Agent, Workspace: "own"}
	user := &acl.Principal{Kind: acl.User, Workspace: "own"}
	noWorkspace := &acl.Principal{Kind: acl.User, Workspaces: acl.Workspaces("own")}
	service := &acl.Principal{Kind: acl.Service, Workspaces: acl.Workspaces("own")}
	engine := &acl.Principal{Kind: acl.WorkflowEngine, Workspaces: acl.Workspaces("own")}
	uncovered := &acl.Principal{Kind: acl.WorkflowEngine}
	metrics := &acl.Principal{Kind: acl.MetricsBridge}
	cases := []struct {
		p    *acl.Principal
		to   string
		want bool
	}{
		{agent, "sv::i::s", true},
		{agent, "br::i::s", true},
		{user, "br::i::s", true},
		{noWorkspace, "sv::i::s", true},
		{metrics, "sv::i::s", true},
		{agent, "ag::other::i::s", true},
		{agent, "ga::other", true},
		{agent, "event::other", true},
		{agent, "uw::there::other", true},
		{agent, "us::there::w", true},
		{service, "ga::other", true},
		{engine, "us::there::w", true},
		{uncovered, "ga::other", true},
		{uncovered, "uw::unknown::other", true},
		{uncovered, "us::there::w", true},
		// No rule can open these.
		{agent, "pg::own", false},
		{agent, "pg::other", false},
		{agent, "metric::other", false},
		{agent, "metric::receiver0", false},
		{engine, "metric::other", false},
		{uncovered, "metric::*", false},
		{agent, "us::unknown::w", false},
		{agent, "us::barred::w", false},
		{uncovered, "us::unknown::w", false},
		{user, "event::own", false},
		{user, "event::other", false},
		{noWorkspace, "ga::own", false},
		{noWorkspace, "us::there::w", false},
		{service, "us::here::w", false},
		{service, "gu::own", false},
		{metrics, "ga::own", false},
		// These need no rule.
		{agent, "ga::own", true},
		{&acl.Principal{Kind: acl.Bridge}, "pg::other", true},
	}
	for _, c := range cases {
		d := acl.DecideWith(c.p, parse(t, c.to), memberships, fixedEffect(acl.Allow))
		if d.Allowed != c.want {
			t.Errorf("%s to %s: %+v", c.p.Kind, c.to, d)
		}
		if before := acl.DecideWith(c.p, parse(t, c.to), memberships, nil); !c.want && d != before {
			t.Errorf("%s to %s: the denial changed from %+v to %+v", c.p.Kind, c.to, before, d)
		}
	}
	if acl.DecideWith(&acl.Principal{}, parse(t, "ga::own"), memberships, fixedEffect(acl.Allow)).Allowed ||
		acl.DecideWith(nil, parse(t, "ga::own"), memberships, fixedEffect(acl.Allow)).Allowed ||
		acl.DecideWith(agent, address.Address{}, memberships, fixedEffect(acl.Allow)).Allowed ||
		acl.DecideWith(agent, parse(t, "us::there::w"), nil, fixedEffect(acl.Allow)).Allowed {
		t.Error("a rule allowed an unknown sender, address or user")
	}
}

func TestPermit(t *testing.T) {
	t.Parallel()
	agent, a := &acl.Principal{Kind: acl.Agent, Workspace: "own"}, parse(t, "ga::own")
	for _, action := range acl.Actions() {
		for _, base := range []acl.Decision{{}, {Allowed: true}} {
			if d := acl.Permit(agent, action, a, base, nil); d != base {
				t.Errorf("%s without rules: %+v", action, d)
			}
			if d := acl.Permit(agent, action, a, base, fixedEffect(acl.NoEffect)); d != base {
				t.Errorf("%s with other rules: %+v", action, d)
			}
			if d := acl.Permit(agent, action, a, base, fixedEffect(acl.Deny)); d.Allowed || d.Reason != acl.ReasonRule {
				t.Errorf("%s denied: %+v", action, d)
			}
			if d := acl.Permit(agent, action, a, base, fixedEffect(acl.Allow)); !d.Allowed {
				t.Errorf("%s allowed: %+v", action, d)
			}
		}
	}
	for _, p := range []*acl.Principal{nil, {}} {
		if acl.Permit(p, acl.ActionSend, a, acl.Decision{Allowed: true}, nil).Allowed {
			t.Error("an unknown principal is permitted")
		}
	}
	for _, action := range []acl.Action{acl.ActionUnknown, acl.ActionCall + 1, 255} {
		if acl.Permit(agent, action, a, acl.Decision{Allowed: true}, fixedEffect(acl.Allow)).Allowed || action.Known() || action.String() != "unknown" {
			t.Errorf("action %d is permitted", action)
		}
	}
}

func TestDecideMetrics(t *testing.T) {
	t.Parallel()
	bridge := &acl.Principal{Kind: acl.Bridge}
	if !acl.DecideMetrics(bridge, "w", nil).Allowed || !acl.DecideMetrics(bridge, "w", fixedEffect(acl.Allow)).Allowed || !acl.DecideMetrics(bridge, "w", fixedEffect(acl.NoEffect)).Allowed {
		t.Error("metrics are denied")
	}
	if acl.DecideMetrics(bridge, "w", fixedEffect(acl.Deny)).Allowed || acl.DecideMetrics(bridge, "", fixedEffect(acl.Allow)).Allowed {
		t.Error("metrics are allowed")
	}
}

func TestNoRuleOpensAnUnknownKindOrAddress(t *testing.T) {
	t.Parallel()
	allowAll := denying("nothing")
	service, _ := address.Parse("sv::i::s")
	progress, _ := address.Progress("w")
	for _, kind := range []acl.Kind{acl.KindUnknown, acl.Bridge + 1} {
		p := &acl.Principal{Kind: kind, Workspaces: acl.All()}
		send, report := acl.DecideWith(p, service, nil, allowAll), acl.DecideProgress(p, progress, allowAll)
		if send != decision(acl.ReasonUnknownSender) || report != send {
			t.Errorf("kind %d: a send gets %v, and a report %v", kind, send, report)
		}
	}
	if d := acl.DecideWith(&acl.Principal{Kind: acl.Bridge}, address.Address{}, nil, allowAll); d != decision(acl.ReasonNoAddress) {
		t.Errorf("no address: %v", d)
	}
	if acl.Openable(0) || acl.Openable(address.PrefixProgress) {
		t.Error("a rule can open progress, or an address without a prefix")
	}
}

// Warnings about a new rule rely on CanOpen, so it must agree with the decisions.
func TestCanOpenAgreesWithTheDecisions(t *testing.T) {
	t.Parallel()
	memberships := members{"user-of-other": {"other"}}
	for _, kind := range acltest.Kinds() {
		p := senderIn(t, kind.String(), "own")
		for _, prefix := range address.Prefixes() {
			to := parse(t, strings.ReplaceAll(targets[prefix.String()], "WS", "other"))
			opened := acl.DecideWith(p, to, memberships, fixedEffect(acl.Allow)).Allowed
			if acl.CanOpen(kind, prefix) != opened {
				t.Errorf("%s to %s: a rule opens it: %t, but CanOpen disagrees", kind, to, opened)
			}
		}
	}
	for _, kind := range []acl.Kind{acl.KindUnknown, acl.Bridge + 1, 255} {
		if acl.CanOpen(kind, address.PrefixAgent) {
			t.Errorf("a rule can open agents to kind %d", kind)
		}
	}
}

func TestRulesThatDoNotMatchChangeNothing(t *testing.T) {
	t.Parallel()
	memberships := members{"user-of-own": {"own"}, "user-of-other": {"other"}}
	for _, kind := range acltest.Kinds() {
		p := senderIn(t, kind.String(), "own")
		for _, target := range targets {
			for _, ws := range []string{"own", "other"} {
				to := parse(t, strings.ReplaceAll(target, "WS", ws))
				want := acl.DecideWith(p, to, memberships, nil)
				if d := acl.DecideWith(p, to, memberships, fixedEffect(acl.NoEffect)); d != want {
					t.Errorf("%s to %s: %+v, want %+v", kind, to, d, want)
				}
			}
		}
	}
}
