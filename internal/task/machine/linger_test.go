package machine

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

func TestRetryAfterStop(t *testing.T) {
	t.Parallel()
	ended := func(ago time.Duration) func(*store.Task) {
		return func(t *store.Task) { t.Replay.Journal, t.EndedAt = true, ruleTime.Add(-ago) }
	}
	held := func(since time.Duration) func(*store.Task) {
		return func(t *store.Task) {
			t.AssignedTo, t.ChangedAt, t.DueAt = ruleWorker.Identity, ruleTime.Add(-since), ruleTime
		}
	}
	retry := request(byCaller, opRetry)
	checkRules(t, []rule{
		{name: "it waits for the stopped handler", state: store.TaskCancelled, given: given(resumable, ended(0)), input: retry, want: store.TaskQueued, nextAttempt: true, dueIn: time.Second},
		{name: "not five minutes after Stop", state: store.TaskCancelled, given: given(resumable, ended(5*time.Minute)), input: retry, want: store.TaskQueued, nextAttempt: true},
		{name: "nor after the handler's own failure", state: store.TaskFailed, given: given(resumable, ended(0)), input: retry, want: store.TaskQueued, nextAttempt: true},
		{name: "it waits on while the handler runs", state: store.TaskQueued, given: given(held(time.Minute)), input: Deadline{Rev: 1, Lingers: true}, want: store.TaskQueued, dueIn: time.Second},
		{name: "for at most five minutes", state: store.TaskQueued, given: given(held(5 * time.Minute)), input: Deadline{Rev: 1, Lingers: true}, want: store.TaskQueued},
		{name: "it starts when the handler has ended", state: store.TaskQueued, given: given(held(time.Minute)), input: Deadline{Rev: 1}, want: store.TaskQueued},
	})
}

func TestPollsDoNotProlongTheWaitForALingeringHandler(t *testing.T) {
	t.Parallel()
	call := store.Task{State: store.TaskQueued, AssignedTo: ruleWorker.Identity, ChangedAt: ruleTime, DueAt: ruleTime}
	for AwaitsLingering(&call) {
		err := new(Machine).StepUnstored(&call, Deadline{Lingers: true}, call.DueAt)
		if err != nil || call.DueAt.Sub(ruleTime) > maxLinger {
			t.Fatalf("the call waits for %v: %v", call.DueAt.Sub(ruleTime), err)
		}
	}
}
