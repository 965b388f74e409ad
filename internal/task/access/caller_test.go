package access_test

import (
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// gatewayA is a presence that knows only its own gateway.
type gatewayA struct{ dispatch.Presence }

func (gatewayA) Self() presence.Instance { return presence.Instance{ID: "a"} }

func TestActorHasAllThatDecidesTheCallersRoles(t *testing.T) {
	c := overHTTP(serviceIn("w"))
	c.Session, c.EndUser, c.Worker = "session", "ann", &dispatch.Worker{Instance: "process"}
	want := machine.Actor{
		Holder:    machine.Holder{Identity: c.Identity, Session: "session", Gateway: "a", Instance: "process"},
		Principal: &c.Principal, Implementation: "web", Apps: true, Replica: true, EndUser: "ann", HTTPService: true,
	}
	if got := access.New(access.Options{Presence: gatewayA{}}).Actor(c); got != want {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func TestCallerOwnsOnlyItsOwnCalls(t *testing.T) {
	s, ann, bob := access.New(access.Options{Presence: gatewayA{}}), tasktest.Person("ann"), tasktest.Person("bob")
	call := &store.Task{Owner: s.OwnerOf(ann)}
	if !s.Owns(ann, call) || s.Owns(bob, call) {
		t.Errorf("the call of %s belongs to Ann: %v, and to Bob: %v", call.Owner, s.Owns(ann, call), s.Owns(bob, call))
	}
}

func TestTaskNeedsAWorkspaceOfItsCallerAndTarget(t *testing.T) {
	s := access.New(access.Options{Exists: func(workspace string) bool { return workspace != "gone" }})
	ann, several, only := tasktest.Person("ann"), serviceIn("w", "u", "gone"), serviceIn("u")
	nowhere := &access.Caller{Principal: acl.Principal{Kind: acl.User, Workspaces: acl.Workspaces("w")}}
	for name, c := range map[string]struct {
		caller        *access.Caller
		named, target string
		want          string
		code          wireerr.Code
		hint          string
	}{
		"the named one":                {caller: several, named: "u", want: "u"},
		"the named one and the target": {caller: several, named: "w", target: echo, want: "w"},
		"the caller's":                 {caller: ann, want: "w"},
		"the target's":                 {caller: several, target: echo, want: "w"},
		"the credential's only one":    {caller: only, want: "u"},
		"one of several":               {caller: several, code: wireerr.InvalidArgument, hint: "covers several"},
		"a user in no workspace":       {caller: nowhere, code: wireerr.InvalidArgument},
		"an invalid name":              {caller: several, named: "a::b", code: wireerr.InvalidArgument},
		"another than the caller's":    {caller: ann, named: "v", code: wireerr.PermissionDenied},
		"beyond the credential":        {caller: only, named: "v", code: wireerr.PermissionDenied},
		"a target beyond it":           {caller: only, target: echo, code: wireerr.PermissionDenied},
		"another than the target's":    {caller: several, named: "u", target: echo, code: wireerr.InvalidArgument},
		"a deleted one":                {caller: several, named: "gone", code: wireerr.NotFound},
	} {
		to, _ := address.Parse(c.target)
		got, err := s.Workspace(c.caller, c.named, to)
		if got != c.want || codeOf(err) != c.code || err != nil && !strings.Contains(err.Message, c.hint) {
			t.Errorf("%s: got %q and %v, want %q and %q", name, got, err, c.want, c.code)
		}
	}
}
