package server

import (
	"io"

	"google.golang.org/grpc/mem"
	"google.golang.org/protobuf/encoding/protowire"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/session"
)

// The limits of a batch. A batch of a single frame may exceed maxBatchBytes.
const (
	maxBatchFrames = 64
	maxBatchBytes  = 32 << 10
)

// inbound holds one received gRPC message, a frame or a batch, and yields its frames. It reports a
// malformed frame as a [session.MalformedError] and not through gRPC, which would end a stream that
// has other requests in flight. One goroutine uses it. The zero value is empty.
type inbound struct {
	batches bool // the client has negotiated batches
	first   bool // the next frame is the first of its stream
	size    int  // the memory of the last frame that protobuf decoded

	buf     mem.Buffer  // the buffer that the frames point into; nil after release
	left    []byte      // the unread fields of a batch
	message []byte      // the whole message
	hot     *hotDecoder // created on first use, so a client that sends no such frame does not pay for it

	// A large chunk of an HTTP body keeps its data in gRPC's buffers.
	chunk     *aetherv1.ProxyHttpBodyChunk // nil once next has returned it
	chunkData mem.BufferSlice

	unread bool // next has not examined message yet
}

// take sets the next message, and takes ownership of buf. The previous message must be exhausted.
func (in *inbound) take(buf mem.Buffer) {
	in.buf, in.message, in.unread = buf, buf.ReadOnlyData(), true
}

// next returns the next frame, which is valid until the following call. It returns io.EOF after the
// last frame.
func (in *inbound) next() (*aetherv1.UpstreamMessage, error) {
	if chunk := in.chunk; chunk != nil {
		in.chunk = nil
		return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_ProxyHttpBodyChunk{ProxyHttpBodyChunk: chunk}}, nil
	}
	if in.unread {
		in.unread = false
		frame, batch, err := in.parse(in.message)
		if !batch {
			return frame, err
		}
		if reason := in.checkBatch(in.message); reason != "" {
			return nil, &session.MalformedError{Batch: reason}
		}
		in.left = in.message
	}
	if b, ok := in.nextInBatch(); ok {
		frame, batch, err := in.parse(b)
		if batch {
			return nil, &session.MalformedError{Batch: "batches cannot be nested"}
		}
		return frame, err
	}
	in.release()
	return nil, io.EOF
}

// nextInBatch returns the next encoded frame of a valid batch.
func (in *inbound) nextInBatch() (frame []byte, ok bool) {
	for len(in.left) > 0 {
		num, typ, n := fieldOf(in.left)
		field := in.left[:n]
		in.left = in.left[n:]
		if num == upBatch && typ == protowire.BytesType {
			_, frame, _ = bytesField(field)
			return frame, true
		}
	}
	return nil, false
}

// release frees the buffers of the current message.
func (in *inbound) release() {
	if in.hot != nil {
		in.hot.forget()
	}
	in.chunkData.Free()
	in.message, in.left, in.chunkData = nil, nil, nil
	if in.buf != nil {
		in.buf.Free()
		in.buf = nil
	}
}

// parse decodes a frame, or reports that b is a batch.
func (in *inbound) parse(b []byte) (_ *aetherv1.UpstreamMessage, batch bool, _ error) {
	if in.hot == nil && isHot(b) {
		in.hot = newHotDecoder()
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
	in.size, err = unmarshal(b, frame, limit)
	if err != nil {
		return nil, false, malformed(b, err)
	}
	return frame, false, nil
}

// checkBatch returns the reason why a batch is invalid, or "". It stops at the first violation,
// which bounds its work.
func (in *inbound) checkBatch(b []byte) string {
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

// fieldOf returns the number, type and encoded size of the field at the start of b. n is negative
// if the field is malformed.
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

// holdsBatch reports whether a frame has a batch field. Protobuf must not decode such a frame: each
// two-byte element would take a hundred bytes of memory.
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
