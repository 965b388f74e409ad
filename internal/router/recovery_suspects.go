package router

import (
	"cmp"
	"time"
)

// suspect is an inbox whose position lies beyond what the tail has shown. Either
// another gateway's tail was further, or the log has lost its end, or is another
// one (delivery rule C2). The tail knows when it has shown something that was
// written after the session began: everything that was stored before has been
// shown then (M1). Until then the inbox is fed by nobody.
type suspect struct {
	in    *inbox
	seq   uint64 // of what is waited for; 0: it is not written yet
	since time.Time
}

// suspectEnd waits for the end of the log. The lock is held, here and below.
func (p *partition) suspectEnd(in *inbox) {
	in.suspected = true
	p.suspects = append(p.suspects, suspect{in: in})
	p.markSuspects()
}

// markSuspects writes a marker for those that wait for one. The router's clock
// writes another if it gets lost.
func (p *partition) markSuspects() {
	if !p.mark() {
		return
	}
	for i := range p.suspects {
		if s := &p.suspects[i]; s.seq == 0 || p.r.now().Sub(s.since) > markInterval {
			s.seq, s.since = cmp.Or(s.seq, p.seq), p.r.now()
		}
	}
}

// retrySuspects is called by the router's clock.
func (p *partition) retrySuspects(now time.Time) {
	for i := range p.suspects {
		if s := &p.suspects[i]; s.seq == 0 || now.Sub(s.since) > markInterval {
			p.markSuspects()
			return
		}
	}
}

// judge decides about those who waited for what the tail shows now.
func (p *partition) judge(seq uint64, position int64) {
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

// startReading lets an inbox be fed, once it is known where it begins.
func (p *partition) startReading(in *inbox) {
	in.begun = true
	if in.suspected {
		return
	}
	if in.recreated {
		// The index has ignored this position, so it lists the backlog in this log.
		in.recreated = false
		in.Jump(none)
		in.lower(none)
		in.sub.gap(Gap{Topic: in.Address, Reason: GapRecreated, HasFirst: true})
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
