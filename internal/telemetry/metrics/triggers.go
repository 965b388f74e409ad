package metrics

import (
	"time"

	"github.com/prometheus/client_golang/prometheus"
)

// Trigger is what one gateway knows about a trigger.
type Trigger struct {
	Name string
	// Running reports that this gateway runs it, and so knows Lag.
	Running              bool
	Lag                  time.Duration
	Called, DeadLettered uint64
	LastErrorAt          time.Time
	// FailedCalls is nil if they were not counted.
	FailedCalls *int
}

const ofRunningTrigger = " Only the gateway that runs the trigger reports it."

var (
	triggerCalls       = Family{Name: "aether_trigger_events_total", Type: "counter", Label: "trigger", Help: "The events whose call this gateway has made or found."}
	triggerDeadLetters = Family{Name: "aether_trigger_dead_letters_total", Type: "counter", Label: "trigger", Help: "The events of which this gateway could make no call."}
	triggerLag         = Family{
		Name: "aether_trigger_lag_seconds", Type: "gauge", Label: "trigger",
		Help: "The age of the oldest event that waits to become a call; 0 if there is none." + ofRunningTrigger,
	}
	triggerFailed = Family{
		Name: "aether_trigger_failed_calls", Type: "gauge", Label: "trigger", Help: "A trigger's stored calls that have failed, up to 10,000." + ofRunningTrigger,
	}
	triggerError = Family{
		Name: "aether_trigger_last_error_timestamp_seconds", Type: "gauge", Label: "trigger",
		Help: "When a trigger was last delayed or made a dead letter on this gateway; `gateway triggers list` shows the error.",
	}

	triggerFamilies = []Family{triggerCalls, triggerDeadLetters, triggerLag, triggerFailed, triggerError}
)

func collectTriggers(c *Counts, to chan<- prometheus.Metric) {
	for _, t := range c.Triggers {
		to <- prometheus.MustNewConstMetric(triggerCalls.desc(), prometheus.CounterValue, float64(t.Called), t.Name)
		to <- prometheus.MustNewConstMetric(triggerDeadLetters.desc(), prometheus.CounterValue, float64(t.DeadLettered), t.Name)
		if t.Running {
			to <- prometheus.MustNewConstMetric(triggerLag.desc(), prometheus.GaugeValue, t.Lag.Seconds(), t.Name)
		}
		if t.FailedCalls != nil {
			to <- prometheus.MustNewConstMetric(triggerFailed.desc(), prometheus.GaugeValue, float64(*t.FailedCalls), t.Name)
		}
		if !t.LastErrorAt.IsZero() {
			to <- prometheus.MustNewConstMetric(triggerError.desc(), prometheus.GaugeValue, float64(t.LastErrorAt.Unix()), t.Name)
		}
	}
}
