//go:build integration

package cli

import (
	"testing"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

func TestAReplayMakesNoMoreCallsThanItHasCounted(t *testing.T) {
	t.Parallel()
	s := &bulkScene{t: t, dir: t.TempDir()}
	start := func(filter string) *process {
		trigger := "AETHER_TRIGGERS=[{name: paid, from: event::demo, call: tb::demo::clerk, filter: " + filter + "}]"
		return launch(t, []string{trigger}, "dev", "--data-dir", s.dir, "--grpc-addr", "127.0.0.1:0", "--http-addr", "127.0.0.1:0")
	}
	g := start("mistyped")
	shop := connectTo(t, g, s.dir, client.Agent("demo", "shop", "1"), "--kind", "agent", "--impl", "shop", "--spec", "1")
	for _, subject := range []string{"paid", "paid", "mistyped"} {
		_, err := shop.Send(t.Context(), "event::demo", nil, client.WithSubject(subject))
		noError(t, err)
	}
	testwait.Eventually(t, "the trigger has read all events", func() bool { return len(rowsOf(t, s.dir, "calls", "list")) == 1 })
	noError(t, shop.Close(t.Context()))
	g.stop(t)
	start("paid")

	const replay = "triggers replay paid --since 1h"
	failing(t, 1, "2 match by now", s.args(replay+" --yes --at-most 1")...)
	s.wantOutput(replay+" --yes --at-most 2", "made 2 calls")
}
