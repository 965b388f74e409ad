package machine_test

import (
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

func hidingErrors(m *machine.Machine) { m.HideErrors = true }

func TestAHandlersErrorIsHiddenFromPeople(t *testing.T) {
	t.Parallel()
	fail := operationBy(theWorker, doFail, givingReason("secret"), func(r *aetherv1.TaskOperation) { r.Failure = &aetherv1.HandlerFailure{} })
	last := operationBy(theWorker, doFail, givingReason("secret"), func(r *aetherv1.TaskOperation) { r.Failure, r.Final = &aetherv1.HandlerFailure{}, true })
	hidden, shown := isAccepted.because(machine.HiddenReason("task")), isAccepted.because("secret")
	belowUser := func(task *store.Task) { task.RootCaller = "us::ann::" }
	checkSteps(t, []stepCase{
		{"a user's call", newCall(runningOnWorker, ownedBy("us::ann::")), fail, hidden},
		{"an end user's call", newCall(runningOnWorker, ownedBy("sv::web#maria")), fail, hidden},
		{"a call below a user's", newCall(runningOnWorker, belowUser), fail, hidden},
		{"a call under a user's grant", newCall(runningOnWorker, grantedBySubject("user", "ann")), fail, hidden},
		{"a user's task", newTask(runningOnWorker, createdBy("us::ann::laptop")), fail, isAccepted.because(machine.HiddenTaskReason("task"))},
		{"a task with a viewer", newTask(runningOnWorker, withSpec(store.Spec{Viewer: "ann"})), fail, isAccepted.because(machine.HiddenTaskReason("task"))},
		{"an unreadable task", newTask(runningOnWorker, withSpec(store.DecodeSpec("{"))), last, isAccepted.because(machine.HiddenTaskReason("task"))},
		{"not from an agent", newCall(runningOnWorker, grantedBySubject("agent", theCaller.Identity)), fail, shown},
	}, hidingErrors)
	checkSteps(t, []stepCase{{"not without the setting", newCall(runningOnWorker, ownedBy("us::ann::")), fail, shown}})
}

func TestWhichErrorsAreKeptForOperatorsAndWhichAreShown(t *testing.T) {
	t.Parallel()
	ann := createdBy("us::ann::laptop")
	unexpected, chosen := &aetherv1.HandlerFailure{}, &aetherv1.HandlerFailure{Chosen: true}
	for _, c := range []struct {
		name        string
		task        *store.Task
		failure     *aetherv1.HandlerFailure
		final       bool
		shown, kept bool
	}{
		{name: "an unexpected error", task: newCall(ann), failure: unexpected, kept: true},
		{name: "also a final one", task: newCall(ann), failure: unexpected, final: true, kept: true},
		{name: "a text that the handler has chosen", task: newCall(ann), failure: chosen, shown: true},
		{name: "one with a traceback", task: newCall(ann), failure: &aetherv1.HandlerFailure{Chosen: true, Traceback: "line 7"}, shown: true, kept: true},
		{name: "a stock client's error", task: newCall(ann), kept: true},
		{name: "a stock client's drop", task: newCall(ann), final: true, shown: true},
		{name: "a stock client's failure of a task", task: newTask(ann), shown: true},
		{name: "an unexpected error in an agent's task", task: newTask(), failure: unexpected, shown: true, kept: true},
		{name: "one in an agent's call", task: newCall(), failure: unexpected, shown: true},
	} {
		runningOnWorker(c.task)
		fail := operationBy(theWorker, doFail, givingReason("cause"), func(r *aetherv1.TaskOperation) { r.Failure, r.Final = c.failure, c.final })
		change := fixtureAtStepTime(t, hidingErrors).step(c.task, fail)
		if shown := change.Task.Reason == "cause"; shown != c.shown {
			t.Errorf("%s: the reason is %q", c.name, change.Task.Reason)
		}
		want := store.CallFailure{Attempt: 1, AtMS: stepTime.UnixMilli(), Cause: "cause", Traceback: c.failure.GetTraceback()}
		if got := change.Failure; (got != nil) != c.kept || c.kept && *got != want {
			t.Errorf("%s: operators get %+v", c.name, got)
		}
	}
}
