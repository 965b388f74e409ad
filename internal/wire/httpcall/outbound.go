package httpcall

import (
	"context"
	"sync/atomic"

	"google.golang.org/grpc/mem"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/bufpool"
)

// maxChunk bounds the data of a chunk that an endpoint sends.
const maxChunk = 256 << 10

// outbound sends a body in chunks, within the receiver's credit. One goroutine sends.
type outbound struct {
	e         *Endpoint
	id        string
	isRequest bool
	wake      chan struct{} // capacity 1
	granted   atomic.Int64  // beyond initialWindow
	sent      int64
	seq       uint32
}

func (o *outbound) init(e *Endpoint, id string, isRequest bool) {
	o.e, o.id, o.isRequest, o.wake = e, id, isRequest, make(chan struct{}, 1)
}

// grant adds credit. Any goroutine may call it.
func (o *outbound) grant(n uint32) {
	o.granted.Add(int64(n))
	signal(o.wake)
}

// send sends the bytes of a pooled buffer and takes the buffer over. buf may be nil. It waits for
// credit until ctx ends.
func (o *outbound) send(ctx context.Context, buf *[]byte, fin bool) error {
	if buf == nil {
		return o.chunk(ctx, mem.SliceBuffer(nil), fin)
	}
	whole := mem.NewBuffer(buf, bufpool.Frames)
	defer whole.Free()
	for at, size := 0, whole.Len(); ; {
		switch credit := initialWindow + o.granted.Load() - o.sent; {
		case credit >= int64(size-at):
			return o.chunk(ctx, whole.Slice(at, size), fin)
		case credit > 0:
			if err := o.chunk(ctx, whole.Slice(at, at+int(credit)), false); err != nil {
				return err
			}
			at += int(credit)
			continue
		}
		select {
		case <-o.wake:
		case <-ctx.Done():
			return context.Cause(ctx)
		}
	}
}

// chunk sends data and takes it over.
func (o *outbound) chunk(ctx context.Context, data mem.Buffer, fin bool) error {
	if ctx.Err() != nil {
		data.Free()
		return context.Cause(ctx)
	}
	c := &aetherv1.ProxyHttpBodyChunk{RequestId: o.id, IsRequest: o.isRequest, Seq: o.seq, Data: data.ReadOnlyData(), Fin: fin}
	o.seq++
	o.sent += int64(data.Len())
	return o.e.o.Send(ctx, &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_ProxyHttpBodyChunk{ProxyHttpBodyChunk: c}}, data)
}

// chunkBuffer returns an empty pooled buffer with room for maxChunk bytes.
func chunkBuffer() *[]byte {
	buf := bufpool.Frames.Get(maxChunk)
	*buf = (*buf)[:0]
	return buf
}
