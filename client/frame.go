package client

import (
	"strconv"

	"google.golang.org/protobuf/proto"
)

// checkFrame rejects a frame that gRPC cannot send, because a failed send ends
// the stream. extra is the size of a payload that the caller adds later.
func checkFrame(frame proto.Message, extra int) *Error {
	size := proto.Size(frame)
	if size+extra > maxFrame {
		e := refused(CodePayloadTooLarge, "the request has %d bytes; the limit is %d", size+extra, maxFrame)
		e.Details = map[string]string{"size": strconv.Itoa(size + extra), "limit": strconv.Itoa(maxFrame)}
		return e
	}
	if _, err := proto.Marshal(frame); err != nil {
		return refused(CodeInvalidArgument, "the request cannot be encoded: %v", err)
	}
	return nil
}
