package machine_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// wantTransitions specifies the state machine: a row for each event, and a column for each
// state in the order of [machine.States]. A cell has the first letters of the next state, or a dash for
// an invalid transition.
const wantTransitions = `
event      queued assigned starting running w_input w_auth w_dep hibern compl failed canc rejec
assigned   assig  -        -        -       -       -      -     -      -     -      -    -
started    -      start    -        -       -       -      -     -      -     -      -    -
run        -      runni    runni    -       -       -      -     -      -     -      -    -
completed  -      compl    compl    compl   -       -      -     -      -     -      -    -
failed     faile  faile    faile    faile   faile   faile  faile faile  -     -      -    -
cancelled  cance  cance    cance    cance   cance   cance  cance cance  -     -      -    -
rejected   rejec  rejec    rejec    -       -       -      -     -      -     -      -    -
requeued   -      queue    queue    -       -       -      -     -      -     -      -    -
next_try   queue  queue    queue    queue   queue   queue  queue queue  -     -      -    -
paused     waiti  waiti    -        waiti   -       -      -     -      -     -      -    -
w_input    -      waiti    waiti    waiti   -       -      -     -      -     -      -    -
w_auth     -      waiti    waiti    waiti   -       -      -     -      -     -      -    -
w_dep      -      waiti    waiti    waiti   -       -      -     -      -     -      -    -
hibernated -      hiber    hiber    hiber   -       -      -     -      -     -      -    -
resumed    -      -        -        -       runni   runni  runni queue  -     -      -    -
retried    -      -        -        -       -       -      -     -      queue queue  queue queue
interrupt  -      -        -        queue   -       -      -     -      -     -      -    -
joined     compl  -        -        -       compl   -      -     -      -     -      -    -
`

func TestEveryEventInEveryState(t *testing.T) {
	t.Parallel()
	rows := strings.Split(strings.TrimSpace(wantTransitions), "\n")[1:]
	if next := machine.Event(len(rows) + 1); next.String() != "" {
		t.Fatalf("the event %q has no row", next)
	}
	f := fixtureAtStepTime(t)
	for i, row := range rows {
		event, cells := machine.Event(i+1), strings.Fields(row)[1:]
		if len(cells) != len(machine.States()) {
			t.Fatalf("%s: %d columns", event, len(cells))
		}
		for j, from := range machine.States() {
			task, command := newTask(heldBy(theWorker, from), hasToken), machine.Command{Event: event, Reason: "why"}
			task.ResumeTo = store.TaskRunning
			if cells[j] == "-" {
				f.fails(task, command, machine.ErrInvalidTransition)
				continue
			}
			after := f.after(task, command)
			if !strings.HasPrefix(string(after.State), cells[j]) {
				t.Errorf("%s of a task that is %s: it is %s, want %s", event, from, after.State, cells[j])
			}
			checkTransition(t, event, task, after)
		}
	}
}

// checkTransition checks the properties that hold after every transition.
func checkTransition(t *testing.T, event machine.Event, before, after *store.Task) {
	t.Helper()
	over := after.State.Over()
	if over == after.EndedAt.IsZero() {
		t.Errorf("%s: %s, ended at %v", event, after.State, after.EndedAt)
	}
	if (over || after.State == store.TaskQueued) && (after.TokenHash != "" || after.Holder != "") {
		t.Errorf("%s: %s, but it still has a holder or a token: %+v", event, after.State, after)
	}
	if after.State == store.TaskQueued && after.AssignedTo != "" {
		t.Errorf("%s: the queued task is still assigned to %s", event, after.AssignedTo)
	}
	wantAttempt := before.Attempt
	if event == machine.NextAttempt || event == machine.Retry {
		wantAttempt++
	}
	if after.Attempt != wantAttempt {
		t.Errorf("%s: attempt %d", event, after.Attempt)
	}
	if after.State == store.TaskRunning && after.StartedAt.IsZero() {
		t.Errorf("%s: the running task has no start time", event)
	}
	if !after.ChangedAt.Equal(stepTime) || after.Reason != "why" {
		t.Errorf("%s: %+v", event, after)
	}
}

func TestAnInvalidTransitionNamesTheStateAndTheEvent(t *testing.T) {
	t.Parallel()
	for state, want := range map[store.TaskState]string{
		store.TaskRunning:           "a task that is running cannot be assigned",
		store.TaskWaitingInput:      "a task that is waiting for input cannot be assigned",
		store.TaskWaitingAuthority:  "a task that is waiting for authority cannot be assigned",
		store.TaskWaitingDependency: "a task that is waiting for other tasks cannot be assigned",
		store.TaskFailed:            "the task is failed: it has already ended",
	} {
		_, err := newFixture(t).Step(newTask(inState(state)), machine.Command{Event: machine.Assign}, epoch)
		if !strings.HasSuffix(fmt.Sprint(err), want) || !errors.Is(err, machine.ErrInvalidTransition) {
			t.Errorf("%v, want %q", err, want)
		}
	}
}

func TestResumeRestoresTheStateIfTheHolderIsStillThere(t *testing.T) {
	t.Parallel()
	resume := machine.Command{Event: machine.Resume}
	pausedFrom := func(state store.TaskState) taskOption {
		return func(task *store.Task) {
			task.State, task.ResumeTo, task.PausedAt = store.TaskWaitingInput, state, epoch
		}
	}
	checkSteps(t, []stepCase{
		{"queued", newTask(pausedFrom(store.TaskQueued)), resume, resultsIn(returnsToQueue)},
		{"assigned", newTask(assignedToWorker, pausedFrom(store.TaskAssigned)), resume, resultsIn(movesTo(store.TaskAssigned), waitCleared)},
		{"running", newTask(runningOnWorker, pausedFrom(store.TaskRunning)), resume, resultsIn(movesTo(store.TaskRunning), waitCleared)},
		{"the holder is absent", newTask(runningOnWorker, holderAbsentFor(time.Second), pausedFrom(store.TaskRunning)), resume, resultsIn(returnsToQueue)},
		{"the state is missing", newTask(runningOnWorker, pausedFrom("")), resume, resultsIn(returnsToQueue)},
		{"a resumption never ends a task", newTask(runningOnWorker, pausedFrom(store.TaskCompleted)), resume, resultsIn(returnsToQueue)},
	})
}

func TestWhatANewAttemptForgets(t *testing.T) {
	t.Parallel()
	retry, next := machine.Command{Event: machine.Retry}, machine.Command{Event: machine.NextAttempt}
	polling := func(on bool) taskOption { return func(task *store.Task) { task.Polling = on } }
	cancelled := endedOnWorker(store.TaskCancelled)
	checkSteps(t, []stepCase{
		{"its polls and lost workers", newCall(runningOnWorker, polling(true), workersLost(2)), next, resultsIn(beginsNextAttempt, polling(false), workersLost(0))},
		{"its wait", newTask(suspendedOnWorker(store.Wait{})), next, resultsIn(beginsNextAttempt)},
		{"not its limit", newCall(runningOnWorker, atAttempt(3)), next, resultsIn(beginsNextAttempt)},
		{"the cancelled attempt of a resumable call", newCall(cancelled, begunResumable), retry, resultsIn(beginsNextAttempt, allowedAttempts(4))},
		{"not its failed attempt", newCall(endedOnWorker(store.TaskFailed), begunResumable), retry, resultsIn(beginsNextAttempt)},
		{"nor the cancelled attempt of a plain call", newCall(cancelled), retry, resultsIn(beginsNextAttempt)},
	})
}

func TestWhatATransitionRecords(t *testing.T) {
	t.Parallel()
	cancel, announced := machine.Command{Event: machine.Cancel}, withSpec(store.Spec{Notify: true})
	gate := func(gate store.Gate) taskOption {
		return func(task *store.Task) { task.ContextID, task.Gate = "chat", gate }
	}
	toResumable := func(task *store.Task) { task.Replay.Resumable = true }
	checkSteps(t, []stepCase{
		{"an end is announced on request", newTask(announced), cancel, resultsIn(endsIn(store.TaskCancelled), func(task *store.Task) { task.AnnounceEnd = true })},
		{"no other transition is", newTask(announced, assignedToWorker), machine.Command{Event: machine.Run}, resultsIn(movesTo(store.TaskRunning))},
		{"an end frees the conversation", newCall(runningOnWorker, gate(store.GateAdmitted)), cancel, resultsIn(endsIn(store.TaskCancelled), gate(store.GateReleased))},
		{"an end leaves no wait", newTask(suspendedOnWorker(store.Wait{}), avoiding(thePeer.Identity)), cancel, resultsIn(endsIn(store.TaskCancelled))},
		{"a completed task has begun", newTask(assignedToWorker), machine.Command{Event: machine.Complete}, resultsIn(endsIn(store.TaskCompleted))},
		{"a claim binds a call to its kind of handler", newCall(assignedToWorker, toResumable), operationBy(theWorker, doClaim), resultsIn(movesTo(store.TaskRunning), begunResumable)},
	})
}
