package client

import aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"

// Bounds of a batch; a single larger frame goes alone.
const (
	batchFrames = 64
	batchBytes  = 32 << 10
)

// packet collects the pending frames that fit into one gRPC message. It belongs to the writer.
type packet struct {
	frames []*aetherv1.UpstreamMessage
	bytes  int
	sends  []*outgoing // those of the frames that are sends
}

// fits reports whether a frame may be added.
func (p *packet) fits(size int) bool {
	return len(p.frames) == 0 || len(p.frames) < batchFrames && p.bytes+size <= batchBytes
}

func (p *packet) add(frame *aetherv1.UpstreamMessage, size int) {
	p.frames = append(p.frames, frame)
	p.bytes += size
}

// put adds a frame. If it does not fit, put first sends the collected frames.
func (l *link) put(p *packet, frame *aetherv1.UpstreamMessage, o *outgoing) error {
	size := frameSize(frame)
	if !p.fits(size) {
		if err := l.ship(p); err != nil {
			return err
		}
	}
	p.add(frame, size)
	if o != nil {
		p.sends = append(p.sends, o)
	}
	return nil
}

// ship sends the collected frames.
func (l *link) ship(p *packet) error {
	if len(p.frames) == 0 {
		return nil
	}
	out := p.frames[0]
	if len(p.frames) > 1 {
		out = &aetherv1.UpstreamMessage{Batch: p.frames}
	}
	err := l.stream.Send(out)
	if err == nil {
		for _, o := range p.sends {
			l.c.sends.written(o)
		}
	}
	clear(p.frames)
	clear(p.sends)
	p.frames, p.sends, p.bytes = p.frames[:0], p.sends[:0], 0
	return err
}
