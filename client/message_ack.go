package client

import (
	"slices"
	"sort"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/base/diagnostic"
)

const (
	// ackDelay is how long an ack may wait to be batched with others.
	ackDelay = 5 * time.Millisecond
	// ackBatch is the number of acks that triggers a flush, if the window is that large.
	ackBatch = 64
	// ackFrame bounds the individual acks in one frame.
	ackFrame = 1000
	// nackFrame is how many nacks a frame carries: with the longest reasons they
	// fill half of maxFrame.
	nackFrame = maxFrame / 2 / diagnostic.MaxReason
	// reconnectWait bounds the wait of Close for unsent acks, because its context may never end.
	reconnectWait = 30 * time.Second
	// redeliveryWait is how long a new session expects redeliveries. A message may have expired.
	redeliveryWait = 2 * time.Second
)

// ackLog tracks the deliveries of one session and their acks. Not safe for concurrent use.
//
// It acknowledges cumulatively up to the oldest open delivery, and individually beyond it. Gaps in
// the ids do not block it: only a received delivery can be open.
type ackLog struct {
	reportsTries bool // the session supports extensionTries
	tries        []*aetherv1.DeliveryAck

	entries  []ackEntry // rising ids, from head on
	head     int
	open     int    // unsettled entries that count against the window
	last     uint64 // the highest id received
	singles  []uint64
	nacks    []*aetherv1.Nack
	released []uint64
	closing  bool      // the next flush announces that the client ends the session on purpose
	retrying bool      // that announcement says that the client was retrying a message in place
	urgent   bool      // flush without waiting for others
	fresh    int       // settled since the last flush
	since    time.Time // of the first of them
}

type ackEntry struct {
	id      uint64
	settled bool
	voted   bool // it does not count against the window
}

// received records a delivery. voted marks a tracked broadcast, which does not count against the
// window. It reports false if the id does not increase.
func (a *ackLog) received(id uint64, voted bool) bool {
	if id <= a.last {
		return false
	}
	a.last = id
	if !voted {
		a.open++
	}
	if a.head > 0 && a.head*2 >= len(a.entries) {
		a.entries = slices.Delete(a.entries, 0, a.head)
		a.head = 0
	}
	a.entries = append(a.entries, ackEntry{id: id, voted: voted})
	return true
}

// settle ends a delivery. It reports whether to wake the writer: for the first since the last
// flush, for a nack, and when a batch is complete.
func (a *ackLog) settle(id uint64, s settlement, batch int, now time.Time) bool {
	live := a.entries[a.head:]
	i := sort.Search(len(live), func(i int) bool { return live[i].id >= id })
	if i == len(live) || live[i].id != id || live[i].settled {
		return false
	}
	live[i].settled = true
	if !live[i].voted {
		a.open--
	}
	for a.head < len(a.entries) && a.entries[a.head].settled {
		a.head++
	}
	if a.fresh == 0 {
		a.since = now
	}
	a.fresh++
	switch s.verdict {
	case acked:
		a.singles = append(a.singles, id)
		return a.fresh == 1 || a.fresh == batch
	case released:
		a.released = append(a.released, id)
	default:
		// The gateway keeps only the latest report, so the next message's must not come between these two.
		if a.reportsTries && s.deadLetter && s.tries > 1 {
			a.tried(id, s.tries, s.reason, s.nack(id))
		} else {
			a.nacks = append(a.nacks, s.nack(id))
		}
	}
	a.urgent = true
	return true
}

// tried records the failed tries of a delivery, in a frame that also has its nack, if any. The session supports that.
func (a *ackLog) tried(id uint64, tries int, reason string, nack ...*aetherv1.Nack) {
	report := &aetherv1.FailedTry{DeliveryId: id, Tries: uint32(tries), Reason: reason}
	a.tries = append(a.tries, &aetherv1.DeliveryAck{FailedTry: report, Nack: nack})
}

// due reports whether to flush now, and otherwise after how long; 0 means never.
func (a *ackLog) due(batch int, now time.Time) (bool, time.Duration) {
	switch {
	case a.closing, len(a.tries) > 0:
		return true, 0
	case a.fresh == 0:
		return false, 0
	case a.fresh >= batch, a.urgent:
		return true, 0
	}
	wait := ackDelay - now.Sub(a.since)
	return wait <= 0, max(wait, 0)
}

// flush returns the frames that report the settled deliveries. Nacks and released jobs go first and
// in frames of their own, so that a cumulative acknowledgement never covers a delivery that was not
// processed.
func (a *ackLog) flush() []*aetherv1.DeliveryAck {
	frames := a.tries
	for some := range slices.Chunk(a.nacks, nackFrame) {
		frames = append(frames, &aetherv1.DeliveryAck{Nack: some})
	}
	for some := range slices.Chunk(a.released, ackFrame) {
		frames = append(frames, &aetherv1.DeliveryAck{Released: some})
	}
	upTo := a.last
	if a.head < len(a.entries) {
		upTo = a.entries[a.head].id - 1
	}
	beyond := slices.DeleteFunc(slices.Clone(a.singles), func(id uint64) bool { return id <= upTo })
	slices.Sort(beyond)
	if len(beyond) < len(a.singles) {
		frames = append(frames, &aetherv1.DeliveryAck{UpTo: upTo})
	}
	for some := range slices.Chunk(beyond, ackFrame) {
		frames = append(frames, &aetherv1.DeliveryAck{Ids: some})
	}
	if a.closing {
		frames, a.closing = append(frames, &aetherv1.DeliveryAck{Closing: true, Retrying: a.retrying}), false
	}
	a.tries, a.nacks, a.released, a.singles, a.fresh, a.urgent = nil, nil, nil, a.singles[:0], 0, false
	return frames
}
