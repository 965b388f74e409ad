package server

import (
	"hash/maphash"
	"slices"
	"sync/atomic"

	"google.golang.org/grpc/mem"
)

const (
	// The cache retains at most segmentSlots × 2 × maxSegment bytes, for the frames and their
	// encoding: 18 MiB.
	segmentSlots = 256
	maxSegment   = 36 << 10
)

// segmentCache caches the encoded batches of broadcast frames. Most readers of a ring are at the
// same few positions, so a batch that was encoded for one reader serves the next without a copy.
//
// The cache identifies a frame by its memory address. Shared frames are immutable, and a segment
// keeps its frames alive, so no other frame can get the same address. A reader thus gets a segment
// only for exactly the frames that it asked for, whatever its filters are. The zero value is ready
// to use, and safe for concurrent use.
type segmentCache struct {
	slots [segmentSlots]struct {
		missed  atomic.Uint64 // the hash of the last batch that missed
		segment atomic.Pointer[segment]
	}
}

// segment is one gRPC message. It is immutable.
type segment struct {
	frames  [][]byte
	encoded mem.BufferSlice
}

var segmentSeed = maphash.MakeSeed()

// of returns the segment for these frames, none of which may be empty. It returns nil on the first
// request for a batch, because a pooled buffer is cheaper for a single reader.
func (c *segmentCache) of(frames [][]byte) *segment {
	hash := maphash.Comparable(segmentSeed, [2]*byte{&frames[0][0], &frames[len(frames)-1][0]})
	slot := &c.slots[hash%segmentSlots]
	if s := slot.segment.Load(); s != nil && slices.EqualFunc(s.frames, frames, sameFrame) {
		return s
	}
	encoded := frames[0]
	if len(frames) > 1 {
		if slot.missed.Swap(hash) != hash {
			return nil
		}
		f := frame{batch: frames}
		encoded = f.appendTo(make([]byte, 0, f.size()))
	}
	s := &segment{frames: slices.Clone(frames), encoded: mem.BufferSlice{mem.SliceBuffer(encoded)}}
	if len(encoded) <= maxSegment {
		slot.segment.Store(s)
	}
	return s
}

func sameFrame(a, b []byte) bool { return len(a) == len(b) && &a[0] == &b[0] }
