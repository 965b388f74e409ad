//go:build integration

package rawgrpc

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

func (p *peer) acknowledgeFrame(a *aetherv1.DeliveryAck) {
	p.tb.Helper()
	check(p.tb, p.stream.Send(&up{Payload: &aetherv1.UpstreamMessage_Ack{Ack: a}}))
}

func (p *peer) nacks(id uint64, requeue bool) {
	p.tb.Helper()
	p.acknowledgeFrame(&aetherv1.DeliveryAck{Nack: []*aetherv1.Nack{{DeliveryId: id, Reason: "not now", Requeue: requeue}}})
}

// Delivery stops at max_unacked and resumes as acks arrive.
func testWindow(t *testing.T, g *gateway) {
	ws := workspace(t)
	to := agent(ws, "i", "s")
	sender := connect(t, g, user(ws, "w", ws))
	sent := numbered("m", 1, 50)
	sender.stored(to.name, sent[:30]...)
	receiver := connect(t, g, to, client(10))
	var got []*aetherv1.IncomingMessage
	take := func(n int) {
		t.Helper()
		for range n {
			got = append(got, receiver.read())
		}
	}
	// A broadcast bypasses the full window, so any message that arrives before it exceeded the
	// window.
	closed := func() {
		t.Helper()
		sender.stored("ga::"+ws, "pass")
		if extra := receiver.until("pass"); len(extra) > 0 {
			t.Fatalf("%q came past a window of 10, after %d deliveries", texts(extra), len(got))
		}
	}
	take(10)
	closed()
	sender.stored(to.name, sent[30:]...) // while it is connected
	closed()
	receiver.acks(4)
	take(4)
	closed()
	// Single acknowledgements open the window as well.
	receiver.acknowledgeFrame(&aetherv1.DeliveryAck{Ids: []uint64{14, 9, 6}})
	take(3)
	closed()
	receiver.nacks(5, false) // a nack without requeue settles the message
	take(1)
	closed()
	receiver.acks(18)
	take(10)
	closed()
	for len(got) < len(sent) {
		receiver.acks(uint64(len(got)))
		take(min(10, len(sent)-len(got)))
	}
	wantTexts(t, got, sent)
	wantFresh(t, got)
}

// The committed position stays below the first unacknowledged message, even if later ones are
// acknowledged individually.
func testHoles(t *testing.T, g *gateway) {
	ws := workspace(t)
	to := agent(ws, "i", "s")
	sender := connect(t, g, user(ws, "w", ws))
	sent := numbered("m", 1, 10)
	sender.stored(to.name, sent...)
	receiver := connect(t, g, to)
	for range sent {
		receiver.read()
	}
	receiver.acknowledgeFrame(&aetherv1.DeliveryAck{UpTo: 3, Ids: []uint64{5, 6, 10}})
	receiver.leaves()
	receiver = connect(t, g, to)
	sender.stored(to.name, "last")
	var again []string
	for _, m := range receiver.until("last") {
		again = append(again, string(m.GetPayload()))
	}
	// Message 4 is unacknowledged. Later messages may be redelivered, but earlier ones may not.
	for _, text := range []string{"m 4", "m 7", "m 8", "m 9"} {
		if !slices.Contains(again, text) {
			t.Errorf("%q was not acknowledged and does not come again: %q", text, again)
		}
	}
	for _, text := range again {
		if slices.Contains(sent[:3], text) {
			t.Errorf("%q comes again", text)
		}
	}
	if !slices.IsSortedFunc(again, byNumber) {
		t.Errorf("they come in the order %q", again)
	}
}

// A nacked message is redelivered with the flag set, up to its 20th attempt. It does not block
// other messages. The consumer asks for a short delay after the first nacks.
func testNack(t *testing.T, g *gateway) {
	ws := workspace(t)
	to := agent(ws, "i", "s")
	sender := connect(t, g, user(ws, "w", ws))
	receiver := connect(t, g, to, client(10))
	sender.stored(to.name, "bad", "good 1")
	deliveries, id := 0, uint64(0)
	good := 0
	sender.stored(to.name, numbered("good", 2, 20)...)
	for deliveries < 20 || good < 20 {
		m := receiver.read()
		if m.GetDeliveryId() != id+1 {
			t.Errorf("delivery id %d after %d", m.GetDeliveryId(), id)
		}
		id = m.GetDeliveryId()
		if string(m.GetPayload()) != "bad" {
			good++
			if want := fmt.Sprintf("good %d", good); string(m.GetPayload()) != want {
				t.Errorf("got %q, want %q", m.GetPayload(), want)
			}
			receiver.acknowledgeFrame(&aetherv1.DeliveryAck{Ids: []uint64{id}})
			continue
		}
		deliveries++
		if m.GetRedelivered() != (deliveries > 1) {
			t.Errorf("delivery %d of it is flagged %v", deliveries, m.GetRedelivered())
		}
		if int(m.GetFailedAttempts()) != deliveries-1 {
			t.Errorf("delivery %d follows %d failed attempts", deliveries, m.GetFailedAttempts())
		}
		nack := &aetherv1.Nack{DeliveryId: id, Reason: "not now", Requeue: true}
		if deliveries > 2 {
			nack.RetryAfterMs = 1
		}
		receiver.acknowledgeFrame(&aetherv1.DeliveryAck{Nack: []*aetherv1.Nack{nack}})
	}
	// A closing session waits only briefly for the broker to store a dead letter.
	operator := newRuler(t, g)
	if !testwait.Within(testtier.HangGuard, func() bool {
		admin, ctx, cancel := operator.call()
		defer cancel()
		list, err := admin.ListDeadLetters(ctx, &adminv1.ListDeadLettersRequest{Prefix: to.name})
		return err == nil && len(list.GetDeadLetters()) == 1
	}) {
		t.Fatal("the message is not in the dead-letter queue")
	}
	// After twenty deliveries the message is settled, so the next session does not get it either.
	sender.stored(to.name, "after")
	m := receiver.read()
	if string(m.GetPayload()) != "after" {
		t.Fatalf("got %q after twenty deliveries", m.GetPayload())
	}
	receiver.acknowledgeFrame(&aetherv1.DeliveryAck{Ids: []uint64{m.GetDeliveryId()}})
	receiver.leaves()
	receiver = connect(t, g, to)
	sender.stored(to.name, "last")
	wantTexts(t, receiver.until("last"), nil)
}

// A nacked message that is still pending when the session ends is redelivered in the next session.
func testNackAndLeave(t *testing.T, g *gateway) {
	ws := workspace(t)
	to := agent(ws, "i", "s")
	sender := connect(t, g, user(ws, "w", ws))
	sender.stored(to.name, "one", "two", "three")
	receiver := connect(t, g, to)
	for range 3 {
		receiver.read()
	}
	receiver.acknowledgeFrame(&aetherv1.DeliveryAck{Ids: []uint64{1, 3}, Nack: []*aetherv1.Nack{{DeliveryId: 2, Requeue: true}}})
	receiver.leaves()
	receiver = connect(t, g, to)
	if m := receiver.read(); string(m.GetPayload()) != "two" || m.GetFailedAttempts() != 1 {
		t.Errorf("after a nack and a new connection %v came", m)
	}
	sender.stored(to.name, "last")
	wantTexts(t, receiver.until("last"), nil)
}

// Each invalid ack gets an error, and the stream stays open.
func testBadAcks(t *testing.T, g *gateway) {
	ws := workspace(t)
	to := agent(ws, "i", "s")
	sender := connect(t, g, user(ws, "w", ws))
	receiver := connect(t, g, to)
	const code = "ERR_INVALID_ARGUMENT"
	bad := func(a *aetherv1.DeliveryAck) {
		t.Helper()
		receiver.acknowledgeFrame(a)
		if e := receiver.errorOf(code); e.GetRetryable() {
			t.Errorf("%v is called retryable", e)
		}
	}
	nack := func(id uint64) *aetherv1.DeliveryAck {
		return &aetherv1.DeliveryAck{Nack: []*aetherv1.Nack{{DeliveryId: id, Requeue: true}}}
	}
	// Nothing has been delivered yet.
	bad(&aetherv1.DeliveryAck{})
	bad(&aetherv1.DeliveryAck{UpTo: 1})
	bad(&aetherv1.DeliveryAck{Ids: []uint64{1}})
	bad(nack(1))
	bad(&aetherv1.DeliveryAck{Ids: []uint64{0}})
	sent := numbered("m", 1, 6)
	sender.stored(to.name, sent...)
	for range sent {
		receiver.read()
	}
	// A delivery id that has not been issued yet.
	bad(&aetherv1.DeliveryAck{UpTo: 7})
	bad(&aetherv1.DeliveryAck{UpTo: 1 << 63})
	bad(&aetherv1.DeliveryAck{Ids: []uint64{7}})
	bad(nack(1_000_000))
	// A duplicate ack has no effect and no response, so the next error belongs to the last frame.
	receiver.acks(2)
	for _, repeat := range []*aetherv1.DeliveryAck{
		{UpTo: 2},
		{UpTo: 1},
		{Ids: []uint64{2}},
		nack(1),
		{Ids: []uint64{4}},
		{Ids: []uint64{4}},
		nack(4),
		{Nack: []*aetherv1.Nack{{DeliveryId: 5}}},
		nack(5),
		{Ids: []uint64{5}},
	} {
		receiver.acknowledgeFrame(repeat)
	}
	receiver.acknowledgeFrame(&aetherv1.DeliveryAck{Released: []uint64{3}})
	if e := receiver.errorOf(code); !strings.Contains(e.GetMessage(), "not a pool job") {
		t.Errorf("a repeat was answered with %v", e)
	}
	// None of those frames counted as an ack, so 3 and 6 are redelivered.
	receiver.leaves()
	receiver = connect(t, g, to)
	sender.stored(to.name, "last")
	again := texts(receiver.until("last"))
	for _, text := range []string{"m 3", "m 6"} {
		if !slices.Contains(again, text) {
			t.Errorf("%q was not acknowledged and does not come again: %q", text, again)
		}
	}

	// A client in AUTO mode has nothing to acknowledge.
	for name, mode := range map[string]option{"auto": auto, "plain": plain} {
		p := connect(t, g, agent(ws, "i", name), mode)
		sender.stored(p.name(), "m")
		if m := p.read(); string(m.GetPayload()) != "m" {
			t.Errorf("%s got %v", name, m)
		}
		p.acknowledgeFrame(&aetherv1.DeliveryAck{UpTo: 1})
		p.errorOf(code)
		sender.stored(p.name(), "n")
		if m := p.read(); string(m.GetPayload()) != "n" {
			t.Errorf("%s got %v", name, m)
		}
	}
}
