package machine_test

import (
	"reflect"
	"testing"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func TestHandlerSeesTheTriggerOfItsCall(t *testing.T) {
	t.Parallel()
	call := newCall(withSpec(store.Spec{Trigger: &store.Trigger{Name: "n", Source: "s", Subject: "u", EventID: "e", AtMS: 5}}))
	want := &aetherv1.CallTrigger{Name: "n", Source: "s", Subject: "u", EventId: "e", AtMs: 5}
	if got := machine.WireTrigger(call.Spec.Trigger); !proto.Equal(got, want) || machine.WireTrigger(newCall().Spec.Trigger) != nil {
		t.Errorf("got %v", got)
	}
	taskCases[bool]{
		"a trigger with a key": {newCall(joiningEvents), true},
		"one without":          {call, false},
		"a chat":               {new(chatCall("a", "")), false},
	}.check(t, machine.HasEventKey)
}

func TestRetryStartsATriggersCallAgainOnlyIfNoWorkMustStay(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	failed := func(replay store.Replay) *store.Task {
		return newCall(fromTrigger, inState(store.TaskFailed), func(call *store.Task) { call.Replay = replay })
	}
	journal := store.Replay{Required: true, Journal: true, Steps: 1}
	taskCases[bool]{
		"an ordered journal":    {failed(journal), true},
		"a plain handler":       {failed(store.Replay{}), true},
		"one that has waited":   {failed(store.Replay{Plain: true}), false},
		"an unordered journal":  {failed(store.Replay{Required: true}), false},
		"unordered steps":       {failed(store.Replay{Required: true, Journal: true, Steps: 2}), false},
		"kept state":            {failed(store.Replay{Required: true, Journal: true, KeepsState: true}), false},
		"a step that may run":   {changedCopy(stoppedCall(), fromTrigger), false},
		"a call that completed": {changedCopy(failed(journal), inState(store.TaskCompleted)), false},
		"no trigger":            {changedCopy(failed(journal), withSpec(store.Spec{})), false},
	}.check(t, func(call *store.Task) bool {
		return f.step(call, machine.Command{Event: machine.Retry}).MayStartAgain()
	})
	if f.step(callInTurn(fromTrigger), operationBy(theWorker, aetherv1.TaskOperation_OP_TYPE_FAIL)).MayStartAgain() {
		t.Error("the next attempt after a failure starts again")
	}
	if f.step(failed(journal), machine.Message{By: theCaller}).MayStartAgain() {
		t.Error("a change that is no retry starts again")
	}
}

func TestCallThatStartsAgainDiscardsItsJournal(t *testing.T) {
	t.Parallel()
	change := newFixture(t).step(newCall(fromTrigger, withJournal, inState(store.TaskFailed)), machine.Command{Event: machine.Retry, Reason: "fixed"})
	if machine.StartsAgain(&change.Task) {
		t.Error("every retry starts again")
	}
	change.StartAgain(4)
	if want := (&store.TaskRestart{Reason: "fixed", JournalLength: new(int64(4)), Empty: true}); !reflect.DeepEqual(change.Restart, want) {
		t.Errorf("the restart is %+v", change.Restart)
	}
	if !machine.StartsAgain(&change.Task) || machine.StartsAgain(newCall(journalVersion(store.AnyVersion))) {
		t.Error("only the trigger's call starts again")
	}
}

func TestOnlyACallThatRanAndDidNotCompleteMayLeaveEvents(t *testing.T) {
	t.Parallel()
	taskCases[bool]{
		"it has failed":      {callInTurn(joiningEvents, inState(store.TaskFailed)), true},
		"it runs":            {callInTurn(joiningEvents), false},
		"it has completed":   {callInTurn(joiningEvents, inState(store.TaskCompleted)), false},
		"it never ran":       {newCall(joiningEvents, inState(store.TaskFailed)), false},
		"it reads no events": {callInTurn(fromTrigger, inState(store.TaskFailed)), false},
	}.check(t, machine.MayLeaveEvents)
}

func TestMessagesOfATriggersCallAreEvents(t *testing.T) {
	t.Parallel()
	taskCases[bool]{
		"it waits for messages":   {newCall(joiningEvents, awaitingCallbacks(store.TaskHibernated, "")), true},
		"it waits for a callback": {newCall(joiningEvents, awaitingCallbacks(store.TaskHibernated, "paid")), false},
		"no trigger":              {newCall(awaitingCallbacks(store.TaskHibernated, "")), false},
	}.check(t, machine.AwaitsEvents)
}

func TestCallReadsOnlyTheEventOfACallBehindItThatHasNotRun(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	reader := callInTurn(joiningEvents, func(call *store.Task) { call.ID = "reader" })
	readBy := func(options ...taskOption) machine.EventRead {
		return machine.EventRead{Reader: changedCopy(reader, options...)}
	}
	behind := newCall(joiningEvents)
	startsAgain := changedCopy(behind, inSecondAttempt, journalVersion(store.AnyVersion))
	joined := f.after(behind, readBy())
	if joined.State != store.TaskCompleted || machine.ReaderOf(joined) != "reader" {
		t.Errorf("the call is %s, and its reader is %q", joined.State, machine.ReaderOf(joined))
	}
	cancelled := f.after(behind, machine.Command{Event: machine.Cancel, Reason: "too late"}, readBy())
	if cancelled.State != store.TaskCancelled || machine.ReaderOf(cancelled) != "" {
		t.Errorf("the cancelled call is %s, and its reader is %q", cancelled.State, machine.ReaderOf(cancelled))
	}
	f.checkSteps(stepCases{
		"it starts again":               {startsAgain, readBy(), store.TaskCompleted},
		"it has read events itself":     {changedCopy(startsAgain, func(call *store.Task) { call.MessageBytes = 1 }), readBy(), wireerr.InvalidArgument},
		"it has run":                    {changedCopy(behind, inSecondAttempt), readBy(), wireerr.InvalidArgument},
		"it was read already":           {joined, readBy(), wireerr.InvalidArgument},
		"it cannot be read":             {changedCopy(behind, fromTrigger), readBy(), wireerr.InvalidArgument},
		"the reader cannot read":        {behind, readBy(fromTrigger), wireerr.InvalidArgument},
		"the reader has ended":          {behind, readBy(inState(store.TaskCancelled)), wireerr.InvalidArgument},
		"the reader has another key":    {behind, readBy(func(call *store.Task) { call.ContextID = "order-2" }), wireerr.InvalidArgument},
		"a read event cannot run again": {cancelled, machine.Command{Event: machine.Retry}, wireerr.InvalidArgument},
	})
}

func TestACallWhoseEventWasReadIsNotReplaced(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		call store.Task
		want bool
	}{
		"in its conversation": {store.Task{Gate: store.GateAdmitted}, false},
		"after an edit":       {store.Task{Gate: store.GateReplaced}, true},
		"its event was read":  {store.Task{Gate: store.GateReplaced, Reason: "its event was read by the call 7"}, false},
	} {
		if got := machine.Replaced(&c.call); got != c.want {
			t.Errorf("%s: replaced is %v", name, got)
		}
	}
}
