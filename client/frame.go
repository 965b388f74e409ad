package client

import (
	"strconv"

	"google.golang.org/protobuf/proto"
)

// checkFrame rejects a frame that gRPC cannot send, because a failed send ends
// the stream.
func checkFrame(frame proto.Message) *Error {
	size := proto.Size(frame)
	if size > maxFrame {
		e := refused(CodePayloadTooLarge, "the request has %d bytes; the limit is %d", size, maxFrame)
		e.Details = map[string]string{"size": strconv.Itoa(size), "limit": strconv.Itoa(maxFrame)}
		return e
	}
	if _, err := proto.Marshal(frame); err != nil {
		return refused(CodeInvalidArgument, "the request cannot be encoded: %v", err)
	}
	return nil
}
