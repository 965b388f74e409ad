package router

import (
	"context"
	"errors"
	"time"

	"github.com/aether-gateway/gateway/internal/router/pool"
	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/store"
)

// leaveTimeout is how long an ending session waits for the tail to read its live deliveries
// (delivery rule S7). hurriedTimeout applies if a successor waits.
const (
	leaveTimeout   = time.Second
	hurriedTimeout = 200 * time.Millisecond
)

// Leaving describes the end of a session.
type Leaving struct {
	// End says whether the client closed its stream, was lost, or may reconnect.
	End retry.End
	// Disappeared reports that the client's connection was lost. End does not show that for every client: a user's
	// closed window, for example, counts as no crash.
	Disappeared bool
	// Settle, if set, is called after the mailbox is closed and before the positions are read.
	Settle func()
	// Hurry reports that a successor waits.
	Hurry bool
	// Left, if set, receives the session's watermark before the commit. It is not called if the
	// lease is lost.
	Left func(watermark []byte)
}

// Stop leaves the further messages of the exclusive addresses to the next session. Any goroutine may call it.
func (s *Subscription) Stop() {
	for _, in := range s.inboxes {
		in.Stop()
	}
}

// Leave stops the deliveries and commits the positions, unless the lease is lost. The caller may
// release the lease afterwards.
func (s *Subscription) Leave(ctx context.Context, how Leaving) {
	s.r.subs.remove(s)
	s.leaveShared()
	s.Stop()
	s.SetPrefetch(pool.Prefetch{})
	if !s.reads.Lease.Lost() {
		s.awaitTail(ctx, how.Hurry)
		for _, in := range s.inboxes {
			in.applyEarlyNacks()
		}
		s.awaitIndex(ctx)
	}
	beforeClose := make([]progressBeyond, len(s.inboxes))
	// A client that closes has read the copies of its replies. If the gateway ends the session, the client reconnects,
	// and a search of the log finds any reply that it lacks.
	if !how.Disappeared {
		for i, in := range s.inboxes {
			beforeClose[i] = in.finished()
		}
	}
	s.box.Close()
	s.retryQueue.Close()
	s.saveQueue.Close()
	if how.Settle != nil {
		how.Settle()
	}
	if s.worker != nil {
		if recorded := s.worker.Leave(how.End); !how.Hurry {
			defer func() {
				select {
				case <-recorded:
				case <-ctx.Done():
				}
			}()
		}
	}
	var unsaved error
	for _, in := range s.inboxes {
		if err := in.leaveRetries(ctx, how); err != nil {
			unsaved = err
			s.r.log.Warn("storing the retries of an ended session failed; its messages may be redelivered", "address", in.Address, "error", err)
		}
	}
	again := make([]deliveredUpTo, len(s.inboxes))
	for i, in := range s.inboxes {
		// Until the commit succeeds, every delivery may be repeated. Read the range that remains
		// after it now, because the watermark may rise meanwhile.
		s.r.redeliveries.set(in.Address, in.deliveredUpTo(none))
		again[i] = in.deliveredUpTo(in.watermark())
	}
	s.r.lowerPositions(ctx, s)
	finals, apart, err := s.finalCommits(ctx)
	watermark := s.watermark().encode()
	if how.Left != nil && !s.reads.Lease.Lost() {
		how.Left(watermark)
	}
	for i, in := range s.inboxes {
		if f := in.finished(); !how.Hurry && unsaved == nil {
			if f.log.Reader == beforeClose[i].log.Reader {
				f.Answered = beforeClose[i].Answered
			}
			defer in.prune(ctx, &f) // after the commit, which matters more
		}
	}
	s.detach()
	if len(finals.batch)+apart == 0 {
		return
	}
	if len(finals.batch) > 0 {
		err = errors.Join(err, s.r.store.Commit(ctx, finals.batch))
	}
	if err = errors.Join(err, unsaved); err != nil {
		s.r.stats.CommitFailures.Add(1)
		s.r.log.Warn("committing the positions of an ended session failed; retrying, but its last messages may be redelivered", "error", err)
		s.keepInLease(watermark) // a session that resumes this one then repeats nothing
		s.r.late.keep(finals)
		return
	}
	if s.reads.Lease.Lost() {
		return // the commit may have been fenced
	}
	for i, in := range s.inboxes {
		s.r.redeliveries.set(in.Address, again[i])
	}
	s.r.stats.Commits.Add(uint64(len(finals.batch) + apart))
}

// awaitTail waits until every live delivery has a position that can be committed, and until the
// pending dead letters are stored. An inbox that has fallen behind catches up to learn those
// positions, but takes no new messages.
func (s *Subscription) awaitTail(ctx context.Context, hurry bool) {
	limit := leaveTimeout
	if hurry {
		limit = hurriedTimeout
	}
	deadline := time.NewTimer(limit)
	defer deadline.Stop()
	again := time.NewTicker(leaveTimeout / 50) // the catch-up reader may drop the inbox
	defer again.Stop()
	for _, in := range s.inboxes {
		for {
			if in.Behind() {
				in.p.startCatchUp(in.feed.Load())
			}
			entryRead := in.p.nextEntry()
			if !in.p.expecting(in) && s.deadLettering.Load() == 0 {
				break
			}
			if s.reads.Lease.Lost() {
				return
			}
			select {
			case <-entryRead:
			case <-again.C:
			case <-deadline.C:
				return
			case <-ctx.Done():
				return
			}
		}
	}
}

// awaitIndex waits for the generation under which the positions are committed. It is unknown only
// for a moment after the log has changed. Without it the session commits nothing, and its successor
// gets the messages again.
func (s *Subscription) awaitIndex(ctx context.Context) {
	for _, in := range s.inboxes {
		if _, err := in.p.index.Verify(ctx); err != nil {
			s.r.log.Warn("the backlog index is not verified; the last messages of an ended session will be redelivered", "address", in.Address, "error", err)
		}
	}
}

func (p *partition) expecting(in *inbox) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return in.Expecting(p.tailSeq)
}

// deliveredUpTo returns how far messages will be redelivered if the watermark is committed.
func (in *inbox) deliveredUpTo(watermark int64) deliveredUpTo {
	in.p.mu.Lock()
	seen := in.p.tailSeq
	in.p.mu.Unlock()
	return deliveredUpTo{in.Handed(watermark), in.HandedLive(seen)}
}

// finalCommits returns what an ending session commits. That includes unchanged positions, because
// the store may have lost them. A lost lease commits nothing (delivery rule L2).
//
// A successor finds a position that passes retries only in the store, so finalCommits commits those
// itself. apart is their number.
func (s *Subscription) finalCommits(ctx context.Context) (finals *finalPositions, apart int, err error) {
	finals = &finalPositions{identity: s.reads.Identity, rows: map[store.Commit]finalRetries{}}
	if s.reads.Lease.Lost() {
		return finals, 0, nil
	}
	for _, in := range s.inboxes {
		position, log := in.progress()
		if position == none {
			continue
		}
		s.r.log.Debug("a session stops reading", "address", in.Address, "partition", in.p.id, "done", position, "at", in.At(), "fed", in.Fed(), "epoch", s.reads.Lease.Epoch)
		c := in.commitOf(position, log)
		if put, remove := in.retries.RowsFor(c.Position), in.retries.Removed(); len(put)+len(remove) > 0 {
			finals.rows[c] = finalRetries{put, remove}
		}
		if in.retries.PassedBy(position) {
			apart, err = apart+1, errors.Join(err, in.retries.Commit(ctx, s.r.store, c))
		} else {
			finals.batch = append(finals.batch, c)
		}
	}
	return finals, apart, err
}
