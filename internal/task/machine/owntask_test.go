package machine_test

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

var launchedProcess = store.Process{Launch: "launch", Attempt: 2}

// outlivesWorker gives a task that the launched process of theWorker has created for itself.
var outlivesWorker = allOptions(selfAssigned, createdBy(theWorker.Identity), withSpec(store.Spec{Outlives: &launchedProcess}))

func TestOnlyAnOwnTaskAwaitsTheExitOfItsProcess(t *testing.T) {
	t.Parallel()
	if got := machine.AwaitedProcess(newTask(outlivesWorker)); got == nil || *got != launchedProcess {
		t.Errorf("it awaits %v", got)
	}
	if got := machine.AwaitedProcess(newTask(outlivesWorker, targetingWorker)); got != nil {
		t.Errorf("a task that has left its process awaits %v", got)
	}
}

func TestAnOwnTaskMovesToAQueueWhenItsProcessHasExited(t *testing.T) {
	t.Parallel()
	ofShop := func(task *store.Task) { task.Implementation = "shop" }
	toIdentity := allOptions(targetingWorker, ofShop, queueIsStored)
	toPool := allOptions(inPoolMode, ofShop, queueIsStored)
	exit, dueAfterExit := machine.WorkerExited{Identity: theWorker.Identity, Session: theWorker.Session}, machine.Deadline{Rev: 1, Exited: true}
	absent := allOptions(holderAbsentFor(time.Second), dueAfter(0))
	checkSteps(t, []stepCase{
		{"that of its identity", newTask(outlivesWorker), machine.AssignCreator{Exited: true}, resultsIn(toIdentity).causing(machine.Dispatch)},
		{"that of its pool", newTask(outlivesWorker, createdBy("ta::w::shop::1")), machine.AssignCreator{Exited: true}, resultsIn(toPool)},
		{"an unclaimed one loses no attempt", newTask(outlivesWorker, assignedToWorker), exit, resultsIn(toIdentity, returnsToQueue)},
		{"a running one does", newTask(outlivesWorker, runningOnWorker), exit, resultsIn(toIdentity, retriesAfterBackoff, workersLost(1))},
		{"a deadline finds the exit too", newTask(outlivesWorker, assignedToWorker, absent), dueAfterExit, resultsIn(toIdentity, returnsToQueue)},
	})
}

func inPoolMode(task *store.Task) { task.Mode = store.TaskPool }

func TestAnOwnTaskWaitsForItsProcessUntilThatHasExited(t *testing.T) {
	t.Parallel()
	nextCheck, due := dueAfter(5*time.Second), machine.Deadline{Rev: 1}
	absent := allOptions(holderAbsentFor(grace), dueAfter(0))
	withoutAddress := allOptions(outlivesWorker, createdBy(theOrchestrator.Identity))
	checkSteps(t, []stepCase{
		{
			"it returns to the process", newTask(outlivesWorker),
			machine.AssignCreator{},
			resultsIn(movesTo(store.TaskAssigned), atTurn(1), lastWorkerWas(theWorker), holderAbsentFor(0), nextCheck),
		},
		{"it checks again and again", newTask(outlivesWorker, assignedToWorker, absent), due, resultsIn(nextCheck)},
		{"a running one has only the grace window", newTask(outlivesWorker, runningOnWorker, absent), due, resultsIn(retriesAfterBackoff, workersLost(1))},
		{"a creator without an address has no queue", newTask(withoutAddress, assignedToWorker, absent), machine.Deadline{Rev: 1, Exited: true}, isUnchanged},
		{"the reported exit of its worker", newTask(withoutAddress, runningOnWorker, absent), machine.WorkerExited{Identity: theWorker.Identity}, isUnchanged},
	})
}
