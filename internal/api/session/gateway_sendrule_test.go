//go:build integration

package session_test

import (
	"strings"
	"testing"

	"google.golang.org/protobuf/reflect/protoreflect"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
)

// notSends are the frames that cannot make another principal run or read.
var notSends = map[protoreflect.Name]string{
	"init": ownSession, "switch_workspace": ownSession, "ack": ownSession, "reauthenticate": ownSession, "update_filters": ownSession, "heartbeat": ownSession, "await_replies": ownSession, "serve_calls": ownSession,

	"task_query": onlyReads, "task_subscription_op": onlyReads, "subscribe_task_events": onlyReads, "unsubscribe_task_events": onlyReads, "conversation_query": onlyReads,
	"where_is": onlyReads, "inbox_query": onlyReads, "connection_status_request": onlyReads, "resolve_authority_request": onlyReads,
	"read_journal": onlyReads, "list_questions": onlyReads, "list_conversations": onlyReads,

	"file_request": "a file reaches others only in a call",

	"kv_op": onlyStores, "checkpoint_op": onlyStores, "authority_grant_op": onlyStores, "append_task_events": onlyStores, "live_output": onlyStores,
	"save_step": onlyStores, "void_output": onlyStores, "conversation_op": onlyStores, "call_state_op": onlyStores,

	"open_journal": onlyReads, "read_steps": onlyReads, "write_journal": onlyStores, "repair_output": onlyStores,
	"read_input": onlyReads, "open_callback": "lets others continue only its own call",

	"proxy_http_response": inHTTPCall, "proxy_http_body_chunk": inHTTPCall, "proxy_http_control": inHTTPCall,

	"drain_tasks": ownSession,

	"schedule_op": "reaches only its own agent, and each firing is checked as a send of the person who has called",

	"launcher_report": "starts and ends only the replicas of its own implementation",

	"admin_query": unserved, "session_op": unserved, "workspace_op": unserved, "agent_op": unserved, "acl_op": unserved, "workflow_op": unserved,
	"workflow_response": unserved, "token_op": unserved, "audit_query": unserved, "submit_audit_event": unserved, "authority_request_op": unserved,
	"tunnel_open": unserved, "tunnel_data": unserved, "tunnel_close": unserved, "tunnel_ack": unserved,
}

const (
	ownSession = "changes its own session"
	onlyReads  = "only reads"
	onlyStores = "stores what a reader must ask for"
	inHTTPCall = "continues an HTTP call that was checked"
	unserved   = "is not implemented"
)

// The test takes the frames from the protocol, so a new one fails until it is checked as a send or
// listed in notSends. internal/task does the same for each operation of task_op.
func TestEveryFrameThatReachesAnAgentIsCheckedAsASend(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	target, init := gatewaytest.DialTaskAgent(t, g, "echo", "1"), gatewaytest.AgentInit("w", "a", "1")
	init.Extensions = append([]*aetherv1.ExtensionDeclaration{{Uri: "urn:aether:journal"}}, appExtensions...)
	a := &gatewaytest.TaskClient{Peer: gatewaytest.MustDial(t, g.Addr, g.AgentToken("w", "a"), init), Name: "ag::w::a::1"}
	create := func() *aetherv1.CreateTaskRequest {
		return &aetherv1.CreateTaskRequest{
			RequestId: "id", TaskType: "job", Workspace: "w", AssignmentMode: aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_TARGETED, TargetAgentId: target.Name,
		}
	}
	id := a.Create(create()).GetTaskId()
	a.Op(aetherv1.TaskOperation_OP_TYPE_CANCEL, id)
	call := create()
	call.TaskType, call.Call = "", &aetherv1.CallRequest{}
	callID := a.Create(call).GetTaskId()
	addRuleTo(t, g, &adminv1.Rule{Effect: "deny", Principal: a.Name, Action: "send", Address: target.Name})
	sends := map[protoreflect.Name]protoreflect.ProtoMessage{
		"send":               gatewaytest.Chat(target.Name, "hi", "id"),
		"create_task":        create(),
		"task_op":            &aetherv1.TaskOperation{RequestId: "id", Op: aetherv1.TaskOperation_OP_TYPE_RETRY, TaskId: id},
		"send_to_call":       &aetherv1.SendToCall{RequestId: "id", TaskId: callID, Message: &aetherv1.StoredEvent{Kind: aetherv1.StoredEvent_KIND_INPUT, Data: []byte("hi")}},
		"progress":           &aetherv1.ProgressReport{RequestId: "id", State: "running", Recipient: target.Name},
		"proxy_http_request": &aetherv1.ProxyHttpRequest{RequestId: "id", TargetTopic: target.Name, Method: "GET", Path: "/"},
	}
	members := (&aetherv1.UpstreamMessage{}).ProtoReflect().Descriptor().Oneofs().ByName("payload").Fields()
	for i := range members.Len() {
		member, frame := members.Get(i), &aetherv1.UpstreamMessage{}
		switch request, reason := sends[member.Name()], notSends[member.Name()]; {
		case request != nil:
			frame.ProtoReflect().Set(member, protoreflect.ValueOfMessage(request.ProtoReflect()))
			a.Up(frame)
			got := a.Until(func(m *aetherv1.DownstreamMessage) bool { return strings.Contains(m.String(), `"id"`) }).String()
			if !strings.Contains(got, "ERR_PERMISSION_DENIED") && !strings.Contains(got, "ACL_DENIED") {
				t.Errorf("%s passes a deny rule: %s", member.Name(), got)
			}
		case reason == "":
			t.Errorf("%s is neither checked as a send nor listed in notSends", member.Name())
		case reason == unserved:
			frame.ProtoReflect().Mutable(member)
			a.Up(frame)
			if e := a.Error(); e.GetCode() != "ERR_NOT_IMPLEMENTED" || !strings.Contains(e.GetMessage(), string(member.Name())) {
				t.Errorf("%s is served, so it needs a rule: %v", member.Name(), e)
			}
		}
	}
}
