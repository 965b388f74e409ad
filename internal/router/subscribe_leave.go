package router

import (
	"context"
	"errors"
	"time"

	"github.com/aether-gateway/gateway/internal/pool"
	"github.com/aether-gateway/gateway/internal/retry"
	"github.com/aether-gateway/gateway/internal/store"
)

// leaveTimeout is how long a session that ends waits for the tail to show
// what it was given live (delivery rule S7); hurriedTimeout if another waits
// for its place.
const (
	leaveTimeout   = time.Second
	hurriedTimeout = 200 * time.Millisecond
)

// Leaving is how a session leaves.
type Leaving struct {
	// End says whether the client closed its stream, was lost, or may reconnect.
	End retry.End
	// Settle is called when the mailbox takes nothing more and before positions
	// are read; it may be nil.
	Settle func()
	// Hurry says that another waits for its place.
	Hurry bool
	// Left, if set, is told what the session was done with, before that is
	// committed. It is not told of one that has lost its lease: that is nobody's
	// business any more.
	Left func(watermark []byte)
}

// Leave ends the subscription: nothing more is delivered, what is done is
// committed, unless the lease is lost. The lease may be freed afterwards.
func (s *Subscription) Leave(ctx context.Context, how Leaving) {
	s.r.subs.remove(s)
	s.leaveShared()
	for _, in := range s.inboxes {
		in.Stop()
	}
	s.SetPrefetch(pool.Prefetch{})
	if !s.reads.Lease.Lost() {
		s.awaitTail(ctx, how.Hurry)
	}
	s.box.Close()
	s.again.Close()
	s.saves.Close()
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
	for _, in := range s.inboxes {
		if err := in.leaveRetries(ctx, how); err != nil {
			s.r.log.Warn("storing the retries of an ended session failed; its messages will be redelivered", "address", in.Address, "error", err)
		}
	}
	again := make([]handed, len(s.inboxes))
	for i, in := range s.inboxes {
		// Until the commit all may come again. What does so after it is asked for
		// before it: the watermark may rise in between.
		s.r.repeats.set(in.Address, in.handed(none))
		again[i] = in.handed(in.watermark())
	}
	s.r.lowerPositions(ctx, s)
	finals, apart, err := s.finals(ctx)
	if how.Left != nil && !s.reads.Lease.Lost() {
		how.Left(s.done().encode())
	}
	s.detach()
	if len(finals)+apart == 0 {
		return
	}
	if len(finals) > 0 {
		err = errors.Join(err, s.r.store.Commit(ctx, finals))
	}
	if err != nil {
		s.r.stats.CommitFailures.Add(1)
		s.r.log.Warn("committing the positions of an ended session failed; its last messages will be redelivered", "error", err)
		return
	}
	if s.reads.Lease.Lost() {
		return // nothing was committed, or not for certain
	}
	for i, in := range s.inboxes {
		s.r.repeats.set(in.Address, again[i])
	}
	s.r.stats.Commits.Add(uint64(len(finals) + apart))
}

// awaitTail waits until the log has shown every live delivery, so that those
// that are done have a position that can be committed, and until the dead-letter
// log has what was refused for the last time. Who fell back while they
// were on their way reads on to find them; it takes nothing else any more.
func (s *Subscription) awaitTail(ctx context.Context, hurry bool) {
	limit := leaveTimeout
	if hurry {
		limit = hurriedTimeout
	}
	deadline := time.NewTimer(limit)
	defer deadline.Stop()
	again := time.NewTicker(leaveTimeout / 50) // a reader may let go of it
	defer again.Stop()
	for _, in := range s.inboxes {
		for {
			if in.Behind() {
				in.p.feed(in)
			}
			shown := in.p.nextEntry()
			if !in.p.expecting(in) && s.dying.Load() == 0 {
				break
			}
			if s.reads.Lease.Lost() {
				return
			}
			select {
			case <-shown:
			case <-again.C:
			case <-deadline.C:
				return
			case <-ctx.Done():
				return
			}
		}
	}
}

func (p *partition) expecting(in *inbox) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return in.Expecting(p.seen)
}

// handed says up to where messages come again, if what is done up to the
// watermark does not.
func (in *inbox) handed(watermark int64) handed {
	in.p.mu.Lock()
	seen := in.p.seen
	in.p.mu.Unlock()
	return handed{in.Handed(watermark), in.HandedLive(seen)}
}

// finals returns what a session that ends commits. That includes unchanged positions, because
// the store may have lost them. A lost lease commits nothing (delivery rule L2).
//
// A successor finds a position that passes retries only in the store, so finals commits those
// itself. apart is their number.
func (s *Subscription) finals(ctx context.Context) (list []store.Commit, apart int, err error) {
	if s.reads.Lease.Lost() {
		return nil, 0, nil
	}
	for _, in := range s.inboxes {
		generation, ok := in.generation()
		position := in.watermark()
		if !ok || position == none {
			continue
		}
		s.r.log.Debug("a session stops reading", "address", in.Address, "partition", in.p.id, "done", position, "at", in.At(), "fed", in.Fed(), "epoch", s.reads.Lease.Epoch)
		if c := in.commitOf(position, generation); in.retries.PassedBy(position) {
			apart, err = apart+1, errors.Join(err, in.retries.Commit(ctx, s.r.store, c))
		} else {
			list = append(list, c)
		}
	}
	return list, apart, err
}
