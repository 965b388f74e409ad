package router

import (
	"context"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

const (
	commitInterval = time.Second
	// commitTimeout bounds one round of commits.
	commitTimeout = 5 * time.Second
)

// commit stores the positions that moved, in one statement.
func (r *Router) commit(ctx context.Context) error {
	if err := r.commitLate(ctx, ""); err != nil {
		r.stats.CommitFailures.Add(1)
	}
	subs := slices.DeleteFunc(r.subs.list(), func(s *Subscription) bool { return !s.box.Progressed() })
	r.lowerPositions(ctx, subs...)
	var list []store.Commit
	for _, s := range subs {
		due := s.commits()
		list = append(list, due...)
		if len(due) > 0 || s.deliveredMore() {
			s.saveWatermark()
		}
	}
	ctx, cancel := context.WithTimeout(ctx, commitTimeout)
	defer cancel()
	if len(list) == 0 {
		return nil
	}
	if err := r.store.Commit(ctx, list); err != nil {
		r.stats.CommitFailures.Add(1)
		for _, s := range subs {
			s.uncommitted()
		}
		return err
	}
	for _, s := range subs {
		s.committed()
	}
	r.stats.Commits.Add(uint64(len(list)))
	return nil
}

func (s *Subscription) committed() {
	for _, in := range s.inboxes {
		in.Committed()
	}
}

// uncommitted makes all positions due again after a failed commit.
func (s *Subscription) uncommitted() {
	for _, in := range s.inboxes {
		in.Uncommitted()
	}
}

// commits returns the positions that a finished delivery has moved. A lost lease commits nothing
// (delivery rule L2).
func (s *Subscription) commits() []store.Commit {
	if s.reads.Lease.Lost() {
		return nil
	}
	var list []store.Commit
	for _, in := range s.inboxes {
		if !in.Due() {
			continue
		}
		position, log := in.progress()
		if in.FinishedBeyond(position) {
			in.schedulePruning()
		}
		switch {
		case log.Generation == 0:
			in.Renew()
		case position == none:
		case in.retries.PassedBy(position):
			in.commitPastRetries()
		case in.Committing(position):
			list = append(list, in.commitOf(position, log))
		}
	}
	return list
}

func (in *inbox) watermark() int64 {
	in.p.mu.Lock()
	at := in.p.tailAt
	in.p.mu.Unlock()
	return in.Watermark(at)
}

// progress returns the watermark, and the log that it belongs to (delivery rule C11). While that log
// is unknown, it returns none and the zero reference.
func (in *inbox) progress() (position int64, log store.LogRef) {
	in.p.mu.Lock() // no rewind intervenes
	defer in.p.mu.Unlock()
	log, err := in.p.index.Log()
	if err != nil || in.lowered {
		return none, store.LogRef{}
	}
	return min(in.Watermark(in.p.tailAt), log.Position), log
}

func (in *inbox) commitOf(position int64, log store.LogRef) store.Commit {
	return store.Commit{Identity: in.Identity, Address: in.Address, Position: uint64(position), Epoch: in.sub.reads.Lease.Epoch, Log: log}
}
