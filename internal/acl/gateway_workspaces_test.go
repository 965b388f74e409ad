//go:build integration

package acl_test

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// Connecting or sending to an unknown workspace fails with advice.
func TestUnknownWorkspaceIsRejected(t *testing.T) {
	t.Parallel()
	r := gatewaytest.NewDeployment(t, "w")
	for _, name := range []string{"nowhere", "';drop_table_workspaces;--", "../../etc", "W"} {
		_, err := gatewaytest.Dial(t, r.B.Addr, r.B.AgentToken(name, "echo"), gatewaytest.AgentInit(name, "echo", "1"))
		if status.Code(err) != codes.FailedPrecondition || !strings.Contains(err.Error(), "gateway workspace create") {
			t.Errorf("an agent in %q: %v", name, err)
		}
		if _, err := r.User(t, r.A, "1", name); status.Code(err) != codes.FailedPrecondition {
			t.Errorf("a user in %q: %v", name, err)
		}
	}
	service := r.Service(t, r.B)
	if code := gatewaytest.SendCode(service, gatewaytest.Chat("ag::nowhere::echo::1", "lost", "m1")); code != "ERR_NOT_FOUND" {
		t.Errorf("a send to an unknown workspace: %q", code)
	}
	if code := gatewaytest.SendCode(service, gatewaytest.Chat("ag::w::echo::1", "kept", "m2")); code != "" {
		t.Errorf("a send to w: %q", code)
	}
	r.Create(t, "nowhere")
	if code := gatewaytest.SendCode(service, gatewaytest.Chat("ag::nowhere::echo::1", "found", "m3")); code != "" {
		t.Errorf("a send to a new workspace: %q", code)
	}
	if m := r.Agent(t, r.A, "nowhere", "1").Message(); string(m.GetPayload()) != "found" {
		t.Errorf("the refused send was stored: %q", m.GetPayload())
	}
}

// A removed member receives nothing more from the workspace on either gateway: not on open streams,
// not on new ones, and not from the backlog.
func TestRemovedMemberGetsNothingMore(t *testing.T) {
	t.Parallel()
	t.Run("embedded", func(t *testing.T) {
		t.Parallel()
		removeMember(t, gatewaytest.NewDeployment(t, "w", "v"))
	})
	t.Run("PostgreSQL", func(t *testing.T) {
		t.Parallel()
		removeMember(t, gatewaytest.DeploymentOn(t, gatewaytest.OnPostgres(t), "w", "v"))
	})
}

func removeMember(t *testing.T, r *gatewaytest.Deployment) {
	t.Helper()
	ctx := context.Background()
	agent := r.Agent(t, r.B, "w", "1")
	here, err := r.User(t, r.A, "1", "w", "v")
	check(t, err)
	there, err := r.User(t, r.B, "2", "w", "v")
	check(t, err)
	elsewhere, err := r.User(t, r.B, "3", "v", "w")
	check(t, err)
	here.Heartbeat()
	// To an offline window; it is the last permitted send.
	testwait.Eventually(t, "the agent's gateway knows the member", func() bool {
		return gatewaytest.SendCode(agent, gatewaytest.Chat("us::u::4", "canary", fmt.Sprint("w", time.Now().UnixNano()))) == ""
	})

	check(t, r.A.Router.Workspaces().SetOverride(ctx, "w", "u", store.OverrideOut))
	gatewaytest.ExpectDenied(t, here, "MEMBERSHIP_REVOKED")
	gatewaytest.ExpectDenied(t, there, "MEMBERSHIP_REVOKED")
	testwait.Eventually(t, "the agent may not write to the user", func() bool {
		return gatewaytest.SendCode(agent, gatewaytest.Chat("us::u::3", "", fmt.Sprint("x", time.Now().UnixNano()))) == "ERR_PERMISSION_DENIED"
	})
	for _, to := range []string{"gu::w", "uw::u::w"} {
		gatewaytest.SendCode(agent, gatewaytest.Chat(to, "canary", "c-"+to))
	}
	for _, g := range []*gatewaytest.Gateway{r.A, r.B} {
		if _, err := r.User(t, g, "1", "w", "v"); status.Code(err) != codes.PermissionDenied {
			t.Errorf("the user connects again: %v", err)
		}
	}
	// The other workspace is not affected, and this one's backlog is gone.
	away, err := r.User(t, r.A, "4", "v", "w")
	check(t, err)
	colleague := r.Agent(t, r.A, "v", "1")
	for _, to := range []string{"us::u::3", "us::u::4"} {
		if code := gatewaytest.SendCode(colleague, gatewaytest.Chat(to, "from v", "v-"+to)); code != "" {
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
	check(t, r.B.Router.Workspaces().SetOverride(ctx, "w", "u", store.NoOverride))
	testwait.Eventually(t, "the user is a member again", func() bool {
		_, err := r.User(t, r.A, "1", "w", "v")
		return err == nil
	})
}

// Deleting a workspace ends all its sessions, and reusing its name does not restore its messages.
func TestDeletedWorkspace(t *testing.T) {
	t.Parallel()
	t.Run("embedded", func(t *testing.T) {
		t.Parallel()
		deleteWorkspace(t, gatewaytest.NewDeployment(t, "w", "v"))
	})
	t.Run("PostgreSQL", func(t *testing.T) {
		t.Parallel()
		deleteWorkspace(t, gatewaytest.DeploymentOn(t, gatewaytest.OnPostgres(t), "w", "v"))
	})
}

func deleteWorkspace(t *testing.T, r *gatewaytest.Deployment) {
	t.Helper()
	ctx := context.Background()
	service := r.Service(t, r.A)
	here, there := r.Agent(t, r.A, "w", "1"), r.Agent(t, r.B, "w", "2")
	user, err := r.User(t, r.B, "1", "w", "v")
	check(t, err)
	bystander := r.Agent(t, r.B, "v", "1")
	// Two are offline.
	for i, spec := range []string{"3", "4"} {
		if code := gatewaytest.SendCode(service, gatewaytest.Chat("ag::w::echo::"+spec, "old", fmt.Sprint("old", i))); code != "" {
			t.Fatalf("a send: %s", code)
		}
	}

	check(t, r.B.Router.Workspaces().Delete(ctx, "w"))
	for _, peer := range []*gatewaytest.Peer{here, there, user} {
		gatewaytest.ExpectDenied(t, peer, "WORKSPACE_DELETED")
	}
	for _, g := range []*gatewaytest.Gateway{r.A, r.B} { // the end of their tokens may have ended the sessions first
		testwait.Eventually(t, "the gateway knows of the deletion", func() bool { return !g.Router.Workspaces().Exists("w") })
	}
	if code := gatewaytest.SendCode(service, gatewaytest.Chat("ag::w::echo::1", "late", "late")); code != "ERR_NOT_FOUND" {
		t.Errorf("a send to a deleted workspace: %q", code)
	}
	if code := gatewaytest.SendCode(service, gatewaytest.Chat("ag::v::echo::1", "v", "v")); code != "" || string(bystander.Message().GetPayload()) != "v" {
		t.Errorf("another workspace: %q", code)
	}
	if _, _, err := r.A.Router.Workspaces().Create(ctx, "w", "test"); err == nil {
		t.Error("the name was reusable at once")
	}

	r.Later.Add(int64(store.WorkspaceCooldown))
	for _, g := range []*gatewaytest.Gateway{r.A, r.B} {
		if _, err := gatewaytest.Dial(t, g.Addr, r.AgentToken(g, "w"), gatewaytest.AgentInit("w", "echo", "1")); status.Code(err) != codes.FailedPrecondition {
			t.Errorf("an agent connects with a new token: %v", err)
		}
	}
	r.Create(t, "w")
	testwait.Eventually(t, "the first gateway knows of the new generation", func() bool {
		era, exists := r.A.Router.Workspaces().Check("w")
		return exists && era == 1
	})
	if code := gatewaytest.SendCode(service, gatewaytest.Chat("ag::w::echo::3", "new", "new")); code != "" {
		t.Errorf("a send to the new workspace: %q", code)
	}
	for _, g := range []*gatewaytest.Gateway{r.B, r.A} {
		agent := r.Agent(t, g, "w", map[bool]string{true: "3", false: "4"}[g == r.B])
		if g == r.A {
			if code := gatewaytest.SendCode(service, gatewaytest.Chat("ag::w::echo::4", "new", "new4")); code != "" {
				t.Errorf("a send to the new workspace: %q", code)
			}
		}
		if m := agent.Message(); string(m.GetPayload()) != "new" {
			t.Errorf("the new workspace gets %q", m.GetPayload())
		}
	}
	// A membership from a connect before the deletion is gone.
	if code := gatewaytest.SendCode(r.Agent(t, r.A, "w", "5"), gatewaytest.Chat("us::u::1", "us", "us")); code != "ERR_PERMISSION_DENIED" {
		t.Errorf("a member of the deleted workspace: %q", code)
	}
}

// A message id of a deleted workspace must not count in its successor. The send would be taken for
// a duplicate and never delivered.
func TestRecreatedWorkspaceForgetsMessageIDs(t *testing.T) {
	t.Parallel()
	r := gatewaytest.NewDeployment(t, "w")
	const to = "ag::w::echo::1"
	service := r.Service(t, r.A)
	stores := func(id string) {
		t.Helper()
		service.Send(gatewaytest.WithID(gatewaytest.Chat(to, "same", "r"), id))
		m := service.Until(func(m *aetherv1.DownstreamMessage) bool { return m.GetReceipt() != nil || m.GetError() != nil })
		if m.GetReceipt() == nil || m.GetReceipt().GetDuplicate() {
			t.Fatalf("the send of %s was answered with %v", id, m)
		}
	}
	stores("reused")
	stores("old")
	check(t, r.A.Router.Workspaces().Delete(t.Context(), "w"))
	r.Later.Add(int64(store.WorkspaceCooldown))
	r.Create(t, "w")
	testwait.Eventually(t, "the other gateway knows the new workspace", func() bool { era, _ := r.B.Router.Workspaces().Check("w"); return era == 1 })

	stores("reused")
	stores("last")
	agent := r.Agent(t, r.B, "w", "1")
	for _, want := range []string{"reused", "last"} {
		if got := agent.Message().GetMessageId(); got != want {
			t.Fatalf("got %q, want %q", got, want)
		}
	}
	gatewaytest.AwaitStatus(t, service, "reused", aetherv1.MessageStatus_STATE_DELIVERED)
	gatewaytest.AwaitStatus(t, service, "old", aetherv1.MessageStatus_STATE_EXPIRED)
}
