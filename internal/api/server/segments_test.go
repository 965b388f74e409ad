package server

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"sync"
	"testing"
)

func sharedFrames(n int) (frames [][]byte) {
	for i := range n {
		frames = append(frames, fmt.Appendf(nil, "frame %03d", i))
	}
	return frames
}

func TestSegmentIsEncodedOnce(t *testing.T) {
	var cache segmentCache
	frames := sharedFrames(64)
	if cache.of(frames) != nil {
		t.Error("a segment was built for a single reader")
	}
	second := cache.of(frames)
	if second == nil || cache.of(frames) != second {
		t.Fatal("the third reader does not get the segment of the second")
	}
	if n := testing.AllocsPerRun(100, func() { cache.of(frames) }); n != 0 {
		t.Errorf("%v allocations for a cached segment", n)
	}
}

func TestLargeSegmentIsNotCached(t *testing.T) {
	t.Parallel()
	var cache segmentCache
	large := [][]byte{make([]byte, maxSegment+1)}
	if first := cache.of(large); first.encoded.Len() != maxSegment+1 || cache.of(large) == first {
		t.Error("the segment was truncated or cached")
	}
}

// Readers with different filters request batches with the same first and last frame.
func TestSegmentsAreNeverMixedUp(t *testing.T) {
	t.Parallel()
	var cache segmentCache
	all := sharedFrames(6)
	var readers sync.WaitGroup
	for seed := range uint64(4) {
		readers.Go(func() {
			random := rand.New(rand.NewPCG(seed, 0))
			var taken [][]byte // reused, as in a session's pump
			for range 5000 {
				taken = append(taken[:0], all[0])
				for _, f := range all[1:] {
					if random.IntN(2) == 0 {
						taken = append(taken, f)
					}
				}
				want := taken[0]
				if len(taken) > 1 {
					want = (&frame{batch: taken}).appendTo(nil)
				}
				if s := cache.of(taken); s != nil && !bytes.Equal(s.encoded.Materialize(), want) {
					t.Errorf("frames %q were encoded as %q", taken, s.encoded.Materialize())
					return
				}
			}
		})
	}
	readers.Wait()
}
