package machine_test

import (
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// asksToStartAfter gives a task whose creator has named a start time.
func asksToStartAfter(d time.Duration) taskOption {
	return withSpec(store.Spec{StartAtMS: stepTime.Add(d).UnixMilli()})
}

// startsAfter gives a task that waits for such a time.
func startsAfter(d time.Duration) taskOption {
	return allOptions(asksToStartAfter(d), dueAfter(d), func(task *store.Task) { task.DelayedUntil = task.DueAt })
}

func delayEnded(task *store.Task) { task.DelayedUntil, task.QueueChanged = time.Time{}, true }

func TestANewTaskWaitsForItsStartTime(t *testing.T) {
	t.Parallel()
	later, delay := asksToStartAfter(time.Millisecond), machine.Delay{}
	checkSteps(t, []stepCase{
		{"outside the queue", newTask(later), delay, resultsIn(startsAfter(time.Millisecond), queueIsStored).causing(0)},
		{"not one that has a worker", newTask(later, assignedToWorker), delay, isUnchanged},
		{"not a launch", newTask(later, launchingWorker), delay, isUnchanged},
	}, checkingCreators)
	checkSteps(t, []stepCase{
		{"a task that could not start is refused at once", newTask(later), delay, isRefused(wireerr.PermissionDenied)},
		{"a time that has come needs no further check", newTask(asksToStartAfter(0)), delay, resultsIn()},
	}, creatorsRemoved)
}

func TestADelayedTaskStartsOnlyAtItsTimeAndWithPermission(t *testing.T) {
	t.Parallel()
	due, claim, early := machine.Deadline{Rev: 1}, operationBy(theWorker, doClaim), newTask(startsAfter(time.Minute))
	checkSteps(t, []stepCase{
		{"it enters the queue", newTask(startsAfter(0)), due, resultsIn(delayEnded, deadlineCleared, changedBefore(0)).causing(machine.Dispatch)},
		{"a worker claims it", newTask(startsAfter(0)), claim, resultsIn(delayEnded, goesToWorker, movesTo(store.TaskRunning))},
		{"not earlier", early, due, isRefused(wireerr.InvalidArgument)},
	}, checkingCreators)
	checkSteps(t, []stepCase{
		{"not without its creator", newTask(startsAfter(0)), due, isRefused(wireerr.PermissionDenied)},
		{"nor by a claim", newTask(startsAfter(0)), claim, isRefused(wireerr.PermissionDenied)},
		{"the end of a backoff needs no check", newTask(dueAfter(0)), due, isAccepted},
	}, creatorsRemoved)
	if refusal := fixtureAtStepTime(t).refuses(early, claim, wireerr.InvalidArgument); !strings.Contains(refusal.Message, "2027-01-15T08:11:00Z") {
		t.Errorf("the refusal of an early claim does not name the start time: %v", refusal)
	}
}

func TestTheStartTimeOutlastsOtherChanges(t *testing.T) {
	t.Parallel()
	delayed := startsAfter(time.Minute)
	paused := allOptions(movesTo(store.TaskWaitingInput), func(task *store.Task) { task.ResumeTo, task.PausedAt = store.TaskQueued, stepTime })
	checkSteps(t, []stepCase{
		// With a deadline, the task would be overdue for the rest of the pause, and every sweep would write it.
		{"a paused task has no deadline", newTask(delayed), operationBy(theCaller, doPause), resultsIn(paused)},
		{"it gets it back", newTask(delayed, paused), operationBy(theCaller, doResume), resultsIn(returnsToQueue, delayed)},
		{"a failed attempt", newTask(delayed), operationBy(theCaller, doFail), resultsIn(beginsNextAttempt, delayed).because("it failed")},
		{"an ended task is not delayed", newTask(delayed), operationBy(theCaller, doCancel), resultsIn(endsIn(store.TaskCancelled), delayEnded)},
		{
			"its retry is", newTask(asksToStartAfter(time.Minute), inState(store.TaskCancelled)), operationBy(theCaller, doRetry),
			resultsIn(beginsNextAttempt, delayed, queueIsStored),
		},
		{"a task that has started is not delayed again by a slower clock", newTask(asksToStartAfter(time.Second)), machine.AssignWorker{To: theWorker.Holder}, resultsIn(goesToWorker)},
	})
}

func TestWhichDenialsStopADelayedTask(t *testing.T) {
	t.Parallel()
	due, denied := machine.Deadline{Rev: 1}, isRefused(wireerr.PermissionDenied)
	forAnother, forItself := newTask(targetingWorker, startsAfter(0)), newTask(targetingWorker, createdBy(theWorker.Identity), startsAfter(0))
	checkSteps(t, []stepCase{
		{"not an expired membership", forAnother, due, isAccepted},
		{"which stops any other task", newTask(targetingWorker, inState(store.TaskFailed)), machine.Command{Event: machine.Retry}, denied},
	}, checkingCreators, denyingSends(acl.ReasonExpired))
	checkSteps(t, []stepCase{{"a rule behind an expired membership", forAnother, due, denied}},
		checkingCreators, denyingSends(acl.ReasonExpired), underRule(acl.Deny, theCaller, acl.ActionSend, theWorker.Identity))
	checkSteps(t, []stepCase{{"any other denial", forAnother, due, denied}}, checkingCreators, denyingSends(acl.ReasonNotMember))
	checkSteps(t, []stepCase{{"no rule, if the task is for its creator", forItself, due, isAccepted}},
		checkingCreators, underRule(acl.Deny, theWorker, acl.ActionSend, ""))
	forItself.Grant = store.TaskGrant{SubjectType: "agent", SubjectID: theCaller.Identity}
	checkSteps(t, []stepCase{{"that exempts only the creator", forItself, operationBy(theCaller, doFail), denied}},
		underRule(acl.Deny, theCaller, acl.ActionSend, ""))
}

func TestADeniedStartFailsTheTask(t *testing.T) {
	t.Parallel()
	cause := wireerr.New(wireerr.PermissionDenied, "removed")
	checkSteps(t, []stepCase{
		{"with the cause", newTask(startsAfter(0)), machine.StartDenied{Rev: 1, Cause: cause}, resultsIn(endsIn(store.TaskFailed), delayEnded).because("removed")},
		{"not in another revision", newTask(startsAfter(0)), machine.StartDenied{Rev: 2, Cause: cause}, isUnchanged},
		{"not one without a start time", newTask(), machine.StartDenied{Rev: 1, Cause: cause}, isUnchanged},
	})
}
