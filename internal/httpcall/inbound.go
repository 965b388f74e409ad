package httpcall

import (
	"io"
	"sync"
	"sync/atomic"

	"google.golang.org/grpc/mem"

	"github.com/aether-gateway/gateway/internal/bufpool"
)

const (
	// initialWindow is the credit with which the sender of a body starts; aether.v1.ProxyHttpControl
	// fixes it.
	initialWindow = 64 << 10
	// maxWindow is the window that a fast reader reaches.
	maxWindow = 1 << 20
	// maxGrowth bounds the sum by which the windows of an endpoint exceed initialWindow. It keeps the
	// bytes in flight below the gateway's buffer for the session.
	maxGrowth = 8 << 20
	// maxBuffered bounds the unread bytes of an endpoint. Above it, a call whose sender has no flow
	// control fails.
	maxBuffered = 64 << 20
	// smallChunk is the size below which chunks are merged, so that each costs little more than its
	// bytes.
	smallChunk = 4 << 10
)

// budget counts the memory of an endpoint's bodies.
type budget struct{ growth, buffered atomic.Int64 }

// inbound is a body that arrives in chunks. One goroutine reads it.
type inbound struct {
	budget *budget
	credit func(n int)   // grants credit to the sender; may block
	wake   chan struct{} // capacity 1

	mu       sync.Mutex
	chunks   [][]byte
	offset   int   // in chunks[0]
	size     int   // unread bytes
	window   int   // the sender's credit, plus size and consumed
	consumed int   // read and not yet granted again
	err      error // follows the chunks; io.EOF after the last chunk
}

func newInbound(b *budget, credit func(n int)) *inbound {
	return &inbound{budget: b, credit: credit, wake: make(chan struct{}, 1), window: initialWindow}
}

// put appends a chunk and keeps its bytes. It reports false if the endpoint has no room.
func (in *inbound) put(data []byte) bool {
	in.mu.Lock()
	defer in.mu.Unlock()
	if in.err != nil || len(data) == 0 {
		return true
	}
	if in.size+len(data) > in.window && in.budget.buffered.Load()+int64(len(data)) > maxBuffered {
		return false
	}
	in.budget.buffered.Add(int64(len(data)))
	in.size += len(data)
	if last := len(in.chunks) - 1; last >= 0 && len(in.chunks[last])+len(data) < smallChunk {
		in.chunks[last] = append(in.chunks[last], data...)
	} else {
		in.chunks = append(in.chunks, data)
	}
	signal(in.wake)
	return true
}

// end makes Read return err after the buffered bytes. The first error counts. The body leaves the
// budget, because its reader may never read or close it.
func (in *inbound) end(err error) {
	in.mu.Lock()
	defer in.mu.Unlock()
	if in.err != nil {
		return
	}
	in.err = err
	in.budget.growth.Add(int64(initialWindow - in.window))
	in.budget.buffered.Add(int64(-in.size))
	signal(in.wake)
}

// discard drops the unread bytes, and makes Read return err.
func (in *inbound) discard(err error) {
	in.end(err)
	in.mu.Lock()
	defer in.mu.Unlock()
	in.chunks, in.offset, in.size, in.err = nil, 0, 0, err
}

// Read implements [io.Reader].
func (in *inbound) Read(p []byte) (int, error) {
	for {
		n, grant, err := in.take(p)
		if grant > 0 {
			in.credit(grant)
		}
		if n > 0 || err != nil || len(p) == 0 {
			return n, err
		}
		<-in.wake
	}
}

// take copies buffered bytes into p, and returns the credit that is due.
func (in *inbound) take(p []byte) (n, grant int, err error) {
	in.mu.Lock()
	defer in.mu.Unlock()
	for n < len(p) && len(in.chunks) > 0 {
		chunk := in.chunks[0]
		copied := copy(p[n:], chunk[in.offset:])
		n += copied
		if in.offset += copied; in.offset == len(chunk) {
			in.chunks[0] = nil
			in.chunks, in.offset = in.chunks[1:], 0
			recycle(chunk)
		}
	}
	in.size -= n
	if in.err != nil {
		if in.size == 0 && (n == 0 || in.err == io.EOF) { //nolint:errorlint // end stores io.EOF itself
			err = in.err
		}
		return n, 0, err
	}
	in.budget.buffered.Add(int64(-n))
	if in.consumed += n; in.consumed >= in.window/4 {
		grant, in.consumed = in.consumed+in.grow(), 0
	}
	return n, grant, nil
}

// grow doubles the window of a reader that keeps up, and returns the added bytes. The lock is held.
func (in *inbound) grow() int {
	if in.window >= maxWindow || in.size > in.window/2 {
		return 0
	}
	added := in.window
	if in.budget.growth.Add(int64(added)) > maxGrowth {
		in.budget.growth.Add(int64(-added))
		return 0
	}
	in.window += added
	return added
}

// Retain copies the data of a chunk for [Endpoint.Dispatch], which recycles the copy after use.
func Retain(data mem.BufferSlice) []byte {
	buf := *bufpool.Frames.Get(data.Len())
	data.CopyTo(buf)
	return buf
}

// recycle returns a chunk that has been read to the buffer pool.
func recycle(data []byte) {
	if len(data) >= smallChunk {
		bufpool.Frames.Put(&data)
	}
}

func signal(c chan struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}
