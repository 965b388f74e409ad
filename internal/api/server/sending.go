package server

import (
	"context"

	"google.golang.org/grpc"
	"google.golang.org/grpc/encoding"
	"google.golang.org/grpc/mem"
	"google.golang.org/grpc/peer"

	"github.com/aether-gateway/gateway/internal/api/session"
)

// largeFrame is the size above which the server tracks a message until it has left, in bytes. SendMsg
// returns once gRPC has queued a message of any size.
const largeFrame = session.LargeFrame

// sender writes the messages of a session's stream. Only the session's pump uses it.
type sender struct {
	stream grpc.ServerStream
	out    frame // reused for every message
	// sending ends when the last large message has left; it is nil before the first.
	sending context.Context
}

func newSender(st grpc.ServerStream) sender {
	// gRPC would answer a client that compresses with a compressed copy, which cannot be tracked. This
	// fails only if the stream is not gRPC's.
	_ = grpc.SetSendCompressor(st.Context(), encoding.Identity)
	return sender{stream: st}
}

func (s *sender) Send(b []byte) error {
	s.out.b = b
	if len(b) > largeFrame {
		parts := s.out.encode()
		defer parts.Free()
		return s.sendParts(parts)
	}
	return s.stream.SendMsg(&s.out)
}

func (s *sender) SendBatch(frames [][]byte) error {
	s.out.batch = frames
	err := s.stream.SendMsg(&s.out)
	s.out.batch = nil
	return err
}

// sendParts sends an encoded message, and tracks it if it is large. The caller keeps its references.
func (s *sender) sendParts(parts mem.BufferSlice) error {
	if parts.Len() > largeFrame {
		var end endOfMessage
		s.sending, end.freed = context.WithCancel(connectionOf(s.stream.Context()))
		empty := endSpace
		marker := mem.NewBuffer(&empty, end)
		defer marker.Free()
		parts = append(parts[:len(parts):len(parts)], marker)
	}
	return s.stream.SendMsg(parts)
}

// AfterSent implements [session.Measuring].
func (s *sender) AfterSent(then func()) {
	if s.sending == nil || s.sending.Err() != nil {
		then()
		return
	}
	context.AfterFunc(s.sending, then)
}

// endOfMessage is the pool of an empty buffer at the end of a message. gRPC frees that buffer last.
type endOfMessage struct {
	mem.NopBufferPool
	freed context.CancelFunc
}

func (e endOfMessage) Put(*[]byte) { e.freed() }

// endSpace is never written. gRPC returns a buffer to its pool only if its capacity is above 1 KiB.
var endSpace = make([]byte, 0, 2<<10)

// connectionOf returns a context that ends with a stream's connection, when gRPC abandons the queued
// messages without freeing them. A gRPC-Web stream has no such queue, and gets its own context.
func connectionOf(stream context.Context) context.Context {
	if p, ok := peer.FromContext(stream); ok {
		if r, ok := p.Addr.(*remoteAddr); ok {
			return r.open
		}
	}
	return stream
}
