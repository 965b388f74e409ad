package machine_test

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func TestOnlyItsCreatorOrSubjectSendsACallAMessage(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	forAnn := callInTurn(func(call *store.Task) {
		call.Grant = store.TaskGrant{GrantID: "grant", SubjectType: "user", SubjectID: "ann"}
	})
	byCreator, bySubject := machine.Message{By: theCaller}, machine.Message{By: actorOf("us::ann::tab")}
	f.checkSteps(stepCases{
		"its caller":       {callInTurn(), byCreator, store.TaskRunning},
		"its worker":       {callInTurn(), machine.Message{By: theWorker}, wireerr.PermissionDenied},
		"a bystander":      {callInTurn(), machine.Message{By: theBystander}, wireerr.NotFound},
		"a trigger's call": {callInTurn(joiningEvents), byCreator, wireerr.InvalidArgument},
	})
	if f.step(forAnn, byCreator).GrantCheck == nil || f.step(forAnn, bySubject).GrantCheck != nil {
		t.Error("the creator needs its grant, and the subject needs none")
	}
	f.enforce("deny " + theCaller.Identity + " send tb::w::shop")
	f.refuses(callInTurn(), byCreator, wireerr.PermissionDenied)
}

func awaitingCallbacks(state store.TaskState, names ...string) taskOption {
	callbacks := map[string]uint32{}
	for _, name := range names {
		callbacks[name] = 0
	}
	return suspendedAt(state, store.Wait{Callbacks: callbacks})
}

func TestCallbackWakesOnlyACallThatAwaitsOne(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	call := f.after(newCall(awaitingCallbacks(store.TaskWaitingInput, "paid")), machine.CallbackArrived{})
	if call.State != store.TaskQueued || !machine.Wakes(call.Reason) {
		t.Errorf("the call is %s, because %q", call.State, call.Reason)
	}
	f.checkSteps(stepCases{
		"a sleep":        {newCall(awaitingCallbacks(store.TaskHibernated)), machine.CallbackArrived{}, machine.ErrUnchanged},
		"no wait":        {newCall(inState(store.TaskHibernated)), machine.CallbackArrived{}, machine.ErrUnchanged},
		"a call at work": {newCall(awaitingCallbacks(store.TaskRunning, "paid")), machine.CallbackArrived{}, machine.ErrUnchanged},
	})
}

func TestChecksForCallbacksBecomeRare(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	call := newCall(awaitingCallbacks(store.TaskHibernated, "paid"))
	for waited, want := range map[time.Duration]time.Duration{time.Second: 5 * time.Second, time.Minute: time.Minute, 24 * time.Hour: time.Hour} {
		f.now = epoch.Add(waited)
		if next := f.after(call, machine.Deadline{Rev: 1}).DueAt.Sub(f.now); next != want {
			t.Errorf("after %v, the next check is in %v", waited, next)
		}
	}
}

func TestCallbackNeedsAName(t *testing.T) {
	t.Parallel()
	if invalid := machine.CheckCallbackName(""); clientCode(invalid) != wireerr.InvalidArgument {
		t.Errorf("got %v", invalid)
	}
}

func TestHibernatedCallNamesTheInputThatItAwaits(t *testing.T) {
	t.Parallel()
	taskCases[string]{
		"a callback": {newCall(awaitingCallbacks(store.TaskHibernated, "paid")), "callback"},
		"a message":  {newCall(awaitingCallbacks(store.TaskHibernated, "")), "message"},
		"both":       {newCall(awaitingCallbacks(store.TaskHibernated, "", "paid")), "callback"},
		"neither":    {newCall(awaitingCallbacks(store.TaskHibernated)), ""},
		"a question": {newCall(awaitingCallbacks(store.TaskWaitingInput, "paid")), ""},
	}.check(t, machine.AwaitedInput)
}

func TestALongSleepIsParked(t *testing.T) {
	t.Parallel()
	in := func(delay time.Duration) int64 { return epoch.Add(delay).UnixMilli() }
	hibernated := func(wait store.Wait) *store.Task { return newCall(suspendedAt(store.TaskHibernated, wait)) }
	taskCases[bool]{
		"what remains of a minute":      {hibernated(store.Wait{WakeMS: in(50 * time.Second)}), true},
		"a shorter sleep":               {hibernated(store.Wait{WakeMS: in(50*time.Second - time.Millisecond)}), false},
		"a hold":                        {hibernated(store.Wait{WakeMS: in(time.Hour), Key: store.HeldKey, Ordered: true, Reason: int32(forWakeUp)}), false},
		"a callback":                    {hibernated(store.Wait{WakeMS: in(time.Second), Callbacks: map[string]uint32{"paid": 0}}), true},
		"its parent's next message":     {hibernated(store.Wait{WakeMS: in(time.Hour), Callbacks: map[string]uint32{"": 0}}), false},
		"a working child, with a timer": {newCall(suspendedAt(store.TaskWaitingDependency, store.Wait{WakeMS: in(time.Hour)})), false},
		"parked children":               {newCall(suspendedAt(store.TaskWaitingDependency, store.Wait{Parked: true})), true},
		"a task that is no call":        {newTask(suspendedAt(store.TaskHibernated, store.Wait{WakeMS: in(time.Hour)})), false},
		"a call without a wait":         {newCall(), false},
	}.check(t, machine.Parked)
}
