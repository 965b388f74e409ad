//go:build integration || race

package router

import (
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/router/outcome"
)

// A retry on another gateway gets the original's outcome. It times out if the origin has died, and
// is only stored if the original was not tracked.
func TestTrackedRetriesOnAnotherGateway(t *testing.T) {
	t.Parallel()
	ps := together(t, 2)
	ps.connectOutcomes()
	a, b := ps.list[0], ps.list[1]
	send := func(s *session, text string, tracked bool) {
		t.Helper()
		m := &aetherv1.SendMessage{TargetTopic: "ag::w::i::to", Payload: []byte(text), MessageId: text, RequestId: text}
		if tracked {
			m.Tracking = &aetherv1.Tracking{Mode: first}
		}
		if err := s.sender.Send(m); err != nil {
			t.Fatal(err)
		}
	}
	to := b.agent("to", client(100))
	from := a.agent("from", client(100))
	send(from, "one", true)
	send(from, "two", true)
	send(from, "three", false)
	if r := from.answer().GetReceipt(); r.GetRequestId() != "three" {
		t.Fatalf("got %v", r)
	}
	one, two := to.id("one"), to.id("two")
	to.id("three")
	from.leave()
	from.sender.Drop()
	b.heard(a)
	again := b.agent("from", client(100))
	b.warm(again, to)
	answer := func(want string, status aetherv1.SendReceipt_Status, reason string) {
		t.Helper()
		r := again.answer().GetReceipt()
		if r.GetRequestId() != want || r.GetStatus() != status || r.GetReason() != reason || !r.GetDuplicate() {
			t.Errorf("got %v, want %s %v %s", r, want, status, reason)
		}
	}
	send(again, "one", true)
	if err := to.box.AckOne(one); err != nil {
		t.Fatal(err)
	}
	answer("one", aetherv1.SendReceipt_STATUS_ACKED, "")
	send(again, "three", true)
	answer("three", aetherv1.SendReceipt_STATUS_STORED, "")
	_ = a.presence.Close(t.Context())
	send(again, "two", true)
	answer("two", aetherv1.SendReceipt_STATUS_TIMED_OUT, "gateway_lost")
	to.ack(two)
	if n := again.sender.tracking.Available(); n != outcome.DefaultMaxInFlight {
		t.Errorf("%d permits are left", n)
	}
	<-again.sender.Concluded()
}
