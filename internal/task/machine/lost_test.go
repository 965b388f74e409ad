package machine_test

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func statusIsStored(task *store.Task) { task.StoredStatus = task.Status() }

func statusIsRepeated(task *store.Task) { task.StoredStatus, task.StatusWait = "", task.Wait.Encode() }

func TestLostCommitsEndTheirTurn(t *testing.T) {
	t.Parallel()
	lost, running := machine.LostCommits{Turn: 1}, allOptions(runningOnWorker, begunResumable, statusIsStored)
	checkSteps(t, []stepCase{
		{"a running turn ends", newCall(running), lost, resultsIn(returnsToQueue, workersLost(1))},
		{"so does one whose claim is lost", newCall(assignedToWorker, begunResumable), lost, resultsIn(returnsToQueue)},
		{"the number of a lost turn is not used again", newCall(), machine.LostCommits{Turn: 3}, resultsIn(atTurn(3))},
		{"a launch stays with its orchestrator", newCall(launchingWorker, atOrchestrator(store.TaskAssigned)), lost, resultsIn()},
		{"a later turn runs on", newCall(running, atTurn(2)), lost, isUnchanged},
		{"an ended call stays ended", newCall(endedOnWorker(store.TaskCompleted)), lost, isUnchanged},
		{"a loss without a turn ends none", newCall(), machine.LostCommits{}, isUnchanged},
	})
}

func TestAResetAfterLostCommitsRepeatsTheStatus(t *testing.T) {
	t.Parallel()
	reset, running := machine.LostCommits{Reset: true, Repeated: 100}, newCall(runningOnWorker, begunResumable, statusIsStored)
	repeated := resultsIn(statusIsRepeated, func(task *store.Task) { task.Replay.Repeated = 100 })
	asking := newCall(inState(store.TaskWaitingInput), havingWait(store.Wait{Token: "token"}), statusIsStored)
	checkSteps(t, []stepCase{
		{"the turn runs on", running, reset, repeated.causing(0)},
		{"a parent copies the question again", asking, reset, repeated.causing(machine.WakeDependents)},
		{"repeated output has a limit", running, machine.LostCommits{Turn: 1, Reset: true, Repeated: 1 << 40}, isRefused(wireerr.OutputTooLarge)},
	})
}
