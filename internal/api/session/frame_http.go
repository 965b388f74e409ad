package session

import (
	"google.golang.org/grpc/mem"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/proxy"
	"github.com/aether-gateway/gateway/internal/wire/httpcall"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Splicing is a [Stream] that passes the data of large HTTP chunks on without a copy.
type Splicing interface {
	Stream
	// ChunkData returns the data of the last frame, if Recv has left it out of that frame's chunk;
	// otherwise nil. It is valid until the next Recv.
	ChunkData() mem.BufferSlice
	// SendSpliced is Send for a frame that consists of head and data.
	SendSpliced(head []byte, data mem.BufferSlice) error
}

// attachHTTP lets a session make and serve HTTP calls.
func (s *Session) attachHTTP() {
	_, splices := s.st.(Splicing)
	s.http = s.m.o.Proxy.Attach(proxy.Party{
		Address: s.principal.Address, Workspaces: s.principal.Workspaces,
		Flow: s.negotiated(httpcall.Extension), Serves: s.negotiated(httpcall.ServerExtension), Splices: splices,
		Wake: s.box.Nudge, Overflow: s.endSlowReader,
	})
}

// relayHTTP passes a frame of an HTTP call to the proxy.
func (s *frameHandler) relayHTTP(frame *aetherv1.UpstreamMessage) {
	if st, ok := s.st.(Splicing); ok && s.collector == nil && st.ChunkData() != nil {
		s.http.Chunk(frame.GetProxyHttpBodyChunk(), st.ChunkData())
		return
	}
	s.http.Handle(proxy.Caller{Principal: &s.principal, Session: s.id, Account: s.account}, frame)
}

// rejectHTTP answers the request of an HTTP call with an error, without relaying it.
func (s *frameHandler) rejectHTTP(m *aetherv1.ProxyHttpRequest, err *wireerr.Error) {
	s.recordRejection("http", m.GetTargetTopic(), err)
	s.http.Reject(m, httpcall.Errorf(httpcall.Denied, "%v", err))
}

// sendHTTP writes the frames that the pump has taken from the proxy.
func (s *Session) sendHTTP(b *proxy.Batch, flushing bool) error {
	if b.Data == nil {
		return s.deliverAll(b.Frames, 0, flushing)
	}
	last := len(b.Frames) - 1
	if err := s.deliverAll(b.Frames[:last], 0, flushing); err != nil {
		return err
	}
	return s.deliver(outgoing{frames: b.Frames[last:], data: b.Data}, flushing)
}
