//go:build integration

package acl_test

import (
	"slices"
	"testing"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl/policy/policytest"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
)

func dialWithRoles(t *testing.T, g *gatewaytest.Gateway, user string, roles ...string) *gatewaytest.TaskClient {
	token := g.Token(auth.Claims{Kind: auth.KindUser, User: user, Workspaces: []string{"w"}, Roles: roles})
	return &gatewaytest.TaskClient{Peer: gatewaytest.MustDial(t, g.Addr, token, gatewaytest.UserInit(user, "1"))}
}

func TestAClientCannotSetRoles(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	agent := gatewaytest.DialTaskAgent(t, g, "echo", "1")
	field, err := proto.Marshal(&aetherv1.MessageEnvelope{Roles: []string{"admin"}})
	check(t, err)
	for user, roles := range map[string][]string{"ann": {"staff"}, "bob": nil} {
		metadata := map[string]string{"roles": "admin", "user_roles": `{"user":"` + user + `","names":["admin"]}`}
		message := &aetherv1.SendMessage{TargetTopic: agent.Name, Metadata: metadata}
		task := &aetherv1.CreateTaskRequest{AssignmentMode: gatewaytest.Targeted, TargetAgentId: agent.Name, Metadata: metadata}
		message.ProtoReflect().SetUnknown(field)
		task.ProtoReflect().SetUnknown(field)
		sender := dialWithRoles(t, g, user, roles...)
		sender.Send(message)
		if got := agent.Message().GetRoles(); !slices.Equal(got, roles) {
			t.Errorf("the message of %s has %q", user, got)
		}
		sender.Create(task)
		if got := agent.Assignment().GetRoles(); !slices.Equal(got, roles) {
			t.Errorf("the task of %s has %q", user, got)
		}
	}
}

func TestRolesReachNoOtherUserOrWorkspace(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	gatewaytest.AddRule(t, g, policytest.Rule{Effect: "allow", Principal: "us::bob::1", Action: "observe", Address: "tb::w::i", Grammar: "strict"})
	gatewaytest.AddRule(t, g, policytest.Rule{Effect: "allow", Principal: "us::ann::1", Action: "send", Address: "ag::other::i::1", Grammar: "strict"})
	init := gatewaytest.UserInit("bob", "1")
	init.Delivery.Filters = []*aetherv1.TopicFilter{{TopicPrefix: "tb"}}
	bob := gatewaytest.MustDial(t, g.Addr, g.UserToken("bob", "w"), init)
	foreign := gatewaytest.MustDial(t, g.Addr, g.AgentToken("other", "i"), gatewaytest.AgentInit("other", "i", "1"))
	ann, worker := dialWithRoles(t, g, "ann", "hr"), gatewaytest.DialTaskWorker(t, g, "i")
	for to, receiver := range map[string]*gatewaytest.Peer{"us::bob::1": bob, "uw::bob::w": bob, "gu::w": bob, "tb::w::i": bob, "ag::other::i::1": foreign} {
		ann.Send(gatewaytest.Chat(to, "hi", ""))
		if m := receiver.Message(); len(m.GetRoles()) > 0 {
			t.Errorf("the receiver gets %v", m)
		}
	}
	if job := worker.Message(); !slices.Equal(job.GetRoles(), []string{"hr"}) {
		t.Errorf("the worker gets %v", job)
	}
	ann.Create(&aetherv1.CreateTaskRequest{AssignmentMode: gatewaytest.Targeted, TargetAgentId: "us::bob::1"})
	if task := gatewaytest.NextAssignment(bob); len(task.GetRoles()) > 0 {
		t.Errorf("the user gets %v", task)
	}
}
