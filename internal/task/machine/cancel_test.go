package machine_test

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func TestCancellingAnEndedTaskChangesNothing(t *testing.T) {
	t.Parallel()
	for _, state := range []store.TaskState{store.TaskCompleted, store.TaskFailed, store.TaskCancelled, store.TaskRejected} {
		ended := endedOnWorker(state)
		checkSteps(t, []stepCase{
			{"by its creator", newTask(ended), operationBy(theCaller, doCancel), isUnchanged},
			{"by its worker", newTask(ended), operationBy(theWorker, doCancel), isUnchanged},
			{"a call", newCall(ended), operationBy(theCaller, doCancel), isUnchanged},
			{"without a role", newTask(ended), operationBy(theBystander, doCancel), isRefused(wireerr.NotFound)},
			{"for one turn", newCall(ended), operationBy(theCaller, doCancel, namingTurn(1)), isRefused(wireerr.TurnEnded)},
			{"in the base protocol", newTask(ended), operationBy(withoutInstance(theCaller), doCancel), isInvalid},
		})
	}
}
