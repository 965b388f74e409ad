package client

import (
	"context"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// postFrame queues a frame for the writer, which may batch it with others. The frame may be written
// after ctx has ended, and in no order with other frames, so it suits only an idempotent request.
func (l *link) postFrame(ctx context.Context, frame *aetherv1.UpstreamMessage) error {
	encoded, e := encodeChecked(frame)
	if e != nil {
		return e
	}
	select {
	case l.posted <- encoded:
		return nil
	default:
	}
	select {
	case l.posted <- encoded:
		return nil
	case <-l.ctx.Done():
		return l.failure(l.ctx.Err())
	case <-ctx.Done():
		return gaveUp("the frame was not written", ctx.Err())
	}
}

// writePosted writes a posted frame and those that are queued behind it.
func (l *link) writePosted(first []byte) error {
	frames := append(make([][]byte, 0, batchFrames), first)
	for len(frames) < batchFrames && len(l.posted) > 0 {
		frames = append(frames, <-l.posted)
	}
	for len(frames) > 0 {
		n, size := 1, len(frames[0])
		for ; n < len(frames) && size+len(frames[n]) <= batchBytes; n++ {
			size += len(frames[n])
		}
		encoded := frames[0]
		if n > 1 {
			encoded = make([]byte, 0, size+5*n)
			for _, frame := range frames[:n] {
				encoded = appendDelimited(encoded, upBatch, frame)
			}
		}
		// Protobuf writes unknown fields as they are, but a program's interceptor must see typed ones.
		message := new(aetherv1.UpstreamMessage)
		if len(l.c.opts.DialOptions) == 0 || proto.Unmarshal(encoded, message) != nil {
			message.Reset()
			message.ProtoReflect().SetUnknown(encoded)
		}
		if err := l.stream.Send(message); err != nil {
			return err
		}
		frames = frames[n:]
	}
	return nil
}
