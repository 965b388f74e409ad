package httpcall

import (
	"io"
	"sync"
	"sync/atomic"

	"google.golang.org/grpc/mem"
)

const (
	// initialWindow is the credit with which the sender of a body starts; aether.v1.ProxyHttpControl
	// fixes it.
	initialWindow = 64 << 10
	// maxWindow is the window that a fast reader reaches. Beyond commonWindow it grows only within
	// the first half of maxGrowth, so that it leaves room for other bodies.
	maxWindow    = 4 << 20
	commonWindow = 1 << 20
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
type budget struct {
	growth, buffered atomic.Int64
	mayGrow          func(bytes int) bool // may be nil
}

// piece is a part of a body. If held is not nil, data points into it.
type piece struct {
	data []byte
	held mem.Buffer
}

func (p piece) free() {
	if p.held != nil {
		p.held.Free()
	}
}

// inbound is a body that arrives in chunks. One goroutine reads it.
type inbound struct {
	budget *budget
	credit func(n int)   // grants credit to the sender; may block
	wake   chan struct{} // capacity 1

	mu       sync.Mutex
	pieces   []piece
	size     int   // unread bytes
	window   int   // the sender's credit, plus size and consumed
	consumed int   // read and not yet granted again
	err      error // follows the pieces; io.EOF after the last chunk
}

func newInbound(b *budget, credit func(n int)) *inbound {
	return &inbound{budget: b, credit: credit, wake: make(chan struct{}, 1), window: initialWindow}
}

// put appends a chunk, whose bytes are data and spliced. It keeps data, and takes references to
// spliced. It reports false if the endpoint has no room.
func (in *inbound) put(data []byte, spliced mem.BufferSlice) bool {
	size := len(data) + spliced.Len()
	in.mu.Lock()
	defer in.mu.Unlock()
	if in.err != nil || size == 0 {
		return true
	}
	if in.size+size > in.window && in.budget.buffered.Load()+int64(size) > maxBuffered {
		return false
	}
	in.budget.buffered.Add(int64(size))
	in.size += size
	switch last := len(in.pieces) - 1; {
	case len(data) == 0:
	case last >= 0 && in.pieces[last].held == nil && len(in.pieces[last].data)+len(data) < smallChunk:
		in.pieces[last].data = append(in.pieces[last].data, data...)
	default:
		in.pieces = append(in.pieces, piece{data: data})
	}
	spliced.Ref()
	for _, b := range spliced {
		in.pieces = append(in.pieces, piece{b.ReadOnlyData(), b})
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
	for _, p := range in.pieces {
		p.free()
	}
	in.pieces, in.size, in.err = nil, 0, err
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
	for n < len(p) && len(in.pieces) > 0 {
		first := &in.pieces[0]
		copied := copy(p[n:], first.data)
		n += copied
		first.data = first.data[copied:]
		if len(first.data) == 0 {
			first.free()
			*first, in.pieces = piece{}, in.pieces[1:]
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
	in.consumed += n
	if in.consumed >= in.window/4 {
		grant, in.consumed = in.consumed+in.grow(), 0
	}
	return n, grant, nil
}

// grow quadruples the window of a reader that keeps up, and returns the added bytes. The lock is held.
func (in *inbound) grow() int {
	if in.window >= maxWindow || in.size > in.window/2 {
		return 0
	}
	added, limit := 3*in.window, int64(maxGrowth)
	if in.window >= commonWindow {
		limit /= 2
	}
	if in.budget.growth.Add(int64(added)) > limit || in.budget.mayGrow != nil && !in.budget.mayGrow(added) {
		in.budget.growth.Add(int64(-added))
		return 0
	}
	in.window += added
	return added
}

func signal(c chan struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}
