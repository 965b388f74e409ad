package router

import (
	"fmt"
	"sync"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

func TestBacklogThenLive(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a := w.agent("a", client(0))
	const n = 2500
	for i := range n {
		a.send("ag::w::i::b", fmt.Sprint(i), "")
	}
	b := w.agent("b", client(100))
	for i := range n {
		m := b.message()
		if string(m.GetPayload()) != fmt.Sprint(i) {
			t.Fatalf("message %d is %q", i, m.GetPayload())
		}
		b.ack(m.GetDeliveryId())
	}
	b.wantsNothing()
}

// One reader serves a backlog that has left the cache, and live traffic does not overtake it
// (delivery rules C8, S1).
func TestCatchUpBesideTraffic(t *testing.T) {
	t.Parallel()
	w := setup(t, func(o *Options) { o.CacheBytes = 20_000 })
	a := w.agent("a", client(0))
	const n, readers = 600, 5
	for i := range n {
		for r := range readers {
			a.send(fmt.Sprintf("ag::w::i::r%d", r), fmt.Sprint(i), "")
		}
	}
	w.settled()
	var list []*session
	for r := range readers {
		list = append(list, w.agent(fmt.Sprintf("r%d", r), client(7)))
	}
	for i := range n {
		a.send("ag::w::i::r0", fmt.Sprint(n+i), "")
		for _, s := range list {
			m := s.message()
			if string(m.GetPayload()) != fmt.Sprint(i) {
				t.Fatalf("%s: message %d is %q", s.name, i, m.GetPayload())
			}
			s.ack(m.GetDeliveryId())
		}
	}
	for i := range n {
		m := list[0].message()
		if string(m.GetPayload()) != fmt.Sprint(n+i) {
			t.Fatalf("live message %d is %q", i, m.GetPayload())
		}
		list[0].ack(m.GetDeliveryId())
	}
	if w.r.stats.CatchUps.Load() == 0 {
		t.Fatal("nothing was read from the log: the test shows nothing")
	}
}

// A live delivery does not wait for the confirmation, but the receipt does (delivery rule S3).
func TestLiveBeforeConfirm(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a, b := w.agent("a", client(0)), w.agent("b", client(0))
	w.warm(a, b)
	w.log.HoldConfirms(true)
	a.send("ag::w::i::b", "live", "r")
	m := b.message()
	if m.Position != nil {
		t.Fatal("a live delivery has a position")
	}
	a.wantsNothing()
	if len(a.queue) > 0 {
		t.Fatalf("an answer before the confirm: %v", a.queue)
	}
	w.log.HoldConfirms(false)
	if a.answer().GetReceipt().GetRequestId() != "r" {
		t.Fatal("no receipt")
	}
	w.settled()
	b.wantsNothing()
}

// The tail delivers the messages in flight before any live one (delivery rule S2).
func TestJoiningSessionGetsOlderMessagesFirst(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a := w.agent("a", client(0))
	b := w.agent("b", client(0))
	w.warm(a, b)
	b.ack(1)
	b.leave()
	w.log.Stall(true)
	a.send("ag::w::i::b", "before", "")
	b = w.agent("b", client(0))
	b.pump() // joins the tail: the log's end is reached
	a.send("ag::w::i::b", "after", "")
	b.wantsNothing()
	w.log.Stall(false)
	b.wants("before", "after")
	w.settled()
	b.wantsNothing()
}

// The tail delivers a session's first send, and later sends wait for it (delivery rule M2).
func TestFirstSendOfASessionIsNotLive(t *testing.T) {
	t.Parallel()
	w := setup(t)
	b := w.agent("b", client(0))
	b.pump()
	a := w.agent("a", client(0))
	w.log.Stall(true)
	a.send("ag::w::i::b", "first", "")
	a.send("ag::w::i::b", "second", "")
	b.wantsNothing()
	w.log.Stall(false)
	b.wants("first", "second")
	w.settled()
	before := w.r.stats.Live.Load()
	a.send("ag::w::i::b", "third", "")
	if w.r.stats.Live.Load() != before+1 {
		t.Fatal("the sender does not become eligible")
	}
	b.wants("third")
}

// No message is lost, duplicated or reordered, and live delivery resumes (delivery rule M3).
func TestOrderSurvivesTailRestarts(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a, b := w.agent("a", client(0)), w.agent("b", client(10_000))
	w.warm(a, b)
	p := w.r.parts[0]
	want := 0
	for round := range 20 {
		for range 20 {
			a.send("ag::w::i::b", fmt.Sprint(want), "")
			want++
		}
		if round%4 == 1 {
			w.log.Drop()
		}
	}
	for i := range want {
		b.wants(fmt.Sprint(i))
	}
	w.until(func() (bool, <-chan struct{}) {
		entryRead := p.nextEntry()
		p.mu.Lock()
		defer p.mu.Unlock()
		return p.liveAllowed, entryRead
	})
	w.settled()
	b.wantsNothing()
	live := w.r.stats.Live.Load()
	a.send("ag::w::i::b", "x", "")
	b.wants("x")
	if w.r.stats.Live.Load() == live {
		t.Fatal("live delivery does not come back")
	}
}

// Another sender may use the same message id (delivery rule P3).
func TestOwnEnvelopeIsRecognisedByOriginAndSeq(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a, b, c := w.agent("a", client(0)), w.agent("b", client(0)), w.agent("c", client(0))
	w.warm(a, b)
	w.warm(c, b)
	w.log.Stall(true)
	a.sendAs(b.name, "of a", "id")
	b.wants("of a") // live; the tail has not read it yet
	c.sendAs(b.name, "of c", "id")
	b.wants("of c")
	w.log.Stall(false)
	a.receipts(1)
	c.receipts(1)
	w.settled()
	b.wantsNothing()
}

// Positions rise too, both during the catch-up and at the tail (delivery rule S4).
func TestOrderHoldsPerSenderAndAddress(t *testing.T) {
	t.Parallel()
	w := setup(t, func(o *Options) { o.CacheBytes = 5000 })
	senders := []*session{w.agent("a", client(0)), w.agent("c", client(0)), w.agent("d", client(0))}
	const n = 300
	say := func(from, to int) {
		for i := from; i < to; i++ {
			for _, s := range senders {
				s.send("ag::w::i::b", fmt.Sprint(s.name, " ", i), "")
			}
		}
	}
	say(0, n/2)
	w.settled() // several entries, so that the cache cannot hold them all
	say(n/2, n)
	w.settled()
	b := w.agent("b", client(20))
	next, last, positioned := map[string]int{}, uint64(0), 0
	hear := func(count int) {
		for range count * len(senders) {
			m := b.message()
			if want := fmt.Sprint(m.GetSourceTopic(), " ", next[m.GetSourceTopic()]); string(m.GetPayload()) != want {
				t.Fatalf("got %q, want %q", m.GetPayload(), want)
			}
			next[m.GetSourceTopic()]++
			if m.Position != nil {
				if m.GetPosition() <= last {
					t.Fatalf("position %d comes after %d", m.GetPosition(), last)
				}
				last = m.GetPosition()
				positioned++
			}
			b.ack(m.GetDeliveryId())
		}
	}
	hear(n / 2)
	say(n, 2*n)
	hear(3 * n / 2)
	if positioned < n || w.r.stats.CatchUps.Load() == 0 {
		t.Fatalf("%d had a position, %d were read from the log: the test shows nothing", positioned, w.r.stats.CatchUps.Load())
	}
}

// Delivery rule M3: after the tail reopens, the log may hold messages that it has yet to read. A
// live delivery would overtake them.
func TestNoLiveDeliveryUntilTheReopenedTailHasCaughtUp(t *testing.T) {
	t.Parallel()
	var hold sync.RWMutex
	w := setup(t, func(o *Options) { o.Driver = heldReads{o.Driver, &hold} })
	a, b := w.agent("a", client(0)), w.agent("b", client(0))
	w.warm(a, b)
	p := w.r.parts[0]
	hold.Lock()
	release := sync.OnceFunc(hold.Unlock)
	defer release()
	p.tail.Reset()
	testwait.Eventually(w.t, "live delivery is off", func() (down bool) {
		p.locked(func() { down = !p.liveAllowed })
		return down
	})
	live := w.r.stats.Live.Load()
	a.send(b.name, "while down", "r")
	a.receipts(1)
	if b.wantsNothing(); w.r.stats.Live.Load() != live {
		t.Fatal("a message was delivered live")
	}
	release()
	b.wants("while down")
}
