package server

import (
	"io"

	"google.golang.org/grpc/mem"
	"google.golang.org/protobuf/encoding/protowire"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/session"
)

// Bounds of a batch; a single larger frame may stand in one.
const (
	maxBatchFrames = 64
	maxBatchBytes  = 32 << 10
)

// inbound is what a client has sent and was not handed on yet: one frame, or a
// batch of them. A frame that is malformed is told as such: it must not end a
// stream on which others are in flight. It is used by one goroutine; the zero
// value is empty.
type inbound struct {
	batches bool // they were agreed on
	first   bool // the next frame is the first of its stream
	size    int  // the memory of the last frame that protobuf decoded

	buf  mem.Buffer // what the frames are parts of; nil: none is out
	left []byte     // of a batch, the fields that come next
	one  []byte     // all that has come
	hot  *hot       // nil until there is something for it: who only listens needs none

	// A large chunk of an HTTP body keeps its data in gRPC's buffers.
	chunk     *aetherv1.ProxyHttpBodyChunk // nil once it was handed on
	chunkData mem.BufferSlice

	single bool // nobody has looked at one
}

// take takes what has come, and owns buf. There must be nothing left.
func (in *inbound) take(buf mem.Buffer) {
	in.buf, in.one, in.single = buf, buf.ReadOnlyData(), true
}

// next returns the next frame, valid until the call after it; io.EOF if nothing
// is left.
func (in *inbound) next() (*aetherv1.UpstreamMessage, error) {
	if chunk := in.chunk; chunk != nil {
		in.chunk = nil
		return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_ProxyHttpBodyChunk{ProxyHttpBodyChunk: chunk}}, nil
	}
	if in.single {
		in.single = false
		frame, batch, err := in.parse(in.one)
		if !batch {
			return frame, err
		}
		if what := in.survey(in.one); what != "" {
			return nil, &session.MalformedError{Batch: what}
		}
		in.left = in.one
	}
	for len(in.left) > 0 {
		num, typ, n := fieldOf(in.left)
		field := in.left[:n]
		in.left = in.left[n:]
		if num != upBatch || typ != protowire.BytesType {
			continue
		}
		_, b, _ := bytesField(field)
		frame, batch, err := in.parse(b)
		if batch {
			return nil, &session.MalformedError{Batch: "batches cannot be nested"}
		}
		return frame, err
	}
	in.release()
	return nil, io.EOF
}

// release gives back what the last frame was read from.
func (in *inbound) release() {
	if in.hot != nil {
		in.hot.forget()
	}
	in.chunkData.Free()
	in.one, in.left, in.chunkData = nil, nil, nil
	if in.buf != nil {
		in.buf.Free()
		in.buf = nil
	}
}

// parse reads a frame, or reports that it is a batch.
func (in *inbound) parse(b []byte) (_ *aetherv1.UpstreamMessage, batch bool, _ error) {
	if in.hot == nil && isHot(b) {
		in.hot = newHot()
	}
	if in.hot != nil {
		if frame := in.hot.parse(b); frame != nil {
			return frame, false, nil
		}
	}
	if holdsBatch(b) {
		return nil, true, nil
	}
	frame := new(aetherv1.UpstreamMessage)
	limit := int64(maxOverhead)
	if in.first {
		limit = maxFirstOverhead
	}
	var err error
	if in.size, err = unmarshal(b, frame, limit); err != nil {
		return nil, false, malformed(b, err)
	}
	return frame, false, nil
}

// survey says what is wrong with a batch; "" is nothing. It goes no further than
// it must.
func (in *inbound) survey(b []byte) string {
	if !in.batches {
		return "batches were not negotiated"
	}
	frames, bytes := 0, 0
	for len(b) > 0 {
		num, typ, n := fieldOf(b)
		switch {
		case n < 0:
			return "the batch is malformed"
		case num == upBatch && typ == protowire.BytesType:
			_, frame, _ := bytesField(b)
			frames++
			bytes += len(frame)
		case isPayload(num) && typ == protowire.BytesType:
			return "a frame has both a batch and a payload"
		}
		if frames > maxBatchFrames {
			return "the batch has more than 64 frames"
		}
		if frames > 1 && bytes > maxBatchBytes {
			return "the frames of the batch have more than 32768 bytes"
		}
		b = b[n:]
	}
	return ""
}

// fieldOf returns a field's number, type, and how many bytes it takes; n is
// less than 0 if there is none.
func fieldOf(b []byte) (num protowire.Number, typ protowire.Type, n int) {
	num, typ, n = protowire.ConsumeTag(b)
	if n < 0 {
		return 0, 0, n
	}
	if num > protowire.MaxValidNumber {
		return 0, 0, -1
	}
	m := protowire.ConsumeFieldValue(num, typ, b[n:])
	if m < 0 {
		return 0, 0, m
	}
	return num, typ, n + m
}

var upstream = (&aetherv1.UpstreamMessage{}).ProtoReflect().Descriptor()

// isPayload reports whether a field is a member of UpstreamMessage's oneof.
func isPayload(num protowire.Number) bool {
	f := upstream.Fields().ByNumber(num)
	return f != nil && f.ContainingOneof() != nil
}

// holdsBatch reports whether there is a batch in a frame. It is not decoded:
// each of its frames may be of two bytes, and take a hundred.
func holdsBatch(b []byte) bool {
	for len(b) > 0 {
		num, typ, n := fieldOf(b)
		if n < 0 {
			return false
		}
		if num == upBatch && typ == protowire.BytesType {
			return true
		}
		b = b[n:]
	}
	return false
}
