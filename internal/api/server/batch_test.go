package server

import (
	"slices"
	"strings"
	"testing"

	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

func batched(frames ...[]byte) []byte {
	f := frame{batch: frames}
	return f.appendTo(nil)
}

func TestBatchValidation(t *testing.T) {
	t.Parallel()
	small := encoded(t, ackFrame(&aetherv1.DeliveryAck{UpTo: 1}))
	big := encoded(t, sendFrame(&aetherv1.SendMessage{TargetTopic: "ga::w", Payload: make([]byte, 20<<10)}))
	huge := encoded(t, sendFrame(&aetherv1.SendMessage{TargetTopic: "ga::w", Payload: make([]byte, 100<<10)}))
	broken := sendWith("\xff", "r")
	for _, x := range []struct {
		name             string
		negotiated       bool
		b                []byte
		frames, rejected int
		what             string // part of the error for the first rejected frame
	}{
		{"two", true, batched(small, big), 2, 0, ""},
		{"64", true, batched(slices.Repeat([][]byte{small}, 64)...), 64, 0, ""},
		{"65", true, batched(slices.Repeat([][]byte{small}, 65)...), 0, 1, "64 frames"},
		{"a million", true, batched(slices.Repeat([][]byte{{}}, 1_000_000)...), 0, 1, "64 frames"},
		{"too many bytes", true, batched(big, big), 0, 1, "32768 bytes"},
		{"a single large frame", true, batched(huge), 1, 0, ""},
		{"not negotiated", false, batched(small, small), 0, 1, "not negotiated"},
		{"nested", true, batched(small, batched(small, small), small), 2, 1, "cannot be nested"},
		{"a malformed frame in the middle", true, batched(small, broken, big), 2, 1, ""},
		{"an empty frame in the middle", true, batched(small, nil, small), 3, 0, ""},
		{"cut", true, batched(small, big)[:200], 0, 1, "malformed"},
		{"a payload before the batch", true, append(slices.Clone(small), batched(small)...), 0, 1, "both a batch and a payload"},
		{"a payload after the batch", true, append(batched(small), small...), 0, 1, "both a batch and a payload"},
		{"extensions before the batch", true, append(protowire.AppendString(protowire.AppendTag(nil, 32, protowire.BytesType), "urn:x"), batched(small, small)...), 2, 0, ""},
	} {
		in := inbound{batches: x.negotiated}
		got := receive(t, &in, x.b)
		if len(got.frames) != x.frames || len(got.rejected) != x.rejected {
			t.Errorf("%s: %d frames, rejected %v", x.name, len(got.frames), got.rejected)
			continue
		}
		if x.what != "" && !strings.Contains(got.rejected[0].Batch, x.what) {
			t.Errorf("%s: rejected because %q", x.name, got.rejected[0].Batch)
		}
		if in.buf != nil || in.message != nil || in.left != nil {
			t.Errorf("%s: the buffer was not released", x.name)
		}
	}
}

func TestMalformedSendInBatchKeepsItsRequestID(t *testing.T) {
	t.Parallel()
	in := inbound{batches: true}
	got := receive(t, &in, batched(sendWith("\xff", "r"), sendWith("ga::w", "s")))
	if len(got.rejected) != 1 || got.rejected[0].RequestID != "r" || !got.rejected[0].Topic || got.rejected[0].Batch != "" {
		t.Fatalf("rejected %+v", got.rejected)
	}
}

// FuzzBatch checks that the frames of a batch decode like separate frames.
func FuzzBatch(f *testing.F) {
	small := encoded(f, ackFrame(&aetherv1.DeliveryAck{UpTo: 1}))
	f.Add(batched(small, small))
	f.Add(batched(small, batched(small)))
	f.Add(batched(sendWith("\xff", "r"), nil))
	f.Add(append(slices.Clone(small), batched(small)...))
	f.Add(batched(slices.Repeat([][]byte{{}}, 65)...))
	f.Fuzz(func(t *testing.T, b []byte) {
		in := inbound{batches: true}
		got := receive(t, &in, b)
		if !holdsBatch(b) || in.checkBatch(b) != "" {
			return // FuzzFrame covers these inputs
		}
		var want received
		for rest := b; len(rest) > 0; {
			num, typ, n := fieldOf(rest)
			if num == upBatch && typ == protowire.BytesType {
				frame, _ := protowire.ConsumeBytes(rest[protowire.SizeTag(num):n])
				if _, _, m := protowire.ConsumeTag(rest); m > 0 {
					frame, _ = protowire.ConsumeBytes(rest[m:n])
				}
				var m aetherv1.UpstreamMessage
				switch {
				case holdsBatch(frame), proto.Unmarshal(frame, &m) != nil:
					want.rejected = append(want.rejected, nil)
				default:
					want.frames = append(want.frames, &m)
				}
			}
			rest = rest[n:]
		}
		if len(got.frames) != len(want.frames) || len(got.rejected) != len(want.rejected) {
			t.Fatalf("%x: %d frames and %d rejected, want %d and %d", b, len(got.frames), len(got.rejected), len(want.frames), len(want.rejected))
		}
		for i := range want.frames {
			if diff := diffFrames(want.frames[i], got.frames[i]); diff != "" {
				t.Fatal(diff)
			}
		}
	})
}

func TestProtobufDecodesDownstreamBatch(t *testing.T) {
	t.Parallel()
	c := newCodec()
	for _, sizes := range [][]int{{1, 2}, {127, 128, 129}, {16383, 16384}, {0, 300}} {
		var want aetherv1.DownstreamMessage
		var frames [][]byte
		for _, n := range sizes {
			m := &aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_Msg{Msg: &aetherv1.IncomingMessage{Payload: make([]byte, n)}}}
			b, err := proto.Marshal(m)
			if err != nil {
				t.Fatal(err)
			}
			frames = append(frames, b)
			want.Batch = append(want.Batch, m)
		}
		out, err := c.Marshal(&frame{batch: frames})
		if err != nil {
			t.Fatal(err)
		}
		var got aetherv1.DownstreamMessage
		if err := proto.Unmarshal(out.Materialize(), &got); err != nil || !proto.Equal(&want, &got) {
			t.Fatalf("%v: %v", sizes, err)
		}
		out.Free()
	}
}
