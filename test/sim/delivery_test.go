//go:build integration

package sim

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

const (
	// deliveryLimit is the calm time within which a message reaches a connected receiver. It includes
	// the handlers of a backlog.
	deliveryLimit = 10 * time.Second
	// commitLimit is the calm time after which an ack is stored: the gateway commits about once a second.
	commitLimit = 3 * time.Second
	// indexLimit is the calm time after which the backlog index has an entry.
	indexLimit = 5 * time.Second
	// maxCrashes is the default of retry.max_crashes.
	maxCrashes = 3
)

// mayBeLost reports whether the manual allows the loss of a message: the log lost it after its last
// receipt. A receipt that was in flight during the loss is such a receipt, too.
func (l *messages) mayBeLost(m *message) bool {
	if len(m.cuts) == 0 {
		return false
	}
	lost, receipt := m.cuts[len(m.cuts)-1].at, m.receipts[len(m.receipts)-1]
	return receipt.Before(lost.Add(time.Second)) || l.timeline.count(receipt, receipt, stalls, m.sender) > 0 && l.timeline.count(lost, lost, stalls, m.sender) > 0
}

// owed reports whether the gateway must still deliver a message. The caller holds mu.
func (l *messages) owed(m *message, dead map[*message]bool) bool {
	return len(m.receipts) > 0 && m.firstAck() == nil && !dead[m] && !l.mayBeLost(m)
}

func (l *messages) finished() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	dead := l.deadLetters()
	return !slices.ContainsFunc(l.all, func(m *message) bool { return !m.confirmed || l.owed(m, dead) })
}

func (l *messages) check() {
	l.mu.Lock()
	defer l.mu.Unlock()
	stored, dead := l.stored(0, l.plan.partitions-1), l.deadLetters()
	for _, m := range l.all {
		if !m.confirmed {
			l.violate("a send gets its receipt once the faults have ended", "%v", m)
		}
		l.checkRedelivery(m)
		if len(m.receipts) == 0 {
			continue
		}
		l.tally.add("receipts", len(m.receipts))
		switch {
		case l.owed(m, dead) && stored[m]:
			l.violate("a stored message with a receipt is delivered", "%v", m)
		case l.owed(m, dead):
			l.violate("a receipt means that the log has the message", "%v", m)
		case dead[m]:
			l.tally.add("dead letters", 1)
			if !m.poison && l.timeline.count(m.sent, time.Now(), m.to, everyone) < maxCrashes {
				l.violate("only a message that keeps failing is dead-lettered", "%v", m)
			}
		case len(m.deliveries) == 0:
			l.checkGap(m)
		}
		l.checkLatency(m)
	}
	for address, arrivals := range l.arrivals {
		l.checkOrder(address, arrivals)
	}
	for address, gaps := range l.gaps {
		l.tally.add("gap notices", len(gaps))
		if len(l.timeline.logLossesSince(time.Time{})) == 0 {
			l.violate("a gap notice means a loss", "%s at %s", address, clock(gaps[0]))
		}
	}
}

// checkGap checks the notice for a message that was lost with the end of the log.
func (l *messages) checkGap(m *message) {
	l.tally.add("messages lost with the log's end", 1)
	c, known := m.cuts[0], l.known[m.to]
	unindexed := l.timeline.deadline(c.from, indexLimit).After(c.at) || l.timeline.rolledBack(c.from, c.at)
	switch {
	case slices.ContainsFunc(l.gaps[m.to], c.at.Before):
		l.tally.add("messages lost with the log's end: reported as a gap", 1)
	case known.IsZero() || known.After(c.at):
		l.tally.add("messages lost with the log's end: the receiver had never connected", 1)
	case unindexed && !c.survived.Load():
		l.tally.add("messages lost with the log's end: unindexed, and all gateways failed", 1)
	default:
		l.violate("a lost message is reported as a gap", "%v", m)
	}
}

// checkLatency checks the time from the last receipt of a message to its first delivery.
func (l *messages) checkLatency(m *message) {
	// After a failed launch, the lazy agent may have a cooldown.
	if len(m.deliveries) == 0 || m.to == lazyAgent && !l.timeline.calm(m.sent.Add(-stormTime), m.deliveries[0].began) {
		return
	}
	if due := l.timeline.deadline(m.receipts[len(m.receipts)-1], deliveryLimit, m.to); m.deliveries[0].began.After(due) {
		l.violate("delivery continues in time after a fault", "due at %s: %v", clock(due), m)
	}
}

// checkRedelivery checks that only a fault brings back a message that was acknowledged, or gives
// one job to two workers at once.
func (l *messages) checkRedelivery(m *message) {
	for i := 1; i < len(m.deliveries); i++ {
		before, again := m.deliveries[i-1], m.deliveries[i]
		if before.end.IsZero() || !l.timeline.calm(before.began, before.end.Add(commitLimit), m.to) || l.timeline.lostData(before.began, again.began) {
			continue
		}
		switch {
		case before.acked:
			l.violate("an acknowledged message is not delivered again", "%v", m)
		case again.began.Before(before.end):
			l.violate("a job goes to one worker at a time", "%v", m)
		}
	}
}

// checkOrder checks the first deliveries to one address. A pool's workers run in parallel.
func (l *messages) checkOrder(address string, arrivals []*message) {
	last := map[string]*message{}
	for _, m := range arrivals {
		// A message that the log has lost comes back only by a later send.
		if address == jobPool || len(m.cuts) > 0 {
			continue
		}
		if later := last[m.sender]; later != nil && later.n > m.n && !l.mayOvertake(later, m) {
			l.violate("one sender's messages to one address arrive in order", "%v; after %v", m, later)
		}
		last[m.sender] = m
	}
}

// mayOvertake reports whether a later message was sent after the gateway had reported a failure of m.
// The report takes time to reach the sender.
func (l *messages) mayOvertake(later, m *message) bool {
	return !m.failed.IsZero() && (later.lastSent.After(m.failed.Add(-time.Second)) || l.timeline.count(later.lastSent, m.failed, stalls, m.sender) > 0)
}

func (m *message) String() string {
	var b strings.Builder
	fmt.Fprintf(&b, "%s to %s: sent %s", m.id, m.to, clock(m.sent))
	for _, t := range m.receipts {
		fmt.Fprint(&b, ", receipt ", clock(t))
	}
	for _, c := range m.cuts {
		fmt.Fprint(&b, ", cut ", clock(c.at))
	}
	for _, d := range m.deliveries[max(0, len(m.deliveries)-4):] {
		fmt.Fprintf(&b, ", at %s %s (acked %t)", d.by, clock(d.began), d.acked)
	}
	return b.String()
}
