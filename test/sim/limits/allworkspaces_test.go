//go:build integration

package limits

import (
	"strings"
	"sync/atomic"
	"testing"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/test/sim/world"
)

func TestControlOfAllWorkspacesWaitsUntilTheUpgradeIsFinal(t *testing.T) {
	var final atomic.Bool
	o := world.Options{Tune: func(o *gateway.Options) { o.Store = upgradingStore{o.Store, &final} }}
	inWorldWith(t, o, func(t *testing.T, w *world.World) {
		pause := func(address string) error {
			_, err := w.Operator(w.Gateways[0]).ControlAgent(t.Context(), &adminv1.ControlAgentRequest{Address: address, Paused: new(true)})
			return err
		}
		if err := pause("tb::*::lint"); status.Code(err) != codes.FailedPrecondition || !strings.Contains(err.Error(), "migrate finalize") {
			t.Errorf("during the upgrade: %v", err)
		}
		check(t, pause("tb::"+world.Workspace+"::lint"))
		final.Store(true)
		check(t, pause("tb::*::lint"))
	})
}
