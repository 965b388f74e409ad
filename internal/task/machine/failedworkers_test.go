package machine

import (
	"fmt"
	"slices"
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
)

func TestFailedWorkersAreListedOnceAndBounded(t *testing.T) {
	t.Parallel()
	task := &store.Task{Mode: store.TaskPool}
	fail := func(worker, mark string) {
		task.AssignedTo = worker
		noteFailedWorker(task, mark)
	}
	fail("a", notSilent)
	fail("b", "")
	fail("", notSilent)
	fail("c", notSilent)
	fail("a", "")
	if got := FailedWorkers(task); !slices.Equal(got, []string{"b", "c", "a"}) || task.SilentWorkers != "b !c a" {
		t.Errorf("the workers are %q, stored as %q", got, task.SilentWorkers)
	}
	for i := range 2 * maxFailedWorkers {
		fail(fmt.Sprint(i), notSilent)
	}
	if got := FailedWorkers(task); len(got) != maxFailedWorkers || got[0] != fmt.Sprint(maxFailedWorkers) {
		t.Errorf("the last workers are %q", got)
	}
	task.Mode, task.SilentWorkers = store.TaskTargeted, ""
	if fail("a", notSilent); task.SilentWorkers != "" {
		t.Errorf("a targeted task avoids %q", task.SilentWorkers)
	}
}

func TestOnlyATaskAvoidsTheWorkerOfItsFailedAttempt(t *testing.T) {
	t.Parallel()
	for owner, want := range map[string]string{"": notSilent + "a", "us::ann::": ""} {
		task := store.Task{Mode: store.TaskPool, State: store.TaskRunning, AssignedTo: "a", Owner: owner, Spec: "{}", Attempt: 1, MaxAttempts: 1}
		c := &Change{Before: &task, Task: task, m: &Machine{}}
		if err := c.failAttempt("why"); err != nil || c.Task.SilentWorkers != want {
			t.Errorf("with the owner %q, it avoids %q: %v", owner, c.Task.SilentWorkers, err)
		}
	}
}

func TestReportTimeoutListsItsWorkerAsSilent(t *testing.T) {
	t.Parallel()
	task := store.Task{Mode: store.TaskPool, State: store.TaskRunning, AssignedTo: "a", Spec: "{}", Attempt: 1, MaxAttempts: 1}
	c := &Change{Before: &task, Task: task, m: &Machine{}}
	if err := c.failSilent(); err != nil || c.Task.SilentWorkers != "a" {
		t.Errorf("the silent workers are %q: %v", c.Task.SilentWorkers, err)
	}
}
