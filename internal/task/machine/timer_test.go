package machine_test

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// ofTimers gives the task with which theWorker stands for its timers.
var ofTimers = allOptions(targetingWorker, createdBy(theWorker.Identity), ofType(store.TimerTaskType))

func TestATimerTaskNeitherExpiresNorRunsOutOfAttempts(t *testing.T) {
	t.Parallel()
	old, timeout := changedBefore(retention), machine.QueueTimeout{}
	fail, failed := operationBy(theWorker, doFail), resultsIn(endsIn(store.TaskFailed))
	exited := machine.WorkerExited{Identity: theWorker.Identity, Session: theWorker.Session}
	fourthAttempt := resultsIn(beginsNextAttempt, allowedAttempts(4), dueAfter(4*time.Second))
	checkSteps(t, []stepCase{
		{"no worker comes", newTask(ofTimers, old), timeout, resultsIn(changedBefore(0))},
		{"its agent cannot be launched", newTask(ofTimers), machine.TargetFailed{}, isUnchanged},
		{"an attempt fails", newTask(ofTimers, runningOnWorker), fail, resultsIn(retriesAfterBackoff)},
		{"its last attempt fails", newTask(ofTimers, runningOnWorker, atAttempt(3)), fail, fourthAttempt},
		{"its worker exits, which makes it no suspect", newTask(ofTimers, runningOnWorker, atAttempt(3)), exited, fourthAttempt},
		{"its agent ends it", newTask(ofTimers, runningOnWorker), operationBy(theWorker, doFail, markedFinal), failed},
		{"the task of FireTimer", newTask(ofTimers, runningOnWorker, allowedAttempts(1)), fail, failed},
		{"another creator's task of that type", newTask(ofTimers, createdBy(theCaller.Identity), old), timeout, failed},
		{"an own task of another type", newTask(ofTimers, ofType("work"), old), timeout, failed},
		{"a call of that type", newCall(ofTimers, old), timeout, failed},
	})
}
