package machine_test

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// requestedByAnn gives a call whose root caller is the user ann.
func requestedByAnn(task *store.Task) { task.RootCaller = "us::ann::" }

// approvalBy returns the wait of a question whose approvers are separated by spaces.
func approvalBy(approvers string, notRootCaller bool) *store.Wait {
	return &store.Wait{Question: &store.Question{Approvers: strings.Fields(approvers)}, NotRootCaller: notRootCaller}
}

func TestSuccessorsReplaceTheApproversThatTheWorkerHasNamed(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name       string
		wait       *store.Wait
		successors machine.Successors
		want       string
	}{
		{"one of two", approvalBy("maria bob", true), machine.Successors{"maria": "gus"}, "gus bob"},
		{"by the other", approvalBy("maria bob", false), machine.Successors{"maria": "bob"}, "bob"},
		{"by the caller", approvalBy("maria bob", false), machine.Successors{"maria": "ann"}, "ann bob"},
		{"not if she may not approve", approvalBy("maria bob", true), machine.Successors{"maria": "ann"}, "bob"},
		{"a question always keeps an approver", approvalBy("maria", true), machine.Successors{"maria": "ann"}, "maria"},
	} {
		c.successors.Apply(newCall(requestedByAnn), c.wait)
		if got := strings.Join(c.wait.Question.Approvers, " "); got != c.want {
			t.Errorf("%s: the approvers are %q, want %q", c.name, got, c.want)
		}
	}
	wait := approvalBy("maria", false)
	if (machine.Successors{}).Apply(newCall(), wait); wait.Named != nil {
		t.Errorf("without successors, the wait stores %q again", wait.Named)
	}
	machine.Successors{"maria": "gus"}.Apply(newCall(), wait)
	machine.Successors{"maria": "bob"}.Apply(newCall(), wait)
	if !slices.Equal(wait.Question.Approvers, []string{"bob"}) {
		t.Errorf("after a second reassignment, the approvers are %q", wait.Question.Approvers)
	}
}

func TestTheNamesThatLeadToAnApprover(t *testing.T) {
	t.Parallel()
	successors := machine.Successors{"maria": "gus", "bob": "ann"}
	for _, c := range []struct {
		person        string
		notRootCaller bool
		want          string
	}{
		{"gus", false, "maria gus"},
		{"maria", true, ""},
		{"bob", false, ""},
		{"bob", true, "bob"}, // his successor may not approve her own request
	} {
		got := successors.LeadingTo(newCall(requestedByAnn), approvalBy("maria bob", c.notRootCaller), c.person)
		if strings.Join(got, " ") != c.want {
			t.Errorf("%+v: %q", c, got)
		}
	}
}

func TestAReassignmentNeedsWhatTheQuestionHasNeeded(t *testing.T) {
	t.Parallel()
	call, askedByPeer := newCall(requestedByAnn, targetingWorker), approvalBy("maria", false)
	askedByPeer.AskedBy = thePeer.Identity
	denying := func(worker machine.Actor) *fixture {
		return fixtureAtStepTime(t, checkingCreators, underRule(acl.Deny, worker, acl.ActionSend, ""))
	}
	f := newFixture(t)
	for _, c := range []struct {
		name string
		err  error
		want wireerr.Code
	}{
		{"another person", f.MayReassign(call, approvalBy("maria", true), "maria", "gus"), ""},
		{"the caller as the only approver", f.MayReassign(call, approvalBy("maria", true), "maria", "ann"), wireerr.PermissionDenied},
		{"the caller, if another remains", f.MayReassign(call, approvalBy("maria bob", true), "maria", "ann"), ""},
		{"the worker that has asked may not reach the successor", denying(thePeer).MayReassign(call, askedByPeer, "maria", "gus"), wireerr.PermissionDenied},
		{"only that worker counts", denying(theWorker).MayReassign(call, askedByPeer, "maria", "gus"), ""},
		{"if it is unknown, the target does", denying(theWorker).MayReassign(call, approvalBy("maria", false), "maria", "gus"), wireerr.PermissionDenied},
	} {
		if got := wireCodeOf(c.err); got != c.want {
			t.Errorf("%s: %v, want %q", c.name, c.err, c.want)
		}
	}
	err := fixtureAtStepTime(t, creatorsRemoved).MayReassign(call, askedByPeer, "maria", "gus")
	if !errors.Is(err, errCreatorRemoved) {
		t.Errorf("the worker is removed: %v", err)
	}
}

func TestAReassignmentRepeatsOnlyAnOpenQuestionWithApprovers(t *testing.T) {
	t.Parallel()
	reassign := machine.Reassigned{Successors: machine.Successors{"maria": "gus"}}
	before, after, ofChild := approvalBy("maria", false), approvalBy("gus", false), approvalBy("maria", false)
	before.Token, after.Token, after.Named, after.Reassignments = "token", "token", []string{"maria"}, 1
	ofChild.Child = &store.ChildQuestion{ID: "child"}
	asking := allOptions(inState(store.TaskWaitingInput), statusIsStored)
	untouched := resultsIn().causing(0)
	checkSteps(t, []stepCase{
		{"it keeps its token", newCall(asking, havingWait(*before)), reassign, resultsIn(havingWait(*after), statusIsRepeated, changedBefore(0)).causing(machine.WakeDependents)},
		{"a question for the caller", newCall(asking, havingWait(store.Wait{})), reassign, untouched},
		{"a child's question", newCall(asking, havingWait(*ofChild)), reassign, untouched},
		{"a call that does not ask", newCall(inState(store.TaskHibernated), havingWait(*before)), reassign, untouched},
	})
}
