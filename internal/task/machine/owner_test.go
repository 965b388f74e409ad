package machine_test

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/acl/policy"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

func appActor(t *testing.T, identity string) machine.Actor {
	t.Helper()
	p, err := policy.PrincipalOf(identity, "w")
	if err != nil {
		t.Fatal(err)
	}
	a := machine.Actor{Principal: p, Implementation: p.Address.Implementation(), Apps: true}
	a.Identity = identity
	return a
}

func TestOwnersOfACall(t *testing.T) {
	t.Parallel()
	released, replica := appActor(t, "ta::w::p::1"), appActor(t, "sv::web::1")
	released.Apps, replica.Replica = false, true
	forAnn := replica
	forAnn.EndUser = "ann #1"
	pooled := &store.Task{Mode: store.TaskPool, RootCaller: "us::u::"}
	targeted := &store.Task{Mode: store.TaskTargeted, RootCaller: "us::u::"}
	for _, c := range []struct {
		name                string
		actor               machine.Actor
		parent              *store.Task
		link                store.TaskLink
		owner, conversation string
	}{
		{"user", appActor(t, "us::u::tab"), nil, "", "us::u::", "us::u::"},
		{"released worker", released, nil, "", "ta::w::p::1", "ta::w::p::1"},
		{"worker", appActor(t, "ta::w::p::1"), nil, "", "tb::w::p", "ta::w::p::1"},
		{"worker's handler", appActor(t, "ta::w::p::1"), pooled, store.LinkPlain, "tb::w::p", "tb::w::p us::u::"},
		{"agent", appActor(t, "ag::w::p::1"), nil, "", "ag::w::p::1", "ag::w::p::1"},
		{"agent's plain call in a pool call", appActor(t, "ag::w::p::1"), pooled, store.LinkPlain, "tb::w::p", "ag::w::p::1"},
		{"agent's child in a pool call", appActor(t, "ag::w::p::1"), pooled, store.LinkChild, "tb::w::p", "tb::w::p us::u::"},
		{"agent's plain call", appActor(t, "ag::w::p::1"), targeted, store.LinkPlain, "ag::w::p::1", "ag::w::p::1"},
		{"agent's child", appActor(t, "ag::w::p::1"), targeted, store.LinkChild, "ag::w::p::1", "ag::w::p::1 us::u::"},
		{"service", appActor(t, "sv::web::1"), nil, "", "sv::web::1", "sv::web::1"},
		{"service replica", replica, nil, "", "sv::web", "sv::web"},
		{"end user", forAnn, nil, "", "sv::web#ann #1", "sv::web#ann #1"},
	} {
		call := &store.Task{Link: c.link}
		c.actor.Own(call, c.parent)
		if call.Owner != c.owner || call.ConversationOwner != c.conversation || machine.EndUserOf(call) != c.actor.EndUser {
			t.Errorf("%s: owner %q, conversation %q, end user %q", c.name, call.Owner, call.ConversationOwner, machine.EndUserOf(call))
		}
	}
}

func TestOnlyAPoolsWorkersShareItsCalls(t *testing.T) {
	t.Parallel()
	call := &store.Task{Workspace: "w", Creator: "ta::w::p::1", Owner: "tb::w::p", Mode: store.TaskPool, Implementation: "bank"}
	released := appActor(t, "ta::w::p::2")
	released.Apps = false
	m := &machine.Machine{}
	for _, identity := range []string{"ta::w::p::2", "ag::w::p::2", "tu::w::p::2"} {
		if m.Roles(appActor(t, identity), call) != machine.Creator {
			t.Errorf("%s does not share the call", identity)
		}
	}
	for _, a := range []machine.Actor{released, appActor(t, "ta::w::q::1"), appActor(t, "ta::v::p::1"), appActor(t, "sv::p::1"), appActor(t, "us::u::1")} {
		if m.Roles(a, call) != 0 {
			t.Errorf("%s sees the call", a.Identity)
		}
	}
}
