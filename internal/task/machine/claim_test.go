package machine_test

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func TestWhoMayClaimAQueuedTask(t *testing.T) {
	t.Parallel()
	unnamed := theWorker
	unnamed.Implementation = ""
	for _, c := range []struct {
		name  string
		actor machine.Actor
		task  *store.Task
		want  bool
	}{
		{"an agent of the pool", theWorker, newTask(), true},
		{"a worker of the pool", actorOf("ta::w::shop::1"), newTask(), true},
		{"a service of that name", actorOf("sv::shop::1"), newTask(), true},
		{"a bridge of that name", actorOf("br::shop::1"), newTask(), false},
		{"an agent of another pool", theBystander, newTask(), false},
		{"the same pool in another workspace", actorOf("ag::other::shop::1"), newTask(), false},
		{"no pool has an empty name", unnamed, newTask(func(task *store.Task) { task.Implementation = "" }), false},
		{"the target", theWorker, newTask(targetingWorker), true},
		{"the target's peer", thePeer, newTask(targetingWorker), false},
		{"the creator of its own task", theCaller, newTask(selfAssigned), true},
		{"another agent", theWorker, newTask(selfAssigned), false},
		{"the target of a launch without work", theWorker, newTask(onlyLaunching), false},
	} {
		if got := machine.Claimable(c.actor, c.task); got != c.want {
			t.Errorf("%s: %t, want %t", c.name, got, c.want)
		}
	}
}

func TestAClaimTakesAQueuedTask(t *testing.T) {
	t.Parallel()
	claim := operationBy(theWorker, doClaim)
	taken := allOptions(movesTo(store.TaskRunning), atTurn(1), takenBy(theWorker))
	checkSteps(t, []stepCase{
		{"of the worker's pool", newTask(), claim, resultsIn(taken)},
		{"its launch is no longer needed", newTask(launchingWorker), claim, resultsIn(taken, launchReleased)},
		{"it keeps no wait", newTask(havingWait(store.Wait{WakeMS: stepTime.Add(time.Hour).UnixMilli()})), claim, resultsIn(taken, waitCleared)},
		{"not a call that needs a replay", newCall(begunResumable), claim, isInvalid},
		{"not for its creator", newTask(), operationBy(theCaller, doClaim), isInvalid},
		{"a bystander cannot see it", newTask(), operationBy(theBystander, doClaim), isRefused(wireerr.NotFound)},
	})
}

func TestOnlyOneClaimBeginsAnAttempt(t *testing.T) {
	t.Parallel()
	claim, byPeer, taken := operationBy(theWorker, doClaim), operationBy(thePeer, doClaim), isRefused(wireerr.InvalidArgument)
	restarted := inNextProcess(theWorker)
	checkSteps(t, []stepCase{
		{"that of the assigned worker", newTask(assignedToWorker), claim, resultsIn(movesTo(store.TaskRunning))},
		{
			"in whichever process makes it", newTask(assignedToWorker, holderAbsentFor(time.Second)), operationBy(restarted, doClaim),
			resultsIn(movesTo(store.TaskRunning), takenBy(restarted)),
		},
		{"not that of its peer", newTask(assignedToWorker), byPeer, taken},
		{"not a second one", newTask(runningOnWorker), claim, taken},
		{"not the peer's, once it runs", newTask(runningOnWorker), byPeer, taken},
		{"not while it waits", newTask(suspendedOnWorker(store.Wait{})), operationBy(restarted, doClaim), isInvalid},
		{"not after its end", newTask(endedOnWorker(store.TaskCompleted)), claim, isInvalid},
	})
}

func TestAProcessClaimsTheRunningTaskThatItHasInherited(t *testing.T) {
	t.Parallel()
	restarted, reconnected, taken := inNextProcess(theWorker), inNextSession(theWorker), isRefused(wireerr.InvalidArgument)
	checkSteps(t, []stepCase{
		{"from an earlier process", newTask(runningOnWorker), operationBy(restarted, doClaim), resultsIn(takenBy(restarted))},
		{"or that has launched it", newTask(launchingWorker, runningOnWorker), operationBy(reconnected, doClaim), resultsIn(takenBy(reconnected))},
		{"never a call", newCall(runningOnWorker), operationBy(restarted, doClaim), taken},
		{"not without an instance", newTask(runningOnWorker), operationBy(withoutInstance(theWorker), doClaim), taken},
	})
}

func TestAnOrchestratorsClaimConfirmsItsLaunch(t *testing.T) {
	t.Parallel()
	assigned, starting := newTask(launchingWorker, atOrchestrator(store.TaskAssigned)), newTask(launchingWorker, atOrchestrator(store.TaskStarting))
	confirm, byWorker := operationBy(theOrchestrator, doClaim), operationBy(theWorker, doClaim)
	checkSteps(t, []stepCase{
		{"the start deadline stays", assigned, confirm, resultsIn(movesTo(store.TaskStarting), dueAfter(time.Second))},
		{"a second claim changes nothing", starting, confirm, isUnchanged},
		{"the worker begins by connecting", assigned, byWorker, isInvalid},
		{"also after the confirmation", starting, byWorker, isRefused(wireerr.InvalidArgument)},
	})
}

func TestAReportBeginsAnAssignedTask(t *testing.T) {
	t.Parallel()
	assigned, report := newTask(assignedToWorker, atAttempt(2)), machine.Progress{Identity: theWorker.Identity}
	checkSteps(t, []stepCase{
		{"from its worker", assigned, report, resultsIn(movesTo(store.TaskRunning))},
		{"whose absence has then ended", newTask(assignedToWorker, func(task *store.Task) { task.DisconnectedAt = epoch }), report, resultsIn(movesTo(store.TaskRunning), takenBy(theWorker))},
		{"not from another", assigned, machine.Progress{Identity: thePeer.Identity}, isUnchanged},
		{"not from an earlier attempt", assigned, machine.Progress{Identity: theWorker.Identity, Attempt: 1}, isUnchanged},
		{"not twice", newTask(runningOnWorker), report, isUnchanged},
		{"not a launch", newTask(launchingWorker, atOrchestrator(store.TaskAssigned)), report, isUnchanged},
	})
}

func TestWhichAttemptsReportsCount(t *testing.T) {
	t.Parallel()
	for state, counts := range map[store.TaskState][]bool{
		store.TaskAssigned: {true, false, true, false},
		store.TaskRunning:  {true, false, true, true},
	} {
		for attempt, want := range counts {
			if got := machine.InAttempt(newTask(inState(state), atAttempt(2)), int32(attempt)); got != want {
				t.Errorf("a report of attempt %d for a task that is %s in attempt 2: %t", attempt, state, got)
			}
		}
	}
}
