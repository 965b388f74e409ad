package machine_test

import (
	"slices"
	"strings"
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func TestEachRolePermitsOnlyItsOperations(t *testing.T) {
	t.Parallel()
	type operations = []aetherv1.TaskOperation_OpType
	ofCreator := operations{doRetry, doResume, doFail, doCancel, doComplete, doPause}
	for role, permitted := range map[machine.Role]operations{
		machine.Creator:  ofCreator,
		machine.Subject:  ofCreator,
		machine.Assignee: {doResume, doFail, doCancel, doComplete, doPause, doWaitFor, doReject},
		machine.Manager:  {doRetry, doResume, doFail, doCancel, doComplete, doPause, doWaitFor, doReject},
		machine.Viewer:   {doCancel},
		machine.Sibling:  {doCancel},
		machine.Watcher:  {},
		0:                {},
	} {
		for number := range aetherv1.TaskOperation_OpType_name {
			op, want := aetherv1.TaskOperation_OpType(number), wireerr.PermissionDenied
			switch {
			case role == 0:
				want = wireerr.NotFound
			case slices.Contains(permitted, op):
				want = ""
			}
			if got := wireCodeOf(role.Permits(op)); got != want {
				t.Errorf("%s by the role %07b: %q, want %q", op, role, got, want)
			}
		}
	}
}

func TestADenialSaysWhoMayDoTheOperation(t *testing.T) {
	t.Parallel()
	for want, denial := range map[string]*wireerr.Error{
		"viewer may only":                  machine.Viewer.Permits(doRetry),
		"another replica":                  machine.Sibling.Permits(doRetry),
		"watchers may only":                machine.Watcher.Permits(doRetry),
		"creator or an operator may retry": machine.Assignee.Permits(doRetry),
		"worker can make it wait":          machine.Creator.Permits(doWaitFor),
		"worker or an operator":            machine.Creator.Permits(doReject),
	} {
		if !strings.Contains(denial.Message, want) {
			t.Errorf("%q lacks %q", denial.Message, want)
		}
	}
}

func TestACallerCannotCompleteACallInTheMiddleOfItsHandler(t *testing.T) {
	t.Parallel()
	afterWrite := func(by machine.Actor) *machine.Operation {
		operation := operationBy(by, doComplete)
		operation.WroteState = true
		return operation
	}
	completed, denied := resultsIn(endsIn(store.TaskCompleted)), isRefused(wireerr.PermissionDenied)
	checkSteps(t, []stepCase{
		{"a plain call without state", newCall(runningOnWorker), operationBy(theCaller, doComplete), completed},
		{"a call that has changed its state", newCall(runningOnWorker), afterWrite(theCaller), denied},
		{"a resumable call", newCall(runningOnWorker, begunResumable), operationBy(theCaller, doComplete), denied},
		{"its worker can", newCall(runningOnWorker, begunResumable), afterWrite(theWorker), completed},
		{"so can a manager", newCall(runningOnWorker, begunResumable), afterWrite(theBystander), completed},
		{"an ended call says that it has ended", newCall(endedOnWorker(store.TaskFailed), begunResumable), afterWrite(theCaller), isInvalid},
	}, bystanderManages)
}

func TestAnOperationThatMakesAWorkerRunNeedsThePermissionToSend(t *testing.T) {
	t.Parallel()
	failed, denied := endedOnWorker(store.TaskFailed), isRefused(wireerr.PermissionDenied)
	anyWait := store.Wait{Reason: int32(aetherv1.WaitReason_WAIT_REASON_INPUT)}
	checkSteps(t, []stepCase{
		{"a retry", newTask(failed), operationBy(theCaller, doRetry), denied},
		{"a retry by a creator that was the worker", newTask(failed, createdBy(theWorker.Identity)), operationBy(theWorker, doRetry), denied},
		{"a retry that needs a successor", newCall(failed, ofType(machine.TypeA2A)), operationBy(theCaller, doRetry), denied},
		{"a resumption", newTask(suspendedOnWorker(anyWait)), operationBy(theCaller, doResume), denied},
		{"a failure with attempts left", newTask(runningOnWorker), operationBy(theCaller, doFail), denied},
		{"a manager's wait", newTask(runningOnWorker), waitRequest(theBystander, anyWait), denied},
		{"a manager's return of a call", newCall(assignedToWorker), operationBy(theBystander, doReject, namingTurn(1)), denied},
		{"not a final failure", newTask(runningOnWorker), operationBy(theCaller, doFail, markedFinal), isAccepted},
		{"not a pause", newTask(runningOnWorker), operationBy(theCaller, doPause), isAccepted},
		{"not the worker's own failure", newTask(runningOnWorker), operationBy(theWorker, doFail), isAccepted},
		{"not a retry that is invalid anyway", newTask(runningOnWorker), operationBy(theCaller, doRetry), isInvalid},
	}, denyingSends(acl.ReasonWorkspace), bystanderManages)
}

func TestOnlyARuleDeniesACreatorTheTaskThatItRunsItself(t *testing.T) {
	t.Parallel()
	for name, kind := range map[string]taskOption{
		"self-assigned":         selfAssigned,
		"its own target":        func(task *store.Task) { task.Mode, task.Target = store.TaskTargeted, task.Creator },
		"with a token":          allOptions(targetingWorker, withSpec(store.Spec{TokenFor: theWorker.Identity})),
		"outliving its process": withSpec(store.Spec{Outlives: &store.Process{}}),
	} {
		task, retry := newTask(kind, inState(store.TaskFailed)), operationBy(theCaller, doRetry)
		checkSteps(t, []stepCase{{name, task, retry, isAccepted}}, denyingSends(acl.ReasonKind))
		checkSteps(t, []stepCase{{name, task, retry, isRefused(wireerr.PermissionDenied)}}, underRule(acl.Deny, theCaller, acl.ActionSend, ""))
	}
	withoutAddress := newTask(selfAssigned, createdBy(theOrchestrator.Identity), inState(store.TaskFailed))
	checkSteps(t, []stepCase{{"no rule matches a creator without an address", withoutAddress, operationBy(theOrchestrator, doRetry), isAccepted}},
		denyingSends(acl.ReasonKind), underRule(acl.Deny, theOrchestrator, acl.ActionSend, ""))
}

func TestACallRuleLeavesOnlyOpenCallsTheirOperations(t *testing.T) {
	t.Parallel()
	denied := isRefused(wireerr.PermissionDenied)
	checkSteps(t, []stepCase{
		{"an open call", newCall(runningOnWorker), operationBy(theCaller, doFail), isAccepted},
		{"an ended call", newCall(endedOnWorker(store.TaskFailed)), operationBy(theCaller, doRetry), denied},
		{"an open task", newTask(runningOnWorker), operationBy(theCaller, doFail), denied},
	}, denyingSends(acl.ReasonCallRule))
	checkSteps(t, []stepCase{{"another rule", newCall(runningOnWorker), operationBy(theCaller, doFail), denied}}, denyingSends(acl.ReasonRule))
}

func TestACreatorUnderAGrantNeedsThatGrantToSend(t *testing.T) {
	t.Parallel()
	ann, granted := actorOf("us::ann::laptop"), grantedBySubject("user", "ann")
	const noCheck = "no check"
	for _, c := range []struct {
		name  string
		task  *store.Task
		input machine.Input
		want  string
	}{
		{"the creator", newTask(runningOnWorker, granted), operationBy(theCaller, doFail), "tb::w::shop"},
		{"an operator in its name", newTask(granted, suspendedOnWorker(store.Wait{})), machine.Command{Event: machine.Resume}, "tb::w::shop"},
		{"its own task needs no address", newTask(selfAssigned, runningOnWorker, granted), operationBy(theCaller, doFail), ""},
		{"the subject acts for herself", newTask(runningOnWorker, granted), operationBy(ann, doFail), noCheck},
		{"a creator without a grant", newTask(runningOnWorker), operationBy(theCaller, doFail), noCheck},
	} {
		got := noCheck
		if to := fixtureAtStepTime(t, checkingCreators).step(c.task, c.input).GrantCheck; to != nil {
			got = to.String()
		}
		if got != c.want {
			t.Errorf("%s: the grant is checked for %q, want %q", c.name, got, c.want)
		}
	}
}

func TestAnOperatorsCommandRunsATaskInItsCreatorsName(t *testing.T) {
	t.Parallel()
	failed, retry, denied := inState(store.TaskFailed), machine.Command{Event: machine.Retry}, isRefused(wireerr.PermissionDenied)
	cases := []stepCase{
		{"a retry", newTask(failed), retry, denied},
		{"a retry that needs a successor", newCall(failed, ofType(machine.TypeA2A)), retry, denied},
		{"a launch carries no request", newTask(onlyLaunching, failed), retry, isAccepted},
		{"an end runs nothing", newTask(), machine.Command{Event: machine.Cancel}, isAccepted},
		{"nor does an invalid command", newTask(), retry, isInvalid},
	}
	checkSteps(t, cases, creatorsRemoved)
	checkSteps(t, cases, checkingCreators, denyingSends(acl.ReasonRule))
	checkSteps(t, []stepCase{{"a creator that may send", newTask(failed), retry, isAccepted}}, checkingCreators)
}

func TestTheCreatorIsCheckedWithWhatItsTaskHasKeptOfItsCredential(t *testing.T) {
	t.Parallel()
	checked := func(creator string, spec store.Spec) (sender *acl.Principal) {
		f := fixtureAtStepTime(t, checkingCreators)
		f.Decide = func(p *acl.Principal, _ address.Address) acl.Decision {
			sender = p
			return acl.Decision{Allowed: true}
		}
		f.step(newTask(createdBy(creator), withSpec(spec), inState(store.TaskFailed)), machine.Command{Event: machine.Retry})
		return sender
	}
	user := checked("us::ann::laptop", store.Spec{UserRoles: &store.UserRoles{User: "ann", Names: []string{"buyer"}}})
	if !slices.Equal(user.Roles.In("w"), []string{"buyer"}) || !user.Workspaces.Covers("w") {
		t.Errorf("the user has the roles %q and the workspaces %v", user.Roles.In("w"), user.Workspaces)
	}
	if bridge := checked("br::mail::1", store.Spec{BridgeWorkspaces: []string{"a"}}); !slices.Equal(bridge.Workspaces.Names(), []string{"a"}) {
		t.Errorf("the bridge has the workspaces %v", bridge.Workspaces)
	}
}

func TestABridgesWorkspacesAreKeptOnlyForAWorkerOutsideWorkspaces(t *testing.T) {
	t.Parallel()
	bridge, user := actorOf("br::mail::1").Principal, actorOf("us::ann::laptop").Principal
	if got := machine.BridgeWorkspaces(bridge, user.Address); !slices.Equal(got, []string{"w"}) {
		t.Errorf("a task for a user keeps %q", got)
	}
	for name, got := range map[string][]string{
		"a worker in a workspace":     machine.BridgeWorkspaces(bridge, theWorker.Principal.Address),
		"a worker without an address": machine.BridgeWorkspaces(bridge, address.Address{}),
		"a creator that is no bridge": machine.BridgeWorkspaces(user, user.Address),
		"a bridge for all workspaces": machine.BridgeWorkspaces(&acl.Principal{Kind: acl.Bridge, Workspaces: acl.All()}, user.Address),
	} {
		if len(got) > 0 {
			t.Errorf("%s: the task keeps %q", name, got)
		}
	}
}

func TestOnlyTheProcessThatRunsATurnMayWrite(t *testing.T) {
	t.Parallel()
	window, otherWindow := actorOf("us::ann::laptop"), actorOf("us::ann::phone")
	otherWindow.Instance = window.Instance
	running := newCall(runningOnWorker)
	f := newFixture(t)
	denying := fixtureAtStepTime(t, underRule(acl.Deny, theWorker, acl.ActionTaskManage, ""))
	for _, c := range []struct {
		name string
		err  error
		want wireerr.Code
	}{
		{"the worker", f.MayWrite(theWorker, running, 1), ""},
		{"after a reconnect", f.MayWrite(inNextSession(theWorker), running, 1), ""},
		{"another turn", f.MayWrite(theWorker, running, 2), wireerr.TurnEnded},
		{"another process", f.MayWrite(inNextProcess(theWorker), running, 1), wireerr.TurnEnded},
		{"another window", f.MayWrite(otherWindow, newCall(heldBy(window, store.TaskRunning)), 1), wireerr.TurnEnded},
		{"before the claim", f.MayWrite(theWorker, newCall(assignedToWorker), 1), wireerr.TurnEnded},
		{"a worker that a rule denies", denying.MayWrite(theWorker, running, 1), wireerr.TurnEnded},
		{"an earlier worker of the pool", f.MayWrite(thePeer, running, 1), wireerr.TurnEnded},
		{"the caller", f.MayWrite(theCaller, running, 1), wireerr.TurnEnded},
		{"a bystander learns nothing", f.MayWrite(theBystander, running, 1), wireerr.NotFound},
	} {
		if got := wireCodeOf(c.err); got != c.want {
			t.Errorf("%s: %v, want %q", c.name, c.err, c.want)
		}
	}
}

func TestOutputComesFromTheWorkerAndInputFromTheCaller(t *testing.T) {
	t.Parallel()
	running, waiting := newCall(runningOnWorker), newTask(suspendedOnWorker(store.Wait{}), grantedBySubject("user", "ann"))
	checkSteps(t, []stepCase{
		{"the worker's output", running, operationBy(theWorker, doComplete, namingTurn(1), carryingEvent), isAccepted},
		{"output without a turn", running, operationBy(theWorker, doComplete, carryingEvent), isRefused(wireerr.TurnEnded)},
		{"output from the caller", running, operationBy(theCaller, doComplete, namingTurn(1), carryingEvent), isRefused(wireerr.TurnEnded)},
		{"the creator's input", waiting, operationBy(theCaller, doResume, carryingEvent), isAccepted},
		{"the subject's input", waiting, operationBy(actorOf("us::ann::laptop"), doResume, carryingEvent), isAccepted},
		{"input from the worker", waiting, operationBy(theWorker, doResume, carryingEvent), isRefused(wireerr.PermissionDenied)},
		{"input from a manager", waiting, operationBy(theBystander, doResume, carryingEvent), isRefused(wireerr.PermissionDenied)},
		{"a manager resumes without input", waiting, operationBy(theBystander, doResume), isAccepted},
	}, bystanderManages)
}
