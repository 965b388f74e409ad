package metrics

import (
	"cmp"
	"maps"
	"slices"
	"time"

	"github.com/prometheus/client_golang/prometheus"
)

var (
	agentTasks = Family{
		Name: "aether_agent_task_outcomes_total", Type: "counter", ByAgent: true, Label: "outcome", Values: []string{"completed", "failed", "cancelled", "retried"},
		Help: "An agent's tasks that this gateway has ended, without calls and launches. `retried` counts the failed attempts that another attempt follows.",
	}
	agentFailingLaunches = Family{
		Name: "aether_agent_launches_failing", Type: "gauge", ByAgent: true,
		Help: "An agent's addresses with a launch that has failed in the last 15 minutes, and that no working process has followed." + wholeDeployment,
	}
	agentUnserved = Family{
		Name: "aether_agent_unserved_oldest_age_seconds", Type: "gauge", ByAgent: true,
		Help: "How long the oldest message, task, call or launch has waited for one of an agent's addresses that has neither a worker nor a launcher." + wholeDeployment,
	}
)

func collectTasks(c *Counts, to chan<- prometheus.Metric) {
	outcomes, failing, unserved := agentTasks.desc(), agentFailingLaunches.desc(), agentUnserved.desc()
	for agent, counts := range c.AgentTasks {
		for i, n := range counts {
			to <- prometheus.MustNewConstMetric(outcomes, prometheus.CounterValue, float64(n), agent.label(), agentTasks.Values[i])
		}
	}
	for agent, n := range highest(c.FailingLaunches, func(a, b int) int { return a + b }) {
		to <- prometheus.MustNewConstMetric(failing, prometheus.GaugeValue, float64(n), agent.label())
	}
	for agent, age := range longestUnserved(c) {
		to <- prometheus.MustNewConstMetric(unserved, prometheus.GaugeValue, age.Seconds(), agent.label())
	}
}

func longestUnserved(c *Counts) map[Agent]time.Duration {
	return highest(c.Unserved, func(a, b time.Duration) time.Duration { return max(a, b) })
}

// highest keeps the [MaxAgents] agents with the highest values, and combines the others.
func highest[T cmp.Ordered](all map[Agent]T, combine func(a, b T) T) map[Agent]T {
	ranked := slices.SortedFunc(maps.Keys(all), func(a, b Agent) int {
		return cmp.Or(cmp.Compare(all[b], all[a]), cmp.Compare(a.label(), b.label()))
	})
	kept := map[Agent]T{}
	for i, agent := range ranked {
		value := all[agent]
		if i >= MaxAgents {
			agent = Agent{}
		}
		kept[agent] = combine(kept[agent], value)
	}
	return kept
}
