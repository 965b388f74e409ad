//go:build integration

package orchestrator_test

import (
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

func TestErasureKeepsALaunchUntilItEnds(t *testing.T) {
	t.Parallel()
	g, ctx := gatewaytest.Start(t, gatewaytest.WithFiles(t)), t.Context()
	gatewaytest.Register(t, g, "echo", "p")
	orchestrator, operator := gatewaytest.DialOrchestrator(t, g, "1", "p"), gatewaytest.Operator(t, g.Addr, g.OperatorToken("o"))
	if _, err := connectClient(t, g, client.User("alice", "1"), g.UserToken("alice", "w")).Call(ctx, gatewaytest.Echo, "work"); err != nil {
		t.Fatal(err)
	}
	launch, alice := gatewaytest.NextAssignment(orchestrator), &adminv1.EraseUserRequest{User: "alice"}
	if _, err := gatewaytest.DialLaunched(t, g, launch); err != nil {
		t.Fatal(err)
	}
	if r, err := operator.EraseUser(ctx, alice); r.GetErased().GetCalls() != 1 || !strings.Contains(r.String(), "active launches") {
		t.Errorf("the erasure: %v, %v", r, err)
	}
	if info, err := g.Tasks.Operator.Find(ctx, launch.GetTaskId()); err != nil || info.GetCompletedAt() != 0 {
		t.Fatalf("the launch: %v, %v", info, err)
	}
	if _, err := g.Tasks.Operator.Command(ctx, launch.GetTaskId(), machine.Command{Event: machine.Cancel}); err != nil {
		t.Fatal(err)
	}
	if r, err := operator.EraseUser(ctx, alice); r.GetErased().GetCalls() != 1 {
		t.Errorf("the erasure after the launch's end: %v, %v", r, err)
	}
}
