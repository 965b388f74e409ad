package httpcall

import (
	"testing"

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

func TestChunksNeedNoProtobuf(t *testing.T) {
	t.Parallel()
	down := encoded(t, &aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_ProxyHttpBodyChunk{ProxyHttpBodyChunk: full}})
	if !proto.Equal(ParseChunk(encoded(t, up(full)), UpChunk), full) || !proto.Equal(ParseChunk(down, DownChunk), full) {
		t.Error("a plain chunk was not parsed")
	}
}

// ParseChunk accepts only what protobuf accepts, and reads the same.
func FuzzParseChunk(f *testing.F) {
	whole := encoded(f, up(full))
	for _, seed := range [][]byte{whole, whole[:len(whole)-1], append(whole[:len(whole):len(whole)], whole...), encoded(f, up(nil)), {0xaa, 1, 3, 0x0a, 1, 0xff}, {}} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		got := ParseChunk(b, UpChunk)
		if got == nil {
			return
		}
		var want aetherv1.UpstreamMessage
		if err := proto.Unmarshal(b, &want); err != nil || !proto.Equal(up(got), &want) {
			t.Errorf("got %v; protobuf reads %v, %v", got, &want, err)
		}
	})
}
