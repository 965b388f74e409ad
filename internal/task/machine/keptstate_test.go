package machine

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func TestStateThatAWorkerCannotRead(t *testing.T) {
	t.Parallel()
	checkRules(t, []rule{
		{name: "the call returns for free", state: store.TaskRunning, given: given(resumable), input: UnreadableState{By: byWorker, Turn: 1}, want: store.TaskQueued},
		{name: "only from its own turn", state: store.TaskRunning, given: given(resumable), input: UnreadableState{By: byWorker, Turn: 2}, wantCode: wireerr.TurnEnded},
	})
}
