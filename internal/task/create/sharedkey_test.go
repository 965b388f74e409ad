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

func TestOnlyEqualRequestsMerge(t *testing.T) {
	tasktest.WithBoss(t, withAllOptions, func(t *testing.T, _ *tasktest.Cluster, boss *tasktest.Session) {
		for name, c := range map[string]struct {
			change func(*request)
			merges bool
		}{
			"nothing":               {func(*request) {}, true},
			"the start time":        {func(r *request) { r.StartAtMs = time.Now().Add(time.Hour).UnixMilli() }, true},
			"the trace":             {func(r *request) { r.Traceparent = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01" }, true},
			"the order of watchers": {func(r *request) { r.Watchers = []string{"role::staff", "bob", "bob"} }, true},
			"the grant":             {func(r *request) { r.Authorization = onBehalfOf("ann", "g2") }, true},
			"the key":               {func(r *request) { r.IdempotencyKey += "2" }, false},
			"the workspace":         {func(r *request) { r.Workspace = "other" }, false},
			"the type":              {func(r *request) { r.TaskType = "export" }, false},
			"the pool":              {func(r *request) { r.TargetImplementation = "exporter" }, false},
			"the target":            {func(r *request) { r.AssignmentMode, r.TargetAgentId = targeted, "ag::w::importer::1" }, false},
			"the payload":           {func(r *request) { r.Payload = []byte("april") }, false},
			"a value of metadata":   {func(r *request) { r.Metadata["a"] = "2" }, false},
			"a border in metadata":  {func(r *request) { r.Metadata = map[string]string{"a1": "", "b": "2"} }, false},
			"the viewer":            {func(r *request) { r.Viewer = "cy" }, false},
			"the watchers":          {func(r *request) { r.Watchers = r.Watchers[:1] }, false},
			"the context":           {func(r *request) { r.ContextId = "d" }, false},
			"no completion event":   {func(r *request) { r.CompletionEvent = nil }, false},
			"the event's name":      {func(r *request) { r.CompletionEvent.EventName = "over" }, false},
			"the event's statuses": {func(r *request) {
				r.CompletionEvent.OnStatuses = []aetherv1.TaskStatus{aetherv1.TaskStatus_TASK_STATUS_FAILED}
			}, false},
			"the grant's subject": {func(r *request) { r.Authorization = onBehalfOf("bob", "g1") }, false},
			"no grant":            {func(r *request) { r.Authorization = nil }, false},
		} {
			second := fullRequest(name)
			c.change(second)
			if got := createAs(t, boss.Node, "sv::web::1", fullRequest(name)) == createAs(t, boss.Node, "sv::web::2", second); got != c.merges {
				t.Errorf("with a change of %s, the requests merge: %v", name, got)
			}
		}
	})
}

// echoLauncher launches each agent, with any parameters.
type echoLauncher struct{ dispatch.Launcher }

func (echoLauncher) Implementation(string, string) *store.Implementation { return &tasktest.EchoEntry }

func (echoLauncher) CheckOverrides(string, string, map[string]string) error { return nil }

func TestRequestsForAnOfflineAgentMergeByTheirLaunchParameters(t *testing.T) {
	tasktest.WithBoss(t, nil, func(t *testing.T, c *tasktest.Cluster, boss *tasktest.Session) {
		dispatcher := boss.Node.Tasks.Dispatcher()
		dispatcher.SetLauncher(echoLauncher{dispatcher.Launcher()})
		withModel := func(replica, model string) string {
			r := &request{IdempotencyKey: "k", AssignmentMode: targeted, TargetAgentId: echo, LaunchParamOverrides: map[string]string{"model": model}}
			return createAs(t, boss.Node, replica, r)
		}
		first := withModel("sv::web::1", "small")
		if tasktest.Stored(t, c, first).Launch != echo {
			t.Fatal("the first task is no launch")
		}
		if equal, other := withModel("sv::web::2", "small"), withModel("sv::web::3", "large"); equal != first || other == first {
			t.Errorf("the task %s is %s for an equal request, and %s for other parameters", first, equal, other)
		}
	})
}

// A gateway that computed another digest would run the tasks of its predecessor again.
func TestSharedKeyKeepsItsStoredForm(t *testing.T) {
	tasktest.WithBoss(t, withAllOptions, func(t *testing.T, c *tasktest.Cluster, boss *tasktest.Session) {
		if got := tasktest.Stored(t, c, createAs(t, boss.Node, "sv::web::1", fullRequest("order-7"))).SharedKey; got != "88S9DFdgdVBvFht6LRWSNtuT" {
			t.Errorf("the digest is %s", got)
		}
	})
}

func TestRequestsThatBelongToAProcessHaveNoSharedKey(t *testing.T) {
	tasktest.WithBoss(t, withAllOptions, func(t *testing.T, c *tasktest.Cluster, boss *tasktest.Session) {
		for name, change := range map[string]func(*request){
			"an own task": func(r *request) { r.AssignmentMode = aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_SELF_ASSIGN },
			"a delayed own task": func(r *request) {
				r.AssignmentMode, r.StartAtMs = aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_SELF_ASSIGN, 1
			},
			"notify":              func(r *request) { r.Notify = true },
			"target_identity":     func(r *request) { r.AssignmentMode, r.TargetAgentId, r.TargetIdentity = targeted, echo, echo },
			"a key that is drawn": func(r *request) { r.IdempotencyKeyDrawn = true },
			"no key":              func(r *request) { r.IdempotencyKey = "" },
			"a call":              func(r *request) { r.Call = &aetherv1.CallRequest{} },
		} {
			r := keyed(name)
			change(r)
			if key := tasktest.Stored(t, c, createAs(t, boss.Node, "us::ann::1", r)).SharedKey; key != "" {
				t.Errorf("%s has the shared key %s", name, key)
			}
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
