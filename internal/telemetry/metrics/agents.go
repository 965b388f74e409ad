package metrics

import (
	"cmp"
	"maps"
	"slices"

	"github.com/prometheus/client_golang/prometheus"
)

// MaxAgents bounds the agents that have their own series of a metric.
const MaxAgents = 200

// Agent is a pool with all its agents. The zero value stands for those beyond [MaxAgents].
type Agent struct{ Workspace, Implementation string }

func (a Agent) label() string {
	if a == (Agent{}) {
		return "other"
	}
	return "tb::" + a.Workspace + "::" + a.Implementation
}

// AgentCalls is what one gateway has counted for an agent.
type AgentCalls struct {
	// Ended is as [Counts.EndedCalls]. Tokens has those of the input and of the output.
	Ended, Tokens        []uint64
	Duration, FirstToken Histogram
}

var (
	agentEnded = Family{
		Name: "aether_agent_calls_ended_total", Type: "counter", Help: "An agent's calls that this gateway has ended.",
		ByAgent: true, Label: "outcome", Values: callOutcomes,
	}
	agentTokens = Family{
		Name: "aether_agent_tokens_total", Type: "counter", Help: "The tokens that an agent's handlers have reported to this gateway.",
		ByAgent: true, Label: "type", Values: []string{"input", "output"},
	}
	agentDuration = Family{
		Name: "aether_agent_call_duration_seconds", Type: "histogram", ByAgent: true,
		Help: "The time from the request of a call to its completion, including queueing, retries and waits.",
	}
	agentFirstToken = Family{
		Name: "aether_agent_first_token_seconds", Type: "histogram", ByAgent: true,
		Help: "The time from the request of a call, also of a child, to its first output. Only output in the first turn counts.",
	}
	agentOpen = Family{
		Name: "aether_agent_calls_open", Type: "gauge", Help: "An agent's open calls." + wholeDeployment,
		ByAgent: true, Label: "state", Values: []string{"running", "queued", "waiting"},
	}
	agentQueueAge = Family{
		Name: "aether_agent_queued_oldest_age_seconds", Type: "gauge", ByAgent: true,
		Help: "How long an agent's oldest call has waited for a worker." + wholeDeployment,
	}
	agentHeld = Family{
		Name: "aether_agent_calls_held", Type: "gauge", ByAgent: true,
		Help: "An agent's calls that wait for a handler that fits their journal." + wholeDeployment,
	}
	agentPaused = Family{Name: "aether_agent_paused", Type: "gauge", Help: "1 for a pool that an operator has paused." + wholeDeployment, ByAgent: true}

	agentFamilies = []Family{
		agentEnded, agentTokens, agentDuration, agentFirstToken, agentOpen, agentQueueAge, agentHeld, agentPaused,
		agentTasks, agentFailingLaunches, agentUnserved,
	}
)

func (f Family) desc() *prometheus.Desc { return prometheus.NewDesc(f.Name, f.Help, f.labels(), nil) }

func collectAgents(c *Counts, to chan<- prometheus.Metric) {
	ended, tokens, duration, first := agentEnded.desc(), agentTokens.desc(), agentDuration.desc(), agentFirstToken.desc()
	for agent, calls := range c.AgentCalls {
		for i, n := range calls.Ended {
			to <- prometheus.MustNewConstMetric(ended, prometheus.CounterValue, float64(n), agent.label(), agentEnded.Values[i])
		}
		for i, n := range calls.Tokens {
			to <- prometheus.MustNewConstMetric(tokens, prometheus.CounterValue, float64(n), agent.label(), agentTokens.Values[i])
		}
		to <- prometheus.MustNewConstHistogram(duration, calls.Duration.Count, calls.Duration.Sum, calls.Duration.Buckets, agent.label())
		to <- prometheus.MustNewConstHistogram(first, calls.FirstToken.Count, calls.FirstToken.Sum, calls.FirstToken.Buckets, agent.label())
	}
	open, age, held, paused := agentOpen.desc(), agentQueueAge.desc(), agentHeld.desc(), agentPaused.desc()
	for agent, calls := range busiest(c.AgentOpenCalls) {
		for i, n := range []int64{calls.Running, calls.Queued, calls.Waiting} {
			to <- prometheus.MustNewConstMetric(open, prometheus.GaugeValue, float64(n), agent.label(), agentOpen.Values[i])
		}
		to <- prometheus.MustNewConstMetric(age, prometheus.GaugeValue, calls.Age.Seconds(), agent.label())
		to <- prometheus.MustNewConstMetric(held, prometheus.GaugeValue, float64(calls.Held), agent.label())
	}
	for agent := range pausedAgents(c) {
		to <- prometheus.MustNewConstMetric(paused, prometheus.GaugeValue, 1, agent.label())
	}
}

// pausedAgents applies a pause of all workspaces to each pool that reports waiting work, because the alerts match
// the two by their label.
func pausedAgents(c *Counts) map[Agent]bool {
	paused := map[Agent]bool{}
	for _, agent := range c.PausedAgents {
		paused[agent] = true
	}
	for _, agent := range slices.AppendSeq(slices.Collect(maps.Keys(busiest(c.AgentOpenCalls))), maps.Keys(longestUnserved(c))) {
		if paused[Agent{Workspace: "*", Implementation: agent.Implementation}] {
			paused[agent] = true
		}
	}
	return paused
}

// busiest keeps the [MaxAgents] agents with the most held, then running and then queued calls, and adds up the others.
func busiest(all map[Agent]OpenCalls) map[Agent]OpenCalls {
	ranked := slices.SortedFunc(maps.Keys(all), func(a, b Agent) int {
		x, y := all[a], all[b]
		return cmp.Or(cmp.Compare(y.Held, x.Held), cmp.Compare(y.Running, x.Running), cmp.Compare(y.Queued, x.Queued), cmp.Compare(y.Age, x.Age), cmp.Compare(a.label(), b.label()))
	})
	kept := map[Agent]OpenCalls{}
	for i, agent := range ranked {
		calls := all[agent]
		if i >= MaxAgents {
			agent = Agent{}
		}
		sum := kept[agent]
		kept[agent] = OpenCalls{sum.Running + calls.Running, sum.Queued + calls.Queued, sum.Waiting + calls.Waiting, max(sum.Age, calls.Age), sum.Held + calls.Held}
	}
	return kept
}
