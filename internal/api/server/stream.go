package server

import (
	"bytes"
	"context"
	"errors"
	"io"
	"sync/atomic"

	"google.golang.org/grpc"
	"google.golang.org/grpc/mem"
	"google.golang.org/grpc/metadata"
	"google.golang.org/grpc/peer"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/api/session"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/wire/budget"
)

// stream adapts a Connect stream to [session.Stream].
type stream struct {
	sender
	st       grpc.BidiStreamingServer[aetherv1.UpstreamMessage, aetherv1.DownstreamMessage]
	in       inbound // used only by the session's receive loop
	batches  atomic.Bool
	segments *segmentCache // shared by all streams
}

var (
	_ session.Batching  = (*stream)(nil)
	_ session.Measuring = (*stream)(nil)
	_ session.Sharing   = (*stream)(nil)
	_ session.Splicing  = (*stream)(nil)
)

func newStream(st grpc.BidiStreamingServer[aetherv1.UpstreamMessage, aetherv1.DownstreamMessage], cache *segmentCache) *stream {
	return &stream{sender: newSender(st), st: st, segments: cache, in: inbound{first: true}}
}

func (s *stream) Context() context.Context { return s.st.Context() }

func (s *stream) TakeBatches() { s.batches.Store(true) }

func (s *stream) Recv() (*aetherv1.UpstreamMessage, error) {
	for {
		frame, err := s.in.next()
		if !errors.Is(err, io.EOF) {
			s.in.first = false
			return frame, err
		}
		s.in.batches = s.batches.Load()
		if err := s.st.RecvMsg(&s.in); err != nil {
			return nil, err
		}
	}
}

func (s *stream) FrameSize() int { return s.in.size }

func (s *stream) ChargeTo(claim *budget.Claim) {
	if m, ok := s.Context().Value(meteredKey{}).(*metered); ok {
		m.chargeTo(claim)
	}
}

func (s *stream) SendShared(frames [][]byte) error {
	if len(frames[0]) > largeFrame { // a large frame is never in a batch
		return s.sendParts(mem.BufferSlice{mem.SliceBuffer(frames[0])})
	}
	if segment := s.segments.of(frames); segment != nil {
		return s.st.SendMsg(segment)
	}
	return s.SendBatch(frames)
}

func (s *stream) ChunkData() mem.BufferSlice { return s.in.chunkData }

func (s *stream) SendSpliced(head []byte, data mem.BufferSlice) error {
	return s.sendParts(append(mem.BufferSlice{mem.SliceBuffer(bytes.Clone(head))}, data...))
}

func (s *stream) Lost() bool {
	p, ok := peer.FromContext(s.Context())
	if !ok {
		return true
	}
	r, ok := p.Addr.(*remoteAddr)
	return !ok || r.open.Err() != nil
}

func (s *stream) Authorization() []string {
	return metadata.ValueFromIncomingContext(s.Context(), "authorization")
}

func (s *stream) Transport() auth.Transport { return transportOf(s.Context()) }

func (s *stream) Peer() string { return peerOf(s.Context()) }
