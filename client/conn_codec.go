package client

import (
	"fmt"

	"google.golang.org/grpc/mem"
	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/bufpool"
	"github.com/aether-gateway/gateway/internal/wire/httpcall"
)

// codec is the protobuf codec of gRPC with the buffers of [bufpool]. Each session has its own.
type codec struct {
	decoder
	// spliced is the data of the last received frame, if that is a large chunk of an HTTP body. The
	// chunk then has none, and the receive loop must free it.
	spliced mem.BufferSlice
}

func (*codec) Name() string { return "proto" }

func (*codec) Marshal(v any) (mem.BufferSlice, error) {
	var buf *[]byte
	var encoded []byte
	var err error
	switch m := v.(type) {
	case httpFrame:
		head := httpcall.AppendChunkHead(nil, httpcall.UpChunk, m.GetProxyHttpBodyChunk(), m.body.Len())
		return mem.BufferSlice{mem.SliceBuffer(head), m.body}, nil
	case *aetherv1.UpstreamMessage:
		buf = bufpool.Frames.Get(frameSize(m))
		encoded, err = appendFrame((*buf)[:0], m)
	case proto.Message:
		buf = bufpool.Frames.Get(proto.Size(m))
		encoded, err = proto.MarshalOptions{UseCachedSize: true}.MarshalAppend((*buf)[:0], m)
	default:
		return nil, fmt.Errorf("client: cannot encode a %T", v)
	}
	if err != nil {
		bufpool.Frames.Put(buf)
		return nil, err
	}
	*buf = encoded
	return mem.BufferSlice{mem.NewBuffer(buf, bufpool.Frames)}, nil
}

func (c *codec) Unmarshal(data mem.BufferSlice, v any) error {
	m, ok := v.(proto.Message)
	if !ok {
		return fmt.Errorf("client: cannot decode into a %T", v)
	}
	frame, isFrame := m.(*aetherv1.DownstreamMessage)
	if isFrame && c.decodeChunk(data, frame) {
		return nil
	}
	buf := data.MaterializeToBuffer(bufpool.Frames)
	defer buf.Free()
	if isFrame && c.decodeFrame(buf.ReadOnlyData(), frame) {
		return nil
	}
	return proto.Unmarshal(buf.ReadOnlyData(), m)
}

// decodeChunk decodes a large chunk of an HTTP body without a copy. It reports false if b is anything
// else.
func (c *codec) decodeChunk(b mem.BufferSlice, frame *aetherv1.DownstreamMessage) bool {
	chunk, data := httpcall.SplitChunk(b, httpcall.DownChunk)
	if chunk == nil {
		return false
	}
	c.spliced = data
	frame.Reset()
	frame.Payload = &aetherv1.DownstreamMessage_ProxyHttpBodyChunk{ProxyHttpBodyChunk: chunk}
	return true
}
