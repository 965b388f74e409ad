package machine_test

import (
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

func TestHandlerSeesOnlyTheRolesOfItsOwnCaller(t *testing.T) {
	t.Parallel()
	anns := newTask(keptRoleOf("ann"), func(task *store.Task) { task.Creator = "us::ann::tab" })
	rootCaller := func(owner string) taskOption {
		return func(call *store.Task) { call.RootCaller = owner }
	}
	taskCases[string]{
		"her task":             {anns, "staff"},
		"a call below hers":    {newCall(keptRoleOf("ann"), rootCaller("us::ann::")), "staff"},
		"another user's call":  {newCall(keptRoleOf("ann"), rootCaller("us::bob::")), ""},
		"an end user's call":   {newCall(keptRoleOf("ann"), rootCaller("sv::web#ann")), ""},
		"a call without roles": {newCall(ownedByUser("ann")), ""},
		"a user runs her task": {changedCopy(anns, func(task *store.Task) { task.Mode, task.Target = store.TaskTargeted, "us::bob::tab" }), ""},
	}.check(t, func(task *store.Task) string { return strings.Join(machine.RolesForWorker(task), " ") })
}
