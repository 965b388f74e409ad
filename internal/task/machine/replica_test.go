package machine

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

func TestExitOfAWorker(t *testing.T) {
	t.Parallel()
	exited := WorkerExited{Identity: ruleWorker.Identity, Session: ruleWorker.Session}
	predecessor := WorkerExited{Identity: ruleWorker.Identity, Session: "earlier"}
	losses := func(n int32) func(*store.Task) { return func(t *store.Task) { t.Replay.Losses = n } }
	checkRules(t, []rule{
		{name: "a plain call loses an attempt at once", state: store.TaskRunning, input: exited, want: store.TaskQueued, nextAttempt: true, dueIn: time.Second},
		{name: "an unclaimed call loses none", state: store.TaskAssigned, input: exited, want: store.TaskQueued},
		{name: "a resumable call survives four", state: store.TaskRunning, given: given(resumable, losses(3)), input: exited, want: store.TaskQueued},
		{name: "the fifth fails it", state: store.TaskRunning, given: given(resumable, losses(4)), input: exited, want: store.TaskFailed},
		{name: "a new process keeps its call", state: store.TaskRunning, input: predecessor, wantErr: ErrUnchanged},
	})
}
