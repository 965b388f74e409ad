package router

import (
	"context"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/streams"
)

// maxLandmarks is the number of landmarks in a full stream.
const maxLandmarks = 128

// landmark identifies an entry that the tail has read.
type landmark struct {
	offset   uint64
	checksum int64
}

// landmarks are evenly spaced entries of a stream. They show how much of it has survived a loss that reaches back
// beyond the cache. The partition's lock guards them.
type landmarks struct {
	list      []landmark // oldest first
	sinceLast int64      // bytes
}

// note is called with each entry. A stream without a size limit has no copies, and needs no landmarks.
func (l *landmarks) note(e streams.Entry, streamBytes int64) {
	l.sinceLast += int64(len(e.Data))
	if streamBytes <= 0 || l.sinceLast < streamBytes/maxLandmarks {
		return
	}
	if len(l.list) == maxLandmarks {
		l.list = slices.Delete(l.list, 0, 1)
	}
	l.list, l.sinceLast = append(l.list, landmark{e.Offset, e.Checksum()}), 0
}

// rewind forgets the landmarks after a position.
func (l *landmarks) rewind(at int64) {
	l.list = slices.DeleteFunc(l.list, func(m landmark) bool { return history.EndOf(m.offset) > at })
}

// survivingPrefix returns a position up to which the log is unchanged, or none. The log differs at the offset changed
// or before it, and the tail stood at the position was.
//
// A reset deletes the copies after that position. So it is never below the part that retention has removed, whose
// unread messages exist only as copies.
func (p *partition) survivingPrefix(ctx context.Context, changed uint64, was int64) (int64, error) {
	if p.keeper == nil {
		return none, nil
	}
	bounded, cancel := context.WithTimeout(ctx, readerIdle)
	defer cancel()
	first, err := p.r.opts.Driver.First(bounded, p.id)
	if err != nil {
		return none, err
	}
	at := none
	if first.Offset > 0 {
		at = min(history.EndOf(first.Offset-1), was)
	}
	var candidates []landmark
	p.locked(func() { candidates = slices.Clone(p.landmarks.list) })
	candidates = slices.DeleteFunc(candidates, func(m landmark) bool { return m.offset < first.Offset || m.offset >= changed })
	// The last match proves nothing, because an entry that was sent again may have got its old offset.
	if same := p.matchLandmarks(ctx, candidates); same > 1 {
		at = history.EndOf(candidates[same-2].offset)
	}
	return at, nil
}

// matchLandmarks returns how many of the first landmarks in a list the log still has.
func (p *partition) matchLandmarks(ctx context.Context, list []landmark) (same int) {
	if len(list) == 0 {
		return 0
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	idle := time.AfterFunc(compareIdle, cancel)
	defer idle.Stop()
	// An error usually means that the log ends here. Otherwise the count is too low, which causes redeliveries.
	_ = p.r.opts.Driver.Pick(ctx, p.id, list[0].offset, func(e streams.Entry) (next uint64, more bool) {
		if e.Checksum() != list[same].checksum {
			return 0, false
		}
		same++
		if same == len(list) {
			return 0, false
		}
		idle.Reset(compareIdle)
		return list[same].offset, true
	})
	return same
}
