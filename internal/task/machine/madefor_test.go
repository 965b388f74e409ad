package machine_test

import (
	"reflect"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func TestBudgetIsTheFirstFieldOfASpec(t *testing.T) {
	t.Parallel()
	if first := reflect.TypeFor[store.Spec]().Field(0); first.Tag.Get("json") != "budget,omitempty" {
		t.Errorf("a call with %s would escape its budget, which the store's triggers expect at the start of a spec", first.Name)
	}
}

func underGrantOf(subjectType, id string) taskOption {
	return func(call *store.Task) { call.Grant.SubjectType, call.Grant.SubjectID = subjectType, id }
}

// inheritingCall returns a new call in a workspace that a handler of parent makes with a spec.
func inheritingCall(parent *store.Task, workspace string, spec store.Spec) *store.Task {
	call := newCall()
	call.Workspace, call.RootCaller, call.RootID = workspace, parent.RootCaller, "own"
	call.Spec = spec
	machine.Inherit(call, parent)
	return call
}

func TestCallIsMadeForItsRootCallerOrTheUserOfAGrant(t *testing.T) {
	t.Parallel()
	forAnn := newCall(underGrantOf("user", "ann"))
	taskCases[string]{
		"a user's call":         {newCall(ownedByUser("bob"), underGrantOf("user", "ann")), "us::bob::"},
		"a user's grant":        {forAnn, "us::ann::"},
		"a call below that":     {inheritingCall(forAnn, "w", store.Spec{}), "us::ann::"},
		"in another workspace":  {inheritingCall(forAnn, "other", store.Spec{}), "us::ann::"},
		"a service's grant":     {newCall(underGrantOf("service", "sv::web::1")), ""},
		"a forged metadata key": {newCall(withSpec(store.Spec{Metadata: map[string]string{"made_for": "us::ann::"}})), ""},
	}.check(t, machine.MadeFor)
}

func TestCallInheritsABudgetWithinItsWorkspace(t *testing.T) {
	t.Parallel()
	budgeted := newCall(withSpec(store.Spec{Budget: &store.Budget{Root: "task"}}))
	cleanup := inheritingCall(budgeted, "w", store.Spec{AfterEnd: true})
	for name, c := range map[string]struct {
		call   *store.Task
		want   *store.Budget
		rootID string
	}{
		"a child":           {inheritingCall(budgeted, "w", store.Spec{}), &store.Budget{Root: "task"}, "task"},
		"a clean-up":        {cleanup, &store.Budget{Root: "task", Cleanup: true}, "task"},
		"a call below that": {inheritingCall(cleanup, "w", store.Spec{}), &store.Budget{Root: "task", Cleanup: true}, "task"},
		"another workspace": {inheritingCall(budgeted, "other", store.Spec{}), nil, "own"},
		"no budget":         {inheritingCall(newCall(), "w", store.Spec{}), nil, "own"},
	} {
		if got := c.call.Spec.Budget; !reflect.DeepEqual(got, c.want) || c.call.RootID != c.rootID {
			t.Errorf("%s has the budget %+v and the root %s", name, got, c.call.RootID)
		}
	}
}

// keptRoleOf stores that a user had the role staff when she made a call.
func keptRoleOf(user string) taskOption {
	return withSpec(store.Spec{UserRoles: &store.UserRoles{User: user, Names: []string{"staff"}}})
}

func TestCallRulesCountTheRolesThatACallHasKeptInItsWorkspace(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.enforce("allow role::staff call tb::*::shop")
	anns := newCall(ownedByUser("ann"), keptRoleOf("ann"))
	taskCases[wireerr.Code]{
		"she had the role":       {anns, ""},
		"a call below hers":      {inheritingCall(anns, "w", store.Spec{}), ""},
		"in another workspace":   {inheritingCall(anns, "other", store.Spec{}), wireerr.PermissionDenied},
		"she had no role":        {newCall(ownedByUser("ann")), wireerr.PermissionDenied},
		"another user had it":    {newCall(ownedByUser("bob"), keptRoleOf("ann")), wireerr.PermissionDenied},
		"an end user's namesake": {changedCopy(anns, func(call *store.Task) { call.RootCaller = "sv::web#ann" }), wireerr.PermissionDenied},
		"a call for no person":   {newCall(), ""},
	}.check(t, func(call *store.Task) wireerr.Code { return clientCode(f.CheckCallRules(call)) })
}

func TestUserNeedsHerRoleAgainForAFollowUp(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.enforce("allow role::staff call tb::w::shop")
	staff := func(user string) machine.Message {
		actor := actorOf("us::" + user + "::tab")
		actor.Principal.Roles = acl.RolesIn("w", []string{"staff"})
		return machine.Message{By: actor}
	}
	anns := callInTurn(ownedByUser("ann"))
	belowAnns := callInTurn(func(call *store.Task) { call.RootCaller = "us::ann::" })
	f.checkSteps(stepCases{
		"she has got the role":         {anns, staff("ann"), store.TaskRunning},
		"she has lost it":              {changedCopy(anns, keptRoleOf("ann")), machine.Message{By: actorOf("us::ann::tab")}, wireerr.PermissionDenied},
		"another user lends her none":  {changedCopy(anns, underGrantOf("user", "bob")), staff("bob"), wireerr.PermissionDenied},
		"a handler uses her kept role": {changedCopy(belowAnns, keptRoleOf("ann")), machine.Message{By: theCaller}, store.TaskRunning},
		"and is denied without one":    {belowAnns, machine.Message{By: theCaller}, wireerr.PermissionDenied},
	})
}

func TestOpenCallIsDeniedOnceARuleOrARemovalStopsItsCaller(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.enforce("deny us::bob::* call tb::w::shop", "deny us::cy::* send tb::w::shop")
	check := func(call *store.Task) wireerr.Code { return clientCode(f.CheckOpenCall(call)) }
	cases := taskCases[wireerr.Code]{
		"an allowed user": {newCall(ownedByUser("ann")), ""},
		"a call rule":     {newCall(ownedByUser("bob")), wireerr.PermissionDenied},
	}
	cases.check(t, check)
	f.removeFromWorkspace("us::dan::tab")
	cases.check(t, check)
	if code := check(newCall(ownedByUser("cy"))); code != wireerr.PermissionDenied {
		t.Errorf("after a send rule: %q", code)
	}
	if denied := f.CheckOpenCall(newCall(ownedByUser("dan"))); denied == nil || !strings.Contains(denied.Message, "was removed") {
		t.Errorf("after a removal: %v", denied)
	}
}
