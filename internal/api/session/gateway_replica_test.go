//go:build integration

package session_test

import (
	"testing"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl/policy/policytest"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
)

var appExtensions = []*aetherv1.ExtensionDeclaration{{Uri: "urn:aether:tasks"}, {Uri: "urn:aether:calls"}, {Uri: "urn:aether:apps"}}

func plannerInit(extensions []*aetherv1.ExtensionDeclaration) *aetherv1.InitConnection {
	return &aetherv1.InitConnection{
		Identity:   &aetherv1.InitConnection_Task{Task: &aetherv1.TaskIdentity{Workspace: "w", Implementation: "planner"}},
		Extensions: extensions, Delivery: &aetherv1.DeliveryOptions{AckMode: aetherv1.AckMode_ACK_MODE_CLIENT},
	}
}

func webInit(specifier string, replica bool, extensions []*aetherv1.ExtensionDeclaration) *aetherv1.InitConnection {
	return &aetherv1.InitConnection{
		Identity:   &aetherv1.InitConnection_Service{Service: &aetherv1.ServiceIdentity{Implementation: "web", Specifier: specifier, Replica: replica}},
		Extensions: extensions, Delivery: &aetherv1.DeliveryOptions{AckMode: aetherv1.AckMode_ACK_MODE_CLIENT},
	}
}

func tokenFor(g *gatewaytest.Gateway, kind, impl, spec string) string {
	return g.Token(auth.Claims{Kind: kind, Workspaces: []string{"w"}, Impl: impl, Spec: spec})
}

func TestAReplicaNeedsACredentialForEverySpecifier(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	for _, c := range []struct {
		name, token string
		init        *aetherv1.InitConnection
		want        codes.Code
	}{
		{"pool worker", tokenFor(g, auth.KindTask, "planner", ""), plannerInit(appExtensions), codes.OK},
		{"agent", tokenFor(g, auth.KindAgent, "planner", "*"), plannerInit(appExtensions), codes.OK},
		{"agent without the extension", tokenFor(g, auth.KindAgent, "planner", "*"), plannerInit(nil), codes.PermissionDenied},
		{"one agent", tokenFor(g, auth.KindAgent, "planner", "1"), plannerInit(appExtensions), codes.PermissionDenied},
		{"some agents", tokenFor(g, auth.KindAgent, "planner", "agent-*"), plannerInit(appExtensions), codes.PermissionDenied},
		{"another agent", tokenFor(g, auth.KindAgent, "other", "*"), plannerInit(appExtensions), codes.PermissionDenied},
		{"service", tokenFor(g, auth.KindService, "web", "*"), webInit("a", true, appExtensions), codes.OK},
		{"one service", tokenFor(g, auth.KindService, "web", "b"), webInit("b", true, appExtensions), codes.PermissionDenied},
		{"service without the extension", tokenFor(g, auth.KindService, "web", "*"), webInit("c", true, nil), codes.InvalidArgument},
	} {
		if _, err := gatewaytest.Dial(t, g.Addr, c.token, c.init); status.Code(err) != c.want {
			t.Errorf("%s: %v, want %v", c.name, err, c.want)
		}
	}
}

func TestAReplicaRenewsOnlyWithItsKindOfCredential(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	agent, task := tokenFor(g, auth.KindAgent, "planner", "*"), tokenFor(g, auth.KindTask, "planner", "")
	for _, c := range []struct {
		init        *aetherv1.InitConnection
		own, denied string
	}{
		{plannerInit(appExtensions), agent, task},
		{plannerInit(appExtensions), task, agent},
		{webInit("a", true, appExtensions), tokenFor(g, auth.KindService, "web", "*"), tokenFor(g, auth.KindService, "web", "a")},
	} {
		p := gatewaytest.MustDial(t, g.Addr, c.own, c.init)
		if _, rejected := p.Reauthenticate(c.own); rejected != nil {
			t.Errorf("with its own credential: %v", rejected)
		}
		if _, rejected := p.Reauthenticate(c.denied); rejected.GetCode() != "ERR_PERMISSION_DENIED" {
			t.Errorf("with another credential: %v", rejected)
		}
	}
}

func TestTheRulesOfAnAgentHoldForItsReplicas(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	gatewaytest.AddRule(t, g, policytest.Rule{Effect: "deny", Principal: "ag::w::planner::*", Action: "send", Address: "ag::w::bank::*", Grammar: "strict"})
	replica := gatewaytest.MustDial(t, g.Addr, g.AgentToken("w", "planner"), plannerInit(appExtensions))
	worker := gatewaytest.MustDial(t, g.Addr, tokenFor(g, auth.KindTask, "planner", ""), plannerInit(appExtensions))
	if code := gatewaytest.SendCode(replica, gatewaytest.Chat("ag::w::bank::1", "pay", "r")); code != "ERR_PERMISSION_DENIED" {
		t.Errorf("the replica's send: %q", code)
	}
	if code := gatewaytest.SendCode(worker, gatewaytest.Chat("ag::w::bank::1", "pay", "r")); code != "" {
		t.Errorf("the send of a worker with a task's credential: %q", code)
	}
	gatewaytest.AddRule(t, g, policytest.Rule{Effect: "deny", Principal: "ta::w::planner::*", Action: "send", Address: "ag::w::planner::*", Grammar: "strict"})
	if code := gatewaytest.SendCode(worker, gatewaytest.Chat("ta::w::planner::"+replica.Ack.GetAssignedId(), "hello", "r2")); code != "ERR_PERMISSION_DENIED" {
		t.Errorf("a send to the replica: %q", code)
	}
}

func TestServiceReplicasShareTheirCallsAndKeepEndUsersApart(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	agent := &gatewaytest.TaskClient{Peer: gatewaytest.MustDial(t, g.Addr, g.AgentToken("w", "planner"), plannerInit(appExtensions))}
	dial := func(specifier string, replica bool) *gatewaytest.TaskClient {
		return &gatewaytest.TaskClient{Peer: gatewaytest.MustDial(t, g.Addr, tokenFor(g, auth.KindService, "web", "*"), webInit(specifier, replica, appExtensions))}
	}
	first, second, single := dial("a", true), dial("b", true), dial("c", false)
	request := func(endUser string) *aetherv1.CreateTaskRequest {
		return &aetherv1.CreateTaskRequest{
			AssignmentMode: gatewaytest.Pooled, TargetImplementation: "chat", IdempotencyKey: "k", ContextId: "c", Call: &aetherv1.CallRequest{EndUser: endUser},
		}
	}
	ann, bob := first.Create(request("ann")).GetTaskId(), first.Create(request("bob")).GetTaskId()
	if again := second.Create(request("ann")).GetTaskId(); ann == "" || again != ann || bob == ann {
		t.Fatalf("ann's call is %q and then %q, and bob's is %q", ann, again, bob)
	}
	if second.Get(ann) == nil || single.Get(ann) != nil {
		t.Error("exactly the replicas must see the call")
	}
	list := &aetherv1.TaskQuery{Op: aetherv1.TaskQuery_OP_TYPE_LIST}
	if shared, own := second.Query(list).GetTotalCount(), single.Query(list).GetTotalCount(); shared != 2 || own != 0 {
		t.Errorf("a replica lists %d calls, and a service with a specifier %d", shared, own)
	}
	second.Up(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_ConversationQuery{
		ConversationQuery: &aetherv1.ConversationQuery{RequestId: "q", ContextId: "c", EndUser: "bob"},
	}})
	entries := second.Until(func(m *aetherv1.DownstreamMessage) bool { return m.GetConversation() != nil }).GetConversation().GetEntries()
	if len(entries) != 1 || entries[0].GetTask().GetTaskId() != bob {
		t.Errorf("bob's conversation: %v", entries)
	}
	cancel := func(id string) *aetherv1.TaskOperationResponse {
		second.Up(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_TaskOp{
			TaskOp: &aetherv1.TaskOperation{RequestId: id, Op: gatewaytest.OpCancel, TaskId: id, EndUser: "bob"},
		}})
		return second.Until(func(m *aetherv1.DownstreamMessage) bool { return m.GetTaskOp() != nil }).GetTaskOp()
	}
	gatewaytest.ExpectRejected(t, cancel(ann), "ERR_NOT_FOUND")
	gatewaytest.ExpectStatus(t, cancel(bob), aetherv1.TaskStatus_TASK_STATUS_CANCELLED)

	agent.Up(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_CreateTask{CreateTask: request("ann")}})
	if code := agent.Error().GetCode(); code != "ERR_INVALID_ARGUMENT" {
		t.Errorf("an agent's end_user: %s", code)
	}
}
