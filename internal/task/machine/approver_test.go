package machine_test

import (
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func TestApproverIsAUserOrAnEndUserOfAService(t *testing.T) {
	t.Parallel()
	longest := "sv::web#" + textOfSize(machine.MaxText)
	for name, want := range map[string]struct{ valid, endUser bool }{
		"maria":            {valid: true},
		"sv::web#maria":    {true, true},
		"sv::web::1#a b#c": {true, true},
		longest:            {true, true},
		longest + "x":      {},
		"":                 {},
		"us::maria":        {},
		"sv::web":          {},
		"sv::web#":         {},
		"sv::web#a\x00":    {},
		"sv::a b#maria":    {},
		"br::web::1#maria": {},
	} {
		if invalid := machine.CheckApprover(name); (invalid == nil) != want.valid || machine.IsEndUser(name) != want.endUser {
			t.Errorf("%q: %v, and end user is %t", name, invalid, machine.IsEndUser(name))
		}
	}
}

func TestOnlyUsersAndEndUsersArePersons(t *testing.T) {
	t.Parallel()
	for want, actor := range map[string]machine.Actor{"ann": actorOf("us::ann::tab"), "sv::web#ann": endUserOfWeb("ann"), "": actorOf("sv::web::1")} {
		if got := actor.Person(); got != want {
			t.Errorf("%s is %q, want %q", actor.Identity, got, want)
		}
	}
}

func TestApproversAndHandlersLearnWhoHasCalled(t *testing.T) {
	t.Parallel()
	const creator = "ag::w::boss::1"
	for _, c := range []struct {
		call         store.Task
		caller, root string
	}{
		{store.Task{RootCaller: "us::ann::", ConversationOwner: "us::ann::"}, "ann", "ann"},
		{store.Task{RootCaller: "sv::web#ann b", ConversationOwner: "sv::web#ann b"}, "sv::web#ann b", "sv::web#ann b"},
		{store.Task{RootCaller: creator, ConversationOwner: creator + " us::bob::"}, "bob", creator},
		{store.Task{Owner: "tb::w::boss"}, creator, "tb::w::boss"},
		{store.Task{}, creator, creator},
	} {
		c.call.Creator = creator
		if caller, root := machine.CallerOf(&c.call), machine.RootCallerOf(&c.call); caller != c.caller || root != c.root {
			t.Errorf("got the caller %q and the root caller %q, want %q and %q", caller, root, c.caller, c.root)
		}
	}
}

func TestWorkerAsksOnlyApproversToWhomItMaySend(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.enforce("deny ag::w::shop::* send uw::bob::w", "deny ag::w::shop::* send us::cy::*", "allow ag::w::shop::* send us::bob::*", "deny ag::w::shop::* send sv::crm::*")
	ask := func(approver string) *machine.Operation {
		return f.waitRequest(&aetherv1.WaitSpec{Reason: forInput, Question: &aetherv1.Question{Approvers: []string{"ann", approver}}})
	}
	passUp := f.waitRequest(&aetherv1.WaitSpec{Reason: forInput, ChildId: "child", ChildQuestion: 1})
	passUp.Wait.Question = &store.Question{Approvers: []string{"bob"}}
	resumable := f.waitRequest(&aetherv1.WaitSpec{Reason: forInput, Key: "k", Question: &aetherv1.Question{Approvers: []string{"bob"}}})
	f.checkSteps(stepCases{
		"a user":                       {callInTurn(), ask("dan"), store.TaskWaitingInput},
		"denied in the workspace":      {callInTurn(), ask("bob"), wireerr.PermissionDenied},
		"denied in all windows":        {callInTurn(), ask("cy"), wireerr.PermissionDenied},
		"by a resumable handler":       {callInTurn(replayable), resumable, wireerr.PermissionDenied},
		"an end user":                  {callInTurn(), ask("sv::web#bob"), store.TaskWaitingInput},
		"one of a denied service":      {callInTurn(), ask("sv::crm#bob"), wireerr.PermissionDenied},
		"one whom its child has asked": {callInTurn(replayable), passUp, store.TaskWaitingInput},
	})
	f.removeFromWorkspace()
	if err := f.MayReassign(callInTurn(), ask("dan").Wait, "dan", "no id"); clientCode(err) != wireerr.InvalidArgument {
		t.Errorf("a successor without a valid id: %v", err)
	}
}

func TestApproverMustBeAskedAndStillAllowed(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.enforce("deny us::cy::* task:manage tb::w::shop")
	f.removeFromWorkspace("us::dan::tab")
	ann, bob := actorOf("us::ann::tab"), actorOf("us::bob::tab")
	approval := &store.Question{Approvers: []string{"ann", "cy", "dan", "sv::web#eve"}}
	bobs := newCall(ownedByUser("bob"))
	detached := changedCopy(bobs, linkedBelow(store.LinkDetached, "root"))
	for name, c := range map[string]struct {
		actor    machine.Actor
		call     *store.Task
		question *store.Question
		want     bool
	}{
		"a named user":                      {ann, bobs, approval, true},
		"a named end user":                  {endUserOfWeb("eve"), bobs, approval, true},
		"an end user with a user's name":    {endUserOfWeb("ann"), bobs, approval, false},
		"a user whom a rule denies":         {actorOf("us::cy::tab"), bobs, approval, false},
		"a user who was removed":            {actorOf("us::dan::tab"), bobs, approval, false},
		"a call in another workspace":       {ann, changedCopy(bobs, func(call *store.Task) { call.Workspace = "other" }), approval, false},
		"the root caller of a detached one": {bob, detached, nil, true},
		"unless that names approvers":       {bob, detached, approval, false},
		"another user":                      {ann, detached, nil, false},
		"the root caller of another child":  {bob, changedCopy(bobs, linkedBelow(store.LinkChild, "root")), nil, false},
	} {
		if got := f.Approves(c.actor, c.call, c.question); got != c.want {
			t.Errorf("%s: got %t", name, got)
		}
	}
}
