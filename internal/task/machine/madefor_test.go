package machine

import (
	"reflect"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

func TestBudgetIsTheFirstFieldOfASpec(t *testing.T) {
	t.Parallel()
	if first := reflect.TypeFor[Spec]().Field(0); first.Tag.Get("json") != "budget,omitempty" {
		t.Errorf("a call with %s would escape its budget, which the store's triggers expect at the start of a spec", first.Name)
	}
}

func TestCallInheritsThePersonOfAGrantAlsoInAnotherWorkspace(t *testing.T) {
	t.Parallel()
	budgeted := &Spec{Budget: &store.Budget{Root: "root"}}
	parent := &store.Task{Workspace: "shop", RootCaller: "sv::web", Grant: store.TaskGrant{SubjectType: "user", SubjectID: "ann"}, Spec: budgeted.Encode()}
	for _, workspace := range []string{"shop", "lab"} {
		call, spec := &store.Task{Workspace: workspace, RootCaller: "sv::web"}, &Spec{}
		spec.Inherit(call, parent)
		call.Spec = spec.Encode()
		if MadeFor(call) != "us::ann::" || (BudgetOf(call) != nil) != (workspace == "shop") {
			t.Errorf("in %s: %s", workspace, call.Spec)
		}
	}
}

func TestRetryAfterABudgetWaitsForTheRunningStep(t *testing.T) {
	t.Parallel()
	now := time.Now()
	for reason, waits := range map[string]bool{"ERR_BUDGET_EXCEEDED: too many tokens": true, "the handler has failed": false} {
		failed := &store.Task{
			Owner: "us::ann::", State: store.TaskFailed, Reason: reason, AssignedTo: "ag::w::a::1", EndedAt: now, Replay: store.Replay{Required: true, Journal: true},
		}
		c, err := (&Machine{}).Step(failed, Command{Event: Retry}, now)
		if err != nil || AwaitsLingering(&c.Task) != waits {
			t.Errorf("after %q: %+v, %v", reason, c, err)
		}
	}
}
