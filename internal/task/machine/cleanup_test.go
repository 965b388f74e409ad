package machine_test

import (
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

func TestCleanupIsADetachedChildThatStartsAfterItsParent(t *testing.T) {
	t.Parallel()
	detached, afterEnd := linkedBelow(store.LinkDetached, "parent"), withSpec(store.Spec{AfterEnd: true})
	taskCases[bool]{
		"a clean-up":       {newCall(detached, afterEnd), true},
		"a detached child": {newCall(detached), false},
		"no child":         {newCall(afterEnd), false},
	}.check(t, machine.IsCleanup)

	f := newFixture(t)
	cleanup := f.after(newCall(detached, afterEnd), machine.AwaitParent{})
	if cleanup.State != store.TaskWaitingDependency || !slices.Equal(machine.Dependencies(cleanup), []string{"parent"}) {
		t.Fatalf("the clean-up is %s, with the wait %s", cleanup.State, cleanup.Wait.Encode())
	}
	if got := f.after(cleanup, machine.ParentLingers{}); got.State != cleanup.State || !got.DueAt.Equal(epoch.Add(time.Second)) {
		t.Errorf("while its parent's step runs, it is %s and due at %v", got.State, got.DueAt)
	}
	if got := f.after(cleanup, machine.DependenciesRead{}); got.State != store.TaskQueued {
		t.Errorf("after its parent's end, it is %s", got.State)
	}
}
