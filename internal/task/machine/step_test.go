package machine_test

import (
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func TestRulesThatFollowEveryInput(t *testing.T) {
	t.Parallel()
	sharedKey := func(key string) taskOption { return func(task *store.Task) { task.SharedKey = key } }
	oldHold, assign := heldOnce, machine.AssignWorker{To: theWorker.Holder}
	replaced := func(task *store.Task) { task.ContextID, task.Gate = "chat", store.GateReplaced }
	checkSteps(t, []stepCase{
		{"an obsolete input changes nothing", newTask(), machine.Obsolete{}, isUnchanged},
		{"a cancelled task keeps its key", newTask(sharedKey("key")), operationBy(theCaller, doCancel), resultsIn(endsIn(store.TaskCancelled))},
		{"a replaced call does not run again", newCall(inState(store.TaskCancelled), replaced), operationBy(theCaller, doRetry), isRefused(wireerr.InvalidArgument)},
		{"a hold stays", newCall(oldHold), assign, resultsIn(goesToWorker)},
		{
			"the marks of one that has ended do not", newCall(oldHold, inState(store.TaskWaitingInput), havingWait(store.Wait{})),
			machine.Command{Event: machine.Resume},
			resultsIn(returnsToQueue, avoiding("")),
		},
	})
}

func TestAStepOfAnUnstoredTaskChangesItOnlyIfItSucceeds(t *testing.T) {
	t.Parallel()
	f, claim := newFixture(t), operationBy(theWorker, doClaim)
	unstored := func(task *store.Task) { task.Rev = 0 }
	for _, c := range []struct {
		name      string
		task      *store.Task
		wantState store.TaskState
		wantErr   error
	}{
		{"an accepted input", newCall(unstored), store.TaskRunning, nil},
		{"an invalid input", newCall(unstored, begunResumable), store.TaskQueued, machine.ErrInvalidTransition},
		{"an input after the deadline", newCall(unstored, func(task *store.Task) { task.DeadlineAt = epoch }), store.TaskQueued, machine.ErrInvalidTransition},
	} {
		if err := f.StepUnstored(c.task, claim, epoch.Add(time.Second)); !errors.Is(err, c.wantErr) || c.task.State != c.wantState {
			t.Errorf("%s: the call is %s: %v", c.name, c.task.State, err)
		}
	}
}

func TestOnlyAConflictIsALostRace(t *testing.T) {
	t.Parallel()
	for cause, want := range map[error]bool{
		machine.ErrInvalidTransition:          true,
		store.ErrNotFound:                     true,
		store.ErrActive:                       true,
		errors.New("the database has failed"): false,
	} {
		if got := machine.LostRace(fmt.Errorf("wrapped: %w", cause)); got != want {
			t.Errorf("%v: %t", cause, got)
		}
	}
}
