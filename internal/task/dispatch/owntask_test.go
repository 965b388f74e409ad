package dispatch_test

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
)

// A launch that is retried has not ended and keeps its identity, but the process of its earlier attempt has exited.
func TestOwnTaskLeavesItsProcessWhenTheLaunchIsRetried(t *testing.T) {
	for name, x := range map[string]struct {
		attempt int32
		want    store.TaskMode
	}{
		"the same attempt": {1, store.TaskSelf},
		"the next attempt": {2, store.TaskTargeted},
	} {
		t.Run(name, func(t *testing.T) {
			withDispatching(t, nil, func(t *testing.T, d *dispatching) {
				now := time.Now()
				launch := store.Task{
					ID: "launch", RootID: "launch", Workspace: "w", Implementation: "echo", Mode: store.TaskStart, State: store.TaskRunning,
					Target: echo, Launch: echo, AssignedTo: echo, Attempt: x.attempt, MaxAttempts: 2,
					CreatedAt: now, ChangedAt: now, DueAt: now.Add(time.Minute),
				}
				own := store.Task{
					ID: "own", RootID: "own", Workspace: "w", Mode: store.TaskSelf, State: store.TaskAssigned,
					Creator: echo, AssignedTo: echo, Attempt: 1, MaxAttempts: 1, Spec: store.Spec{Outlives: &store.Process{Launch: "launch", Attempt: 1}},
					CreatedAt: now, ChangedAt: now, DueAt: now.Add(time.Second),
				}
				if err := d.Store.SaveTasks(t.Context(), []*store.TaskWrite{{Create: true, Task: launch}, {Create: true, Task: own}}); err != nil {
					t.Fatal(err)
				}
				time.Sleep(15 * time.Second)
				if got := tasktest.Stored(t, d.Cluster, own.ID); got.Mode != x.want || got.State.Over() {
					t.Errorf("the task is %s in mode %v, want mode %v", got.State, got.Mode, x.want)
				}
			})
		})
	}
}
