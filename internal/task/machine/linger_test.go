package machine_test

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// stoppedCall returns a call with a journal that has just been cancelled under theWorker.
func stoppedCall(options ...taskOption) *store.Task {
	call := newCall(withJournal, inState(store.TaskCancelled))
	call.Turn, call.AssignedTo, call.EndedAt = 1, theWorker.Identity, epoch
	return changedCopy(call, options...)
}

func endedAgo(age time.Duration) taskOption {
	return func(call *store.Task) { call.EndedAt = epoch.Add(-age) }
}

func TestStepMayRunOnForFiveMinutesAfterItsCallWasEnded(t *testing.T) {
	t.Parallel()
	taskCases[bool]{
		"just within":      {stoppedCall(endedAgo(5*time.Minute - time.Millisecond)), true},
		"five minutes ago": {stoppedCall(endedAgo(5 * time.Minute)), false},
		"it has completed": {stoppedCall(inState(store.TaskCompleted)), false},
		"it runs":          {stoppedCall(inState(store.TaskRunning)), false},
		"it had no worker": {stoppedCall(func(call *store.Task) { call.AssignedTo = "" }), false},
	}.check(t, func(call *store.Task) bool { return machine.MayLinger(call, epoch) })
}

func TestRetryWaitsForAStepThatMayStillRun(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	failed := inState(store.TaskFailed)
	taskCases[bool]{
		"after Stop":                  {stoppedCall(), true},
		"after its deadline":          {stoppedCall(failed, deadlineIn(0)), true},
		"after its budget":            {stoppedCall(failed, func(call *store.Task) { call.Reason = "ERR_BUDGET_EXCEEDED: too many tokens" }), true},
		"after its handler's failure": {stoppedCall(failed), false},
		"also before its deadline":    {stoppedCall(failed, deadlineIn(time.Millisecond)), false},
		"five minutes after Stop":     {stoppedCall(endedAgo(5 * time.Minute)), false},
		"without a journal":           {stoppedCall(func(call *store.Task) { call.Replay.Journal = false }), false},
		"with kept state":             {stoppedCall(keepingState), false},
	}.check(t, func(call *store.Task) bool {
		change := f.step(call, machine.Command{Event: machine.Retry})
		waits := machine.AwaitsLingering(&change.Task)
		if waits == change.Effects().Has(machine.Dispatch) {
			t.Errorf("waits is %t, with the effects %b", waits, change.Effects())
		}
		return waits
	})
}

func TestRetryStartsWhenTheLingeringHandlerEndsOrAfterFiveMinutes(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	retried := f.after(stoppedCall(), machine.Command{Event: machine.Retry})
	f.now = epoch.Add(time.Millisecond)
	if got := f.after(retried, machine.Message{By: theCaller}); !got.DueAt.Equal(epoch.Add(machine.LingerNotice)) {
		t.Errorf("after another change, the first check is at %v", got.DueAt)
	}
	if got := f.after(retried, machine.Deadline{Rev: retried.Rev}); machine.AwaitsLingering(got) || !got.DueAt.IsZero() {
		t.Errorf("after the handler's end, the call is %+v", got)
	}
	call, checks := retried, 0
	for ; machine.AwaitsLingering(call) && checks <= 300; checks++ {
		f.now = call.DueAt
		call = f.after(call, machine.Deadline{Rev: call.Rev, Lingers: true})
	}
	if waited := f.now.Sub(epoch); waited != 5*time.Minute || !call.DueAt.IsZero() {
		t.Errorf("the call has waited for %v, and is due at %v", waited, call.DueAt)
	}
}

func TestOnlyTheLastWorkerOfAnEndedCallStoresALateStep(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	mayStore := func(call *store.Task) wireerr.Code { return clientCode(f.MayStoreLate(theWorker, call, 1, epoch)) }
	taskCases[wireerr.Code]{
		"after Stop":          {stoppedCall(), ""},
		"after its retry":     {f.after(stoppedCall(), machine.Command{Event: machine.Retry}), ""},
		"too late":            {stoppedCall(endedAgo(5 * time.Minute)), wireerr.TurnEnded},
		"an earlier turn":     {stoppedCall(func(call *store.Task) { call.Turn = 2 }), wireerr.TurnEnded},
		"another worker's":    {stoppedCall(func(call *store.Task) { call.AssignedTo = thePeer.Identity }), wireerr.TurnEnded},
		"with kept state":     {stoppedCall(keepingState), wireerr.TurnEnded},
		"another workspace's": {stoppedCall(func(call *store.Task) { call.Workspace = "other" }), wireerr.NotFound},
	}.check(t, mayStore)
	ofOtherWindow := stoppedCall(func(call *store.Task) { call.AssignedTo = "us::ann::first" })
	if err := f.MayStoreLate(actorOf("us::ann::second"), ofOtherWindow, 1, epoch); clientCode(err) != wireerr.TurnEnded {
		t.Errorf("another window of the worker: %v", err)
	}
}

func TestWaitForAWorkerBeginsWhenTheBackoffEnds(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.now = epoch.Add(time.Minute)
	taskCases[bool]{
		"a call":         {newCall(), true},
		"a mere launch":  {newTask(func(task *store.Task) { task.Mode, task.Target = store.TaskStart, theWorker.Identity }), false},
		"a blocked call": {new(chatCall("a", store.GateQueue)), false},
	}.check(t, func(task *store.Task) bool {
		task.DueAt, task.Reason = f.now, "it failed"
		got := f.after(task, machine.Deadline{Rev: 1})
		if got.Reason != task.Reason {
			t.Errorf("the reason has become %q", got.Reason)
		}
		return got.ChangedAt.Equal(f.now)
	})
}

func TestAQueuedLaunchWaitsForNoHandler(t *testing.T) {
	t.Parallel()
	launch := &store.Task{Mode: store.TaskStart, State: store.TaskQueued, AssignedTo: theWorker.Identity}
	if machine.AwaitsLingering(launch) {
		t.Error("it waits for the worker that it is to start")
	}
}
