package taskstats

import (
	"maps"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/telemetry/metrics"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// agentIdleAfter is when an agent without calls gives up its series, if others need them.
const agentIdleAfter = time.Hour

// AgentStats counts calls or tasks by their agent's pool. It has at most [metrics.MaxAgents] pools, and counts further
// ones under the zero pool. It is safe for concurrent use.
type AgentStats struct {
	mu      sync.Mutex
	agents  map[store.Pool]*agentCounters
	sweptAt time.Time
}

type agentCounters struct {
	completed, failed, cancelled, retried, inputTokens, outputTokens atomic.Uint64
	duration, firstToken                                             Latencies
	usedAt                                                           time.Time // guarded by AgentStats.mu
}

// of returns the counters for a call. Only a call that has had a worker adds a pool, so that a caller cannot
// use up the series with invented names.
func (a *AgentStats) of(t *store.Task) *agentCounters {
	a.mu.Lock()
	defer a.mu.Unlock()
	pool, now := poolOf(t), t.ChangedAt
	if a.agents == nil {
		a.agents = map[store.Pool]*agentCounters{}
	}
	if len(a.agents) >= metrics.MaxAgents && now.Sub(a.sweptAt) > time.Minute {
		a.sweptAt = now
		maps.DeleteFunc(a.agents, func(_ store.Pool, c *agentCounters) bool { return now.Sub(c.usedAt) > agentIdleAfter })
	}
	if a.agents[pool] == nil && (t.Turn == 0 || len(a.agents) >= metrics.MaxAgents) {
		pool = store.Pool{}
	}
	c := a.agents[pool]
	if c == nil {
		c = &agentCounters{}
		a.agents[pool] = c
	}
	if now.After(c.usedAt) {
		c.usedAt = now
	}
	return c
}

// poolOf returns the pool of a task's agent. For a creator's own task, that is the creator's. It returns the zero
// pool for a worker without one, such as a user.
func poolOf(t *store.Task) store.Pool {
	if t.Implementation != "" {
		return t.Pool()
	}
	if creator, err := address.Parse(t.Creator); t.Mode == store.TaskSelf && err == nil && creator.Implementation() != "" {
		return store.Pool{Workspace: t.Workspace, Implementation: creator.Implementation()}
	}
	return store.Pool{}
}

func (a *AgentStats) countEnd(t *store.Task) {
	switch c := a.of(t); t.State {
	case store.TaskCompleted:
		c.completed.Add(1)
		c.duration.observe(t.CreatedAt, t.EndedAt)
	case store.TaskFailed:
		c.failed.Add(1)
	case store.TaskCancelled:
		c.cancelled.Add(1)
	}
}

// CountTokens adds the model tokens that some output of a call reports.
func (a *AgentStats) CountTokens(t *store.Task, output []store.TaskEvent) {
	for i := range output {
		if n := output[i].ReportedTokens(); n != (store.Tokens{}) {
			c := a.of(t)
			c.inputTokens.Add(uint64(n.Input))
			c.outputTokens.Add(uint64(n.Output))
		}
	}
}

// Read returns the counts since each pool got its series.
func (a *AgentStats) Read() map[metrics.Agent]metrics.AgentCalls {
	a.mu.Lock()
	defer a.mu.Unlock()
	all := make(map[metrics.Agent]metrics.AgentCalls, len(a.agents))
	for pool, c := range a.agents {
		calls := metrics.AgentCalls{
			Ended: []uint64{c.completed.Load(), c.failed.Load(), c.cancelled.Load()}, Tokens: []uint64{c.inputTokens.Load(), c.outputTokens.Load()},
		}
		calls.Duration.Count, calls.Duration.Sum, calls.Duration.Buckets = c.duration.Histogram()
		calls.FirstToken.Count, calls.FirstToken.Sum, calls.FirstToken.Buckets = c.firstToken.Histogram()
		all[metrics.Agent(pool)] = calls
	}
	return all
}

// ReadOutcomes returns the numbers of each pool for [metrics.Counts.AgentTasks].
func (a *AgentStats) ReadOutcomes() map[metrics.Agent][]uint64 {
	a.mu.Lock()
	defer a.mu.Unlock()
	all := make(map[metrics.Agent][]uint64, len(a.agents))
	for pool, c := range a.agents {
		all[metrics.Agent(pool)] = []uint64{c.completed.Load(), c.failed.Load(), c.cancelled.Load(), c.retried.Load()}
	}
	return all
}
