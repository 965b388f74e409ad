package machine_test

import (
	"fmt"
	"strings"
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func identifiedAs(id string) requestOption {
	return func(r *aetherv1.TaskOperation) { r.OperationId = id }
}

func hasRecorded(operation *machine.Operation) taskOption {
	return func(task *store.Task) { task.Operations = operation.Digest() }
}

func TestARepeatedOperationTakesEffectOnce(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	fail := operationBy(theCaller, doFail, identifiedAs("first"))
	task := f.after(newTask(), fail)
	f.fails(task, fail, machine.ErrUnchanged)
	if !fail.AppliedTo(task) {
		t.Error("the task has not recorded the operation")
	}
	for name, other := range map[string]*machine.Operation{
		"another id":        operationBy(theCaller, doFail, identifiedAs("second")),
		"another operation": operationBy(theCaller, doCancel, identifiedAs("first")),
		"another sender":    operationBy(theWorker, doFail, identifiedAs("first")),
	} {
		if other.AppliedTo(task) {
			t.Errorf("%s counts as a retry", name)
		}
	}
	withoutID := operationBy(theCaller, doFail)
	if got := f.after(task, withoutID, withoutID); got.State != store.TaskFailed || got.Operations != task.Operations {
		t.Errorf("after two failures without an id, the task is %s and has recorded %q", got.State, got.Operations)
	}
}

func TestATaskRemembersItsLast32Operations(t *testing.T) {
	t.Parallel()
	f, task := newFixture(t), newTask(allowedAttempts(100))
	failure := func(n int) *machine.Operation { return operationBy(theCaller, doFail, identifiedAs(fmt.Sprint(n))) }
	for n := range 33 {
		task = f.after(task, failure(n))
	}
	for n := range 33 {
		if got := failure(n).AppliedTo(task); got != (n > 0) {
			t.Errorf("operation %d is remembered: %t", n, got)
		}
	}
}

// A worker starts its handler when its claim succeeds, so a retry may succeed only while the task is that worker's.
func TestARepeatedClaimSucceedsOnlyWhileItHolds(t *testing.T) {
	t.Parallel()
	claim, confirm := operationBy(theWorker, doClaim, identifiedAs("id")), operationBy(theOrchestrator, doClaim, identifiedAs("id"))
	claimed, starting := hasRecorded(claim), allOptions(launchingWorker, atOrchestrator(store.TaskStarting))
	claimedAgain := allOptions(movesTo(store.TaskRunning), atTurn(1), takenBy(theWorker))
	checkSteps(t, []stepCase{
		{"the task runs", newTask(runningOnWorker, claimed), claim, isUnchanged},
		{"even without a holder", newTask(runningOnWorker, holderCleared, claimed), claim, isUnchanged},
		{"the task waits", newTask(suspendedOnWorker(store.Wait{}), claimed), claim, isUnchanged},
		{"the launch is starting", newTask(starting, hasRecorded(confirm)), confirm, isUnchanged},
		{"the task is queued again", newTask(claimed), claim, resultsIn(claimedAgain)},
		{"and still names its last worker", newCall(claimed, lastWorkerWas(theWorker)), claim, resultsIn(claimedAgain)},
		{"the task is assigned again", newTask(assignedToWorker, claimed), claim, resultsIn(claimedAgain)},
		{"another worker runs it", newTask(heldBy(thePeer, store.TaskRunning), claimed), claim, isRefused(wireerr.InvalidArgument)},
		{"an orchestrator is launching the worker again", newTask(starting, claimed), claim, isRefused(wireerr.InvalidArgument)},
		{"the task has ended", newTask(endedOnWorker(store.TaskCancelled), claimed), claim, isInvalid},
	})
}

func TestAnOperationCountsOnlyInTheTurnThatItNames(t *testing.T) {
	t.Parallel()
	first, late := namingTurn(1), isRefused(wireerr.TurnEnded)
	ended, queued := newCall(endedOnWorker(store.TaskFailed)), newCall(atTurn(1))
	checkSteps(t, []stepCase{
		{"the current turn", newCall(runningOnWorker), operationBy(theWorker, doComplete, first), isAccepted},
		{"an earlier turn", newCall(runningOnWorker, atTurn(2)), operationBy(theWorker, doComplete, first), late},
		{"a bystander learns nothing", newCall(runningOnWorker, atTurn(2)), operationBy(theBystander, doComplete, first), isRefused(wireerr.NotFound)},
		{"the call has ended", ended, operationBy(theWorker, doFail, first), late},
		{"the call has left its worker", queued, operationBy(theCaller, doFail, first), late},
		{"the retry waits for the last worker", newCall(atTurn(1), lastWorkerWas(theWorker)), operationBy(theWorker, doFail, first), late},
		{"a retry follows its turn", ended, operationBy(theCaller, doRetry, first), isAccepted},
		{"but no earlier one", ended, operationBy(theCaller, doRetry, namingTurn(2)), late},
		{"a cancellation needs no worker", queued, operationBy(theCaller, doCancel, first), isAccepted},
		{"nor does a reply", newCall(atTurn(1), inState(store.TaskWaitingInput)), operationBy(theCaller, doResume, first), isAccepted},
		{"they need an open call", ended, operationBy(theCaller, doCancel, first), late},
	})
}

func TestAnOperationCountsOnlyInTheAttemptThatItNames(t *testing.T) {
	t.Parallel()
	running, refused := newTask(runningOnWorker, atAttempt(2)), isRefused(wireerr.InvalidArgument)
	complete := func(by machine.Actor, attempt int32) *machine.Operation {
		return operationBy(by, doComplete, namingAttempt(attempt))
	}
	old, callerInSameProcess := withoutInstance(theWorker), theCaller
	callerInSameProcess.Instance = theWorker.Instance
	checkSteps(t, []stepCase{
		{"the current attempt", running, complete(theCaller, 2), isAccepted},
		{"an earlier attempt", running, complete(theWorker, 1), refused},
		{"a bystander learns nothing", running, complete(theBystander, 1), isRefused(wireerr.NotFound)},
		{"a later attempt whose start a restore has undone", running, complete(theWorker, 3), isAccepted},
		{"not from another process", running, complete(inNextProcess(theWorker), 3), refused},
		{"not from another identity", running, complete(callerInSameProcess, 3), refused},
		{"not from an unknown process", newTask(heldBy(old, store.TaskRunning)), complete(old, 3), refused},
		{"not for a task that has not begun", newTask(assignedToWorker), complete(theWorker, 3), refused},
	})
}

func TestAnEmptyOperationTakesNoPlaceInTheList(t *testing.T) {
	t.Parallel()
	asking := newCall(inState(store.TaskWaitingInput), havingWait(store.Wait{Child: &store.ChildQuestion{ID: "child"}}))
	asking.Operations = strings.TrimSpace(strings.Repeat("digest ", 32))
	if got := newFixture(t).after(asking, machine.ChildQuestionClosed{}); got.Operations != asking.Operations {
		t.Errorf("the call has recorded %q", got.Operations)
	}
}
