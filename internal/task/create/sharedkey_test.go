package create_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// process returns a caller of workspace w. A service is a replica unless its name is "fixed".
func process(identity string) *access.Caller {
	a, _ := address.Parse(identity)
	kinds := map[string]acl.Kind{"us": acl.User, "ta": acl.Task, "tu": acl.UniqueTask, "ag": acl.Agent, "sv": acl.Service}
	c := &access.Caller{Identity: identity, Session: identity, Implementation: a.Implementation(), Apps: true}
	c.Principal = acl.Principal{Kind: kinds[identity[:2]], Address: a, Workspace: "w"}
	if c.Principal.Kind == acl.Service {
		c.Principal.Workspaces, c.Replica = acl.All(), c.Implementation != "fixed"
	}
	return c
}

func createAs(t *testing.T, n *tasktest.Node, identity string, r *request) string {
	t.Helper()
	response, err := n.Tasks.Creation.CreateFor(t.Context(), process(identity), r)
	if err != nil {
		t.Fatal(err)
	}
	return response.GetTaskId()
}

func keyed(key string) *request {
	return &request{IdempotencyKey: key, AssignmentMode: pooled, TargetImplementation: "importer"}
}

// usersManage lets users manage every task.
type usersManage struct{ bossManages }

func (usersManage) Effect(p *acl.Principal, action acl.Action, _ address.Address) (e acl.Effect) {
	if action == acl.ActionTaskManage && p.Kind == acl.User {
		return acl.Allow
	}
	return e
}

// withAllOptions lets a request have a grant, a completion event and a token.
func withAllOptions(o *task.Options) {
	o.Grants, o.Rules = &tasktest.Grants{}, usersManage{}
	o.Emit = func(address.Address, *envelope.Envelope, func(*wireerr.Error)) {}
}

func TestKeyIsSharedByAUserAPoolOrAService(t *testing.T) {
	tasktest.WithBoss(t, nil, func(t *testing.T, _ *tasktest.Cluster, boss *tasktest.Session) {
		for pair, merges := range map[string]bool{
			"us::ann::1 us::ann::2": true, "ta::w::p::1 ta::w::p::2": true, "sv::web::1 sv::web::2": true,
			"us::ann::1 us::bob::1": false, "ta::w::p::1 ta::w::q::1": false, "sv::web::1 sv::api::1": false,
			"ag::w::p::1 ag::w::p::2": false, "tu::w::p::1 tu::w::p::2": false, "sv::fixed::1 sv::fixed::2": false, "ta::w::p::1 ag::w::p::1": false,
		} {
			first, second, _ := strings.Cut(pair, " ")
			if got := createAs(t, boss.Node, first, keyed(pair)) == createAs(t, boss.Node, second, keyed(pair)); got != merges {
				t.Errorf("%s: the requests merge: %v", pair, got)
			}
		}
	})
}

func onBehalfOf(user, grant string) *aetherv1.AuthorizationContext {
	return &aetherv1.AuthorizationContext{GrantId: grant, Subject: &aetherv1.PrincipalRef{PrincipalType: "user", PrincipalId: user}}
}

// fullRequest has each field that must be equal, except for the launch parameters.
func fullRequest(key string) *request {
	r := keyed(key)
	r.Workspace, r.TaskType, r.Payload, r.ContextId, r.Metadata = "w", "import", []byte("march"), "c", map[string]string{"a": "1", "b": "2"}
	r.Viewer, r.Watchers, r.Authorization = "ann", []string{"bob", "role::staff"}, onBehalfOf("ann", "g1")
	r.CompletionEvent = &aetherv1.TaskCompletionEvent{Enabled: true, EventName: "done"}
	return r
}

func TestKeyCountsPerWorkspace(t *testing.T) {
	tasktest.WithBoss(t, withAllOptions, func(t *testing.T, _ *tasktest.Cluster, boss *tasktest.Session) {
		elsewhere := fullRequest("k")
		elsewhere.Workspace = "other"
		if createAs(t, boss.Node, "sv::web::1", fullRequest("k")) == createAs(t, boss.Node, "sv::web::2", elsewhere) {
			t.Error("two workspaces share a task")
		}
	})
}

// echoLauncher launches each agent, with any parameters.
type echoLauncher struct{ dispatch.Launcher }

func (echoLauncher) Implementation(string, string) *store.Implementation { return &tasktest.EchoEntry }

func (echoLauncher) CheckOverrides(string, string, map[string]string) error { return nil }

func TestRequestsForAnOfflineAgentMustHaveTheSameLaunchParameters(t *testing.T) {
	tasktest.WithBoss(t, nil, func(t *testing.T, c *tasktest.Cluster, boss *tasktest.Session) {
		dispatcher := boss.Node.Tasks.Dispatcher()
		dispatcher.SetLauncher(echoLauncher{dispatcher.Launcher()})
		withModel := func(model string) *request {
			return &request{IdempotencyKey: "k", AssignmentMode: targeted, TargetAgentId: echo, LaunchParamOverrides: map[string]string{"model": model}}
		}
		first := createAs(t, boss.Node, "sv::web::1", withModel("small"))
		if tasktest.Stored(t, c, first).Launch != echo {
			t.Fatal("the first task is no launch")
		}
		if equal, other := repeat(t, boss.Node, "sv::web::2", withModel("small"), first), repeat(t, boss.Node, "sv::web::3", withModel("large"), first); !equal || other {
			t.Errorf("accepted: an equal request %v, other parameters %v", equal, other)
		}
	})
}

func TestKeyStaysWithAProcessThatItsTaskNeeds(t *testing.T) {
	tasktest.WithBoss(t, withAllOptions, func(t *testing.T, _ *tasktest.Cluster, boss *tasktest.Session) {
		for name, change := range map[string]func(*request){
			"an own task":         func(r *request) { r.AssignmentMode = aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_SELF_ASSIGN },
			"target_identity":     func(r *request) { r.AssignmentMode, r.TargetAgentId, r.TargetIdentity = targeted, echo, echo },
			"a key that is drawn": func(r *request) { r.IdempotencyKeyDrawn = true },
		} {
			r := keyed(name)
			change(r)
			first := createAs(t, boss.Node, "us::ann::1", r)
			if !repeat(t, boss.Node, "us::ann::1", r, first) || createAs(t, boss.Node, "us::ann::2", r) == first {
				t.Errorf("with %s, the key does not belong to the window", name)
			}
		}
	})
}

func TestOwnTaskThatOutlivesItsProcessSharesItsKey(t *testing.T) {
	tasktest.WithBoss(t, nil, func(t *testing.T, c *tasktest.Cluster, boss *tasktest.Session) {
		createOwn := func(identity string) (id string, worker *tasktest.Session, launch string) {
			at, _ := address.Parse(identity)
			worker = boss.Node.NewSession(identity)
			replica, token, err := boss.Node.Tasks.Creation.StartReplica(t.Context(), &boss.Caller, at, store.Spec{}, "")
			if worker.Apps = true; err != nil || worker.Begin(token) != nil {
				t.Fatal("the launch has failed:", err)
			}
			return tasktest.CreateTask(t, worker, &request{IdempotencyKey: "k", OutlivesProcess: true}), worker, replica.ID
		}
		first, worker, launch := createOwn("ta::w::p::1")
		beside, _, _ := createOwn("ta::w::p::2")
		worker.End(true)
		boss.Node.Tasks.Writer.Change(t.Context(), launch, machine.ReplicaExited{})
		time.Sleep(time.Minute)
		if later, _, _ := createOwn("ta::w::p::3"); beside != first || later != first || tasktest.Stored(t, c, first).Mode != store.TaskPool {
			t.Errorf("the task %s is %s beside its process, and %s after it", first, beside, later)
		}
	})
}

func TestEqualRequestFindsItsTaskAtTheLimits(t *testing.T) {
	tasktest.WithBoss(t, func(o *task.Options) { o.MaxOpen = 1 }, func(t *testing.T, _ *tasktest.Cluster, boss *tasktest.Session) {
		delayed := func(key string) *request {
			r := keyed(key)
			r.StartAtMs = time.Now().Add(time.Hour).UnixMilli()
			return r
		}
		first := createAs(t, boss.Node, "sv::web::1", delayed("k"))
		for second, r := range map[string]func(string) *request{"sv::web::2": keyed, "sv::web::3": delayed} {
			if _, err := boss.Node.Tasks.Creation.CreateFor(t.Context(), process(second), r("another")); err == nil || err.Code != wireerr.QuotaExceeded {
				t.Errorf("a new task: %v", err)
			}
			if got := createAs(t, boss.Node, second, r("k")); got != first {
				t.Errorf("%s gets %s, want %s", second, got, first)
			}
		}
	})
}

// A request that succeeded without a place among the creators would wait for its notices for ever.
func TestRequestIsRejectedUntilAConnectedCreatorMakesRoom(t *testing.T) {
	tasktest.WithBoss(t, nil, func(t *testing.T, c *tasktest.Cluster, boss *tasktest.Session) {
		window := func(n int) string { return fmt.Sprintf("us::ann::%0119d", n) }
		var id string
		for n := range 32 {
			c.SetOnline(window(n), boss.Node)
			id = createAs(t, boss.Node, window(n), keyed("k"))
		}
		if _, err := boss.Node.Tasks.Creation.CreateFor(t.Context(), process(window(32)), keyed("k")); err == nil || err.Code != wireerr.QuotaExceeded {
			t.Fatalf("while all creators are connected: %v", err)
		}
		c.SetOnline(window(7), nil)
		if got := createAs(t, boss.Node, window(32), keyed("k")); got != id {
			t.Errorf("the request gets %s, want %s", got, id)
		}
	})
}

func TestOfflineWindowThatAwaitsTheEndKeepsItsPlace(t *testing.T) {
	tasktest.WithBoss(t, withAllOptions, func(t *testing.T, _ *tasktest.Cluster, boss *tasktest.Session) {
		r := keyed("k")
		r.Notify = true
		for n := range 33 {
			_, err := boss.Node.Tasks.Creation.CreateFor(t.Context(), process(fmt.Sprintf("us::ann::%0119d", n)), r)
			if full := err != nil && err.Code == wireerr.QuotaExceeded; full != (n == 32) {
				t.Fatalf("window %d: %v", n, err)
			}
		}
	})
}
