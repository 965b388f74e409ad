//go:build integration

package session_test

import (
	"math"
	"strings"
	"testing"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
)

// An unknown session id neither displaces a holder nor blocks a free identity (delivery rule L5).
func TestMalformedResumeIDs(t *testing.T) {
	t.Parallel()
	c := gatewaytest.NewCluster(t)
	for _, id := range []string{"nonsense", "\x00", "*", "5:a\r\n", strings.Repeat("x", 100_000)} {
		init := gatewaytest.AgentInit("w", "echo", "1")
		init.ResumeSessionId = id
		holder := gatewaytest.MustDial(t, c.A.Addr, c.Token, init)
		if holder.Ack.GetResumed() {
			t.Errorf("%.20q was resumed", id)
		}
		if _, err := gatewaytest.Dial(t, c.B.Addr, c.Token, init); status.Code(err) != codes.AlreadyExists {
			t.Errorf("%.20q beside a holder: %v", id, err)
		}
		_ = holder.Leave()
	}
}

// A window of 0 selects the default, and one above the limit is capped.
func TestWindowsOutOfRange(t *testing.T) {
	t.Parallel()
	for asked, given := range map[uint32]int{0: 3, math.MaxUint32: 5} {
		g := gatewaytest.Start(t, func(o *gateway.Options) { o.MaxUnacked, o.MaxWindow = 3, 5 })
		init := gatewaytest.AgentInit("w", "echo", "1")
		init.Delivery.MaxUnacked = asked
		agent := gatewaytest.MustDial(t, g.Addr, g.AgentToken("w", "echo"), init)
		gatewaytest.SendNumbers(gatewaytest.MustDial(t, g.Addr, g.UserToken("u", "w"), gatewaytest.UserInit("u", "1")), 1, given+1)
		last := gatewaytest.ExpectNumbers(t, agent, 1, given)
		agent.Up(heartbeat)
		if m := agent.Until(func(m *aetherv1.DownstreamMessage) bool { return m.GetHeartbeat() != nil || m.GetMsg() != nil }); m.GetMsg() != nil {
			t.Fatalf("a client that asks for a window of %d gets more than %d", asked, given)
		}
		agent.Acknowledge(&aetherv1.DeliveryAck{UpTo: last.GetDeliveryId()})
		gatewaytest.ExpectNumbers(t, agent, given+1, given+1)
	}
}

var heartbeat = &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_Heartbeat{Heartbeat: &aetherv1.Heartbeat{}}}

// A flood of heartbeats gets coalesced responses, and the session continues.
func TestFloodOfHeartbeats(t *testing.T) {
	t.Parallel()
	const flood = 20_000
	g := gatewaytest.Start(t)
	user := gatewaytest.MustDial(t, g.Addr, g.UserToken("u", "w"), gatewaytest.UserInit("u", "1"))
	for range flood {
		user.Up(heartbeat)
	}
	user.Send(gatewaytest.Chat(gatewaytest.Echo, "after", "after"))
	answers := 0
	user.Until(func(m *aetherv1.DownstreamMessage) bool {
		if m.GetHeartbeat() != nil {
			answers++
		}
		return m.GetReceipt() != nil
	})
	if answers == 0 || answers >= flood {
		t.Errorf("%d answers to %d heartbeats", answers, flood)
	}
}
