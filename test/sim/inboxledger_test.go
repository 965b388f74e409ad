//go:build integration

package sim

import (
	"bytes"
	"fmt"
	"math"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/streams"
)

// spreadLimit is the calm time within which every gateway knows of a message or an erasure.
const spreadLimit = 2 * time.Second

// anyPosition is above every position.
const anyPosition = math.MaxUint64

// letter is a message of the workload of inboxes.
type letter struct {
	id, payload string
	claims      []*claim
	sent        time.Time
	// confirmed is the time of its receipt, or zero.
	confirmed time.Time
	// position and bytes are those of its envelope, as the ledger has found it in the log.
	position uint64
	bytes    int64
	// cut reports that the log has lost it with its end.
	cut bool
	// senderErased reports that its consumer will skip it.
	senderErased bool
	// reply reports that it answers a request. It bypasses the order, and is owed only after a replay.
	reply bool
}

// claim is one consumer's state of a letter.
type claim struct {
	*letter
	inbox *inbox
	// done reports that the letter was acknowledged or may have been withdrawn.
	done      bool
	delivered time.Time // the last time
	// withdrawal is the purge or erasure that forbids a delivery, and revival the replay that has undone done.
	withdrawal, revival operation
	// replayed reports that the letter may lie in a replayed range. An address has one range, which covers all its
	// replays, so it can include earlier replies.
	replayed bool
}

// inbox is an address, a pool, a route or a trigger.
type inbox struct {
	name                string
	unordered, forwards bool
	// unread marks an address for which no receiver waits. withheld marks that of a removed member, whose letters
	// stay, but do not count.
	unread, withheld bool
	claims           []*claim
}

// operation is an operator's request.
type operation struct {
	began, ended time.Time
	succeeded    bool
}

// inboxLedger knows which messages are unfinished from the clients' actions, and their sizes from the log. It reads
// neither the backlog index nor the copies. It is safe for concurrent use.
type inboxLedger struct {
	*run
	mu      sync.Mutex
	letters map[string]*letter // by payload
	inboxes []*inbox
}

func (l *inboxLedger) newInbox(name string) *inbox {
	in := &inbox{name: name}
	l.inboxes = append(l.inboxes, in)
	return in
}

// write returns a new letter for the inboxes that are not nil.
func (l *inboxLedger) write(padding int, to ...*inbox) *letter {
	l.mu.Lock()
	defer l.mu.Unlock()
	m := &letter{id: fmt.Sprint(to[0].name, "-", len(to[0].claims)), sent: time.Now()}
	m.payload = "<" + m.id + ">" + strings.Repeat("x", padding)
	l.letters[m.payload] = m
	for _, in := range to {
		if in != nil {
			c := &claim{letter: m, inbox: in}
			m.claims, in.claims = append(m.claims, c), append(in.claims, c)
		}
	}
	return m
}

func (l *inboxLedger) writeReply(to *inbox) *letter {
	m := l.write(100, to)
	l.mu.Lock()
	defer l.mu.Unlock()
	m.reply, m.claims[0].done = true, true
	return m
}

// find returns the first envelope of the letter in some entries. Its size is 0 if there is none.
func (m *letter) find(entries []streams.Entry) (position uint64, size int64) {
	payload := []byte(m.payload)
	for _, e := range entries {
		for it := streams.Open(e.Data); it.Next(); {
			if raw := it.Bytes(); len(raw) < floodBytes && bytes.Contains(raw, payload) {
				return uint64(streams.At(e.Offset, it.Index())), int64(len(raw))
			}
		}
	}
	return 0, 0
}

// answer records the final answer to a send.
func (l *inboxLedger) answer(m *letter, err error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	m.position, m.bytes = m.find(l.w.Log.Entries(0))
	l.trace.note("%s has %d bytes at %d: %v", m.id, m.bytes, m.position, err)
	switch {
	case err == nil:
		m.confirmed = time.Now()
		l.tally.add("receipts", 1)
	case client.CodeOf(err) == client.CodeQuotaExceeded:
		l.violate("a neighbour's traffic takes no room from a workspace", "%s: %v", m.id, err)
	}
}

func (l *inboxLedger) logLost(c *cut) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, m := range l.letters {
		if _, size := m.find(c.entries); size > 0 {
			m.cut = true
		}
	}
}

// positionBefore returns the position that lies some bytes before the end of the log.
func (l *inboxLedger) positionBefore(distance int) (position uint64) {
	for _, e := range slices.Backward(l.w.Log.Entries(0)) {
		position, distance = uint64(streams.At(e.Offset, 0)), distance-len(e.Data)
		if distance < 0 {
			break
		}
	}
	return position
}

// allRemoved reports whether the log's first position has passed every letter.
func (l *inboxLedger) allRemoved() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	first := uint64(streams.At(l.w.Log.Entries(0)[0].Offset, 0))
	for _, m := range l.letters {
		if m.position >= first {
			return false
		}
	}
	return true
}

// holds reports whether an operation has succeeded, and no restore has undone it.
func (l *inboxLedger) holds(o operation) bool {
	return o.succeeded && !l.timeline.rolledBack(o.began, o.ended)
}

// owes reports whether the gateways must still deliver a letter. The caller holds mu.
func (l *inboxLedger) owes(c *claim) bool {
	if c.inbox.unread || c.done || c.cut || c.confirmed.IsZero() || c.revival.succeeded && !l.holds(c.revival) {
		return false
	}
	_, deadBytes := c.find(l.w.Log.Entries(1))
	return deadBytes == 0 || c.inbox.forwards
}

func (l *inboxLedger) deliver(in *inbox, payload string, ack bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	i := slices.IndexFunc(in.claims, func(c *claim) bool { return c.payload == payload })
	if i < 0 {
		l.violate("a receiver gets only its own messages, unchanged", "%s got %q", in.name, payload)
		return
	}
	c := in.claims[i]
	l.trace.note("%s gets %s, ack %t", in.name, c.id, ack)
	if l.holds(c.withdrawal) && !c.cut && (!c.senderErased || l.hasSpread(c.withdrawal.ended, time.Now())) {
		l.violate("a purged or erased message is not delivered", "%s got %s", in.name, c.id)
	}
	skipped := slices.IndexFunc(in.claims[:i], func(c *claim) bool { return c.delivered.IsZero() && !c.revival.succeeded && l.owes(c) })
	if skipped >= 0 && !in.unordered && !c.reply {
		l.violate("one sender's messages to one address arrive in order", "%s got %s before %s", in.name, c.id, in.claims[skipped].id)
	}
	c.delivered, c.done = time.Now(), c.done || ack
}

// hasSpread reports whether every gateway knows of a change by some time.
func (l *inboxLedger) hasSpread(changed, by time.Time) bool {
	return !l.timeline.deadline(changed, spreadLimit).After(by)
}

func (l *inboxLedger) noteGap(in *inbox, gap client.Gap) {
	l.tally.add("gap notices", 1)
	l.trace.note("%s gets a gap: %+v", in.name, gap)
	if !l.timeline.lostData(time.Time{}, time.Now()) {
		l.violate("a gap notice means a loss", "%s at %s: %+v", in.name, clock(time.Now()), gap)
	}
}

// purge records a purge, or the erasure of the consumer.
func (l *inboxLedger) purge(in *inbox, o operation) { l.skip(in, anyPosition, o) }

func (l *inboxLedger) skip(in *inbox, upTo uint64, o operation) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, c := range in.claims {
		if c.position > upTo {
			continue
		}
		c.done = true
		if !l.holds(c.withdrawal) && !c.confirmed.IsZero() && l.hasSpread(c.confirmed, o.began) {
			c.withdrawal = o
		}
	}
}

func (l *inboxLedger) withhold(in *inbox, withheld bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	in.withheld = withheld
}

func (l *inboxLedger) eraseSender(m *letter, o operation) {
	l.mu.Lock()
	defer l.mu.Unlock()
	m.senderErased = true
	for _, c := range m.claims {
		c.done, c.withdrawal = true, o
	}
}

func (l *inboxLedger) replay(in *inbox, from uint64, o operation) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, c := range in.claims {
		c.replayed = c.replayed || c.reply || c.position >= from
		if c.position < from {
			continue
		}
		c.withdrawal = operation{}
		if o.succeeded && !l.owes(c) {
			c.done, c.revival = false, o
		}
	}
}

// lettersWith returns the letters that have a matching claim.
func (l *inboxLedger) lettersWith(matches func(*claim) bool) (found []*letter) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, m := range l.letters {
		if slices.ContainsFunc(m.claims, matches) {
			found = append(found, m)
		}
	}
	return found
}

func (l *inboxLedger) owed() []*letter { return l.lettersWith(l.owes) }

// charged returns a test for the claims that count against the quota now, if they are unfinished.
func (l *inboxLedger) charged() func(*claim) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	withheld, now := map[*inbox]bool{}, time.Now()
	for _, in := range l.inboxes {
		withheld[in] = in.withheld
	}
	return func(c *claim) bool { return !withheld[c.inbox] && c.sent.Before(now) }
}

// checkUsage compares each gateway's count with the size of the letters that have an unfinished claim. A replayed letter
// may count until the older ones are finished too.
func (l *inboxLedger) checkUsage(when string, counted []int64, unfinished func(*claim) bool) {
	var want, allowance int64
	// A finished reply between two replays may arrive again from a gateway's cache, although no log or copy has it.
	repeated := func(c *claim) bool { return c.replayed && c.reply && !c.revival.succeeded }
	letters := l.lettersWith(func(c *claim) bool { return unfinished(c) && !repeated(c) })
	for _, m := range letters {
		want += m.bytes
	}
	for _, m := range l.lettersWith(func(c *claim) bool {
		older := c.inbox.claims[:slices.Index(c.inbox.claims, c)]
		return repeated(c) || c.replayed && !unfinished(c) && slices.ContainsFunc(older, unfinished)
	}) {
		allowance += m.bytes
	}
	for i, got := range counted {
		if got < want || got > want+allowance {
			l.violate("each unfinished message counts once, and no other", "%s, gateway %d counts %d bytes; %d messages have %d, and the replayed ones %d",
				when, i, got, len(letters), want, allowance)
		}
	}
}

func (l *inboxLedger) checkDeliveries() {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, in := range l.inboxes {
		for _, c := range in.claims {
			if l.owes(c) {
				l.violate("an unread message stays, whatever others send", "%s lacks %s at %d, sent %s", in.name, c.id, c.position, clock(c.sent))
			}
		}
	}
	losses, err := l.w.Database.Store().Losses(l.ctx)
	if err != nil || len(losses) > 0 && !l.timeline.lostData(time.Time{}, time.Now()) {
		l.violate("a report of a loss means a loss", "%+v: %v", losses, err)
	}
}
