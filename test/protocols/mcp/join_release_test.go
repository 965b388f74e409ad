//go:build release

package mcp

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
)

func TestTwoGateways(t *testing.T) {
	t.Parallel()
	env := append(testgateway.Servers(t), oneLaunchAttempt, "AETHER_STREAMS_PARTITIONS=2")
	a := runGateway(t, append(env, "AETHER_INSTANCE_ID=a"), "serve", "--migrate")
	b := runGateway(t, append(env, "AETHER_INSTANCE_ID=b"), "serve")
	serveBilling(a, nil)
	asked := b.host(b.url+"/mcp/ws/shop", b.user("ann", "shop"), modern).call("ask", arguments{"agent": "billing", "message": "What do I owe?"}).want(t, "input_required", "")
	a.host(a.url+"/mcp/ws/shop", a.user("ann", "shop"), legacy).
		call("ask", arguments{"task_id": asked.fields["task_id"], "message": "Savings"}).want(t, "completed", "Savings owes nothing.")
	testLaunch(t, a, b)
	testSessionOwner(t, a, b)
}
