package machine_test

import (
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// askedCall returns a plain call that waits at a question.
func (f *fixture) askedCall(question *aetherv1.Question, options ...taskOption) *store.Task {
	f.t.Helper()
	return f.waitingFor(callInTurn(options...), &aetherv1.WaitSpec{Reason: forInput, Question: question})
}

// replyToQuestion returns the reply "yes" to the question with an id, given what the call's events show.
func replyToQuestion(by machine.Actor, id uint64, questions machine.Questions) *machine.Operation {
	reply := replyFrom(by, "yes")
	reply.Request.Question, reply.Questions = id, questions
	return reply
}

func withQuestionToken(token string) func(*aetherv1.TaskOperation) {
	return func(request *aetherv1.TaskOperation) { request.QuestionToken = token }
}

func interjecting(request *aetherv1.TaskOperation) { request.Interject = true }

func TestOnlyAResumableHandlerHasWaitsOfAJournal(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	keyed := f.waitRequest(&aetherv1.WaitSpec{Reason: forInput, Key: "k"})
	ordered := f.waitRequest(&aetherv1.WaitSpec{Reason: forWakeUp, Ordered: true})
	ofChild := f.waitRequest(&aetherv1.WaitSpec{Reason: forInput, ChildId: "child", ChildQuestion: 1})
	plain := f.waitRequest(&aetherv1.WaitSpec{Reason: forInput, Question: &aetherv1.Question{Choices: []string{"yes"}}})
	f.checkSteps(stepCases{
		"a resumable question":          {callInTurn(replayable), keyed, store.TaskWaitingInput},
		"a plain handler with a key":    {callInTurn(), keyed, wireerr.InvalidArgument},
		"a plain handler with an order": {callInTurn(), ordered, wireerr.InvalidArgument},
		"a plain handler with a child":  {callInTurn(), ofChild, wireerr.InvalidArgument},
		"a resumable one without a key": {callInTurn(replayable), plain, wireerr.InvalidArgument},
		"a call with choices":           {callInTurn(), plain, store.TaskWaitingInput},
		"a task with choices":           {newTask(atWork), plain, wireerr.InvalidArgument},
	})
}

func TestReplyReachesOnlyTheQuestionThatItNames(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	asking, running := f.askedCall(nil), callInTurn()
	authorising := f.waitingFor(running, &aetherv1.WaitSpec{Reason: forAuthority})
	byOldToken := replyFrom(theCaller, "yes", withQuestionToken(machine.TokenOf(f.askedCall(nil).Wait)))
	f.checkSteps(stepCases{
		"it names none":               {asking, replyToQuestion(theCaller, 0, machine.Questions{Open: 5, Replied: true}), store.TaskQueued},
		"the open one":                {asking, replyToQuestion(theCaller, 5, machine.Questions{Open: 5}), store.TaskQueued},
		"an earlier one":              {asking, replyToQuestion(theCaller, 3, machine.Questions{Open: 5}), wireerr.StaleQuestion},
		"none is open":                {running, replyToQuestion(theCaller, 3, machine.Questions{}), machine.ErrNoQuestion},
		"the open one's token":        {asking, replyFrom(theCaller, "yes", withQuestionToken(machine.TokenOf(asking.Wait))), store.TaskQueued},
		"another token":               {asking, byOldToken, wireerr.StaleQuestion},
		"another token for authority": {authorising, byOldToken, wireerr.StaleQuestion},
		"a token, and none is open":   {running, byOldToken, machine.ErrNoQuestion},
	})
}

func TestResumeWithoutAReplyDoesNotSkipAQuestionThatNeedsOne(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	resume := operationBy(theCaller, aetherv1.TaskOperation_OP_TYPE_RESUME)
	afterReply := operationBy(theCaller, aetherv1.TaskOperation_OP_TYPE_RESUME)
	afterReply.Questions.Replied = true
	awaitsChild := f.waitingFor(callInTurn(replayable), &aetherv1.WaitSpec{Reason: forTasks, DependsOn: []string{"child"}})
	f.checkSteps(stepCases{
		"a first question":     {f.askedCall(&aetherv1.Question{Choices: []string{"yes"}}), resume, store.TaskQueued},
		"a later question":     {f.askedCall(nil), afterReply, machine.ErrUnchanged},
		"an approval":          {f.askedCall(&aetherv1.Question{Approvers: []string{"ann"}}), resume, machine.ErrUnchanged},
		"a resumable sleep":    {f.waitingFor(callInTurn(replayable), &aetherv1.WaitSpec{Reason: forWakeUp, Key: "k"}), resume, machine.ErrUnchanged},
		"a plain sleep":        {f.waitingFor(callInTurn(), &aetherv1.WaitSpec{Reason: forWakeUp}), afterReply, store.TaskQueued},
		"a task's question":    {f.waitingFor(newTask(atWork), &aetherv1.WaitSpec{Reason: forInput}), afterReply, store.TaskRunning},
		"a wait for a child":   {awaitsChild, resume, store.TaskQueued},
		"nothing to interject": {callInTurn(), operationBy(theCaller, aetherv1.TaskOperation_OP_TYPE_RESUME, interjecting), machine.ErrInvalidTransition},
	})
}

func TestInputToACallAtWorkIsStoredOnlyAsAnInterjection(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	sleeping := f.waitingFor(callInTurn(replayable), &aetherv1.WaitSpec{Reason: forWakeUp, Key: "k"})
	plainSleep := f.waitingFor(callInTurn(), &aetherv1.WaitSpec{Reason: forWakeUp})
	asking := f.waitingFor(callInTurn(replayable), &aetherv1.WaitSpec{Reason: forInput, Key: "k"})
	for call, interjected := range map[*store.Task]bool{callInTurn(): true, sleeping: true, plainSleep: false, asking: false} {
		input, want := replyFrom(theCaller, "also this", interjecting), store.TaskQueued
		if interjected {
			want = call.State
		}
		if got := f.after(call, input); got.State != want || input.Interjected != interjected {
			t.Errorf("a call that was %s is %s; interjected is %t", call.State, got.State, input.Interjected)
		}
	}
	f.checkSteps(stepCases{
		"a reply to a running call":    {callInTurn(), replyFrom(theCaller, "yes"), machine.ErrInvalidTransition},
		"a reply to a sleep":           {sleeping, replyFrom(theCaller, "yes"), wireerr.InvalidArgument},
		"an interjection after an end": {newCall(inState(store.TaskCompleted)), replyFrom(theCaller, "yes", interjecting), machine.ErrInvalidTransition},
	})
}

func TestQuestionThatStandsTakesItsReplyWithoutATransition(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	ann := actorOf("us::ann::tab")
	var standing machine.Questions
	standing.Stand(5, &store.Wait{Key: "k", Token: "token", Question: &store.Question{Choices: []string{"yes"}, Approvers: []string{"ann"}}})
	for _, call := range []*store.Task{callInTurn(withJournal), f.heldCall(&aetherv1.HoldReport{Version: 1})} {
		reply := replyToQuestion(ann, 5, standing)
		reply.Request.Interject, reply.Request.QuestionToken = true, "token"
		if got := f.after(call, reply); got.State != call.State || reply.Interjected || reply.Approver != "ann" {
			t.Errorf("a call that was %s is %s after %+v", call.State, got.State, reply)
		}
		f.refuses(call, replyToQuestion(theCaller, 5, standing), wireerr.PermissionDenied)
	}
}

func TestOnlyAnApproverRepliesToAnApproval(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	ann, open := actorOf("us::ann::tab"), machine.Questions{Open: 5}
	call := f.askedCall(&aetherv1.Question{Choices: []string{"yes", "no"}, Approvers: []string{"ann"}})
	forBob := f.askedCall(&aetherv1.Question{Approvers: []string{"bob"}})
	earlier := machine.Questions{Open: 5, Named: machine.QuestionOf(call.Wait)}
	changed := func(change func(*aetherv1.TaskOperation)) *machine.Operation {
		request := replyToQuestion(ann, 5, open)
		change(request.Request)
		return request
	}
	f.checkSteps(stepCases{
		"the approver":                 {call, replyToQuestion(ann, 5, open), store.TaskQueued},
		"another user":                 {call, replyToQuestion(actorOf("us::bob::tab"), 5, open), wireerr.NotFound},
		"the caller":                   {call, replyToQuestion(theCaller, 5, open), wireerr.PermissionDenied},
		"she must name the question":   {call, replyToQuestion(ann, 0, machine.Questions{}), wireerr.NotFound},
		"she must reply":               {call, changed(func(r *aetherv1.TaskOperation) { r.Events = nil }), wireerr.NotFound},
		"she cannot cancel":            {call, changed(func(r *aetherv1.TaskOperation) { r.Op = aetherv1.TaskOperation_OP_TYPE_CANCEL }), wireerr.NotFound},
		"she must choose":              {call, changed(func(r *aetherv1.TaskOperation) { r.Events[0].Data = []byte("maybe") }), wireerr.InvalidArgument},
		"she learns that she is late":  {forBob, replyToQuestion(ann, 3, earlier), wireerr.StaleQuestion},
		"but not of others' questions": {call, replyToQuestion(ann, 3, open), wireerr.NotFound},
	})
	f.removeFromWorkspace(theCaller.Identity)
	f.refuses(call, replyToQuestion(ann, 5, open), wireerr.PermissionDenied)
}

// After a conflict, the writer applies the same operation to a newer revision.
func TestReplyRecordsOnlyWhatItsLastQuestionHasAccepted(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	hers := ownedByUser("ann")
	reply := replyFrom(actorOf("us::ann::tab"), "yes")
	f.step(f.askedCall(&aetherv1.Question{Choices: []string{"yes"}, Approvers: []string{"ann"}}, hers), reply)
	if reply.Approver != "ann" || reply.Selection.Choice != "yes" || !reply.Answered.Restricted() {
		t.Errorf("after an approval: %+v", reply)
	}
	f.step(f.askedCall(nil, hers), reply)
	if reply.Approver != "" || reply.Selection != nil || reply.Answered != nil {
		t.Errorf("after a plain question: %+v", reply)
	}
	f.step(f.askedCall(&aetherv1.Question{Choices: []string{"yes"}}, hers), reply)
	if reply.Approver != "" || reply.Selection.Choice != "yes" {
		t.Errorf("after a choice: %+v", reply)
	}
}

func TestPassedReplyResumesOnlyTheCallThatHasAskedThatQuestion(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	passed := machine.PassedReply{Reply: replyFrom(actorOf("us::ann::tab"), "yes"), Question: 5, Open: 5}
	late := machine.PassedReply{Reply: passed.Reply, Question: 5, Open: 8}
	between := f.waitingFor(callInTurn(replayable), &aetherv1.WaitSpec{Reason: forInput, ChildId: "child", ChildQuestion: 1})
	f.checkSteps(stepCases{
		"a plain question":      {f.askedCall(nil), passed, store.TaskQueued},
		"her approval":          {f.askedCall(&aetherv1.Question{Approvers: []string{"ann"}}), passed, store.TaskQueued},
		"another's approval":    {f.askedCall(&aetherv1.Question{Approvers: []string{"bob"}}), passed, wireerr.PermissionDenied},
		"a later question":      {f.askedCall(nil), late, machine.ErrUnchanged},
		"a call in between":     {between, passed, machine.ErrUnchanged},
		"a call that has ended": {newCall(inState(store.TaskCancelled)), passed, machine.ErrInvalidTransition},
	})
}

func TestParentResumesWhenItsChildsQuestionIsClosed(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	reply := replyFrom(theCaller, "yes", func(r *aetherv1.TaskOperation) { r.OperationId = "reply" })
	closed := machine.ChildQuestionClosed{Operation: reply.Digest()}
	parent := f.after(f.waitingFor(callInTurn(replayable), &aetherv1.WaitSpec{Reason: forInput, ChildId: "child", ChildQuestion: 1}), closed)
	if parent.State != store.TaskQueued {
		t.Errorf("the parent is %s", parent.State)
	}
	f.checkSteps(stepCases{
		"the retry of the reply": {parent, reply, machine.ErrUnchanged},
		"a second check":         {parent, closed, machine.ErrUnchanged},
		"its own question":       {f.askedCall(nil), closed, machine.ErrUnchanged},
	})
}

func TestChildsQuestionIsKnownByItsIDAndItsToken(t *testing.T) {
	t.Parallel()
	event := &store.TaskEvent{Seq: 5, Detail: store.EventDetail{Wait: `{"token":"token"}`}}
	for question, want := range map[store.ChildQuestion]bool{
		{Question: 5, Token: "token"}: true,
		{Question: 5}:                 true,
		{Question: 5, Token: "lost"}:  false,
		{Question: 4, Token: "token"}: false,
	} {
		if got := question.Is(event); got != want {
			t.Errorf("%+v: got %t", question, got)
		}
	}
}
