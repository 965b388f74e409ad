package machine_test

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

var (
	// launchersReplica gives the launch of theWorker that theOrchestrator has asked for as a launcher.
	launchersReplica = allOptions(onlyLaunching, ofType(machine.TypeReplica), createdBy(theOrchestrator.Identity), allowedAttempts(1))
	hostedReplica    = allOptions(launchersReplica, createdBy(""))
)

// closedReplica gives a launcher's replica whose worker closed its session some time ago.
func closedReplica(ago time.Duration) taskOption {
	return allOptions(launchersReplica, runningOnWorker, sessionForgotten, holderAbsentFor(ago))
}

const (
	replicaFailure      = "exit status 1\nits secret output"
	closedDuringRetries = "its worker closed while it was retrying a message" // released gateways store this text
)

func TestKindsOfReplicasAndTheirLaunchers(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name            string
		task            *store.Task
		replica, hosted bool
		launcher        string
	}{
		{"a launcher's replica", newTask(launchersReplica, runningOnWorker), true, false, theOrchestrator.Identity},
		{"a hosted agent", newTask(hostedReplica, runningOnWorker, inProfile("host")), true, true, "host"},
		{"one that has returned to the queue", newTask(hostedReplica, inProfile("host")), true, true, ""},
		{"another launch", newTask(onlyLaunching, createdBy("")), false, false, ""},
		{"a client's task with that type", newTask(ofType(machine.TypeReplica), createdBy("")), false, false, ""},
	} {
		replica, hosted, launcher := machine.IsReplica(c.task), machine.IsHosted(c.task), machine.LauncherOf(c.task)
		if replica != c.replica || hosted != c.hosted || launcher != c.launcher {
			t.Errorf("%s: replica %t, hosted %t, launcher %q", c.name, replica, hosted, launcher)
		}
	}
}

func TestWhoSeesTheReasonOfATask(t *testing.T) {
	t.Parallel()
	failed := allOptions(inState(store.TaskFailed), havingReason(replicaFailure))
	for _, c := range []struct {
		name           string
		task           *store.Task
		public, logged string
	}{
		{"a task", newTask(failed), replicaFailure, replicaFailure},
		{"a call", newCall(failed), replicaFailure, ""},
		{"a replica", newTask(launchersReplica, failed), "exit status 1", "exit status 1"},
	} {
		if public, logged := machine.PublicReason(c.task), machine.LoggedReason(c.task); public != c.public || logged != c.logged {
			t.Errorf("%s: clients see %q, and the log has %q", c.name, public, logged)
		}
	}
	checkSteps(t, []stepCase{
		{"a replica forgets its output", newTask(launchersReplica, failed), machine.ForgetOutput{}, resultsIn().because("exit status 1")},
		{"a task has none", newTask(failed), machine.ForgetOutput{}, isUnchanged},
	})
}

func TestEachReplicaOfAPoolLaunchesItsOwnIdentity(t *testing.T) {
	t.Parallel()
	start := machine.StartReplica{Launcher: theOrchestrator.Holder, TokenHash: "hash"}
	ownIdentity := func(task *store.Task) { task.Launch, task.AssignedTo = "ta::w::shop::task", "ta::w::shop::task" }
	checkSteps(t, []stepCase{
		{"an agent", newTask(launchersReplica), start, resultsIn(launchBegunBy(theOrchestrator))},
		{"a pool", newTask(launchersReplica, launchingPool), start, resultsIn(launchBegunBy(theOrchestrator), ownIdentity)},
	})
}

func TestAReplicaKeepsItsIdentityUntilItsProcessHasExited(t *testing.T) {
	t.Parallel()
	closed, running := machine.SessionEnded{Session: theWorker.Session, Clean: true}, allOptions(runningOnWorker, hasToken)
	completed, due := resultsIn(endsIn(store.TaskCompleted)).because(""), machine.Deadline{Rev: 1, Worker: machine.Offline}
	tokenRevoked := func(task *store.Task) { task.TokenHash = "" }
	ofPool := func(task *store.Task) { task.Target = "tb::w::shop" }
	checkSteps(t, []stepCase{
		{"a close only revokes its token", newTask(launchersReplica, running), closed, resultsIn(closedReplica(0), tokenRevoked, dueAfter(grace))},
		{"a pool's replica has nothing to keep", newTask(launchersReplica, ofPool, running), closed, completed},
		{"a hosted agent has no process", newTask(hostedReplica, running), closed, completed},
		{"the wait outlasts the grace window", newTask(closedReplica(grace), dueAfter(0)), due, resultsIn(dueAfter(time.Hour - grace))},
		{"but not an hour", newTask(closedReplica(time.Hour), dueAfter(0)), due, completed},
		{"a replica that has not closed is not awaited", newTask(closedReplica(grace), hasToken, dueAfter(0)), due, completed},
		{"nor is a hosted agent", newTask(closedReplica(grace), createdBy(""), dueAfter(0)), due, completed},
	})
}

func TestALaunchRecordsACloseDuringRetries(t *testing.T) {
	t.Parallel()
	f, closed := newFixture(t), machine.SessionEnded{Session: theWorker.Session, Clean: true, Retrying: true}
	for name, ended := range map[string]*store.Task{
		"a launch":  f.after(newTask(onlyLaunching, runningOnWorker), closed),
		"a replica": f.after(newTask(launchersReplica, runningOnWorker), closed, machine.ReplicaExited{}),
	} {
		if ended.State != store.TaskCompleted || ended.Reason != closedDuringRetries || !machine.ClosedWhileRetrying(ended) {
			t.Errorf("%s is %s, with the reason %q", name, ended.State, ended.Reason)
		}
	}
	if withWork := f.after(newTask(launchingWorker, runningOnWorker), closed); machine.ClosedWhileRetrying(withWork) {
		t.Errorf("a task with work has the reason %q", withWork.Reason)
	}
}

func TestExitOfAReplica(t *testing.T) {
	t.Parallel()
	clean, crashed := machine.ReplicaExited{}, machine.ReplicaExited{Failure: replicaFailure}
	running, starting := newTask(launchersReplica, runningOnWorker), newTask(launchersReplica, atOrchestrator(store.TaskAssigned))
	failed := resultsIn(endsIn(store.TaskFailed)).because("exit status 1")
	ended := func(reason string) *store.Task {
		return newTask(launchersReplica, endedOnWorker(store.TaskFailed), havingReason(reason))
	}
	checkSteps(t, []stepCase{
		{"a clean exit completes it", running, clean, resultsIn(endsIn(store.TaskCompleted))},
		{"or cancels it, if it has not connected", starting, clean, resultsIn(endsIn(store.TaskCancelled))},
		{"a crash fails it without showing its output", running, crashed, failed},
		{"also before it has a session", newTask(launchersReplica), crashed, failed},
		{"not after it has closed its session", newTask(closedReplica(time.Second)), crashed, resultsIn(endsIn(store.TaskCompleted)).because("")},
		{"an ended replica gets the output", ended("exit status 1"), crashed, resultsIn().because(replicaFailure)},
		{"only once", ended(replicaFailure), crashed, isUnchanged},
		{"and keeps it", ended(replicaFailure), clean, isUnchanged},
	})
}

func TestExitOfAWorker(t *testing.T) {
	t.Parallel()
	exited := machine.WorkerExited{Identity: theWorker.Identity, Session: theWorker.Session, Why: "why"}
	predecessor := machine.WorkerExited{Identity: theWorker.Identity, Session: "earlier"}
	resumable := allOptions(runningOnWorker, begunResumable)
	checkSteps(t, []stepCase{
		{"a plain call loses an attempt at once", newCall(runningOnWorker), exited, resultsIn(retriesAfterBackoff).because("why")},
		{"an unclaimed call loses none", newCall(assignedToWorker), exited, resultsIn(returnsToQueue).because("why")},
		{"a resumable call survives four", newCall(resumable, workersLost(3)), exited, resultsIn(returnsToQueue, workersLost(4))},
		{"the fifth fails it", newCall(resumable, workersLost(4)), exited, resultsIn(endsIn(store.TaskFailed), workersLost(5))},
		{"a new process keeps its call", newCall(runningOnWorker), predecessor, isUnchanged},
		{"a call in its grace window has no process", newCall(runningOnWorker, holderAbsentFor(time.Second)), predecessor, resultsIn(retriesAfterBackoff)},
		{"another worker keeps its call", newCall(heldBy(thePeer, store.TaskRunning), holderAbsentFor(time.Second)), exited, isUnchanged},
		{"a waiting task keeps waiting", newTask(suspendedOnWorker(store.Wait{})), exited, isUnchanged},
		{"a launch has its own report", newTask(launchingWorker, runningOnWorker), exited, isUnchanged},
		{"an own task waits for its creator", newTask(selfAssigned, assignedToWorker), exited, isUnchanged},
	})
}

func TestAQueuedLaunchYieldsToALauncher(t *testing.T) {
	t.Parallel()
	yield := machine.YieldLaunch{}
	checkSteps(t, []stepCase{
		{"a task keeps its work", newTask(launchingWorker), yield, resultsIn(launchReleased).causing(machine.Dispatch)},
		{"a launch without work ends", newTask(onlyLaunching), yield, resultsIn(endsIn(store.TaskCancelled))},
		{"not once an orchestrator has it", newTask(onlyLaunching, atOrchestrator(store.TaskAssigned)), yield, isUnchanged},
		{"a task that is no launch stays", newTask(targetingWorker), yield, isUnchanged},
	})
}
