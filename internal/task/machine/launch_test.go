package machine_test

import (
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// launchingPool makes the launch of any worker of the pool.
func launchingPool(task *store.Task) {
	task.Mode, task.Target, task.Launch = store.TaskStart, "tb::w::shop", "tb::w::shop"
}

// launchBegunBy is the first assignment of a launch of theWorker.
func launchBegunBy(starter machine.Actor) taskOption {
	return allOptions(movesTo(store.TaskAssigned), atTurn(1), inSessionOf(starter), lastWorkerWas(theWorker), hasToken, dueAfter(startDeadline))
}

func inProfile(profile string) taskOption { return func(task *store.Task) { task.Profile = profile } }

func TestALaunchIsInProgressUntilItsWorkerConnects(t *testing.T) {
	t.Parallel()
	for _, state := range machine.States() {
		want := state == store.TaskAssigned || state == store.TaskStarting
		launch, byCreator := newTask(launchingWorker, atOrchestrator(state)), newTask(launchingWorker, inState(state))
		if machine.Launching(launch) != want || machine.WithOrchestrator(launch) != want {
			t.Errorf("%s: launching %t, with an orchestrator %t", state, machine.Launching(launch), machine.WithOrchestrator(launch))
		}
		if machine.WithOrchestrator(byCreator) || machine.Launching(newTask(inState(state))) {
			t.Errorf("%s: a launch without a profile has an orchestrator, or a plain task is launching", state)
		}
	}
}

func TestTheIdentityForWhichATokenIsValid(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name string
		task *store.Task
		want string
	}{
		{"the target of a launch", newTask(onlyLaunching), theWorker.Identity},
		{"a new worker of a pool", newTask(launchingPool), "ta::w::shop::task"},
		{"none if that name is too long", newTask(launchingPool, func(task *store.Task) { task.ID = strings.Repeat("x", 1000) }), ""},
		{"the one that the creator has named", newTask(runningOnWorker, withSpec(store.Spec{TokenFor: thePeer.Identity})), thePeer.Identity},
		{"otherwise the worker", newTask(runningOnWorker, func(task *store.Task) { task.Target = "tb::w::shop" }), theWorker.Identity},
	} {
		if got := machine.LaunchedIdentity(c.task); got != c.want {
			t.Errorf("%s: %q, want %q", c.name, got, c.want)
		}
	}
}

func TestAQueuedTaskBecomesTheLaunchOfItsTarget(t *testing.T) {
	t.Parallel()
	become := machine.BecomeLaunch{}
	checkSteps(t, []stepCase{
		{"and is dispatched", newTask(targetingWorker), become, resultsIn(launchingWorker).causing(machine.Dispatch)},
		{"only once", newTask(launchingWorker), become, isUnchanged},
		{"not with a worker", newTask(targetingWorker, assignedToWorker), become, isUnchanged},
		{"not before its start time", newTask(targetingWorker, startsAfter(time.Minute)), become, isUnchanged},
	})
}

func TestALaunchGetsATokenAndAStartDeadline(t *testing.T) {
	t.Parallel()
	assign := machine.AssignOrchestrator{To: theOrchestrator.Holder, TokenHash: "hash", Profile: "profile"}
	issue := machine.IssueToken{Creator: theCaller.Holder, TokenHash: "hash"}
	begun := launchBegunBy(theOrchestrator)
	checkSteps(t, []stepCase{
		{"with an orchestrator", newTask(launchingWorker), assign, resultsIn(begun, inProfile("profile"))},
		{"with a host", newTask(hostedReplica), assign, resultsIn(begun, inProfile(theOrchestrator.Identity))},
		{"not during its backoff", newTask(launchingWorker, dueAfter(time.Second)), assign, isInvalid},
		{"not a task that is no launch", newTask(targetingWorker), assign, isInvalid},
		{"with its creator", newTask(targetingWorker), issue, resultsIn(launchingWorker, launchBegunBy(theCaller))},
		{
			"also if it is assigned already", newTask(targetingWorker, inState(store.TaskAssigned), atTurn(1), changedBefore(0)), issue,
			resultsIn(launchingWorker, launchBegunBy(theCaller)),
		},
		{"not once it runs", newTask(targetingWorker, runningOnWorker), issue, isInvalid},
	})
}

func TestATokenAdmitsOnlyTheWorkerOfItsAttempt(t *testing.T) {
	t.Parallel()
	starting := allOptions(launchingWorker, atOrchestrator(store.TaskStarting))
	arrival, expired := machine.Arrived{Worker: theWorker.Holder, TokenAttempt: 1}, stepResult{err: machine.ErrToken}
	runs := allOptions(movesTo(store.TaskRunning), takenBy(theWorker))
	checkSteps(t, []stepCase{
		{"the launch runs", newTask(starting, avoiding("orc::docker::2")), arrival, resultsIn(runs, avoiding(""))},
		{"also without a confirmation", newTask(launchingWorker, atOrchestrator(store.TaskAssigned)), arrival, resultsIn(runs)},
		{"also that of a pool", newTask(starting, launchingPool), machine.Arrived{Worker: actorOf("ta::w::shop::task").Holder, TokenAttempt: 1}, isAccepted},
		{"not in a later attempt", newTask(starting, atAttempt(2)), arrival, expired},
		{"not after the launch has returned to the queue", newTask(launchingWorker), arrival, expired},
		{"not another identity", newTask(starting), machine.Arrived{Worker: thePeer.Holder, TokenAttempt: 1}, expired},
	})
}

func TestAWorkerWithItsOwnCredentialTakesItsLaunch(t *testing.T) {
	t.Parallel()
	restarted := inNextProcess(theWorker)
	arrival := machine.Arrived{Worker: restarted.Holder}
	checkSteps(t, []stepCase{
		{"from the queue", newTask(launchingWorker), arrival, resultsIn(movesTo(store.TaskRunning), atTurn(1), takenBy(restarted))},
		{
			"a running launch remembers who has begun it", newTask(launchingWorker, runningOnWorker, holderAbsentFor(time.Second), dueAfter(time.Second)), arrival,
			resultsIn(takenBy(theWorker), inSessionOf(restarted)),
		},
		{"not that of another identity", newTask(launchingWorker), machine.Arrived{Worker: thePeer.Holder}, isUnchanged},
		{"not an ended one", newTask(launchingWorker, endedOnWorker(store.TaskCompleted)), arrival, isUnchanged},
		{"not that of a process that has yet to exit", newTask(closedReplica(time.Second)), arrival, isUnchanged},
	})
}

func TestALaunchFailsWithItsOrchestrator(t *testing.T) {
	t.Parallel()
	starting := allOptions(launchingWorker, atOrchestrator(store.TaskStarting))
	ended := func(presence machine.Presence, gatewayDown bool) machine.Input {
		return machine.SessionEnded{Session: theOrchestrator.Session, Holder: presence, GatewayDown: gatewayDown}
	}
	retried := resultsIn(beginsNextAttempt, avoiding(theOrchestrator.Identity))
	checkSteps(t, []stepCase{
		{"the next attempt has no backoff", newTask(starting), ended(machine.Offline, false), retried.because("the orchestrator disconnected")},
		{"the reason names a failed gateway", newTask(starting), ended(machine.Offline, true), retried.because("the orchestrator's gateway is down")},
		{"the last attempt fails the task", newTask(starting, atAttempt(3)), ended(machine.Offline, false), resultsIn(endsIn(store.TaskFailed))},
		{"not if it has reconnected", newTask(starting), ended(machine.Online, false), isUnchanged},
		{"nor if it may have", newTask(starting), ended(machine.Unknown, false), isUnchanged},
	})
}

func TestDeadlinesOfALaunch(t *testing.T) {
	t.Parallel()
	due := func(worker machine.Presence) machine.Input { return machine.Deadline{Rev: 1, Worker: worker} }
	starting := newTask(launchingWorker, atOrchestrator(store.TaskStarting))
	running := allOptions(launchingWorker, runningOnWorker, dueAfter(0))
	unconfirmed := allOptions(inSessionOf(machine.Actor{Holder: machine.Holder{Identity: theWorker.Identity}}), holderAbsentFor(0))
	const completed = machine.Ended | machine.NotifyCreator | machine.ServeTarget
	checkSteps(t, []stepCase{
		{"an unknown presence decides nothing", starting, due(machine.Unknown), isUnchanged},
		{
			"the worker has not connected", starting, due(machine.Offline),
			resultsIn(retriesAfterBackoff, avoiding(theOrchestrator.Identity)).because("the worker did not connect in time"),
		},
		{"it is online without having arrived", starting, due(machine.Online), resultsIn(movesTo(store.TaskRunning), unconfirmed, dueAfter(grace))},
		{
			"it becomes the worker of a launch that names none", newTask(launchingWorker, inState(store.TaskAssigned)), due(machine.Online),
			resultsIn(movesTo(store.TaskRunning), lastWorkerWas(theWorker), unconfirmed, dueAfter(grace)),
		},
		{"it still is", newTask(running, unconfirmed, holderAbsentFor(grace)), due(machine.Online), resultsIn(unconfirmed, dueAfter(grace))},
		{
			"then it goes offline", newTask(running, unconfirmed, holderAbsentFor(grace)), due(machine.Offline),
			resultsIn(endsIn(store.TaskCompleted)).causing(completed | machine.CheckBacklog),
		},
		{
			"it has lost its connection", newTask(running, holderAbsentFor(grace)), due(machine.Offline),
			resultsIn(retriesAfterBackoff, avoiding(theWorker.Identity)).because("the worker disconnected and did not reconnect"),
		},
		{"its session has not ended", newTask(running), due(machine.Offline), resultsIn(deadlineCleared)},
	})
	withoutGrace := func(m *machine.Machine) { m.Grace = 0 }
	checkSteps(t, []stepCase{{"presence is not polled without a pause", newTask(running), due(machine.Online), resultsIn(unconfirmed, dueAfter(250*time.Millisecond))}}, withoutGrace)
}

func TestAFailedLaunchFailsTheTasksThatWaitForItsTarget(t *testing.T) {
	t.Parallel()
	failed := resultsIn(endsIn(store.TaskFailed))
	checkSteps(t, []stepCase{
		{"with its reason", newTask(targetingWorker), machine.TargetFailed{Why: "no image"}, failed.because("no image")},
		{"or a general one", newTask(targetingWorker), machine.TargetFailed{}, failed.because("its worker could not be launched")},
		{"not one that has a worker", newTask(targetingWorker, runningOnWorker), machine.TargetFailed{}, isUnchanged},
		{"not one that starts later", newTask(targetingWorker, startsAfter(time.Minute)), machine.TargetFailed{}, isUnchanged},
	})
}

func TestAQueuedTaskSaysWhyItWaits(t *testing.T) {
	t.Parallel()
	explain := machine.Explain{Rev: 1, Why: "no orchestrator"}
	checkSteps(t, []stepCase{
		{"without a transition", newTask(), explain, resultsIn().because(explain.Why).causing(0)},
		{"only once", newTask(havingReason(explain.Why)), explain, isUnchanged},
		{"only in the revision that was examined", newTask(), machine.Explain{Rev: 2, Why: explain.Why}, isUnchanged},
		{"an ended task keeps its reason", newTask(inState(store.TaskFailed)), explain, isUnchanged},
	})
}

func TestALaunchThatHasReleasedItsIdentityTakesItAgainOrIsCancelled(t *testing.T) {
	t.Parallel()
	f, resume := fixtureAtStepTime(t), machine.Command{Event: machine.Resume}
	waiting := allOptions(suspendedOnWorker(store.Wait{}), holderAbsentFor(grace))
	change := f.step(newTask(onlyLaunching, waiting, launchReleased), resume)
	resultsIn(returnsToQueue, onlyLaunching).check(t, change)
	if !change.Relaunches() {
		t.Error("the launch does not take its identity again")
	}
	if err := change.CancelRelaunch(); err != nil || change.Task.State != store.TaskCancelled {
		t.Errorf("the second launch of the identity is %s: %v", change.Task.State, err)
	}
	for name, other := range map[string]*machine.Change{
		"a launch that has kept its identity": f.step(newTask(onlyLaunching, waiting), resume),
		"a launch that ends":                  f.step(newTask(onlyLaunching, waiting, launchReleased), machine.Command{Event: machine.Cancel}),
		"a task with work":                    f.step(newTask(targetingWorker), machine.BecomeLaunch{}),
	} {
		if other.Relaunches() {
			t.Errorf("%s would be cancelled for another launch", name)
		}
	}
}
