package create_test

import (
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/create"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

type request = aetherv1.CreateTaskRequest

const (
	targeted = aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_TARGETED
	pooled   = aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_POOL
)

func TestInvalidRequestsNameTheirCause(t *testing.T) {
	tasktest.WithBoss(t, nil, func(t *testing.T, c *tasktest.Cluster, boss *tasktest.Session) {
		long := strings.Repeat("x", 257)
		for cause, r := range map[string]*request{
			"task_type has":          {TaskType: long},
			"request_id":             {RequestId: long},
			"assignment_mode":        {AssignmentMode: 9},
			"task_class":             {TaskClass: 99},
			"priority":               {Priority: 99},
			"payload":                {Payload: make([]byte, 1<<20+1)},
			"mutually exclusive":     {SeparateLaunch: true, TargetIdentity: echo},
			"metadata":               {Metadata: map[string]string{"k": strings.Repeat(long, 64)}},
			"auth_token is reserved": {LaunchParamOverrides: map[string]string{"auth_token": "x"}},
			"launches no worker":     {LaunchParamOverrides: map[string]string{"model": "x"}},
			"start is reserved":      {TaskType: create.TypeStart},
			"retry_policy":           {RetryPolicy: &aetherv1.RetryPolicy{MaxAttempts: 101}},
			"target_agent_id must":   {AssignmentMode: targeted, TargetAgentId: "echo"},
			"cannot receive tasks":   {AssignmentMode: targeted, TargetAgentId: "ga::w"},
			"task's workspace":       {AssignmentMode: targeted, TargetAgentId: "ag::other::echo::1"},
			"not in workspace":       {Workspace: "other"},
			"target_implementation":  {AssignmentMode: pooled},
			"an agent or a task":     {TargetIdentity: "us::u::1"},
			"identity that runs":     {AssignmentMode: pooled, TargetImplementation: "echo", TargetIdentity: echo},
			"no rule lets":           {TargetIdentity: echo},
			"no such grant":          {Authorization: &aetherv1.AuthorizationContext{}},
			"no such task":           {RootTaskId: "unknown"},
			"not supported":          {CompletionEvent: &aetherv1.TaskCompletionEvent{Enabled: true}},
		} {
			if _, err := boss.Node.Tasks.Creation.CreateFor(t.Context(), &boss.Caller, r); err == nil || !strings.Contains(err.Message, cause) {
				t.Errorf("want an error about %q, got %v", cause, err)
			}
		}
		if n, err := c.Store.OpenTasks(t.Context(), "w"); n != 0 || err != nil {
			t.Errorf("%d tasks were stored: %v", n, err)
		}
	})
}

// bossManages lets the boss manage every task.
type bossManages struct{}

func (bossManages) Unlisted(acl.Person, address.Address) bool { return false }

func (bossManages) NamesRole(string, address.Address) bool { return false }

func (bossManages) DecideCall(acl.Person, address.Address) acl.Decision {
	return acl.Decision{Allowed: true}
}

func (bossManages) Effect(p *acl.Principal, action acl.Action, _ address.Address) (e acl.Effect) {
	if action == acl.ActionTaskManage && p.Address.Implementation() == "boss" {
		return acl.Allow
	}
	return e
}

// The creator starts the worker itself, and may leave before that connects. The worker's tasks are
// children of the token's task.
func TestTaskTokenOutlivesItsCreatorsSession(t *testing.T) {
	tasktest.WithBoss(t, func(o *task.Options) { o.Rules = bossManages{} }, func(t *testing.T, c *tasktest.Cluster, boss *tasktest.Session) {
		n := boss.Node
		issued, denied := n.Tasks.Creation.CreateFor(t.Context(), &boss.Caller, &request{TargetIdentity: "w::echo::1"})
		if denied != nil {
			t.Fatal(denied)
		}
		boss.End(true)
		time.Sleep(50 * time.Second)
		if err := n.NewSession("ag::w::echo::2").Begin(issued.GetTaskToken()); !errors.Is(err, machine.ErrToken) {
			t.Errorf("another identity with the token: %v", err)
		}
		worker := n.NewSession(echo)
		if err := worker.Begin(issued.GetTaskToken()); err != nil || worker.Next().GetTaskId() != issued.GetTaskId() {
			t.Fatal("the worker did not get its task: ", err)
		}
		if child := tasktest.Stored(t, c, tasktest.CreateTask(t, worker, &request{})); child.ParentID != issued.GetTaskId() || child.RootID != issued.GetTaskId() {
			t.Errorf("the child has the parent %q and the root %q", child.ParentID, child.RootID)
		}
		worker.End(true)
		c.AwaitLaunch(echo, store.TaskCompleted, 1)
	})
}

func TestCompletionEventIsSentOnlyForItsStatuses(t *testing.T) {
	events := make(chan []byte, 2)
	emit := func(o *task.Options) {
		o.Emit = func(_ address.Address, e *envelope.Envelope, _ func(*wireerr.Error)) { events <- e.Payload }
	}
	tasktest.WithBoss(t, emit, func(t *testing.T, _ *tasktest.Cluster, boss *tasktest.Session) {
		r := &request{CompletionEvent: &aetherv1.TaskCompletionEvent{Enabled: true, OnStatuses: []aetherv1.TaskStatus{aetherv1.TaskStatus_TASK_STATUS_COMPLETED}}}
		cancelled, completed := tasktest.CreateTask(t, boss, r), tasktest.CreateTask(t, boss, r)
		_ = tasktest.Operate(t, boss, aetherv1.TaskOperation_OP_TYPE_CANCEL, cancelled)
		_ = tasktest.Operate(t, boss, aetherv1.TaskOperation_OP_TYPE_COMPLETE, completed)
		var got struct {
			Names []string `json:"event_names"`
			Data  struct {
				ID string `json:"task_id"`
			}
		}
		if len(events) != 1 || json.Unmarshal(<-events, &got) != nil || got.Data.ID != completed || !slices.Equal(got.Names, []string{"task.completed"}) {
			t.Errorf("the event is %+v, and %d more", got, len(events))
		}
	})
}

func TestGrantFollowsItsTaskAndGuardsAResume(t *testing.T) {
	g := &tasktest.Grants{}
	tasktest.WithBoss(t, func(o *task.Options) { o.Grants = g }, func(t *testing.T, _ *tasktest.Cluster, boss *tasktest.Session) {
		boss.Node.Connect(echo)
		id := tasktest.CreateTask(t, boss, &request{AssignmentMode: targeted, TargetAgentId: echo, Authorization: &aetherv1.AuthorizationContext{}})
		_ = tasktest.Operate(t, boss, aetherv1.TaskOperation_OP_TYPE_PAUSE, id)
		g.Revoked = true
		if err := tasktest.Operate(t, boss, aetherv1.TaskOperation_OP_TYPE_RESUME, id); err == nil || err.Code != wireerr.GrantInvalid {
			t.Errorf("a resume under a revoked grant: %v", err)
		}
		if err := tasktest.Operate(t, boss, aetherv1.TaskOperation_OP_TYPE_CANCEL, id); err != nil || !slices.Equal(g.Log, []string{echo, "ended"}) {
			t.Errorf("%v; the grant went to %q", err, g.Log)
		}
	})
}

func TestIdempotencyKeyDoesNotReturnTheTaskOfAnotherSubject(t *testing.T) {
	tasktest.WithBoss(t, func(o *task.Options) { o.Grants = &tasktest.Grants{} }, func(t *testing.T, _ *tasktest.Cluster, boss *tasktest.Session) {
		book := func(key, user string) *request {
			r := &request{AssignmentMode: targeted, TargetAgentId: echo, IdempotencyKey: key}
			if user != "" {
				r.Authorization = &aetherv1.AuthorizationContext{Subject: &aetherv1.PrincipalRef{PrincipalType: "user", PrincipalId: user}}
			}
			return r
		}
		first := tasktest.CreateTask(t, boss, book("monday", "ann"))
		tasktest.CreateTask(t, boss, book("tuesday", ""))
		for _, r := range []*request{book("monday", "bob"), book("monday", ""), book("tuesday", "ann")} {
			if response, err := boss.Node.Tasks.Creation.CreateFor(t.Context(), &boss.Caller, r); err == nil || err.Code != wireerr.KeyReused {
				t.Errorf("%v: got %v, %v", r, response, err)
			}
		}
		if again := tasktest.CreateTask(t, boss, book("monday", "ann")); again != first {
			t.Errorf("the retry returned %s, want %s", again, first)
		}
	})
}

func TestRetryOfAnA2ACallCreatesOneSuccessor(t *testing.T) {
	tasktest.WithBoss(t, nil, func(t *testing.T, c *tasktest.Cluster, boss *tasktest.Session) {
		id := tasktest.CreateTask(t, boss, &request{TaskType: machine.TypeA2A, AssignmentMode: targeted, TargetAgentId: echo, Call: &aetherv1.CallRequest{}})
		_ = tasktest.Operate(t, boss, aetherv1.TaskOperation_OP_TYPE_CANCEL, id)
		for range 2 {
			if err := tasktest.Operate(t, boss, aetherv1.TaskOperation_OP_TYPE_RETRY, id); err != nil {
				t.Fatal(err)
			}
		}
		if n, _ := c.Store.OpenTasks(t.Context(), "w"); n != 1 || tasktest.Stored(t, c, id).State != store.TaskCancelled {
			t.Errorf("%d open tasks, and the first is %s", n, tasktest.Stored(t, c, id).State)
		}
	})
}
