package client

import (
	"fmt"

	"google.golang.org/grpc/mem"
	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/bufpool"
	"github.com/aether-gateway/gateway/internal/httpcall"
)

// codec is the protobuf codec of gRPC with the buffers of [bufpool].
type codec struct{}

func (codec) Name() string { return "proto" }

func (codec) Marshal(v any) (mem.BufferSlice, error) {
	var buf *[]byte
	var encoded []byte
	var err error
	switch m := v.(type) {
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

func (codec) Unmarshal(data mem.BufferSlice, v any) error {
	m, ok := v.(proto.Message)
	if !ok {
		return fmt.Errorf("client: cannot decode into a %T", v)
	}
	buf := data.MaterializeToBuffer(bufpool.Frames)
	defer buf.Free()
	if frame, ok := m.(*aetherv1.DownstreamMessage); ok {
		if chunk := httpcall.ParseChunk(buf.ReadOnlyData(), httpcall.DownChunk); chunk != nil {
			chunk.Data = httpcall.Retain(chunk.Data)
			frame.Reset()
			frame.Payload = &aetherv1.DownstreamMessage_ProxyHttpBodyChunk{ProxyHttpBodyChunk: chunk}
			return nil
		}
		if decodeFrame(buf.ReadOnlyData(), frame) {
			return nil
		}
	}
	return proto.Unmarshal(buf.ReadOnlyData(), m)
}
