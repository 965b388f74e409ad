package router

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/store/storetest"
	"github.com/aether-gateway/gateway/internal/streams"
)

// These tests concern when each gateway notices that the log has lost its end, and what it reads meanwhile.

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
