package proxy

import (
	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/bufpool"
	"github.com/aether-gateway/gateway/internal/wire/httpcall"
)

// needsHeader carries the condition of [Service.permit] to the target's gateway, which removes it. A
// caller cannot set it, because its name is reserved.
const needsHeader = "x-aether-needs-workspace"

// forward hands a stamped request to the gateway of its target.
func (r *Service) forward(c *call, m *aetherv1.ProxyHttpRequest, needs, gateway string) *httpcall.Error {
	m.RequestId, m.Headers[needsHeader] = c.wireID, needs
	buf := encodeRequest(m)
	r.mu.Lock()
	defer r.unlock()
	if c.ended {
		bufpool.Frames.Put(buf)
		return nil
	}
	r.connect(c, r.portTo(gateway), buf)
	return nil
}

// fromPeer handles a frame of another gateway, and keeps nothing of it. It reports false if the frame
// is malformed.
func (p *Port) fromPeer(b []byte) bool {
	if chunk, offset := httpcall.ParseChunkHead(b, len(b), httpcall.DownChunk); chunk != nil {
		chunk.Data = b[offset:]
		p.Chunk(chunk, nil)
		return true
	}
	frame := new(aetherv1.DownstreamMessage)
	if proto.Unmarshal(b, frame) != nil {
		return false
	}
	switch f := frame.GetPayload().(type) {
	case *aetherv1.DownstreamMessage_ProxyHttpRequest:
		p.forwarded(f.ProxyHttpRequest)
	case *aetherv1.DownstreamMessage_ProxyHttpResponse:
		p.Response(f.ProxyHttpResponse)
	case *aetherv1.DownstreamMessage_ProxyHttpBodyChunk:
		p.Chunk(f.ProxyHttpBodyChunk, nil)
	case *aetherv1.DownstreamMessage_ProxyHttpControl:
		p.Control(f.ProxyHttpControl)
	}
	return true
}

// forwarded starts a call that the caller's gateway has checked and stamped.
func (p *Port) forwarded(m *aetherv1.ProxyHttpRequest) {
	r := p.r
	needs := m.GetHeaders()[needsHeader]
	delete(m.Headers, needsHeader)
	r.mu.Lock()
	c, err := r.begin(p, "", m)
	if err != nil {
		p.refuse(m.GetRequestId(), err)
	}
	r.unlock()
	if err != nil {
		return
	}
	if err := r.deliver(c, m, needs); err != nil {
		r.reject(c, err)
		r.record(m.GetHeaders()[httpcall.CallerHeader], m.GetTargetTopic(), err)
	}
}
