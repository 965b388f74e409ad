//go:build integration

package session_test

import (
	"errors"
	"io"
	"strings"
	"testing"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/server"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/test/protocols/grpcweb"
)

// errorCode returns the code of the only error in a reply, or "" for an empty reply.
func errorCode(t *testing.T, reply *aetherv1.BrowserReply, err error) string {
	t.Helper()
	switch {
	case err != nil:
		t.Fatal(err)
	case len(reply.GetReplies()) == 0:
		return ""
	case len(reply.GetReplies()) > 1 || reply.GetReplies()[0].GetError() == nil:
		t.Fatalf("got %v", reply)
	}
	return reply.GetReplies()[0].GetError().GetCode()
}

// A frame's response is in the reply to its upload. Frames that are not allowed in an upload are
// rejected there, and the session continues.
func TestBrowserFramesGetTheirReplies(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	url, token := g.Web(nil, server.WebOptions{}), g.UserToken("u", "w", "v")
	init := gatewaytest.UserInit("u", "1")
	init.Workspace = "w"
	user := gatewaytest.MustDial(t, url, token, init)
	c := webClient(t, url, token)
	var sequence uint64
	up := func(m *aetherv1.UpstreamMessage) *aetherv1.BrowserReply {
		t.Helper()
		sequence++
		reply, err := upload(c, user.SessionID(), sequence, m)
		if err != nil {
			t.Fatal(err)
		}
		return reply
	}
	for name, frame := range map[string]*aetherv1.UpstreamMessage{
		"init":  {Payload: &aetherv1.UpstreamMessage_Init{Init: gatewaytest.UserInit("u", "1")}},
		"batch": {Batch: []*aetherv1.UpstreamMessage{sendUp(gatewaytest.Chat("ga::w", "x", "b"))}},
		"batch beside a switch": {
			Payload: &aetherv1.UpstreamMessage_SwitchWorkspace{SwitchWorkspace: &aetherv1.SwitchWorkspace{NewWorkspaceId: "v"}},
			Batch:   []*aetherv1.UpstreamMessage{{}},
		},
		"empty":          {},
		"malformed":      sendUp(&aetherv1.SendMessage{TargetTopic: "ga::w", Metadata: map[string]string{"aether-source": "x"}}),
		"too many turns": {Payload: &aetherv1.UpstreamMessage_Ack{Ack: &aetherv1.DeliveryAck{UpTo: 99}}},
	} {
		if code := errorCode(t, up(frame), nil); code != "ERR_INVALID_ARGUMENT" {
			t.Errorf("%s: %s", name, code)
		}
	}
	// Bytes that are not a frame.
	sequence++
	st, err := c.Raw(t.Context(), grpcweb.Send, grpcweb.Frame(append(append([]byte{0x0a, 36}, user.SessionID()...), 0x12, 2, 0xff, 0xff, 0x18, byte(sequence))))
	if err != nil {
		t.Fatal(err)
	}
	reply := new(aetherv1.BrowserReply)
	if code := errorCode(t, reply, st.Recv(reply)); code != "ERR_INVALID_ARGUMENT" {
		t.Errorf("garbage: %s", code)
	}
	st.Close()

	if r := up(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_Heartbeat{Heartbeat: &aetherv1.Heartbeat{}}}); r.GetReplies()[0].GetHeartbeat() == nil {
		t.Errorf("heartbeat: %v", r)
	}
	if r := up(sendUp(gatewaytest.Chat("ga::w", "x", "r"))); r.GetReplies()[0].GetReceipt().GetRequestId() != "r" {
		t.Errorf("receipt: %v", r)
	}
	if code := errorCode(t, up(sendUp(gatewaytest.Chat("pg::w", "x", ""))), nil); code != "ERR_PERMISSION_DENIED" {
		t.Errorf("a send without a request id: %s", code)
	}
	if code := errorCode(t, up(switchUp("nowhere")), nil); code != "ERR_PERMISSION_DENIED" {
		t.Errorf("a switch that is refused: %s", code)
	}
	if code := errorCode(t, up(switchUp("v")), nil); code != "" {
		t.Errorf("a switch: %s", code)
	}
	user.Until(func(m *aetherv1.DownstreamMessage) bool {
		if m.GetError() != nil || m.GetReceipt() != nil {
			t.Errorf("answered on the stream, too: %v", m)
		}
		return m.GetWorkspaceSwitched().GetWorkspace() == "v"
	})
	again := &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_Reauthenticate{
		Reauthenticate: &aetherv1.Reauthenticate{Credentials: map[string]string{"authorization": "Bearer " + g.UserToken("u", "w", "v")}},
	}}
	if r := up(again); len(r.GetReplies()) != 1 || r.GetReplies()[0].GetReauthenticated() == nil {
		t.Errorf("a new credential: %v", r)
	}
	again.GetReauthenticate().Credentials["authorization"] = "Bearer " + g.UserToken("evil", "w", "v")
	if code := errorCode(t, up(again), nil); code != "ERR_PERMISSION_DENIED" {
		t.Errorf("the credential of another: %s", code)
	}
}

func switchUp(workspace string) *aetherv1.UpstreamMessage {
	return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_SwitchWorkspace{SwitchWorkspace: &aetherv1.SwitchWorkspace{NewWorkspaceId: workspace}}}
}

// A session id is useless without its user's credential, and so is the id of a gRPC session. Frames
// cannot be replayed.
func TestBrowserCannotUseAnotherUsersSession(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	url := g.Web(nil, server.WebOptions{})
	token, agentToken := g.UserToken("u", "w"), g.AgentToken("w", "echo")
	user := gatewaytest.MustDial(t, url, token, gatewaytest.UserInit("u", "1"))
	agent := gatewaytest.MustDial(t, g.Addr, agentToken, gatewaytest.AgentInit("w", "echo", "1"))
	c := webClient(t, url, token)
	if code := errorCodeOrStatus(upload(c, user.SessionID(), 1, sendUp(gatewaytest.Chat(gatewaytest.Echo, "one", "1")))); code != "" {
		t.Fatal(code)
	}
	for _, x := range []struct {
		name, token, session string
		code                 codes.Code
	}{
		{"another user", g.UserToken("evil", "w"), user.SessionID(), codes.NotFound},
		{"an agent", agentToken, user.SessionID(), codes.NotFound},
		{"a session of Connect", agentToken, agent.SessionID(), codes.NotFound},
		{"an unknown one", token, "unknown", codes.NotFound},
		{"no credential", "", user.SessionID(), codes.Unauthenticated},
		{"a credential of another key", "eyJhbGciOiJIUzI1NiJ9.e30.c2ln", user.SessionID(), codes.Unauthenticated},
		{"one that has expired", g.Token(auth.Claims{Kind: auth.KindUser, User: "u", Workspaces: []string{"w"}, ExpiresAt: time.Now().Add(-time.Hour)}), user.SessionID(), codes.Unauthenticated},
	} {
		if _, err := upload(webClient(t, url, x.token), x.session, 2, sendUp(gatewaytest.Chat(gatewaytest.Echo, "evil", "2"))); status.Code(err) != x.code || strings.Contains(err.Error(), "us::") {
			t.Errorf("%s: %v", x.name, err)
		}
	}
	// A replayed frame, and a different frame with the same sequence number.
	if code := errorCodeOrStatus(upload(c, user.SessionID(), 1, sendUp(gatewaytest.Chat(gatewaytest.Echo, "one", "1")))); code != "" {
		t.Errorf("again: %s", code)
	}
	if code := errorCodeOrStatus(upload(c, user.SessionID(), 1, sendUp(gatewaytest.Chat(gatewaytest.Echo, "evil", "1")))); code != "ERR_INVALID_ARGUMENT" {
		t.Errorf("another under its number: %s", code)
	}
	if code := errorCodeOrStatus(upload(c, user.SessionID(), 200, sendUp(gatewaytest.Chat(gatewaytest.Echo, "evil", "1")))); code != "ERR_INVALID_ARGUMENT" {
		t.Errorf("far ahead: %s", code)
	}
	if code := errorCodeOrStatus(upload(c, user.SessionID(), 2, sendUp(gatewaytest.Chat(gatewaytest.Echo, "two", "2")))); code != "" {
		t.Errorf("the next: %s", code)
	}
	for _, want := range []string{"one", "two"} {
		if m := agent.Message(); string(m.GetPayload()) != want {
			t.Errorf("got %q", m.GetPayload())
		}
	}
	auto := gatewaytest.UserInit("u", "2")
	auto.Delivery = nil
	if _, err := gatewaytest.Dial(t, url, token, auto); status.Code(err) != codes.InvalidArgument {
		t.Errorf("without acknowledgements: %v", err)
	}
	if _, err := gatewaytest.Dial(t, url, token, gatewaytest.UserInit("other", "1")); status.Code(err) != codes.PermissionDenied {
		t.Errorf("as another user: %v", err)
	}
}

// errorCodeOrStatus returns the error of a reply, or of the call.
func errorCodeOrStatus(reply *aetherv1.BrowserReply, err error) string {
	if err != nil {
		return err.Error()
	}
	if len(reply.GetReplies()) == 0 {
		return "no reply"
	}
	return reply.GetReplies()[0].GetError().GetCode()
}

// A browser whose stream broke resumes its session on another gateway, and gets its unacknowledged
// messages. A browser whose gateway shuts down gets a signal.
func TestBrowserResumes(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	url, token := g.Web(nil, server.WebOptions{}), g.UserToken("u", "w")
	user := gatewaytest.MustDial(t, url, token, gatewaytest.UserInit("u", "1"))
	agent := gatewaytest.MustDial(t, g.Addr, g.AgentToken("w", "echo"), gatewaytest.AgentInit("w", "echo", "1"))
	for _, text := range []string{"1", "2"} {
		agent.Send(gatewaytest.Chat("us::u::1", text, text))
		agent.Receipt()
	}
	expectPayloads(t, user, "1", "2")
	user.Acknowledge(&aetherv1.DeliveryAck{UpTo: 1})
	user.Heartbeat()
	init := gatewaytest.UserInit("u", "1")
	init.ResumeSessionId = user.SessionID()
	next := gatewaytest.MustDial(t, url, token, init)
	if !next.Ack.GetResumed() || next.SessionID() == user.SessionID() {
		t.Errorf("got %v", next.Ack)
	}
	if m := next.Message(); string(m.GetPayload()) != "2" || !m.GetRedelivered() {
		t.Errorf("got %v", m)
	}
	if err := user.End(); status.Code(err) != codes.Aborted {
		t.Errorf("the old stream ended with %v", err)
	}
	go g.Stop()
	told := false
	err := next.Ended(func(m *aetherv1.DownstreamMessage) { told = told || m.GetSignal().GetCode() == "DRAINING" })
	if status.Code(err) != codes.Unavailable || !strings.Contains(err.Error(), "shutting down") || !told {
		t.Errorf("told %v, ended with %v", told, err)
	}
}

// Browsers can make admin calls, but only with an operator's credential.
func TestOperatorsInBrowsers(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	url := g.Web(nil, server.WebOptions{})
	user := gatewaytest.MustDial(t, url, g.UserToken("u", "w"), gatewaytest.UserInit("u", "1"))
	operator := webClient(t, url, g.Token(auth.Claims{Kind: auth.KindOperator, Workspaces: []string{auth.AllWorkspaces}}))
	var list adminv1.ListSessionsResponse
	if err := operator.Unary(t.Context(), adminv1.Admin_ListSessions_FullMethodName, &adminv1.ListSessionsRequest{}, &list); err != nil || len(list.GetSessions()) != 1 {
		t.Errorf("%v, %v", &list, err)
	}
	for _, token := range []string{"", g.UserToken("u", "w")} {
		err := webClient(t, url, token).Unary(t.Context(), adminv1.Admin_ListSessions_FullMethodName, &adminv1.ListSessionsRequest{}, &list)
		if code := status.Code(err); code != codes.Unauthenticated && code != codes.PermissionDenied {
			t.Errorf("without an operator's credential: %v", err)
		}
	}
	if err := user.Leave(); !errors.Is(err, io.EOF) {
		t.Error(err)
	}
}
