//go:build integration

package limits

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/test/sim/world"
)

func TestOverviewCountsTheFailedTriesOfASlowDelivery(t *testing.T) {
	inWorld(t, 1, func(t *testing.T, w *world.World) {
		c := w.Host("shop").MustConnect(client.Options{Identity: agent("shop"), InOrder: true, Handler: func(context.Context, *client.Message) error {
			return client.RetryAfter(errors.New("the bank is closed"), 4*time.Second)
		}})
		_, err := c.Send(t.Context(), c.Address(), nil)
		check(t, err)
		time.Sleep(10 * time.Second)
		overview, err := w.Operator(w.Gateways[0]).Overview(t.Context(), &adminv1.OverviewRequest{})
		check(t, err)
		if slow := overview.GetGateways()[0].GetSlowDeliveries(); len(slow) != 1 || slow[0].GetFailedTries() != 3 {
			t.Errorf("the slow deliveries are %v, want one with 3 failed tries", slow)
		}
	})
}
