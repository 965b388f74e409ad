package session

import "github.com/aether-gateway/gateway/internal/wireerr"

// MalformedError is returned by [Stream.Recv] for a frame that is not of this
// protocol. The stream goes on.
type MalformedError struct {
	// RequestID is that of the request, if it could be read.
	RequestID string
	// Topic says that the target of a send is no UTF-8.
	Topic bool
	// TooLarge reports that the decoded frame would take too much memory.
	TooLarge bool
	// Batch says what is wrong with a batch, if that is what the frame was to be;
	// nothing of it counts.
	Batch string
}

func (e *MalformedError) Error() string { return "session: the frame is malformed" }

// refusal is what the client is told.
func (e *MalformedError) refusal() *wireerr.Error {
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
