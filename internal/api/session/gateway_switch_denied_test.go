//go:build integration

package session_test

import (
	"fmt"
	"sync"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl/limits"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
)

// A user can switch only to workspaces that the session's own token covers, regardless of their
// other tokens.
func TestSwitchNeedsACoveringToken(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	window(t, g, "1", "w", "w", "v")
	narrow := window(t, g, "2", "w", "w")
	if code := switched(t, narrow, "v", nil); code != "ERR_PERMISSION_DENIED" {
		t.Errorf("got %q", code)
	}
}

// A user with several workspaces who names none is in none until the first switch. A client without
// the extension gets no confirmation of a switch.
func TestUserWithoutAWorkspaceSwitches(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	user := gatewaytest.MustDial(t, g.Addr, g.UserToken("u", "w", "v"), &aetherv1.InitConnection{
		Identity: &aetherv1.InitConnection_User{User: &aetherv1.UserIdentity{UserId: "u", WindowId: "1"}},
	})
	agent := gatewaytest.MustDial(t, g.Addr, g.AgentToken("v", "echo"), gatewaytest.AgentInit("v", "echo", "1"))
	if code := gatewaytest.SendCode(user, gatewaytest.Chat("ag::v::echo::1", "none", "none")); code != "ERR_PERMISSION_DENIED" {
		t.Errorf("in no workspace: %s", code)
	}
	switchTo(user, "v")
	user.Send(gatewaytest.Chat("ag::v::echo::1", "x", "r"))
	m, err := user.Recv()
	if err != nil || m.GetReceipt().GetRequestId() != "r" {
		t.Fatalf("got %v, %v", m, err)
	}
	expectPayloads(t, agent, "x")
	agent.Send(gatewaytest.Chat("gu::v", "to all", "all"))
	expectPayloads(t, user, "to all")
	switchTo(user, "x")
	if e := user.Error(); e.GetCode() != "ERR_PERMISSION_DENIED" {
		t.Errorf("got %v", e)
	}
}

// A switch into a workspace at its session limit fails, and the user still counts in the old one.
func TestSwitchIntoAFullWorkspaceFails(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t, func(o *gateway.Options) { o.Limits = limits.Options{WorkspaceSessions: 1} })
	user := window(t, g, "1", "w", "w", "v", "x")
	there := window(t, g, "2", "v", "v", "x")
	if code := switched(t, user, "v", nil); code != "ERR_WORKSPACE_SWITCH_FAILED" {
		t.Errorf("got %q", code)
	}
	if code := switched(t, there, "x", nil); code != "" {
		t.Errorf("no limit: %q", code)
	}
	for _, ws := range []string{"v", "w"} { // to the freed place, and back
		if code := switched(t, user, ws, nil); code != "" {
			t.Errorf("%s: %q", ws, code)
		}
	}
}

// Switches above the rate limit are rejected with a retry delay, and change nothing.
func TestSwitchesAreRateLimited(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	user := window(t, g, "1", "w", "w", "v")
	const n = 300
	for i := range n {
		switchTo(user, []string{"v", "w"}[i%2])
	}
	refused := 0
	for range n {
		m := user.Until(func(m *aetherv1.DownstreamMessage) bool {
			return m.GetWorkspaceSwitched() != nil || m.GetError() != nil
		})
		if e := m.GetError(); e != nil {
			if refused++; e.GetCode() != "ERR_RATE_LIMITED" || e.GetRetryAfterMs() <= 0 {
				t.Fatalf("got %v", e)
			}
		}
	}
	t.Logf("%d of %d refused", refused, n)
	for deadline := time.Now().Add(waitLimit); switched(t, user, "v", nil) != ""; {
		if time.Now().After(deadline) {
			t.Fatal("the switch stays throttled")
		}
	}
}

// A drain also disconnects the users that are switching workspaces.
func TestSwitchDuringADrain(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	var users sync.WaitGroup
	for i := range 5 {
		user := window(t, g, fmt.Sprint(i), "w", "w", "v")
		switched := make(chan struct{})
		users.Go(func() {
			for n := range 40 {
				switchTo(user, []string{"v", "w"}[n%2])
				if n == 5 {
					close(switched)
				}
			}
			user.CloseSend()
		})
		<-switched
		users.Go(func() {
			for {
				if _, err := user.Recv(); err != nil {
					return
				}
			}
		})
	}
	g.Stop()
	users.Wait()
	if n := g.Sessions.Count(); n != 0 {
		t.Errorf("%d sessions are left", n)
	}
}
