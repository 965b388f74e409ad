package server

import (
	"errors"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"google.golang.org/grpc/mem"
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/testing/protocmp"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/session"
)

// received holds copies of the frames of one message, and the errors for its malformed frames.
type received struct {
	frames   []*aetherv1.UpstreamMessage
	rejected []*session.MalformedError
}

func receive(t testing.TB, in *inbound, b []byte) (r received) {
	t.Helper()
	if err := newCodec().Unmarshal(mem.BufferSlice{mem.SliceBuffer(b)}, in); err != nil {
		t.Fatal(err)
	}
	for {
		frame, err := in.next()
		if err == io.EOF {
			return r
		}
		if bad, is := errors.AsType[*session.MalformedError](err); is {
			r.rejected = append(r.rejected, bad)
			continue
		}
		if err != nil {
			t.Fatal(err)
		}
		r.frames = append(r.frames, proto.CloneOf(frame))
	}
}

// withoutUnknownFields returns a copy of m with only the fields that the gateway knows.
func withoutUnknownFields(m *aetherv1.UpstreamMessage) *aetherv1.UpstreamMessage {
	b, err := proto.Marshal(m)
	if err != nil {
		panic(err)
	}
	out := new(aetherv1.UpstreamMessage)
	if err := (proto.UnmarshalOptions{DiscardUnknown: true}).Unmarshal(b, out); err != nil {
		panic(err)
	}
	return out
}

// diffFrames compares frames, ignoring unknown fields.
func diffFrames(want, got *aetherv1.UpstreamMessage) string {
	return cmp.Diff(withoutUnknownFields(want), withoutUnknownFields(got), protocmp.Transform())
}

func sendFrame(s *aetherv1.SendMessage) *aetherv1.UpstreamMessage {
	return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_Send{Send: s}}
}

func ackFrame(a *aetherv1.DeliveryAck) *aetherv1.UpstreamMessage {
	return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_Ack{Ack: a}}
}

func encoded(t testing.TB, m *aetherv1.UpstreamMessage) []byte {
	t.Helper()
	b, err := proto.Marshal(m)
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// samples returns valid frames for both decoders.
func samples() []*aetherv1.UpstreamMessage {
	return []*aetherv1.UpstreamMessage{
		sendFrame(&aetherv1.SendMessage{}),
		sendFrame(&aetherv1.SendMessage{TargetTopic: "ag::w::i::s", Payload: []byte("x"), MessageType: 1, RequestId: "r"}),
		sendFrame(&aetherv1.SendMessage{
			TargetTopic: "ga::w", Payload: make([]byte, 300), MessageType: -1, AppWorkspace: "w", MessageId: "m", RequestId: "r",
			Subject: "a.b", Metadata: map[string]string{"k": "v", "": "e", "long": strings.Repeat("x", 200)}, TtlMs: -5,
			AwaitReply: true, Sequence: 1 << 40, ResumesFrom: 7,
		}),
		sendFrame(&aetherv1.SendMessage{TargetTopic: "ga::w", Tracking: &aetherv1.Tracking{Mode: 2, TimeoutMs: 3}, RequestId: "r"}),
		sendFrame(&aetherv1.SendMessage{TargetTopic: "ga::w", Authorization: &aetherv1.AuthorizationContext{GrantId: "g"}}),
		ackFrame(&aetherv1.DeliveryAck{}),
		ackFrame(&aetherv1.DeliveryAck{UpTo: 1 << 40}),
		ackFrame(&aetherv1.DeliveryAck{UpTo: 3, Ids: []uint64{5, 7}, Nack: []*aetherv1.Nack{{DeliveryId: 4, Reason: "no"}}}),
		{Payload: &aetherv1.UpstreamMessage_Heartbeat{Heartbeat: &aetherv1.Heartbeat{SentAtMs: 12}}},
		{Payload: &aetherv1.UpstreamMessage_Heartbeat{Heartbeat: &aetherv1.Heartbeat{}}},
		{Payload: &aetherv1.UpstreamMessage_KvOp{KvOp: &aetherv1.KVOperation{Key: "k"}}},
		{},
	}
}

// The hot decoder reuses its messages, and must not leak fields into the next frame.
func TestReusedFramesKeepNoFields(t *testing.T) {
	t.Parallel()
	var in inbound
	for range 2 {
		for _, want := range samples() {
			got := receive(t, &in, encoded(t, want))
			if len(got.frames) != 1 || len(got.rejected) != 0 {
				t.Fatalf("%v: %d frames, rejected %v", want, len(got.frames), got.rejected)
			}
			if diff := diffFrames(want, got.frames[0]); diff != "" {
				t.Fatal(diff)
			}
		}
	}
}

// unusualEncodings returns valid and invalid encodings that clients rarely or never write.
func unusualEncodings() map[string][]byte {
	str := func(b []byte, num protowire.Number, s string) []byte {
		return protowire.AppendString(protowire.AppendTag(b, num, protowire.BytesType), s)
	}
	send := func(body []byte) []byte { return str(nil, upSend, string(body)) }
	hello := str(nil, sendTarget, "ag::w::i::s")
	group := protowire.AppendTag(protowire.AppendTag(nil, 9, protowire.StartGroupType), 9, protowire.EndGroupType)
	return map[string][]byte{
		"unknown fields":             send(str(slices.Clone(hello), 77, "x")),
		"unknown, outside":           str(send(hello), 1000, "x"),
		"number too large":           send(append(slices.Clone(hello), 0x82, 0x80, 0x80, 0x80, 0x10, 0x00)),
		"number 0":                   send(append(slices.Clone(hello), 0x02, 0x00)),
		"repeated scalar":            send(str(slices.Clone(hello), sendTarget, "ga::w")),
		"repeated payload":           send(str(str(nil, sendPayload, "one"), sendPayload, "")),
		"wrong type":                 send(protowire.AppendVarint(protowire.AppendTag(slices.Clone(hello), sendSubject, protowire.VarintType), 5)),
		"wrong type, type":           send(str(slices.Clone(hello), sendType, "x")),
		"fixed":                      send(protowire.AppendFixed64(protowire.AppendTag(slices.Clone(hello), 50, protowire.Fixed64Type), 5)),
		"long length":                append([]byte{0x12, 0x83, 0x80, 0x00}, 0x0a, 0x01, 'x'),
		"long tag":                   append([]byte{0x92, 0x80, 0x00, 0x03}, 0x0a, 0x01, 'x'),
		"long number":                send([]byte{0x18, 0x81, 0x80, 0x80, 0x00}),
		"number of 11 bytes":         send([]byte{0x18, 0x81, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x80, 0x01}),
		"number too big":             send([]byte{0x18, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0x7f}),
		"invalid UTF-8":              send(str(nil, sendSubject, "\xff")),
		"invalid UTF-8, overwritten": send(str(str(nil, sendSubject, "\xff"), sendSubject, "a")),
		"invalid UTF-8 in metadata":  send(str(slices.Clone(hello), sendMetadata, string(str(nil, 1, "\xff")))),
		"empty metadata entry":       send(str(slices.Clone(hello), sendMetadata, "")),
		"metadata, key twice":        send(str(str(slices.Clone(hello), sendMetadata, string(str(str(nil, 1, "a"), 1, "b"))), sendMetadata, string(str(str(nil, 2, "v"), 1, "b")))),
		"metadata, unknown":          send(str(slices.Clone(hello), sendMetadata, string(str(str(nil, 1, "a"), 3, "b")))),
		"group":                      send(append(slices.Clone(hello), group...)),
		"group, open":                send(append(slices.Clone(hello), group[0])),
		"group, outside":             append(send(hello), group...),
		"unmatched end of group":     append(send(hello), group[1]),
		"merged":                     append(send(hello), send(str(nil, sendSubject, "a"))...),
		"one, then another":          append(send(hello), str(nil, upAck, "\x08\x05")...),
		"tracking twice":             send(str(str(nil, 102, "\x08\x01"), 102, "\x10\x05")),
		"extensions":                 str(send(hello), 32, "urn:x"),
		"cut":                        send(hello)[:5],
		"empty":                      {},
		"ack, twice":                 str(nil, upAck, "\x08\x05\x08\x06"),
		"ack, packed":                str(nil, upAck, "\x12\x02\x05\x06"),
		"ack, not packed":            str(nil, upAck, "\x10\x05\x10\x06"),
		"ack, wrong type":            str(nil, upAck, "\x0a\x01\x05"),
		"heartbeat, unknown":         str(nil, upHeartbeat, "\x08\x05\x10\x06"),
		"reserved wire type":         send([]byte{0x0e}),
		"length beyond the end":      {0x12, 0xff, 0xff, 0xff, 0xff, 0x0f},
		"length beyond any size":     {0x12, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0x01},
	}
}

// wantSameAsProtobuf fails the test if inbound and protobuf decode b differently.
func wantSameAsProtobuf(t testing.TB, in *inbound, b []byte) {
	t.Helper()
	var want aetherv1.UpstreamMessage
	err := proto.Unmarshal(b, &want)
	got := receive(t, in, b)
	switch {
	case err != nil:
		if len(got.frames) != 0 || len(got.rejected) != 1 {
			t.Fatalf("%x: %d frames, rejected %v; protobuf fails: %v", b, len(got.frames), got.rejected, err)
		}
	case len(want.GetBatch()) > 0:
		if !in.batches && (len(got.frames) != 0 || len(got.rejected) != 1) {
			t.Fatalf("%x: a batch was accepted without negotiation", b)
		}
	case len(got.frames) != 1 || len(got.rejected) != 0:
		t.Fatalf("%x: %d frames, rejected %v; protobuf accepts one frame", b, len(got.frames), got.rejected)
	default:
		if diff := diffFrames(&want, got.frames[0]); diff != "" {
			t.Fatalf("%x: %s", b, diff)
		}
	}
}

func TestUnusualEncodingsMatchProtobuf(t *testing.T) {
	t.Parallel()
	var in inbound
	for name, b := range unusualEncodings() {
		wantSameAsProtobuf(t, &in, b)
		if in.buf != nil || in.message != nil || in.left != nil {
			t.Fatalf("%s: the buffer was not released", name)
		}
	}
}

// FuzzFrame checks that inbound decodes like protobuf, also after another frame.
func FuzzFrame(f *testing.F) {
	for _, m := range samples() {
		f.Add(encoded(f, m))
	}
	for _, b := range unusualEncodings() {
		f.Add(b)
	}
	before := encoded(f, samples()[2])
	f.Fuzz(func(t *testing.T, b []byte) {
		var in inbound
		wantSameAsProtobuf(t, &in, b)
		in.batches = true
		receive(t, &in, before)
		wantSameAsProtobuf(t, &in, b)
	})
}

// A send allocates only for strings that differ from those of the previous send.
func TestFrameAllocations(t *testing.T) {
	b := encoded(t, sendFrame(&aetherv1.SendMessage{TargetTopic: "ag::w::i::s", Payload: make([]byte, 256), MessageType: 1, RequestId: "0123456789abcdef"}))
	h := newHotDecoder()
	if n := testing.AllocsPerRun(100, func() {
		if h.parse(b) == nil {
			t.Fatal("the hot decoder did not accept the frame")
		}
	}); n > 1 {
		t.Fatalf("%v allocations, want one for the request id", n)
	}
}

func BenchmarkFrame(b *testing.B) {
	frame := encoded(b, sendFrame(&aetherv1.SendMessage{TargetTopic: "ag::w::i::s", Payload: make([]byte, 256), MessageType: 1, RequestId: "0123456789abcdef"}))
	b.Run("hand", func(b *testing.B) {
		b.ReportAllocs()
		h := newHotDecoder()
		for b.Loop() {
			h.parse(frame)
		}
	})
	b.Run("protobuf", func(b *testing.B) {
		b.ReportAllocs()
		for b.Loop() {
			if err := proto.Unmarshal(frame, new(aetherv1.UpstreamMessage)); err != nil {
				b.Fatal(err)
			}
		}
	})
}
