//go:build release

package compat

import (
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// A gateway of 1.0.0 ignores the attempt in a request, so the command checks it.
func TestARetryKeepsToItsAttemptOnTheNewestRelease(t *testing.T) {
	testservices.Need(t, "tar")
	t.Parallel()
	g := startDev(t, try(newest().gateway()).or(t), t.TempDir())
	g.program = testservices.Gateway(t)
	boss := g.agent(t, "boss")
	id := try(boss.CreateTask(boss.ctx(), client.TaskSpec{Pool: "render"})).or(t)
	for _, line := range []string{"tasks cancel ", "tasks retry --attempt 1 ", "tasks cancel --attempt 2 "} {
		g.operate(t, line+id)
	}
	_, err := g.tryOperate(t, "tasks retry --attempt 1 "+id)
	if err == nil || !strings.Contains(err.Error(), "in attempt 2, not in attempt 1") {
		t.Errorf("the retry of an earlier attempt returned %v", err)
	}
	equal(t, "the status", try(boss.Task(boss.ctx(), id)).or(t).Status, client.TaskCancelled)
}
