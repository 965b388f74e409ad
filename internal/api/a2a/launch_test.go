//go:build integration || race

package a2a_test

import (
	"testing"

	"github.com/a2aproject/a2a-go/v2/a2a"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/api/a2a/a2atest"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
)

func TestAMessageLaunchesAnOfflineAgent(t *testing.T) {
	t.Parallel()
	s := connectShop(t, &client.Card{}, httpapi.Options{}) // the card holds for every specifier
	operator := gatewaytest.Operator(t, s.Addr, s.OperatorToken("olga"))
	a2atest.Must(operator.RegisterImplementation(s.Ctx, &adminv1.RegisterImplementationRequest{
		Implementation: &adminv1.Implementation{Implementation: "billing", Workspace: "shop", Profile: "local"},
	}))(t)
	launches := make(chan *client.Assignment, 8)
	a2atest.Must(s.Connect(client.Options{
		Identity: client.Orchestrator("local", "1", "local"),
		Token:    s.Token(auth.Claims{Kind: auth.KindOrchestrator, Impl: "local", Spec: "1", Workspaces: []string{"shop"}}),
		OnNotice: func(n client.Notice) {
			if a, ok := n.(client.Assigned); ok {
				launches <- a.Assignment
			}
		},
	}))(t)
	alice := s.Client("JSON-RPC", "/a2a/ag/shop/billing/2/", s.UserToken("alice", "shop"))
	task := a2atest.Read(t, alice.SendStreamingMessage(s.Ctx, ask("hi", "")), func(task *a2a.Task) bool {
		if task.Status.State != a2a.TaskStateSubmitted {
			return false
		}
		want(t, task, a2a.TaskStateSubmitted, "", "The agent is starting.")
		select {
		case launch := <-launches:
			if launch.Identity != "ag::shop::billing::2" {
				t.Fatalf("the orchestrator is to launch %s", launch.Identity)
			}
			s.agent = a2atest.Must(s.Connect(client.Options{Identity: client.Agent("shop", "billing", "2"), Token: launch.Token}))(t)
			s.serve()
		case <-s.Ctx.Done():
			t.Fatal("the orchestrator got no launch")
		}
		return false
	})
	want(t, task, a2a.TaskStateCompleted, "<hi>", "")
}
