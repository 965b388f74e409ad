package acl_test

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/acl"
)

func TestWhoIsConfinedAndHasNamesakes(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		p                   acl.Principal
		confined, namesakes bool
	}{
		{acl.Principal{Kind: acl.WorkflowEngine, Workspaces: acl.All()}, false, true},
		{acl.Principal{Kind: acl.Service, Workspaces: acl.Workspaces("w")}, true, true},
		{acl.Principal{Kind: acl.Service, Workspaces: acl.All()}, false, false},
		{acl.Principal{Kind: acl.Service}, true, true},
		{acl.Principal{Kind: acl.Bridge}, false, false},
		{acl.Principal{Kind: acl.MetricsBridge}, false, false},
		{acl.Principal{Kind: acl.MetricsBridge, Workspaces: acl.Workspaces("w")}, true, true},
		{acl.Principal{Kind: acl.Bridge, Workspaces: acl.Workspaces("w")}, true, true},
		{acl.Principal{Kind: acl.User, Workspaces: acl.Workspaces("w")}, true, false},
	} {
		if c.p.Confined() != c.confined || c.p.HasNamesakes() != c.namesakes {
			t.Errorf("%+v: confined %t, namesakes %t", c.p, c.p.Confined(), c.p.HasNamesakes())
		}
	}
}

func TestName(t *testing.T) {
	t.Parallel()
	for want, p := range map[string]*acl.Principal{
		"ag::w::i::s": {Kind: acl.Agent, Address: parse(t, "ag::w::i::s"), Identity: "ignored"},
		"wfe::1":      {Kind: acl.WorkflowEngine, Identity: "wfe::1"},
		"":            {Kind: acl.Task},
	} {
		if got := p.Name(); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}
