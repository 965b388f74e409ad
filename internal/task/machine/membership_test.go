package machine_test

import (
	"slices"
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// knowingMembers makes ann a member of the fixture's workspace, and bob a member of another.
func knowingMembers(m *machine.Machine) {
	m.WorkspacesOf = func(user string) []string { return map[string][]string{"ann": {"v", "w"}, "bob": {"v"}}[user] }
}

func TestATaskForAWindowIsAssignedOnlyToAMemberOfItsWorkspace(t *testing.T) {
	t.Parallel()
	assign := machine.AssignWorker{To: theWorker.Holder}
	taskFor := func(target string) *store.Task {
		return newTask(func(task *store.Task) { task.Mode, task.Target = store.TaskTargeted, target })
	}
	checkSteps(t, []stepCase{
		{"a member", taskFor("us::ann::tab"), assign, isAccepted},
		{"a member of another workspace", taskFor("us::bob::tab"), assign, isInvalid},
		{"a member of none", taskFor("us::eve::tab"), assign, isInvalid},
		{"an agent", taskFor(theWorker.Identity), assign, isAccepted},
	}, knowingMembers)
	checkSteps(t, []stepCase{{"without memberships", taskFor("us::eve::tab"), assign, isAccepted}})
}

func TestOnlyAWindowIsLimitedToWorkspaces(t *testing.T) {
	t.Parallel()
	m := fixtureAtStepTime(t, knowingMembers).Machine
	if workspaces, limited := m.WorkspacesOfWindow("us::bob::tab"); !limited || !slices.Equal(workspaces, []string{"v"}) {
		t.Errorf("a window has %q, and is limited: %t", workspaces, limited)
	}
	if workspaces, limited := m.WorkspacesOfWindow(theWorker.Identity); limited || workspaces != nil {
		t.Errorf("an agent has %q, and is limited: %t", workspaces, limited)
	}
}
