package client

import (
	"strconv"

	"google.golang.org/protobuf/proto"
)

// checkFrame rejects a frame that gRPC cannot send, because a failed send ends
// the stream.
func checkFrame(frame proto.Message) *Error {
	_, e := encodeChecked(frame)
	return e
}

// encodeChecked encodes a frame, or rejects it if gRPC could not send it.
func encodeChecked(frame proto.Message) ([]byte, *Error) {
	size := proto.Size(frame)
	if size > maxFrame {
		e := refused(CodePayloadTooLarge, "the request has %d bytes; the limit is %d", size, maxFrame)
		e.Details = map[string]string{"size": strconv.Itoa(size), "limit": strconv.Itoa(maxFrame)}
		return nil, e
	}
	encoded, err := proto.MarshalOptions{UseCachedSize: true}.MarshalAppend(make([]byte, 0, size), frame)
	if err != nil {
		return nil, refused(CodeInvalidArgument, "the request cannot be encoded: %v", err)
	}
	return encoded, nil
}
