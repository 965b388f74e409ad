package server

import (
	"errors"
	"testing"

	"google.golang.org/grpc/mem"
	"google.golang.org/protobuf/encoding/protowire"

	"github.com/aether-gateway/gateway/internal/api/session"
	"github.com/aether-gateway/gateway/internal/base/bufpool"
)

// sendWith encodes a send whose strings need not be valid UTF-8.
func sendWith(target, requestID string) []byte {
	var b []byte
	b = protowire.AppendTag(b, sendTarget, protowire.BytesType)
	b = protowire.AppendString(b, target)
	b = protowire.AppendTag(b, sendRequestID, protowire.BytesType)
	b = protowire.AppendString(b, requestID)
	out := protowire.AppendTag(nil, upSend, protowire.BytesType)
	return protowire.AppendBytes(out, b)
}

// Invalid UTF-8 must fail only its frame. A codec error would end the stream with INTERNAL.
func TestMalformed(t *testing.T) {
	t.Parallel()
	c := newCodec()
	for _, x := range []struct {
		name      string
		frame     []byte
		malformed bool
		topic     bool
		id        string
	}{
		{"good", sendWith("ag::w::i::s", "r"), false, false, ""},
		{"target", sendWith("ag::\xff", "r"), true, true, "r"},
		{"request id", sendWith("ag::w::i::s", "\xff"), true, false, ""},
		{"cut short", sendWith("ag::w::i::s", "r")[:9], true, false, ""},
		{"garbage", []byte{0xff, 0xff, 0xff}, true, false, ""},
	} {
		var in inbound
		if err := c.Unmarshal(mem.BufferSlice{mem.SliceBuffer(x.frame)}, &in); err != nil {
			t.Fatal(err)
		}
		_, err := in.next()
		e, is := errors.AsType[*session.MalformedError](err)
		if is != x.malformed {
			t.Fatalf("%s: %v", x.name, err)
		}
		if is && (e.Topic != x.topic || e.RequestID != x.id) {
			t.Errorf("%s: %+v", x.name, e)
		}
	}
}

func TestEncodedFrameIsSentUnchanged(t *testing.T) {
	t.Parallel()
	c := newCodec()
	for _, size := range []int{0, 1, bufpool.MinSize, bufpool.MinSize + 1, 1 << 20} {
		b := make([]byte, size)
		for i := range b {
			b[i] = byte(i)
		}
		out, err := c.Marshal(&frame{b: b})
		if err != nil {
			t.Fatal(err)
		}
		if got := out.Materialize(); string(got) != string(b) {
			t.Fatalf("%d bytes were encoded as %d different bytes", size, len(got))
		}
		out.Free()
	}
}
