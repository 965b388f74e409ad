package machine_test

import (
	"cmp"
	"reflect"
	"slices"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// holdRequest returns the request with which a handler of theWorker holds a call in its first turn.
func (f *fixture) holdRequest(handler string, report *aetherv1.HoldReport) *machine.Operation {
	f.t.Helper()
	request := f.waitRequest(&aetherv1.WaitSpec{Reason: forWakeUp, Key: store.HeldKey, Ordered: true, Hold: report})
	request.Handler = machine.HandlerMark(theWorker.Identity, handler)
	return request
}

// heldCall returns a call that the handler "old" has held.
func (f *fixture) heldCall(report *aetherv1.HoldReport) *store.Task {
	f.t.Helper()
	call := f.after(callInTurn(withJournal), f.holdRequest("old", report))
	call.MarkStored()
	return call
}

// triedAgain returns a held call that theWorker runs again, in a turn with the number 1.
func (f *fixture) triedAgain(held *store.Task) *store.Task {
	f.t.Helper()
	return changedCopy(f.after(held, machine.Offer{Holds: *held.Holds}), heldBy(theWorker, store.TaskRunning))
}

// untriedBy reports whether a call may be offered to a handler of theWorker that has served since before the hold.
func untriedBy(call *store.Task, handler string) bool {
	held := &store.HeldCall{Holds: *cmp.Or(call.Holds, &store.Holds{}), ChangedMS: call.ChangedAt.UnixMilli()}
	return machine.Untried(held, machine.HandlerMark(theWorker.Identity, handler), call.ChangedAt)
}

func TestHoldHibernatesACallAndKeepsItsReportFromTheCaller(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	change := f.step(callInTurn(withJournal), f.holdRequest("old", &aetherv1.HoldReport{
		Description: "a step\x00is missing", Traceback: "line 1", Version: 2, Inserted: new("step:new"), UntilRetry: true,
		Missing: []string{"step:pay", "ask:0a1b"}, Keys: map[string]string{"ask:0a1b": "colour", "ask:other": "size"},
	}))
	if call := &change.Task; call.State != store.TaskHibernated || !call.Held() || call.Reason != machine.HeldReason || !machine.IsHold(call.Wait) {
		t.Errorf("the call is %+v", call)
	}
	want := &machine.HoldReport{
		Description: "a step\uFFFDis missing", Worker: theWorker.Identity, Version: 2, Inserted: new("step:new"), UntilRetry: true,
		Missing: []string{"step:pay", "ask:0a1b"}, Keys: map[string]string{"ask:0a1b": "colour"}, Traceback: "line 1", AtMS: epoch.UnixMilli(),
	}
	report := machine.DecodeHoldReport(*change.Failure)
	if names := report.MissingNames(); !slices.Equal(names, []string{"step:pay", "ask:colour"}) {
		t.Errorf("the missing operations are %q", names)
	}
	if !reflect.DeepEqual(report, want) || change.Failure.Attempt != store.HoldAttempt {
		t.Errorf("the report of attempt %d is %+v", change.Failure.Attempt, report)
	}
	ofOlderSDK := f.step(callInTurn(withJournal), f.holdRequest("old", &aetherv1.HoldReport{Version: 1}))
	if inserted := machine.DecodeHoldReport(*ofOlderSDK.Failure).Inserted; inserted != nil {
		t.Errorf("an SDK that does not report new operations has reported %q", *inserted)
	}
	if report := machine.DecodeHoldReport(store.CallFailure{Cause: "it failed"}); report != nil {
		t.Errorf("a failure is the report %+v", report)
	}
}

func TestHoldIsValidated(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	call := callInTurn(withJournal)
	missing := func(ids ...string) *machine.Operation {
		return f.holdRequest("old", &aetherv1.HoldReport{Version: 1, Missing: ids})
	}
	changed := func(change func(*machine.Operation)) *machine.Operation {
		request := missing()
		change(request)
		return request
	}
	f.checkSteps(stepCases{
		"the most operations": {call, missing(append(distinctTexts(999), textOfSize(512))...), store.TaskHibernated},
		"too many":            {call, missing(distinctTexts(1001)...), wireerr.InvalidArgument},
		"a long id":           {call, missing(textOfSize(513)), wireerr.InvalidArgument},
		"an empty id":         {call, missing(""), wireerr.InvalidArgument},
		"no version":          {call, f.holdRequest("old", &aetherv1.HoldReport{}), wireerr.InvalidArgument},
		"another key":         {call, changed(func(o *machine.Operation) { o.Wait.Key = "sleep" }), wireerr.InvalidArgument},
		"no order":            {call, changed(func(o *machine.Operation) { o.Wait.Ordered = false }), wireerr.InvalidArgument},
		"a question":          {call, changed(func(o *machine.Operation) { o.Wait.Reason = int32(forInput) }), wireerr.InvalidArgument},
		"a callback":          {call, changed(func(o *machine.Operation) { o.Wait.Callbacks = mapOfSize(1, uint32(0)) }), wireerr.InvalidArgument},
		"output":              {call, changed(func(o *machine.Operation) { o.Request.Events = []*aetherv1.StoredEvent{{}} }), wireerr.InvalidArgument},
	})
	if machine.IsHold(nil) {
		t.Error("a call without a wait is held")
	}
}

func TestMisroutedCallReturnsToItsQueueWithoutAHold(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	request := f.holdRequest("old", &aetherv1.HoldReport{Version: 1})
	request.Misrouted = true
	if change := f.step(callInTurn(withJournal), request); change.Task.State != store.TaskQueued || change.Task.Held() || change.Failure != nil {
		t.Errorf("the call is %+v", change.Task)
	}
}

func TestBackoffOfAHeldCallGrowsWithItsHoldsAndWithItsPool(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	request := f.holdRequest("old", &aetherv1.HoldReport{Version: 1})
	call := callInTurn(withJournal)
	for _, seconds := range []time.Duration{5, 10, 20, 40, 80, 160, 320, 600, 600} {
		held := f.after(call, request)
		if backoff := held.DueAt.Sub(f.now); backoff != seconds*time.Second {
			t.Fatalf("the backoff is %v, want %d s", backoff, seconds)
		}
		call = f.triedAgain(held)
	}
	request.OthersHeld = 100
	held := f.after(callInTurn(withJournal), request)
	if backoff := held.DueAt.Sub(f.now); backoff != 50*time.Second {
		t.Errorf("among 100 held calls, the shortest backoff is %v", backoff)
	}
	f.fails(held, machine.PostponeOffer{Rev: held.Rev - 1, Held: 20}, machine.ErrUnchanged)
	if backoff := f.after(held, machine.PostponeOffer{Rev: held.Rev, Held: 20}).DueAt.Sub(f.now); backoff != 10*time.Second {
		t.Errorf("among 20 held calls, the shortest postponement is %v", backoff)
	}
}

func TestHeldCallIsOfferedOnlyToHandlersThatHaveNotHeldIt(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	report := &aetherv1.HoldReport{Version: 1}
	call := f.after(f.triedAgain(f.heldCall(report)), f.holdRequest("newer", report))
	for handler, want := range map[string]bool{"old": false, "newer": false, "newest": true} {
		if got := untriedBy(call, handler); got != want {
			t.Errorf("%s: untried is %t", handler, got)
		}
	}
	if mark := machine.HandlerMark(theWorker.Identity, ""); mark != "" {
		t.Errorf("an SDK that cannot hold calls has the mark %q", mark)
	}
	forOperator := f.heldCall(&aetherv1.HoldReport{Version: 1, UntilRetry: true})
	if untriedBy(forOperator, "newest") || !forOperator.DueAt.IsZero() {
		t.Errorf("a call that waits for an operator is tried again; it is due at %v", forOperator.DueAt)
	}
}

func TestHeldCallThatHasForgottenHandlersIsOfferedOnlyToLaterOnes(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	report := &aetherv1.HoldReport{Version: 1}
	call := f.heldCall(report)
	for i, handler := range distinctTexts(70) {
		if got, want := untriedBy(call, "other"), i+1 < 64; got != want {
			t.Fatalf("after %d handlers, untried is %t", i+1, got)
		}
		call = f.after(f.triedAgain(call), f.holdRequest(handler, report))
	}
	held := &store.HeldCall{Holds: *call.Holds, ChangedMS: epoch.UnixMilli()}
	if !call.Held() || !machine.Untried(held, machine.HandlerMark(theWorker.Identity, "other"), epoch.Add(time.Millisecond)) {
		t.Errorf("a handler that began after the last hold does not get the call, which has %v", call.Holds)
	}
}

func TestWorkersThatHaveRejectedACallDoNotCountAsItsHolds(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	rejected := f.after(newCall(heldBy(theWorker, store.TaskAssigned)), operationBy(theWorker, aetherv1.TaskOperation_OP_TYPE_REJECT))
	if rejected.Missed != theWorker.Identity {
		t.Fatalf("after a rejection, the call avoids %q", rejected.Missed)
	}
	if call := f.waitingFor(changedCopy(rejected, atWork), &aetherv1.WaitSpec{Reason: forInput}); call.Missed != theWorker.Identity {
		t.Errorf("after a question, the call avoids %q", call.Missed)
	}
}

// Such a worker may be the one that gets the fixed handler.
func TestFirstHoldForgetsTheWorkersThatHaveRejectedTheCall(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	rejectedTwice := func(call *store.Task) { call.Missed = "ta::w::pool::first ta::w::pool::second" }
	held := f.after(callInTurn(withJournal, rejectedTwice), f.holdRequest("old", &aetherv1.HoldReport{Version: 1}))
	if !held.Held() || held.Missed != "" || len(held.Holds.Marks) != 1 {
		t.Errorf("the held call avoids %q and %q", held.Missed, held.Holds.Marks)
	}
}

func TestOfferQueuesOnlyTheHibernatedCallThatWasRead(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	held := f.heldCall(&aetherv1.HoldReport{Version: 1})
	offer := machine.Offer{Holds: *held.Holds}
	f.checkSteps(stepCases{
		"a held call":        {held, offer, store.TaskQueued},
		"after a later hold": {held, machine.Offer{Holds: store.Holds{Marks: held.Holds.Marks}}, machine.ErrUnchanged},
		"one that is tried":  {f.triedAgain(held), offer, machine.ErrUnchanged},
		"a call that sleeps": {newCall(suspendedAt(store.TaskHibernated, store.Wait{Key: "sleep"})), machine.Offer{}, machine.ErrUnchanged},
	})
}

func TestHandlerThatFitsEndsAHoldOrAPollAndShowsThatItRuns(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	fits := machine.Fits{By: theWorker, Turn: 1}
	polling := callInTurn(withJournal, func(call *store.Task) { call.Polling = true }, (*store.Task).MarkStored)
	for name, call := range map[string]*store.Task{"held": f.triedAgain(f.heldCall(&aetherv1.HoldReport{Version: 1})), "polling": polling} {
		f.fails(call, machine.Fits{By: thePeer, Turn: 1}, machine.ErrUnchanged)
		if got := f.after(call, fits); got.Status() != string(store.TaskRunning) || len(got.TransitionEvents()) != 1 {
			t.Errorf("%s: the status is %s, with the events %v", name, got.Status(), got.TransitionEvents())
		}
	}
	f.fails(callInTurn(withJournal), fits, machine.ErrUnchanged)
}

// A hold, a poll and a sleep all have the status of a hibernation.
func TestReadersSeeWhenOneKindOfHibernationFollowsAnother(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	report := &aetherv1.HoldReport{Version: 1}
	sleep := f.waitRequest(&aetherv1.WaitSpec{Reason: forWakeUp, Key: "timer", Ordered: true, TimeoutMs: 1000})
	poll := f.waitRequest(&aetherv1.WaitSpec{Reason: forWakeUp, Key: "step:parcel", Ordered: true, TimeoutMs: 1000})
	hold := f.holdRequest("old", report)
	held := f.triedAgain(f.heldCall(report))
	polling := changedCopy(f.after(callInTurn(withJournal), poll), (*store.Task).MarkStored, atWork, func(call *store.Task) { call.Wait = nil })
	for name, c := range map[string]struct {
		call   *store.Task
		input  machine.Input
		events int
	}{
		"a sleep after a hold": {held, sleep, 1},
		"a hold after a hold":  {held, hold, 0},
		"a sleep after a poll": {polling, sleep, 1},
		"a hold after a poll":  {polling, hold, 1},
		"a poll after a poll":  {polling, poll, 0},
	} {
		if events := f.after(c.call, c.input).TransitionEvents(); len(events) != c.events {
			t.Errorf("%s adds the events %v", name, events)
		}
	}
}

func TestOperatorsRecordLetsEveryHandlerTryAHeldCallAgain(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	held := changedCopy(f.heldCall(&aetherv1.HoldReport{Version: 1, UntilRetry: true}), func(call *store.Task) { call.Replay.Version = 3 })
	for _, call := range []*store.Task{held, f.after(held, machine.Offer{Holds: *held.Holds}), f.triedAgain(held)} {
		got := f.after(call, machine.Forgive{Version: 2})
		if got.State != store.TaskQueued || !got.Held() || !untriedBy(got, "old") || got.Replay.Version != 2 || got.Attempt != 1 {
			t.Errorf("a call that was %s is %+v", call.State, got)
		}
	}
	f.refuses(callInTurn(withJournal), machine.Forgive{}, wireerr.InvalidArgument)
}

func TestRetryOfAHeldCallBeginsAnAttemptOnlyAfterAFailedOperation(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	plain := f.heldCall(&aetherv1.HoldReport{Version: 1})
	for name, c := range map[string]struct {
		call    *store.Task
		state   store.TaskState
		attempt int32
	}{
		"a handler that does not fit": {plain, store.TaskQueued, 1},
		"while one tries the call":    {f.triedAgain(plain), store.TaskRunning, 1},
		"a failed operation":          {f.heldCall(&aetherv1.HoldReport{Version: 1, HasFailure: true}), store.TaskQueued, 2},
		"a hold until a retry":        {f.heldCall(&aetherv1.HoldReport{Version: 1, UntilRetry: true}), store.TaskQueued, 2},
	} {
		got := f.after(c.call, machine.RetryHeld{})
		attemptsLeft := got.MaxAttempts - got.Attempt
		if got.State != c.state || got.Attempt != c.attempt || attemptsLeft != 2 || got.Held() != (c.attempt == 1) || !untriedBy(got, "old") {
			t.Errorf("%s: the call is %+v", name, got)
		}
	}
	f.refuses(callInTurn(withJournal), machine.RetryHeld{}, wireerr.InvalidArgument)
	f.removeFromWorkspace(theCaller.Identity)
	f.refuses(plain, machine.RetryHeld{}, wireerr.PermissionDenied)
}

func TestCallerSeesTheHoldOfAChildUnlessTheCallAsks(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	hold := machine.ChildrenRead{ShowHold: true}
	for state, events := range map[store.TaskState]int{store.TaskWaitingDependency: 1, store.TaskWaitingInput: 0} {
		call := f.after(newCall(inState(state), (*store.Task).MarkStored), hold)
		if !call.HeldBelow || len(call.TransitionEvents()) != events {
			t.Errorf("%s: held below is %t, with the events %v", state, call.HeldBelow, call.TransitionEvents())
		}
		f.fails(call, hold, machine.ErrUnchanged)
	}
	f.fails(newCall(inState(store.TaskCompleted)), hold, machine.ErrUnchanged)
}

func TestAnAssignmentAvoidsTheMarksOfAHoldOrElseTheMissedWorkers(t *testing.T) {
	t.Parallel()
	for want, task := range map[string]*store.Task{"mark": {Holds: &store.Holds{Marks: []string{"mark"}}}, "worker": {Missed: "worker"}} {
		if got := machine.Avoided(task); len(got) != 1 || got[0] != want {
			t.Errorf("it avoids %q, want %q", got, want)
		}
	}
}
