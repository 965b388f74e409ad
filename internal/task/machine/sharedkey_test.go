package machine_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func serviceReplica(t *testing.T, identity string) machine.Actor {
	a := appActor(t, identity)
	a.Replica = true
	return a
}

func withoutApps(a machine.Actor) machine.Actor {
	a.Apps = false
	return a
}

func TestKeysBelongToUsersPoolsAndServices(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		actor machine.Actor
		want  string
	}{
		{appActor(t, "us::ann::1"), "us::ann::"},
		{withoutApps(appActor(t, "us::ann::1")), "us::ann::"},
		{appActor(t, "ta::w::p::1"), "tb::w::p"},
		{serviceReplica(t, "sv::web::1"), "sv::web"},
		{withoutApps(appActor(t, "ta::w::p::1")), ""},
		{appActor(t, "sv::web::1"), ""},
		{appActor(t, "ag::w::p::1"), ""},
		{appActor(t, "tu::w::p::1"), ""},
	} {
		if got := c.actor.KeyOwner(); got != c.want {
			t.Errorf("%s: the owner is %q, want %q", c.actor.Identity, got, c.want)
		}
	}
}

func TestRolesOfFurtherCreatorsSiblingsAndWatchers(t *testing.T) {
	t.Parallel()
	taskOf := func(creator string, spec store.Spec) *store.Task {
		return &store.Task{Workspace: "w", Creator: creator, OtherCreators: "ta::w::p::22 ta::w::p::3", Mode: store.TaskPool, Implementation: "job", Spec: spec}
	}
	ofPool := taskOf("ta::w::p::1", store.Spec{ByReplica: true, Viewer: "ann", Watchers: []string{"ann", "bob", "role::staff"}})
	ofService := taskOf("sv::web::1", store.Spec{ByReplica: true})
	unmarked := taskOf("ta::w::p::1", store.Spec{Metadata: map[string]string{"by_replica": "true", "watchers": "bob"}})
	holder := func(user, workspace, role string) machine.Actor {
		a := appActor(t, "us::"+user+"::1")
		a.Principal.Roles = acl.RolesIn(workspace, []string{role})
		return a
	}
	agentWithRole := appActor(t, "ag::w::bob::bob")
	agentWithRole.Principal.Roles = acl.RolesIn("w", []string{"staff"})
	for name, c := range map[string]struct {
		actor machine.Actor
		task  *store.Task
		want  machine.Role
	}{
		"the first creator":             {appActor(t, "ta::w::p::1"), ofPool, machine.Creator},
		"a further creator":             {appActor(t, "ta::w::p::3"), ofPool, machine.Creator},
		"a prefix of a further creator": {appActor(t, "ta::w::p::2"), ofPool, machine.Sibling},
		"a worker without apps":         {withoutApps(appActor(t, "ta::w::p::2")), ofPool, 0},
		"an agent with the pool's name": {appActor(t, "ag::w::p::2"), ofPool, 0},
		"another pool":                  {appActor(t, "ta::w::q::2"), ofPool, 0},
		"a service with that name":      {serviceReplica(t, "sv::p::2"), ofPool, 0},
		"a replica of the service":      {serviceReplica(t, "sv::web::2"), ofService, machine.Sibling},
		"a fixed service":               {appActor(t, "sv::web::2"), ofService, 0},
		"a prefix of the service":       {serviceReplica(t, "sv::we::2"), ofService, 0},
		"a worker and a forged mark":    {appActor(t, "ta::w::p::2"), unmarked, 0},
		"a user and forged watchers":    {appActor(t, "us::bob::1"), unmarked, 0},
		"a viewer who also watches":     {appActor(t, "us::ann::1"), ofPool, machine.Viewer},
		"a named watcher":               {appActor(t, "us::bob::1"), ofPool, machine.Watcher},
		"a holder of the role":          {holder("cy", "w", "staff"), ofPool, machine.Watcher},
		"the role in another workspace": {holder("cy", "other", "staff"), ofPool, 0},
		"a role with a watcher's name":  {holder("cy", "w", "bob"), ofPool, 0},
		"a user with the role's name":   {appActor(t, "us::staff::1"), ofPool, 0},
		"an agent with the role":        {agentWithRole, ofPool, 0},
	} {
		m := &machine.Machine{}
		if got := m.RolesOrViewer(c.actor, c.task); got != c.want {
			t.Errorf("%s has the roles %b, want %b", name, got, c.want)
		}
		if got := m.Roles(c.actor, c.task); got != c.want&machine.Creator {
			t.Errorf("%s has the full roles %b", name, got)
		}
	}
}

func TestSiblingsMayOnlyCancelAndWatchersMayDoNothing(t *testing.T) {
	t.Parallel()
	for number := range aetherv1.TaskOperation_OpType_name {
		op := aetherv1.TaskOperation_OpType(number)
		for role, word := range map[machine.Role]string{machine.Sibling: "another replica", machine.Watcher: "watchers"} {
			denied := role.Permits(op)
			if role == machine.Sibling && op == aetherv1.TaskOperation_OP_TYPE_CANCEL {
				if denied != nil {
					t.Errorf("a sibling cannot cancel: %v", denied)
				}
			} else if denied == nil || denied.Code != wireerr.PermissionDenied || !strings.Contains(denied.Message, word) {
				t.Errorf("%v by %s: %v", op, word, denied)
			}
		}
	}
}

// A window's address has 128 bytes here, so 31 of them and their spaces leave room for 97 more bytes.
func TestFullListOfCreatorsDropsOnlyOfflineOnes(t *testing.T) {
	t.Parallel()
	window := func(n int) string { return fmt.Sprintf("us::ann::%0119d", n) }
	task := &store.Task{Workspace: "w", Creator: "us::ann::first", State: store.TaskCompleted}
	add := func(identity string, offline ...string) error {
		return (&machine.Machine{}).StepUnstored(task, machine.AddCreator{
			By: appActor(t, identity), Offline: func(id string) bool { return strings.Contains(strings.Join(offline, " "), id) },
		}, time.Now())
	}
	for n := range 31 {
		if err := add(window(n), window(0)); err != nil {
			t.Fatal(err)
		}
	}
	if !machine.IsOtherCreator(task, window(0)) {
		t.Error("a creator that may be reconnecting is dropped although there is room")
	}
	for _, known := range []string{task.Creator, window(7)} {
		if err := add(known); !errors.Is(err, machine.ErrUnchanged) {
			t.Errorf("adding %s again: %v", known, err)
		}
	}
	exact := "us::ann::" + strings.Repeat("x", 88)
	if err := add(exact + "x"); wireerr.From(err).Code != wireerr.QuotaExceeded || !strings.Contains(err.Error(), "32 connected creators") {
		t.Fatalf("one byte too many, and all are connected: %v", err)
	}
	if err := add(exact, window(3)); err != nil || len(task.OtherCreators) != 4<<10 {
		t.Fatalf("the last bytes: %v, with %d bytes", err, len(task.OtherCreators))
	}
	if err := add(window(31), window(9), window(3)); err != nil {
		t.Fatal(err)
	}
	for n := range 32 {
		if got := machine.IsOtherCreator(task, window(n)); got != (n != 3) {
			t.Errorf("window %d is a creator: %v", n, got)
		}
	}
	if err := add("ta::w::p::1"); err != nil {
		t.Errorf("replicas have no larger limit: %v", err)
	}
}
