package router

import (
	"cmp"
	"context"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// suspect is an inbox whose position is beyond the tail. Either another gateway's tail was further,
// or the log has changed (delivery rule C2). A barrier record decides which (M1). Until the tail
// reads it, the inbox has no feeder. A reset has usually lowered such a position by then, unless it
// is stored without a witness.
type suspect struct {
	in    *inbox
	seq   uint64 // of the barrier record; 0: not written yet
	since time.Time
}

// addSuspect makes an inbox wait for a barrier record. The lock is held, here and down to forgetSuspect.
func (p *partition) addSuspect(in *inbox) {
	in.suspected = true
	p.suspects = append(p.suspects, suspect{in: in})
	p.barrierForSuspects()
}

// barrierForSuspects writes a barrier record for the suspects.
func (p *partition) barrierForSuspects() {
	if !p.writeBarrier() {
		return
	}
	for i := range p.suspects {
		if s := &p.suspects[i]; s.seq == 0 || p.r.now().Sub(s.since) > barrierInterval {
			s.seq, s.since = cmp.Or(s.seq, p.seq), p.r.now()
		}
	}
}

// retrySuspects replaces a barrier record that was rejected or is overdue.
func (p *partition) retrySuspects(now time.Time) {
	for i := range p.suspects {
		if s := &p.suspects[i]; s.seq == 0 || now.Sub(s.since) > barrierInterval {
			p.barrierForSuspects()
			return
		}
	}
}

// resolveSuspects decides the suspects whose barrier record the tail has reached.
func (p *partition) resolveSuspects(seq uint64, position int64) {
	kept := p.suspects[:0]
	for _, s := range p.suspects {
		if s.seq == 0 || seq < s.seq {
			kept = append(kept, s)
			continue
		}
		s.in.suspected, s.in.recreated = false, s.in.At() > position
		if s.in.begun {
			p.startReading(s.in)
		}
	}
	clear(p.suspects[len(kept):])
	p.suspects = kept
}

// startReading starts the catch-up of an inbox, unless it is still a suspect.
func (p *partition) startReading(in *inbox) {
	in.begun = true
	if in.suspected {
		return
	}
	if in.recreated {
		// The index has ignored this position, so it lists the backlog in this log.
		in.recreated = false
		in.rewind(none)
		in.lowered = true
		in.Renew() // each round of commits now visits it, until it is lowered
	}
	in.Starve(in.At())
}

func (p *partition) forgetSuspect(in *inbox) {
	for i, s := range p.suspects {
		if s.in == in {
			p.suspects = append(p.suspects[:i], p.suspects[i+1:]...)
			return
		}
	}
}

// lowering reports whether the committed position must be lowered to the beginning of the log.
func (in *inbox) lowering() bool {
	in.p.mu.Lock()
	defer in.p.mu.Unlock()
	return in.lowered
}

// lowerPositions lowers the committed positions that belong to another log. Their inboxes commit
// nothing until it succeeds.
func (r *Router) lowerPositions(ctx context.Context, subs ...*Subscription) {
	var list []store.Commit
	var lowered []*inbox
	for _, s := range subs {
		if s.reads.Lease.Lost() {
			continue
		}
		for _, in := range s.inboxes {
			if in.lowering() {
				list = append(list, store.Commit{Identity: in.Identity, Address: in.Address, Epoch: s.reads.Lease.Epoch})
				lowered = append(lowered, in)
			}
		}
	}
	if len(list) == 0 {
		return
	}
	ctx, cancel := context.WithTimeout(ctx, commitTimeout)
	defer cancel()
	if err := r.store.RewindPositions(ctx, list); err != nil {
		r.stats.CommitFailures.Add(1)
		r.log.Warn("rewinding positions after a log change failed; retrying", "positions", len(list), "error", err)
		return
	}
	for _, in := range lowered {
		in.p.locked(func() { in.lowered = false })
		in.SetSaved(0)
	}
}
