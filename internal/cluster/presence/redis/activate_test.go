//go:build integration

package redis

import (
	"context"
	"testing"

	"github.com/aether-gateway/gateway/internal/cluster/presence/presencetest"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// A heartbeat resends an activation that failed, and resends it again after Redis has lost its
// state. Delivery rule C3.
func TestActivationIsResent(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a := w.start("a")
	w.Advance(a.p.o.TTL)
	lease := presencetest.Take(t, a, claim("one", "agent::x")).Lease
	seenBy := func(name string) {
		t.Helper()
		other := w.start(name)
		testwait.Eventually(t, name+" sees it active", func() bool {
			w.Advance(a.p.o.Beat)
			e, _ := other.Lookup("agent::x")
			return e.Active
		})
	}
	over, cancel := context.WithCancel(t.Context())
	cancel()
	a.Activate(over, lease)
	seenBy("b")
	lostStates()["flush"](w)
	seenBy("c")
}
