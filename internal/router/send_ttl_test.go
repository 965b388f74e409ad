package router

import (
	"context"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// sendFor sends a message with a time to live.
func (s *session) sendFor(to, text string, ttl time.Duration) {
	s.w.t.Helper()
	err := s.sender.Send(&aetherv1.SendMessage{TargetTopic: to, Payload: []byte(text), RequestId: text, TtlMs: ttl.Milliseconds()})
	if err != nil {
		s.w.t.Fatal(err)
	}
}

// An expired message is not delivered on any path, and counts as done.
func TestTTL(t *testing.T) {
	t.Parallel()
	const ttl = time.Minute
	for name, run := range map[string]func(w *world, c *clock){
		"from the log": func(w *world, c *clock) { // before its receiver connects
			a := w.agent("a", client(0))
			a.sendFor("ag::w::i::b", "old", ttl)
			a.sendFor("ag::w::i::b", "new", 10*ttl)
			a.receipts(2)
			c.add(2 * ttl)
			b := w.agent("b", client(0))
			b.wants("new")
			b.ack(1)
		},
		"from the reader": func(w *world, c *clock) { // beyond the cache
			a, other := w.agent("a", client(0)), w.agent("other", client(0))
			a.sendFor("ag::w::i::b", "old", ttl)
			a.receipts(1)
			w.traffic(a, other, 50)
			a.sendFor("ag::w::i::b", "new", 10*ttl)
			a.receipts(1)
			w.traffic(a, other, 50)
			c.add(2 * ttl)
			b := w.agent("b", client(0))
			b.wants("new")
			b.ack(1)
		},
		"from the tail": func(w *world, c *clock) { // while it is in flight
			a, b := w.agent("a", client(0)), w.agent("b", client(0))
			w.log.Stall(true) // the tail has read nothing, so it is not live
			a.sendFor(b.name, "old", ttl)
			a.sendFor(b.name, "new", 10*ttl)
			c.add(2 * ttl)
			w.log.Stall(false)
			b.wants("new")
			b.ack(1)
		},
		"again": func(w *world, c *clock) { // nacked in time, but due after its expiry
			a, b := w.agent("a", client(0)), w.agent("b", client(0))
			a.sendFor(b.name, "old", ttl)
			a.receipts(1)
			m := b.message()
			w.settled()
			c.add(2 * ttl)
			b.nack(m.GetDeliveryId())
			testwait.Eventually(w.t, "the expiry is counted", func() bool { return w.r.stats.Expired.Load() > 0 })
			a.sendFor(b.name, "new", 10*ttl)
			b.wants("new")
			b.ack(2)
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			clock := newClock()
			w := setup(t, func(o *Options) { o.Now, o.CacheBytes = clock.now, 100_000 })
			if name == "from the reader" {
				w.r.parts[0].mu.Lock()
				w.r.parts[0].cache.Limit = 500
				w.r.parts[0].mu.Unlock()
			}
			run(w, clock)
			w.settled()
			at := w.inLog("ag::w::i::b")
			testwait.Eventually(w.t, "the position is committed", func() bool {
				w.r.commit(context.Background())
				row := w.committed("ag::w::i::b")
				return row != nil && row.Position >= at[len(at)-1]
			})
			if w.r.stats.Expired.Load() == 0 {
				t.Error("nothing has expired: the test shows nothing")
			}
		})
	}
}

// A job may expire before its claim, in the queue, or after a nack.
func TestTTLOfWorkers(t *testing.T) {
	t.Parallel()
	const ttl = time.Minute
	clock := newClock()
	w := setup(t, func(o *Options) { o.Now = clock.now })
	a, one := w.agent("a", client(0)), w.worker("1", client(1))
	a.sendFor("tb::w::i", "first", ttl)
	m := one.message()
	a.sendFor("tb::w::i", "waits too long", ttl)
	a.sendFor("tb::w::i", "waits", 10*ttl)
	a.receipts(3)
	w.settled()
	clock.add(2 * ttl)
	one.nack(m.GetDeliveryId()) // too old for a redelivery
	one.wants("waits")
	one.ack(2)
	testwait.Eventually(w.t, "the expiry is counted", func() bool { return w.r.stats.Expired.Load() == 2 })
	one.wantsNothing()
}
