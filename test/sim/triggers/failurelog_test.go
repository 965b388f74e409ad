//go:build integration

package triggers_test

import (
	"log/slog"
	"testing"
	"testing/synctest"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// A trigger does not read the answers of its calls, so the worker's log must show a failure.
func TestAWorkerLogsEachCallThatFailsAfterAStep(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		failures := logLines{with: `msg="call failed"`}
		o := world.Options{Settings: settings{"triggers": trigger("filter: order")}, Logger: slog.New(slog.NewTextHandler(&failures, nil))}
		s := &shop{t: t, ctx: t.Context(), World: world.New(t, o)}
		s.sender = s.connect(client.Agent("w", "shop", "1"))
		s.serve(useDatabase)
		s.sendAll("fails", "!", "fails", "fails")
		s.expect()
		if got := failures.Load(); got != 3 {
			t.Errorf("the log has %d failures, want 3", got)
		}
	})
}
