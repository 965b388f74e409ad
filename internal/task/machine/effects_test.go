package machine_test

import (
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

func commandTo(event machine.Event) machine.Command { return machine.Command{Event: event} }

func TestATaskIsDispatchedWhenItBecomesReady(t *testing.T) {
	t.Parallel()
	dispatched := isAccepted.causing(machine.Dispatch)
	checkSteps(t, []stepCase{
		{"it returns to the queue", newCall(assignedToWorker), commandTo(machine.Requeue), dispatched},
		{"it begins another attempt there", newCall(), commandTo(machine.NextAttempt), dispatched},
		{"its backoff ends", newCall(dueAfter(0)), machine.Deadline{Rev: 1}, dispatched},
		{"not when its backoff begins", newCall(runningOnWorker), operationBy(theWorker, doFail), isAccepted.causing(0)},
		{"not when it leaves the queue", newCall(), machine.AssignWorker{To: theWorker.Holder}, isAccepted.causing(0)},
	})
}

func TestWhichStatesHaveANoticeForTheCreator(t *testing.T) {
	t.Parallel()
	for _, state := range machine.States() {
		want := state == store.TaskQueued || state == store.TaskRunning || state.Over()
		if got := machine.Notifiable(newTask(inState(state))); got != want {
			t.Errorf("a task that is %s has a notice: %t", state, got)
		}
	}
	for name, task := range map[string]*store.Task{"a call": newCall(), "a replica": newTask(launchersReplica), "a task without a creator": newTask(createdBy(""))} {
		if machine.Notifiable(task) {
			t.Errorf("%s has a notice", name)
		}
	}
}

func TestAWorkerIsStoppedByACancellationOrAPause(t *testing.T) {
	t.Parallel()
	const ended, stops = machine.Ended | machine.NotifyCreator, machine.StopWorker
	cancel, pause := commandTo(machine.Cancel), commandTo(machine.Pause)
	paused := allOptions(suspendedOnWorker(store.Wait{}), func(task *store.Task) { task.PausedAt = epoch })
	checkSteps(t, []stepCase{
		{"a cancellation", newTask(assignedToWorker), cancel, isAccepted.causing(ended | stops)},
		{"a pause", newTask(runningOnWorker), pause, isAccepted.causing(stops)},
		{"only at its beginning", newTask(paused), machine.SessionEnded{Session: theWorker.Session}, isAccepted.causing(0)},
		{"a launched worker", newTask(launchingWorker, runningOnWorker), cancel, isAccepted.causing(ended | stops | machine.ServeTarget)},
		{"not before it has connected", newTask(launchingWorker, atOrchestrator(store.TaskStarting)), cancel, isAccepted.causing(ended | machine.ServeTarget)},
		{"a queued task has none", newTask(), cancel, isAccepted.causing(ended)},
		{"the creator gets only its notice", newTask(runningOnWorker, createdBy(theWorker.Identity)), cancel, isAccepted.causing(ended)},
		{"the worker of a call learns it from its slot", newCall(runningOnWorker), cancel, isAccepted.causing(machine.Ended)},
	})
}

func TestDependentsWakeWhenACallsQuestionOpensOrClosesOrItIsParked(t *testing.T) {
	t.Parallel()
	const wakes = machine.WakeDependents
	asking, touch := newCall(inState(store.TaskWaitingInput)), machine.Reassigned{}
	sleep := store.Wait{Reason: int32(aetherv1.WaitReason_WAIT_REASON_HIBERNATION), WakeMS: stepTime.Add(time.Hour).UnixMilli()}
	checkSteps(t, []stepCase{
		{"a question opens", newCall(runningOnWorker), commandTo(machine.AwaitInput), isAccepted.causing(wakes)},
		{"it closes", asking, commandTo(machine.Resume), isAccepted.causing(wakes | machine.Dispatch)},
		{"not while it stays open", asking, touch, isAccepted.causing(0)},
		{"an end has its own effect", asking, commandTo(machine.Cancel), isAccepted.causing(machine.Ended)},
		{"not the question of a task", newTask(runningOnWorker), commandTo(machine.AwaitInput), isAccepted.causing(0)},
		{"a long sleep begins", newCall(runningOnWorker), waitRequest(theWorker, sleep), isAccepted.causing(wakes)},
		{"not while it lasts", newCall(inState(store.TaskHibernated), havingWait(sleep)), touch, isAccepted.causing(0)},
	})
}

func TestWhatFollowsTheEndOfALaunch(t *testing.T) {
	t.Parallel()
	const ended, notified = machine.Ended, machine.Ended | machine.NotifyCreator
	const reported, backlog, failsQueued, serves = machine.LaunchFailed, machine.CheckBacklog, machine.FailQueued, machine.ServeTarget
	fail, complete, starting := commandTo(machine.Fail), commandTo(machine.Complete), atOrchestrator(store.TaskStarting)
	checkSteps(t, []stepCase{
		{"a task that could not launch its worker", newTask(launchingWorker, starting), fail, isAccepted.causing(notified | reported | backlog | serves)},
		{"one that its launched worker has failed", newTask(launchingWorker, runningOnWorker), fail, isAccepted.causing(notified | backlog | serves)},
		{"a failed launch without work", newTask(onlyLaunching, runningOnWorker), fail, isAccepted.causing(notified | reported | backlog | failsQueued)},
		{"a completed one", newTask(onlyLaunching, runningOnWorker), complete, isAccepted.causing(notified | serves)},
		{"a failed replica", newTask(launchersReplica, runningOnWorker), fail, isAccepted.causing(ended | reported | backlog)},
		{"a completed replica", newTask(launchersReplica, runningOnWorker), complete, isAccepted.causing(ended)},
		{"a hosted agent", newTask(hostedReplica, runningOnWorker), complete, isAccepted.causing(ended | backlog)},
		{"a task that is no launch", newTask(targetingWorker), fail, isAccepted.causing(notified)},
		{"a later change of an ended launch", newTask(launchersReplica, inState(store.TaskFailed)), machine.ReplicaExited{Failure: "why"}, isAccepted.causing(0)},
	})
}

func TestTheEndOfACallLetsItsConversationContinue(t *testing.T) {
	t.Parallel()
	call := newCall(runningOnWorker, func(task *store.Task) { task.ContextID = "chat" })
	effects := newFixture(t).step(call, commandTo(machine.Complete)).Effects()
	if !effects.Has(machine.ArrangeThread) || effects.Has(machine.Dispatch) {
		t.Errorf("the effects are %013b", effects)
	}
}
