package machine_test

import (
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func lostWorkers(count int32) taskOption {
	return func(call *store.Task) { call.Replay.Losses = count }
}

func TestCallRunsAsResumableOnlyIfSuchAHandlerBeginsIt(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	plain := machine.AssignWorker{To: theWorker.Holder}
	unordered := machine.AssignWorker{To: theWorker.Holder, Resumable: true}
	newest := machine.AssignWorker{To: theWorker.Holder, Resumable: true, Journal: true, KeepsState: true, Versions: machine.Versions{Current: 3}}
	ordered := machine.AssignWorker{To: theWorker.Holder, Resumable: true, Journal: true, Versions: machine.Versions{Current: 2}}
	for name, c := range map[string]struct {
		task   *store.Task
		worker machine.AssignWorker
		want   store.Replay
	}{
		"a plain handler":            {newCall(), plain, store.Replay{}},
		"a resumable handler":        {newCall(), unordered, store.Replay{Resumable: true, Required: true}},
		"one that keeps state":       {newCall(), newest, store.Replay{Resumable: true, Required: true, Journal: true, KeepsState: true, Steps: 1, Version: 3}},
		"a task":                     {newTask(), newest, store.Replay{Version: 3}},
		"a call that has begun":      {newCall(func(call *store.Task) { call.StartedAt = epoch }), newest, store.Replay{Version: 3}},
		"a plain call that waited":   {newCall(func(call *store.Task) { call.Replay.Plain = true }), newest, store.Replay{Plain: true, Version: 3}},
		"an assignment did not bind": {f.after(newCall(), newest, machine.Undelivered{Session: theWorker.Session}), plain, store.Replay{}},
		"it keeps its version":       {newCall(withJournal, journalVersion(1)), ordered, store.Replay{Resumable: true, Required: true, Journal: true, Steps: 1, Version: 1}},
		"unless it starts again":     {newCall(withJournal, journalVersion(store.AnyVersion)), ordered, store.Replay{Resumable: true, Required: true, Journal: true, Steps: 1, Version: 2}},
		"a call that needs one":      {newCall(func(call *store.Task) { call.Replay.Required = true }), unordered, store.Replay{Resumable: true, Required: true}},
		"it goes on keeping state":   {newCall(keepingState), ordered, store.Replay{Resumable: true, Required: true, KeepsState: true}},
	} {
		if got := f.after(c.task, c.worker, operationBy(theWorker, aetherv1.TaskOperation_OP_TYPE_CLAIM)).Replay; got != c.want {
			t.Errorf("%s: got %+v, want %+v", name, got, c.want)
		}
	}
}

func TestResumableCallGoesOnlyToAHandlerThatCanReplayIt(t *testing.T) {
	t.Parallel()
	unordered := machine.AssignWorker{To: theWorker.Holder, Resumable: true}
	second := machine.AssignWorker{To: theWorker.Holder, Resumable: true, Journal: true, Versions: machine.Versions{Announced: true, Oldest: 2, Current: 2}}
	newFixture(t).checkSteps(stepCases{
		"a plain handler":       {newCall(replayable), machine.AssignWorker{To: theWorker.Holder}, machine.ErrInvalidTransition},
		"a resumable handler":   {newCall(replayable), unordered, store.TaskAssigned},
		"one without a journal": {newCall(withJournal), unordered, machine.ErrInvalidTransition},
		"its own version":       {newCall(withJournal, journalVersion(2)), second, store.TaskAssigned},
		"another version":       {newCall(withJournal, journalVersion(3)), second, machine.ErrInvalidTransition},
		"no journal to version": {newCall(replayable), second, store.TaskAssigned},
	})
}

func TestResumableCallSurvivesFourLostWorkersInOneAttempt(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	newProcess := machine.Reconnected{Holder: machine.Holder{Identity: theWorker.Identity, Session: "new", Gateway: "gateway", Instance: "new"}}
	call := callInTurn(replayable)
	for losses := 1; losses <= 5; losses++ {
		change, want := f.step(call, newProcess), store.TaskQueued
		if losses == 5 {
			want = store.TaskFailed
		}
		if got := &change.Task; got.State != want || got.Attempt != 1 || change.Effects().Has(machine.AcquitSuspects) != (losses == 5) {
			t.Fatalf("after %d losses it is %s in attempt %d, with the effects %b", losses, got.State, got.Attempt, change.Effects())
		}
		call = changedCopy(&change.Task, atWork)
	}
	if got := f.after(callInTurn(), newProcess); got.Attempt != 2 {
		t.Errorf("a plain call is %s in attempt %d", got.State, got.Attempt)
	}
}

func TestResumableCallThatIsLostBeforeItsClaimUsesAnAttempt(t *testing.T) {
	t.Parallel()
	notRunning := operationBy(theWorker, aetherv1.TaskOperation_OP_TYPE_FAIL, func(r *aetherv1.TaskOperation) { r.Reason = "its worker no longer runs it" })
	got := newFixture(t).after(newCall(replayable, heldBy(theWorker, store.TaskAssigned)), notRunning)
	if got.State != store.TaskQueued || got.Attempt != 2 || got.Replay.Losses != 0 {
		t.Errorf("it is %s in attempt %d, after %d losses", got.State, got.Attempt, got.Replay.Losses)
	}
}

func TestAcquittalClearsOnlyAQueuedCallThatHasJustBecomeASuspect(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	change := f.step(newCall(replayable, lostWorkers(store.SuspectLosses)), machine.Acquitted{})
	if change.Task.Suspect() || !change.Effects().Has(machine.Dispatch) {
		t.Errorf("it has %d losses, with the effects %b", change.Task.Replay.Losses, change.Effects())
	}
	f.fails(newCall(replayable, lostWorkers(store.SuspectLosses+1)), machine.Acquitted{}, machine.ErrUnchanged)
	f.fails(callInTurn(replayable, lostWorkers(store.SuspectLosses)), machine.Acquitted{}, machine.ErrUnchanged)
}

func TestTaskCountsItsLostWorkersAcrossAttempts(t *testing.T) {
	t.Parallel()
	exited := machine.WorkerExited{Identity: theWorker.Identity, Session: theWorker.Session}
	running, suspect, last := allOptions(targetingWorker, runningOnWorker), lostWorkers(store.SuspectLosses), allowedAttempts(1)
	const ends = machine.NotifyCreator | machine.Ended
	checkSteps(t, []stepCase{
		{"the first loss", newTask(running), exited, resultsIn(retriesAfterBackoff, lostWorkers(1))},
		{"a suspect's loss", newTask(running, suspect), exited, resultsIn(retriesAfterBackoff, lostWorkers(3)).causing(machine.NotifyCreator)},
		{"a handler's error clears it", newTask(running, suspect), operationBy(theWorker, doFail), resultsIn(retriesAfterBackoff, lostWorkers(0))},
		{"a plain call counts none", newCall(running), exited, resultsIn(retriesAfterBackoff)},
		{"a suspect's last loss acquits", newTask(running, suspect, last), exited, isAccepted.causing(ends | machine.AcquitSuspects)},
		{"that of another task does not", newTask(running, lostWorkers(1), last), exited, isAccepted.causing(ends)},
		{"an acquittal", newTask(suspect, atAttempt(2)), machine.Acquitted{}, resultsIn(lostWorkers(1))},
		{"none on the last attempt", newTask(suspect, atAttempt(3)), machine.Acquitted{}, isUnchanged},
		{"unless it is a call", newCall(suspect, atAttempt(3)), machine.Acquitted{}, resultsIn(lostWorkers(1))},
	})
}

func TestRecordCountsStepsAndForgivesLostWorkers(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	call := callInTurn(replayable, lostWorkers(3), journalVersion(1))
	for name, c := range map[string]struct {
		record                 machine.Record
		steps, losses, version int32
	}{
		"a new step":        {machine.Record{Step: true, NewStep: true, MaxSteps: 1}, 1, 0, 1},
		"a repeated step":   {machine.Record{Step: true}, 0, 0, 1},
		"a reset":           {machine.Record{}, 0, 3, 1},
		"an ordered record": {machine.Record{Ordered: true}, 1, 3, 1},
		"a first record":    {machine.Record{Ordered: true, Step: true, Version: 2}, 1, 0, 2},
	} {
		c.record.By, c.record.Turn = theWorker, 1
		if got := f.after(call, c.record).Replay; got.Steps != c.steps || got.Losses != c.losses || got.Version != c.version {
			t.Errorf("%s: %+v", name, got)
		}
	}
}

func TestRecordIsFencedAndLimited(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	step := machine.Record{By: theWorker, Turn: 1, Step: true, NewStep: true, MaxSteps: 1}
	repeat := func(size int64) machine.Record { return machine.Record{By: theWorker, Turn: 1, Repeated: size} }
	f.checkSteps(stepCases{
		"a step of a plain handler": {callInTurn(), step, wireerr.InvalidArgument},
		"a step after Stop":         {stoppedCall(), step, wireerr.TurnEnded},
		"a step too many":           {f.after(callInTurn(replayable), step), step, wireerr.CallLimit},
		"the most repeated output":  {callInTurn(), repeat(256 << 20), store.TaskRunning},
		"one byte more":             {f.after(callInTurn(), repeat(256<<20)), repeat(1), wireerr.OutputTooLarge},
	})
	taskCases[wireerr.Code]{
		"a resumable turn": {callInTurn(replayable), ""},
		"a plain turn":     {callInTurn(), wireerr.InvalidArgument},
		"no turn":          {newCall(), wireerr.TurnEnded},
	}.check(t, func(call *store.Task) wireerr.Code { return clientCode(f.MayReplay(theWorker, call, 1)) })
}
