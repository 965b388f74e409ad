//go:build integration

package session_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"
	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/server"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/test/protocols/grpcweb"
)

// A browser sends and receives like any other client.
func TestBrowserSendsAndReceives(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	web := g.Web(nil, server.WebOptions{})
	agent := gatewaytest.MustDial(t, g.Addr, g.AgentToken("w", "echo"), gatewaytest.AgentInit("w", "echo", "1"))
	user := gatewaytest.MustDial(t, web, g.UserToken("u", "w"), gatewaytest.UserInit("u", "1"))
	const n = 200
	for i := range n {
		user.Send(gatewaytest.Chat("ag::w::echo::1", fmt.Sprint(i), fmt.Sprint(i)))
	}
	gatewaytest.ExpectNumbers(t, agent, 0, n-1)
	got := map[string]bool{}
	for range n {
		got[user.Receipt().GetRequestId()] = true
	}
	if len(got) != n {
		t.Errorf("%d receipts", len(got))
	}
	agent.Send(gatewaytest.Chat("us::u::1", "and to you", ""))
	m := user.Message()
	if string(m.GetPayload()) != "and to you" {
		t.Fatalf("got %v", m)
	}
	user.Acknowledge(&aetherv1.DeliveryAck{UpTo: m.GetDeliveryId()})
	user.Send(gatewaytest.Chat("ag::other::echo::1", "no", "r2"))
	if e := user.Error(); e.GetCode() != "ERR_PERMISSION_DENIED" || e.GetRequestId() != "r2" {
		t.Fatalf("got %v", e)
	}
	user.Heartbeat()
	if err := user.Leave(); !errors.Is(err, io.EOF) {
		t.Errorf("left with %v", err)
	}
}

// A browser's frame of any size reaches its session through any gateway. Other principals cannot
// use the session id on any gateway.
func TestSendAtAnotherGateway(t *testing.T) {
	t.Parallel()
	c := gatewaytest.NewCluster(t)
	a, b := c.A.Web(nil, server.WebOptions{}), c.B.Web(nil, server.WebOptions{})
	token := c.A.UserToken("u", "w")
	agent := c.Agent(t, c.B, nil)
	here := gatewaytest.MustDial(t, a, token, gatewaytest.UserInit("u", "1"))
	there := webClient(t, b, token)

	large := strings.Repeat("x", 900<<10)
	reply, err := upload(there, here.SessionID(), 1, sendUp(gatewaytest.Chat(gatewaytest.Echo, large, "r1")))
	if err != nil || reply.GetReplies()[0].GetReceipt().GetRequestId() != "r1" {
		t.Fatalf("got %v, %v", reply, err)
	}
	if m := agent.Message(); string(m.GetPayload()) != large || m.GetSourceTopic() != "us::u::1" {
		t.Errorf("got a message of %d bytes from %s", len(m.GetPayload()), m.GetSourceTopic())
	}
	// The same frame at the session's own gateway gets the same reply, and is not sent again.
	again, err := upload(webClient(t, a, token), here.SessionID(), 1, sendUp(gatewaytest.Chat(gatewaytest.Echo, large, "r1")))
	if err != nil || !proto.Equal(again, reply) {
		t.Errorf("again: %v, %v", again, err)
	}
	reply, err = upload(there, here.SessionID(), 2, sendUp(gatewaytest.Chat("ag::other::echo::1", "no", "r2")))
	if err != nil || reply.GetReplies()[0].GetError().GetCode() != "ERR_PERMISSION_DENIED" {
		t.Errorf("got %v, %v", reply, err)
	}
	evil := c.A.UserToken("evil", "w")
	for _, url := range []string{a, b} {
		for _, id := range []string{here.SessionID(), "unknown", ""} {
			_, err := upload(webClient(t, url, evil), id, 3, sendUp(gatewaytest.Chat(gatewaytest.Echo, "evil", "r3")))
			if status.Code(err) != codes.NotFound || err.Error() != errNoSession {
				t.Errorf("session %q of others: %v", id, err)
			}
		}
	}
	if _, err := upload(webClient(t, b, ""), here.SessionID(), 3, sendUp(gatewaytest.Chat(gatewaytest.Echo, "evil", "r3"))); status.Code(err) != codes.Unauthenticated {
		t.Errorf("without a credential: %v", err)
	}
	here.Cut()
	for began := time.Now(); ; {
		_, err := upload(there, here.SessionID(), 3, sendUp(gatewaytest.Chat(gatewaytest.Echo, "late", "r3")))
		if status.Code(err) == codes.NotFound {
			break
		}
		// While the session ends, its lease and the directory can disagree. That error is retryable.
		if err != nil && status.Code(err) != codes.Unavailable || time.Since(began) > testtier.HangGuard {
			t.Fatalf("an ended session: %v", err)
		}
	}
}

const errNoSession = "rpc error: code = NotFound desc = this principal has no such session; subscribe again"

// webClient returns a client whose connections end with the test.
func webClient(t *testing.T, url, token string) *grpcweb.Client {
	t.Helper()
	transport := &http.Transport{}
	t.Cleanup(transport.CloseIdleConnections)
	return &grpcweb.Client{Base: url, Token: token, HTTP: &http.Client{Transport: transport}}
}

func sendUp(m *aetherv1.SendMessage) *aetherv1.UpstreamMessage {
	return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_Send{Send: m}}
}

func upload(c *grpcweb.Client, session string, sequence uint64, frame *aetherv1.UpstreamMessage) (*aetherv1.BrowserReply, error) {
	ctx, cancel := context.WithTimeout(context.Background(), waitLimit)
	defer cancel()
	reply := new(aetherv1.BrowserReply)
	err := c.Unary(ctx, grpcweb.Send, &aetherv1.BrowserSend{SessionId: session, Frame: frame, Sequence: sequence}, reply)
	return reply, err
}

// A browser's batch runs once, through any gateway, and its responses arrive on the stream.
func TestBrowserBatches(t *testing.T) {
	t.Parallel()
	c := gatewaytest.NewCluster(t)
	token, init := c.A.UserToken("u", "w"), gatewaytest.UserInit("u", "1")
	init.Delivery = &aetherv1.DeliveryOptions{AckMode: aetherv1.AckMode_ACK_MODE_CLIENT, Batch: true}
	agent := c.Agent(t, c.B, nil)
	user := gatewaytest.MustDial(t, c.A.Web(nil, server.WebOptions{}), token, init)
	there := webClient(t, c.B.Web(nil, server.WebOptions{}), token)
	chat := func(text string) *aetherv1.UpstreamMessage {
		return sendUp(gatewaytest.Chat(gatewaytest.Echo, text, ""))
	}
	first := batch(chat("0"), batch(chat("nested")), chat("1"))
	for _, u := range []struct {
		sequence uint64
		batch    *aetherv1.UpstreamMessage
		errors   int
	}{
		{1, first, 0},
		{1, first, 0},
		{2, batch(chat("too large"), chat(strings.Repeat("x", 32<<10))), 1},
		{3, batch(chat("2")), 0},
	} {
		if reply, err := upload(there, user.SessionID(), u.sequence, u.batch); err != nil || len(reply.GetReplies()) != u.errors {
			t.Fatalf("sequence %d: got %v, %v", u.sequence, reply, err)
		}
	}
	gatewaytest.ExpectNumbers(t, agent, 0, 2)
	if e := user.Error(); e.GetCode() != "ERR_INVALID_ARGUMENT" {
		t.Errorf("the nested batch got %v", e)
	}
}
