//go:build integration

package session_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// The sender and the receiver, on different gateways, see each status of a message from rejection
// to ack. For other principals the message does not exist.
func TestMessageStatus(t *testing.T) {
	t.Parallel()
	c := gatewaytest.NewCluster(t)
	user, stranger := c.User(t, c.A), gatewaytest.MustDial(t, c.A.Addr, c.Token, gatewaytest.AgentInit("w", "echo", "stranger"))
	op := gatewaytest.Operator(t, c.B.Addr, c.B.OperatorToken("ops"))
	operator := func(id, state string) *adminv1.MessagePlace {
		t.Helper()
		gatewaytest.CatchUp(t, c.B)
		found, err := op.FindMessage(gatewaytest.Within(t, waitLimit), &adminv1.FindMessageRequest{MessageId: id})
		if err != nil || len(found.GetMessages()) != 1 || found.GetMessages()[0].GetState() != state {
			t.Fatalf("%s for the operator: %v, %v; want %s", id, found, err, state)
		}
		return found.GetMessages()[0]
	}

	user.Send(gatewaytest.WithID(gatewaytest.Chat("sv::i::s", "1", "1"), "refused"))
	user.Error()
	if s := gatewaytest.AwaitStatus(t, user, "refused", aetherv1.MessageStatus_STATE_REFUSED); s.GetReason() == "" || s.GetStoredAtMs() != 0 {
		t.Errorf("refused: %v", s)
	}
	operator("refused", "refused")

	user.Send(gatewaytest.WithID(gatewaytest.Chat(gatewaytest.Echo, "1", "1"), "m1"))
	user.Receipt()
	if s := gatewaytest.AwaitStatus(t, user, "m1", aetherv1.MessageStatus_STATE_STORED); s.GetTopic() != gatewaytest.Echo || s.GetStoredAtMs() == 0 {
		t.Errorf("stored: %v", s)
	}
	operator("m1", "stored")
	for _, other := range []struct {
		user, workspace string
		want            aetherv1.MessageStatus_State
	}{
		{"u", "w", aetherv1.MessageStatus_STATE_STORED},
		{"u", "elsewhere", aetherv1.MessageStatus_STATE_UNKNOWN},
		{"u2", "w", aetherv1.MessageStatus_STATE_UNKNOWN},
	} {
		window := gatewaytest.MustDial(t, c.A.Addr, c.A.UserToken(other.user, other.workspace), gatewaytest.UserInit(other.user, "tab-"+other.workspace))
		gatewaytest.AwaitStatus(t, window, "m1", other.want)
	}

	agent := c.Agent(t, c.B, nil)
	got := agent.Message()
	if s := gatewaytest.AwaitStatus(t, user, "m1", aetherv1.MessageStatus_STATE_DELIVERED); s.GetDeliveries() != 1 {
		t.Errorf("delivered: %v", s)
	}
	gatewaytest.AwaitStatus(t, agent, "m1", aetherv1.MessageStatus_STATE_DELIVERED)
	operator("m1", "delivered")
	gatewaytest.AwaitStatus(t, stranger, "m1", aetherv1.MessageStatus_STATE_UNKNOWN)
	gatewaytest.AwaitStatus(t, stranger, "refused", aetherv1.MessageStatus_STATE_UNKNOWN)
	gatewaytest.AwaitStatus(t, stranger, "no such message", aetherv1.MessageStatus_STATE_UNKNOWN)

	agent.Acknowledge(&aetherv1.DeliveryAck{UpTo: got.GetDeliveryId()})
	gatewaytest.AwaitStatus(t, user, "m1", aetherv1.MessageStatus_STATE_ACKED)
	operator("m1", "acked")
	_ = agent.Leave()
	gatewaytest.AwaitStatus(t, user, "m1", aetherv1.MessageStatus_STATE_ACKED) // from the stored position

	late := gatewaytest.WithID(gatewaytest.Chat(gatewaytest.Echo, "2", "2"), "late")
	late.TtlMs = 1
	user.Send(late)
	user.Receipt()
	gatewaytest.AwaitStatus(t, user, "late", aetherv1.MessageStatus_STATE_EXPIRED)
	operator("late", "expired")

	many := gatewaytest.WithID(gatewaytest.Chat("ga::w", "3", "3"), "many")
	user.Send(many)
	user.Receipt()
	if s := gatewaytest.AwaitStatus(t, stranger, "many", aetherv1.MessageStatus_STATE_STORED); s.GetReason() == "" {
		t.Errorf("to many: %v", s)
	}
	if _, err := op.FindMessage(gatewaytest.Within(t, waitLimit), &adminv1.FindMessageRequest{}); status.Code(err) != codes.InvalidArgument {
		t.Errorf("no id: %v", err)
	}
}

// A message that has left every gateway's memory is found in the log, before and after the index
// has stored its id.
func TestMessageStatusFromTheLog(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t, func(o *gateway.Options) { o.CacheBytes = 64 << 10 })
	user := gatewaytest.MustDial(t, g.Addr, g.UserToken("u", "w"), gatewaytest.UserInit("u", "1"))
	user.Send(gatewaytest.Chat(gatewaytest.Echo, "1", "1"))
	drawn := user.Receipt().GetMessageId()
	user.Send(gatewaytest.WithID(gatewaytest.Chat(gatewaytest.Echo, "2", "2"), "own"))
	user.Receipt()
	for i := range 10 { // push them out of memory
		user.Send(gatewaytest.Chat(gatewaytest.Echo, string(make([]byte, 100_000)), fmt.Sprint(i)))
		user.Receipt()
	}
	op := gatewaytest.Operator(t, g.Addr, g.OperatorToken("ops"))
	find := func(id string, since int64) *adminv1.FindMessageResponse {
		t.Helper()
		found, err := op.FindMessage(gatewaytest.Within(t, waitLimit), &adminv1.FindMessageRequest{MessageId: id, SinceMs: since})
		if err != nil {
			t.Fatal(err)
		}
		return found
	}
	check := func() {
		t.Helper()
		for _, id := range []string{drawn, "own"} {
			for _, since := range []int64{0, time.Now().Add(-time.Hour).UnixMilli()} {
				if found := find(id, since); len(found.GetMessages()) != 1 || found.GetMessages()[0].GetTopic() != gatewaytest.Echo || found.GetIncomplete() {
					t.Errorf("%s since %d: %v", id, since, found)
				}
			}
		}
		if found := find("unknown", 0); len(found.GetMessages()) != 0 || found.GetIncomplete() {
			t.Errorf("an unknown id: %v", found)
		}
	}
	check()
	if err := g.Router.FlushIndex(gatewaytest.Within(t, waitLimit)); err != nil {
		t.Fatal(err)
	}
	check()
}

// A message that the receiver's filter excluded has the status stored, not acknowledged, on every
// gateway.
func TestStatusOfFilteredMessages(t *testing.T) {
	t.Parallel()
	c := gatewaytest.NewCluster(t)
	from := bridge(t, c.A)
	engine := gatewaytest.MustDial(t, c.B.Addr, c.A.Token(auth.Claims{Kind: auth.KindWorkflowEngine, Workspaces: []string{"w"}, Spec: "*"}), &aetherv1.InitConnection{
		Identity: &aetherv1.InitConnection_WorkflowEngine{WorkflowEngine: &aetherv1.WorkflowEngineIdentity{InstanceId: "1"}},
		Delivery: &aetherv1.DeliveryOptions{AckMode: aetherv1.AckMode_ACK_MODE_CLIENT, Filters: []*aetherv1.TopicFilter{subjectFilter("event", "order.#")}},
	})
	for _, subject := range []string{"bill", "order.v1"} {
		m := gatewaytest.WithID(gatewaytest.MessageFor("event::w", "w", subject), subject)
		m.Subject = subject
		if code := gatewaytest.SendCode(from, m); code != "" {
			t.Fatal(code)
		}
	}
	m := engine.Message()
	engine.Acknowledge(&aetherv1.DeliveryAck{UpTo: m.GetDeliveryId()})
	gatewaytest.AwaitStatus(t, from, "order.v1", aetherv1.MessageStatus_STATE_ACKED)
	if s := gatewaytest.AwaitStatus(t, from, "bill", aetherv1.MessageStatus_STATE_STORED); s.GetReason() == "" {
		t.Errorf("got %v", s)
	}
}

// The status distinguishes a nacked message from one in flight, and a dropped one from an acked
// one.
func TestStatusShowsNacks(t *testing.T) {
	t.Parallel()
	c := gatewaytest.NewCluster(t)
	op := gatewaytest.Operator(t, c.B.Addr, c.B.OperatorToken("ops"))
	shows := func(id, state, reason string) {
		t.Helper()
		testwait.Eventually(t, fmt.Sprintf("%s is %s: %s", id, state, reason), func() bool {
			found, _ := op.FindMessage(gatewaytest.Within(t, waitLimit), &adminv1.FindMessageRequest{MessageId: id})
			list := found.GetMessages()
			return len(list) == 1 && list[0].GetState() == state && strings.Contains(list[0].GetReason(), reason)
		})
	}
	user := c.User(t, c.A)
	sends := func(to, id string) {
		user.Send(gatewaytest.WithID(gatewaytest.Chat(to, id, id), id))
		user.Receipt()
	}
	nacks := func(p *gatewaytest.Peer, requeue bool) {
		p.Acknowledge(&aetherv1.DeliveryAck{Nack: []*aetherv1.Nack{
			{DeliveryId: p.Message().GetDeliveryId(), Requeue: requeue, RetryAfterMs: time.Hour.Milliseconds()},
		}})
	}
	const retried, dropped = "(nacks: 1, crashes: 0); the next attempt is due at", "nacked it without requeue"

	sends(gatewaytest.Echo, "from the log")
	agent := c.Agent(t, c.A, nil)
	nacks(agent, false)
	shows("from the log", "dropped", dropped)
	user.Send(gatewaytest.WithID(gatewaytest.Chat(gatewaytest.Echo, "live", "live"), "live"))
	nacks(agent, false)
	user.Receipt()
	shows("live", "dropped", dropped)
	gatewaytest.AwaitStatus(t, user, "live", aetherv1.MessageStatus_STATE_ACKED) // a client sees a dropped message as acknowledged
	sends(gatewaytest.Echo, "requeued")
	nacks(agent, true)
	shows("requeued", "delivered", retried)
	_ = agent.Leave()
	shows("requeued", "stored", retried)

	worker := gatewaytest.MustDial(t, c.A.Addr, c.A.Token(auth.Claims{Kind: auth.KindTask, Workspaces: []string{"w"}, Impl: "job", Spec: "*"}), &aetherv1.InitConnection{
		Identity: &aetherv1.InitConnection_Task{Task: &aetherv1.TaskIdentity{Workspace: "w", Implementation: "job"}},
		Delivery: &aetherv1.DeliveryOptions{AckMode: aetherv1.AckMode_ACK_MODE_CLIENT},
	})
	sends("tb::w::job", "dropped job")
	nacks(worker, false)
	shows("dropped job", "dropped", dropped)
	sends("tb::w::job", "requeued job")
	nacks(worker, true)
	shows("requeued job", "stored", retried)
}
