package gateway_test

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/cluster/presence/redis/redistest"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/store"
)

// deployment is two gateways whose workspaces an operator must create.
type deployment struct {
	a, b  *gatewaytest.Gateway
	later atomic.Int64 // how far the store's clock is ahead, in ns
}

func newDeployment(t *testing.T, workspaces ...string) *deployment {
	t.Helper()
	return deploymentOn(t, func(*gateway.Options, func() time.Time) {}, workspaces...)
}

// deploymentOn is newDeployment with a custom store for each gateway.
func deploymentOn(t *testing.T, store func(*gateway.Options, func() time.Time), workspaces ...string) *deployment {
	t.Helper()
	r := &deployment{}
	redis := redistest.Aged(t)
	now := func() time.Time { return time.Now().Add(time.Duration(r.later.Load())) }
	shared := gatewaytest.SharedAt(t, now)
	ruled := func(o *gateway.Options) {
		o.AutoCreate = false
		store(o, now)
	}
	var starting sync.WaitGroup
	starting.Go(func() { r.a = gatewaytest.Start(t, shared, ruled, gatewaytest.WithRedis(t, redis.URL())) })
	starting.Go(func() { r.b = gatewaytest.Start(t, shared, ruled, gatewaytest.WithRedis(t, redis.URL())) })
	starting.Wait()
	if r.a == nil || r.b == nil {
		t.FailNow()
	}
	for _, name := range workspaces {
		r.create(t, name)
	}
	return r
}

// create creates a workspace on one gateway and waits for the other.
func (r *deployment) create(t *testing.T, name string) {
	t.Helper()
	if _, created, err := r.a.Router.Workspaces().Create(context.Background(), name, "test"); err != nil || !created {
		t.Fatalf("workspace %q was not created: %v", name, err)
	}
	eventually(t, "the other gateway knows of "+name, func() bool {
		_, exists := r.b.Router.Workspaces().Check(name)
		return exists
	})
}

func eventually(t *testing.T, what string, is func() bool) {
	t.Helper()
	for deadline := time.Now().Add(waitLimit); !is(); {
		if time.Now().After(deadline) {
			t.Fatal("not so: " + what)
		}
		<-time.After(5 * time.Millisecond)
	}
}

// user connects a window of a user who has a token for the workspaces, in the
// first of them.
func (r *deployment) user(t *testing.T, g *gatewaytest.Gateway, window string, workspaces ...string) (*gatewaytest.Peer, error) {
	t.Helper()
	init := gatewaytest.UserInit("u", window)
	init.Workspace = workspaces[0]
	return gatewaytest.Dial(t, g.Addr, g.UserToken("u", workspaces...), init)
}

func (r *deployment) agent(t *testing.T, g *gatewaytest.Gateway, workspace, spec string) *gatewaytest.Peer {
	t.Helper()
	return gatewaytest.MustDial(t, g.Addr, g.AgentToken(workspace, "echo"), gatewaytest.AgentInit(workspace, "echo", spec))
}

func (r *deployment) service(t *testing.T, g *gatewaytest.Gateway) *gatewaytest.Peer {
	t.Helper()
	token := g.Token(auth.Claims{Kind: auth.KindService, Workspaces: []string{"*"}, Impl: "i", Spec: "*"})
	return gatewaytest.MustDial(t, g.Addr, token, &aetherv1.InitConnection{
		Identity: &aetherv1.InitConnection_Service{Service: &aetherv1.ServiceIdentity{Implementation: "i", Specifier: "1"}},
		Delivery: &aetherv1.DeliveryOptions{AckMode: aetherv1.AckMode_ACK_MODE_CLIENT},
	})
}

// ended expects a session to end with a signal and a status, without a delivery before that.
func ended(t *testing.T, peer *gatewaytest.Peer, code string) {
	t.Helper()
	signalled := ""
	for {
		m, err := peer.Recv()
		switch {
		case err != nil:
			if status.Code(err) != codes.PermissionDenied || signalled != code {
				t.Errorf("ended with %v after the signal %q, want %q", err, signalled, code)
			}
			return
		case m.GetSignal() != nil:
			signalled = m.GetSignal().GetCode()
		case m.GetMsg() != nil:
			t.Errorf("delivered: %q to %s", m.GetMsg().GetPayload(), m.GetMsg().GetTopic())
		}
	}
}

// sendCode sends a message and returns the error code, or "" for a receipt.
func sendCode(peer *gatewaytest.Peer, m *aetherv1.SendMessage) string {
	peer.Send(m)
	frame := peer.Until(func(m *aetherv1.DownstreamMessage) bool { return m.GetReceipt() != nil || m.GetError() != nil })
	return frame.GetError().GetCode()
}

// Connecting or sending to an unknown workspace fails with advice.
func TestUnknownWorkspaceIsRejected(t *testing.T) {
	t.Parallel()
	r := newDeployment(t, "w")
	for _, name := range []string{"nowhere", "';drop_table_workspaces;--", "../../etc", "W"} {
		_, err := gatewaytest.Dial(t, r.b.Addr, r.b.AgentToken(name, "echo"), gatewaytest.AgentInit(name, "echo", "1"))
		if status.Code(err) != codes.FailedPrecondition || !strings.Contains(err.Error(), "gateway workspace create") {
			t.Errorf("an agent in %q: %v", name, err)
		}
		if _, err := r.user(t, r.a, "1", name); status.Code(err) != codes.FailedPrecondition {
			t.Errorf("a user in %q: %v", name, err)
		}
	}
	service := r.service(t, r.b)
	if code := sendCode(service, send("ag::nowhere::echo::1", "lost", "m1")); code != "ERR_NOT_FOUND" {
		t.Errorf("a send to an unknown workspace: %q", code)
	}
	if code := sendCode(service, send("ag::w::echo::1", "kept", "m2")); code != "" {
		t.Errorf("a send to w: %q", code)
	}
	r.create(t, "nowhere")
	if code := sendCode(service, send("ag::nowhere::echo::1", "found", "m3")); code != "" {
		t.Errorf("a send to a new workspace: %q", code)
	}
	if m := r.agent(t, r.a, "nowhere", "1").Message(); string(m.GetPayload()) != "found" {
		t.Errorf("the refused send was stored: %q", m.GetPayload())
	}
}

// A removed member receives nothing more from the workspace on either gateway: not on open streams,
// not on new ones, and not from the backlog.
func TestRemovedMemberGetsNothingMore(t *testing.T) {
	t.Parallel()
	t.Run("embedded", func(t *testing.T) {
		t.Parallel()
		removeMember(t, newDeployment(t, "w", "v"))
	})
	t.Run("PostgreSQL", func(t *testing.T) {
		t.Parallel()
		removeMember(t, deploymentOn(t, onPostgres(t), "w", "v"))
	})
}

func removeMember(t *testing.T, r *deployment) {
	t.Helper()
	ctx := context.Background()
	agent := r.agent(t, r.b, "w", "1")
	here, err := r.user(t, r.a, "1", "w", "v")
	check(t, err)
	there, err := r.user(t, r.b, "2", "w", "v")
	check(t, err)
	elsewhere, err := r.user(t, r.b, "3", "v", "w")
	check(t, err)
	here.Heartbeat()
	// To an offline window; it is the last permitted send.
	eventually(t, "the agent's gateway knows the member", func() bool {
		return sendCode(agent, send("us::u::4", "canary", fmt.Sprint("w", time.Now().UnixNano()))) == ""
	})

	check(t, r.a.Router.Workspaces().SetOverride(ctx, "w", "u", store.OverrideOut))
	ended(t, here, "MEMBERSHIP_REVOKED")
	ended(t, there, "MEMBERSHIP_REVOKED")
	eventually(t, "the agent may not write to the user", func() bool {
		return sendCode(agent, send("us::u::3", "", fmt.Sprint("x", time.Now().UnixNano()))) == "ERR_PERMISSION_DENIED"
	})
	for _, to := range []string{"gu::w", "uw::u::w"} {
		sendCode(agent, send(to, "canary", "c-"+to))
	}
	for _, g := range []*gatewaytest.Gateway{r.a, r.b} {
		if _, err := r.user(t, g, "1", "w", "v"); status.Code(err) != codes.PermissionDenied {
			t.Errorf("the user connects again: %v", err)
		}
	}
	// The other workspace is not affected, and this one's backlog is gone.
	away, err := r.user(t, r.a, "4", "v", "w")
	check(t, err)
	colleague := r.agent(t, r.a, "v", "1")
	for _, to := range []string{"us::u::3", "us::u::4"} {
		if code := sendCode(colleague, send(to, "from v", "v-"+to)); code != "" {
			t.Errorf("%s from v: %s", to, code)
		}
	}
	for _, peer := range []*gatewaytest.Peer{away, elsewhere} {
		for {
			m := peer.Message()
			if string(m.GetPayload()) == "from v" {
				break
			}
			if m.GetWorkspace() == "w" && string(m.GetPayload()) != "" {
				t.Errorf("delivered: %q to %s", m.GetPayload(), m.GetTopic())
			}
		}
	}
	// Clearing the override restores the membership.
	check(t, r.b.Router.Workspaces().SetOverride(ctx, "w", "u", store.NoOverride))
	eventually(t, "the user is a member again", func() bool {
		_, err := r.user(t, r.a, "1", "w", "v")
		return err == nil
	})
}

// Deleting a workspace ends all its sessions, and reusing its name does not restore its messages.
func TestDeletedWorkspace(t *testing.T) {
	t.Parallel()
	t.Run("embedded", func(t *testing.T) {
		t.Parallel()
		deleteWorkspace(t, newDeployment(t, "w", "v"))
	})
	t.Run("PostgreSQL", func(t *testing.T) {
		t.Parallel()
		deleteWorkspace(t, deploymentOn(t, onPostgres(t), "w", "v"))
	})
}

func deleteWorkspace(t *testing.T, r *deployment) {
	t.Helper()
	ctx := context.Background()
	service := r.service(t, r.a)
	here, there := r.agent(t, r.a, "w", "1"), r.agent(t, r.b, "w", "2")
	user, err := r.user(t, r.b, "1", "w", "v")
	check(t, err)
	bystander := r.agent(t, r.b, "v", "1")
	// Two are offline.
	for i, spec := range []string{"3", "4"} {
		if code := sendCode(service, send("ag::w::echo::"+spec, "old", fmt.Sprint("old", i))); code != "" {
			t.Fatalf("a send: %s", code)
		}
	}

	check(t, r.b.Router.Workspaces().Delete(ctx, "w"))
	for _, peer := range []*gatewaytest.Peer{here, there, user} {
		ended(t, peer, "WORKSPACE_DELETED")
	}
	if code := sendCode(service, send("ag::w::echo::1", "late", "late")); code != "ERR_NOT_FOUND" {
		t.Errorf("a send to a deleted workspace: %q", code)
	}
	if code := sendCode(service, send("ag::v::echo::1", "v", "v")); code != "" || string(bystander.Message().GetPayload()) != "v" {
		t.Errorf("another workspace: %q", code)
	}
	for _, g := range []*gatewaytest.Gateway{r.a, r.b} {
		if _, err := gatewaytest.Dial(t, g.Addr, g.AgentToken("w", "echo"), gatewaytest.AgentInit("w", "echo", "1")); status.Code(err) != codes.FailedPrecondition {
			t.Errorf("an agent connects again: %v", err)
		}
	}
	if _, _, err := r.a.Router.Workspaces().Create(ctx, "w", "test"); err == nil {
		t.Error("the name was reusable at once")
	}

	r.later.Add(int64(store.WorkspaceCooldown))
	r.create(t, "w")
	eventually(t, "the first gateway knows of the new generation", func() bool {
		era, exists := r.a.Router.Workspaces().Check("w")
		return exists && era == 1
	})
	if code := sendCode(service, send("ag::w::echo::3", "new", "new")); code != "" {
		t.Errorf("a send to the new workspace: %q", code)
	}
	for _, g := range []*gatewaytest.Gateway{r.b, r.a} {
		agent := r.agent(t, g, "w", map[bool]string{true: "3", false: "4"}[g == r.b])
		if g == r.a {
			if code := sendCode(service, send("ag::w::echo::4", "new", "new4")); code != "" {
				t.Errorf("a send to the new workspace: %q", code)
			}
		}
		if m := agent.Message(); string(m.GetPayload()) != "new" {
			t.Errorf("the new workspace gets %q", m.GetPayload())
		}
	}
	// A membership from a connect before the deletion is gone.
	if code := sendCode(r.agent(t, r.a, "w", "5"), send("us::u::1", "us", "us")); code != "ERR_PERMISSION_DENIED" {
		t.Errorf("a member of the deleted workspace: %q", code)
	}
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// A message id of a deleted workspace must not count in its successor. The send would be taken for
// a duplicate and never delivered.
func TestRecreatedWorkspaceForgetsMessageIDs(t *testing.T) {
	t.Parallel()
	r := newDeployment(t, "w")
	const to = "ag::w::echo::1"
	service := r.service(t, r.a)
	stores := func(id string) {
		t.Helper()
		service.Send(withID(send(to, "same", "r"), id))
		m := service.Until(func(m *aetherv1.DownstreamMessage) bool { return m.GetReceipt() != nil || m.GetError() != nil })
		if m.GetReceipt() == nil || m.GetReceipt().GetDuplicate() {
			t.Fatalf("the send of %s was answered with %v", id, m)
		}
	}
	stores("reused")
	stores("old")
	check(t, r.a.Router.Workspaces().Delete(t.Context(), "w"))
	r.later.Add(int64(store.WorkspaceCooldown))
	r.create(t, "w")
	eventually(t, "the other gateway knows the new workspace", func() bool { era, _ := r.b.Router.Workspaces().Check("w"); return era == 1 })

	stores("reused")
	stores("last")
	agent := r.agent(t, r.b, "w", "1")
	for _, want := range []string{"reused", "last"} {
		if got := agent.Message().GetMessageId(); got != want {
			t.Fatalf("got %q, want %q", got, want)
		}
	}
	awaitStatus(t, service, "reused", aetherv1.MessageStatus_STATE_DELIVERED)
	awaitStatus(t, service, "old", aetherv1.MessageStatus_STATE_EXPIRED)
}
