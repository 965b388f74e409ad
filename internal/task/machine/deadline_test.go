package machine

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

func TestEndOfTheGraceWindow(t *testing.T) {
	t.Parallel()
	due, afterOutage := Deadline{Rev: 1}, Deadline{Rev: 1, AcceptingSince: ruleTime.Add(-10 * time.Second)}
	lostOften := func(t *store.Task) { t.Replay.Losses = maxLosses - 1 }
	checkRules(t, []rule{
		{name: "the attempt fails", state: store.TaskRunning, given: given(workerAbsent), input: due, want: store.TaskQueued, nextAttempt: true, dueIn: time.Second},
		{name: "the last attempt fails the call", state: store.TaskRunning, given: given(workerAbsent, lastAttempt), input: due, want: store.TaskFailed},
		{name: "a resumable call continues", state: store.TaskRunning, given: given(workerAbsent, lastAttempt, resumable), input: due, want: store.TaskQueued},
		{name: "unless it keeps losing workers", state: store.TaskRunning, given: given(workerAbsent, resumable, lostOften), input: due, want: store.TaskFailed},
		{name: "an outage restarts the window", state: store.TaskRunning, given: given(workerAbsent), input: afterOutage, want: store.TaskRunning, dueIn: 50 * time.Second},
		{name: "another revision decides again", state: store.TaskRunning, given: given(workerAbsent), input: Deadline{Rev: 2}, wantErr: ErrUnchanged},
	})
}

func TestTimeoutInTheQueue(t *testing.T) {
	t.Parallel()
	old := func(t *store.Task) { t.ChangedAt = ruleTime.Add(-time.Hour) }
	checkRules(t, []rule{
		{name: "a call waits for the retention", state: store.TaskQueued, input: QueueTimeout{}, wantErr: ErrUnchanged},
		{name: "then it fails, although attempts remain", state: store.TaskQueued, given: given(old), input: QueueTimeout{}, want: store.TaskFailed},
		{name: "a running call has no such limit", state: store.TaskRunning, given: given(old), input: QueueTimeout{}, wantErr: ErrUnchanged},
	})
}

// The deadline of a blocked call and its timeout fall due together, and a sweep may apply the deadline first.
func TestTheDeadlineOfABlockedCallDoesNotRestartItsTimeout(t *testing.T) {
	t.Parallel()
	m := &Machine{Retention: time.Hour}
	call := store.Task{
		Mode: store.TaskPool, State: store.TaskQueued, Owner: byCaller.Identity, ContextID: "chat", Gate: store.GateQueue,
		ChangedAt: ruleTime.Add(-m.Retention), DueAt: ruleTime,
	}
	for _, in := range []Input{Deadline{}, QueueTimeout{}} {
		c, err := m.Step(&call, in, ruleTime)
		if err != nil {
			t.Fatalf("%T: %v", in, err)
		}
		call = c.Task
	}
	if call.State != store.TaskFailed {
		t.Errorf("the call is %s", call.State)
	}
}
