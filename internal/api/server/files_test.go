package server

import (
	"bytes"
	"testing"

	"google.golang.org/grpc/mem"
	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

func FuzzUploadChunkMatchesProtobuf(f *testing.F) {
	for _, seed := range []string{"", "\x0a\x01a", "\x0a\x01a\x10\x01\x0a\x01b", "\x0a\x05a", "\x08\x01"} {
		f.Add([]byte(seed))
	}
	f.Fuzz(func(t *testing.T, frame []byte) {
		got, want := &chunkReader{}, &aetherv1.UploadRequest{}
		err := got.decode(mem.BufferSlice{mem.SliceBuffer(frame)})
		if proto.Unmarshal(frame, want) == nil && (err != nil || !bytes.Equal(got.unread, want.GetData())) {
			t.Errorf("got %q, %v; want %q", got.unread, err, want.GetData())
		}
	})
}
