package machine

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
)

func TestKeptRolesCountForOneUserInOneWorkspace(t *testing.T) {
	t.Parallel()
	roles := &UserRoles{User: "ann", Names: []string{"hr"}}
	parent := &store.Task{Workspace: "w", RootCaller: OwnerOfUser("ann"), Spec: (&Spec{UserRoles: roles}).Encode()}
	for _, workspace := range []string{"w", "other"} {
		call, spec := &store.Task{Workspace: workspace}, &Spec{}
		spec.Inherit(call, parent)
		call.Spec = spec.Encode()
		for _, person := range []string{"us::ann::", "us::bob::", "sv::web#ann", ""} {
			got := keptRoles(call, acl.PersonOf(person)).In(workspace)
			if (len(got) > 0) != (workspace == "w" && person == "us::ann::") {
				t.Errorf("%q has %q in %s", person, got, workspace)
			}
		}
	}
}

func TestAUserWhoRunsATaskSeesNoRoles(t *testing.T) {
	t.Parallel()
	spec := (&Spec{UserRoles: &UserRoles{User: "ann", Names: []string{"hr"}}}).Encode()
	for target, want := range map[string]int{"ag::w::payroll::1": 1, "us::bob::tab": 0} {
		task := &store.Task{Workspace: "w", Creator: "us::ann::tab", Mode: store.TaskTargeted, Target: target, Spec: spec}
		if got := RolesForWorker(task); len(got) != want {
			t.Errorf("%s sees the roles %q", target, got)
		}
	}
}
