package machine_test

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func TestCallWithUnreadableStateWaitsForAWorkerThatCanReadIt(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.refuses(callInTurn(replayable), machine.UnreadableState{By: theWorker, Turn: 2}, wireerr.TurnEnded)
	call := f.after(callInTurn(replayable), machine.UnreadableState{By: theWorker, Turn: 1})
	if call.State != store.TaskQueued || call.Attempt != 1 || !call.DueAt.IsZero() {
		t.Errorf("it is %s in attempt %d, due at %v", call.State, call.Attempt, call.DueAt)
	}
	f.fails(call, machine.AssignWorker{To: theWorker.Holder, Resumable: true}, machine.ErrInvalidTransition)
	f.step(call, machine.AssignWorker{To: theWorker.Holder, Resumable: true, Journal: true})
}

// askingWithState returns a call that keeps its state and waits at a question.
func askingWithState(options ...taskOption) store.Task {
	return chatCall("a", store.GateReleased, append([]taskOption{keepingState, atAQuestion}, options...)...)
}

func TestMessageInPlaceOfAReplyCancelsTheQuestionOfACallThatKeepsState(t *testing.T) {
	t.Parallel()
	message := func(earlier store.Task, options ...taskOption) store.ThreadView {
		return threadOf(arrivingCall(store.GateQueue, options...), earlier)
	}
	asksOnly := func(approver string) taskOption {
		return suspendedAt(store.TaskWaitingInput, store.Wait{Question: &store.Question{Approvers: []string{approver}}})
	}
	child := linkedBelow(store.LinkChild, "elsewhere")
	arrangeCases{
		"a question for its caller":  {message(askingWithState()), "a:cancelled new:admitted"},
		"a question that names her":  {message(askingWithState(asksOnly("ann"))), "a:cancelled new:admitted"},
		"a question for another":     {message(askingWithState(asksOnly("bob"))), "new:admitted"},
		"a call that keeps no state": {message(chatCall("a", store.GateReleased, replayable, atAQuestion)), "new:admitted"},
		"an exclusive call":          {message(chatCall("a", store.GateAdmitted, keepingState, atAQuestion, exclusiveCall)), "new:queue"},
		"a call that is at work":     {message(chatCall("a", store.GateAdmitted, keepingState, atWork)), "new:queue"},
		"a child's question":         {message(askingWithState(child)), "new:admitted"},
		"a child's message":          {message(askingWithState(), child), "new:admitted"},
	}.check(t)
}

func TestReminderPassesAnOpenQuestion(t *testing.T) {
	t.Parallel()
	reminder := func(earlier store.Task) store.ThreadView {
		return threadOf(arrivingCall(store.GateQueue, agentsReminder), earlier)
	}
	arrangeCases{
		"a new reminder":    {reminder(askingWithState()), "new:admitted"},
		"a stored one":      {threadOf(nil, askingWithState(), chatCall("b", store.GateQueue, agentsReminder)), "b:admitted"},
		"an exclusive call": {reminder(chatCall("a", store.GateAdmitted, keepingState, atAQuestion, exclusiveCall)), "new:queue"},
	}.check(t)
}

func TestCallOfAScheduleWaitsForItsOwnersReply(t *testing.T) {
	t.Parallel()
	scheduled := func(gate store.Gate) store.ThreadView {
		return threadOf(arrivingCall(gate, fromSchedule), askingWithState())
	}
	stored := func(options ...taskOption) store.ThreadView {
		return threadOf(nil, askingWithState(), chatCall("b", store.GateQueue, options...))
	}
	behindMessage := stored(fromSchedule)
	behindMessage.New = arrivingCall(store.GateQueue)
	arrangeCases{
		"a new call":                         {scheduled(store.GateQueue), "new:queue"},
		"one that must not wait":             {scheduled(store.GateReject), string(wireerr.ConversationBusy)},
		"the target's default is interrupt":  {withDefaultGate(store.GateInterrupt, scheduled(store.GateInterrupt)), "new:queue"},
		"the schedule itself interrupts":     {scheduled(store.GateInterrupt), "a:cancelled new:admitted"},
		"a stored call":                      {stored(fromSchedule), ""},
		"one that has run":                   {stored(fromSchedule, inSecondAttempt), "b:admitted"},
		"a call of no schedule":              {stored(), "b:admitted"},
		"her message has ended the question": {behindMessage, "a:cancelled b:admitted new:queue"},
		"a later call asks":                  {threadOf(nil, chatCall("0", store.GateQueue, fromSchedule), askingWithState()), "0:admitted"},
		"the question is a plain call's":     {threadOf(arrivingCall(store.GateQueue, fromSchedule), chatCall("a", store.GateReleased, atAQuestion)), "new:admitted"},
	}.check(t)
}
