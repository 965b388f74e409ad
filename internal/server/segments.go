package server

import (
	"hash/maphash"
	"slices"
	"sync/atomic"

	"google.golang.org/grpc/mem"
)

const (
	// segmentSlots times twice maxSegment, the frames and their encoding, is the most
	// that the cache keeps alive: 18 MiB.
	segmentSlots = 256
	maxSegment   = 36 << 10
)

// segments caches the encoding of runs of shared frames. The readers of a ring
// mostly stand at the same few places, so what was put together for one serves the
// next without a copy.
//
// A frame is known by where it lies in memory: shared frames never change, and a
// segment keeps its own alive, so nothing else can come to lie there. A reader thus
// gets a segment only if it was to get these very frames, whatever its filters are.
// The zero value is ready, and safe for concurrent use.
type segments struct {
	slots [segmentSlots]struct {
		asked   atomic.Uint64 // the hash of the last run that was not found
		segment atomic.Pointer[segment]
	}
}

// segment is one gRPC message. It is immutable.
type segment struct {
	frames  [][]byte
	encoded mem.BufferSlice
}

var segmentSeed = maphash.MakeSeed()

// of returns the message that consists of these frames, none of which is empty. It
// is nil for a batch that nobody has asked for before: for a single reader a pooled
// buffer is cheaper.
func (c *segments) of(frames [][]byte) *segment {
	hash := maphash.Comparable(segmentSeed, [2]*byte{&frames[0][0], &frames[len(frames)-1][0]})
	slot := &c.slots[hash%segmentSlots]
	if s := slot.segment.Load(); s != nil && slices.EqualFunc(s.frames, frames, sameFrame) {
		return s
	}
	encoded := frames[0]
	if len(frames) > 1 {
		if slot.asked.Swap(hash) != hash {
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
