package server

import (
	"fmt"

	"google.golang.org/grpc/encoding"
	"google.golang.org/grpc/encoding/proto"
	"google.golang.org/grpc/mem"
	"google.golang.org/protobuf/encoding/protowire"
	protobuf "google.golang.org/protobuf/proto"

	"github.com/aether-gateway/gateway/internal/base/bufpool"
	"github.com/aether-gateway/gateway/internal/wire/httpcall"
)

// frame is an encoded downstream message. If batch is not nil, it holds several such messages,
// which are sent as one.
type frame struct {
	b     []byte
	batch [][]byte
}

// batchTag precedes each frame of a batch, in both directions.
const batchTag = upBatch<<3 | uint64(protowire.BytesType)

// size returns the number of bytes that appendTo appends.
func (f *frame) size() int {
	if f.batch == nil {
		return len(f.b)
	}
	n := 0
	for _, b := range f.batch {
		n += 2 + protowire.SizeBytes(len(b))
	}
	return n
}

func (f *frame) appendTo(dst []byte) []byte {
	if f.batch == nil {
		return append(dst, f.b...)
	}
	for _, b := range f.batch {
		dst = append(dst, byte(batchTag&0x7f|0x80), byte(batchTag>>7))
		dst = protowire.AppendVarint(dst, uint64(len(b)))
		dst = append(dst, b...)
	}
	return dst
}

// encode copies the message into a pooled buffer.
func (f *frame) encode() mem.BufferSlice {
	buf := bufpool.Frames.Get(f.size())
	f.appendTo((*buf)[:0])
	return mem.BufferSlice{mem.NewBuffer(buf, bufpool.Frames)}
}

// codec is a protobuf codec with fast paths. It sends encoded frames unchanged, and passes the
// bytes of upstream frames to [inbound].
type codec struct {
	proto encoding.CodecV2
}

func newCodec() codec { return codec{proto: encoding.GetCodecV2(proto.Name)} }

func (c codec) Name() string { return proto.Name }

func (c codec) Marshal(v any) (mem.BufferSlice, error) {
	if s, ok := v.(*segment); ok {
		return s.encoded, nil
	}
	if parts, ok := v.(mem.BufferSlice); ok {
		parts.Ref() // gRPC frees them
		return parts, nil
	}
	f, ok := v.(*frame)
	if !ok {
		return c.proto.Marshal(v)
	}
	return f.encode(), nil
}

func (c codec) Unmarshal(data mem.BufferSlice, v any) error {
	if own, ok := v.(decoder); ok {
		return own.decode(data)
	}
	in, ok := v.(*inbound)
	if !ok {
		m, ok := v.(protobuf.Message)
		if !ok {
			return fmt.Errorf("%T is not a protobuf message", v)
		}
		_, err := unmarshal(data.Materialize(), m, maxOverhead)
		return err
	}
	in.chunk, in.chunkData = httpcall.SplitChunk(data, httpcall.UpChunk)
	if in.chunk != nil {
		return nil
	}
	if len(data) == 1 {
		data[0].Ref()
		in.take(data[0])
		return nil
	}
	in.take(data.MaterializeToBuffer(bufpool.Frames))
	return nil
}

// decoder is a message that decodes itself. It must not retain data.
type decoder interface {
	decode(data mem.BufferSlice) error
}
