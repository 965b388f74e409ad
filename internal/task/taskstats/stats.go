package taskstats

import (
	"sync/atomic"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
)

// Stats are the counters of a service since it started.
type Stats struct {
	Created, Assigned, Completed, Failed, Cancelled, Rejected, Retried atomic.Uint64
	Launches                                                           dispatch.LaunchStats
	// Races counts the revision conflicts of changes.
	Races atomic.Uint64
	// Dropped counts the chores that overflowed their queue and were left to a sweep.
	Dropped atomic.Uint64
	// FailedCleanups counts the clean-ups that have failed or were rejected.
	FailedCleanups atomic.Uint64
	// Calls counts the ends of calls. FirstToken has the times from a request to its first output.
	Calls      struct{ Completed, Failed, Cancelled atomic.Uint64 }
	FirstToken Latencies
	// Agents has the calls, and AgentTasks the tasks that are neither calls nor launches.
	Agents, AgentTasks AgentStats
}

// CountNew counts a task that was just created.
func (c *Stats) CountNew(t *store.Task) {
	c.Created.Add(1)
	if (t.Mode == store.TaskPool || t.Mode == store.TaskTargeted) && t.State != store.TaskQueued {
		c.Assigned.Add(1)
	}
}

// Count counts a stored change of a task.
func (c *Stats) Count(before, after *store.Task) {
	isPlain := !after.IsCall() && after.Mode != store.TaskStart
	if after.Attempt > before.Attempt {
		c.Retried.Add(1)
		if isPlain && !before.State.Over() { // an explicit retry follows an end that is already counted
			c.AgentTasks.of(after).retried.Add(1)
		}
		if before.Launch != "" {
			c.Launches.Retried.Add(1)
		}
	}
	if before.State == after.State {
		return
	}
	if after.IsCall() && after.State.Over() {
		c.Agents.countEnd(after)
	}
	if isPlain && after.State.Over() {
		c.AgentTasks.countEnd(after)
	}
	var calls uint64
	if after.IsCall() {
		calls = 1
	}
	switch after.State {
	case store.TaskAssigned:
		c.Assigned.Add(1)
	case store.TaskCompleted:
		c.Completed.Add(1)
		c.Calls.Completed.Add(calls)
	case store.TaskFailed:
		c.Failed.Add(1)
		c.Calls.Failed.Add(calls)
		if before.Launch != "" {
			c.Launches.Failed.Add(1)
		}
	case store.TaskCancelled:
		c.Cancelled.Add(1)
		c.Calls.Cancelled.Add(calls)
	case store.TaskRejected:
		c.Rejected.Add(1)
	}
}
