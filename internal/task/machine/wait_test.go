package machine_test

import (
	"slices"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

func TestWaitingTaskIsDueAtTheFirstOfItsTimes(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	in := func(delay time.Duration) int64 { return epoch.Add(delay).UnixMilli() }
	other, paid := []string{"other"}, map[string]uint32{"paid": 0}
	for name, c := range map[string]struct {
		spec   *aetherv1.WaitSpec
		dueIn  time.Duration
		checks bool
	}{
		"no time":                      {spec: &aetherv1.WaitSpec{Reason: forWakeUp}},
		"a timeout":                    {spec: &aetherv1.WaitSpec{Reason: forWakeUp, TimeoutMs: 7_200_000}, dueIn: 2 * time.Hour},
		"a timeout before its wake":    {spec: &aetherv1.WaitSpec{Reason: forWakeUp, TimeoutMs: 1000, ScheduledWakeUnixMs: in(time.Hour)}, dueIn: time.Second},
		"a wake before its timeout":    {spec: &aetherv1.WaitSpec{Reason: forWakeUp, TimeoutMs: 9000, ScheduledWakeUnixMs: in(time.Second)}, dueIn: time.Second},
		"a dependency":                 {&aetherv1.WaitSpec{Reason: forTasks, DependsOn: other}, time.Minute, true},
		"a dependency and a late time": {&aetherv1.WaitSpec{Reason: forTasks, DependsOn: other, TimeoutMs: 61_000}, time.Minute, true},
		"a dependency and a near time": {&aetherv1.WaitSpec{Reason: forTasks, DependsOn: other, TimeoutMs: 1000}, time.Second, true},
		"a callback":                   {&aetherv1.WaitSpec{Reason: forWakeUp, Ordered: true, Callbacks: paid}, 5 * time.Second, true},
		"a callback and a late time":   {&aetherv1.WaitSpec{Reason: forWakeUp, Ordered: true, Callbacks: paid, WakeAfterMs: 6000}, 5 * time.Second, true},
		"a callback and a near time":   {&aetherv1.WaitSpec{Reason: forWakeUp, Ordered: true, Callbacks: paid, WakeAfterMs: 1000}, time.Second, true},
	} {
		call, want := callInTurn(), time.Time{}
		if c.spec.GetOrdered() {
			withJournal(call)
		}
		if c.dueIn > 0 {
			want = epoch.Add(c.dueIn)
		}
		change := f.step(call, f.waitRequest(c.spec))
		if !change.Task.DueAt.Equal(want) || change.Effects().Has(machine.CheckDependencies) != c.checks {
			t.Errorf("%s: due at %v, with the effects %b", name, change.Task.DueAt, change.Effects())
		}
	}
}

func TestOnlyATaskAtWorkCanWait(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	ask := f.waitRequest(&aetherv1.WaitSpec{Reason: forInput})
	f.fails(f.after(newTask(atWork), ask), ask, machine.ErrInvalidTransition)
}

func TestDeadlineOfAWaitResumesFailsOrRechecksIt(t *testing.T) {
	t.Parallel()
	at := epoch.Add(time.Second).UnixMilli()
	for name, c := range map[string]struct {
		wait    store.Wait
		state   store.TaskState
		attempt int32
		wakes   bool
	}{
		"its wake time":           {store.Wait{WakeMS: at}, store.TaskQueued, 1, true},
		"before its wake time":    {store.Wait{WakeMS: at + 1, Key: "k"}, store.TaskWaitingInput, 1, false},
		"its timeout":             {store.Wait{TimeoutMS: at}, store.TaskQueued, 2, false},
		"before its timeout":      {store.Wait{TimeoutMS: at + 1}, store.TaskWaitingInput, 1, false},
		"a resumable one expires": {store.Wait{TimeoutMS: at, Key: "k"}, store.TaskQueued, 1, false},
	} {
		f := newFixture(t)
		f.now = time.UnixMilli(at)
		change := f.step(newCall(suspendedAt(store.TaskWaitingInput, c.wait)), machine.Deadline{Rev: 1})
		got := &change.Task
		if got.State != c.state || got.Attempt != c.attempt || machine.Wakes(got.Reason) != c.wakes {
			t.Errorf("%s: it is %s in attempt %d, because %q", name, got.State, got.Attempt, got.Reason)
		}
		if c.state == store.TaskWaitingInput && (got.DueAt.UnixMilli() != at+1 || !change.Effects().Has(machine.CheckDependencies)) {
			t.Errorf("%s: due at %v, with the effects %b", name, got.DueAt, change.Effects())
		}
	}
}

func TestDeadlineOfAWaitingTaskReleasesItsLaunchOnlyIfItsWorkerIsAbsent(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	paused := newTask(atWork, inState(store.TaskWaitingInput), func(task *store.Task) { task.Launch, task.PausedAt, task.DueAt = theWorker.Identity, epoch, epoch })
	absent := changedCopy(paused, func(task *store.Task) { task.HolderGateway, task.DisconnectedAt = "", epoch.Add(-grace) })
	for task, want := range map[*store.Task]string{paused: theWorker.Identity, absent: ""} {
		if got := f.after(task, machine.Deadline{Rev: 1}); got.Launch != want || !got.Paused() || !got.DueAt.IsZero() {
			t.Errorf("want the launch %q: %+v", want, got)
		}
	}
}

func TestStatusEventHasTheWaitsThatARetryOrAReplayNeeds(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	for name, c := range map[string]struct {
		task             *store.Task
		spec             *aetherv1.WaitSpec
		copied, hasToken bool
	}{
		"a call's question":      {callInTurn(), &aetherv1.WaitSpec{Reason: forInput}, true, true},
		"a call's authorisation": {callInTurn(), &aetherv1.WaitSpec{Reason: forAuthority}, true, true},
		"a call's plain sleep":   {callInTurn(), &aetherv1.WaitSpec{Reason: forWakeUp}, false, false},
		"a call's timeout":       {callInTurn(), &aetherv1.WaitSpec{Reason: forWakeUp, TimeoutMs: 1}, true, false},
		"a resumable sleep":      {callInTurn(replayable), &aetherv1.WaitSpec{Reason: forWakeUp, Key: "k"}, true, false},
		"a task's question":      {newTask(atWork), &aetherv1.WaitSpec{Reason: forInput, TimeoutMs: 1}, false, false},
		"a checkpoint":           {newTask(atWork), &aetherv1.WaitSpec{Reason: forWakeUp, Hibernation: &aetherv1.HibernationDescriptor{CheckpointKey: "c"}}, true, false},
		"a session":              {newTask(atWork), &aetherv1.WaitSpec{Reason: forWakeUp, Hibernation: &aetherv1.HibernationDescriptor{ResumeSessionId: "s"}}, true, false},
	} {
		got := f.waitingFor(c.task, c.spec)
		if (got.StatusWait == got.Wait.Encode()) != c.copied || (machine.TokenOf(got.Wait) != "") != c.hasToken {
			t.Errorf("%s: the wait is %s, and that of the event %s", name, got.Wait.Encode(), got.StatusWait)
		}
	}
	if store.DecodeWait("").HasCheckpoint() {
		t.Error("a task without a wait has a checkpoint")
	}
}

func TestStatusEventOmitsCallbacksAndLongListsOfDependencies(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	for count, want := range map[int]int{64: 64, 65: 0} {
		request := f.waitRequest(&aetherv1.WaitSpec{Reason: forInput, Key: "k", Ordered: true, Showing: "s", Callbacks: map[string]uint32{"paid": 0}})
		request.Wait.DependsOn = distinctTexts(count)
		call := f.after(callInTurn(withJournal), request)
		if shown := store.DecodeWait(call.StatusWait); len(shown.DependsOn) != want || shown.Callbacks != nil {
			t.Errorf("with %d dependencies, the event has %s", count, call.StatusWait)
		}
		if len(machine.Dependencies(call)) != count || len(machine.AwaitedCallbacks(call)) != 1 {
			t.Errorf("with %d dependencies, the call has %s", count, call.Wait.Encode())
		}
	}
}

func TestOnlyAWaitOfItsJournalForgivesACallItsLostWorkers(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	call := callInTurn(replayable, lostWorkers(3))
	for spec, want := range map[*aetherv1.WaitSpec]int32{{Reason: forInput, Key: "k"}: 0, {Reason: forTasks, DependsOn: []string{"child"}}: 3} {
		if got := f.waitingFor(call, spec).Replay.Losses; got != want {
			t.Errorf("after %v, the call has lost %d workers", spec, got)
		}
	}
}

func TestTaskResumesWhenItsDependenciesHaveEnded(t *testing.T) {
	t.Parallel()
	both := []string{"a", "b"}
	waiting := func(state store.TaskState, wait store.Wait) *store.Task { return newCall(suspendedAt(state, wait)) }
	forAll := waiting(store.TaskWaitingDependency, store.Wait{DependsOn: both})
	forAny := waiting(store.TaskWaitingDependency, store.Wait{DependsOn: both, Any: true})
	none, one, two := machine.DependenciesRead{}, machine.DependenciesRead{Open: 1}, machine.DependenciesRead{Open: 2}
	f := newFixture(t)
	f.checkSteps(stepCases{
		"all have ended":            {forAll, none, store.TaskQueued},
		"one is open":               {forAll, one, machine.ErrUnchanged},
		"one is enough":             {forAny, one, store.TaskQueued},
		"none has ended":            {forAny, two, machine.ErrUnchanged},
		"a hibernation":             {waiting(store.TaskHibernated, store.Wait{DependsOn: both}), none, store.TaskQueued},
		"a question beside a child": {waiting(store.TaskWaitingInput, store.Wait{DependsOn: both, Showing: "s"}), none, store.TaskQueued},
		"any other question":        {waiting(store.TaskWaitingInput, store.Wait{DependsOn: both}), none, machine.ErrUnchanged},
		"a sleep":                   {waiting(store.TaskHibernated, store.Wait{}), none, machine.ErrUnchanged},
		"no wait":                   {newCall(replayable, inState(store.TaskWaitingDependency)), none, machine.ErrUnchanged},
	})
	if reason := f.after(forAll, none).Reason; !machine.Wakes(reason) {
		t.Errorf("%q closes a question", reason)
	}
}

func TestDependencyThatIsNamedTwiceCountsOnce(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	task := f.waitingFor(newTask(atWork), &aetherv1.WaitSpec{Reason: forTasks, DependsOn: []string{"a", "b", "a"}, WakeOnAny: true})
	if got := machine.Dependencies(task); !slices.Equal(got, []string{"a", "b"}) {
		t.Errorf("the dependencies are %q", got)
	}
	f.checkSteps(stepCases{
		"both are open": {task, machine.DependenciesRead{Open: 2}, machine.ErrUnchanged},
		"one has ended": {task, machine.DependenciesRead{Open: 1}, store.TaskRunning},
	})
}

func TestParentOfParkedChildrenFreesItsConversation(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	wait := store.Wait{DependsOn: []string{"a", "b"}}
	plain := chatCall("parent", store.GateAdmitted, suspendedAt(store.TaskWaitingDependency, wait))
	parent := changedCopy(&plain, replayable)
	bothParked := machine.DependenciesRead{Open: 2, ParkedAt: []time.Time{epoch, epoch}}
	change := f.step(parent, bothParked)
	parked := &change.Task
	if !machine.Parked(parked) || parked.Gate != store.GateReleased || !change.Effects().Has(machine.ArrangeThread) {
		t.Errorf("the parent is %+v, with the effects %b", parked, change.Effects())
	}
	f.checkSteps(stepCases{
		"it is parked already":     {parked, bothParked, machine.ErrUnchanged},
		"one child is at work":     {parent, machine.DependenciesRead{Open: 2, ParkedAt: []time.Time{epoch}}, machine.ErrUnchanged},
		"a child has run since":    {parked, machine.DependenciesRead{Open: 2, ParkedAt: []time.Time{epoch.Add(time.Millisecond)}}, store.TaskQueued},
		"a plain parent":           {&plain, bothParked, machine.ErrUnchanged},
		"a parent that hibernates": {changedCopy(parent, inState(store.TaskHibernated)), bothParked, machine.ErrUnchanged},
	})
}
