package machine

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

func TestAssignmentOfACall(t *testing.T) {
	t.Parallel()
	toPlain, toResumable := AssignWorker{To: ruleWorker}, AssignWorker{To: ruleWorker, Resumable: true}
	backingOff := func(t *store.Task) { t.DueAt = ruleTime.Add(time.Second) }
	checkRules(t, []rule{
		{name: "a queued call gets a worker", state: store.TaskQueued, input: toPlain, want: store.TaskAssigned},
		{name: "not during its backoff", state: store.TaskQueued, given: given(backingOff), input: toPlain, wantErr: ErrInvalidTransition},
		{name: "not twice", state: store.TaskAssigned, input: toPlain, wantErr: ErrInvalidTransition},
		{name: "a plain handler cannot replay", state: store.TaskQueued, given: given(resumable), input: toPlain, wantErr: ErrInvalidTransition},
		{name: "a resumable handler can", state: store.TaskQueued, given: given(resumable), input: toResumable, want: store.TaskAssigned},
		{name: "a failed delivery costs no attempt", state: store.TaskAssigned, input: Undelivered{Session: ruleWorker.Session}, want: store.TaskQueued},
		{name: "a claim overtakes the withdrawal", state: store.TaskRunning, input: Undelivered{Session: ruleWorker.Session}, wantErr: ErrUnchanged},
	})
}

func TestEndOfAWorkersSession(t *testing.T) {
	t.Parallel()
	lost, closed := SessionEnded{Session: ruleWorker.Session}, SessionEnded{Session: ruleWorker.Session, Clean: true}
	checkRules(t, []rule{
		{name: "a running call gets the grace window", state: store.TaskRunning, input: lost, want: store.TaskRunning, dueIn: time.Minute},
		{name: "an unclaimed call waits briefly", state: store.TaskAssigned, input: lost, want: store.TaskAssigned, dueIn: 5 * time.Second},
		{name: "a close returns an unclaimed call", state: store.TaskAssigned, input: closed, want: store.TaskQueued},
		{name: "an earlier session has no effect", state: store.TaskRunning, input: SessionEnded{Session: "earlier"}, wantErr: ErrUnchanged},
		{name: "a second report extends nothing", state: store.TaskRunning, given: given(workerAbsent), input: lost, wantErr: ErrUnchanged},
	})
}

func TestReconnectOfAWorker(t *testing.T) {
	t.Parallel()
	same := Reconnected{ruleWorker}
	same.Session = "next session"
	restarted, stranger := same, same
	restarted.Instance, stranger.Identity = "next process", "ag::w::shop::2"
	checkRules(t, []rule{
		{name: "the same process keeps its call", state: store.TaskRunning, given: given(workerAbsent), input: same, want: store.TaskRunning},
		{name: "a new process costs an attempt", state: store.TaskRunning, input: restarted, want: store.TaskQueued, nextAttempt: true, dueIn: time.Second},
		{name: "not of a resumable call", state: store.TaskRunning, given: given(resumable), input: restarted, want: store.TaskQueued},
		{name: "nor of an unclaimed call", state: store.TaskAssigned, input: restarted, want: store.TaskQueued},
		{name: "another identity gets nothing", state: store.TaskRunning, given: given(workerAbsent), input: stranger, wantErr: ErrUnchanged},
	})
}
