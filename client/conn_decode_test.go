package client

import (
	"bytes"
	"testing"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

func encodedBatch(tb testing.TB) []byte {
	tb.Helper()
	delivery := func(m *aetherv1.IncomingMessage) *aetherv1.DownstreamMessage {
		return &aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_Msg{Msg: m}}
	}
	receipt := func(r *aetherv1.SendReceipt) *aetherv1.DownstreamMessage {
		return &aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_Receipt{Receipt: r}}
	}
	b, err := proto.Marshal(&aetherv1.DownstreamMessage{Batch: []*aetherv1.DownstreamMessage{
		delivery(&aetherv1.IncomingMessage{
			SourceTopic: "from", Payload: []byte("one"), MessageType: 2, Workspace: "w", MessageId: "1", TimestampMs: 5,
			Topic: "to", DeliveryId: 7, Subject: "a.b", Position: proto.Uint64(0),
		}),
		delivery(&aetherv1.IncomingMessage{SourceTopic: "from", Topic: "other", MessageId: "2"}),
		delivery(&aetherv1.IncomingMessage{Payload: []byte("three"), Redelivered: true, Metadata: map[string]string{"k": "v"}}),
		receipt(&aetherv1.SendReceipt{RequestId: "s1", MessageId: "3", Status: aetherv1.SendReceipt_STATUS_STORED}),
		receipt(&aetherv1.SendReceipt{RequestId: "s2", Duplicate: true}),
		{Payload: &aetherv1.DownstreamMessage_Heartbeat{Heartbeat: &aetherv1.Heartbeat{SentAtMs: 1}}},
	}})
	if err != nil {
		tb.Fatal(err)
	}
	return b
}

// decodesLikeProtobuf reports whether decodeFrame takes b, and checks the result.
func decodesLikeProtobuf(t *testing.T, b []byte) bool {
	t.Helper()
	var got, want aetherv1.DownstreamMessage
	recycled := bytes.Clone(b)
	var d decoder
	d.decodeFrame(b, new(aetherv1.DownstreamMessage)) // the next frame reuses its memory
	if !d.decodeFrame(recycled, &got) {
		return false
	}
	clear(recycled)
	if err := proto.Unmarshal(b, &want); err != nil || !proto.Equal(&got, &want) {
		t.Fatalf("%x: got %v; protobuf gives %v, error %v", b, &got, &want, err)
	}
	return true
}

func TestBatchDecodesLikeProtobufWithAnyByteChanged(t *testing.T) {
	t.Parallel()
	batch := encodedBatch(t)
	if !decodesLikeProtobuf(t, batch) {
		t.Fatal("a valid batch was left to protobuf")
	}
	for i := range batch {
		decodesLikeProtobuf(t, batch[:i])
		for bit := range 8 {
			changed := bytes.Clone(batch)
			changed[i] ^= 1 << bit
			decodesLikeProtobuf(t, changed)
		}
	}
}

func TestLoneFramesDecodeLikeProtobuf(t *testing.T) {
	t.Parallel()
	taken := 0
	for f := (field{rest: encodedBatch(t)}); len(f.rest) > 0 && f.next(); {
		if decodesLikeProtobuf(t, f.bytes) {
			taken++
		}
	}
	if taken != 3 {
		t.Errorf("%d frames were decoded without protobuf, want the 3 plain ones", taken)
	}
}

func FuzzDecodeFrame(f *testing.F) {
	f.Add(encodedBatch(f))
	f.Fuzz(func(t *testing.T, b []byte) { decodesLikeProtobuf(t, b) })
}
