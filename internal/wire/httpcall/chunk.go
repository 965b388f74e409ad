package httpcall

import (
	"unicode/utf8"

	"google.golang.org/grpc/mem"
	"google.golang.org/protobuf/encoding/protowire"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// Copying dominates the cost of a large body. The functions of this file treat a chunk's frame as a
// short head and the data after it, so that the data can stay in its buffers.

// MinSplice is the size of data from which that is worthwhile.
const MinSplice = 8 << 10

// The field numbers of ProxyHttpBodyChunk in UpstreamMessage and DownstreamMessage.
const (
	UpChunk   protowire.Number = 21
	DownChunk protowire.Number = 24
)

// The field numbers of ProxyHttpBodyChunk.
const (
	chunkID = iota + 1
	chunkIsRequest
	chunkSeq
	chunkData
	chunkFin
)

// AppendChunkHead appends a frame that holds only c, in the field member, up to size bytes of data.
// It ignores c.Data.
func AppendChunkHead(dst []byte, member protowire.Number, c *aetherv1.ProxyHttpBodyChunk, size int) []byte {
	number := func(b []byte, field protowire.Number, v uint64) []byte {
		return protowire.AppendVarint(protowire.AppendTag(b, field, protowire.VarintType), v)
	}
	b := protowire.AppendString(protowire.AppendTag(make([]byte, 0, 128), chunkID, protowire.BytesType), c.GetRequestId())
	b = number(b, chunkIsRequest, protowire.EncodeBool(c.GetIsRequest()))
	b = number(b, chunkSeq, uint64(c.GetSeq()))
	b = number(b, chunkFin, protowire.EncodeBool(c.GetFin()))
	b = protowire.AppendVarint(protowire.AppendTag(b, chunkData, protowire.BytesType), uint64(size))
	dst = protowire.AppendVarint(protowire.AppendTag(dst, member, protowire.BytesType), uint64(len(b)+size))
	return append(dst, b...)
}

// ParseChunkHead decodes the start of a frame of size bytes as protobuf does, if the frame holds only
// a chunk, in the field member, and ends with the data. The chunk has no data; that begins at offset.
// The result is nil if the frame needs protobuf.
func ParseChunkHead(start []byte, size int, member protowire.Number) (c *aetherv1.ProxyHttpBodyChunk, offset int) {
	// next reads a tag, and the number or the length after it.
	next := func() (protowire.Number, protowire.Type, uint64) {
		num, typ, n := protowire.ConsumeTag(start[offset:])
		if n < 0 {
			return 0, 0, 0
		}
		v, m := protowire.ConsumeVarint(start[offset+n:])
		if m < 0 {
			return 0, 0, 0
		}
		offset += n + m
		return num, typ, v
	}
	if num, typ, v := next(); num != member || typ != protowire.BytesType || v != uint64(size-offset) {
		return nil, 0
	}
	c = new(aetherv1.ProxyHttpBodyChunk)
	for {
		switch num, typ, v := next(); {
		case num == chunkData && typ == protowire.BytesType && v == uint64(size-offset):
			return c, offset
		case num == chunkID && typ == protowire.BytesType && v <= uint64(len(start)-offset) && utf8.Valid(start[offset:][:v]):
			c.RequestId = string(start[offset:][:v])
			offset += int(v)
		case num == chunkIsRequest && typ == protowire.VarintType:
			c.IsRequest = v != 0
		case num == chunkSeq && typ == protowire.VarintType:
			c.Seq = uint32(v)
		case num == chunkFin && typ == protowire.VarintType:
			c.Fin = v != 0
		default:
			return nil, 0
		}
	}
}

// SplitChunk is [ParseChunkHead] for a large frame in gRPC's buffers. The caller must free data. The
// result is nil also for a frame in many small buffers, which take more memory than their bytes.
func SplitChunk(frame mem.BufferSlice, member protowire.Number) (c *aetherv1.ProxyHttpBodyChunk, data mem.BufferSlice) {
	size := frame.Len()
	if size < MinSplice || len(frame) > size/MinSplice+2 {
		return nil, nil
	}
	c, offset := ParseChunkHead(frame[0].ReadOnlyData(), size, member)
	if c == nil {
		return nil, nil
	}
	frame[1:].Ref()
	return c, append(mem.BufferSlice{frame[0].Slice(offset, frame[0].Len())}, frame[1:]...)
}
