//go:build integration

package orchestrator_test

import (
	"context"
	"strings"
	"testing"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl/policy/policytest"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

const echoPool = "tb::w::echo"

func connectClient(t *testing.T, g *gatewaytest.Gateway, id client.Identity, token string) *client.Client {
	t.Helper()
	c, err := client.Connect(gatewaytest.Within(t, waitLimit), client.Options{Addr: g.Addr, Identity: id, Token: token})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = c.Close(t.Context()) })
	return c
}

func connectLauncher(t *testing.T, g *gatewaytest.Gateway, name string) *client.Client {
	t.Helper()
	return connectClient(t, g, client.Orchestrator("echo", name), g.Token(auth.Claims{Kind: auth.KindOrchestrator, Workspaces: []string{"w"}, Impl: "echo", Spec: "*"}))
}

func mustReport(t *testing.T, launcher *client.Client, r *aetherv1.LauncherReport) *aetherv1.LauncherStatus {
	t.Helper()
	status, err := launcher.ReportReplicas(gatewaytest.Within(t, waitLimit), r)
	if err != nil {
		t.Fatal(err)
	}
	return status
}

func TestLauncherGetsTokensOnlyForItsImplementation(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	launcher, agent := connectLauncher(t, g, "1"), gatewaytest.AgentInit("w", "echo", "1")
	for address, want := range map[string]client.Code{
		"tb::w::other": client.CodePermissionDenied, "tb::v::echo": client.CodePermissionDenied,
		"sv::echo::1":     client.CodeInvalidArgument,
		"ag::w::other::*": client.CodePermissionDenied, "ag::v::echo::*": client.CodePermissionDenied, "ag::*::echo::*": client.CodeInvalidArgument,
	} {
		if _, err := launcher.ReportReplicas(t.Context(), &aetherv1.LauncherReport{Address: address, Start: true}); client.CodeOf(err) != want {
			t.Errorf("%s: %v", address, err)
		}
	}
	agent.Extensions = []*aetherv1.ExtensionDeclaration{{Uri: "urn:aether:launcher"}, {Uri: "urn:aether:calls"}, {Uri: "urn:aether:tasks"}}
	peer := gatewaytest.MustDial(t, g.Addr, g.AgentToken("w", "echo"), agent)
	peer.Up(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_LauncherReport{LauncherReport: &aetherv1.LauncherReport{Address: echoPool, Start: true}}})
	if got := peer.Error(); got.GetCode() != string(client.CodePermissionDenied) {
		t.Errorf("an agent: %v", got)
	}
}

func TestHostedRegistrationIsChecked(t *testing.T) {
	t.Parallel()
	register := func(g *gatewaytest.Gateway, entry *adminv1.Implementation) error {
		operator := gatewaytest.Operator(t, g.Addr, g.OperatorToken("ops"))
		_, err := operator.RegisterImplementation(t.Context(), &adminv1.RegisterImplementationRequest{Implementation: entry})
		return err
	}
	err := register(gatewaytest.Start(t), &adminv1.Implementation{Implementation: "echo", Hosted: true, Overridable: []string{"model"}})
	if status.Code(err) != codes.InvalidArgument {
		t.Errorf("with an overridable parameter: %v", err)
	}
}

func TestRestartedLauncherEndsItsEarlierReplicas(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	launcher := connectLauncher(t, g, "1")
	start := mustReport(t, launcher, &aetherv1.LauncherReport{Address: gatewaytest.Echo, Start: true}).GetStart()
	survivor := connectClient(t, g, client.Agent("w", "echo", "1"), start.GetToken())
	testwait.Eventually(t, "the end of the replica, although no work waits", func() bool {
		mustReport(t, launcher, &aetherv1.LauncherReport{Address: gatewaytest.Echo, MaxReplicas: 1})
		return survivor.Err() != nil
	})
}

func TestLaunchersShareOneIdentity(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	gatewaytest.Register(t, g, "echo", "unused")
	if _, err := connectClient(t, g, client.User("u", "1"), g.UserToken("u", "w")).Send(t.Context(), gatewaytest.Echo, nil); err != nil {
		t.Fatal(err)
	}
	testwait.Eventually(t, "the registry's launch", func() bool { return g.Orchestration.Stats().Started.Load() == 1 })
	first, second := connectLauncher(t, g, "1"), connectLauncher(t, g, "2")
	start := &aetherv1.LauncherReport{Address: gatewaytest.Echo, Start: true}
	lost, repeated := mustReport(t, first, start), mustReport(t, first, start)
	if lost.GetQueuedMessages() != 1 || lost.GetStart() == nil || repeated.GetStart() == nil {
		t.Fatalf("got %v, and then %v", lost, repeated)
	}
	start.Exits = []*aetherv1.LauncherReport_Exit{{Id: repeated.GetStart().GetId()}}
	if other := mustReport(t, second, start); other.GetStart() != nil || !other.GetStartingElsewhere() {
		t.Errorf("the second launcher got %v", other)
	}
	if _, err := gatewaytest.Dial(t, g.Addr, lost.GetStart().GetToken(), gatewaytest.AgentInit("w", "echo", "1")); err == nil {
		t.Error("the token of a lost response is valid")
	}
	gatewaytest.MustDial(t, g.Addr, repeated.GetStart().GetToken(), gatewaytest.AgentInit("w", "echo", "1")).Message()
	running := &aetherv1.LauncherReport{Address: gatewaytest.Echo, Running: []string{repeated.GetStart().GetId()}}
	testwait.Eventually(t, "the message to count as load", func() bool { return mustReport(t, first, running).GetReplicas()[0].GetLoad() == 1 })
}

// The replica's session stays open, as it can behind a proxy.
func TestReportedExitMovesACallOnAnotherGateway(t *testing.T) {
	t.Parallel()
	c, ctx := gatewaytest.NewCluster(t), gatewaytest.Within(t, waitLimit)
	launcher, user := connectLauncher(t, c.A, "1"), connectClient(t, c.A, client.User("u", "1"), c.A.UserToken("u", "w"))
	start := mustReport(t, launcher, &aetherv1.LauncherReport{Address: echoPool, Start: true}).GetStart()
	if receipt, err := user.Send(ctx, echoPool, nil); err != nil || receipt.NoConsumers || receipt.CallsOnly {
		t.Fatalf("a job at zero replicas: %+v, %v", receipt, err)
	}
	replica, began := connectClient(t, c.B, client.Task("w", "echo"), start.GetToken()), make(chan struct{}, 2)
	go func() {
		_ = replica.Serve(ctx, func(ctx context.Context, call *client.Call) error {
			began <- struct{}{}
			<-ctx.Done()
			return ctx.Err()
		}, client.ServeResumable())
	}()
	answer, err := user.Call(ctx, echoPool, "work")
	if err != nil {
		t.Fatal(err)
	}
	<-began
	testwait.Eventually(t, "the call to count as load", func() bool {
		return mustReport(t, launcher, &aetherv1.LauncherReport{Address: echoPool, Running: []string{start.GetId()}}).GetReplicas()[0].GetLoad() == 1
	})
	testwait.Eventually(t, "the warning", func() bool {
		receipt, _ := user.Send(ctx, echoPool, nil)
		return receipt.CallsOnly
	})
	exit := &aetherv1.LauncherReport{Address: echoPool, Failure: "killed\noutput", Exits: []*aetherv1.LauncherReport_Exit{{Id: start.GetId(), Failure: "killed"}}}
	if status := mustReport(t, launcher, exit); status.GetQueuedTasks() != 1 || status.GetQueuedMessages() == 0 {
		t.Errorf("after the exit: %v", status)
	}
	<-replica.Done()
	testwait.Eventually(t, "the cause on the other gateway", func() bool {
		mustReport(t, launcher, exit)
		info, _ := c.B.Tasks.Operator.Find(ctx, answer.ID)
		return strings.HasSuffix(info.GetQueueReason(), "is launching; a replica failed: killed\noutput")
	})
	list, err := gatewaytest.Operator(t, c.B.Addr, c.B.OperatorToken("o")).ListImplementations(ctx, &adminv1.ListImplementationsRequest{})
	if err != nil || len(list.GetLaunchers()) != 1 {
		t.Errorf("listed %v, %v", list, err)
	}
}

func TestOnlyOperatorsSeeAReplicasOutput(t *testing.T) {
	t.Parallel()
	g, ctx := gatewaytest.Start(t), gatewaytest.Within(t, waitLimit)
	gatewaytest.AddRule(t, g, policytest.Rule{Effect: "allow", Principal: "ag::w::boss::*", Action: "task:manage", Address: gatewaytest.Echo, Grammar: "strict"})
	launcher, manager := connectLauncher(t, g, "1"), gatewaytest.DialTaskAgent(t, g, "boss", "1")
	id := mustReport(t, launcher, &aetherv1.LauncherReport{Address: gatewaytest.Echo, Start: true}).GetStart().GetId()
	mustReport(t, launcher, &aetherv1.LauncherReport{Address: gatewaytest.Echo, Exits: []*aetherv1.LauncherReport_Exit{{Id: id, Failure: "killed\nsecret"}}})
	if got := manager.Get(id).GetError(); got != "killed" {
		t.Errorf("a client sees %q", got)
	}
	if page, err := g.Tasks.Operator.Events(ctx, id, 0); err != nil || string(page.Events[len(page.Events)-1].Data) != "killed" {
		t.Errorf("the status events are %+v, %v", page.Events, err)
	}
	if info, err := g.Tasks.Operator.Find(ctx, id); info.GetError() != "killed\nsecret" {
		t.Errorf("an operator sees %q, %v", info.GetError(), err)
	}
}
