package session

import (
	"context"
	"hash/maphash"
	"strconv"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/wire/budget"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// The bounds on one session's uploads.
const (
	// maxAhead bounds how far a frame's sequence number may be ahead, and how many frames may wait.
	// Further frames are rejected.
	maxAhead = 64
	// reorderTimeout is how long a frame waits for the earlier ones.
	reorderTimeout = 5 * time.Second
	// maxWaitingBytes bounds the waiting frames. A single larger frame may still wait.
	maxWaitingBytes = 4 << 20
	// maxCached and maxCachedBytes bound the replies that are cached for retries. The oldest is evicted
	// first, and the newest is kept whatever its size.
	maxCached      = 64
	maxCachedBytes = 1 << 20
	// sequenceFrame marks an error about the sequence number in its details.
	sequenceFrame = "sequence"
)

// uploads orders a session's uploaded frames, which the network may duplicate and reorder. Each
// frame is handled once, one at a time, in the order of the sequence numbers.
type uploads struct {
	memory *budget.Claim // of the cached replies

	mu      sync.Mutex
	next    uint64 // the lowest sequence number whose handling has not begun
	busy    bool   // frame next-1 is being handled
	waiting int
	bytes   int
	changed chan struct{} // closed when a frame is done; nil unless a frame has waited since
	cached  []upload      // the latest frames, oldest first; at most maxCached
}

// upload is a frame that has been or is being handled.
type upload struct {
	sequence  uint64
	digest    uint64 // of the encoded frame
	collector *replyCollector
}

var digestSeed = maphash.MakeSeed()

// digestOf distinguishes different frames with the same sequence number.
func digestOf(frame []byte) uint64 { return maphash.Bytes(digestSeed, frame) }

func newUploads() *uploads { return &uploads{next: 1} }

// begin waits for a frame's turn and returns the collector of its responses. A duplicate
// must not be handled. Otherwise the caller handles it and then calls end.
// If ended is closed or ctx ends first, begin returns neither a collector nor an error.
func (u *uploads) begin(ctx context.Context, ended <-chan struct{}, sequence uint64, frame []byte) (collector *replyCollector, duplicate bool, rejection *wireerr.Error) {
	digest := digestOf(frame)
	u.mu.Lock()
	defer u.mu.Unlock()
	var timeout <-chan time.Time
	for {
		switch {
		case sequence == 0:
			return nil, false, u.sequenceError("sequence is missing: it begins at 1")
		case sequence < u.next:
			return u.duplicate(sequence, digest)
		case sequence == u.next && !u.busy:
			u.next++
			u.busy = true
			collector = newReplyCollector(u.memory)
			u.keep(upload{sequence, digest, collector})
			return collector, false, nil
		case sequence-u.next > maxAhead:
			return nil, false, u.sequenceError("sequence is too far ahead")
		}
		if timeout == nil {
			if u.waiting >= maxAhead || u.waiting > 0 && u.bytes+len(frame) > maxWaitingBytes {
				return nil, false, wireerr.New(wireerr.RateLimited, "too many frames of this session are waiting for earlier frames").
					After(jobRetry).With("frame", sequenceFrame)
			}
			u.waiting++
			u.bytes += len(frame)
			defer func() { u.waiting--; u.bytes -= len(frame) }()
			timer := time.NewTimer(reorderTimeout)
			defer timer.Stop()
			timeout = timer.C
		}
		if u.changed == nil {
			u.changed = make(chan struct{})
		}
		changed := u.changed
		u.mu.Unlock()
		late, cancelled := false, false
		select {
		case <-changed:
		case <-timeout:
			late = true
		case <-ended:
			cancelled = true
		case <-ctx.Done():
			cancelled = true
		}
		u.mu.Lock()
		switch {
		case cancelled:
			return nil, false, nil
		case late && sequence > u.next:
			return nil, false, u.sequenceError("an earlier frame has not arrived")
		case late && u.busy:
			return nil, false, wireerr.New(wireerr.Unavailable, "the previous frame is still being processed").With("frame", sequenceFrame)
		}
	}
}

// end lets the next frame have its turn.
func (u *uploads) end() {
	u.mu.Lock()
	defer u.mu.Unlock()
	u.busy = false
	if u.changed != nil {
		close(u.changed)
		u.changed = nil
	}
}

// duplicate returns the collector of a frame that was already handled. The caller holds mu.
func (u *uploads) duplicate(sequence, digest uint64) (*replyCollector, bool, *wireerr.Error) {
	for _, p := range u.cached {
		switch {
		case p.sequence != sequence:
		case p.digest != digest:
			return nil, false, u.sequenceError("another frame already used this sequence")
		default:
			return p.collector, true, nil
		}
	}
	return nil, false, u.sequenceError("a frame with this sequence was already processed; its response is no longer cached")
}

// keep caches a frame, and evicts the oldest ones above the bounds. The caller holds mu.
func (u *uploads) keep(newest upload) {
	bytes := 0
	for _, p := range u.cached {
		bytes += p.collector.size()
	}
	drop := 0
	for len(u.cached)-drop >= maxCached || drop < len(u.cached) && bytes > maxCachedBytes {
		bytes -= u.cached[drop].collector.size()
		u.cached[drop].collector.uncharge()
		drop++
	}
	kept := append(u.cached[:0], u.cached[drop:]...)
	clear(u.cached[len(kept):])
	u.cached = append(kept, newest)
}

// sequenceError returns the error for a frame that is rejected for its sequence number, with the
// expected one. The caller holds mu.
func (u *uploads) sequenceError(why string) *wireerr.Error {
	return wireerr.New(wireerr.InvalidArgument, "%s", why).With("frame", sequenceFrame).With("expected", strconv.FormatUint(u.next, 10))
}
