package orchestrator

import (
	"fmt"
	"slices"
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
)

func TestOnlyReplicasWithAnOpenTaskAreBlocking(t *testing.T) {
	t.Parallel()
	status, activities := &aetherv1.LauncherStatus{}, map[string]dispatch.Activity{}
	var own []store.Task
	var want []BlockingTask
	for i := range 4 * maxBlocking {
		id := fmt.Sprint(i)
		status.Replicas = append(status.Replicas, &aetherv1.LauncherStatus_Replica{Id: id})
		own = append(own, store.Task{ID: id, HolderSession: "session" + id, Target: "ag::w::account::" + id})
		if i%2 == 1 {
			activities["session"+id] = dispatch.Activity{Task: "task" + id}
			want = append(want, BlockingTask{ID: "task" + id, Agent: "ag::w::account::" + id})
		}
	}
	if got := markBlocking(status, own, activities); !slices.Equal(got, want[:maxBlocking]) {
		t.Errorf("got %v, want %v", got, want[:maxBlocking])
	}
}
