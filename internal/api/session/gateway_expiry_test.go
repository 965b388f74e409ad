//go:build integration

package session_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/store"
)

// clockedGateway is a gateway whose clock the test advances.
type clockedGateway struct {
	*gatewaytest.Gateway
	clock *gatewaytest.Clock
}

func newClockedGateway(t *testing.T, options ...gatewaytest.Option) *clockedGateway {
	t.Helper()
	clock := &gatewaytest.Clock{}
	return &clockedGateway{gatewaytest.Start(t, append(options, gatewaytest.WithClock(clock))...), clock}
}

// tokenLife is so long that real time does not matter in these tests.
const tokenLife = 1000 * time.Second

// token returns an agent's token that is issued now and valid for a duration.
func (m *clockedGateway) token(spec string, lasts time.Duration) string {
	now := m.clock.Now()
	return m.Token(auth.Claims{
		Kind: auth.KindAgent, Workspaces: []string{"w"}, Impl: "echo", Spec: spec, IssuedAt: now, ExpiresAt: now.Add(lasts),
	})
}

func (m *clockedGateway) agent(t *testing.T, spec, token string) *gatewaytest.Peer {
	t.Helper()
	return gatewaytest.MustDial(t, m.Addr, token, gatewaytest.AgentInit("w", "echo", spec))
}

// expiring waits for the expiry warning, and returns its time.
func expiring(p *gatewaytest.Peer) int64 {
	return p.Until(func(f *aetherv1.DownstreamMessage) bool { return f.GetCredentialExpiring() != nil }).GetCredentialExpiring().GetExpiresAtMs()
}

// A client is warned once, after three quarters of its token's lifetime. After the expiry, the
// gateway ignores its frames, delivers nothing, and ends the stream.
func TestTokenWarningAndExpiry(t *testing.T) {
	t.Parallel()
	m := newClockedGateway(t)
	agent := m.agent(t, "1", m.token("1", tokenLife))
	other := m.agent(t, "2", m.token("2", 10*tokenLife))
	ends := agent.Ack.GetCredentialExpiresAtMs()

	m.clock.Forward(tokenLife * 74 / 100)
	warned := false
	agent.Up(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_Heartbeat{Heartbeat: &aetherv1.Heartbeat{}}})
	agent.Until(func(f *aetherv1.DownstreamMessage) bool {
		warned = warned || f.GetCredentialExpiring() != nil
		return f.GetHeartbeat() != nil
	})
	if warned {
		t.Error("warned before three quarters of the lifetime")
	}
	m.clock.Forward(tokenLife * 2 / 100)
	if at := expiring(agent); at != ends {
		t.Errorf("warned of %d, the token ends at %d", at, ends)
	}
	agent.Send(gatewaytest.Chat("ag::w::echo::2", "before", "before"))
	if r := agent.Receipt(); r.GetRequestId() != "before" {
		t.Fatalf("got %v", r)
	}
	expectPayloads(t, other, "before")

	m.clock.Forward(tokenLife)
	agent.Send(gatewaytest.Chat("ag::w::echo::2", "after", "after"))
	other.Send(gatewaytest.Chat("ag::w::echo::1", "late", "late"))
	if r := other.Receipt(); r.GetRequestId() != "late" {
		t.Fatalf("got %v", r)
	}
	err := agent.Ended(func(f *aetherv1.DownstreamMessage) {
		if f.GetMsg() != nil || f.GetReceipt() != nil || f.GetCredentialExpiring() != nil {
			t.Errorf("after the expiry came %v", f)
		}
	})
	if status.Code(err) != codes.Unauthenticated {
		t.Errorf("ended with %v", err)
	}
	// The message stays in the backlog for a client with a valid token. The send after the expiry
	// is not stored.
	again := m.agent(t, "1", m.token("1", tokenLife))
	expectPayloads(t, again, "late")
	again.Send(gatewaytest.Chat("ag::w::echo::2", "again", "again"))
	expectPayloads(t, other, "again")
}

// A client without the extension gets no warning, but its session still ends.
func TestTokenExpiresWithoutTheExtension(t *testing.T) {
	t.Parallel()
	m := newClockedGateway(t)
	init := gatewaytest.AgentInit("w", "echo", "1")
	init.Delivery = nil
	agent := gatewaytest.MustDial(t, m.Addr, m.token("1", tokenLife), init)
	m.clock.Forward(2 * tokenLife)
	err := agent.Ended(func(f *aetherv1.DownstreamMessage) {
		if f.GetConfig() == nil {
			t.Errorf("got %v", f)
		}
	})
	if status.Code(err) != codes.Unauthenticated {
		t.Errorf("ended with %v", err)
	}
}

// A session continues with a new token for the same identity. An invalid token, or one for another
// identity, is rejected, and the old one stays in force.
func TestSessionContinuesWithANewToken(t *testing.T) {
	t.Parallel()
	m := newClockedGateway(t)
	agent := m.agent(t, "1", m.token("1", tokenLife))
	user := gatewaytest.MustDial(t, m.Addr, m.UserToken("u", "w"), gatewaytest.UserInit("u", "1"))

	good := m.token("1", 2*tokenLife)
	for _, c := range []struct{ what, token, code string }{
		{"no token", "", "ERR_UNAUTHENTICATED"},
		{"no JWT", "x.y.z", "ERR_UNAUTHENTICATED"},
		{"a broken signature", good[:len(good)-8] + "AAAAAAAA", "ERR_UNAUTHENTICATED"},
		{"an expired one", m.token("1", -time.Minute), "ERR_UNAUTHENTICATED"},
		{"one within the leeway of a connect", m.token("1", -time.Second), "ERR_UNAUTHENTICATED"},
		{"another specifier", m.token("2", tokenLife), "ERR_PERMISSION_DENIED"},
		{"another kind", m.UserToken("u", "w"), "ERR_PERMISSION_DENIED"},
		{"another workspace", m.AgentToken("v", "echo"), "ERR_PERMISSION_DENIED"},
	} {
		if done, refusal := agent.Reauthenticate(c.token); done != nil || refusal.GetCode() != c.code {
			t.Errorf("%s: %v, %v, want %s", c.what, done, refusal, c.code)
		}
	}
	user.Send(gatewaytest.Chat("ag::w::echo::1", "still", "still"))
	expectPayloads(t, agent, "still")

	done, refusal := agent.Reauthenticate(good)
	if refusal != nil || done.GetExpiresAtMs() <= agent.Ack.GetCredentialExpiresAtMs() {
		t.Fatalf("got %v, %v", done, refusal)
	}
	m.clock.Forward(tokenLife + time.Minute) // the old token has expired
	agent.Heartbeat()
	user.Send(gatewaytest.Chat("ag::w::echo::1", "on", "on"))
	expectPayloads(t, agent, "on")
	m.clock.Forward(tokenLife / 2)
	if at := expiring(agent); at != done.GetExpiresAtMs() {
		t.Errorf("warned of %d, want %d", at, done.GetExpiresAtMs())
	}
}

// From the response on, the session has exactly the workspaces of the new token.
func TestReauthenticateChangesWhatIsCovered(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	token := func(workspaces ...string) string {
		return g.Token(auth.Claims{Kind: auth.KindService, Workspaces: workspaces, Impl: "mail", Spec: "1"})
	}
	service := gatewaytest.MustDial(t, g.Addr, token("a"), &aetherv1.InitConnection{
		Identity: &aetherv1.InitConnection_Service{Service: &aetherv1.ServiceIdentity{Implementation: "mail", Specifier: "1"}},
		Delivery: &aetherv1.DeliveryOptions{},
	})
	reaches := func(workspace string) bool {
		service.Send(gatewaytest.Chat("ag::"+workspace+"::echo::1", "r", "x"))
		f := service.Until(func(f *aetherv1.DownstreamMessage) bool { return f.GetReceipt() != nil || f.GetError() != nil })
		return f.GetReceipt() != nil
	}
	for _, covered := range [][]string{{"a"}, {"a", "b"}, {"b"}} {
		if _, refusal := service.Reauthenticate(token(covered...)); refusal != nil {
			t.Fatal(refusal)
		}
		for _, ws := range []string{"a", "b"} {
			want := ws == covered[0] || ws == covered[len(covered)-1]
			if got := reaches(ws); got != want {
				t.Errorf("with a token for %v, %s is reached: %v", covered, ws, got)
			}
		}
	}
}

// A user who named no workspace at connect is still in one, and a new token must cover it.
// Otherwise the session would stay in a workspace that no credential covers.
func TestReauthenticateOfAUserCoversItsWorkspace(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	user := gatewaytest.MustDial(t, g.Addr, g.UserToken("ann", "a"), gatewaytest.UserInit("ann", "1"))
	if done, refusal := user.Reauthenticate(g.UserToken("ann", "b")); done != nil || refusal.GetCode() != "ERR_PERMISSION_DENIED" {
		t.Errorf("a token for another workspace: %v, %v", done, refusal)
	}
	for _, workspaces := range [][]string{{"a"}, {"b", "a"}} {
		if _, refusal := user.Reauthenticate(g.UserToken("ann", workspaces...)); refusal != nil {
			t.Errorf("a token for %v: %v", workspaces, refusal)
		}
	}
}

// A new token need not cover a workspace to which an operator has added the user. The session ends
// when the override is cleared.
func TestReauthenticateWithAMembershipOverride(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	op := gatewaytest.Operator(t, g.Addr, g.OperatorToken("ops"))
	rule := func(ruling string) {
		t.Helper()
		if _, err := op.RuleMember(gatewaytest.Within(t, waitLimit), &adminv1.RuleMemberRequest{Workspace: "b", User: "u", Ruling: ruling}); err != nil {
			t.Fatal(err)
		}
	}
	gatewaytest.MustDial(t, g.Addr, g.AgentToken("b", "echo"), gatewaytest.AgentInit("b", "echo", "1")) // creates it
	rule("in")
	user := window(t, g, "1", "a", "a")
	for start := time.Now(); ; <-time.After(20 * time.Millisecond) {
		code := switched(t, user, "b", nil)
		if code == "" {
			break
		}
		if time.Since(start) > waitLimit {
			t.Fatal("not switched: ", code)
		}
	}
	if _, refusal := user.Reauthenticate(g.UserToken("u", "a")); refusal != nil {
		t.Errorf("a token like the first one: %v", refusal)
	}
	rule("none")
	gatewaytest.ExpectDenied(t, user, "MEMBERSHIP_REVOKED")
}

// An engine holds leases on the workspaces of its token, so a new token cannot change them.
func TestReauthenticateOfAnEngine(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	token := func(workspaces ...string) string {
		return g.Token(auth.Claims{Kind: auth.KindWorkflowEngine, Workspaces: workspaces, Spec: "1"})
	}
	engine := gatewaytest.MustDial(t, g.Addr, token("a", "b"), &aetherv1.InitConnection{
		Identity: &aetherv1.InitConnection_WorkflowEngine{WorkflowEngine: &aetherv1.WorkflowEngineIdentity{InstanceId: "1"}},
		Delivery: &aetherv1.DeliveryOptions{},
	})
	for _, other := range [][]string{{"a"}, {"a", "b", "c"}, {"*"}} {
		if done, refusal := engine.Reauthenticate(token(other...)); done != nil || refusal.GetCode() != "ERR_PERMISSION_DENIED" {
			t.Errorf("%v: %v, %v", other, done, refusal)
		}
	}
	if _, refusal := engine.Reauthenticate(token("b", "a")); refusal != nil {
		t.Error(refusal)
	}
}

// slowMembers is a store whose membership writes block on demand, until the test releases them.
type slowMembers struct {
	store.Store
	hang    chan struct{} // closed to start blocking
	release chan struct{}
}

func (s *slowMembers) LearnMembership(ctx context.Context, user string, workspaces []string, until time.Time) error {
	select {
	case <-s.hang:
		select {
		case <-s.release:
		case <-ctx.Done():
			return ctx.Err()
		}
	default:
	}
	return s.Store.LearnMembership(ctx, user, workspaces, until)
}

// A slow credential check does not delay the client's sends, and only a few checks are in flight.
func TestReauthenticateDoesNotStallReceive(t *testing.T) {
	t.Parallel()
	slow := &slowMembers{hang: make(chan struct{}), release: make(chan struct{})}
	g := gatewaytest.Start(t, gatewaytest.Shared(t), func(o *gateway.Options) {
		slow.Store, o.Store = o.Store, slow
	})
	user := gatewaytest.MustDial(t, g.Addr, g.UserToken("u", "w"), gatewaytest.UserInit("u", "1"))
	close(slow.hang)
	const asked = 20
	for range asked {
		user.Up(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_Reauthenticate{
			Reauthenticate: &aetherv1.Reauthenticate{Credentials: map[string]string{"authorization": g.UserToken("u", "w")}},
		}})
	}
	for i := range 10 {
		user.Send(gatewaytest.Chat("gu::w", fmt.Sprint(i), "x"))
	}
	refused, receipts := 0, 0
	count := func(f *aetherv1.DownstreamMessage) {
		switch {
		case f.GetReceipt() != nil:
			receipts++
		case f.GetError().GetCode() == "ERR_RATE_LIMITED" && f.GetError().GetRetryAfterMs() > 0:
			refused++
		case f.GetError() != nil || f.GetReauthenticated() != nil:
			t.Errorf("got %v", f)
		}
	}
	user.Until(func(f *aetherv1.DownstreamMessage) bool { count(f); return receipts == 10 })
	close(slow.release)
	done := 0
	user.Until(func(f *aetherv1.DownstreamMessage) bool {
		if f.GetReauthenticated() != nil {
			done++
			return done+refused == asked
		}
		count(f)
		return false
	})
	if done == 0 || done > 6 {
		t.Errorf("%d of %d were in flight", done, asked)
	}
}
