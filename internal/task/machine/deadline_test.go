package machine_test

import (
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

func TestEndOfTheGraceWindow(t *testing.T) {
	t.Parallel()
	due, afterOutage := machine.Deadline{Rev: 1}, machine.Deadline{Rev: 1, AcceptingSince: stepTime.Add(-10 * time.Second)}
	absent := allOptions(holderAbsentFor(grace), dueAfter(0))
	lost := allOptions(runningOnWorker, absent)
	checkSteps(t, []stepCase{
		{"the attempt fails", newCall(lost), due, resultsIn(retriesAfterBackoff).because("its worker did not reconnect in time")},
		{"the last attempt fails the call", newCall(lost, atAttempt(3)), due, resultsIn(endsIn(store.TaskFailed))},
		{"a resumable call continues", newCall(lost, atAttempt(3), begunResumable), due, resultsIn(returnsToQueue, workersLost(1))},
		{"unless it keeps losing workers", newCall(lost, begunResumable, workersLost(4)), due, resultsIn(endsIn(store.TaskFailed), workersLost(5))},
		{"an unclaimed task loses no attempt", newTask(assignedToWorker, absent), due, resultsIn(returnsToQueue)},
		{"unless it is its creator's own", newTask(selfAssigned, assignedToWorker, absent), due, resultsIn(retriesAfterBackoff)},
		{"an outage restarts the window", newCall(lost), afterOutage, resultsIn(dueAfter(50 * time.Second))},
		{"another revision decides again", newCall(lost), machine.Deadline{Rev: 2}, isUnchanged},
	})
}

func TestDeadlinesOfTasksWithoutAnAbsentWorker(t *testing.T) {
	t.Parallel()
	due := machine.Deadline{Rev: 1}
	checkSteps(t, []stepCase{
		{"a backoff ends", newTask(dueAfter(0)), due, resultsIn(deadlineCleared, changedBefore(0)).causing(machine.Dispatch)},
		{"a sleep ends", newTask(suspendedOnWorker(store.Wait{WakeMS: stepTime.UnixMilli()}), dueAfter(0)), due, resultsIn(movesTo(store.TaskRunning), waitCleared)},
		{"an ended task is due only once", newTask(endedOnWorker(store.TaskCompleted), dueAfter(0)), due, resultsIn(deadlineCleared)},
	})
}

func TestAWaitingLaunchKeepsItsIdentityOnlyForTheGraceWindow(t *testing.T) {
	t.Parallel()
	lost := machine.SessionEnded{Session: theWorker.Session}
	waitingUntil := func(d time.Duration) taskOption {
		return allOptions(launchingWorker, suspendedOnWorker(store.Wait{}), dueAfter(d))
	}
	touch := machine.Reassigned{} // it changes nothing by itself
	checkSteps(t, []stepCase{
		{"the window ends before the wait", newTask(waitingUntil(time.Hour)), lost, resultsIn(holderAbsentFor(0), dueAfter(grace))},
		{"the wait ends first", newTask(waitingUntil(time.Second)), lost, resultsIn(holderAbsentFor(0))},
		{"a window that has passed is not due again", newTask(waitingUntil(time.Hour), holderAbsentFor(grace)), touch, resultsIn()},
		{"a paused launch without a holder needs none", newTask(launchingWorker, inState(store.TaskWaitingInput)), touch, resultsIn(launchReleased)},
		{"a running one stays a launch", newTask(launchingWorker, inState(store.TaskRunning)), touch, resultsIn()},
		{"another change does not prolong a window", newTask(runningOnWorker, holderAbsentFor(time.Second), dueAfter(time.Second)), touch, resultsIn()},
	})
}

func TestAnOutageExtendsOnlyTheDeadlinesThatNeedAConnection(t *testing.T) {
	t.Parallel()
	const outageEnded, stands = 10 * time.Second, 0
	past, future := stepTime.UnixMilli(), stepTime.UnixMilli()+1
	waiting := func(wait store.Wait) taskOption { return suspendedOnWorker(wait) }
	for _, c := range []struct {
		name string
		task *store.Task
		want time.Duration // from the end of the outage
	}{
		{"a grace window", newTask(launchingWorker, runningOnWorker, holderAbsentFor(grace)), grace},
		{"not one that began after the outage", newTask(runningOnWorker, holderAbsentFor(outageEnded)), stands},
		{"the wait for an unclaimed task's worker", newTask(assignedToWorker, holderAbsentFor(time.Second)), grace},
		{"a start deadline", newTask(launchingWorker, atOrchestrator(store.TaskStarting)), startDeadline},
		{"not a backoff", newTask(), stands},
		{"the timeout of a wait", newTask(waiting(store.Wait{TimeoutMS: past})), grace},
		{"not a check before that timeout", newTask(waiting(store.Wait{TimeoutMS: future})), stands},
		{"not a pause", newTask(inState(store.TaskWaitingInput)), stands},
		{"the grace window of a waiting launch", newTask(launchingWorker, waiting(store.Wait{})), grace},
		{"or of a paused one", newTask(launchingWorker, inState(store.TaskWaitingInput)), grace},
		{"not the end of its sleep", newTask(launchingWorker, waiting(store.Wait{WakeMS: past})), stands},
	} {
		acceptingSince, want := stepTime.Add(-outageEnded), time.Time{}
		if c.want != stands {
			want = acceptingSince.Add(c.want)
		}
		f := newFixture(t)
		if got := f.Extension(c.task, acceptingSince, stepTime); !got.Equal(want) {
			t.Errorf("%s: extended to %v, want %v", c.name, got, want)
		}
		if got := f.Extension(c.task, acceptingSince, want); c.want != stands && !got.IsZero() {
			t.Errorf("%s: after a whole window, it is extended to %v", c.name, got)
		}
	}
}

func TestOnlyTimeDecidesASleepAndABackoff(t *testing.T) {
	t.Parallel()
	sleep := store.Wait{Reason: int32(aetherv1.WaitReason_WAIT_REASON_HIBERNATION), WakeMS: stepTime.UnixMilli()}
	hold := sleep
	hold.Key, hold.Ordered = store.HeldKey, true
	hibernated := inState(store.TaskHibernated)
	for _, c := range []struct {
		name string
		task *store.Task
		want bool
	}{
		{"a backoff", newCall(), true},
		{"the wait for a step that runs on", newCall(lastWorkerWas(theWorker)), false},
		{"a sleep", newCall(hibernated, havingWait(sleep)), true},
		{"a hold", newCall(hibernated, havingWait(hold)), false},
		{"a timeout", newCall(hibernated, havingWait(store.Wait{TimeoutMS: stepTime.UnixMilli()})), false},
		{"a pause", newCall(inState(store.TaskWaitingInput)), false},
		{"a grace window", newCall(runningOnWorker, havingWait(sleep)), false},
	} {
		if got := machine.OnlyTimeDecides(c.task, stepTime); got != c.want {
			t.Errorf("%s: %t, want %t", c.name, got, c.want)
		}
	}
}

func TestTimeoutInTheQueue(t *testing.T) {
	t.Parallel()
	old, timeout, behindExclusive := changedBefore(retention), machine.QueueTimeout{}, machine.QueueTimeout{BehindExclusive: true}
	failed := resultsIn(endsIn(store.TaskFailed)).because("no worker claimed it in time")
	blocked := allOptions(dueAfter(0), func(task *store.Task) { task.ContextID, task.Gate = "chat", store.GateQueue })
	exclusive := func(task *store.Task) { task.Exclusive = true }
	checkSteps(t, []stepCase{
		{"a call waits for the retention", newCall(changedBefore(retention - time.Millisecond)), timeout, isUnchanged},
		{"then it fails, although attempts remain", newCall(old), timeout, failed},
		{"also an exclusive one", newCall(old, exclusive), behindExclusive, failed},
		{"a backoff has no such limit", newCall(old, dueAfter(time.Second)), timeout, isUnchanged},
		{"nor has a running call", newCall(runningOnWorker, old), timeout, isUnchanged},
		{"a blocked call fails", newCall(old, blocked), timeout, isAccepted.because("no worker claimed it in time")},
		{"unless it waits for an exclusive one", newCall(old, blocked), behindExclusive, resultsIn(changedBefore(0))},
		{"or is exclusive itself", newCall(old, blocked, exclusive), timeout, resultsIn(changedBefore(0))},
		{"a held call is held again", newCall(old, heldOnce), timeout, isAccepted.because(machine.HeldReason)},
	})
}

// The deadline of a blocked call and its timeout fall due together, and a sweep may apply the deadline first.
func TestTheDeadlineOfABlockedCallDoesNotRestartItsTimeout(t *testing.T) {
	t.Parallel()
	call := newCall(changedBefore(retention), dueAfter(0), func(task *store.Task) { task.ContextID, task.Gate = "chat", store.GateQueue })
	if call = fixtureAtStepTime(t).after(call, machine.Deadline{Rev: 1}, machine.QueueTimeout{}); call.State != store.TaskFailed {
		t.Errorf("the call is %s", call.State)
	}
}

func TestTimeThatAnOperatorHoldsBackCountsTowardsNoTimeout(t *testing.T) {
	t.Parallel()
	old := changedBefore(2 * retention)
	heldUntil := func(ago time.Duration) machine.Input { return machine.QueueTimeout{HeldBackUntil: stepTime.Add(-ago)} }
	almost := retention - time.Millisecond
	checkSteps(t, []stepCase{
		{"a task that is held back", newTask(old), heldUntil(0), resultsIn(changedBefore(0))},
		{"a call that was held back", newCall(old), heldUntil(almost), resultsIn(changedBefore(almost))},
		{"the retention has passed since", newTask(old), heldUntil(retention), resultsIn(endsIn(store.TaskFailed))},
		{"a task that was queued later", newTask(changedBefore(time.Second)), heldUntil(time.Minute), isUnchanged},
	})
}
