package gatewaytest

import (
	"testing"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// Register registers an implementation for on-demand launch.
func Register(t *testing.T, g *Gateway, implementation, profile string) {
	t.Helper()
	op := Operator(t, g.Addr, g.OperatorToken("ops"))
	_, err := op.RegisterImplementation(Within(t, testtier.HangGuard), &adminv1.RegisterImplementationRequest{Implementation: &adminv1.Implementation{
		Implementation: implementation, Profile: profile, LaunchParams: map[string]string{"model": "m"},
	}})
	if err != nil {
		t.Fatal(err)
	}
}

// DialOrchestrator connects an orchestrator with profiles.
func DialOrchestrator(t *testing.T, g *Gateway, name string, profiles ...string) *Peer {
	t.Helper()
	token := g.Token(auth.Claims{Kind: auth.KindOrchestrator, Impl: "local", Spec: "*", Workspaces: []string{auth.AllWorkspaces}})
	return MustDial(t, g.Addr, token, &aetherv1.InitConnection{Identity: &aetherv1.InitConnection_Orchestrator{
		Orchestrator: &aetherv1.OrchestratorIdentity{Implementation: "local", Specifier: name, SupportedProfiles: profiles},
	}})
}

// NextAssignment returns a peer's next task assignment.
func NextAssignment(p *Peer) *aetherv1.TaskAssignment {
	return p.Until(func(m *aetherv1.DownstreamMessage) bool { return m.GetTaskAssignment() != nil }).GetTaskAssignment()
}

// DialLaunched connects the launched agent, with the token of its assignment.
func DialLaunched(t *testing.T, g *Gateway, a *aetherv1.TaskAssignment) (*Peer, error) {
	t.Helper()
	init := AgentInit(a.GetWorkspace(), a.GetTargetImplementation(), a.GetSpecifier())
	init.Credentials = map[string]string{"token": a.GetLaunchParams()["auth_token"]}
	return Dial(t, g.Addr, "", init)
}
