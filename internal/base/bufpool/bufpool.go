// Package bufpool recycles the buffers of gRPC frames, in the gateway and in the Go SDK.
//
// The default pool of gRPC has no size between 32 KiB and 1 MiB, and clears a whole buffer
// before each use. A frame of 33 KiB therefore holds and clears 1 MiB. This pool wastes at
// most a quarter of a buffer, and clears nothing.
package bufpool

import (
	"math/bits"
	"sync"

	"google.golang.org/grpc/mem"
)

const (
	// MinSize is the capacity of the smallest buffer. gRPC does not return a buffer of
	// 1 KiB or less to its pool.
	MinSize = 1280
	// maxSize is the capacity of the largest buffer that is recycled.
	maxSize = 4 << 20
	// classes counts four sizes for each doubling from 1 KiB to maxSize.
	classes = 4 * 12
)

// Frames is the pool. A buffer holds stale bytes, so its user must overwrite all of its
// length. It is safe for concurrent use.
var Frames mem.BufferPool = new(pool)

type pool [classes]sync.Pool

// class returns the smallest class that holds n bytes, and its capacity.
func class(n int) (index, capacity int) {
	n = max(n, MinSize) - 1
	shift := bits.Len(uint(n)) - 3
	quarters := n>>shift + 1 // 5 to 8
	return (shift-8)*4 + quarters - 5, quarters << shift
}

// Get implements [mem.BufferPool].
func (p *pool) Get(length int) *[]byte {
	capacity := length
	if length <= maxSize {
		var index int
		index, capacity = class(length)
		if b, ok := p[index].Get().(*[]byte); ok {
			*b = (*b)[:length]
			return b
		}
	}
	b := make([]byte, length, capacity)
	return &b
}

// Put implements [mem.BufferPool].
func (p *pool) Put(b *[]byte) {
	if index, capacity := class(cap(*b)); capacity == cap(*b) && capacity <= maxSize {
		p[index].Put(b)
	}
}
