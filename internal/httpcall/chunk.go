package httpcall

import (
	"unicode/utf8"

	"google.golang.org/protobuf/encoding/protowire"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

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

// ParseChunk decodes a frame that holds only a chunk, in the field member, as protobuf does but
// without a copy: the data points into frame. It returns nil if the frame needs protobuf.
func ParseChunk(frame []byte, member protowire.Number) *aetherv1.ProxyHttpBodyChunk {
	num, typ, n := protowire.ConsumeTag(frame)
	if n < 0 || num != member || typ != protowire.BytesType {
		return nil
	}
	b, m := protowire.ConsumeBytes(frame[n:])
	if m < 0 || n+m != len(frame) {
		return nil
	}
	c := new(aetherv1.ProxyHttpBodyChunk)
	for len(b) > 0 {
		if num, typ, n = protowire.ConsumeTag(b); n < 0 {
			return nil
		}
		var number uint64
		var bytes []byte
		switch {
		case typ == protowire.BytesType && (num == chunkID || num == chunkData):
			bytes, m = protowire.ConsumeBytes(b[n:])
		case typ == protowire.VarintType && (num == chunkIsRequest || num == chunkSeq || num == chunkFin):
			number, m = protowire.ConsumeVarint(b[n:])
		default:
			return nil
		}
		if m < 0 || num == chunkID && !utf8.Valid(bytes) {
			return nil
		}
		b = b[n+m:]
		switch num {
		case chunkID:
			c.RequestId = string(bytes)
		case chunkIsRequest:
			c.IsRequest = number != 0
		case chunkSeq:
			c.Seq = uint32(number)
		case chunkData:
			c.Data = bytes
		case chunkFin:
			c.Fin = number != 0
		}
	}
	return c
}
