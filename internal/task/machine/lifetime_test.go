package machine_test

import (
	"errors"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func deadlineIn(delay time.Duration) taskOption {
	return func(call *store.Task) { call.DeadlineAt = epoch.Add(delay) }
}

func parentHasEnded(child *store.Task) { child.Parent.Ended = true }

// childInState returns a child that the first attempt of its parent has made.
func childInState(state store.TaskState, options ...taskOption) *store.Task {
	return changedCopy(newCall(linkedBelow(store.LinkChild, "parent"), inState(state)), options...)
}

func TestCallLapsesAtItsDeadlineOrWithItsParent(t *testing.T) {
	t.Parallel()
	newFixture(t).checkSteps(stepCases{
		"before its deadline":                  {callInTurn(deadlineIn(time.Millisecond)), machine.Lapse{}, machine.ErrUnchanged},
		"at its deadline, with attempts to go": {callInTurn(deadlineIn(0)), machine.Lapse{}, store.TaskFailed},
		"after its own end":                    {newCall(inState(store.TaskCompleted), deadlineIn(0)), machine.Lapse{}, machine.ErrUnchanged},
		"its parent runs":                      {childInState(store.TaskQueued), machine.Lapse{}, machine.ErrUnchanged},
		"its parent has ended":                 {childInState(store.TaskQueued, parentHasEnded), machine.Lapse{}, store.TaskCancelled},
		"a detached child":                     {callInTurn(linkedBelow(store.LinkDetached, "parent"), parentHasEnded), machine.Lapse{}, machine.ErrUnchanged},
	})
}

func TestInputThatWouldLeaveALapsedCallOpenEndsItInstead(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	late := callInTurn(withJournal, deadlineIn(0))
	change := f.step(late, f.holdRequest("old", &aetherv1.HoldReport{Version: 1}))
	if change.Task.State != store.TaskFailed || clientCode(change.Rejection) != wireerr.TurnEnded || change.Failure != nil {
		t.Errorf("after its worker's request: %+v", change)
	}
	for _, input := range []machine.Input{replyFrom(theCaller, "more", interjecting), machine.Record{By: theWorker, Turn: 1, Ordered: true, Version: 7}} {
		change := f.step(late, input)
		if change.Task.State != store.TaskFailed || !errors.Is(change.Rejection, machine.ErrInvalidTransition) || change.Task.Replay != late.Replay {
			t.Errorf("after %T: %+v", input, change)
		}
	}
	if change := f.step(late, operationBy(theWorker, aetherv1.TaskOperation_OP_TYPE_COMPLETE)); change.Task.State != store.TaskCompleted || change.Rejection != nil {
		t.Errorf("a late result is lost: %+v", change)
	}
}

func TestNewCallThatHasLapsedIsStoredButDoesNotRun(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	assign := machine.AssignWorker{To: theWorker.Holder}
	unstored := newCall(deadlineIn(0), func(call *store.Task) { call.Rev = 0 })
	f.checkSteps(stepCases{
		"its assignment":     {unstored, assign, store.TaskAssigned},
		"its worker's claim": {unstored, operationBy(theWorker, aetherv1.TaskOperation_OP_TYPE_CLAIM), store.TaskFailed},
		"a stored call":      {newCall(deadlineIn(0)), assign, store.TaskFailed},
	})
}

func TestChildHasNoMoreTimeThanItsParent(t *testing.T) {
	t.Parallel()
	never, second, minute := time.Time{}, epoch.Add(time.Second), epoch.Add(time.Minute)
	for _, c := range []struct {
		link         store.TaskLink
		ms           int64
		parent, want time.Time
	}{
		{"", 0, never, never},
		{store.LinkChild, 1000, never, second},
		{store.LinkChild, 1000, minute, second},
		{store.LinkChild, 60_000, second, second},
		{store.LinkChild, 0, second, second},
		{store.LinkDetached, 60_000, second, minute},
	} {
		call := &store.Task{Link: c.link, Parent: store.TaskParent{DeadlineAt: c.parent}, DeadlineAt: epoch.Add(-time.Hour)}
		if machine.StartTime(call, c.ms, epoch); !call.DeadlineAt.Equal(c.want) {
			t.Errorf("%+v: the deadline is %v", c, call.DeadlineAt)
		}
	}
}

func TestRetriedCallGetsItsTimeAgain(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	retry := machine.Command{Event: machine.Retry}
	call := f.after(newCall(inState(store.TaskFailed), deadlineIn(0), withSpec(store.Spec{DeadlineMS: 1000})), retry)
	if call.State != store.TaskQueued || !call.DeadlineAt.Equal(epoch.Add(time.Second)) {
		t.Errorf("the call is %s, with the deadline %v", call.State, call.DeadlineAt)
	}
	f.refuses(childInState(store.TaskCancelled, parentHasEnded), retry, wireerr.InvalidArgument)
}

func TestOnlyTheRunningTurnOfACallMakesLinkedCalls(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	taskCases[wireerr.Code]{
		"its own turn":   {callInTurn(), ""},
		"another's turn": {newCall(heldBy(thePeer, store.TaskRunning)), wireerr.TurnEnded},
		"a task":         {newTask(atWork), wireerr.InvalidArgument},
		"a lapsed call":  {callInTurn(deadlineIn(0)), wireerr.TurnEnded},
	}.check(t, func(parent *store.Task) wireerr.Code { return clientCode(f.MayCall(theWorker, parent, 1, epoch)) })
}

func TestEachAttemptOfAParentRetriesAFailedChildOnce(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	sameAttempt, nextAttempt := machine.CalledAgain{ParentAttempt: 1}, machine.CalledAgain{ParentAttempt: 2}
	failed := childInState(store.TaskFailed)
	failedAgain := f.after(failed, nextAttempt, machine.Command{Event: machine.Fail})
	f.checkSteps(stepCases{
		"a replay sees its failure":   {failed, sameAttempt, machine.ErrUnchanged},
		"the next attempt":            {failed, nextAttempt, store.TaskQueued},
		"a replay of that attempt":    {failedAgain, nextAttempt, machine.ErrUnchanged},
		"its result stays":            {childInState(store.TaskCompleted), nextAttempt, store.TaskCompleted},
		"an open child goes on":       {childInState(store.TaskRunning, atWork), nextAttempt, store.TaskRunning},
		"a replaced child stays":      {childInState(store.TaskCancelled, func(child *store.Task) { child.Gate = store.GateReplaced }), nextAttempt, store.TaskCancelled},
		"its grant has ended with it": {changedCopy(failed, func(child *store.Task) { child.Grant.GrantID = "grant" }), nextAttempt, machine.ErrFinal},
		"its parent has ended":        {childInState(store.TaskQueued, parentHasEnded), nextAttempt, store.TaskCancelled},
	})
}
