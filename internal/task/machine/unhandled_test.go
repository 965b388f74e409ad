package machine_test

import (
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
)

func lackingAHandler(r *aetherv1.TaskOperation) {
	r.Reason, r.Failure = "a new type", &aetherv1.HandlerFailure{Chosen: true, Unhandled: true}
}

func TestAPoolsTaskThatItsWorkerDoesNotKnowKeepsItsAttempt(t *testing.T) {
	t.Parallel()
	unhandled := operationBy(theWorker, doFail, lackingAHandler)
	notStarted := func(task *store.Task) { task.StartedAt = time.Time{} }
	passedOn := func(delay time.Duration) stepResult {
		return resultsIn(returnsToQueue, notStarted, workerHasFailed, dueAfter(delay)).because("a new type")
	}
	usesAttempt := resultsIn(retriesAfterBackoff, workerHasFailed)
	checkSteps(t, []stepCase{
		{"its only attempt", newTask(runningOnWorker, allowedAttempts(1)), unhandled, passedOn(200 * time.Millisecond)},
		{"the second time", newTask(runningOnWorker, atTurn(2)), unhandled, passedOn(400 * time.Millisecond)},
		{"the twentieth time", newTask(runningOnWorker, atTurn(20)), unhandled, passedOn(30 * time.Second)},
		{"not the next", newTask(runningOnWorker, atTurn(21)), unhandled, usesAttempt},
		{"the twentieth time, in a later attempt", newTask(runningOnWorker, atAttempt(2), atTurn(21)), unhandled, passedOn(30 * time.Second)},
		{"after attempts without a worker", newTask(runningOnWorker, atAttempt(3)), unhandled, passedOn(200 * time.Millisecond)},
		{"not for an ordinary failure", newTask(runningOnWorker), operationBy(theWorker, doFail), usesAttempt},
		{"not before its claim", newTask(heldBy(theWorker, store.TaskAssigned)), unhandled, usesAttempt},
		{"not by its creator", newTask(runningOnWorker), operationBy(theCaller, doFail, lackingAHandler), usesAttempt},
		{"not for a targeted task", newTask(targetingWorker, runningOnWorker), unhandled, resultsIn(retriesAfterBackoff)},
		{"not for a call", newCall(runningOnWorker), unhandled, resultsIn(retriesAfterBackoff)},
		{"not if it is final", newTask(runningOnWorker), operationBy(theWorker, doFail, lackingAHandler, markedFinal), resultsIn(endsIn(store.TaskFailed))},
	})
}
