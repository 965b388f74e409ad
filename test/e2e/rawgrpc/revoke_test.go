//go:build integration

package rawgrpc

import (
	"strings"
	"testing"

	"google.golang.org/grpc/codes"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// An API key created at one gateway immediately admits an agent at the other. When the operator
// revokes it, the agent gets a signal and its session ends.
func testKeyRevoked(t *testing.T, d *two) {
	ws := workspace(t)
	token, err := createToken(t, "--kind", "operator")
	check(t, err)
	operate := func(g *gateway, args ...string) string {
		t.Helper()
		out, stderr, code, err := command([]string{"AETHER_ADDR=" + g.GRPC, "AETHER_TOKEN=" + token}, append(args, "--timeout", patience.String())...)
		if err != nil || code != 0 {
			t.Fatalf("gateway %v: exit %d, %v\n%s", args, code, err, stderr)
		}
		return strings.TrimSpace(out)
	}
	key := operate(d.a, "key", "create", "--name", ws, "--kind", "agent", "--workspace", ws, "--impl", "i", "--spec", "*")
	shown := credentials(map[string]string{"x-api-key": key})
	p := connect(t, d.b, agent(ws, "i", "s"), shown)
	operate(d.a, "key", "revoke", ws)
	signal, err := p.await(func(m *down) bool { return m.GetSignal() != nil })
	check(t, err)
	if s := signal.GetSignal(); s.GetType() != aetherv1.Signal_SIGNAL_TYPE_FORCE_DISCONNECT || s.GetCode() != "REVOKED" {
		t.Errorf("told %v", s)
	}
	wantStatus(t, "a revoked session", p.end(), codes.Unauthenticated)
	for _, g := range []*gateway{d.a, d.b} {
		_, err := dial(t, g, agent(ws, "i", "s"), shown)
		wantStatus(t, "a revoked key", statusOf(err), codes.Unauthenticated)
	}
}
