package client

import (
	"testing"

	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoreflect"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

func sendFrameOf(m *aetherv1.SendMessage) *aetherv1.UpstreamMessage {
	return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_Send{Send: m}}
}

// encodesLikeProtobuf checks a frame alone, and in a batch with a plain send.
func encodesLikeProtobuf(t *testing.T, one *aetherv1.UpstreamMessage) {
	t.Helper()
	batch := &aetherv1.UpstreamMessage{Batch: []*aetherv1.UpstreamMessage{one, sendFrameOf(&aetherv1.SendMessage{TargetTopic: "next"})}}
	for _, frame := range []*aetherv1.UpstreamMessage{one, batch} {
		_, want := proto.Marshal(frame)
		b, err := appendFrame(nil, frame)
		if (err == nil) != (want == nil) {
			t.Fatalf("%v: error %v; protobuf gives %v", frame, err, want)
		}
		if err != nil {
			continue
		}
		var got aetherv1.UpstreamMessage
		if err := proto.Unmarshal(b, &got); err != nil || !proto.Equal(&got, frame) {
			t.Fatalf("%v is decoded as %v, error %v", frame, &got, err)
		}
		if size := frameSize(frame); size != len(b) {
			t.Fatalf("%v has %d bytes, but its size is given as %d", frame, len(b), size)
		}
	}
}

// setField gives a field a value that is not its default.
func setField(t *testing.T, m protoreflect.Message, f protoreflect.FieldDescriptor) {
	t.Helper()
	text := protoreflect.ValueOfString("text")
	switch {
	case f.IsMap():
		m.Mutable(f).Map().Set(text.MapKey(), text)
	case f.IsList():
		list := m.Mutable(f).List()
		list.Append(list.NewElement())
	case f.Message() != nil:
		m.Mutable(f)
	default:
		value, known := map[protoreflect.Kind]any{
			protoreflect.StringKind: "text", protoreflect.BytesKind: make([]byte, 300), protoreflect.BoolKind: true,
			protoreflect.EnumKind: protoreflect.EnumNumber(-1), protoreflect.Int64Kind: int64(-1), protoreflect.Uint64Kind: uint64(1 << 40),
			protoreflect.Uint32Kind: uint32(1 << 20),
		}[f.Kind()]
		if !known {
			t.Fatalf("the test has no value for %s", f.FullName())
		}
		m.Set(f, protoreflect.ValueOf(value))
	}
}

// A field that is added to the protocol must not be left out of the frame.
func TestEveryFieldOfASendIsEncoded(t *testing.T) {
	t.Parallel()
	for _, part := range []func(*aetherv1.UpstreamMessage) proto.Message{
		func(f *aetherv1.UpstreamMessage) proto.Message { return f },
		func(f *aetherv1.UpstreamMessage) proto.Message { return f.GetSend() },
	} {
		fields := part(sendFrameOf(&aetherv1.SendMessage{})).ProtoReflect().Descriptor().Fields()
		for i := range fields.Len() + 1 {
			frame := sendFrameOf(&aetherv1.SendMessage{TargetTopic: "to"})
			if m := part(frame).ProtoReflect(); i < fields.Len() {
				setField(t, m, fields.Get(i))
			} else {
				m.SetUnknown(appendVarint(nil, 9999, 1))
			}
			encodesLikeProtobuf(t, frame)
		}
	}
}

func FuzzEncodeSend(f *testing.F) {
	f.Add("ag::w::a::1", []byte("payload"), int32(2), "id", "s1", "a.b", uint64(7))
	f.Add("", []byte(nil), int32(0), "\xff", "", "", uint64(0))
	f.Fuzz(func(t *testing.T, to string, payload []byte, kind int32, id, request, subject string, sequence uint64) {
		frame := sendFrameOf(&aetherv1.SendMessage{
			TargetTopic: to, Payload: payload, MessageType: aetherv1.MessageType(kind),
			MessageId: id, RequestId: request, Subject: subject, Sequence: sequence,
		})
		if plainSend(frame) == nil {
			t.Fatal("a plain send was left to protobuf")
		}
		encodesLikeProtobuf(t, frame)
	})
}
