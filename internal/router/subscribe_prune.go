package router

import (
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// An open message holds the position back, for good if the program only makes requests. The finished messages behind it
// leave the backlog index instead, so that they take no quota and get no copy (delivery rule S10). The open message
// keeps its place, and the next session reads what the index still lists.
//
// The original of a reply may never be delivered, because the window is full or the open message is delivered alone.
// That reply is finished once the session has outlasted its copy by pruneInterval, or has ended without losing its client.

// pruneInterval is how long a position must stand still before the messages behind it are pruned.
const pruneInterval = 5 * time.Second

// pruning is the state of an inbox's pruning.
type pruning struct {
	scheduled atomic.Bool
	// changes and last are those of the [delivery.Finished] that was pruned last.
	changes atomic.Uint64
	last    atomic.Int64
	before  progressBeyond // at the last look; the subscription's saveQueue owns it
	// unlisted covers the pruned replies that the inbox has not been offered. This session still delivers them in their
	// turn, because its client reports those that came too late for their requests. Under the partition's lock.
	unlisted store.Range
	// withheld has the names of the workspaces whose messages a window has skipped, because they had removed its user.
	// A later session gets those if she is added again, so they are not pruned.
	withheld sync.Map
}

// progressBeyond is what an inbox had finished in a log at one moment. The log is zero if it was unknown.
type progressBeyond struct {
	delivery.Finished
	log store.LogRef
}

func (in *inbox) finished() progressBeyond {
	in.p.mu.Lock() // no rewind intervenes
	defer in.p.mu.Unlock()
	log, err := in.p.index.Log()
	if err != nil || in.lowered {
		return progressBeyond{Finished: delivery.Finished{Waiting: true}}
	}
	return progressBeyond{in.Finished(min(in.p.tailAt, log.Position)), log}
}

// needsPruning reports false for events, because each of them is also listed for the other kind of engine.
func (in *inbox) needsPruning(f *progressBeyond) bool {
	changed := f.Changes != in.pruning.changes.Load() || f.Last > in.pruning.last.Load()
	return (len(f.Answered) > 0 || f.Last > f.Watermark && changed) && !address.IsEvent(in.Address)
}

// schedulePruning watches the position until no finished message lies behind it. It does not block.
func (in *inbox) schedulePruning() {
	if in.pruning.scheduled.Swap(true) {
		return
	}
	in.sub.saveQueue.Add(pruneInterval, func() time.Duration {
		in.pruning.scheduled.Store(false)
		now, before := in.finished(), in.pruning.before
		in.pruning.before = now
		if now.Waiting || in.needsPruning(&now) {
			in.schedulePruning()
		}
		if now.log.Reader == before.log.Reader && now.Watermark == before.Watermark {
			now.Answered = before.Answered
			in.prune(in.p.r.ctx, &now)
		}
		return 0
	})
}

// prune removes finished messages from the index. After a failure they stay until the next call, or the next session.
func (in *inbox) prune(ctx context.Context, f *progressBeyond) {
	if !in.needsPruning(f) || in.sub.reads.Lease.Lost() {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, commitTimeout)
	defer cancel()
	ranges := []store.Range{{First: f.Watermark + 1, Last: f.Last}}
	if i, _ := slices.BinarySearch(f.Answered, f.Last+1); i < len(f.Answered) {
		unoffered := store.Range{First: f.Answered[i], Last: f.Answered[len(f.Answered)-1]}
		ranges = append(ranges, unoffered)
		in.p.locked(func() { in.pruning.cover(unoffered) })
	}
	retrying := in.retries.Pending()
	err := in.writeRetries(ctx) // a retry that is done must leave the store before its copy does
	finished := func(m backlog.Sized) bool {
		_, withheld := in.pruning.withheld.Load(m.Workspace)
		return f.Has(m.Position) && !retrying[uint64(m.Position)] && !withheld
	}
	for _, r := range ranges {
		if err == nil && r.First <= r.Last {
			err = in.p.index.Prune(ctx, in.commitOf(0, f.log), r, finished)
		}
	}
	if err == nil {
		in.pruning.changes.Store(f.Changes)
		in.pruning.last.Store(f.Last)
		in.ForgetAnswered(f.Answered)
	} else if !errors.Is(err, store.ErrMarkMoved) {
		in.p.r.log.Warn("removing finished messages from the backlog index failed, so they still count against the storage quota", "address", in.Address, "error", err)
	}
}

func (p *pruning) cover(r store.Range) {
	if p.unlisted.Last > 0 {
		r = store.Range{First: min(r.First, p.unlisted.First), Last: max(r.Last, p.unlisted.Last)}
	}
	p.unlisted = r
}

// noteWithheld returns [delivery.Inbox].Void for a test of obsolete messages, which may be nil.
func (in *inbox) noteWithheld(obsolete func(*envelope.View) bool) func(*envelope.View) bool {
	to, err := address.Parse(in.topic)
	if obsolete == nil || err != nil || to.UserID() == "" {
		return obsolete
	}
	return func(v *envelope.View) bool {
		void := obsolete(v)
		if void && !in.p.r.workspaces.Erased(v) && !in.p.r.workspaces.Deleted(v.Workspace, v.Era) {
			in.pruning.withheld.Store(string(v.Workspace), true)
		}
		return void
	}
}
