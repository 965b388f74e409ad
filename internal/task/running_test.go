package task

import (
	"maps"
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
)

// quietRounds is the number of reconciliations in 30 s.
const quietRounds = 10

func TestQuietRunningTasksAreListedOnlyToAWorkerThatAsks(t *testing.T) {
	t.Parallel()
	s, _ := newService(t)
	running, paused := queueFor(t, s, 1, store.Spec{}), queueFor(t, s, 1, store.Spec{})
	queueFor(t, s, 1, store.Spec{}) // stays assigned
	worker := join(s, "s1", "process 1")
	var lists []map[string]uint64
	worker.Worker.Notify = func(m *aetherv1.DownstreamMessage) {
		if list := m.GetRunningTasks(); list != nil {
			lists = append(lists, list.GetTurns())
		}
	}
	worker.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_CLAIM, TaskId: running})
	worker.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_CLAIM, TaskId: paused})
	worker.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_PAUSE, TaskId: paused})
	after := func(rounds, want int) {
		t.Helper()
		for range rounds {
			runJobs(t, s, reconcileJob)
		}
		if len(lists) != want {
			t.Fatalf("got the lists %v, want %d", lists, want)
		}
	}

	after(quietRounds, 0)
	worker.Worker.WantsRunning = true
	after(quietRounds-1, 0)
	after(1, 1)
	after(quietRounds, 2)
	if want := map[string]uint64{running: 1}; !maps.Equal(lists[0], want) {
		t.Errorf("got %v, want %v", lists[0], want)
	}
}

func TestWorkerEndsItsAttemptAfterARestoreToAnEarlierOne(t *testing.T) {
	t.Parallel()
	s, _ := newService(t)
	id := queueFor(t, s, 2, store.Spec{})
	worker := join(s, "s1", "process 1")
	worker.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_CLAIM, TaskId: id})
	worker.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_COMPLETE, TaskId: id, Attempt: 2})
	wantState(t, s, id, store.TaskCompleted, 1)
}

func TestAssignmentThatARestoreBringsBackIsRepeated(t *testing.T) {
	t.Parallel()
	s, _ := newService(t)
	id := queueFor(t, s, 1, store.Spec{})
	worker := join(s, "s1", "process 1")
	<-worker.got
	lost := wantState(t, s, id, store.TaskAssigned, 1)
	lost.Rev++
	s.dispatcher.Observe(&lost)
	for range quietRounds + 1 {
		runJobs(t, s, reconcileJob)
	}
	if n := len(worker.got); n != 1 {
		t.Errorf("the worker got %d assignments", n)
	}
}
