package dispatch_test

import (
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
)

func renderTask() *aetherv1.CreateTaskRequest {
	return &aetherv1.CreateTaskRequest{AssignmentMode: aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_POOL, TargetImplementation: "render"}
}

func TestADrainingWorkerGetsNoTaskAndReturnsTheUnclaimedOnes(t *testing.T) {
	t.Parallel()
	for _, name := range []string{"with a handler", "without a handler", "while the store is down", "in a new session"} {
		t.Run(name, func(t *testing.T) {
			tasktest.WithBoss(t, nil, func(t *testing.T, c *tasktest.Cluster, boss *tasktest.Session) {
				connect := func(drain *aetherv1.DrainTasks) *tasktest.Session {
					s := boss.Node.NewSession("ag::w::render::old")
					s.Worker.Instance = "process"
					s.Worker.Drain(drain)
					_ = s.Begin("")
					return s
				}
				old := connect(nil)
				forOld := &aetherv1.CreateTaskRequest{AssignmentMode: aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_TARGETED, TargetAgentId: old.Identity}
				running, pooled, targeted := tasktest.CreateTask(t, boss, renderTask()), tasktest.CreateTask(t, boss, renderTask()), tasktest.CreateTask(t, boss, forOld)
				tasktest.Operate(t, old, aetherv1.TaskOperation_OP_TYPE_CLAIM, running)
				next := c.Start("b", 0).Connect("ag::w::render::new")

				drain := &aetherv1.DrainTasks{ReturnUnclaimed: name != "without a handler"}
				c.StoreDown.Store(name == "while the store is down")
				if name == "in a new session" {
					old.End(false)
					connect(drain)
				} else {
					old.Worker.Drain(drain)
				}
				time.Sleep(100 * time.Millisecond)
				if c.StoreDown.Swap(false) {
					time.Sleep(time.Second)
				}

				want := map[string]string{running: old.Identity, pooled: next.Identity, targeted: "", tasktest.CreateTask(t, boss, forOld): ""}
				if !drain.GetReturnUnclaimed() {
					want[pooled], want[targeted] = old.Identity, old.Identity
				}
				for range 8 {
					want[tasktest.CreateTask(t, boss, renderTask())] = next.Identity
				}
				for id, worker := range want {
					if got := tasktest.Stored(t, c, id); got.AssignedTo != worker || got.Attempt != 1 {
						t.Errorf("a %s task is %s for %q in attempt %d, want it for %q", got.Mode, got.State, got.AssignedTo, got.Attempt, worker)
					}
				}
			})
		})
	}
}

func TestTheWaitForAWorkerBeginsAfterTheBackoff(t *testing.T) {
	tasktest.WithBoss(t, func(o *task.Options) { o.Retention = time.Minute }, func(t *testing.T, c *tasktest.Cluster, boss *tasktest.Session) {
		worker, r := boss.Node.Connect("ag::w::render::1"), renderTask()
		r.RetryPolicy = &aetherv1.RetryPolicy{MaxAttempts: 2, InitialDelayMs: 61_000}
		id := tasktest.CreateTask(t, boss, r)
		tasktest.Operate(t, worker, aetherv1.TaskOperation_OP_TYPE_FAIL, id)
		worker.End(true)
		time.Sleep(120 * time.Second)
		if got := tasktest.Stored(t, c, id); got.State != store.TaskQueued {
			t.Fatalf("59 s after its backoff, the task is %s: %s", got.State, got.Reason)
		}
		time.Sleep(10 * time.Second)
		if got := tasktest.Stored(t, c, id); got.State != store.TaskFailed {
			t.Errorf("after the retention, the task is %s", got.State)
		}
	})
}
