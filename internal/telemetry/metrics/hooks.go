package metrics

import "github.com/prometheus/client_golang/prometheus"

// HookCause is a configured hook, or "" for all other names, and one of [HookCauses].
type HookCause struct{ Hook, Cause string }

// HookCauses are the reasons for which a hook rejects a request.
var HookCauses = []string{"invalid", "signature", "time", "denied", "not_found", "too_large", "limit", "unavailable"}

var hookRejections = Family{
	Name: "aether_hook_rejections_total", Type: "counter", ByHook: true, Label: "cause", Values: HookCauses,
	Help: "The requests that a hook has rejected. `hook` is empty for a name that is not configured.",
}

func collectHooks(c *Counts, to chan<- prometheus.Metric) {
	for key, n := range c.HookRejections {
		to <- prometheus.MustNewConstMetric(hookRejections.desc(), prometheus.CounterValue, float64(n), key.Hook, key.Cause)
	}
}
