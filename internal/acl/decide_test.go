package acl_test

import (
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

func TestDeniedByDefault(t *testing.T) {
	t.Parallel()
	a := parse(t, "ga::own")
	for name, d := range map[string]acl.Decision{
		"zero decision":   {},
		"nil principal":   acl.DecideWith(nil, a, nil, nil),
		"zero principal":  acl.DecideWith(&acl.Principal{}, a, nil, nil),
		"unknown kind":    acl.DecideWith(&acl.Principal{Kind: 99, Workspace: "own", Workspaces: acl.All()}, a, nil, nil),
		"zero address":    acl.DecideWith(&acl.Principal{Kind: acl.Bridge}, address.Address{}, nil, nil),
		"nil members":     acl.DecideWith(&acl.Principal{Kind: acl.Agent, Workspace: "own"}, parse(t, "us::u::w"), nil, nil),
		"nil members, wf": acl.DecideWith(&acl.Principal{Kind: acl.WorkflowEngine, Workspaces: acl.All()}, parse(t, "us::u::w"), nil, nil),
	} {
		if d.Allowed {
			t.Errorf("%s is allowed", name)
		}
		if d.Message(nil, a) == "" {
			t.Errorf("%s has no message", name)
		}
	}
}

func TestWorkspaceIsComparedByteForByte(t *testing.T) {
	t.Parallel()
	p := &acl.Principal{Kind: acl.Agent, Workspace: "prod"}
	for _, other := range []string{"Prod", "prod.", "prod:x", "pro", "prodd", "prod\u200b", "other"} {
		if d := acl.DecideWith(p, parse(t, "ga::"+other), nil, nil); d.Allowed || d.Reason != acl.ReasonWorkspace {
			t.Errorf("%q: %+v", other, d)
		}
	}
	composed, decomposed := "caf\u00e9", "cafe\u0301"
	if acl.DecideWith(&acl.Principal{Kind: acl.Agent, Workspace: composed}, parse(t, "ga::"+decomposed), nil, nil).Allowed {
		t.Error("two spellings of one name count as one workspace")
	}
}

// A user id that equals a workspace name must not be mistaken for the workspace.
func TestWorkspaceIsReadFromItsOwnSegment(t *testing.T) {
	t.Parallel()
	p := &acl.Principal{Kind: acl.Agent, Workspace: "own"}
	if acl.DecideWith(p, parse(t, "us::own::own"), members{}, nil).Allowed {
		t.Error("a window whose user is named like the workspace is reached")
	}
	if acl.DecideWith(p, parse(t, "uw::own::other"), members{}, nil).Allowed {
		t.Error("uw of another workspace is reached")
	}
	if !acl.DecideWith(p, parse(t, "uw::other::own"), members{}, nil).Allowed {
		t.Error("uw of the own workspace is denied")
	}
}

func TestUserWithoutWorkspace(t *testing.T) {
	t.Parallel()
	// A user without a workspace reaches no address, whatever the token covers. That includes
	// the user's own windows.
	p := &acl.Principal{Kind: acl.User, Workspaces: acl.Workspaces("a", "b")}
	for _, s := range []string{"ag::a::i::s", "gu::a", "us::me::w2", "uw::me::a", "metric::*"} {
		if acl.DecideWith(p, parse(t, s), members{"me": {"a", "b"}}, nil).Allowed {
			t.Errorf("%s is allowed", s)
		}
	}
}

func TestWideCredentials(t *testing.T) {
	t.Parallel()
	memberships := members{"u": {"x"}, "stranger": nil}
	engine := &acl.Principal{Kind: acl.WorkflowEngine, Workspaces: acl.All()}
	for s, want := range map[string]bool{
		"ag::anything::i::s": true, "us::u::w": true, "us::stranger::w": false, "us::unknown::w": false,
		"metric::*": true, "metric::receiver0": false, "sv::i::s": false,
	} {
		if got := acl.DecideWith(engine, parse(t, s), memberships, nil).Allowed; got != want {
			t.Errorf("workflow engine → %s: %v", s, got)
		}
	}
	// An agent stays in its current workspace, even if its credential covers all.
	agent := &acl.Principal{Kind: acl.Agent, Workspace: "x", Workspaces: acl.All()}
	if acl.DecideWith(agent, parse(t, "ga::y"), memberships, nil).Allowed {
		t.Error("an agent leaves its workspace")
	}
}

func TestCoversWorkspace(t *testing.T) {
	t.Parallel()
	cases := []struct {
		p    *acl.Principal
		ws   string
		want bool
	}{
		{nil, "a", false},
		{&acl.Principal{Workspaces: acl.All()}, "a", false},
		{&acl.Principal{Kind: acl.Agent, Workspace: "a", Workspaces: acl.All()}, "a", true},
		{&acl.Principal{Kind: acl.Agent, Workspace: "a", Workspaces: acl.Workspaces("a", "b")}, "b", false},
		{&acl.Principal{Kind: acl.User, Workspaces: acl.Workspaces("a")}, "a", false},
		{&acl.Principal{Kind: acl.User}, "", false},
		{&acl.Principal{Kind: acl.WorkflowEngine, Workspaces: acl.Workspaces("a", "b")}, "b", true},
		{&acl.Principal{Kind: acl.WorkflowEngine, Workspaces: acl.Workspaces("a", "b")}, "c", false},
		{&acl.Principal{Kind: acl.WorkflowEngine, Workspaces: acl.All()}, "c", true},
		{&acl.Principal{Kind: acl.WorkflowEngine, Workspaces: acl.All()}, "", false},
		{&acl.Principal{Kind: acl.WorkflowEngine, Workspaces: acl.All()}, "a::b", false},
		{&acl.Principal{Kind: acl.WorkflowEngine, Workspaces: acl.All()}, "receiver0", false},
		{&acl.Principal{Kind: acl.Bridge}, "a", true},
		{&acl.Principal{Kind: acl.Bridge}, "*", false},
		{&acl.Principal{Kind: acl.Bridge, Workspaces: acl.All()}, "b", true},
		{&acl.Principal{Kind: acl.Bridge, Workspaces: acl.Workspaces("a")}, "a", true},
		{&acl.Principal{Kind: acl.Bridge, Workspaces: acl.Workspaces("a")}, "b", false},
		{&acl.Principal{Kind: acl.MetricsBridge}, "a", false},
	}
	for _, c := range cases {
		if got := acl.CoversWorkspace(c.p, c.ws); got != c.want {
			t.Errorf("%+v, %q: %v", c.p, c.ws, got)
		}
	}
}

func TestAConfinedBridgeReachesOnlyItsWorkspaces(t *testing.T) {
	t.Parallel()
	bridge := &acl.Principal{Kind: acl.Bridge, Workspaces: acl.Workspaces("own")}
	memberships := members{"here": {"own"}, "there": {"other"}}
	// Each address has its result without rules, and that with an allow rule.
	for to, want := range map[string][2]acl.Reason{
		"ga::own":           {acl.ReasonNone, acl.ReasonNone},
		"pg::own":           {acl.ReasonNone, acl.ReasonNone},
		"us::here::w":       {acl.ReasonNone, acl.ReasonNone},
		"metric::*":         {acl.ReasonNone, acl.ReasonNone},
		"metric::receiver0": {acl.ReasonNone, acl.ReasonNone},
		"ga::other":         {acl.ReasonWorkspace, acl.ReasonNone},
		"sv::i::s":          {acl.ReasonWorkspace, acl.ReasonNone},
		"us::there::w":      {acl.ReasonNotMember, acl.ReasonNone},
		"pg::other":         {acl.ReasonWorkspace, acl.ReasonWorkspace},
		"metric::other":     {acl.ReasonWorkspace, acl.ReasonWorkspace},
	} {
		for i, rules := range []acl.Rules{nil, fixedEffect(acl.Allow)} {
			if d := acl.DecideWith(bridge, parse(t, to), memberships, rules); d != decision(want[i]) {
				t.Errorf("%s, with the rules %v: %+v, want %q", to, rules, d, want[i])
			}
		}
	}
}

func TestAUserReceivesMessagesUntilHerGraceEnds(t *testing.T) {
	t.Parallel()
	memberships := lapsing{members{"moved": {"other"}}, map[string]acl.Lapse{"recent": acl.InGrace, "gone": acl.Expired, "moved": acl.Expired}}
	agent := &acl.Principal{Kind: acl.Agent, Workspace: "own"}
	engine := &acl.Principal{Kind: acl.WorkflowEngine, Workspaces: acl.Workspaces("own")}
	elsewhere := &acl.Principal{Kind: acl.Agent, Workspace: "third"}
	for _, c := range []struct {
		from           *acl.Principal
		user           string
		want, withRule acl.Reason
	}{
		{agent, "recent", acl.ReasonNone, acl.ReasonNone},
		{engine, "recent", acl.ReasonNone, acl.ReasonNone},
		{agent, "gone", acl.ReasonExpired, acl.ReasonExpired},
		{engine, "gone", acl.ReasonExpired, acl.ReasonExpired},
		{agent, "moved", acl.ReasonExpired, acl.ReasonNone},
		{agent, "unknown", acl.ReasonNotMember, acl.ReasonNotMember},
		// A sender in another workspace does not learn that the user has been a member anywhere.
		{elsewhere, "recent", acl.ReasonNotMember, acl.ReasonNone},
		{elsewhere, "gone", acl.ReasonNotMember, acl.ReasonNotMember},
	} {
		to := parse(t, "us::"+c.user+"::w")
		if d := acl.DecideWith(c.from, to, memberships, nil); d != decision(c.want) {
			t.Errorf("%+v to %s: %+v, want %q", c.from, to, d, c.want)
		}
		if d := acl.DecideWith(c.from, to, memberships, fixedEffect(acl.Allow)); d != decision(c.withRule) {
			t.Errorf("%+v to %s, with an allow rule: %+v, want %q", c.from, to, d, c.withRule)
		}
	}
}

func TestDecideAllocatesNothing(t *testing.T) {
	memberships := members{"u": {"own"}}
	agent := &acl.Principal{Kind: acl.Agent, Workspace: "own"}
	engine := &acl.Principal{Kind: acl.WorkflowEngine, Workspaces: acl.Workspaces("a", "b", "own")}
	var to []address.Address
	for _, s := range []string{"ag::own::i::s", "ga::other", "us::u::w", "us::v::w", "uw::u::own", "metric::*", "pg::own", "br::i::s"} {
		to = append(to, parse(t, s))
	}
	allowed := 0
	if n := testing.AllocsPerRun(200, func() {
		for _, a := range to {
			for _, p := range []*acl.Principal{agent, engine} {
				if acl.DecideWith(p, a, memberships, nil).Allowed {
					allowed++
				}
			}
		}
	}); n != 0 {
		t.Errorf("%v allocations", n)
	}
	if allowed == 0 {
		t.Error("nothing was allowed")
	}
}

func BenchmarkDecide(b *testing.B) {
	p := &acl.Principal{Kind: acl.Agent, Workspace: "prod"}
	a := parse(b, "ag::prod::"+strings.Repeat("i", 20)+"::1")
	b.ReportAllocs()
	for b.Loop() {
		if !acl.DecideWith(p, a, nil, nil).Allowed {
			b.Fatal("denied")
		}
	}
}
