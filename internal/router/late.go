package router

import (
	"math"

	"github.com/aether-gateway/gateway/internal/envelope"
)

// Who has left clean reads up to a certain time stamp and then leaps (see
// [cleanWindow]). That takes for granted that what was sent without a note is
// stored within the publish time-out. An entry that is sent again after an outage
// is not: it lies behind much newer ones, and a repeat of its sends is answered
// STORED. So every gateway notes such a message when its tail shows it.

// noteLate has a note put at a message that lies behind much newer ones and that
// nobody reads. The lock is held.
func (p *partition) noteLate(v *envelope.View, position int64) {
	// Both, so that one stamp from the future does not make all others late.
	due := v.TimestampMS + p.r.publishTimeout.Milliseconds()
	if p.newest <= due || p.r.nowMS() <= due {
		return
	}
	topic := string(v.Topic)
	if p.readHere(topic) || !isMailbox(topic) || p.r.heldElsewhere(topic) {
		return
	}
	a := p.absent.known[topic]
	if a == nil {
		a = p.addAbsence(topic)
		a.workspace = string(v.Workspace)
	}
	if !a.owed {
		a.owed, a.from = true, uint64(position)
	}
	p.askOwed(a)
}

// askOwed asks for a note that is owed, or leaves that to the next sweep. The lock
// is held.
func (p *partition) askOwed(a *absence) {
	switch {
	case p.absent.asked[a]:
	case len(p.absent.asked) < maxAsked:
		p.askNote(a, a.address, a.workspace)
	default:
		p.absent.owing = true
	}
}

// retryOwed asks again for owed notes that failed or found no room. The lock is
// held.
func (p *partition) retryOwed() {
	if !p.absent.owing {
		return
	}
	p.absent.owing = false
	for _, a := range p.absent.known {
		if a.owed {
			p.askOwed(a)
		}
	}
}

// beforeOwed returns the position before the first mail of an inbox whose note is
// not in the store yet; the highest there is if it has none.
func (p *partition) beforeOwed(in *inbox) int64 {
	p.mu.Lock()
	defer p.mu.Unlock()
	before := int64(math.MaxInt64)
	for a := range p.absencesOf(in.topic) {
		if a.owed {
			before = min(before, int64(a.from)-1)
		}
	}
	return before
}
