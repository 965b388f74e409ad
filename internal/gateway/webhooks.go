package gateway

import "github.com/aether-gateway/gateway/internal/task/webhook"

// startWebhooks precedes the tasks, so that none changes without its webhook.
func (g *Gateway) startWebhooks(o Options) {
	o.Webhooks.Store, o.Webhooks.Logger, o.Webhooks.Now = o.Store, o.Logger, o.Now
	g.Webhooks = webhook.New(o.Webhooks)
	g.Maintenance.Add(g.Webhooks.Jobs()...)
}
