package streams

import "time"

// pacer spaces a writer's entries so that they grow with the load. A broker's cost is
// per entry, but a sender that awaits each receipt gains nothing from a delay.
type pacer struct {
	maxDelay  time.Duration
	busy      int       // the number of envelopes in an entry that causes maxDelay
	last      time.Time // when the last new entry was sent
	envelopes int       // in that entry
}

// due returns the time from which the next entry may be sent. Behind unconfirmed entries,
// the next one gathers envelopes for the whole pace, unless only a single envelope is
// unconfirmed: the reply to a message need not wait for that message to be stored. Otherwise
// the delay is proportional to the size of the last entry, and zero after a single envelope.
func (p *pacer) due(unconfirmed int) time.Time {
	if unconfirmed*p.envelopes > 1 || p.envelopes >= p.busy {
		return p.last.Add(p.maxDelay)
	}
	return p.last.Add(p.maxDelay * time.Duration(max(p.envelopes-1, 0)) / time.Duration(p.busy))
}

// complete reports whether the next entry has nothing to wait for. That is so if all senders of the last entry have their
// receipts, and as many envelopes have arrived again, because senders that await their receipts have then all sent.
// The entry after a single envelope is left to [pacer.due].
func (p *pacer) complete(unconfirmed, envelopes int) bool {
	return unconfirmed == 0 && p.envelopes > 1 && envelopes >= p.envelopes
}

// paused reports whether the last entry is two paces old. Senders that take turns faster are
// waiting for their receipts.
func (p *pacer) paused(now time.Time) bool { return now.Sub(p.last) >= 2*p.maxDelay }

func (p *pacer) sent(at time.Time, envelopes int) { p.last, p.envelopes = at, envelopes }
