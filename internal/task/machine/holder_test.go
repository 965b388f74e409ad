package machine_test

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// goesToWorker is the first assignment of a task.
var goesToWorker = allOptions(movesTo(store.TaskAssigned), atTurn(1), takenBy(theWorker))

func TestAQueuedTaskIsAssignedOnce(t *testing.T) {
	t.Parallel()
	assign, toResumable := machine.AssignWorker{To: theWorker.Holder}, machine.AssignWorker{To: theWorker.Holder, Resumable: true}
	queueing := machine.AssignWorker{To: theWorker.Holder, WhenBusy: store.GateQueue}
	inChat := func(task *store.Task) { task.ContextID = "chat" }
	checkSteps(t, []stepCase{
		{"it gets a worker and a turn", newTask(), assign, resultsIn(goesToWorker)},
		{"its launch is no longer needed", newTask(launchingWorker), assign, resultsIn(goesToWorker, launchReleased)},
		{"not during its backoff", newTask(dueAfter(time.Second)), assign, isInvalid},
		{"not twice", newTask(assignedToWorker), assign, isInvalid},
		{"not even to be blocked", newCall(inChat, dueAfter(time.Second)), queueing, isInvalid},
		{"not a launch without work", newTask(onlyLaunching), assign, isInvalid},
		{"a plain handler cannot replay", newCall(begunResumable), assign, isInvalid},
		{"a resumable handler can", newCall(begunResumable), toResumable, resultsIn(goesToWorker)},
	})
}

func TestAnAssignmentAppliesTheWorkersDefaultsToACall(t *testing.T) {
	t.Parallel()
	attempts := func(n int32) machine.Input { return machine.AssignWorker{To: theWorker.Holder, CallAttempts: n} }
	exclusively := machine.AssignWorker{To: theWorker.Holder, Exclusive: true}
	inChat := func(task *store.Task) { task.ContextID = "chat" }
	exclusive := func(task *store.Task) { task.Exclusive = true }
	blocked := allOptions(dueAfter(retention), func(task *store.Task) { task.Gate = store.GateQueue })
	checkSteps(t, []stepCase{
		{"more attempts", newCall(), attempts(5), resultsIn(goesToWorker, allowedAttempts(5))},
		{"never fewer", newCall(), attempts(2), resultsIn(goesToWorker)},
		{"not against the caller's policy", newCall(withSpec(store.Spec{Retry: &store.RetryPolicy{}})), attempts(5), resultsIn(goesToWorker)},
		{"not for a task", newTask(), attempts(5), resultsIn(goesToWorker)},
		{"it becomes exclusive", newCall(inChat), exclusively, resultsIn(goesToWorker, exclusive)},
		{"only in a conversation", newCall(), exclusively, resultsIn(goesToWorker)},
		{"only for such a worker", newCall(inChat), attempts(0), resultsIn(goesToWorker)},
		{"an exclusive call stays so", newCall(inChat, exclusive), attempts(0), resultsIn(goesToWorker)},
		{"it must first be admitted", newCall(inChat), machine.AssignWorker{To: theWorker.Holder, WhenBusy: store.GateQueue}, resultsIn(blocked)},
	})
}

func TestOnlyAnOpenTaskOutsideTheQueueIsAssignedToItsWorker(t *testing.T) {
	t.Parallel()
	for _, state := range machine.States() {
		task := newTask(heldBy(theWorker, state))
		if got := machine.AssignedTo(task, theWorker.Identity); got != (state != store.TaskQueued && !state.Over()) {
			t.Errorf("a task that is %s is its worker's: %t", state, got)
		}
		if machine.AssignedTo(task, thePeer.Identity) {
			t.Errorf("a task that is %s is another worker's", state)
		}
	}
}

func TestAnOwnTaskReturnsToItsCreator(t *testing.T) {
	t.Parallel()
	awaitsCreator := allOptions(movesTo(store.TaskAssigned), atTurn(1), lastWorkerWas(theCaller), holderAbsentFor(0), dueAfter(retention))
	checkSteps(t, []stepCase{
		{"it waits for the retention", newTask(selfAssigned, havingReason("why")), machine.AssignCreator{}, resultsIn(awaitsCreator).because("why")},
		{"an exit changes nothing about that", newTask(selfAssigned), machine.AssignCreator{Exited: true}, resultsIn(awaitsCreator)},
		{"not during its backoff", newTask(selfAssigned, dueAfter(time.Second)), machine.AssignCreator{}, isUnchanged},
		{"no other task does", newTask(), machine.AssignCreator{}, isUnchanged},
	})
}

func TestAFailedDeliveryCostsNoAttempt(t *testing.T) {
	t.Parallel()
	undelivered, requeued := machine.Undelivered{Session: theWorker.Session}, resultsIn(returnsToQueue)
	checkSteps(t, []stepCase{
		{"to a worker", newTask(assignedToWorker), undelivered, requeued.because("its worker could not be reached")},
		{"to a worker that drains", newTask(assignedToWorker), machine.Undelivered{Session: theWorker.Session, Closing: true}, requeued.because("its worker is closing")},
		{
			"to an orchestrator", newTask(launchingWorker, atOrchestrator(store.TaskAssigned)),
			machine.Undelivered{Session: theOrchestrator.Session},
			requeued.because("its orchestrator disconnected"),
		},
		{"a claim overtakes the report", newTask(runningOnWorker), undelivered, isUnchanged},
		{"so does another assignment", newTask(heldBy(thePeer, store.TaskAssigned)), undelivered, isUnchanged},
	})
}

func TestReconnectOfAWorker(t *testing.T) {
	t.Parallel()
	same, restarted := inNextSession(theWorker), inNextProcess(theWorker)
	reconnect, restart := machine.Reconnected{Holder: same.Holder}, machine.Reconnected{Holder: restarted.Holder}
	absent := allOptions(holderAbsentFor(time.Second), dueAfter(time.Second))
	timeout := store.Wait{TimeoutMS: stepTime.Add(time.Hour).UnixMilli()}
	checkSteps(t, []stepCase{
		{"the same process keeps its call", newCall(runningOnWorker, absent), reconnect, resultsIn(takenBy(same))},
		{"also before its old session has ended", newCall(runningOnWorker), reconnect, resultsIn(takenBy(same))},
		{"a wait keeps its timeout", newTask(suspendedOnWorker(timeout), absent), reconnect, resultsIn(takenBy(same), dueAfter(time.Hour))},
		{"a session that has the task changes nothing", newCall(heldBy(same, store.TaskRunning)), reconnect, isUnchanged},
		{"unless it was taken for ended", newCall(heldBy(same, store.TaskRunning), absent), reconnect, resultsIn(takenBy(same))},
		{"another identity gets nothing", newCall(runningOnWorker, absent), machine.Reconnected{Holder: thePeer.Holder}, isUnchanged},
		{"a new process costs a call its attempt", newCall(runningOnWorker), restart, resultsIn(retriesAfterBackoff)},
		{"not a resumable call", newCall(runningOnWorker, begunResumable), restart, resultsIn(returnsToQueue, workersLost(1))},
		{"nor an unclaimed call", newCall(assignedToWorker), restart, resultsIn(returnsToQueue)},
		{"a new process takes an unclaimed task", newTask(assignedToWorker), restart, resultsIn(takenBy(restarted))},
		{"a running task remembers who has begun it", newTask(runningOnWorker), restart, resultsIn(inSessionOf(restarted))},
		{"so does a creator's own task", newTask(selfAssigned, assignedToWorker), restart, resultsIn(inSessionOf(restarted))},
	})
}

func TestReconnectDuringALaunch(t *testing.T) {
	t.Parallel()
	orchestrator := inNextSession(theOrchestrator)
	reconnect, starting := machine.Reconnected{Holder: orchestrator.Holder}, newTask(launchingWorker, atOrchestrator(store.TaskStarting))
	running := allOptions(launchingWorker, runningOnWorker, holderAbsentFor(time.Second))
	checkSteps(t, []stepCase{
		{"the orchestrator keeps the launch and its deadline", starting, reconnect, resultsIn(inSessionOf(orchestrator))},
		{"its present session changes nothing", starting, machine.Reconnected{Holder: theOrchestrator.Holder}, isUnchanged},
		{"a host begins again", newTask(hostedReplica, atOrchestrator(store.TaskStarting)), reconnect, resultsIn(endsIn(store.TaskCancelled))},
		{"the worker gets it only by its arrival", starting, machine.Reconnected{Holder: theWorker.Holder}, isUnchanged},
		{"also in a later session", newTask(running), machine.Reconnected{Holder: inNextSession(theWorker).Holder}, isUnchanged},
		{"the session that has arrived keeps it", newTask(running), machine.Reconnected{Holder: theWorker.Holder}, resultsIn(takenBy(theWorker))},
	})
}

func TestEndOfAWorkersSession(t *testing.T) {
	t.Parallel()
	lost, closed := machine.SessionEnded{Session: theWorker.Session}, machine.SessionEnded{Session: theWorker.Session, Clean: true}
	absentFor := func(window time.Duration) stepResult { return resultsIn(holderAbsentFor(0), dueAfter(window)) }
	checkSteps(t, []stepCase{
		{"a running task gets the grace window", newTask(runningOnWorker), lost, absentFor(grace)},
		{"also after a close", newTask(runningOnWorker), closed, absentFor(grace)},
		{"an unclaimed task waits briefly", newTask(assignedToWorker), lost, absentFor(machine.ReconnectHold)},
		{"a close returns it at once", newTask(assignedToWorker), closed, resultsIn(returnsToQueue)},
		{"so does a client that cannot resume", newTask(heldBy(withoutInstance(theWorker), store.TaskAssigned)), lost, resultsIn(returnsToQueue)},
		{"a creator's own task waits for the retention", newTask(selfAssigned, assignedToWorker), closed, absentFor(retention)},
		{"a waiting task keeps waiting", newTask(suspendedOnWorker(store.Wait{})), lost, resultsIn(holderAbsentFor(0))},
		{"an earlier session has no effect", newTask(runningOnWorker), machine.SessionEnded{Session: "earlier"}, isUnchanged},
		{"a second report extends nothing", newTask(runningOnWorker, holderAbsentFor(time.Second)), lost, isUnchanged},
		{"an ended task has no session", newTask(onlyLaunching, inState(store.TaskCompleted)), machine.SessionEnded{Clean: true}, isUnchanged},
		{"nor has a queued one", newTask(onlyLaunching), machine.SessionEnded{Clean: true}, isUnchanged},
	})
	shortGrace := func(m *machine.Machine) { m.Grace = time.Second }
	checkSteps(t, []stepCase{{"an unclaimed task waits no longer than a running one", newTask(assignedToWorker), lost, absentFor(time.Second)}}, shortGrace)
}

func TestEndOfALaunchedWorkersSession(t *testing.T) {
	t.Parallel()
	session := theWorker.Session
	lost, closed := machine.SessionEnded{Session: session}, machine.SessionEnded{Session: session, Clean: true}
	cancelled := machine.SessionEnded{Session: session, Cancelled: true}
	completed, inGrace := resultsIn(endsIn(store.TaskCompleted)), allOptions(holderAbsentFor(0), dueAfter(grace))
	waiting := suspendedOnWorker(store.Wait{})
	checkSteps(t, []stepCase{
		{"a close completes its task", newTask(launchingWorker, runningOnWorker), closed, completed},
		{"also a launch that has released its identity", newTask(onlyLaunching, runningOnWorker, launchReleased), closed, completed},
		{"also the task of its token", newTask(targetingWorker, runningOnWorker), machine.SessionEnded{Session: session, Clean: true, HadToken: true}, completed},
		{"a lost connection does not", newTask(onlyLaunching, runningOnWorker), lost, resultsIn(inGrace)},
		{"a waiting task releases its identity at a close", newTask(launchingWorker, waiting), closed, resultsIn(holderAbsentFor(0), launchReleased)},
		{"and otherwise after the grace window", newTask(launchingWorker, waiting), lost, resultsIn(inGrace)},
		{"a cancelled stream may be the end of a launch", newTask(onlyLaunching, runningOnWorker), cancelled, resultsIn(inGrace, sessionForgotten)},
		{"not of one with work", newTask(launchingWorker, runningOnWorker), cancelled, resultsIn(inGrace)},
		{"not of one that waits", newTask(onlyLaunching, waiting), cancelled, resultsIn(inGrace)},
	})
}
