package proxy

import (
	"slices"

	"google.golang.org/grpc/mem"
	"google.golang.org/protobuf/encoding/protowire"
	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/bufpool"
	"github.com/aether-gateway/gateway/internal/wire/httpcall"
)

// encode returns a frame in a pooled buffer.
func encode(frame *aetherv1.DownstreamMessage) *[]byte {
	buf := bufpool.Frames.Get(proto.Size(frame))
	if _, err := (proto.MarshalOptions{UseCachedSize: true}).MarshalAppend((*buf)[:0], frame); err != nil {
		panic("proxy: a frame cannot be encoded: " + err.Error()) // all its texts were decoded or cleaned
	}
	return buf
}

// encodeRequest encodes a request without its unknown fields, which the size checks have not seen.
// It encodes the headers itself: protobuf reflects on each entry of a map, twice.
func encodeRequest(m *aetherv1.ProxyHttpRequest) *[]byte {
	const field, key, value = 5, 1, 2
	headers := m.GetHeaders()
	b := make([]byte, 0, headerBytes(headers)+8*len(headers))
	for k, v := range headers {
		b = protowire.AppendTag(b, field, protowire.BytesType)
		b = protowire.AppendVarint(b, uint64(2+protowire.SizeBytes(len(k))+protowire.SizeBytes(len(v))))
		b = protowire.AppendString(protowire.AppendTag(b, key, protowire.BytesType), k)
		b = protowire.AppendString(protowire.AppendTag(b, value, protowire.BytesType), v)
	}
	m.Headers = nil
	defer func() { m.Headers = headers }()
	m.ProtoReflect().SetUnknown(b)
	return encode(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_ProxyHttpRequest{ProxyHttpRequest: m}})
}

// encodeResponse encodes a response without its unknown fields.
func encodeResponse(m *aetherv1.ProxyHttpResponse) *[]byte {
	m.ProtoReflect().SetUnknown(nil)
	return encode(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_ProxyHttpResponse{ProxyHttpResponse: m}})
}

func encodeControl(m *aetherv1.ProxyHttpControl) *[]byte {
	return encode(&aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_ProxyHttpControl{ProxyHttpControl: m}})
}

// encodeChunk encodes a chunk whose data is in data or, if that is nil, in m. With splice, large data
// stays outside the frame's buffer.
func encodeChunk(m *aetherv1.ProxyHttpBodyChunk, data mem.BufferSlice, splice bool) queued {
	q := queued{data: len(m.GetData()) + data.Len()}
	head := httpcall.AppendChunkHead(make([]byte, 0, 128), httpcall.DownChunk, m, q.data)
	inline := 0
	switch {
	case !splice || q.data < httpcall.MinSplice:
		inline = q.data
	case data == nil:
		q.spliced = mem.BufferSlice{mem.Copy(m.GetData(), bufpool.Frames)}
	default:
		q.spliced = slices.Clone(data)
		q.spliced.Ref()
	}
	q.buf = bufpool.Frames.Get(len(head) + inline)
	rest := (*q.buf)[copy(*q.buf, head):]
	data.CopyTo(rest[copy(rest, m.GetData()):])
	return q
}
