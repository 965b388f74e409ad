//go:build integration

package session_test

import (
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
)

// These tests make the default calls of the public Aether SDKs.

func mustEngine(t *testing.T, g *gatewaytest.Gateway) *gatewaytest.Peer {
	t.Helper()
	p, err := engine(t, g, "", "w")
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func addRuleTo(t *testing.T, g *gatewaytest.Gateway, rule *adminv1.Rule) {
	t.Helper()
	rule.Grammar = "strict"
	if _, err := gatewaytest.Operator(t, g.Addr, g.OperatorToken("op")).AddRule(t.Context(), &adminv1.AddRuleRequest{Rule: rule}); err != nil {
		t.Fatal(err)
	}
}

func TestEmptyInstanceIdConnects(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	for kind, init := range map[string]*aetherv1.InitConnection{
		auth.KindWorkflowEngine: {Identity: &aetherv1.InitConnection_WorkflowEngine{WorkflowEngine: &aetherv1.WorkflowEngineIdentity{}}},
		auth.KindMetricsBridge:  {Identity: &aetherv1.InitConnection_MetricsBridge{MetricsBridge: &aetherv1.MetricsBridgeIdentity{}}},
	} {
		if _, err := gatewaytest.Dial(t, g.Addr, g.Token(auth.Claims{Kind: kind, Workspaces: []string{"w"}, Spec: "other"}), init); err == nil {
			t.Errorf("%s connected with the token of another instance", kind)
		}
		gatewaytest.MustDial(t, g.Addr, g.Token(auth.Claims{Kind: kind, Workspaces: []string{"w"}, Spec: "default"}), init)
	}
}

func TestEventWildcardIsTheSendersWorkspace(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	reader := mustEngine(t, g)
	event := func(text, workspace string) *aetherv1.SendMessage {
		m := gatewaytest.Chat("event::*", text, text)
		m.MessageType, m.AppWorkspace = aetherv1.MessageType_MESSAGE_TYPE_EVENT, workspace
		return m
	}
	bridge := gatewaytest.MustDial(t, g.Addr, g.Token(auth.Claims{Kind: auth.KindBridge, Workspaces: []string{"w", "x"}, Impl: "b", Spec: "1"}),
		&aetherv1.InitConnection{Identity: &aetherv1.InitConnection_Bridge{Bridge: &aetherv1.BridgeIdentity{Implementation: "b", Specifier: "1"}}})
	addRuleTo(t, g, &adminv1.Rule{Effect: "deny", Principal: "ag::w::muted::*", Action: "send", Address: "event::w"})
	for _, c := range []struct {
		from *gatewaytest.Peer
		m    *aetherv1.SendMessage
		code string
	}{
		{gatewaytest.DialTaskAgent(t, g, "muted", "1").Peer, event("denied", ""), "ERR_PERMISSION_DENIED"},
		{bridge, event("nowhere", ""), "ERR_INVALID_TOPIC"},
		{gatewaytest.DialTaskAgent(t, g, "a", "1").Peer, event("own", ""), ""},
		{bridge, event("named", "w"), ""},
	} {
		if code := gatewaytest.SendCode(c.from, c.m); code != c.code {
			t.Errorf("%s: %q, want %q", c.m.GetPayload(), code, c.code)
		}
	}
	expectPayloads(t, reader, "own", "named")
}

func TestEmptyCheckpointKeyIsDefault(t *testing.T) {
	t.Parallel()
	a := gatewaytest.DialTaskAgent(t, gatewaytest.Start(t), "a", "1")
	do := func(op aetherv1.CheckpointOperation_OpType, key, data string) *aetherv1.CheckpointResponse {
		a.Up(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_CheckpointOp{CheckpointOp: &aetherv1.CheckpointOperation{Op: op, Key: key, Data: []byte(data)}}})
		r := a.Until(func(m *aetherv1.DownstreamMessage) bool { return m.GetCheckpoint() != nil }).GetCheckpoint()
		if !r.GetSuccess() {
			t.Fatalf("%v: %v", op, r)
		}
		return r
	}
	do(aetherv1.CheckpointOperation_OP_TYPE_SAVE, "", "state")
	do(aetherv1.CheckpointOperation_OP_TYPE_SAVE, "other", "x")
	for _, key := range []string{"", "default"} {
		if got := do(aetherv1.CheckpointOperation_OP_TYPE_LOAD, key, "").GetData(); string(got) != "state" {
			t.Errorf("key %q has %q", key, got)
		}
	}
	do(aetherv1.CheckpointOperation_OP_TYPE_DELETE, "", "")
	if keys := do(aetherv1.CheckpointOperation_OP_TYPE_LIST, "", "").GetKeys(); !cmp.Equal(keys, []string{"other"}) {
		t.Errorf("the keys are %q", keys)
	}
}

func TestWorkersPauseWithAWaitSpecWaits(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	boss, worker := gatewaytest.DialTaskAgent(t, g, "boss", "1"), gatewaytest.DialTaskAgent(t, g, "worker", "1")
	running := func() string {
		id := boss.Create(&aetherv1.CreateTaskRequest{AssignmentMode: gatewaytest.Targeted, TargetAgentId: worker.Name}).GetTaskId()
		gatewaytest.ExpectStatus(t, worker.Op(gatewaytest.OpClaim, id), aetherv1.TaskStatus_TASK_STATUS_RUNNING)
		return id
	}
	pause := func(h *gatewaytest.TaskClient, id string, spec *aetherv1.WaitSpec) *aetherv1.TaskOperationResponse {
		request := h.Next()
		h.Up(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_TaskOp{TaskOp: &aetherv1.TaskOperation{Op: gatewaytest.OpPause, TaskId: id, RequestId: request, WaitSpec: spec}}})
		return h.Until(func(m *aetherv1.DownstreamMessage) bool { return m.GetTaskOp().GetRequestId() == request }).GetTaskOp()
	}
	authority := &aetherv1.WaitSpec{Reason: aetherv1.WaitReason_WAIT_REASON_AUTHORITY}
	gatewaytest.ExpectStatus(t, pause(worker, running(), authority), aetherv1.TaskStatus_TASK_STATUS_WAITING_AUTHORITY)
	gatewaytest.ExpectStatus(t, pause(boss, running(), authority), aetherv1.TaskStatus_TASK_STATUS_WAITING_INPUT)
	gatewaytest.ExpectStatus(t, pause(worker, running(), &aetherv1.WaitSpec{}), aetherv1.TaskStatus_TASK_STATUS_WAITING_INPUT)

	id := running()
	boss.AwaitNotice(id, "running")
	hibernate := &aetherv1.WaitSpec{Reason: aetherv1.WaitReason_WAIT_REASON_HIBERNATION, ScheduledWakeUnixMs: time.Now().UnixMilli()}
	gatewaytest.ExpectStatus(t, pause(worker, id, hibernate), aetherv1.TaskStatus_TASK_STATUS_HIBERNATED)
	boss.Until(func(m *aetherv1.DownstreamMessage) bool {
		u := m.GetProgressUpdate()
		return u.GetTaskId() == id && u.GetSummary() == "its wake time was reached"
	})
}

func TestTargetIdentityWithoutAPrefixIsAnAgent(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	addRuleTo(t, g, &adminv1.Rule{Effect: "allow", Principal: "ag::w::boss::*", Action: "task:manage", Address: "ag::w::job::*"})
	boss := gatewaytest.DialTaskAgent(t, g, "boss", "1")
	r := boss.Create(&aetherv1.CreateTaskRequest{TargetIdentity: "w::job::1"})
	if r.GetAssignedTo() != "ag::w::job::1" || r.GetTaskToken() == "" {
		t.Fatalf("assigned to %q: %s", r.GetAssignedTo(), r.GetErrorMessage())
	}
	init := gatewaytest.AgentInit("w", "job", "1")
	init.Credentials = map[string]string{"token": r.GetTaskToken()}
	gatewaytest.MustDial(t, g.Addr, "", init)
	if r := boss.Create(&aetherv1.CreateTaskRequest{TargetIdentity: "w::other::1"}); r.GetErrorCode() != "ERR_PERMISSION_DENIED" {
		t.Errorf("for an agent that the creator does not manage: %q", r.GetErrorCode())
	}
}

func TestCompletionEvent(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	reader, boss := mustEngine(t, g), gatewaytest.DialTaskAgent(t, g, "boss", "1")
	end := func(e *aetherv1.TaskCompletionEvent, op aetherv1.TaskOperation_OpType) string {
		r := boss.Create(&aetherv1.CreateTaskRequest{TaskType: "t", CorrelationId: "c", Metadata: map[string]string{"k": "v"}, CompletionEvent: e})
		if info := boss.Op(op, r.GetTaskId()).GetTask(); info == nil || e.GetEnabled() && !proto.Equal(info.GetCompletionEvent(), e) {
			t.Fatalf("%v: %v", r, info)
		}
		return r.GetTaskId()
	}
	want := func(id, name, status string) {
		t.Helper()
		m := reader.Message()
		var got map[string]any
		if err := json.Unmarshal(m.GetPayload(), &got); err != nil || m.GetMessageType() != aetherv1.MessageType_MESSAGE_TYPE_EVENT {
			t.Fatalf("%v: %v", m, err)
		}
		if diff := cmp.Diff(map[string]any{
			"source_agent": "orchestrator", "workspace": "w", "event_names": []any{name},
			"data": map[string]any{
				"task_id": id, "status": status, "task_type": "t", "correlation_id": "c", "root_task_id": id, "metadata": map[string]any{"k": "v"},
			},
		}, got); diff != "" {
			t.Error(diff)
		}
	}
	cancelled := []aetherv1.TaskStatus{aetherv1.TaskStatus_TASK_STATUS_CANCELLED}
	end(&aetherv1.TaskCompletionEvent{EventName: "disabled"}, gatewaytest.OpComplete)
	end(&aetherv1.TaskCompletionEvent{Enabled: true, OnStatuses: cancelled}, gatewaytest.OpComplete)
	want(end(&aetherv1.TaskCompletionEvent{Enabled: true}, gatewaytest.OpComplete), "task.completed", "completed")
	want(end(&aetherv1.TaskCompletionEvent{Enabled: true, EventName: "stopped", OnStatuses: cancelled}, gatewaytest.OpCancel), "stopped", "cancelled")

	user := &gatewaytest.TaskClient{Peer: gatewaytest.MustDial(t, g.Addr, g.UserToken("u", "w"), gatewaytest.UserInit("u", "1"))}
	for _, c := range []struct {
		by   *gatewaytest.TaskClient
		e    *aetherv1.TaskCompletionEvent
		code string
	}{
		{boss, &aetherv1.TaskCompletionEvent{Enabled: true, EventName: strings.Repeat("x", 257)}, "ERR_INVALID_ARGUMENT"},
		{boss, &aetherv1.TaskCompletionEvent{Enabled: true, OnStatuses: []aetherv1.TaskStatus{aetherv1.TaskStatus_TASK_STATUS_RUNNING}}, "ERR_INVALID_ARGUMENT"},
		{user, &aetherv1.TaskCompletionEvent{Enabled: true, EventName: "deploy"}, "ERR_PERMISSION_DENIED"},
		{user, &aetherv1.TaskCompletionEvent{Enabled: true}, ""},
	} {
		if r := c.by.Create(&aetherv1.CreateTaskRequest{CompletionEvent: c.e}); r.GetErrorCode() != c.code {
			t.Errorf("%.60v: %v, want %q", c.e, r, c.code)
		}
	}
}

// wireFields returns the fields of an encoded message by number; a varint as one byte.
func wireFields(t *testing.T, b []byte) map[protowire.Number]string {
	t.Helper()
	fields := map[protowire.Number]string{}
	for len(b) > 0 {
		number, kind, tag := protowire.ConsumeTag(b)
		size := protowire.ConsumeFieldValue(number, kind, b[tag:])
		value := b[tag : tag+size]
		if kind == protowire.BytesType {
			value, _ = protowire.ConsumeBytes(value)
		}
		fields[number], b = string(value), b[tag+size:]
	}
	return fields
}

// The frames are built and read by number, as the public SDKs have them.
func TestUnsupportedFramesGetTheirOwnResponse(t *testing.T) {
	t.Parallel()
	a := gatewaytest.DialTaskAgent(t, gatewaytest.Start(t), "a", "1")
	ask := func(member, idField, response protowire.Number) map[protowire.Number]string {
		request := protowire.AppendString(protowire.AppendTag(nil, idField, protowire.BytesType), "id")
		frame := &aetherv1.UpstreamMessage{}
		frame.ProtoReflect().SetUnknown(protowire.AppendBytes(protowire.AppendTag(nil, member, protowire.BytesType), request))
		a.Up(frame)
		if e := a.Error(); e.GetCode() != "ERR_NOT_IMPLEMENTED" {
			t.Errorf("member %d: %v", member, e)
		}
		var body string
		a.Until(func(m *aetherv1.DownstreamMessage) bool {
			encoded, err := proto.Marshal(m)
			body = wireFields(t, encoded)[response]
			return err != nil || body != ""
		})
		return wireFields(t, []byte(body))
	}
	for _, c := range []struct {
		member, idField, response, success, failure, id protowire.Number
		command                                         string
	}{
		{7, 4, 9, 1, 2, 9, "gateway health"},
		{8, 4, 10, 1, 3, 4, "gateway sessions"},
		{11, 5, 13, 1, 2, 8, "gateway workspace"},
		{12, 6, 14, 1, 2, 9, "gateway impl"},
		{13, 19, 15, 1, 2, 12, "gateway rule"},
		{15, 6, 17, 1, 2, 6, "gateway tasks"},
		{17, 5, 19, 1, 2, 9, "gateway token"},
		{18, 1, 20, 2, 3, 1, "gateway audit"},
		{29, 9, 32, 2, 4, 1, "gateway audit"},
		{30, 6, 33, 1, 2, 3, "gateway grant"},
	} {
		if got := ask(c.member, c.idField, c.response); got[c.success] != "" || got[c.id] != "id" || !strings.Contains(got[c.failure], c.command) {
			t.Errorf("member %d: %q", c.member, got)
		}
	}
	if got := ask(22, 1, 26); got[1] != "id" || got[2] != "\x04" || got[3] == "" {
		t.Errorf("tunnel_open: %q", got)
	}
}
