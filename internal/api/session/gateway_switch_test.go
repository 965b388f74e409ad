//go:build integration

package session_test

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"testing"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/session"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

func switchTo(peer *gatewaytest.Peer, workspace string) {
	peer.Up(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_SwitchWorkspace{SwitchWorkspace: &aetherv1.SwitchWorkspace{NewWorkspaceId: workspace}}})
}

// switched switches the workspace and returns the error code, or "" on success. It passes earlier
// frames to seen, which may be nil.
func switched(t *testing.T, peer *gatewaytest.Peer, workspace string, seen func(*aetherv1.DownstreamMessage)) (refusal string) {
	t.Helper()
	switchTo(peer, workspace)
	m := peer.Until(func(m *aetherv1.DownstreamMessage) bool {
		if m.GetWorkspaceSwitched() != nil || m.GetError().GetDetails()["frame"] == "switch_workspace" {
			return true
		}
		if seen != nil {
			seen(m)
		}
		return false
	})
	if e := m.GetError(); e != nil {
		return e.GetCode()
	}
	if got := m.GetWorkspaceSwitched().GetWorkspace(); got != workspace {
		t.Errorf("switched to %q, not %q", got, workspace)
	}
	return ""
}

// window connects a window of user u, whose token covers workspaces. The window starts in the
// workspace in, or in none if that is "".
func window(t *testing.T, g *gatewaytest.Gateway, name, in string, workspaces ...string) *gatewaytest.Peer {
	t.Helper()
	init := gatewaytest.UserInit("u", name)
	init.Workspace = in
	return gatewaytest.MustDial(t, g.Addr, g.UserToken("u", workspaces...), init)
}

// bridge connects a bridge, which may send to every workspace.
func bridge(t *testing.T, g *gatewaytest.Gateway) *gatewaytest.Peer {
	t.Helper()
	return bridgeCalled(t, g, "1")
}

func bridgeCalled(t *testing.T, g *gatewaytest.Gateway, name string) *gatewaytest.Peer {
	t.Helper()
	token := g.Token(auth.Claims{Kind: auth.KindBridge, Workspaces: []string{"*"}, Impl: "i", Spec: "*"})
	return gatewaytest.MustDial(t, g.Addr, token, &aetherv1.InitConnection{
		Identity: &aetherv1.InitConnection_Bridge{Bridge: &aetherv1.BridgeIdentity{Implementation: "i", Specifier: name}},
		Delivery: &aetherv1.DeliveryOptions{AckMode: aetherv1.AckMode_ACK_MODE_CLIENT},
	})
}

// broadcastIn sends to each shared address of u in a workspace, and waits for the receipts.
func broadcastIn(t *testing.T, from *gatewaytest.Peer, workspace, text string) {
	t.Helper()
	for _, to := range []string{"gu::" + workspace, "uw::u::" + workspace, "pg::" + workspace} {
		if code := gatewaytest.SendCode(from, gatewaytest.Chat(to, text+" "+workspace, to)); code != "" {
			t.Fatalf("%s: %s", to, code)
		}
	}
}

// expectBroadcasts expects a peer's next messages to be those on a workspace's three shared
// addresses.
func expectBroadcasts(t *testing.T, peer *gatewaytest.Peer, workspace, text string) {
	t.Helper()
	for range 3 {
		if m := peer.Message(); string(m.GetPayload()) != text+" "+workspace {
			t.Fatalf("got %q by %s, want the broadcast in %s", m.GetPayload(), m.GetTopic(), workspace)
		}
	}
}

// Users switch workspaces on two gateways.
func TestWorkspaceSwitch(t *testing.T) {
	t.Parallel()
	r := gatewaytest.NewDeployment(t, "w", "v", "x")
	t.Run("a user changes workspaces", func(t *testing.T) { changes(t, r) })
	t.Run("a slow reader's queue is dropped", func(t *testing.T) { slow(t, r) })
	t.Run("nothing of the old workspace", func(t *testing.T) { canaries(t, r) })
	t.Run("an override applies to the user's current workspace", func(t *testing.T) { overrides(t, r) })
}

// changes: frames pipelined before and after a switch use the old and the new workspace. A denied
// switch leaves the user in the old one.
func changes(t *testing.T, r *gatewaytest.Deployment) {
	user := window(t, r.A, "1", "w", "w", "v")
	other := bridge(t, r.B)
	for _, ws := range []string{"w", "v", "x"} {
		r.Agent(t, r.A, ws, "1")
	}
	broadcastIn(t, other, "w", "1")
	expectBroadcasts(t, user, "w", "1")
	for name, code := range map[string]string{
		"x": "ERR_PERMISSION_DENIED", "nowhere": "ERR_PERMISSION_DENIED", "": "ERR_INVALID_ARGUMENT", "a b": "ERR_INVALID_ARGUMENT",
		"a::b": "ERR_INVALID_ARGUMENT", "receiver1": "ERR_INVALID_ARGUMENT", strings.Repeat("x", 200): "ERR_INVALID_ARGUMENT",
	} {
		if got := switched(t, user, name, nil); got != code {
			t.Errorf("%q: %s, want %s", name, got, code)
		}
	}
	broadcastIn(t, other, "w", "2")
	expectBroadcasts(t, user, "w", "2")
	// Pipelined.
	user.Send(gatewaytest.Chat("ag::w::echo::1", "before", "before"))
	switchTo(user, "v")
	user.Send(gatewaytest.Chat("ag::v::echo::1", "after", "after"))
	user.Send(gatewaytest.Chat("ag::w::echo::1", "late", "late"))
	outcome := map[string]string{}
	for len(outcome) < 4 {
		m := user.Until(func(m *aetherv1.DownstreamMessage) bool {
			return m.GetReceipt() != nil || m.GetError() != nil || m.GetWorkspaceSwitched() != nil
		})
		switch {
		case m.GetReceipt() != nil:
			outcome[m.GetReceipt().GetRequestId()] = "stored"
		case m.GetError() != nil:
			outcome[m.GetError().GetRequestId()] = m.GetError().GetCode()
		default:
			outcome["switched"] = m.GetWorkspaceSwitched().GetWorkspace()
		}
	}
	want := map[string]string{"before": "stored", "after": "stored", "late": "ERR_PERMISSION_DENIED", "switched": "v"}
	if fmt.Sprint(outcome) != fmt.Sprint(want) {
		t.Errorf("got %v, want %v", outcome, want)
	}
	broadcastIn(t, other, "w", "3")
	broadcastIn(t, other, "v", "3")
	expectBroadcasts(t, user, "v", "3")
	// To the current workspace, and back.
	for _, ws := range []string{"v", "w"} {
		if code := switched(t, user, ws, nil); code != "" {
			t.Errorf("%s: %s", ws, code)
		}
	}
	broadcastIn(t, other, "v", "4")
	broadcastIn(t, other, "w", "4")
	expectBroadcasts(t, user, "w", "4")
	if list, _ := r.A.Sessions.List(session.Filter{IdentityPrefix: "us::u::1"}, 1); len(list) != 1 || list[0].Workspace != "w" {
		t.Errorf("listed as %+v", list)
	}
	// Only users can switch.
	agent := r.Agent(t, r.B, "w", "2")
	if code := switched(t, agent, "v", nil); code != "ERR_INVALID_PRINCIPAL" {
		t.Errorf("an agent: %s", code)
	}
}

// slow: queued messages and gap notices of the old workspace do not arrive after the switch.
func slow(t *testing.T, r *gatewaytest.Deployment) {
	user := window(t, r.A, "slow", "w", "w", "v")
	other := bridgeCalled(t, r.B, "fast")
	large := strings.Repeat("x", 32<<10)
	for i := range 100 { // more than the queue and the transport's buffers hold
		other.Send(gatewaytest.Chat("gu::w", large, fmt.Sprint(i)))
	}
	for range 100 {
		other.Receipt()
	}
	switchTo(user, "v")
	testwait.Eventually(t, "the user is in the other workspace", func() bool {
		list, _ := r.A.Sessions.List(session.Filter{IdentityPrefix: "us::u::slow"}, 1)
		return len(list) == 1 && list[0].Workspace == "v"
	})
	broadcastIn(t, other, "v", "after")
	before := 0
	user.Until(func(m *aetherv1.DownstreamMessage) bool {
		if m.GetMsg() != nil {
			before++
		}
		return m.GetWorkspaceSwitched() != nil
	})
	if before == 100 {
		t.Error("nothing was dropped: the test proves nothing")
	}
	marks := 0
	user.Until(func(m *aetherv1.DownstreamMessage) bool {
		if m.GetGap() != nil || m.GetMsg() != nil && string(m.GetMsg().GetPayload()) != "after v" {
			t.Errorf("after the change: %.100v", m)
		} else if m.GetMsg() != nil {
			marks++
		}
		return marks == 3
	})
}

// canaries: users switch workspaces while two gateways broadcast in both. Between a switch and the
// next request for one, nothing from another workspace arrives, and every message sent after the
// switch does.
func canaries(t *testing.T, r *gatewaytest.Deployment) {
	windows, rounds := 6, 8
	if testtier.Long() {
		windows, rounds = 20, 50 // 1,000 in all
	}
	stop := make(chan struct{})
	var writers, users sync.WaitGroup
	for i, g := range []*gatewaytest.Gateway{r.A, r.B} {
		from := bridgeCalled(t, g, fmt.Sprint("writer", i))
		writers.Go(func() {
			for n := 0; ; n++ {
				select {
				case <-stop:
					return
				default:
				}
				for _, ws := range []string{"w", "v"} {
					for _, to := range []string{"gu::" + ws, "uw::u::" + ws, "pg::" + ws} {
						from.Send(gatewaytest.Chat(to, ws, ""))
					}
					if err := g.Router.Notify(&aetherv1.ProgressUpdate{Workspace: ws, Recipient: "us::u", Summary: ws}, nil); err != nil {
						t.Error(err)
					}
				}
				if from.Send(gatewaytest.Chat("ga::w", "", fmt.Sprint(n))); from.Receipt() == nil { // at the log's pace
					return
				}
			}
		})
	}
	for i := range windows {
		g := []*gatewaytest.Gateway{r.A, r.B}[i%2]
		user := window(t, g, fmt.Sprint("canary", i), "w", "w", "v")
		marks := bridgeCalled(t, []*gatewaytest.Gateway{r.B, r.A}[i%2], fmt.Sprint("mark", i))
		users.Go(func() {
			in := "w"
			// check expects a frame to belong to the user's current workspace.
			check := func(m *aetherv1.DownstreamMessage) {
				ws := m.GetProgressUpdate().GetSummary()
				if m.GetMsg() != nil {
					_, ws, _ = strings.Cut(m.GetMsg().GetTopic(), "::")
					ws = strings.TrimPrefix(ws, "u::")
				}
				if ws != "" && ws != in {
					t.Errorf("in %q: %v", in, m)
				}
			}
			for n := range rounds {
				next := map[string]string{"w": "v", "v": "w"}[in]
				code := switched(t, user, next, check)
				if code != "" {
					t.Errorf("refused: %s", code)
					return
				}
				in = next
				mark := fmt.Sprint("mark ", i, " ", n)
				left := map[string]bool{"gu::" + in: true, "uw::u::" + in: true, "pg::" + in: true}
				sendMarks := func() {
					for to := range left {
						marks.Send(gatewaytest.Chat(to, mark, ""))
					}
				}
				sendMarks()
				user.Until(func(m *aetherv1.DownstreamMessage) bool {
					check(m)
					if string(m.GetMsg().GetPayload()) == mark {
						delete(left, m.GetMsg().GetTopic())
					}
					if m.GetGap() != nil {
						sendMarks() // the user fell behind, so a mark may be lost
					}
					return len(left) == 0
				})
			}
		})
	}
	users.Wait()
	close(stop)
	writers.Wait()
}

func overrides(t *testing.T, r *gatewaytest.Deployment) {
	rule := func(workspace string, ruling store.Override) {
		t.Helper()
		if err := r.A.Members.OverrideMembership(context.Background(), "u", workspace, ruling); err != nil {
			t.Fatal(err)
		}
		testwait.Eventually(t, "the override is known", func() bool {
			return r.A.Router.Members().Barred("u", workspace) == (ruling == store.OverrideOut) &&
				r.A.Router.Members().InWorkspace("u", workspace) == (ruling == store.OverrideIn)
		})
	}
	user := window(t, r.A, "3", "w", "w", "v")
	rule("x", store.OverrideIn)
	if code := switched(t, user, "x", nil); code != "" {
		t.Fatalf("a workspace that an operator added the user to: %s", code)
	}
	// Remove the user from the workspace that they have left.
	rule("w", store.OverrideOut)
	if code := switched(t, user, "w", nil); code != "ERR_PERMISSION_DENIED" {
		t.Errorf("a workspace that excludes the user: %s", code)
	}
	// While the override lasts, they can renew their token there and switch back to it.
	if _, refusal := user.Reauthenticate(r.A.UserToken("u", "w")); refusal != nil {
		t.Errorf("a new token: %v", refusal)
	}
	back := window(t, r.A, "4", "x", "w")
	broadcastIn(t, bridgeCalled(t, r.B, "2"), "x", "still")
	expectBroadcasts(t, user, "x", "still")
	expectBroadcasts(t, back, "x", "still")
	rule("x", store.OverrideOut)
	gatewaytest.ExpectDenied(t, user, "MEMBERSHIP_REVOKED")
	gatewaytest.ExpectDenied(t, back, "MEMBERSHIP_REVOKED")
	again := gatewaytest.UserInit("u", "5")
	again.Workspace = "x"
	if _, err := gatewaytest.Dial(t, r.A.Addr, r.A.UserToken("u", "w"), again); status.Code(err) != codes.PermissionDenied {
		t.Errorf("connecting a workspace that excludes the user: %v", err)
	}
	// Delete the workspace that a user has switched to.
	user = window(t, r.A, "2", "", "w", "v")
	if code := switched(t, user, "v", nil); code != "" {
		t.Fatal(code)
	}
	if err := r.B.Router.Workspaces().Delete(context.Background(), "v"); err != nil {
		t.Fatal(err)
	}
	gatewaytest.ExpectDenied(t, user, "WORKSPACE_DELETED")
}
