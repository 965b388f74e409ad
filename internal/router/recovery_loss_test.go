package router

import (
	"context"
	"fmt"
	"math"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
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

// unreadable is a driver that opens no consumer while its switch is on.
type unreadable struct {
	streams.Driver
	on *atomic.Bool
}

func (d unreadable) OpenConsumer(ctx context.Context, partition int, from streams.Start, handle func(streams.Entry)) (streams.Consumer, error) {
	if d.on.Load() {
		return nil, streams.ErrClosed
	}
	return d.Driver.OpenConsumer(ctx, partition, from, handle)
}

func unreadableWhile(on *atomic.Bool) func(*Options) {
	return func(o *Options) { o.Driver = unreadable{o.Driver, on} }
}

// oneOfTwo is the presence of the gateway "early" or "late".
type oneOfTwo struct {
	crowd
	id string
}

func (g *oneOfTwo) Self() presence.Instance         { return presence.Instance{ID: g.id} }
func (*oneOfTwo) Send(string, string, []byte) error { return nil }
func (*oneOfTwo) Instances() ([]presence.Instance, bool) {
	return []presence.Instance{{ID: "early"}, {ID: "late"}}, true
}

// The late gateway's consumer acknowledges lost messages after the early gateway has reset the store.
func TestGatewayThatNoticesALossLateSkipsNothing(t *testing.T) {
	t.Parallel()
	for _, to := range []string{workersTopic, consumerAgent} {
		t.Run(to[:2], func(t *testing.T) {
			inVirtualTime(t, func(t *testing.T, w *world) {
				var behind atomic.Bool
				late := &world{t: t, log: w.log, store: w.store}
				late.start(defaultPolicy, unreadableWhile(&behind), func(o *Options) { o.Presence = &oneOfTwo{id: "late"} })
				a, c := w.agent("a", client(0)), late.consumer(to, "c", durable)
				a.stores(to, series("old", 30)...)
				open := c.arrived(10 * time.Second)
				behind.Store(true)
				w.log.Lose(0, 0)
				a.send(a.name, "probe", "")
				a.recreated()
				time.Sleep(5 * time.Second)

				a.stores(to, series("new", 60)...)
				c.ack(open[len(open)-1].GetDeliveryId())
				c.arrived(5 * time.Second)
				behind.Store(false)
				c.consumes(series("new", 60)...)
				c.gotGap(to)
			}, func(o *Options) { o.Presence = &oneOfTwo{id: "early"} })
		})
	}
}

// The late gateway reads nothing between two losses, so only the store shows it the second.
func TestSecondLossAtTheSamePositionIsReported(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		var behind atomic.Bool
		late := &world{t: t, log: w.log, store: w.store}
		late.start(defaultPolicy, unreadableWhile(&behind))
		a, c := w.agent("a", client(0)), late.agent("c", client(0))
		a.stores(bystander, series("old", 30)...)
		time.Sleep(10 * time.Second)
		w.log.Lose(0, 0)
		c.send(bystander, "probe", "")
		for len(c.reportedGaps()) == 0 {
			time.Sleep(time.Millisecond)
		}
		behind.Store(true)
		a.send(bystander, "probe", "")
		time.Sleep(30 * time.Second)

		a.stores(c.name, series("lost", 30)...)
		w.log.Lose(0, 0)
		a.send(bystander, "probe", "")
		time.Sleep(30 * time.Second)
		before := len(c.reportedGaps())
		behind.Store(false)
		if time.Sleep(30 * time.Second); len(c.reportedGaps()) == before {
			t.Error("the second loss was not reported")
		}
	})
}

// The log has every entry that the tail has read, so only the confirmations show the loss.
func TestLossOfUnreadEntriesIsReported(t *testing.T) {
	var behind atomic.Bool
	inVirtualTime(t, func(_ *testing.T, w *world) {
		a, c := w.agent("a", client(0)), w.agent("c", client(0))
		time.Sleep(10 * time.Second)
		behind.Store(true)
		w.r.parts[0].tail.Reset()
		time.Sleep(100 * time.Millisecond)
		kept := w.entries()
		a.stores(c.name, "lost")
		w.log.Lose(0, kept)
		behind.Store(false)
		time.Sleep(30 * time.Second)

		a.stores(c.name, "new")
		c.consumes("new")
		c.gotGap(c.name)
	}, unreadableWhile(&behind))
}

// The sender's gateway misses the reset after the first loss. Only it knows of the messages that the
// second loss takes, and the stored reset does not account for them.
func TestLossThatFollowsAnUnseenResetIsReported(t *testing.T) {
	t.Parallel()
	for _, senderRewound := range []bool{false, true} {
		t.Run(fmt.Sprint("rewound=", senderRewound), func(t *testing.T) {
			var receiverBehind, senderBehind atomic.Bool
			inVirtualTime(t, func(t *testing.T, w *world) {
				other := &world{t: t, log: w.log, store: w.store}
				other.start(defaultPolicy, unreadableWhile(&senderBehind))
				a, c := other.agent("a", client(0)), w.agent("c", client(0))
				a.stores(bystander, series("old", 30)...)
				time.Sleep(10 * time.Second)
				// rewindsAndStops lets a gateway find the first loss, and read nothing after that.
				rewindsAndStops := func(s *session, behind *atomic.Bool) {
					behind.Store(false)
					s.send(bystander, "probe", "")
					for len(s.reportedGaps()) == 0 {
						time.Sleep(time.Millisecond)
					}
					behind.Store(true)
				}
				senderBehind.Store(true)
				w.log.Lose(0, 0)
				if rewindsAndStops(c, &receiverBehind); senderRewound {
					rewindsAndStops(a, &senderBehind)
				}
				time.Sleep(10 * time.Second)

				a.stores(c.name, "lost")
				w.log.Lose(0, 0)
				time.Sleep(10 * time.Second)
				receiverBehind.Store(false)
				time.Sleep(30 * time.Second)
				before := len(c.reportedGaps())
				senderBehind.Store(false)
				if time.Sleep(30 * time.Second); len(c.reportedGaps()) == before {
					t.Error("the second loss was not reported")
				}
			}, unreadableWhile(&receiverBehind))
		})
	}
}

// The receiver's gateway has reported the first loss. The store takes one reset for both losses.
func TestResetLongAfterARewindIsReportedAgain(t *testing.T) {
	var behind atomic.Bool
	inVirtualTime(t, func(t *testing.T, w *world) {
		other := &world{t: t, log: w.log, store: w.store}
		other.start(defaultPolicy)
		a, c := other.agent("a", client(0)), w.agent("c", client(0))
		a.stores(c.name, "old")
		c.consumes("old")
		w.store.SetFault(storetest.Unavailable)
		w.log.Lose(0, 0)
		a.send(bystander, "probe", "")
		for len(c.reportedGaps()) == 0 {
			time.Sleep(time.Millisecond)
		}
		behind.Store(true)
		time.Sleep(30 * time.Second)

		a.stores(c.name, "lost")
		w.log.Lose(0, 0)
		a.send(bystander, "probe", "")
		time.Sleep(30 * time.Second)
		w.store.SetFault(nil)
		time.Sleep(10 * time.Second)
		before := len(c.reportedGaps())
		behind.Store(false)
		if time.Sleep(30 * time.Second); len(c.reportedGaps()) == before {
			t.Error("the second loss was not reported")
		}
	}, unreadableWhile(&behind))
}

// Each further reset would repeat the messages that were acknowledged since the loss.
func TestGatewaysShareTheResetOfOneLoss(t *testing.T) {
	var down, behind atomic.Bool
	inVirtualTime(t, func(t *testing.T, w *world) {
		late := &world{t: t, log: w.log, store: w.store}
		late.start(defaultPolicy, unreadableWhile(&behind))
		a, c := w.agent("a", client(0)), late.agent("c", client(0))
		c.stores(bystander, series("old", 30)...)
		time.Sleep(10 * time.Second)
		down.Store(true)
		behind.Store(true)
		w.log.Lose(0, 0)
		time.Sleep(10 * time.Second)
		down.Store(false)
		c.stores(bystander, "new")
		time.Sleep(30 * time.Second)
		a.gotGap(a.name) // an unread notice would absorb a second one
		behind.Store(false)
		time.Sleep(30 * time.Second)
		for _, s := range []*session{a, c} {
			if gaps := s.reportedGaps(); len(gaps) != 1 {
				t.Errorf("%s got the gaps %v, want one", s.name, gaps)
			}
		}
	}, unreadableWhile(&down))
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

// tardy is a driver whose consumers hold each entry for longer than a comparison waits, while its
// switch is on.
type tardy struct {
	streams.Driver
	on *atomic.Bool
}

func (d tardy) OpenConsumer(ctx context.Context, partition int, from streams.Start, handle func(streams.Entry)) (streams.Consumer, error) {
	return d.Driver.OpenConsumer(ctx, partition, from, func(e streams.Entry) {
		if d.on.Load() {
			time.Sleep(compareIdle + time.Second)
		}
		handle(e)
	})
}

// The comparison closes its consumer, which waits for the handler of a late entry.
func TestComparisonEndsDespiteALateEntry(t *testing.T) {
	var lag atomic.Bool
	inVirtualTime(t, func(t *testing.T, w *world) {
		w.agent("a", client(0)).stores(absent, "1", "2")
		w.settled()
		lag.Store(true)
		defer lag.Store(false)
		ended := make(chan error, 1)
		go func() {
			_, err := w.r.parts[0].commonPrefix(t.Context(), w.log.Entries(0))
			ended <- err
		}()
		if time.Sleep(time.Minute); len(ended) == 0 || <-ended != nil {
			t.Error("the comparison hangs or has failed")
		}
	}, func(o *Options) { o.Driver = tardy{o.Driver, &lag} })
}

// skipping is a driver whose consumer drops the next entry once its switch is on, as RabbitMQ's client
// can while its connection breaks.
type skipping struct {
	streams.Driver
	on *atomic.Bool
}

func (d skipping) OpenConsumer(ctx context.Context, partition int, from streams.Start, handle func(streams.Entry)) (streams.Consumer, error) {
	return d.Driver.OpenConsumer(ctx, partition, from, func(e streams.Entry) {
		if !d.on.Swap(false) {
			handle(e)
		}
	})
}

func TestEntryThatTheDriverSkipsIsReadAgain(t *testing.T) {
	var skip atomic.Bool
	inVirtualTime(t, func(_ *testing.T, w *world) {
		a := w.agent("a", client(0))
		a.stores(absent, "1")
		w.settled()
		skip.Store(true)
		a.stores(absent, "2", "3")
		time.Sleep(11 * time.Minute) // beyond the next gateway's lookback
		w.kill(a)
		c := w.agent("absent", client(0))
		c.catchesUp("1", "2", "3")
		c.wantsNoGap()
	}, func(o *Options) { o.Driver = skipping{o.Driver, &skip} })
}

// slowAtTheEnd is a driver that takes a second to open a consumer at the end of the log.
type slowAtTheEnd struct{ streams.Driver }

func (d slowAtTheEnd) OpenConsumer(ctx context.Context, partition int, from streams.Start, handle func(streams.Entry)) (streams.Consumer, error) {
	if from.IsNext() {
		time.Sleep(time.Second)
	}
	return d.Driver.OpenConsumer(ctx, partition, from, handle)
}

// The tail becomes ready after the partition has decided to give up its lookback.
func TestReadyTailIsNotRestartedAtTheEnd(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		a := w.agent("a", client(0))
		w.r.parts[0].tail.Restart(streams.Next())
		time.Sleep(500 * time.Millisecond)
		a.stores(absent, "during the restart")
		time.Sleep(20 * time.Second)
		w.agent("absent", client(0)).consumes("during the restart")
	}, func(o *Options) { o.Driver = slowAtTheEnd{o.Driver} })
}

// New dead letters reuse the positions of the lost ones, and of the tombstone that removed them.
func TestDeadLettersInARecreatedQueueAreListed(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		w := withDeadLetters(t)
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

func TestCatchUpWaitsUntilTheTailHasComparedTheLog(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		a := w.agent("a", client(0))
		a.stores(bystander, series("old", 30)...)
		a.stores(absent, series("lost", 20)...)
		a.stores(bystander, series("old", 100)...)
		time.Sleep(10 * time.Second)
		w.log.Lose(0, 0)
		a.stores(absent, series("new", 60)...) // also at the positions of the lost messages

		c := w.agent("absent", client(0))
		var got []string
		for range 30 {
			for _, m := range c.arrived(time.Second) {
				if text := string(m.GetPayload()); strings.HasPrefix(text, "new") {
					got = append(got, text)
				}
				c.ack(m.GetDeliveryId())
			}
		}
		if !slices.Equal(got, series("new", 60)) {
			t.Errorf("got %q, want the new messages once and in order", got)
		}
	}, smallCache)
}
