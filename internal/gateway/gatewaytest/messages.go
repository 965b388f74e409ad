package gatewaytest

import (
	"fmt"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// Echo is the address of the agent that most tests use.
const Echo = "ag::w::echo::1"

// SendNumbers sends numbered messages and waits until all are stored.
func SendNumbers(user *Peer, from, to int) {
	for i := from; i <= to; i++ {
		user.Send(Chat(Echo, fmt.Sprint(i), fmt.Sprint(i)))
	}
	for range to - from + 1 {
		user.Receipt()
	}
}

// ExpectNumbers expects the numbered messages in order.
func ExpectNumbers(t *testing.T, peer *Peer, from, to int) (last *aetherv1.IncomingMessage) {
	t.Helper()
	for i := from; i <= to; i++ {
		if last = peer.Message(); string(last.GetPayload()) != fmt.Sprint(i) {
			t.Fatalf("got %q, want %d", last.GetPayload(), i)
		}
	}
	return last
}

// Chat returns a chat message with a request id.
func Chat(to, text, request string) *aetherv1.SendMessage {
	return &aetherv1.SendMessage{TargetTopic: to, Payload: []byte(text), MessageType: aetherv1.MessageType_MESSAGE_TYPE_CHAT, RequestId: request}
}

// AwaitStatus polls a message's status until it is in a state, because the gateways learn of each
// other's changes with a delay.
func AwaitStatus(t *testing.T, peer *Peer, id string, want aetherv1.MessageStatus_State) *aetherv1.MessageStatus {
	t.Helper()
	tick := time.NewTicker(60 * time.Millisecond)
	defer tick.Stop()
	for deadline := time.Now().Add(testtier.HangGuard); ; <-tick.C {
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

// WithID sets the id of a message, and returns the message.
func WithID(m *aetherv1.SendMessage, id string) *aetherv1.SendMessage {
	m.MessageId = id
	return m
}

// Report sends a progress report.
func Report(peer *Peer, r *aetherv1.ProgressReport) {
	peer.Up(&aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_Progress{Progress: r}})
}

// MessageFor returns a message of a type that the address accepts.
func MessageFor(to, app, request string) *aetherv1.SendMessage {
	m := Chat(to, "x", request)
	switch {
	case len(to) > 5 && to[:5] == "event":
		m.MessageType = aetherv1.MessageType_MESSAGE_TYPE_EVENT
	case len(to) > 6 && to[:6] == "metric":
		m.MessageType, m.AppWorkspace = aetherv1.MessageType_MESSAGE_TYPE_METRIC, app
		m.Payload, _ = proto.Marshal(&aetherv1.Metric{Entries: []*aetherv1.MetricEntry{{Name: "n", Qty: 1}}})
	}
	return m
}

// SendCode sends a message and returns the error code, or "" for a receipt.
func SendCode(peer *Peer, m *aetherv1.SendMessage) string {
	peer.Send(m)
	frame := peer.Until(func(m *aetherv1.DownstreamMessage) bool { return m.GetReceipt() != nil || m.GetError() != nil })
	return frame.GetError().GetCode()
}
