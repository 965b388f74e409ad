package client

import aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"

// init is the first frame of a stream.
func (c *Client) init(credential map[string]string, resume string) *aetherv1.InitConnection {
	init := &aetherv1.InitConnection{
		Credentials: credential, ResumeSessionId: resume, Workspace: c.startIn(),
		ClientSdk: "aether-go", ClientVersion: c.opts.Name, ClientBuildInfo: buildInfo(),
		ClientInstance: c.instance, Card: c.opts.Card, Liveness: aetherv1.Liveness_LIVENESS_ENFORCED,
		Delivery: &aetherv1.DeliveryOptions{
			AckMode: aetherv1.AckMode_ACK_MODE_CLIENT, MaxUnacked: uint32(c.opts.MaxUnacked), Echo: c.opts.Echo, Batch: true,
			Filters: c.filters.proto(), Prefetch: c.recv.firstPrefetch(), Durable: c.opts.Durable,
		},
	}
	c.declareExtensions(init)
	c.opts.Identity.claim(init)
	c.announceTasks(init)
	init.DrainTasks = c.served.drainAnnouncement()
	c.recovery.introduce(init)
	return init
}
