package machine_test

import (
	"reflect"
	"slices"
	"strings"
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

func TestOwnersOfALinkedCallKeepItsRootCallersApart(t *testing.T) {
	t.Parallel()
	agent := appActor(t, "ag::w::p::1")
	parent := &store.Task{Mode: store.TaskPool, RootCaller: "us::ann::", ContextID: "chat"}
	single := &store.Task{Mode: store.TaskPool, RootCaller: "us::ann::"}
	for name, c := range map[string]struct {
		actor               machine.Actor
		parent              *store.Task
		contextID           string
		owner, conversation string
	}{
		"its parent's context id": {agent, parent, "chat", "tb::w::p", "tb::w::p us::ann::"},
		"its own context id":      {agent, parent, "notes", "tb::w::p", "ag::w::p::1"},
		"no context id":           {agent, single, "", "tb::w::p", "ag::w::p::1"},
		"a worker without apps":   {withoutApps(agent), parent, "chat", "ag::w::p::1", "ag::w::p::1 us::ann::"},
		"a service":               {serviceReplica(t, "sv::web::1"), parent, "chat", "sv::web", "sv::web"},
	} {
		call := &store.Task{Link: store.LinkPlain, ContextID: c.contextID}
		c.actor.Own(call, c.parent)
		if call.Owner != c.owner || call.ConversationOwner != c.conversation || call.RootCaller != "us::ann::" {
			t.Errorf("%s: owner %q, conversation %q, root caller %q", name, call.Owner, call.ConversationOwner, call.RootCaller)
		}
	}
	root := &store.Task{}
	if agent.Own(root, nil); root.RootCaller != agent.Identity {
		t.Errorf("a call without a link has the root caller %q", root.RootCaller)
	}
}

func TestCallWithoutALinkStaysOutOfOtherCallersConversations(t *testing.T) {
	t.Parallel()
	agent := appActor(t, "ag::w::p::1")
	parent := new(chatCall("parent", ""))
	afterUpgrade, ofService := agent, *parent
	afterUpgrade.SeparatesPeople = true
	ofService.Owner, ofService.RootCaller, ofService.ConversationOwner = "sv::web", "sv::web", "sv::web"
	for name, c := range map[string]struct {
		actor           machine.Actor
		parent          *store.Task
		contextID, want string
	}{
		"its parent's context id":   {agent, parent, "chat", "ag::w::p::1 us::ann::"},
		"its own context id":        {agent, parent, "notes", "unchanged"},
		"for a person, once final":  {afterUpgrade, parent, "notes", "ag::w::p::1 us::ann::"},
		"for a service, once final": {afterUpgrade, &ofService, "notes", "unchanged"},
		"its parent is no call":     {agent, &store.Task{ContextID: "chat"}, "chat", "unchanged"},
		"a worker without apps":     {withoutApps(agent), parent, "chat", "unchanged"},
		"a service":                 {serviceReplica(t, "sv::web::1"), parent, "chat", "unchanged"},
	} {
		call := &store.Task{ContextID: c.contextID, ConversationOwner: "unchanged"}
		if c.actor.KeepApart(call, c.parent); call.ConversationOwner != c.want {
			t.Errorf("%s: the conversation belongs to %q", name, call.ConversationOwner)
		}
	}
}

func TestServiceOverHTTPAlsoOwnsTheCallsOfItsIdentity(t *testing.T) {
	t.Parallel()
	service := func(change func(*machine.Actor)) machine.Actor {
		actor := serviceReplica(t, "sv::web::http")
		actor.HTTPService = true
		change(&actor)
		return actor
	}
	asFormer := service(func(a *machine.Actor) { a.AsFormer = true })
	for name, c := range map[string]struct {
		actor machine.Actor
		want  []string
	}{
		"a replica":           {service(func(*machine.Actor) {}), []string{"sv::web", "sv::web::http"}},
		"as its former owner": {asFormer, []string{"sv::web", "sv::web::http"}},
		"with a session":      {service(func(a *machine.Actor) { a.HTTPService = false }), []string{"sv::web"}},
		"a fixed identity":    {service(func(a *machine.Actor) { a.Replica = false }), []string{"sv::web::http"}},
		"for an end user":     {service(func(a *machine.Actor) { a.EndUser = "ann" }), []string{"sv::web#ann"}},
	} {
		if got := c.actor.Owners(); !slices.Equal(got, c.want) {
			t.Errorf("%s has the owners %q", name, got)
		}
	}
	if got := asFormer.Owner(); got != "sv::web::http" {
		t.Errorf("a new call of the former owner belongs to %q", got)
	}
}

func TestConversationScopeSeparatesWhatTheCreatorDoesNot(t *testing.T) {
	t.Parallel()
	scopeOf := func(owner string) string {
		return machine.ConversationScope(&store.Task{Creator: "sv::web::1", ConversationOwner: owner})
	}
	for _, owner := range []string{"", "sv::web::1", "us::ann::"} {
		if scope := scopeOf(owner); scope != "" {
			t.Errorf("%q has the scope %q", owner, scope)
		}
	}
	if ann, bob := scopeOf("sv::web#ann"), scopeOf("sv::web#bob"); ann == bob || strings.Contains(ann, "ann") {
		t.Errorf("two end users have the scopes %q and %q", ann, bob)
	}
}

func TestActorWithoutAPoolSharesNoTask(t *testing.T) {
	t.Parallel()
	fixedService, user := appActor(t, "sv::web::2"), appActor(t, "us::ann::tab")
	user.Implementation, user.Replica = "web", true
	ofReplicas := newCall(func(call *store.Task) { call.Owner = "sv::web" })
	for _, actor := range []machine.Actor{fixedService, user} {
		for _, task := range []*store.Task{newTask(), ofReplicas} {
			if roles := newFixture(t).Roles(actor, task); roles != 0 {
				t.Errorf("%s has the roles %b in a task of %q", actor.Identity, roles, task.Owner)
			}
		}
	}
}

func TestListIsRestrictedToAnActorsOwnAndSharedTasks(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		actor machine.Actor
		want  store.TaskFilter
	}{
		{appActor(t, "us::ann::tab"), store.TaskFilter{SeenBy: []string{"us::ann::"}}},
		{withoutApps(appActor(t, "ag::w::p::1")), store.TaskFilter{SeenBy: []string{"ag::w::p::1"}}},
		{appActor(t, "ag::w::p::1"), store.TaskFilter{SeenBy: []string{"ag::w::p::1"}, SharedOwner: "tb::w::p", SharedBy: []string{"ag::w::p::", "tu::w::p::", "ta::w::p::"}}},
		{serviceReplica(t, "sv::web::1"), store.TaskFilter{SeenBy: []string{"sv::web::1"}, SharedOwner: "sv::web", SharedBy: []string{"sv::web::"}}},
	} {
		var got store.TaskFilter
		c.actor.Restrict(&got)
		if c.want.Subjects = c.actor.Subjects(); !reflect.DeepEqual(got, c.want) {
			t.Errorf("%s: %+v", c.actor.Identity, got)
		}
	}
}
