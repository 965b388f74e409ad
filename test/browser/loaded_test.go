//go:build integration

package browser

import (
	"syscall"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
	"github.com/aether-gateway/gateway/test/infra/overload"
)

// overloadedGateway returns the gateway "operated" in a mode, dev or serve. It is filled with waiting
// work and stopped, so that the views find it with nothing counted or cached.
func overloadedGateway(t *testing.T, mode string) *gateway {
	t.Helper()
	g := newGateway(t, "operated", overload.Environ, mode)
	switch mode {
	case "dev":
		g.Env = append(g.Env, "AETHER_DATA_DIR="+t.TempDir())
	case "serve":
		g.Env = append(g.Env, testgateway.Servers(t)...)
		g.Run(t, "migrate", "up")
	default:
		t.Fatalf("%s must be dev or serve", loadedVariable)
	}
	check(t, g.start())
	token := func(implementation string) string {
		token, err := mint(time.Hour, map[string]any{"kind": "agent", "workspaces": []string{overload.Workspace}, "impl": implementation, "spec": "*"})
		check(t, err)
		return token
	}
	check(t, overload.Fill(t.Context(), g.GRPC, token, overload.Full))
	check(t, g.stop(syscall.SIGTERM))
	return g
}
