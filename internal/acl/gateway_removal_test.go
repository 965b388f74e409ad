//go:build integration

package acl_test

import (
	"strings"
	"testing"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/acl/policy/policytest"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

func allowRule(principal, action, to string) policytest.Rule {
	return policytest.Rule{Effect: "allow", Principal: principal, Action: action, Address: to, Grammar: "subtree"}
}

func removeBob(t *testing.T, g *gatewaytest.Gateway, workspace string) adminv1.AdminClient {
	t.Helper()
	operator := gatewaytest.Operator(t, g.Addr, g.OperatorToken("ops"))
	_, err := operator.RuleMember(t.Context(), &adminv1.RuleMemberRequest{Workspace: workspace, User: "bob", Ruling: "out"})
	check(t, err)
	testwait.Eventually(t, "bob is removed", func() bool { return g.Router.Members().Barred("bob", workspace) })
	return operator
}

func TestRemovalOverridesAllowRules(t *testing.T) {
	withAndWithoutIsolation(t, func(t *testing.T, g tenants) {
		for _, to := range []string{"ag::demo::*", "tu::demo::*", "ta::demo::*", "tb::demo::*", "us::*", "uw::alice::demo", "ga::demo", "gu::demo"} {
			gatewaytest.AddRule(t, g.Gateway, allowRule("us::bob::*", "send", to))
		}
		for _, action := range []string{"task:manage", "status:read", "observe"} {
			gatewaytest.AddRule(t, g.Gateway, allowRule("us::bob::*", action, "tb::demo::*"))
		}
		gatewaytest.AddRule(t, g.Gateway, allowRule("ag::demo::*", "send", "uw::bob::other"))
		gatewaytest.MustDial(t, g.Addr, g.UserToken("carol", "third"), gatewaytest.UserInit("carol", "1"))
		agent := &gatewaytest.TaskClient{Peer: g.connect(t, acl.Agent, "1", "demo")}
		task := agent.Create(&aetherv1.CreateTaskRequest{AssignmentMode: gatewaytest.Pooled, TargetImplementation: "target"}).GetTaskId()
		bob := &gatewaytest.TaskClient{Peer: g.connect(t, acl.User, "open", "other")}
		window, err := address.Parse("us::bob::open")
		check(t, err)
		pool, err := address.Parse("tb::demo::target")
		check(t, err)

		try := func(id string) map[string]bool {
			permitted := g.tryDemo(t, g.UserToken("bob", "other"), gatewaytest.UserInit("bob", id))
			for request := range permitted { // tryDemo's sends name an app_workspace, which no rule opens
				if to, isSend := strings.CutPrefix(request, "send to "); isSend {
					permitted[request] = gatewaytest.SendCode(bob.Peer, gatewaytest.Chat(to, id, id)) == ""
				}
			}
			permitted["read a task"] = bob.Query(&aetherv1.TaskQuery{Op: aetherv1.TaskQuery_OP_TYPE_GET, TaskId: task}).GetTask() != nil
			permitted["receive"] = gatewaytest.SendCode(agent.Peer, gatewaytest.Chat("uw::bob::other", id, id)) == ""
			for _, action := range []acl.Action{acl.ActionStatusRead, acl.ActionObserve} {
				permitted[action.String()] = g.Router.Rules().Allows(&acl.Principal{Kind: acl.User, Address: window, Workspace: "other"}, action, pool)
			}
			return permitted
		}
		before := try("before")
		for _, request := range []string{"send to ag::demo::target::1", "send to us::alice::1", "proxy", "read a task", "receive", "status:read", "observe"} {
			if !before[request] {
				t.Errorf("the rules do not open %q", request)
			}
		}
		operator := removeBob(t, g.Gateway, "demo")
		for request, permitted := range try("after") {
			if permitted {
				t.Errorf("after the removal, %q is permitted", request)
			}
		}
		if code := gatewaytest.SendCode(bob.Peer, gatewaytest.Chat("us::carol::1", "x", "x")); code != "" {
			t.Errorf("a send to the member of a third workspace: %s", code)
		}
		e, err := operator.ExplainSend(t.Context(), &adminv1.ExplainSendRequest{Identity: window.String(), Workspaces: []string{"other"}, Address: pool.String()})
		if err != nil || e.GetAllowed() || !strings.Contains(e.GetReason(), "removed") {
			t.Errorf("the explanation is %v, %v", e, err)
		}
	})
}

func TestRemovalStopsTheReplayOfWhatARuleAllowed(t *testing.T) {
	t.Parallel()
	const to = "ag::w::echo::2"
	g := gatewaytest.Start(t, func(o *gateway.Options) { o.Retry.MaxAttempts = 1 })
	gatewaytest.AddRule(t, g, allowRule("us::bob::*", "send", to))
	receiver := agentOf(t, g, "2")
	gatewaytest.MustDial(t, g.Addr, g.UserToken("bob", "sandbox"), gatewaytest.UserInit("bob", "1")).Send(gatewaytest.Chat(to, "m", "m"))
	receiver.Acknowledge(&aetherv1.DeliveryAck{Nack: []*aetherv1.Nack{{DeliveryId: receiver.Message().GetDeliveryId(), Requeue: true}}})
	testwait.Eventually(t, "the dead letter is stored", func() bool { return g.Router.Stats().DeadLetters.Load() == 1 })

	operator := removeBob(t, g, "w")
	list, err := operator.ListDeadLetters(t.Context(), &adminv1.ListDeadLettersRequest{})
	check(t, err)
	_, err = operator.ReplayDeadLetter(t.Context(), &adminv1.ReplayDeadLetterRequest{Position: list.GetDeadLetters()[0].GetPosition()})
	if err == nil || !strings.Contains(err.Error(), `the address is in workspace "w"`) {
		t.Errorf("the replay: %v", err)
	}
}
