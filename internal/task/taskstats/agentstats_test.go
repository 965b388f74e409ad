package taskstats

import (
	"fmt"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/telemetry/metrics"
)

func TestAgentsHaveBoundedSeries(t *testing.T) {
	t.Parallel()
	var stats AgentStats
	now := time.Now()
	fail := func(name string, turn int64) (hasSeries bool) {
		stats.countEnd(&store.Task{Workspace: "w", Implementation: name, State: store.TaskFailed, Turn: turn, ChangedAt: now})
		_, hasSeries = stats.Read()[metrics.Agent{Workspace: "w", Implementation: name}]
		return hasSeries
	}
	if fail("invented", 0) {
		t.Error("a name without a worker has a series")
	}
	const agents = metrics.MaxAgents + 10
	for i := range agents {
		fail(fmt.Sprint(i), 1)
	}
	var failed uint64
	for _, calls := range stats.Read() {
		failed += calls.Ended[1]
	}
	if series := len(stats.Read()); series != metrics.MaxAgents || failed != agents+1 {
		t.Errorf("%d series count %d failures", series, failed)
	}
	now = now.Add(2 * agentIdleAfter)
	if !fail("late", 1) {
		t.Error("idle agents keep a new one from its series")
	}
}

func TestOutcomesOfTasks(t *testing.T) {
	var stats Stats
	for _, x := range []store.Task{
		{Mode: store.TaskPool, Implementation: "worker"},
		{Mode: store.TaskSelf, Creator: "ag::w::account::ann"},
		{Mode: store.TaskStart, Implementation: "launched"},
		{Mode: store.TaskPool, Implementation: "called", Owner: "us::ann::"},
	} {
		x.Workspace, x.Turn, x.State = "w", 1, store.TaskRunning
		// An attempt fails, the last one fails, and an operator's retry completes.
		for _, state := range []store.TaskState{store.TaskQueued, store.TaskFailed, store.TaskQueued, store.TaskCompleted} {
			before := x
			if x.State = state; state == store.TaskQueued {
				x.Attempt++
			}
			stats.Count(&before, &x)
		}
	}
	const want = "map[{w account}:[1 1 0 1] {w worker}:[1 1 0 1]]"
	if got := fmt.Sprint(stats.AgentTasks.ReadOutcomes()); got != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
