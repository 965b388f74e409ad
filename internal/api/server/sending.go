package server

import (
	"context"

	"google.golang.org/grpc/mem"

	"github.com/aether-gateway/gateway/internal/base/bufpool"
)

// largeFrame is the size above which the server tracks a message until it has left, in bytes. SendMsg
// returns once gRPC has queued a message of any size.
const largeFrame = 64 << 10

// sendingPool reports that gRPC has freed the buffer of a message.
type sendingPool struct {
	mem.BufferPool
	freed context.CancelFunc
}

func (p sendingPool) Put(b *[]byte) {
	p.BufferPool.Put(b)
	p.freed()
}

// pool returns the pool for the frame's next buffer.
func (f *frame) pool(size int) mem.BufferPool {
	if size <= largeFrame {
		return bufpool.Frames
	}
	p := sendingPool{BufferPool: bufpool.Frames}
	f.sending, p.freed = context.WithCancel(context.Background())
	return p
}

// afterSent calls then when the last large message has left. If the connection breaks, it may never.
func (f *frame) afterSent(then func()) {
	if f.sending == nil || f.sending.Err() != nil {
		then()
		return
	}
	context.AfterFunc(f.sending, then)
}
