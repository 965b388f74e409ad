package create_test

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

func TestOnlyAMarkedOwnTaskIsQueuedAfterTheExitOfItsProcess(t *testing.T) {
	tasktest.WithBoss(t, nil, func(t *testing.T, c *tasktest.Cluster, boss *tasktest.Session) {
		tasks, process := boss.Node.Tasks, boss.Node.NewSession("ag::w::reporter::ann")
		at, _ := address.Parse(process.Identity)
		replica, token, err := tasks.Creation.StartReplica(t.Context(), &boss.Caller, at, store.Spec{}, "")
		if err != nil || process.Begin(token) != nil {
			t.Fatal("the launch has failed:", err)
		}
		tasktest.CreateTask(t, process, &request{})
		id := tasktest.CreateTask(t, process, &request{OutlivesProcess: true})
		process.End(true)
		time.Sleep(time.Minute)
		if got := tasktest.Stored(t, c, id); got.State != store.TaskAssigned {
			t.Fatalf("before the exit, the task is %s", got.State)
		}

		// This ends the launch without moving its work, as when an orchestrator's agent closes.
		tasks.Writer.Change(t.Context(), replica.ID, machine.ReplicaExited{})
		time.Sleep(7 * time.Second)
		queues, err := c.Store.TaskQueues(t.Context())
		if got := tasktest.Stored(t, c, id); got.State != store.TaskQueued || len(queues) != 1 || queues[0].Target != process.Identity || queues[0].Tasks != 1 {
			t.Errorf("the task is %s, and the queues are %+v, %v", got.State, queues, err)
		}
	})
}
