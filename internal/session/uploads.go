package session

import (
	"context"
	"hash/maphash"
	"strconv"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/wireerr"
)

// What of one session's calls upstream is kept and waited for.
const (
	// maxAhead is how far a frame may be ahead of the next one, and how many may
	// wait; those beyond are refused.
	maxAhead = 64
	// aheadWithin is how long it waits for those before it.
	aheadWithin = 5 * time.Second
	// maxWaitingBytes bounds the frames that wait; a single larger one may.
	maxWaitingBytes = 4 << 20
	// maxPast and maxPastBytes bound the replies that are kept for repeats; the
	// oldest goes. The newest is kept whatever its size.
	maxPast      = 64
	maxPastBytes = 1 << 20
	// sequenceFrame names in the details of a refusal what is wrong with the call.
	sequenceFrame = "sequence"
)

// uploads are the frames that reach a session by calls of their own, which the
// network may repeat and put out of order. They are acted on in the order of
// their numbers, one at a time, each once.
type uploads struct {
	mu      sync.Mutex
	next    uint64 // the first that nobody has begun to act on
	busy    bool   // the one before is being acted on
	waiting int
	bytes   int
	changed chan struct{} // closed when next or busy changes, if somebody waits
	past    []upload      // the last that were acted on, in their order; at most maxPast
}

// upload is a frame that was acted on, or is.
type upload struct {
	sequence uint64
	digest   uint64 // of the encoded frame
	answers  *answers
}

var digestSeed = maphash.MakeSeed()

// digestOf tells frames under one number apart.
func digestOf(frame []byte) uint64 { return maphash.Bytes(digestSeed, frame) }

func newUploads() *uploads { return &uploads{next: 1} }

// begin waits until it is a frame's turn and returns where its answers go; again
// says that it is not to be acted on, because it has been. Who acts on it calls
// end behind it. gone ends the wait of a session that is over, with no answers
// and no refusal, as ctx does.
func (u *uploads) begin(ctx context.Context, gone <-chan struct{}, sequence uint64, frame []byte) (a *answers, again bool, refused *wireerr.Error) {
	digest := digestOf(frame)
	u.mu.Lock()
	defer u.mu.Unlock()
	var limit <-chan time.Time
	for {
		switch {
		case sequence == 0:
			return nil, false, u.misplaced("sequence is missing: it begins at 1")
		case sequence < u.next:
			return u.repeated(sequence, digest)
		case sequence == u.next && !u.busy:
			u.next++
			u.busy = true
			a = newAnswers()
			u.keep(upload{sequence, digest, a})
			return a, false, nil
		case sequence-u.next > maxAhead:
			return nil, false, u.misplaced("sequence is too far ahead")
		}
		if limit == nil {
			if u.waiting >= maxAhead || u.waiting > 0 && u.bytes+len(frame) > maxWaitingBytes {
				return nil, false, wireerr.New(wireerr.RateLimited, "too many frames of this session are waiting for earlier frames").
					After(jobRetry).With("frame", sequenceFrame)
			}
			u.waiting++
			u.bytes += len(frame)
			defer func() { u.waiting--; u.bytes -= len(frame) }()
			timer := time.NewTimer(aheadWithin)
			defer timer.Stop()
			limit = timer.C
		}
		if u.changed == nil {
			u.changed = make(chan struct{})
		}
		changed := u.changed
		u.mu.Unlock()
		late, over := false, false
		select {
		case <-changed:
		case <-limit:
			late = true
		case <-gone:
			over = true
		case <-ctx.Done():
			over = true
		}
		u.mu.Lock()
		switch {
		case over:
			return nil, false, nil
		case late && sequence > u.next:
			return nil, false, u.misplaced("an earlier frame has not arrived")
		case late && u.busy:
			return nil, false, wireerr.New(wireerr.Unavailable, "the previous frame is still being processed").With("frame", sequenceFrame)
		}
	}
}

// end lets the next one have its turn.
func (u *uploads) end() {
	u.mu.Lock()
	defer u.mu.Unlock()
	u.busy = false
	if u.changed != nil {
		close(u.changed)
		u.changed = nil
	}
}

// repeated finds the answers of a frame that was acted on. The lock is held.
func (u *uploads) repeated(sequence, digest uint64) (*answers, bool, *wireerr.Error) {
	for _, p := range u.past {
		switch {
		case p.sequence != sequence:
		case p.digest != digest:
			return nil, false, u.misplaced("another frame already used this sequence")
		default:
			return p.answers, true, nil
		}
	}
	return nil, false, u.misplaced("a frame with this sequence was already processed; its response is no longer cached")
}

// keep remembers a frame in the place of the oldest. The lock is held.
func (u *uploads) keep(newest upload) {
	bytes := 0
	for _, p := range u.past {
		bytes += p.answers.size()
	}
	drop := 0
	for len(u.past)-drop >= maxPast || drop < len(u.past) && bytes > maxPastBytes {
		bytes -= u.past[drop].answers.size()
		drop++
	}
	kept := append(u.past[:0], u.past[drop:]...)
	clear(u.past[len(kept):])
	u.past = append(kept, newest)
}

// misplaced refuses a frame by its number; nothing has been done. The lock is held.
func (u *uploads) misplaced(why string) *wireerr.Error {
	return wireerr.New(wireerr.InvalidArgument, "%s", why).With("frame", sequenceFrame).With("expected", strconv.FormatUint(u.next, 10))
}
