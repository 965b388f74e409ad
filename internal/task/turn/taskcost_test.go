package turn_test

import (
	"context"
	"sync/atomic"
	"testing"
	"testing/synctest"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
)

// readCounter counts the reads of single tasks.
type readCounter struct {
	countedTasks
	reads *atomic.Int32
}

type countedTasks = store.Tasks

func (r readCounter) Task(ctx context.Context, id string) (store.Task, bool, error) {
	r.reads.Add(1)
	return r.countedTasks.Task(ctx, id)
}

func TestTaskOfALocalWorkerCostsThreeWritesAndNoRead(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		var reads atomic.Int32
		c := tasktest.NewCluster(t)
		c.Configure = func(o *task.Options) { o.Store = readCounter{o.Store, &reads} }
		s := &stage{Cluster: c, t: t, a: c.Start("a", 0)}
		worker := s.a.Connect("ag::w::worker::1")
		synctest.Wait()
		created, err := s.a.Tasks.Creation.CreateFor(t.Context(), tasktest.Person("alice"), &aetherv1.CreateTaskRequest{
			AssignmentMode: aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_TARGETED, TargetAgentId: worker.Identity, Payload: []byte("job"),
		})
		s.wantCode(err, "")
		id := created.GetTaskId()
		if a := worker.Next(); a.GetTaskId() != id || string(a.GetPayload()) != "job" || created.GetStatus() != "assigned" {
			t.Fatalf("the creator got %v, and the worker %v", created, a)
		}
		for _, op := range []aetherv1.TaskOperation_OpType{aetherv1.TaskOperation_OP_TYPE_CLAIM, aetherv1.TaskOperation_OP_TYPE_COMPLETE} {
			s.operate(s.a, &worker.Caller, &aetherv1.TaskOperation{Op: op, TaskId: id, OperationId: op.String()}, "")
		}
		if row, _, _ := c.Store.Task(t.Context(), id); row.State != store.TaskCompleted || row.Rev != 3 || reads.Load() != 0 {
			t.Errorf("the task is %s after %d writes and %d reads", row.State, row.Rev, reads.Load())
		}
	})
}
