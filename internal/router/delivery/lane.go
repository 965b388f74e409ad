package delivery

import (
	"encoding/binary"
	"sync"

	"github.com/aether-gateway/gateway/internal/base/bufpool"
)

const (
	// chunkSize is a lane's unit of allocation. A larger frame gets its own chunk.
	chunkSize = 32 << 10
	// firstChunkSize is the allocation of an empty lane for a small frame. Most sessions have
	// at most one frame queued.
	firstChunkSize = 2 << 10
)

// chunk holds consecutive frames, each prefixed with its length in four bytes.
type chunk struct {
	b     []byte
	r     int     // the read offset in b
	large *[]byte // the buffer behind b, if it is from bufpool
}

var (
	chunks      = sync.Pool{New: func() any { return &chunk{b: make([]byte, 0, chunkSize)} }}
	firstChunks = sync.Pool{New: func() any { return &chunk{b: make([]byte, 0, firstChunkSize)} }}
)

func (c *chunk) release() {
	if c.large != nil {
		bufpool.Frames.Put(c.large)
		return
	}
	c.b, c.r = c.b[:0], 0
	if cap(c.b) == firstChunkSize {
		firstChunks.Put(c)
	} else {
		chunks.Put(c)
	}
}

// lane is a FIFO queue of encoded frames, without an allocation per frame. Its mailbox locks
// and bounds it.
type lane struct {
	chain    queue[*chunk]
	frames   int
	bytes    int
	capacity int // of the chunks in chain
}

// push reserves size bytes and calls write to append the frame.
func (l *lane) push(size int, write func(dst []byte) []byte) {
	c := l.room(size)
	c.b = binary.LittleEndian.AppendUint32(c.b, uint32(size))
	c.b = write(c.b)
	l.frames++
	l.bytes += size
}

// pushFrame appends an encoded frame.
func (l *lane) pushFrame(frame []byte) {
	c := l.room(len(frame))
	c.b = binary.LittleEndian.AppendUint32(c.b, uint32(len(frame)))
	c.b = append(c.b, frame...)
	l.frames++
	l.bytes += len(frame)
}

func (l *lane) room(size int) *chunk {
	need := 4 + size
	if n := l.chain.len(); n > 0 {
		if last := *l.chain.at(n - 1); cap(last.b)-len(last.b) >= need {
			return last
		}
	}
	var c *chunk
	switch {
	case need > chunkSize:
		large := bufpool.Frames.Get(need)
		c = &chunk{b: (*large)[:0], large: large}
	case need <= firstChunkSize && l.frames == 0:
		c = firstChunks.Get().(*chunk)
	default:
		c = chunks.Get().(*chunk)
	}
	l.chain.push(c)
	l.capacity += cap(c.b)
	return c
}

// pop returns the oldest frame. The frame stays valid until the chunks that
// pop put into retired are released.
func (l *lane) pop(retired []*chunk) (frame []byte, _ []*chunk, ok bool) {
	if l.frames == 0 {
		return nil, retired, false
	}
	c := *l.chain.at(0)
	size := int(binary.LittleEndian.Uint32(c.b[c.r:]))
	frame = c.b[c.r+4 : c.r+4+size : c.r+4+size]
	c.r += 4 + size
	l.frames--
	l.bytes -= size
	if c.r == len(c.b) {
		// Retire even the last chunk. The pump may still hold its frames, so it cannot be reused yet.
		retired = append(retired, c)
		l.chain.drop(1)
		l.capacity -= cap(c.b)
	}
	return frame, retired, true
}

// clear drops all frames. It leaves the chunks to the garbage collector, because the pump may
// still hold their frames.
func (l *lane) clear() { *l = lane{} }
