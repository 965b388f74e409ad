package httpcall

import (
	"bytes"
	"slices"
	"testing"

	"google.golang.org/grpc/mem"
	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

func encoded(tb testing.TB, m proto.Message) []byte {
	tb.Helper()
	b, err := proto.Marshal(m)
	if err != nil {
		tb.Fatal(err)
	}
	return b
}

func up(c *aetherv1.ProxyHttpBodyChunk) *aetherv1.UpstreamMessage {
	return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_ProxyHttpBodyChunk{ProxyHttpBodyChunk: c}}
}

var full = &aetherv1.ProxyHttpBodyChunk{RequestId: "h1", IsRequest: true, Seq: 300, Data: []byte("data"), Fin: true}

func TestAChunkInPartsIsTheSameFrame(t *testing.T) {
	t.Parallel()
	data := bytes.Repeat([]byte("data"), MinSplice)
	frame := append(AppendChunkHead(nil, DownChunk, full, len(data)), data...)
	var decoded aetherv1.DownstreamMessage
	want := proto.CloneOf(full)
	want.Data = data
	if err := proto.Unmarshal(frame, &decoded); err != nil || !proto.Equal(decoded.GetProxyHttpBodyChunk(), want) {
		t.Errorf("protobuf reads another chunk: %v", err)
	}
	inPieces := func(size int) (pieces mem.BufferSlice) {
		for piece := range slices.Chunk(frame, size) {
			pieces = append(pieces, mem.SliceBuffer(piece))
		}
		return pieces
	}
	got, rest := SplitChunk(inPieces(16<<10), DownChunk)
	if got == nil {
		t.Fatal("the frame was not split")
	}
	got.Data = rest.Materialize()
	if !proto.Equal(got, want) {
		t.Error("the split chunk differs")
	}
	if got, _ := SplitChunk(inPieces(100), DownChunk); got != nil {
		t.Error("many small buffers were kept")
	}
}

// ParseChunkHead accepts only what protobuf accepts, and reads the same.
func FuzzParseChunkHead(f *testing.F) {
	whole := append(AppendChunkHead(nil, UpChunk, full, len(full.Data)), full.Data...)
	for _, seed := range [][]byte{whole, whole[:len(whole)-1], slices.Concat(whole, whole), encoded(f, up(full)), {0xaa, 1, 5, 0x0a, 1, 0xff, 0x22, 0}, {}} {
		f.Add(seed, uint8(0))
		f.Add(seed, uint8(4))
	}
	f.Fuzz(func(t *testing.T, b []byte, unseen uint8) {
		got, offset := ParseChunkHead(b[:max(0, len(b)-int(unseen))], len(b), UpChunk)
		if got == nil {
			return
		}
		got.Data = b[offset:]
		var want aetherv1.UpstreamMessage
		if err := proto.Unmarshal(b, &want); err != nil || !proto.Equal(up(got), &want) {
			t.Errorf("got %v; protobuf reads %v, %v", got, &want, err)
		}
	})
}
