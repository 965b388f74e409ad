package router

import (
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// soon returns a channel that fires shortly, for polling.
func soon() <-chan time.Time { return time.After(5 * time.Millisecond) }

// The next worker gets the job that the last one left unfinished (delivery rule T3).
func TestLastWorkerLeaves(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a, one := w.agent("a", client(0)), w.worker("1", client(0))
	a.send("tb::w::i", "x", "")
	one.wants("x")
	one.leave()
	two := w.worker("2", client(0))
	m := two.message()
	if string(m.GetPayload()) != "x" || !m.GetRedelivered() {
		t.Fatalf("got %v", m)
	}
	two.ack(m.GetDeliveryId())
	two.leave()
	testwait.Eventually(w.t, "the pool is forgotten", func() bool {
		p := w.r.parts[0]
		p.mu.Lock()
		defer p.mu.Unlock()
		return p.targets["tb::w::i"] == nil
	})
}

// Jobs that were queued when the last worker left are kept. Later ones are not (delivery rule T1).
func TestBacklogOutlivesWorkers(t *testing.T) {
	t.Parallel()
	w := setup(t)
	a, one := w.agent("a", client(0)), w.worker("1", client(1))
	for _, text := range []string{"1", "2", "3"} {
		a.send("tb::w::i", text, text)
		a.answer()
	}
	one.wants("1")
	w.settled()
	one.end(retry.Closed)
	a.send("tb::w::i", "no listener", "r")
	a.answer()
	w.settled()
	two := w.worker("2", client(10))
	a.send("tb::w::i", "4", "")
	got := map[string]*aetherv1.IncomingMessage{}
	for range 4 {
		m := two.message()
		got[string(m.GetPayload())] = m
	}
	for _, text := range []string{"1", "2", "3", "4"} {
		if m := got[text]; m == nil || m.GetRedelivered() != (text == "1") {
			t.Errorf("%s: got %v", text, m)
		}
	}
	two.wantsNothing()
}

// The job is requeued exactly once (delivery rule T3).
func TestNackDuringTheEndOfASession(t *testing.T) {
	t.Parallel()
	for name, nacked := range map[string]func(w *world, one *session, n delivery.Nacked){
		"before": func(w *world, one *session, n delivery.Nacked) {
			w.r.Nacked(n, retry.Nack{})
			one.leave()
		},
		"during": func(w *world, one *session, n delivery.Nacked) {
			one.box.Close()
			w.r.Nacked(n, retry.Nack{})
			one.leave()
		},
		"after": func(w *world, one *session, n delivery.Nacked) {
			one.leave()
			w.r.Nacked(n, retry.Nack{})
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			w := setup(t)
			a, one := w.agent("a", client(0)), w.worker("1", client(0))
			a.send("tb::w::i", "x", "")
			n, err := one.box.Nack(one.message().GetDeliveryId(), true, "")
			if err != nil {
				t.Fatal(err)
			}
			nacked(w, one, n)
			two := w.worker("2", client(0))
			a.send("tb::w::i", "y", "")
			got := map[string]bool{}
			for range 2 {
				m := two.message()
				got[string(m.GetPayload())] = m.GetRedelivered()
			}
			if again, ok := got["x"]; !ok || !again || got["y"] {
				t.Errorf("got %v", got)
			}
			two.wantsNothing()
		})
	}
}
