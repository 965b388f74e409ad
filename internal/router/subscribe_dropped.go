package router

import (
	"time"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// The receiver's gateway reports a dropped request by a record in the log of the requester's address. The record takes
// the path of a reply: it reaches any gateway, cannot overtake a reply that the handler has sent, and is found by the
// search after a reconnect. A request that is answered costs no record, and no message between gateways.

// requestBox takes the verdict on a request that is not tracked.
type requestBox struct {
	r                      *Router
	requester, correlation string
}

func (r *Router) requestBallot(v *envelope.View) delivery.Ballot {
	correlation, _ := v.Meta(correlationKey)
	box := &requestBox{r: r, requester: string(v.Source), correlation: string(correlation)}
	return delivery.Ballot{Box: box, AwaitsRetries: true, HidesErrors: r.outcomes.HidesErrors(v)}
}

// Vote implements [delivery.Ballots]. Its caller may hold the lock of any partition, so a queue writes the record.
func (b *requestBox) Vote(_ uint64, verdict delivery.Verdict, reason string) {
	if verdict != delivery.VoteNack {
		return
	}
	b.r.droppedRequests.Add(0, func() time.Duration {
		e := envelope.Envelope{
			Kind: envelope.DroppedRequest, Topic: b.requester, Origin: b.r.origin, TimestampMS: b.r.nowMS(),
			Metadata: map[string]string{correlationKey: b.correlation}, Payload: []byte(reason),
		}
		_ = b.r.appendRecord(&e, nil) // without the record, the request times out
		return 0
	})
}

// droppedFrame encodes the DownstreamMessage.dropped_request of a record.
func droppedFrame(correlation string, v *envelope.View) []byte {
	dropped := &aetherv1.DroppedRequest{CorrelationId: correlation, Reason: string(v.Payload)}
	// Only invalid UTF-8 fails, and every text has been validated.
	frame, _ := proto.Marshal(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_DroppedRequest{DroppedRequest: dropped}})
	return frame
}
