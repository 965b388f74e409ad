package machine

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// The start time would stay overdue for the rest of the pause, and every sweep would write the task.
func TestAPausedDelayedTaskHasNoDeadline(t *testing.T) {
	t.Parallel()
	start := ruleTime.Add(time.Minute)
	delayed := store.Task{
		Mode: store.TaskPool, State: store.TaskQueued, Workspace: "w", Implementation: "shop", Creator: byCaller.Identity,
		Attempt: 1, MaxAttempts: 1, DelayedUntil: start, DueAt: start,
	}
	c, err := new(Machine).Step(&delayed, request(byCaller, opPause), ruleTime)
	if err != nil {
		t.Fatal(err)
	}
	if got := &c.Task; !Suspended(got.State) || !got.DueAt.IsZero() || !got.DelayedUntil.Equal(start) {
		t.Errorf("the task is %s, with the deadline %v and the start time %v", got.State, got.DueAt, got.DelayedUntil)
	}
}
