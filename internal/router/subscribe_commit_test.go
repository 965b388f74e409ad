package router

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/store/storetest"
)

// A session that leaves during a periodic commit must commit itself, because that commit may fail
// (delivery rule S7).
func TestLeaveWhileCommitting(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a, b := w.agent("a", client(0)), w.agent("b", client(0))
	w.warm(a, b)
	held, release := w.holdNextCommit()
	b.ack(1)
	committed := make(chan struct{})
	go func() {
		defer close(committed)
		w.r.commit(context.Background())
	}()
	<-held
	b.leave()
	b = w.agent("b", client(0))
	b.pump()
	b.wantsNothing()
	release()
	<-committed
}

// A periodic commit may reach a subscription after it has left. Neither that commit nor
// the lease's watermark may pass a message that was stored in between.
func TestLateCommitOfAnEndedSessionSkipsNoMessage(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a, b := w.agent("a", client(0)), w.agent("b", client(0))
	w.warm(a, b)
	b.ack(1)
	ended := b.sub
	b.leave()
	final := w.committed("ag::w::i::b").Position
	a.send("ag::w::i::b", "x", "x")
	a.answer()
	w.settled()
	if got := ended.watermark()["ag::w::i::b"].position; got > int64(final) {
		t.Errorf("the watermark moved from %d to %d", final, got)
	}
	if err := w.store.Commit(t.Context(), ended.commits()); err != nil {
		t.Fatal(err)
	}
	w.agent("b", client(0)).wants("x")
}

// A message that is acked before the tail reads it is committed without waiting for the next one.
func TestCommitAfterAnEarlyAck(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a, b := w.agent("a", client(0)), w.agent("b", client(0))
	w.warm(a, b)
	w.log.Stall(true)
	a.send("ag::w::i::b", "x", "")
	b.wants("x")
	b.ack(2)
	w.r.commit(context.Background())
	before := w.committed("ag::w::i::b")
	w.log.Stall(false)
	w.settled()
	w.r.commit(context.Background())
	if after := w.committed("ag::w::i::b"); after.Position <= before.Position {
		t.Fatalf("the committed position stays at %d", after.Position)
	}
}

// A session that has fallen behind must still learn the positions of its acked live deliveries
// (delivery rule S7).
func TestLeaveWhileBehind(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a, b := w.agent("a", client(0)), w.agent("b", delivery.Options{Mode: delivery.Client, QueueBytes: 400})
	w.warm(a, b)
	w.log.Stall(true)
	a.send("ag::w::i::b", "x", "")
	b.wants("x")
	b.ack(2)
	large := strings.Repeat("y", 300)
	a.send("ag::w::i::b", "1"+large, "")
	a.send("ag::w::i::b", "2"+large, "")
	if b.sub.inboxes[0].Fed() != delivery.FedByNobody {
		t.Fatal("the inbox has not fallen behind: the test shows nothing")
	}
	w.log.Stall(false)
	w.settled()
	b.leave()
	b = w.agent("b", client(0))
	b.wants("1"+large, "2"+large)
}

// The acks of a session that ends while the store is unavailable are committed once it is back.
func TestAcksSurviveACloseWithoutTheStore(t *testing.T) {
	t.Parallel()
	const address = "ag::w::i::b"
	for name, recovers := range map[string]func(*world){
		"the next session is on this gateway": func(*world) {},
		"it is on another": func(w *world) {
			before := w.committed(address).Position
			w.r.commit(context.Background())
			if w.committed(address).Position <= before {
				w.t.Error("the position is not committed")
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := setup(t)
			a, b := w.agent("a", client(0)), w.agent("b", client(0))
			w.warm(a, b)
			w.store.SetFault(storetest.Unavailable)
			b.ack(1)
			b.leave()
			w.r.commit(context.Background())
			w.store.SetFault(nil)
			recovers(w)
			b = w.agent("b", client(0))
			a.send(address, "next", "")
			b.wants("next")
		})
	}
}

func TestLateCommitCarriesTheAcksAfterAnUnfinishedMessage(t *testing.T) {
	t.Parallel()
	for _, first := range []string{"open", "nacked before the outage", "nacked during the outage"} {
		t.Run(first, func(t *testing.T) {
			inVirtualTime(t, func(t *testing.T, w *world) {
				a, c := w.agent("a", client(0)), w.consumer(consumerAgent, "c")
				w.warm(a, c)
				c.ack(1)
				a.stores(c.name, "first", "second")
				got := c.gets(time.Second, "first", "second")
				if first == "nacked before the outage" {
					c.nackWith(got[0], retry.Nack{After: time.Minute})
					c.gets(2 * time.Second)
				}
				w.store.SetFault(storetest.Unavailable)
				if first == "nacked during the outage" {
					c.nackWith(got[0], retry.Nack{After: time.Minute})
				}
				if err := c.box.AckOne(got[1].GetDeliveryId()); err != nil {
					t.Fatal(err)
				}
				c.end(retry.Closed)
				w.r.commit(t.Context())
				w.store.SetFault(nil)
				w.r.commit(t.Context())
				if n := len(w.r.late.byIdentity); n != 0 {
					t.Errorf("%d late commits remain", n)
				}
				w.consumer(consumerAgent, "c").gets(2*time.Minute, "first")
			})
		})
	}
}

func TestRetryAckedDuringAnOutageIsNotRepeated(t *testing.T) {
	t.Parallel()
	for _, to := range []string{consumerAgent, workersTopic} {
		for _, session := range []string{"stays", "closes", "inherits the retry and closes"} {
			t.Run(to+" "+session, func(t *testing.T) {
				inVirtualTime(t, func(t *testing.T, w *world) {
					a, c := w.agent("a", client(0)), w.consumer(to, "c")
					a.storesWithID(to, "retried")
					c.nackWith(c.gets(time.Second, "retried")[0], retry.Nack{After: 5 * time.Second})
					c.gets(2 * time.Second)
					if session == "inherits the retry and closes" {
						c.end(retry.Closed)
						c = w.consumer(to, "c")
					}
					again := c.gets(10*time.Second, "retried")[0]
					w.store.SetFault(storetest.Unavailable)
					time.AfterFunc(10*time.Second, func() { w.store.SetFault(nil) }) // a worker's close waits for it
					c.ack(again.GetDeliveryId())
					if session != "stays" {
						c.end(retry.Closed)
					}
					time.Sleep(11 * time.Second)
					if session == "stays" {
						c.gets(time.Second)
						c.end(retry.Closed)
					}
					w.consumer(to, "c").gets(2 * time.Minute)
				})
			})
		}
	}
}
