package create_test

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
)

func TestPauseHoldsBackNoTaskThatItsCreatorStarts(t *testing.T) {
	tasktest.WithBoss(t, func(o *task.Options) { o.Rules = bossManages{} }, func(t *testing.T, c *tasktest.Cluster, boss *tasktest.Session) {
		for _, implementation := range []string{"boss", "echo"} {
			_, err := boss.Node.Tasks.Controls().Change(t.Context(), store.Pool{Workspace: "w", Implementation: implementation}, "", func(c *store.AgentControl) {
				c.Paused, c.PausesTasks = true, true
			})
			if err != nil {
				t.Fatal(err)
			}
		}
		if own := tasktest.Stored(t, c, tasktest.CreateTask(t, boss, &request{})); own.State != store.TaskAssigned {
			t.Errorf("the creator's own task is %s", own.State)
		}
		response, err := boss.Node.Tasks.Creation.CreateFor(t.Context(), &boss.Caller, &request{TargetIdentity: echo})
		if err != nil || response.GetTaskToken() == "" {
			t.Errorf("the creator cannot start the worker: %v, %v", response, err)
		}
	})
}
