package create_test

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
)

type healthy = store.Tasks

// countedReads counts the reads of one task, and fails them on request.
type countedReads struct {
	healthy
	id    atomic.Value
	reads atomic.Int32
	fails atomic.Bool
}

func (c *countedReads) Task(ctx context.Context, id string) (store.Task, bool, error) {
	if c.id.Load() == id {
		if c.fails.Load() {
			return store.Task{}, false, errors.New("the store is away")
		}
		c.reads.Add(1)
	}
	return c.healthy.Task(ctx, id)
}

func TestLaunchedWorkerReadsTheParentOfItsTasksOnce(t *testing.T) {
	counted := &countedReads{}
	configure := func(o *task.Options) { counted.healthy, o.Store, o.Rules = o.Store, counted, bossManages{} }
	tasktest.WithBoss(t, configure, func(t *testing.T, c *tasktest.Cluster, boss *tasktest.Session) {
		creation := boss.Node.Tasks.Creation
		root := tasktest.CreateTask(t, boss, &request{})
		launch, denied := creation.CreateFor(t.Context(), &boss.Caller, &request{TargetIdentity: "w::echo::1", RootTaskId: root})
		if denied != nil {
			t.Fatal(denied)
		}
		worker := boss.Node.NewSession(echo)
		if err := worker.Begin(launch.GetTaskToken()); err != nil {
			t.Fatal(err)
		}
		worker.Next()
		synctest.Wait()
		counted.id.Store(launch.GetTaskId())
		counted.fails.Store(true)
		if _, failed := creation.CreateFor(t.Context(), &worker.Caller, &request{}); failed == nil {
			t.Error("a task is created although its parent cannot be read")
		}
		counted.fails.Store(false)
		var children []string
		for range 5 {
			children = append(children, tasktest.CreateTask(t, worker, &request{}))
		}
		if reads := counted.reads.Load(); reads != 1 {
			t.Errorf("five creations have read their parent %d times", reads)
		}
		for _, id := range children {
			if child := tasktest.Stored(t, c, id); child.ParentID != launch.GetTaskId() || child.RootID != root {
				t.Errorf("a child has the parent %q and the root %q", child.ParentID, child.RootID)
			}
		}
	})
}
