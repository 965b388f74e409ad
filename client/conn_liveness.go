package client

import (
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/delay"
)

// silences is the number of heartbeat intervals without a frame after which the gateway counts as
// dead.
const silences = 3

// watch ends the stream when the gateway has been silent for too long.
func (l *link) watch() {
	limit := silences * l.session.Heartbeat
	for {
		silent := time.Since(l.began) - time.Duration(l.heard.Load())
		if silent >= limit {
			l.cancel(broken("no data from the gateway for %s", limit))
			return
		}
		if !delay.Sleep(l.ctx, limit-silent) {
			return
		}
	}
}

// proveLife sends a heartbeat in every interval. Without them, the gateway could not tell a frozen
// process from an idle one, because a proxy answers its pings.
func (l *link) proveLife() {
	heartbeat := &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_Heartbeat{Heartbeat: &aetherv1.Heartbeat{}}}
	for delay.Sleep(l.ctx, l.session.Heartbeat) {
		_ = l.postFrame(l.ctx, heartbeat) // it fails only if the session has ended
	}
}
