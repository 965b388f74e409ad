package router

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/router/retry"
)

// A nacked job is redelivered with the flag until its last attempt, and then counts as done
// (delivery rule S8).
func TestAttemptsAreBounded(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a, b := w.agent("a", client(0)), w.agent("b", client(0))
	a.send("ag::w::i::b", "bad", "")
	a.send("ag::w::i::b", "good", "")
	var seen []string
	for attempt := 1; attempt <= 5; attempt++ {
		m := b.message()
		for string(m.GetPayload()) == "good" {
			seen = append(seen, "good")
			if err := b.box.AckOne(m.GetDeliveryId()); err != nil {
				t.Fatal(err)
			}
			m = b.message()
		}
		if m.GetRedelivered() != (attempt > 1) {
			t.Fatalf("attempt %d: redelivered is %v", attempt, m.GetRedelivered())
		}
		n, err := b.box.Nack(m.GetDeliveryId(), true, "")
		if err != nil {
			t.Fatal(err)
		}
		w.r.Nacked(n, retry.Nack{})
	}
	if w.r.stats.Exhausted.Load() != 1 || len(seen) != 1 {
		t.Fatalf("%d messages were dead-lettered; the others were %v", w.r.stats.Exhausted.Load(), seen)
	}
	b.leave()
	b = w.agent("b", client(0))
	w.settled()
	b.pump()
	b.wantsNothing()
}

func TestWorkersNoConsumers(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a := w.agent("a", client(0))
	a.send("tb::w::i", "lost", "r")
	if a.answer().GetReceipt() == nil {
		t.Fatal("no receipt")
	}
	w.settled()
	one := w.worker("1", client(3))
	a.send("tb::w::i", "kept", "")
	one.wants("kept")
}

func TestShared(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a, b, c := w.agent("a", client(0)), w.agent("b", client(0)), w.agent("c", client(0))
	a.send("ga::w", "all", "r")
	a.answer()
	for _, s := range []*session{b, c} {
		if m := s.message(); string(m.GetPayload()) != "all" || m.GetDeliveryId() != 0 || m.Position == nil {
			t.Fatalf("got %v", m)
		}
	}
	w.settled()
	a.wantsNothing()
	late := w.agent("d", client(0))
	w.settled()
	late.pump()
	late.wantsNothing()
}

// Without a request id, no receipt can report that the job is discarded.
func TestJobWithoutConsumersOrRequestIDGetsAnError(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, w *world) {
		a := w.agent("a", client(0))
		a.send(workersTopic, "discarded", "")
		e := a.answer().GetError()
		if e.GetCode() != "ERR_NOT_FOUND" || e.GetDetails()["topic"] != workersTopic || e.GetDetails()["reason"] != "no_consumers" {
			t.Errorf("got %v", e)
		}
	})
}
