package router

import (
	"context"
	"math"
	"time"

	"github.com/aether-gateway/gateway/internal/router/dedup"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/streams"
)

const (
	// pickLookahead is how many planned entries decide whether a backlog is sparse.
	pickLookahead = 16
	// pickCrowd is how many followers, each at another entry, can make a dense crowd.
	pickCrowd = 32
	// pickLinger is how long the picker keeps its connection for a further follower.
	pickLinger = 5 * time.Second
)

// readLog feeds a follower from the log, at a position that its plan needs. Sparse backlogs share the
// picker, and the others share the reader's passes (delivery rule C8).
func (p *partition) readLog(f follower) {
	if first := p.history.First(); f.at()+1 < first && p.tailJoined() {
		p.r.spawn(func(ctx context.Context) { p.feedCopies(ctx, f, first) })
		return
	}
	if p.crowded.Load() && p.reader.size() < pickCrowd/2 {
		p.crowded.Store(false)
	}
	if p.crowded.Load() || !p.isSparse(f) {
		p.reader.add(f)
		return
	}
	start := p.picks.add(f, streams.Position(f.at()+1).Offset())
	if start {
		p.r.spawn(p.runPicker)
	}
}

// isSparse reports whether picking a follower's next planned entries is cheaper than reading through them.
func (p *partition) isSparse(f follower) bool {
	plan, first := f.indexed().plan.Load(), f.at()
	last, ahead := first, int64(0)
	for ; ahead < pickLookahead; ahead++ {
		next, read := plan.Skip(history.EndOf(streams.Position(last + 1).Offset()))
		if !read {
			break
		}
		last = next
	}
	return ahead == 0 || p.history.WorthPicking((last-first)/ahead)
}

// runPicker is the goroutine that reads the entries for which followers wait in [partition.picks].
func (p *partition) runPicker(ctx context.Context) {
	for ctx.Err() == nil {
		offset, ok := p.picks.lowestOrStop()
		if !ok {
			return
		}
		err := p.pickFrom(ctx, offset)
		if err != nil { // the reader reports the entries that retention has removed, and retries a failing log
			p.leaveToReader(p.picks.take(0, math.MaxUint64))
		}
	}
}

func (p *partition) leaveToReader(picks []pick) {
	for _, w := range picks {
		if !w.indexed().ended.Load() {
			p.reader.add(w.follower)
		}
	}
}

// pickFrom serves the followers on one connection, until none has come for [pickLinger].
func (p *partition) pickFrom(ctx context.Context, offset uint64) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	hung := time.AfterFunc(readerIdle, cancel)
	defer hung.Stop()
	rewound := p.watch(math.MaxInt64)
	p.r.stats.CatchUps.Add(1)
	var seen dedup.Scanner
	return p.r.opts.Driver.Pick(ctx, p.id, offset, func(e streams.Entry) (next uint64, more bool) {
		hung.Stop()
		defer hung.Reset(readerIdle)
		picks := p.picks.take(e.Offset, e.Offset+1)
		// The entry may belong to another log than their positions (delivery rule C11). A later rewind ends them.
		if !p.tailJoined() || rewound() {
			p.leaveToReader(append(picks, p.picks.take(0, math.MaxUint64)...))
			return 0, false
		}
		for _, w := range picks {
			p.offerPicked(w.follower, e, &seen)
		}
		if p.crowdFollows(e.Offset) {
			p.leaveToReader(p.picks.take(0, math.MaxUint64))
			p.crowded.Store(true)
		}
		return p.awaitPick(ctx, e.Offset+1)
	})
}

func (p *partition) tailJoined() bool {
	select {
	case <-p.tail.Joined():
		return true
	default:
		return false
	}
}

// crowdFollows reports whether the followers together need so many of the entries after an offset that
// reading through them is cheaper.
func (p *partition) crowdFollows(offset uint64) bool {
	last, many := p.picks.nthAfter(offset, pickCrowd)
	return many && !p.history.WorthPicking(int64(streams.At(last-offset, 0))/pickCrowd)
}

// awaitPick returns the offset to read next. It reports false if no follower has come in time.
func (p *partition) awaitPick(ctx context.Context, from uint64) (offset uint64, ok bool) {
	for {
		offset, empty := p.picks.next(from, time.Now())
		if empty == nil {
			return offset, true
		}
		select {
		case <-empty:
		case <-time.After(pickLinger):
			return 0, false
		case <-ctx.Done():
			return 0, false
		}
	}
}

// offerPicked offers a follower its entry, and passes the follower to its next feeder.
func (p *partition) offerPicked(f follower, e streams.Entry, seen *dedup.Scanner) {
	canBeFed := f.setFeeder(delivery.FedByReader)
	if !canBeFed {
		return
	}
	if _, valid := f.indexed().plan.Load().Skip(f.at()); valid {
		upTo, tookAll := p.offerEntry(f, e, seen)
		if !tookAll {
			f.fallBehind(upTo)
			return
		}
	}
	p.mu.Lock()
	at, planned := p.skipAhead(f)
	covered := p.cache.Covers(at)
	p.mu.Unlock()
	if planned && !covered {
		p.readLog(f)
		return
	}
	p.r.spawn(func(context.Context) { p.catchUp(f) })
}
