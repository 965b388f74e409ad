package access_test

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
)

func TestSiblingsAndWatchersOnlyViewUnlessTheyHaveAnotherRole(t *testing.T) {
	tasktest.WithBoss(t, nil, func(t *testing.T, _ *tasktest.Cluster, boss *tasktest.Session) {
		replica := func(name string) *access.Caller {
			s := boss.Node.NewSession("ta::w::p::" + name)
			s.Apps = true
			return &s.Caller
		}
		spec := store.Spec{ByReplica: true, Viewer: "ann", Watchers: []string{"bob"}}
		task := &store.Task{Workspace: "w", Creator: "ta::w::p::1", OtherCreators: "ta::w::p::2", Spec: spec}
		for caller, want := range map[*access.Caller]bool{
			replica("1"): false, replica("2"): false, replica("3"): true, tasktest.Person("ann"): true, tasktest.Person("bob"): true, tasktest.Person("eve"): false,
		} {
			if got := boss.Node.Tasks.Access.OnlyViews(caller, task); got != want {
				t.Errorf("%s only views the task: %v", caller.Identity, got)
			}
		}
	})
}

func TestCreatorIsOfflineOnlyIfThatIsCertain(t *testing.T) {
	tasktest.WithBoss(t, nil, func(t *testing.T, c *tasktest.Cluster, boss *tasktest.Session) {
		offline := boss.Node.Tasks.Access.Offline
		if offline(boss.Identity) || !offline("ta::w::p::gone") {
			t.Errorf("a connected client is offline: %v; one that has left: %v", offline(boss.Identity), offline("ta::w::p::gone"))
		}
		c.PresenceDown.Store(true)
		if offline("ta::w::p::gone") {
			t.Error("a client counts as offline while presence is unavailable")
		}
	})
}
