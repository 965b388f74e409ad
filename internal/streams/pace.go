package streams

import "time"

// pacer spaces a writer's entries so that they grow with the load. A broker's cost is
// per entry, but a sender that awaits each receipt gains nothing from a delay.
type pacer struct {
	most      time.Duration
	busy      int       // the size of an entry, in envelopes, that earns the longest wait
	last      time.Time // when the last new entry was sent
	envelopes int       // in that entry
}

// due returns the time from which the next entry may be sent. While an entry is
// unconfirmed, the next one gathers envelopes for the whole pace. Otherwise the delay is
// proportional to the size of the last entry, and zero after a single envelope.
func (p *pacer) due(unconfirmed bool) time.Time {
	if unconfirmed || p.envelopes >= p.busy {
		return p.last.Add(p.most)
	}
	return p.last.Add(p.most * time.Duration(max(p.envelopes-1, 0)) / time.Duration(p.busy))
}

func (p *pacer) sent(at time.Time, envelopes int) { p.last, p.envelopes = at, envelopes }
