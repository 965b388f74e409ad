package router

import (
	"fmt"
	"testing"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// The stamped metric must be encoded deterministically (delivery rule P6).
func TestRetriedMetricIsADuplicate(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a := w.agent("a", client(0))
	m := &aetherv1.Metric{Entries: []*aetherv1.MetricEntry{{Name: "tokens", Qty: 1}}, Metadata: map[string]string{}}
	for i := range 8 {
		m.Metadata[fmt.Sprint(i)] = "x"
	}
	payload, err := proto.Marshal(m)
	if err != nil {
		t.Fatal(err)
	}
	for i := range 20 {
		msg := &aetherv1.SendMessage{
			TargetTopic: "metric::*", MessageType: aetherv1.MessageType_MESSAGE_TYPE_METRIC, Payload: payload,
			MessageId: "same", RequestId: "r",
		}
		if err := a.sender.Send(msg); err != nil {
			t.Fatal(err)
		}
		if r := a.answer().GetReceipt(); r == nil || r.GetDuplicate() != (i > 0) {
			t.Fatalf("send %d: got %v", i, r)
		}
	}
}
