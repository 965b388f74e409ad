//go:build integration

package limits

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/test/sim/world"
)

func TestMetricsBridgeRecoversTheMetricsOfItsWorkspaces(t *testing.T) {
	o := world.Options{Gateways: 2}
	inWorldWith(t, o, func(t *testing.T, w *world.World) {
		restarted, steady := w.Gateways[0], w.Gateways[1]
		bridge := func(name, workspace string) *inbox[string] {
			var events inbox[string]
			w.Host(name).MustConnect(client.Options{
				Identity: client.MetricsBridge(name),
				Token:    w.Token(auth.Claims{Subject: name, Kind: auth.KindMetricsBridge, Spec: name, Workspaces: []string{workspace}}),
				Handler: func(_ context.Context, m *client.Message) error {
					events.add(m.Subject)
					return nil
				},
				OnNotice: func(n client.Notice) {
					if gap, ok := n.(client.Gap); ok {
						events.add("gap:" + gap.Reason)
					}
				},
			}, restarted)
			return &events
		}
		own := w.Host("own").MustConnect(client.Options{Identity: agent("1")}, steady)
		foreign := w.Host("foreign").MustConnect(client.Options{Identity: client.Agent("other", "a", "1")}, steady)
		limited, other := bridge("limited", world.Workspace), bridge("other", "other")
		send := func(c *client.Client, subject string) {
			_, err := c.SendMetric(t.Context(), client.MetricData{Entries: []client.MetricEntry{{Name: "orders", Qty: 1}}}, client.WithSubject(subject))
			check(t, err)
		}
		restartAfter := func(outage time.Duration) {
			time.Sleep(atOnce)
			restarted.Kill()
			send(own, "missed")
			send(foreign, "foreign")
			time.Sleep(outage)
			restarted.Start()
			time.Sleep(time.Minute)
		}

		send(own, "live")
		restartAfter(time.Second)
		restartAfter(3 * time.Minute)
		wantEqual(t, "the bridge's events", strings.Join(limited.all(), " "), "live missed gap:reconnected")
		wantEqual(t, "those of the other workspace", strings.Join(other.all(), " "), "foreign gap:reconnected")
	})
}
