package create_test

import (
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func startingIn(d time.Duration) *request { return &request{StartAtMs: time.Now().Add(d).UnixMilli()} }

func TestNothingStartsOrFailsADelayedTaskBeforeItsTime(t *testing.T) {
	tasktest.WithBoss(t, func(o *task.Options) { o.Retention = 20 * time.Second }, func(t *testing.T, c *tasktest.Cluster, boss *tasktest.Session) {
		histories := [][]aetherv1.TaskOperation_OpType{
			nil,
			{aetherv1.TaskOperation_OP_TYPE_PAUSE, aetherv1.TaskOperation_OP_TYPE_RESUME},
			{aetherv1.TaskOperation_OP_TYPE_CANCEL, aetherv1.TaskOperation_OP_TYPE_RETRY},
			{aetherv1.TaskOperation_OP_TYPE_FAIL},
		}
		for _, history := range histories {
			r := startingIn(time.Minute)
			r.RetryPolicy = &aetherv1.RetryPolicy{MaxAttempts: 2}
			id := tasktest.CreateTask(t, boss, r)
			for _, op := range history {
				if err := tasktest.Operate(t, boss, op, id); err != nil {
					t.Fatal(op, err)
				}
			}
			boss.Node.Tasks.Writer.Change(t.Context(), id, machine.TargetFailed{})
			err := tasktest.Operate(t, boss, aetherv1.TaskOperation_OP_TYPE_CLAIM, id)
			if err == nil || !strings.Contains(err.Message, "not due") {
				t.Errorf("a claim after %v: %v", history, err)
			}
		}
		boss.WantNone(59 * time.Second)
		queues, _ := c.Store.TaskQueues(t.Context())
		counts, _ := c.Store.TaskCounts(t.Context(), time.Now())
		if len(queues)+len(counts) > 0 {
			t.Errorf("they count as waiting: %v, %v", queues, counts)
		}
		boss.End(true)
		time.Sleep(15 * time.Second) // only now do they wait for a worker
		if got := len(boss.Node.Connect(boss.Identity).Assignments); got != len(histories) {
			t.Errorf("%d of %d tasks have started", got, len(histories))
		}
	})
}

func TestADelayedTaskFailsIfItsGrantHasEnded(t *testing.T) {
	tasktest.WithBoss(t, func(o *task.Options) {
		o.Grants = &tasktest.Grants{Revoked: true}
		o.Creator = func(string, string) (*acl.Principal, *wireerr.Error) {
			return &acl.Principal{Kind: acl.Agent, Workspace: "w"}, nil
		}
	}, func(t *testing.T, c *tasktest.Cluster, boss *tasktest.Session) {
		r := startingIn(time.Second)
		r.Authorization = &aetherv1.AuthorizationContext{}
		id := tasktest.CreateTask(t, boss, r)
		boss.WantNone(3 * time.Second)
		if got := tasktest.Stored(t, c, id); got.State != store.TaskFailed || got.Reason != "revoked" {
			t.Errorf("the task is %s: %s", got.State, got.Reason)
		}
	})
}

func TestAnOutageAtItsStartTimeDoesNotFailADelayedTask(t *testing.T) {
	var down atomic.Bool
	tasktest.WithBoss(t, func(o *task.Options) {
		o.Creator = func(string, string) (*acl.Principal, *wireerr.Error) {
			if down.Load() {
				return nil, wireerr.New(wireerr.Unavailable, "the store is down")
			}
			return &acl.Principal{Kind: acl.Agent, Workspace: "w"}, nil
		}
	}, func(t *testing.T, c *tasktest.Cluster, boss *tasktest.Session) {
		id := tasktest.CreateTask(t, boss, startingIn(time.Second))
		down.Store(true)
		boss.WantNone(3 * time.Second)
		down.Store(false)
		time.Sleep(2 * time.Second)
		if got := tasktest.Stored(t, c, id); got.State != store.TaskAssigned {
			t.Errorf("the task is %s: %s", got.State, got.Reason)
		}
	})
}

func TestABadStartTimeCreatesNothing(t *testing.T) {
	tasktest.WithBoss(t, nil, func(t *testing.T, c *tasktest.Cluster, boss *tasktest.Session) {
		const toTarget = aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_TARGETED
		replica := boss.Caller
		replica.Replica = true
		for _, x := range []struct {
			by   *access.Caller
			r    *request
			want string
		}{
			{&boss.Caller, startingIn(367 * 24 * time.Hour), "more than a year"},
			{&boss.Caller, &request{StartAtMs: 1, Call: &aetherv1.CallRequest{}}, "only for tasks"},
			{&boss.Caller, &request{StartAtMs: 1, AssignmentMode: toTarget, TargetAgentId: "ta::w::render::1"}, "name its pool"},
			{&boss.Node.Connect("ta::w::render::1").Caller, startingIn(time.Hour), "name its pool"},
			{&replica, startingIn(time.Hour), "name its pool"},
			{&boss.Node.Orchestrator("1").Caller, &request{StartAtMs: 1, Workspace: "w"}, "cannot receive tasks"},
		} {
			_, err := boss.Node.Tasks.Creation.CreateFor(t.Context(), x.by, x.r)
			if err == nil || !strings.HasPrefix(err.Message, "start_at") || !strings.Contains(err.Message, x.want) {
				t.Errorf("%v: %v, want %q", x.r, err, x.want)
			}
		}
		if n, err := c.Store.OpenTasks(t.Context(), "w"); n != 0 || err != nil {
			t.Errorf("%d tasks, %v", n, err)
		}
	})
}

func TestDelayedTasksHaveLimitsOfTheirOwn(t *testing.T) {
	tasktest.WithBoss(t, func(o *task.Options) { o.MaxOpen = 400 }, func(t *testing.T, _ *tasktest.Cluster, boss *tasktest.Session) {
		// fill repeats its keys, so a later call also retries the earlier requests.
		fill := func(by *access.Caller, want int) (last string) {
			t.Helper()
			for n := 0; ; n++ {
				r := startingIn(time.Hour)
				r.IdempotencyKey = fmt.Sprint(by.Identity, " ", n)
				response, err := boss.Node.Tasks.Creation.CreateFor(t.Context(), by, r)
				if err != nil {
					if n != want || err.Code != wireerr.QuotaExceeded {
						t.Errorf("%s has created %d tasks, want %d: %v", by.Identity, n, want, err)
					}
					return last
				}
				last = response.GetTaskId()
			}
		}
		otherWindow := tasktest.Person("ann")
		otherWindow.Identity = "us::ann::2"
		fill(tasktest.Person("ann"), 2)
		fill(otherWindow, 0)
		fill(tasktest.Person("ann"), 2)
		last := fill(&boss.Caller, 198)
		fill(tasktest.Person("bob"), 0)
		tasktest.CreateTask(t, boss, startingIn(-time.Hour))
		tasktest.Operate(t, boss, aetherv1.TaskOperation_OP_TYPE_CANCEL, last)
		fill(tasktest.Person("bob"), 1)
	})
}
