package gatewaytest

import (
	"context"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// Within returns a context for a call that must not hang.
func Within(t *testing.T, d time.Duration) context.Context {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), d)
	t.Cleanup(cancel)
	return ctx
}

// CatchUp waits until a gateway has read the messages that the others have stored.
func CatchUp(t *testing.T, g *Gateway) {
	t.Helper()
	for partition := range g.Router.Partitions() {
		_, err := g.Router.Barrier(Within(t, testtier.HangGuard), partition)
		check(t, err)
	}
}
