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

// What is wrong with a batch, and what comes of it.
func TestBatches(t *testing.T) {
	t.Parallel()
	small := encoded(t, ackFrame(&aetherv1.DeliveryAck{UpTo: 1}))
	big := encoded(t, sendFrame(&aetherv1.SendMessage{TargetTopic: "ga::w", Payload: make([]byte, 20<<10)}))
	huge := encoded(t, sendFrame(&aetherv1.SendMessage{TargetTopic: "ga::w", Payload: make([]byte, 100<<10)}))
	broken := sendWith("\xff", "r")
	for _, x := range []struct {
		name            string
		agreed          bool
		b               []byte
		frames, refused int
		what            string // is told of the last that was refused
	}{
		{"two", true, batched(small, big), 2, 0, ""},
		{"64", true, batched(slices.Repeat([][]byte{small}, 64)...), 64, 0, ""},
		{"65", true, batched(slices.Repeat([][]byte{small}, 65)...), 0, 1, "64 frames"},
		{"a million", true, batched(slices.Repeat([][]byte{{}}, 1_000_000)...), 0, 1, "64 frames"},
		{"too many bytes", true, batched(big, big), 0, 1, "32768 bytes"},
		{"a large one, alone", true, batched(huge), 1, 0, ""},
		{"not agreed on", false, batched(small, small), 0, 1, "not negotiated"},
		{"nested", true, batched(small, batched(small, small), small), 2, 1, "cannot be nested"},
		{"a broken one between", true, batched(small, broken, big), 2, 1, ""},
		{"an empty one between", true, batched(small, nil, small), 3, 0, ""},
		{"cut", true, batched(small, big)[:200], 0, 1, "malformed"},
		{"a payload beside it", true, append(slices.Clone(small), batched(small)...), 0, 1, "both a batch and a payload"},
		{"a payload behind it", true, append(batched(small), small...), 0, 1, "both a batch and a payload"},
		{"extensions beside it", true, append(protowire.AppendString(protowire.AppendTag(nil, 32, protowire.BytesType), "urn:x"), batched(small, small)...), 2, 0, ""},
	} {
		in := inbound{batches: x.agreed}
		got := receive(t, &in, x.b)
		if len(got.frames) != x.frames || len(got.refused) != x.refused {
			t.Errorf("%s: %d frames, %v refused", x.name, len(got.frames), got.refused)
			continue
		}
		if x.what != "" && !strings.Contains(got.refused[0].Batch, x.what) {
			t.Errorf("%s: refused because %q", x.name, got.refused[0].Batch)
		}
		if in.buf != nil || in.one != nil || in.left != nil {
			t.Errorf("%s: something is kept", x.name)
		}
	}
}

// A send that is broken is answered under its own name in a batch, too.
func TestBrokenInBatch(t *testing.T) {
	t.Parallel()
	in := inbound{batches: true}
	got := receive(t, &in, batched(sendWith("\xff", "r"), sendWith("ga::w", "s")))
	if len(got.refused) != 1 || got.refused[0].RequestID != "r" || !got.refused[0].Topic || got.refused[0].Batch != "" {
		t.Fatalf("refused %+v", got.refused)
	}
}

// FuzzBatch: the frames of a batch are read as if they had come one by one.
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
		if !holdsBatch(b) || in.survey(b) != "" {
			return // FuzzFrame looks at those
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
					want.refused = append(want.refused, nil)
				default:
					want.frames = append(want.frames, &m)
				}
			}
			rest = rest[n:]
		}
		if len(got.frames) != len(want.frames) || len(got.refused) != len(want.refused) {
			t.Fatalf("%x: %d frames and %d refused, not %d and %d", b, len(got.frames), len(got.refused), len(want.frames), len(want.refused))
		}
		for i := range want.frames {
			if diff := differ(want.frames[i], got.frames[i]); diff != "" {
				t.Fatal(diff)
			}
		}
	})
}

// What goes out as a batch is one to protobuf.
func TestBatchOut(t *testing.T) {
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
