package metrics

import (
	"math"
	"time"
)

// OpenCalls counts the open calls of a deployment.
type OpenCalls struct {
	Running, Queued, Waiting int64
	// Age is how long the oldest call has waited for a worker.
	Age time.Duration
	// Held counts the calls that wait for code that fits. They also count by their state.
	Held int64
}

// Histogram has the number and the sum of some samples, and their cumulative counts by upper bound.
type Histogram struct {
	Count   uint64
	Sum     float64
	Buckets map[float64]uint64
}

var webhookOutcomes = []string{"delivered", "failed", "dropped"}

var callOutcomes = []string{"completed", "failed", "cancelled"}

var firstToken = Family{
	Name: "aether_call_first_token_seconds", Type: "histogram",
	Help: "The time from the request of a root call to its first output, including queueing and launch. Only output in the first turn counts.",
}

var callTable = []metric{
	{
		Family{
			Name: "aether_calls_open", Type: "gauge", Help: "Calls that run, wait for a worker, or wait for a reply, a time or a child." + wholeDeployment,
			Label: "state", Values: []string{"running", "queued", "waiting"},
		},
		[]func(*Counts) float64{
			openCalls(func(c *OpenCalls) float64 { return float64(c.Running) }),
			openCalls(func(c *OpenCalls) float64 { return float64(c.Queued) }),
			openCalls(func(c *OpenCalls) float64 { return float64(c.Waiting) }),
		},
	},
	{
		Family{Name: "aether_calls_queued_oldest_age_seconds", Type: "gauge", Help: "How long the oldest call has waited for a worker; 0 if none does." + wholeDeployment},
		[]func(*Counts) float64{openCalls(func(c *OpenCalls) float64 { return c.Age.Seconds() })},
	},
	{
		Family{Name: "aether_calls_ended_total", Type: "counter", Help: "Calls that this gateway has ended.", Label: "outcome", Values: callOutcomes},
		each(callOutcomes, func(c *Counts) []uint64 { return c.EndedCalls }),
	},
	{
		Family{Name: "aether_cleanups_failed_total", Type: "counter", Help: "Clean-ups that have failed on this gateway, so that their work is not undone."},
		numbers(func(c *Counts) uint64 { return c.FailedCleanups }),
	},
	{
		Family{Name: "aether_calls_unresponsive", Type: "gauge", Help: "Calls that this gateway's unresponsive workers hold."},
		numbers(func(c *Counts) uint64 { return uint64(c.UnresponsiveCalls) }),
	},
	{
		Family{Name: "aether_workers_unresponsive", Type: "gauge", Help: "Connected workers whose event loop has stopped sending heartbeats."},
		numbers(func(c *Counts) uint64 { return uint64(c.UnresponsiveWorkers) }),
	},
	{
		Family{Name: "aether_workers_frozen_total", Type: "counter", Help: "Sessions that ended because their worker showed no sign of life."},
		numbers(func(c *Counts) uint64 { return c.FrozenWorkers }),
	},
	{
		Family{Name: "aether_webhooks_total", Type: "counter", Help: "This gateway's tries of webhooks, and the webhooks that it has given up.", Label: "outcome", Values: webhookOutcomes},
		each(webhookOutcomes, func(c *Counts) []uint64 { return c.Webhooks }),
	},
	{
		Family{Name: "aether_webhooks_oldest_age_seconds", Type: "gauge", Help: "How long the oldest webhook of the deployment has waited for its endpoint; 0 if none does."},
		[]func(*Counts) float64{func(c *Counts) float64 { return c.OldestWebhook.Seconds() }},
	},
}

// openCalls returns a value that has no series while the count fails.
func openCalls(value func(*OpenCalls) float64) func(*Counts) float64 {
	return func(c *Counts) float64 {
		if c.OpenCalls == nil {
			return math.NaN()
		}
		return value(c.OpenCalls)
	}
}
