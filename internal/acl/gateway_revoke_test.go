//go:build integration

package acl_test

import (
	"testing"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/auth/trust"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/store"
)

// A key that one gateway created connects at the other at once, and its session ends when the first
// revokes it. Other sessions continue, and messages sent meanwhile stay in the backlog.
func TestKeyIsRevokedOnAnotherGateway(t *testing.T) {
	t.Parallel()
	c := gatewaytest.NewCluster(t)
	text, key, err := c.A.Trust.CreateKey(t.Context(), trust.NewKey{
		Name: "build", ExpiresAt: time.Now().Add(time.Hour),
		Claims: auth.Claims{Kind: auth.KindAgent, Workspaces: []string{"w"}, Impl: "echo", Spec: "1"},
	})
	if err != nil {
		t.Fatal(err)
	}
	init := gatewaytest.AgentInit("w", "echo", "1")
	init.Credentials = map[string]string{"x-api-key": text}
	agent := gatewaytest.MustDial(t, c.B.Addr, "", init)
	if got := agent.Ack.GetCredentialExpiresAtMs(); got != key.ExpiresAt.UnixMilli() {
		t.Errorf("expires at %d, want %d", got, key.ExpiresAt.UnixMilli())
	}
	user := c.User(t, c.B)
	gatewaytest.SendNumbers(user, 1, 1)
	last := gatewaytest.ExpectNumbers(t, agent, 1, 1)
	agent.Acknowledge(&aetherv1.DeliveryAck{UpTo: last.GetDeliveryId()})
	agent.Heartbeat()

	if _, _, err := c.A.Trust.RevokeKey(t.Context(), "build", "op"); err != nil {
		t.Fatal(err)
	}
	gatewaytest.ExpectRevoked(t, agent)
	for _, g := range []*gatewaytest.Gateway{c.A, c.B} {
		init := gatewaytest.AgentInit("w", "echo", "1")
		init.Credentials = map[string]string{"x-api-key": text}
		if _, err := gatewaytest.Dial(t, g.Addr, "", init); status.Code(err) != codes.Unauthenticated {
			t.Errorf("a revoked key connects: %v", err)
		}
	}
	gatewaytest.SendNumbers(user, 2, 2)
	gatewaytest.ExpectNumbers(t, c.Agent(t, c.A, nil), 2, 2)
}

// A revocation by id, subject, user or identity applies on every gateway, and only to the matching
// tokens.
func TestTokensAreRevoked(t *testing.T) {
	t.Parallel()
	c := gatewaytest.NewCluster(t)
	const subject = "somebody"
	long := time.Now().Add(-time.Hour)
	agent := func(g *gatewaytest.Gateway, spec, id, subject string) *gatewaytest.Peer {
		return gatewaytest.MustDial(t, g.Addr, g.Token(auth.Claims{
			Kind: auth.KindAgent, Workspaces: []string{"w"}, Impl: "echo", Spec: spec, ID: id, Subject: subject, IssuedAt: long,
		}), gatewaytest.AgentInit("w", "echo", spec))
	}
	user := func(g *gatewaytest.Gateway, user, window string) *gatewaytest.Peer {
		return gatewaytest.MustDial(t, g.Addr, g.Token(auth.Claims{Kind: auth.KindUser, Workspaces: []string{"w"}, User: user, IssuedAt: long}),
			gatewaytest.UserInit(user, window))
	}
	byID, other := agent(c.B, "1", "jti-1", "a"), agent(c.B, "2", "jti-2", "b")
	bySubject, alsoBySubject := agent(c.A, "3", "jti-3", subject), agent(c.B, "4", "jti-4", subject)
	byIdentity := agent(c.B, "5", "jti-5", "c")
	alice, aliceToo, bob := user(c.A, "alice", "1"), user(c.B, "alice", "2"), user(c.B, "bob", "1")

	for _, r := range []struct {
		revocation store.Revocation
		ended      []*gatewaytest.Peer
	}{
		{store.Revocation{What: store.RevokedToken, ID: "jti-1"}, []*gatewaytest.Peer{byID}},
		{store.Revocation{What: store.RevokedSubject, ID: subject}, []*gatewaytest.Peer{bySubject, alsoBySubject}},
		{store.Revocation{What: store.RevokedIdentity, ID: "ag::w::echo::5"}, []*gatewaytest.Peer{byIdentity}},
		{store.Revocation{What: store.RevokedUser, ID: "alice"}, []*gatewaytest.Peer{alice, aliceToo}},
	} {
		if err := c.A.Trust.Revoke(t.Context(), r.revocation); err != nil {
			t.Fatal(err)
		}
		for _, p := range r.ended {
			gatewaytest.ExpectRevoked(t, p)
		}
	}
	other.Heartbeat()
	bob.Heartbeat()
	// A new token of the same subject is valid. The old one is not, even for reauthentication.
	init := func() *aetherv1.InitConnection { return gatewaytest.AgentInit("w", "echo", "3") }
	claims := auth.Claims{Kind: auth.KindAgent, Workspaces: []string{"w"}, Impl: "echo", Spec: "3", Subject: subject, IssuedAt: long}
	old := c.B.Token(claims)
	if _, err := gatewaytest.Dial(t, c.B.Addr, old, init()); status.Code(err) != codes.Unauthenticated {
		t.Errorf("a revoked token connects: %v", err)
	}
	claims.IssuedAt = time.Now().Add(2 * time.Second)
	again := gatewaytest.MustDial(t, c.B.Addr, c.B.Token(claims), init())
	if done, refusal := again.Reauthenticate(old); done != nil || refusal.GetCode() != "ERR_UNAUTHENTICATED" {
		t.Errorf("reauthenticated with a revoked token: %v, %v", done, refusal)
	}
	again.Heartbeat()
}
