package router

import (
	"strings"
	"testing"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

func TestReceiptSameAsGenerated(t *testing.T) {
	t.Parallel()
	for _, duplicate := range []bool{false, true} {
		for _, request := range []string{"", "r", strings.Repeat("r", 200)} {
			var m aetherv1.DownstreamMessage
			if err := proto.Unmarshal(appendReceipt(nil, request, "m", duplicate), &m); err != nil {
				t.Fatal(err)
			}
			want := &aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_Receipt{Receipt: &aetherv1.SendReceipt{
				RequestId: request, MessageId: "m", Status: aetherv1.SendReceipt_STATUS_STORED, Duplicate: duplicate,
			}}}
			if !proto.Equal(&m, want) {
				t.Errorf("got %v", &m)
			}
		}
	}
}
