package router

import (
	"testing"
	"testing/synctest"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// A nacked live delivery that was never stored cannot be redelivered. It must not block the ledger
// (delivery rules S3, S6, S8).
func TestNackedNeverStored(t *testing.T) {
	t.Parallel()
	// In virtual time, the publish timeout follows all earlier steps on any machine.
	synctest.Test(t, func(t *testing.T) {
		w := setup(t, func(o *Options) { o.PublishTimeout = 300 * time.Millisecond })
		a, b := w.agent("a", client(0)), w.agent("b", client(0))
		w.warm(a, b)
		w.log.HoldConfirms(true)
		for range 4 { // as many entries as may be unconfirmed
			a.send("ag::w::i::b", "unconfirmed", "")
			b.wants("unconfirmed")
			w.settled()
		}
		a.send("ag::w::i::b", "lost", "lost")
		m := b.message()
		for {
			if e := a.answer().GetError(); e.GetRequestId() == "lost" {
				if e.GetCode() != "ERR_UNAVAILABLE" {
					t.Fatalf("the message may be stored (%v): the test shows nothing", e)
				}
				break
			}
		}
		n, err := b.box.Nack(m.GetDeliveryId(), true, "")
		if err != nil {
			t.Fatal(err)
		}
		w.r.Nacked(n, retry.Nack{})
		w.log.HoldConfirms(false)
		testwait.Eventually(w.t, "the delivery is closed", func() bool {
			// A later message must be stored. Its first attempts may be rejected.
			_ = a.sender.Send(&aetherv1.SendMessage{TargetTopic: "ag::w::i::c", Payload: []byte("later")})
			_, _, open := b.box.PositionOf(m.GetDeliveryId())
			return !open
		})
	})
}

// A session's retries share one queue, which ends with the session.
func TestNacksAreBounded(t *testing.T) {
	t.Parallel()
	// With the real clock, the first retries could be due before the last nack.
	synctest.Test(t, nacksAreBounded)
}

func nacksAreBounded(t *testing.T) {
	w := setup(t)
	a, b := w.agent("a", client(0)), w.agent("b", client(100))
	const n = 100
	for range n {
		a.send("ag::w::i::b", "x", "")
	}
	var deliveries []uint64
	for range n {
		deliveries = append(deliveries, b.message().GetDeliveryId())
	}
	for _, id := range deliveries {
		nacked, err := b.box.Nack(id, true, "")
		if err != nil {
			t.Fatal(err)
		}
		w.r.Nacked(nacked, retry.Nack{})
	}
	if got := b.sub.retryQueue.Len(); got == 0 || got > n {
		t.Fatalf("%d wait", got)
	}
	for range n {
		if m := b.message(); !m.GetRedelivered() {
			t.Fatalf("got %v", m)
		}
	}
	nacked, _ := b.box.Nack(n+1, true, "")
	w.r.Nacked(nacked, retry.Nack{})
	b.leave()
	if n := b.sub.retryQueue.Len(); n != 0 {
		t.Errorf("%d tasks outlive the session", n)
	}
}

// Barrier records with an unknown outcome must not accumulate (delivery rule P4).
func TestUnknownOutcomesAreForgotten(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		w := setup(t, func(o *Options) { o.PublishTimeout = 100 * time.Millisecond })
		a := w.agent("a", client(0))
		w.log.HoldConfirms(true)
		p := w.r.parts[0]
		p.mu.Lock()
		p.writeBarrier()
		p.mu.Unlock()
		a.send("ag::w::i::b", "x", "r")
		if e := a.answer().GetError(); e.GetCode() != "ERR_PUBLISH_FAILED" {
			t.Fatalf("got %v: the test shows nothing", e)
		}
		w.log.HoldConfirms(false)
		testwait.Eventually(w.t, "every entry is stored", func() bool {
			p.mu.Lock()
			defer p.mu.Unlock()
			return p.storedSeq == p.seq && len(p.unknown) == 0
		})
	})
}

// The message was delivered live, so the nack comes before its position is known.
func TestNackBeforeThePositionOutlivesItsSession(t *testing.T) {
	inVirtualTime(t, func(_ *testing.T, w *world) {
		a, c := w.agent("a", client(0)), w.consumer(consumerAgent, "c")
		w.warm(a, c)
		c.ack(1)
		w.log.Stall(true)
		a.send(c.name, "later", "")
		c.nackWith(c.gets(0, "later")[0], retry.Nack{After: time.Hour})
		w.log.Stall(false)
		c.end(retry.Closed)

		c = w.consumer(consumerAgent, "c")
		c.gets(59 * time.Minute)
		c.gets(2*time.Minute, "later")
	})
}

func TestResendOfANackedMessageThatWasNeverStoredIsDelivered(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		a, c := w.agent("a", client(0)), w.consumer(consumerAgent, "c")
		a.storesWithID(c.name, "first")
		c.consumes("first")
		w.log.Stall(true)
		a.sendsWithID(c.name, "again")
		c.nackWith(c.gets(0, "again")[0], retry.Nack{})
		time.Sleep(6 * time.Second)
		if e := a.answer().GetError(); e.GetCode() != "ERR_PUBLISH_FAILED" {
			t.Fatalf("got %v: the test shows nothing", e)
		}
		a.sender.Drop() // so the writer does not resend it
		w.log.Drop()
		w.log.Stall(false)
		c.gets(30 * time.Second)

		w.second().agent("a", client(0)).storesWithID(c.name, "again")
		c.gets(time.Minute, "again")
	})
}
