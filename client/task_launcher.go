package client

import (
	"context"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// ReportReplicas is the request of a launcher such as `gateway run`: it reports the launcher's processes, and
// returns the demand for them. The client must be an [Orchestrator] of the address's implementation. It retries
// until ctx ends. Calls must not be concurrent.
func (c *Client) ReportReplicas(ctx context.Context, report *aetherv1.LauncherReport) (*aetherv1.LauncherStatus, error) {
	frame, err := c.persist(ctx, query{idempotent: true, frame: func(id string) *aetherv1.UpstreamMessage {
		r := &aetherv1.LauncherReport{}
		proto.Merge(r, report)
		r.RequestId = id
		return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_LauncherReport{LauncherReport: r}}
	}})
	return frame.GetLauncherStatus(), err
}

// LauncherWakes returns a channel that gets a value when work has arrived after a report with Wakeable. The
// launcher should then report at once. It must also report periodically, because a wake-up can be lost.
func (c *Client) LauncherWakes() <-chan struct{} { return c.launcherWakes }

func (c *Client) wakeLauncher() {
	select {
	case c.launcherWakes <- struct{}{}:
	default:
	}
}
