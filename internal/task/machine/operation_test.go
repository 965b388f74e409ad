package machine_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func TestRequestsThatEndATask(t *testing.T) {
	t.Parallel()
	running, why := newTask(runningOnWorker), givingReason("why")
	shownToAnn := newTask(runningOnWorker, withSpec(store.Spec{Viewer: "ann"}))
	ann := actorOf("us::ann::laptop")
	checkSteps(t, []stepCase{
		{"its worker completes it", running, operationBy(theWorker, doComplete, why), resultsIn(endsIn(store.TaskCompleted)).because("why")},
		{"its creator cancels it", running, operationBy(theCaller, doCancel, why), resultsIn(endsIn(store.TaskCancelled)).because("why")},
		{"so does its viewer", shownToAnn, operationBy(ann, doCancel), resultsIn(endsIn(store.TaskCancelled))},
		{"who cannot complete it", shownToAnn, operationBy(ann, doComplete), isRefused(wireerr.PermissionDenied)},
		{"a bystander cannot see it", running, operationBy(theBystander, doCancel), isRefused(wireerr.NotFound)},
		{"it ends only once", newTask(endedOnWorker(store.TaskCancelled)), operationBy(theCaller, doComplete), isInvalid},
		{"an unknown operation does nothing", running, operationBy(theCaller, 99), isRefused(wireerr.PermissionDenied)},
	})
}

func TestAFailureCostsAnAttempt(t *testing.T) {
	t.Parallel()
	running := newCall(runningOnWorker)
	retryAfter := func(d time.Duration) *machine.Operation {
		return operationBy(theWorker, doFail, func(r *aetherv1.TaskOperation) { r.RetryAfterMs = d.Milliseconds() })
	}
	checkSteps(t, []stepCase{
		{"the next one follows a backoff", running, operationBy(theWorker, doFail), resultsIn(retriesAfterBackoff).because("it failed")},
		{"the worker may choose the delay", running, retryAfter(time.Minute), resultsIn(beginsNextAttempt, dueAfter(time.Minute))},
		{"of at most an hour", running, retryAfter(2 * time.Hour), resultsIn(beginsNextAttempt, dueAfter(time.Hour))},
		{"the last attempt fails the call", newCall(runningOnWorker, atAttempt(3)), retryAfter(time.Minute), resultsIn(endsIn(store.TaskFailed))},
		{"so does a final failure", running, operationBy(theWorker, doFail, markedFinal, givingReason("why")), resultsIn(endsIn(store.TaskFailed)).because("why")},
		{"an ended call has no attempt to fail", newCall(endedOnWorker(store.TaskCancelled)), retryAfter(time.Minute), isInvalid},
		{"the next attempt is not held", newCall(runningOnWorker, heldOnce), operationBy(theWorker, doFail), resultsIn(retriesAfterBackoff, avoiding(""))},
	})
}

func TestAWorkerThatNoLongerRunsAResumableCallCostsItNoAttempt(t *testing.T) {
	t.Parallel()
	running, notRunning := newCall(runningOnWorker, begunResumable), givingReason("its worker no longer runs it")
	checkSteps(t, []stepCase{
		{"the call continues", running, operationBy(theWorker, doFail, notRunning), resultsIn(returnsToQueue, workersLost(1))},
		{"not after a final failure", running, operationBy(theWorker, doFail, notRunning, markedFinal), resultsIn(endsIn(store.TaskFailed))},
		{"not after another failure", running, operationBy(theWorker, doFail), resultsIn(retriesAfterBackoff)},
		{"not on the word of its caller", running, operationBy(theCaller, doFail, notRunning), resultsIn(retriesAfterBackoff)},
	})
}

func TestAWorkerIsStoppedWhenAnotherEndsItsAttempt(t *testing.T) {
	t.Parallel()
	const ended, stops = machine.Ended | machine.NotifyCreator, machine.StopWorker
	running := newTask(runningOnWorker)
	launchedByCreator := newTask(launchingWorker, runningOnWorker, inSessionOf(theCaller))
	checkSteps(t, []stepCase{
		{"a completion", running, operationBy(theCaller, doComplete), isAccepted.causing(ended | stops)},
		{"a final failure", running, operationBy(theCaller, doFail, markedFinal), isAccepted.causing(ended | stops)},
		{"a failed attempt", running, operationBy(theCaller, doFail), isAccepted.causing(machine.NotifyCreator | stops)},
		{"not its own completion", running, operationBy(theWorker, doComplete), isAccepted.causing(ended)},
		{"not that of the holder", launchedByCreator, operationBy(theCaller, doComplete), isAccepted.causing(ended | machine.ServeTarget)},
		{"nor its own while another is the holder", launchedByCreator, operationBy(theWorker, doComplete), isAccepted.causing(ended | machine.ServeTarget)},
		{"not a resumption", newTask(suspendedOnWorker(store.Wait{})), operationBy(theCaller, doResume), isAccepted.causing(machine.NotifyCreator)},
		{"a queued task has no worker", newTask(), operationBy(theCaller, doFail, markedFinal), isAccepted.causing(ended)},
	})
}

func TestAPauseKeepsTheStateToResume(t *testing.T) {
	t.Parallel()
	pause := operationBy(theCaller, doPause, givingReason("why"))
	pausedFrom := func(state store.TaskState) stepResult {
		return resultsIn(movesTo(store.TaskWaitingInput), func(task *store.Task) { task.ResumeTo, task.PausedAt = state, stepTime }).because("why")
	}
	checkSteps(t, []stepCase{
		{"a queued call", newCall(), pause, pausedFrom(store.TaskQueued)},
		{"an assigned task", newTask(assignedToWorker), pause, pausedFrom(store.TaskAssigned)},
		{"a running launch", newTask(launchingWorker, runningOnWorker), pause, pausedFrom(store.TaskRunning)},
		{"not a launch in progress", newTask(launchingWorker, atOrchestrator(store.TaskAssigned)), pause, isInvalid},
		{"not a call with a worker", newCall(runningOnWorker), pause, isRefused(wireerr.InvalidArgument)},
		{"not an ended call", newCall(endedOnWorker(store.TaskFailed)), pause, isInvalid},
	})
}

func TestAWaitSuspendsATask(t *testing.T) {
	t.Parallel()
	forInput := store.Wait{Reason: int32(aetherv1.WaitReason_WAIT_REASON_INPUT)}
	forOther := store.Wait{Reason: int32(aetherv1.WaitReason_WAIT_REASON_DEPENDENCY), DependsOn: []string{"other"}}
	forChild := forInput
	forChild.Child = &store.ChildQuestion{ID: "child", Question: 1}
	childAsks, overtaken := waitRequest(theWorker, forChild, namingTurn(1)), waitRequest(theWorker, forChild, namingTurn(1))
	childAsks.Text, overtaken.Overtaken = "Which size?", true
	resumesIn := func(state store.TaskState) taskOption { return func(task *store.Task) { task.ResumeTo = state } }
	callWaits := allOptions(returnsToQueue, inState(store.TaskWaitingDependency), havingWait(forOther), resumesIn(store.TaskQueued), dueAfter(time.Minute))
	resumable := newCall(runningOnWorker, begunResumable)
	checkSteps(t, []stepCase{
		{
			"a task keeps its worker", newTask(assignedToWorker), waitRequest(theWorker, forInput, givingReason("why")),
			resultsIn(movesTo(store.TaskRunning), inState(store.TaskWaitingInput), havingWait(forInput), resumesIn(store.TaskRunning)).because("why"),
		},
		{"a resumable call leaves its worker", resumable, waitRequest(theWorker, forOther), resultsIn(callWaits)},
		{"a plain call stays plain", newCall(runningOnWorker), waitRequest(theWorker, forOther), resultsIn(callWaits, func(task *store.Task) { task.Replay.Plain = true })},
		{"a wait ends a hold", newCall(runningOnWorker, begunResumable, heldOnce), waitRequest(theWorker, forOther), resultsIn(callWaits, avoiding(""))},
		{"a parent asks in its child's words", resumable, childAsks, isAccepted.because("Which size?")},
		{"it runs again if that question is closed", resumable, overtaken, resultsIn(returnsToQueue)},
		{"a resumable call's question needs a key", resumable, waitRequest(theWorker, forInput), isRefused(wireerr.InvalidArgument)},
	})
}

func TestAWaitWithAReportHoldsTheCall(t *testing.T) {
	t.Parallel()
	sleep := store.Wait{Reason: int32(aetherv1.WaitReason_WAIT_REASON_HIBERNATION), Key: store.HeldKey, Ordered: true}
	hold := waitRequest(theWorker, sleep, namingTurn(1), func(r *aetherv1.TaskOperation) {
		r.WaitSpec = &aetherv1.WaitSpec{Hold: &aetherv1.HoldReport{Version: 1}}
	})
	hold.Version = 2
	f := newFixture(t)
	if call := f.after(newCall(runningOnWorker, begunResumable), hold); !call.Held() || call.Replay.Version != 2 {
		t.Errorf("the call is held: %t, and has the version %d", call.Held(), call.Replay.Version)
	}
	triedAgain := newCall(runningOnWorker, begunResumable, heldOnce, statusIsStored)
	if call := f.after(triedAgain, hold); call.Status() != call.StoredStatus {
		t.Errorf("a further hold adds the status event %q", call.Status())
	}
}

func TestApproversAndWorkersResumeACallWithoutARole(t *testing.T) {
	t.Parallel()
	asking := func(question *store.Question) *store.Task {
		return newCall(inState(store.TaskWaitingInput), atAttempt(2), havingWait(store.Wait{Question: question}))
	}
	approval := operationBy(actorOf("us::ann::laptop"), doResume, carryingEvent, func(r *aetherv1.TaskOperation) { r.Question = 7 })
	approval.Questions.Open = 7
	checkSteps(t, []stepCase{
		{"an approver replies", asking(&store.Question{Approvers: []string{"ann"}}), approval, resultsIn(returnsToQueue)},
		{"another user cannot", asking(&store.Question{Approvers: []string{"bob"}}), approval, isRefused(wireerr.NotFound)},
		{"a worker withdraws its question", asking(nil), operationBy(theWorker, doResume), resultsIn(returnsToQueue)},
	})
}

func TestARetryBeginsANewAttemptOfAnEndedTask(t *testing.T) {
	t.Parallel()
	failed, retry := endedOnWorker(store.TaskFailed), operationBy(theCaller, doRetry, givingReason("why"))
	granted, byA2A := grantedBySubject("user", "ann"), ofType(machine.TypeA2A)
	aMinute := withSpec(store.Spec{DeadlineMS: 60_000})
	orphan := func(task *store.Task) {
		task.Link, task.Parent = store.LinkChild, store.TaskParent{Worker: theCaller.Identity, Ended: true}
	}
	justCancelled := allOptions(endedOnWorker(store.TaskCancelled), begunResumable, func(task *store.Task) {
		task.EndedAt, task.Replay.Journal = stepTime, true
	})
	checkSteps(t, []stepCase{
		{"it forgets who has missed it", newTask(failed, avoiding(thePeer.Identity)), retry, resultsIn(beginsNextAttempt, avoiding("")).because("why")},
		{"it may exceed the limit", newTask(failed, atAttempt(3)), retry, resultsIn(beginsNextAttempt, allowedAttempts(4))},
		{
			"a call gets its time again", newCall(failed, aMinute), retry,
			resultsIn(beginsNextAttempt, func(task *store.Task) { task.DeadlineAt = stepTime.Add(time.Minute) }),
		},
		{
			"it waits for a step that may still run", newCall(justCancelled), retry,
			resultsIn(beginsNextAttempt, allowedAttempts(4), lastWorkerWas(theWorker), dueAfter(machine.LingerNotice)),
		},
		{"not an open call", newCall(runningOnWorker, granted, byA2A), retry, isInvalid},
		{"not after its grant has ended", newTask(failed, granted), retry, isRefused(wireerr.GrantInvalid)},
		{"not a call that came by A2A", newCall(failed, byA2A), retry, stepResult{err: machine.ErrFinal}},
		{"that type means nothing for a task", newTask(failed, byA2A), retry, resultsIn(beginsNextAttempt)},
		{"not a child whose parent has ended", newCall(failed, orphan), retry, isRefused(wireerr.InvalidArgument)},
	})
	if refusal := newFixture(t).refuses(newCall(failed, orphan, byA2A), retry, wireerr.InvalidArgument); !strings.Contains(refusal.Message, "retry its parent") {
		t.Errorf("a child that would lapse gets a successor: %v", refusal)
	}
}

func TestAWorkerRejectsACall(t *testing.T) {
	t.Parallel()
	inTurn, rejected := operationBy(theWorker, doReject, namingTurn(1)), resultsIn(endsIn(store.TaskRejected))
	final := operationBy(theWorker, doReject, namingTurn(1), markedFinal)
	checkSteps(t, []stepCase{
		{"it returns an unclaimed call at no cost", newCall(assignedToWorker), inTurn, resultsIn(returnsToQueue)},
		{"also with the mark final", newCall(assignedToWorker), final, resultsIn(returnsToQueue)},
		{"also a resumable one", newCall(assignedToWorker, begunResumable), inTurn, resultsIn(returnsToQueue)},
		{"it returns a running call that can be replayed", newCall(runningOnWorker, begunResumable), inTurn, resultsIn(returnsToQueue)},
		{"only if it names the turn", newCall(runningOnWorker, begunResumable), operationBy(theWorker, doReject), isInvalid},
		{"but no plain one", newCall(runningOnWorker), inTurn, isInvalid},
		{"it ends a running call", newCall(runningOnWorker), final, rejected},
		{"without a turn it rejects a call like a task", newCall(targetingWorker, assignedToWorker), operationBy(theWorker, doReject), rejected},
	})
}

func TestARejectedTaskGoesToAnotherIfThereIsOne(t *testing.T) {
	t.Parallel()
	reject, rejected := operationBy(theWorker, doReject, givingReason("why")), resultsIn(endsIn(store.TaskRejected))
	launch := newTask(launchingWorker, atOrchestrator(store.TaskAssigned))
	passedOn := resultsIn(returnsToQueue, avoiding(theWorker.Identity))
	relaunched := resultsIn(retriesAfterBackoff, avoiding(theOrchestrator.Identity))
	checkSteps(t, []stepCase{
		{"another worker of its pool", newTask(assignedToWorker), reject, passedOn.because("why")},
		{"whether or not it names the turn", newTask(assignedToWorker), operationBy(theWorker, doReject, namingTurn(1)), passedOn},
		{"another orchestrator", launch, operationBy(theOrchestrator, doReject), relaunched.because("the orchestrator declined to launch it")},
		{"a targeted task ends", newTask(targetingWorker, assignedToWorker), reject, rejected.because("why")},
		{"so does a launch that its target rejects", launch, reject, rejected},
		{"a manager ends a pool's task", newTask(assignedToWorker), operationBy(theBystander, doReject), rejected},
		{"and a launch", launch, operationBy(theBystander, doReject), rejected},
		{"a running task cannot be rejected", newTask(runningOnWorker), operationBy(theWorker, doReject, markedFinal), isInvalid},
	}, underRule(acl.Allow, theBystander, acl.ActionTaskManage, ""))
}

func TestRejectionsDoNotEndAHold(t *testing.T) {
	t.Parallel()
	manyMarks := func(call *store.Task) {
		call.Holds = &store.Holds{Count: 9, Marks: slices.Repeat([]string{"mark"}, 100)}
	}
	call := newFixture(t).after(newCall(assignedToWorker, manyMarks), operationBy(theWorker, doReject))
	if !call.Held() || call.Holds.Marks[len(call.Holds.Marks)-1] != theWorker.Identity {
		t.Errorf("the call has %v; want a held call that avoids the worker", call.Holds)
	}
}

func TestCommandsOfAnOperator(t *testing.T) {
	t.Parallel()
	failed, resume := endedOnWorker(store.TaskFailed), machine.Command{Event: machine.Resume}
	exclusive := func(task *store.Task) { task.Exclusive = true }
	waitingFor := func(wait store.Wait) *store.Task { return newCall(inState(store.TaskWaitingInput), havingWait(wait)) }
	journaled, restricted := waitingFor(store.Wait{Key: "size"}), waitingFor(store.Wait{Question: &store.Question{Approvers: []string{"ann"}}})
	checkSteps(t, []stepCase{
		{"a retry", newCall(failed), machine.Command{Event: machine.Retry, Reason: "why"}, resultsIn(beginsNextAttempt).because("why")},
		{"it can make the call exclusive", newCall(failed), machine.Command{Event: machine.Retry, Exclusive: true}, resultsIn(beginsNextAttempt, exclusive)},
		{"an exclusive call stays so", newCall(failed, exclusive), machine.Command{Event: machine.Retry}, resultsIn(beginsNextAttempt)},
		{"it has the limits of a client's retry", newCall(failed, grantedBySubject("user", "ann")), machine.Command{Event: machine.Retry}, isRefused(wireerr.GrantInvalid)},
		{"a resumption", waitingFor(store.Wait{}), resume, resultsIn(returnsToQueue)},
		{"not of a journal's wait", journaled, resume, isRefused(wireerr.InvalidArgument)},
		{"not of a question for approvers", restricted, resume, isRefused(wireerr.InvalidArgument)},
		{"which can be cancelled", restricted, machine.Command{Event: machine.Cancel}, resultsIn(endsIn(store.TaskCancelled))},
	})
}
