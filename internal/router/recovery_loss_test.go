package router

import (
	"fmt"
	"math"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// In these tests the log loses its end, and new messages reuse the lost positions. Each message that
// gets a receipt afterwards must arrive (delivery rule C11). They run in virtual time.

const bystander = "ag::w::i::bystander"

func series(prefix string, n int) (list []string) {
	for i := range n {
		list = append(list, fmt.Sprint(prefix, " ", i))
	}
	return list
}

// consumes acknowledges the messages of the next minute, which must include texts.
func (s *session) consumes(texts ...string) {
	s.w.t.Helper()
	missing := slices.Clone(texts)
	for range 60 {
		for _, m := range s.arrived(time.Second) {
			missing = slices.DeleteFunc(missing, func(text string) bool { return text == string(m.GetPayload()) })
			s.ack(m.GetDeliveryId())
		}
	}
	if len(missing) > 0 {
		s.w.t.Errorf("%s did not get %d of %d messages: %q", s.name, len(missing), len(texts), missing)
	}
}

// gotGap expects the notice that an address may have lost messages with the log.
func (s *session) gotGap(topic string) {
	s.w.t.Helper()
	gaps := s.reportedGaps()
	if !slices.ContainsFunc(gaps, func(g delivery.Gap) bool { return g.Reason == store.GapRecreated && g.Topic == topic }) {
		s.w.t.Errorf("%s got the gaps %v, want one for %s", s.name, gaps, topic)
	}
}

// sendsWithID sends a message whose id is its text.
func (s *session) sendsWithID(to, text string) {
	s.w.t.Helper()
	if err := s.sender.Send(&aetherv1.SendMessage{TargetTopic: to, Payload: []byte(text), RequestId: "r", MessageId: text}); err != nil {
		s.w.t.Fatal(err)
	}
}

// storesWithID expects a receipt for each message, and none for a duplicate.
func (s *session) storesWithID(to string, texts ...string) {
	s.w.t.Helper()
	for _, text := range texts {
		s.sendsWithID(to, text)
		if d := s.answer(); d.GetReceipt() == nil || d.GetReceipt().GetDuplicate() {
			s.w.t.Fatalf("%q got %v, want the receipt of a new message", text, d)
		}
	}
}

// losesLog cuts the log back to keep entries, and waits until the session's gateway has recovered.
func (s *session) losesLog(keep int) {
	s.w.t.Helper()
	s.w.log.Lose(0, keep)
	s.send(s.name, "probe", "")
	s.recreated()
	time.Sleep(30 * time.Second)
}

// powerFails ends the gateway without a last commit, cuts the log back to keep entries, and starts
// another gateway a minute later.
func (w *world) powerFails(keep int, sessions ...*session) {
	w.t.Helper()
	for _, s := range sessions {
		s.left = true
	}
	w.store.SetFault(storetest.Unavailable)
	_ = w.r.Close(w.t.Context())
	w.store.SetFault(nil)
	w.log.Lose(0, keep)
	time.Sleep(time.Minute)
	w.start(defaultPolicy)
}

// The log ends above the index mark, and below a committed position or a pool's floor.
func TestPowerFailureLowersPositionsAboveTheMark(t *testing.T) {
	onBothKinds(t, func(t *testing.T, w *world, to string) {
		a, c := w.agent("a", client(0)), w.consumer(to, "c", durable)
		a.stores(to, "on disk")
		c.consumes("on disk")
		kept, cached := w.entries(), series("cached", 20)
		for _, text := range cached {
			a.stores(to, text)
			c.ack(c.message().GetDeliveryId())
		}
		c.gets(1100 * time.Millisecond) // the acks are committed
		if mark, _ := w.store.IndexMark(t.Context(), 0); mark.Position >= int64(streams.At(w.log.Entries(0)[kept].Offset, 0)) {
			t.Fatalf("the log loses the mark %d: the test shows nothing", mark.Position)
		}
		w.powerFails(kept, a, c)

		w.agent("a", client(0)).stores(to, series("new", 30)...)
		time.Sleep(10 * time.Second)
		c = w.consumer(to, "c", durable)
		c.consumes(series("new", 30)...)
		c.gotGap(to)
	})
}

func TestResendOfALostMessageIsStored(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		a := w.agent("a", client(0))
		a.storesWithID(absent, "kept")
		time.Sleep(10 * time.Second)
		kept := w.entries()
		a.storesWithID(absent, series("lost", 20)...)
		w.settled()
		a.losesLog(kept)

		a.storesWithID(absent, series("lost", 20)...)
		if a.sendsWithID(absent, "kept"); !a.answer().GetReceipt().GetDuplicate() {
			w.t.Error("the gateway has forgotten the id of a message that the log has kept")
		}
		c := w.agent("absent", client(0))
		c.catchesUp(append([]string{"kept"}, series("lost", 20)...)...)
		c.gotGap(absent)
	})
}

// The tail has read the first send, whose confirmation was lost with the broker.
func TestRetryOfALostSendWithoutAReceiptIsStored(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		a := w.agent("a", client(0))
		a.storesWithID(absent, "warm")
		w.log.HoldConfirms(true)
		a.sendsWithID(absent, "order")
		w.settled()
		w.log.Refuse(true)
		w.log.Lose(0, 0)
		w.log.HoldConfirms(false)
		if d := a.answer(); d.GetError() == nil {
			t.Fatalf("got %v, want an error", d)
		}
		a.sender.Leave(0)
		a.leave()
		w.log.Refuse(false)
		time.Sleep(time.Minute)

		w.agent("a", client(0)).storesWithID(absent, "order")
		w.agent("absent", client(0)).consumes("order")
	})
}

// While the broker is unavailable, the gateway cannot know whether it still has the first send.
func TestRetryDuringAnOutageGetsNoReceipt(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		a := w.agent("a", client(0))
		a.storesWithID(absent, "order")
		w.settled()
		w.log.Refuse(true)
		w.log.Lose(0, 0)
		time.Sleep(time.Second)
		if a.sendsWithID(absent, "order"); a.answer().GetError().GetCode() != "ERR_PUBLISH_FAILED" {
			t.Error("the outcome was not reported as unknown")
		}
	})
}

// Two gateways have stored one message. A new message gets the position of the duplicate.
func TestLostDuplicateHidesNoNewMessage(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		a := w.agent("a", client(0))
		a.stores(bystander, series("old", 30)...)
		for origin := range uint64(2) {
			e := envelope.Envelope{Source: "us::u::1", Topic: bystander, MessageID: "x", Origin: 7 + origin, Seq: 1, TimestampMS: w.r.nowMS()}
			w.foreign(streams.AppendEnvelope(streams.BeginEntry(nil), e.Append(nil)))
		}
		time.Sleep(time.Second)
		a.losesLog(0)

		a.storesWithID(absent, series("new", 60)...)
		w.settled()
		w.agent("absent", client(0)).consumes(series("new", 60)...)
	})
}

func TestRewindEndsACatchUp(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		a := w.agent("a", client(0))
		a.stores(bystander, series("old", 60)...)
		a.stores(absent, "lost")
		a.stores(bystander, series("old", 100)...)
		time.Sleep(10 * time.Second)
		w.log.Lose(0, 0)
		a.stores(absent, series("new", 20)...)
		time.Sleep(5 * time.Second) // the gateway has not noticed yet

		c := w.agent("absent", client(0))
		for c.pump(); len(c.reportedGaps()) == 0; {
			time.Sleep(10 * time.Millisecond)
		}
		a.stores(bystander, series("more", 60)...) // before the session's pump runs again
		time.Sleep(time.Second)
		c.consumes(series("new", 20)...)
	}, smallCache)
}

func TestLostRetryDelaysNoLaterOne(t *testing.T) {
	onBothKinds(t, func(t *testing.T, w *world, to string) {
		a, c := w.agent("a", client(0)), w.consumer(to, "c", durable)
		a.stores(bystander, series("old", 200)...)
		a.stores(to, "old")
		c.nackWith(c.gets(time.Second, "old")[0], retry.Nack{After: 10 * time.Second})
		c.gets(2 * time.Second)
		c.leave()
		w.powerFails(0, a)

		w.agent("a", client(0)).stores(to, "new")
		if rows, err := w.store.Retries(t.Context(), to); err != nil || len(rows) > 0 {
			t.Errorf("the store has the retries %+v, %v", rows, err)
		}
		c = w.consumer(to, "c", durable)
		c.nackWith(c.gets(time.Second, "new")[0], retry.Nack{})
		c.gets(time.Minute, "new")
		c.gotGap(to)
	})
}

// Redis has outlived the power failure, so the lease still holds a position in the lost part.
func TestWatermarkOfALostLogIsIgnored(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		a, c := w.agent("a", client(0)), w.consumer(consumerAgent, "c")
		a.stores(c.name, "on disk")
		c.consumes("on disk")
		kept := w.entries()
		a.stores(c.name, series("cached", 20)...)
		c.catchesUp(series("cached", 20)...)
		w.settled()
		left := c.sub.watermark().encode()
		w.powerFails(kept, a, c)

		w.agent("a", client(0)).stores(consumerAgent, series("new", 30)...)
		c = w.consumer(consumerAgent, "c", func(r *Reads) { r.Watermark = left })
		c.consumes(series("new", 30)...)
		c.gotGap(consumerAgent)
	})
}

// The restored store does not notice the loss, so the generation does not tell the two logs apart.
func TestWatermarkOfALostLogIsIgnoredAfterARestore(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		a, c := w.agent("a", client(0)), w.consumer(consumerAgent, "c")
		kept, restore := w.entries(), w.store.Backup()
		a.stores(c.name, series("cached", 20)...)
		c.catchesUp(series("cached", 20)...)
		w.flush()
		left := c.sub.watermark().encode()
		w.kill(a, c)
		restore()
		w.powerFails(kept)

		w.agent("a", client(0)).stores(consumerAgent, series("new", 30)...)
		w.settled()
		w.flush()
		c = w.consumer(consumerAgent, "c", func(r *Reads) { r.Watermark = left })
		c.consumes(series("new", 30)...)
		time.Sleep(10 * time.Second)
		c.gotGap(consumerAgent)
	})
}

func TestStoreRestoredToBeforeALossSkipsNothing(t *testing.T) {
	t.Parallel()
	for name, afterwards := range map[string]func(w *world, a *session){
		"the gateway runs on":  func(*world, *session) { time.Sleep(10 * time.Second) },
		"the gateway restarts": func(w *world, a *session) { w.powerFails(w.entries(), a) },
	} {
		for _, to := range []string{workersTopic, consumerAgent} {
			t.Run(name+"/"+to[:2], func(t *testing.T) {
				inVirtualTime(t, func(_ *testing.T, w *world) {
					a, c := w.agent("a", client(0)), w.consumer(to, "c", durable)
					a.stores(to, "on disk")
					c.consumes("on disk")
					kept := w.entries()
					for _, text := range series("cached", 20) {
						a.stores(to, text)
						c.ack(c.message().GetDeliveryId())
					}
					c.end(retry.Closed)
					time.Sleep(time.Second)
					restore := w.store.Backup()
					a.losesLog(kept)
					a.stores(to, series("new", 30)...)
					time.Sleep(10 * time.Second)
					restore()
					afterwards(w, a)

					c = w.consumer(to, "c", durable)
					c.consumes(series("new", 30)...)
					c.gotGap(to)
				})
			})
		}
	}
}

// New dead letters reuse the positions of the lost ones, and of the tombstone that removed them.
func TestDeadLettersInARecreatedQueueAreListed(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		w := withDeadLetters(t)
		w.store.SetFinal(false) // so the dead letters are in the stream
		a, c := w.agent("a", client(0)), w.agent("c", client(0))
		reject := func(texts []string) {
			for _, text := range texts {
				a.stores(c.name, text)
				c.reject(text)
				time.Sleep(time.Second)
			}
		}
		reject(series("old", 3))
		if n, err := w.r.dead.Purge(t.Context(), 0, math.MaxUint64); n != 3 || err != nil {
			t.Fatalf("purged %d, %v", n, err)
		}
		w.deadLetters(0, 100) // the gateway reads the tombstone
		w.log.Lose(1, 0)
		time.Sleep(10 * time.Second)
		reject(series("new", 20))
		if list, _ := w.deadLetters(0, 100); len(list) != 20 {
			t.Errorf("%d of 20 dead letters are listed", len(list))
		}
	})
}
