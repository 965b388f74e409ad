package machine

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func TestStepsOfACall(t *testing.T) {
	t.Parallel()
	newStep := Record{By: byWorker, Turn: 1, Step: true, NewStep: true, MaxSteps: 1000}
	sameStep := Record{By: byWorker, Turn: 1, Step: true}
	full := func(t *store.Task) { t.Replay.Steps = 1000 }
	checkRules(t, []rule{
		{name: "its worker stores one", state: store.TaskRunning, given: given(resumable), input: newStep, want: store.TaskRunning},
		{name: "a plain handler cannot", state: store.TaskRunning, input: newStep, wantCode: wireerr.InvalidArgument},
		{name: "nor a worker after Stop", state: store.TaskCancelled, given: given(resumable), input: newStep, wantCode: wireerr.TurnEnded},
		{name: "a thousand are the limit", state: store.TaskRunning, given: given(resumable, full), input: newStep, wantCode: wireerr.CallLimit},
		{name: "a repeated one does not count", state: store.TaskRunning, given: given(resumable, full), input: sameStep, want: store.TaskRunning},
	})
}
