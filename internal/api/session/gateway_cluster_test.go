//go:build integration

package session_test

import (
	"strings"
	"testing"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
)

// Two gateways never give one identity to two sessions, and the error does not reveal the holder.
func TestIdentityIsHeldElsewhere(t *testing.T) {
	t.Parallel()
	c := gatewaytest.NewCluster(t)
	holder := c.Agent(t, c.A, nil)
	_, err := gatewaytest.Dial(t, c.B.Addr, c.Token, gatewaytest.AgentInit("w", "echo", "1"))
	if status.Code(err) != codes.AlreadyExists {
		t.Fatalf("got %v", err)
	}
	if text := err.Error(); strings.Contains(text, holder.SessionID()) {
		t.Fatalf("the error reveals the holder's session id: %s", text)
	}
	user := c.User(t, c.B)
	stale := gatewaytest.AgentInit("w", "echo", "1")
	stale.ResumeSessionId = user.SessionID()
	if _, err := gatewaytest.Dial(t, c.B.Addr, c.Token, stale); status.Code(err) != codes.AlreadyExists {
		t.Fatalf("with another client's session: %v", err)
	}
	// The holder still receives a message from the other gateway.
	gatewaytest.SendNumbers(user, 1, 1)
	gatewaytest.ExpectNumbers(t, holder, 1, 1)
}

// A consumer acks 500 of 2,000 messages and resumes on another gateway, while the first still
// considers it connected. It continues with 501 at once, and redeliveries are flagged (delivery
// rules L4, L5, S7).
func TestResumeElsewhere(t *testing.T) {
	t.Parallel()
	c := gatewaytest.NewCluster(t)
	old := c.Agent(t, c.A, nil)
	user := c.User(t, c.B)
	gatewaytest.SendNumbers(user, 1, 2000)
	at := gatewaytest.ExpectNumbers(t, old, 1, 500)
	old.Acknowledge(&aetherv1.DeliveryAck{UpTo: at.GetDeliveryId()})
	gatewaytest.ExpectNumbers(t, old, 501, 600)
	old.Heartbeat() // the gateway has read the ack
	began := time.Now()
	agent := c.Agent(t, c.B, old)
	if !agent.Ack.GetResumed() || agent.SessionID() == old.SessionID() || agent.Ack.GetEpoch() <= old.Ack.GetEpoch() {
		t.Errorf("got %v after %v", agent.Ack, old.Ack)
	}
	if m := gatewaytest.ExpectNumbers(t, agent, 501, 501); !m.GetRedelivered() {
		t.Errorf("a redelivery is not flagged: %v", m)
	}
	t.Logf("the first message came after %v", time.Since(began))
	signal := old.Until(func(m *aetherv1.DownstreamMessage) bool { return m.GetSignal() != nil }).GetSignal()
	if signal.GetCode() != "SUPERSEDED" || signal.GetType() != aetherv1.Signal_SIGNAL_TYPE_FORCE_DISCONNECT {
		t.Errorf("got %v", signal)
	}
	if _, err := old.Recv(); status.Code(err) != codes.Aborted {
		t.Errorf("the old stream ended with %v", err)
	}
	gatewaytest.ExpectNumbers(t, agent, 502, 2000)
	gatewaytest.SendNumbers(user, 2001, 2001)
	if m := gatewaytest.ExpectNumbers(t, agent, 2001, 2001); m.GetRedelivered() {
		t.Errorf("a first delivery is flagged: %v", m)
	}
}

// Every gateway reports an identity's connection status, but only to callers that may send to it.
func TestConnectionStatus(t *testing.T) {
	t.Parallel()
	c := gatewaytest.NewCluster(t)
	holder := c.Agent(t, c.A, nil)
	user := c.User(t, c.B)
	ask := func(kind, id string) *aetherv1.ConnectionStatusResponse {
		t.Helper()
		user.Up(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_ConnectionStatusRequest{
			ConnectionStatusRequest: &aetherv1.ConnectionStatusRequest{
				RequestId: id, Principal: &aetherv1.PrincipalRef{PrincipalType: kind, PrincipalId: id},
			},
		}})
		answer := user.Until(func(m *aetherv1.DownstreamMessage) bool { return m.GetConnectionStatusResponse() != nil }).GetConnectionStatusResponse()
		if answer.GetRequestId() != id {
			t.Errorf("got %v for %s", answer, id)
		}
		return answer
	}
	until := func(id string, connected bool) {
		t.Helper()
		for deadline := time.Now().Add(waitLimit); ; {
			answer := ask("agent", id)
			if answer.GetOk() && answer.GetConnected() == connected && (answer.GetLastSeenAt() > 0) == connected {
				return
			}
			if time.Now().After(deadline) {
				t.Fatalf("%s: %v", id, answer)
			}
		}
	}
	until(gatewaytest.Echo, true)
	until("ag::w::echo::2", false)
	if answer := ask("USER", "us::u::1"); !answer.GetConnected() {
		t.Errorf("itself: %v", answer)
	}
	for _, refused := range []struct{ kind, id, code string }{
		{"agent", "ag::other::echo::1", "ERR_PERMISSION_DENIED"},
		{"service", "sv::i::s", "ERR_PERMISSION_DENIED"},
		{"orchestrator", "orc::i::s", "ERR_PERMISSION_DENIED"},
		{"user", gatewaytest.Echo, "ERR_INVALID_ARGUMENT"},
		{"agent", "ga::w", "ERR_INVALID_ARGUMENT"},
		{"agent", "", "ERR_INVALID_ARGUMENT"},
		{"", "ag::w::echo::2", "ERR_INVALID_ARGUMENT"},
		{"user", "somebody", "ERR_INVALID_ARGUMENT"},
	} {
		answer := ask(refused.kind, refused.id)
		if answer.GetOk() || answer.GetConnected() || !strings.HasPrefix(answer.GetError(), refused.code+": ") {
			t.Errorf("%v: %v", refused, answer)
		}
	}
	_ = holder.Leave()
	until(gatewaytest.Echo, false)
}
