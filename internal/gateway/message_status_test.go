package gateway_test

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
)

// awaitStatus polls a message's status until it is in a state, because the gateways learn of each
// other's changes with a delay.
func awaitStatus(t *testing.T, peer *gatewaytest.Peer, id string, want aetherv1.MessageStatus_State) *aetherv1.MessageStatus {
	t.Helper()
	tick := time.NewTicker(60 * time.Millisecond)
	defer tick.Stop()
	for deadline := time.Now().Add(waitLimit); ; <-tick.C {
		peer.Up(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_WhereIs{
			WhereIs: &aetherv1.MessageStatusRequest{RequestId: "where", MessageId: id},
		}})
		m := peer.Until(func(m *aetherv1.DownstreamMessage) bool { return m.GetMessageStatus() != nil || m.GetError() != nil })
		s := m.GetMessageStatus()
		if s.GetState() == want && s != nil {
			if s.GetRequestId() != "where" || s.GetMessageId() != id {
				t.Errorf("another answer: %v", s)
			}
			return s
		}
		if e := m.GetError(); e != nil && e.GetCode() != "ERR_RATE_LIMITED" || time.Now().After(deadline) {
			t.Fatalf("%s is %v, want %v", id, m, want)
		}
	}
}

func withID(m *aetherv1.SendMessage, id string) *aetherv1.SendMessage {
	m.MessageId = id
	return m
}

// The sender and the receiver, on different gateways, see each status of a message from rejection
// to ack. For other principals the message does not exist.
func TestMessageStatus(t *testing.T) {
	t.Parallel()
	c := newCluster(t)
	user, stranger := c.user(t, c.a), gatewaytest.MustDial(t, c.a.Addr, c.token, gatewaytest.AgentInit("w", "echo", "stranger"))
	op := gatewaytest.Operator(t, c.b.Addr, c.b.OperatorToken("ops"))
	operator := func(id, state string) *adminv1.MessagePlace {
		t.Helper()
		catchUp(t, c.b)
		found, err := op.FindMessage(within(t, waitLimit), &adminv1.FindMessageRequest{MessageId: id})
		if err != nil || len(found.GetMessages()) != 1 || found.GetMessages()[0].GetState() != state {
			t.Fatalf("%s for the operator: %v, %v; want %s", id, found, err, state)
		}
		return found.GetMessages()[0]
	}

	user.Send(withID(send("sv::i::s", "1", "1"), "refused"))
	user.Error()
	if s := awaitStatus(t, user, "refused", aetherv1.MessageStatus_STATE_REFUSED); s.GetReason() == "" || s.GetStoredAtMs() != 0 {
		t.Errorf("refused: %v", s)
	}
	operator("refused", "refused")

	user.Send(withID(send(echo, "1", "1"), "m1"))
	user.Receipt()
	if s := awaitStatus(t, user, "m1", aetherv1.MessageStatus_STATE_STORED); s.GetTopic() != echo || s.GetStoredAtMs() == 0 {
		t.Errorf("stored: %v", s)
	}
	operator("m1", "stored")

	agent := c.agent(t, c.b, nil)
	got := agent.Message()
	if s := awaitStatus(t, user, "m1", aetherv1.MessageStatus_STATE_DELIVERED); s.GetDeliveries() != 1 {
		t.Errorf("delivered: %v", s)
	}
	awaitStatus(t, agent, "m1", aetherv1.MessageStatus_STATE_DELIVERED)
	operator("m1", "delivered")
	awaitStatus(t, stranger, "m1", aetherv1.MessageStatus_STATE_UNKNOWN)
	awaitStatus(t, stranger, "refused", aetherv1.MessageStatus_STATE_UNKNOWN)
	awaitStatus(t, stranger, "no such message", aetherv1.MessageStatus_STATE_UNKNOWN)

	agent.Acknowledge(&aetherv1.DeliveryAck{UpTo: got.GetDeliveryId()})
	awaitStatus(t, user, "m1", aetherv1.MessageStatus_STATE_ACKED)
	operator("m1", "acked")
	_ = agent.Leave()
	awaitStatus(t, user, "m1", aetherv1.MessageStatus_STATE_ACKED) // from the stored position

	late := withID(send(echo, "2", "2"), "late")
	late.TtlMs = 1
	user.Send(late)
	user.Receipt()
	awaitStatus(t, user, "late", aetherv1.MessageStatus_STATE_EXPIRED)
	operator("late", "expired")

	many := withID(send("ga::w", "3", "3"), "many")
	user.Send(many)
	user.Receipt()
	if s := awaitStatus(t, stranger, "many", aetherv1.MessageStatus_STATE_STORED); s.GetReason() == "" {
		t.Errorf("to many: %v", s)
	}
	if _, err := op.FindMessage(within(t, waitLimit), &adminv1.FindMessageRequest{}); status.Code(err) != codes.InvalidArgument {
		t.Errorf("no id: %v", err)
	}
}

// A message that has left every gateway's memory is found in the log, before and after the index
// has stored its id.
func TestMessageStatusFromTheLog(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t, func(o *gateway.Options) { o.CacheBytes = 64 << 10 })
	user := gatewaytest.MustDial(t, g.Addr, g.UserToken("u", "w"), gatewaytest.UserInit("u", "1"))
	user.Send(send(echo, "1", "1"))
	drawn := user.Receipt().GetMessageId()
	user.Send(withID(send(echo, "2", "2"), "own"))
	user.Receipt()
	for i := range 10 { // push them out of memory
		user.Send(send(echo, string(make([]byte, 100_000)), fmt.Sprint(i)))
		user.Receipt()
	}
	op := gatewaytest.Operator(t, g.Addr, g.OperatorToken("ops"))
	find := func(id string, since int64) *adminv1.FindMessageResponse {
		t.Helper()
		found, err := op.FindMessage(within(t, waitLimit), &adminv1.FindMessageRequest{MessageId: id, SinceMs: since})
		if err != nil {
			t.Fatal(err)
		}
		return found
	}
	check := func() {
		t.Helper()
		for _, id := range []string{drawn, "own"} {
			for _, since := range []int64{0, time.Now().Add(-time.Hour).UnixMilli()} {
				if found := find(id, since); len(found.GetMessages()) != 1 || found.GetMessages()[0].GetTopic() != echo || found.GetIncomplete() {
					t.Errorf("%s since %d: %v", id, since, found)
				}
			}
		}
		if found := find("unknown", 0); len(found.GetMessages()) != 0 || found.GetIncomplete() {
			t.Errorf("an unknown id: %v", found)
		}
	}
	check()
	if err := g.Router.FlushIndex(within(t, waitLimit)); err != nil {
		t.Fatal(err)
	}
	check()
}

// A message that the receiver's filter excluded has the status stored, not acknowledged, on every
// gateway.
func TestStatusOfFilteredMessages(t *testing.T) {
	t.Parallel()
	c := newCluster(t)
	from := bridge(t, c.a)
	engine := gatewaytest.MustDial(t, c.b.Addr, c.a.Token(auth.Claims{Kind: auth.KindWorkflowEngine, Workspaces: []string{"w"}, Spec: "*"}), &aetherv1.InitConnection{
		Identity: &aetherv1.InitConnection_WorkflowEngine{WorkflowEngine: &aetherv1.WorkflowEngineIdentity{InstanceId: "1"}},
		Delivery: &aetherv1.DeliveryOptions{AckMode: aetherv1.AckMode_ACK_MODE_CLIENT, Filters: []*aetherv1.TopicFilter{subjectFilter("event", "order.#")}},
	})
	for _, subject := range []string{"bill", "order.v1"} {
		m := withID(fitting("event::w", "w", subject), subject)
		m.Subject = subject
		if code := sendCode(from, m); code != "" {
			t.Fatal(code)
		}
	}
	m := engine.Message()
	engine.Acknowledge(&aetherv1.DeliveryAck{UpTo: m.GetDeliveryId()})
	awaitStatus(t, from, "order.v1", aetherv1.MessageStatus_STATE_ACKED)
	if s := awaitStatus(t, from, "bill", aetherv1.MessageStatus_STATE_STORED); s.GetReason() == "" {
		t.Errorf("got %v", s)
	}
}

// The status distinguishes a nacked message from one in flight, and a dropped one from an acked
// one.
func TestStatusShowsNacks(t *testing.T) {
	t.Parallel()
	c := newCluster(t)
	op := gatewaytest.Operator(t, c.b.Addr, c.b.OperatorToken("ops"))
	shows := func(id, state, reason string) {
		t.Helper()
		eventually(t, fmt.Sprintf("%s is %s: %s", id, state, reason), func() bool {
			found, _ := op.FindMessage(within(t, waitLimit), &adminv1.FindMessageRequest{MessageId: id})
			list := found.GetMessages()
			return len(list) == 1 && list[0].GetState() == state && strings.Contains(list[0].GetReason(), reason)
		})
	}
	user := c.user(t, c.a)
	sends := func(to, id string) {
		user.Send(withID(send(to, id, id), id))
		user.Receipt()
	}
	nacks := func(p *gatewaytest.Peer, requeue bool) {
		p.Acknowledge(&aetherv1.DeliveryAck{Nack: []*aetherv1.Nack{
			{DeliveryId: p.Message().GetDeliveryId(), Requeue: requeue, RetryAfterMs: time.Hour.Milliseconds()},
		}})
	}
	const retried, dropped = "(nacks: 1, crashes: 0); the next attempt is due at", "nacked it without requeue"

	sends(echo, "from the log")
	agent := c.agent(t, c.a, nil)
	nacks(agent, false)
	shows("from the log", "dropped", dropped)
	user.Send(withID(send(echo, "live", "live"), "live"))
	nacks(agent, false)
	user.Receipt()
	shows("live", "dropped", dropped)
	awaitStatus(t, user, "live", aetherv1.MessageStatus_STATE_ACKED) // clients keep the state of the first release
	sends(echo, "requeued")
	nacks(agent, true)
	shows("requeued", "delivered", retried)
	_ = agent.Leave()
	shows("requeued", "stored", retried)

	worker := gatewaytest.MustDial(t, c.a.Addr, c.a.Token(auth.Claims{Kind: auth.KindTask, Workspaces: []string{"w"}, Impl: "job", Spec: "*"}), &aetherv1.InitConnection{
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
