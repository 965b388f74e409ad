package session

import "github.com/aether-gateway/gateway/internal/wire/wireerr"

// MalformedError is returned by [Stream.Recv] for a frame that cannot be decoded. The stream stays
// open.
type MalformedError struct {
	// RequestID is the frame's request id, if it could be read.
	RequestID string
	// Topic reports that the target of a send is not valid UTF-8.
	Topic bool
	// TooLarge reports that the decoded frame would take too much memory.
	TooLarge bool
	// Batch describes the fault of a malformed batch. None of its frames is handled.
	Batch string
}

func (e *MalformedError) Error() string { return "session: the frame is malformed" }

// rejection returns the error for the client.
func (e *MalformedError) rejection() *wireerr.Error {
	if e.Batch != "" {
		return wireerr.New(wireerr.InvalidArgument, "%s", e.Batch)
	}
	if e.TooLarge {
		return wireerr.New(wireerr.PayloadTooLarge, "the frame has too many list elements or map entries")
	}
	if e.Topic {
		return wireerr.New(wireerr.InvalidTopic, "the address is not valid UTF-8")
	}
	return wireerr.New(wireerr.InvalidArgument, "the frame is malformed: it is not an UpstreamMessage, or a string in it is not valid UTF-8")
}
