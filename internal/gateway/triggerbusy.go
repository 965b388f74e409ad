package gateway

import (
	"sync/atomic"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// overriddenByQueue names the values of a handler's when_busy that a trigger's default defeats.
var overriddenByQueue = map[aetherv1.WhenBusy]string{
	aetherv1.WhenBusy_WHEN_BUSY_INTERRUPT: "interrupt",
	aetherv1.WhenBusy_WHEN_BUSY_REJECT:    "reject",
}

// whenBusyWarning implements [task.Options.OnServe]. It warns once for each trigger that overrides its handler by default.
func whenBusyWarning(o Options) func(*access.Caller, aetherv1.WhenBusy) {
	warned := make([]atomic.Bool, len(o.Triggers))
	return func(worker *access.Caller, declared aetherv1.WhenBusy) {
		overridden := overriddenByQueue[declared]
		for i, t := range o.Triggers {
			inPool := t.To.Prefix() == address.PrefixTaskBroadcast && t.To.Workspace() == worker.Principal.Workspace && t.To.Implementation() == worker.Implementation
			if overridden != "" && t.DefaultBusy && (inPool || t.To.String() == worker.Identity) && !warned[i].Swap(true) {
				o.Logger.Warn("a trigger without when_busy overrides its handler's "+overridden+" with queue; set when_busy in the trigger",
					"trigger", t.Name, "handler", t.To.String())
			}
		}
	}
}
