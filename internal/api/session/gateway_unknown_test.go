//go:build integration

package session_test

import (
	"strings"
	"testing"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/server"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
)

// withField adds an unknown field to a message. The value is a string or an int.
func withField[M proto.Message](m M, number protowire.Number, value any) M {
	raw := m.ProtoReflect().GetUnknown()
	switch value := value.(type) {
	case string:
		raw = protowire.AppendString(protowire.AppendTag(raw, number, protowire.BytesType), value)
	case int:
		raw = protowire.AppendVarint(protowire.AppendTag(raw, number, protowire.VarintType), uint64(value))
	}
	m.ProtoReflect().SetUnknown(raw)
	return m
}

func wantUnsupported(t *testing.T, p *gatewaytest.Peer, id, field string) {
	t.Helper()
	got := p.Until(func(m *aetherv1.DownstreamMessage) bool { return m.GetConfig() == nil })
	if e := got.GetError(); e.GetCode() != "ERR_NOT_IMPLEMENTED" || e.GetRequestId() != id || !strings.Contains(e.GetMessage(), field) {
		t.Fatalf("request %q with %s got %v", id, field, got)
	}
}

func TestSendWithAnAccessCheckIsRejected(t *testing.T) {
	t.Parallel()
	for _, path := range []string{"stream", "batch", "gRPC-Web"} {
		t.Run(path, func(t *testing.T) {
			t.Parallel()
			g := gatewaytest.Start(t)
			agent := gatewaytest.MustDial(t, g.Addr, g.AgentToken("w", "echo"), gatewaytest.AgentInit("w", "echo", "1"))
			addr, init := g.Addr, gatewaytest.UserInit("u", "1")
			if path == "gRPC-Web" {
				addr = g.Web(nil, server.WebOptions{})
			}
			init.Delivery.Batch = path == "batch"
			user := gatewaytest.MustDial(t, addr, g.UserToken("u", "w"), withField(init, 49, "a newer client"))
			checked := func() *aetherv1.SendMessage { return gatewaytest.Chat(gatewaytest.Echo, "checked", "id") }
			nested := checked()
			nested.Authorization = withField(&aetherv1.AuthorizationContext{}, 30, 1)
			for field, frame := range map[string]*aetherv1.UpstreamMessage{
				"checked_access":                   sendFrame(withField(checked(), 6, "\n\x03doc")),
				"authority_continuation":           sendFrame(withField(checked(), 7, "")),
				"field 8 of SendMessage":           sendFrame(withField(withField(checked(), 200, "x"), 8, 1)),
				"field 30 of AuthorizationContext": sendFrame(nested),
				"field 49 of UpstreamMessage":      withField(sendFrame(checked()), 49, "x"),
			} {
				if path == "batch" {
					frame = &aetherv1.UpstreamMessage{Batch: []*aetherv1.UpstreamMessage{frame}}
				}
				user.Up(frame)
				wantUnsupported(t, user, "id", field)
			}
			harmless := gatewaytest.Chat(gatewaytest.Echo, "harmless", "id")
			for number, value := range map[protowire.Number]any{8: 0, 9: "", 50: "a version", 999: 1} {
				withField(harmless, number, value)
			}
			user.Send(harmless)
			expectPayloads(t, agent, "harmless")
		})
	}
}

// The test takes the requests from the protocol, so it also covers one that is added later.
func TestEveryRequestRejectsAnUnknownArgument(t *testing.T) {
	t.Parallel()
	a := gatewaytest.DialTaskAgent(t, gatewaytest.Start(t), "a", "1")
	members := (&aetherv1.UpstreamMessage{}).ProtoReflect().Descriptor().Oneofs().ByName("payload").Fields()
	for i := range members.Len() {
		member := members.Get(i)
		if name := string(member.Name()); member.Number() >= 100 || name == "init" || strings.HasPrefix(name, "proxy_http_") {
			continue
		}
		frame, id := &aetherv1.UpstreamMessage{}, ""
		request := frame.ProtoReflect().Mutable(member).Message()
		for _, name := range []protoreflect.Name{"request_id", "client_request_id"} {
			if field := request.Descriptor().Fields().ByName(name); field != nil {
				id = string(member.Name())
				request.Set(field, protoreflect.ValueOfString(id))
			}
		}
		withField(request.Interface(), 49, "x")
		a.Up(frame)
		if e := a.Error(); e.GetCode() != "ERR_NOT_IMPLEMENTED" || e.GetRequestId() != id {
			t.Errorf("%s: %v", member.Name(), e)
		}
	}
}

func TestNewerPublicRequestsAreAnsweredAtOnce(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	a := gatewaytest.MustDial(t, g.Addr, g.AgentToken("w", "echo"), gatewaytest.AgentInit("w", "echo", "1"))
	a.Up(withField(&aetherv1.UpstreamMessage{}, 33, "\n\x02id"))
	wantUnsupported(t, a, "id", "access_check")
	create := func(number protowire.Number, value any) {
		r := withField(&aetherv1.CreateTaskRequest{TaskType: "job", Workspace: "w", RequestId: "id"}, number, value)
		a.Up(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_CreateTask{CreateTask: r}})
	}
	create(20, "parent")
	wantUnsupported(t, a, "id", "parent_task_id")
	create(21, 3)
	wantUnsupported(t, a, "id", "target_offline_policy")
	for _, number := range []protowire.Number{17, 18} {
		r := withField(&aetherv1.ProxyHttpRequest{RequestId: "id", TargetTopic: gatewaytest.Echo, Method: "GET", Path: "/"}, number, "")
		a.Up(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_ProxyHttpRequest{ProxyHttpRequest: r}})
		got := a.Until(func(*aetherv1.DownstreamMessage) bool { return true })
		if response := got.GetProxyHttpResponse(); response.GetRequestId() != "id" || !strings.Contains(response.GetError().GetMessage(), "ERR_NOT_IMPLEMENTED") {
			t.Errorf("an HTTP call with field %d got %v", number, got)
		}
	}
	for number, value := range map[protowire.Number]any{21: 1, 23: "schedule"} {
		create(number, value)
		got := a.Until(func(m *aetherv1.DownstreamMessage) bool { return m.GetCreateTask() != nil || m.GetError() != nil })
		if !got.GetCreateTask().GetSuccess() {
			t.Errorf("a task with field %d got %v", number, got)
		}
	}
}
