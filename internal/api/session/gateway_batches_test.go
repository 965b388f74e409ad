//go:build integration

package session_test

import (
	"fmt"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
)

// batcher returns the init of an agent that accepts batches, with a window of unacked messages.
func batcher(specifier string, unacked uint32) *aetherv1.InitConnection {
	init := gatewaytest.AgentInit("w", "echo", specifier)
	init.Delivery.Batch, init.Delivery.MaxUnacked = true, unacked
	return init
}

func up(s *aetherv1.SendMessage) *aetherv1.UpstreamMessage {
	return &aetherv1.UpstreamMessage{Payload: &aetherv1.UpstreamMessage_Send{Send: s}}
}

func batch(frames ...*aetherv1.UpstreamMessage) *aetherv1.UpstreamMessage {
	return &aetherv1.UpstreamMessage{Batch: frames}
}

// A client that negotiates batches sends and receives them, in order and without loss. Other
// clients receive none.
func TestBatches(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	token := g.AgentToken("w", "echo")
	from := gatewaytest.MustDial(t, g.Addr, token, batcher("from", 1))
	to := gatewaytest.MustDial(t, g.Addr, token, batcher("to", 64))
	plain := gatewaytest.MustDial(t, g.Addr, token, gatewaytest.AgentInit("w", "echo", "plain"))
	if !from.Ack.GetBatch() || !to.Ack.GetBatch() || plain.Ack.GetBatch() {
		t.Fatal("batches were not negotiated as requested")
	}
	const round = 64
	seen, batches := 0, 0
	take := func(m *aetherv1.DownstreamMessage) uint64 {
		if m.GetMsg() == nil {
			return 0
		}
		if got, want := string(m.GetMsg().GetPayload()), fmt.Sprint(seen); got != want {
			t.Fatalf("got %q, want %q", got, want)
		}
		seen++
		return m.GetMsg().GetDeliveryId()
	}
	deadline := time.Now().Add(waitLimit)
	for sent := 0; batches == 0; {
		if time.Now().After(deadline) {
			t.Fatal("no batch arrived")
		}
		for range 2 {
			var frames []*aetherv1.UpstreamMessage
			for range round {
				frames = append(frames, up(gatewaytest.Chat("ag::w::echo::to", fmt.Sprint(sent), fmt.Sprint(sent))))
				sent++
			}
			from.Up(batch(frames...))
		}
		for answered := sent - 2*round; answered < sent; { // a stored message is available to its receiver
			m, err := from.Recv()
			if err != nil {
				t.Fatal(err)
			}
			for _, r := range append(m.GetBatch(), m) {
				if r.GetReceipt() == nil {
					continue
				}
				if r.GetReceipt().GetRequestId() != fmt.Sprint(answered) {
					t.Fatalf("receipt %v, want %d", r, answered)
				}
				answered++
			}
		}
		for acked := uint64(0); seen < sent; {
			m, err := to.Recv()
			if err != nil {
				t.Fatal(err)
			}
			last := take(m)
			for _, frame := range m.GetBatch() {
				last = take(frame)
			}
			if n := len(m.GetBatch()); n > 0 {
				batches++
				if n < 2 || n > 64 {
					t.Fatalf("a batch of %d", n)
				}
			}
			if last >= acked+round || seen == sent { // the window has closed, or nothing is left
				acked = last
				to.Acknowledge(&aetherv1.DeliveryAck{UpTo: last})
			}
		}
	}
}

// A malformed batch is rejected. An invalid frame in a batch does not affect the others, and the
// stream stays open.
func TestBadBatches(t *testing.T) {
	t.Parallel()
	g := gatewaytest.Start(t)
	token := g.AgentToken("w", "echo")
	agent := gatewaytest.MustDial(t, g.Addr, token, batcher("1", 64))
	plain := gatewaytest.MustDial(t, g.Addr, token, gatewaytest.AgentInit("w", "echo", "2"))
	refused := func(p *gatewaytest.Peer, frame *aetherv1.UpstreamMessage) {
		t.Helper()
		p.Up(frame)
		if e := errorOf(t, p); e.GetCode() != "ERR_INVALID_ARGUMENT" {
			t.Fatalf("got %v", e)
		}
	}
	good := up(gatewaytest.Chat("ag::w::echo::1", "x", "good"))
	stored := func(p *gatewaytest.Peer, id string) {
		t.Helper()
		if r := receiptOf(t, p); r.GetRequestId() != id {
			t.Fatalf("got %v, want the receipt of %s", r, id)
		}
	}
	refused(plain, batch(good, good))
	plain.Up(good)
	stored(plain, "good")

	many := make([]*aetherv1.UpstreamMessage, 65)
	for i := range many {
		many[i] = good
	}
	refused(agent, batch(many...))
	large := up(&aetherv1.SendMessage{TargetTopic: "ag::w::echo::1", Payload: make([]byte, 20<<10)})
	refused(agent, batch(large, large))
	both := proto.CloneOf(good)
	both.Batch = []*aetherv1.UpstreamMessage{good}
	refused(agent, both)
	refused(agent, &aetherv1.UpstreamMessage{})

	nested := batch(up(gatewaytest.Chat("ag::w::echo::1", "x", "before")), batch(good), up(gatewaytest.Chat("ag::w::echo::1", "x", "after")))
	agent.Up(nested)
	var errs, receipts []string
	for len(errs) < 1 || len(receipts) < 2 {
		m, err := agent.Recv()
		if err != nil {
			t.Fatal(err)
		}
		for _, frame := range append(m.GetBatch(), m) {
			if e := frame.GetError(); e != nil {
				errs = append(errs, e.GetCode())
			}
			if r := frame.GetReceipt(); r != nil {
				receipts = append(receipts, r.GetRequestId())
			}
		}
	}
	if fmt.Sprint(errs, receipts) != "[ERR_INVALID_ARGUMENT] [before after]" {
		t.Fatalf("refused %v, stored %v", errs, receipts)
	}
}

// errorOf returns the next error, alone or in a batch.
func errorOf(t *testing.T, p *gatewaytest.Peer) (e *aetherv1.ErrorResponse) {
	t.Helper()
	inside(t, p, func(m *aetherv1.DownstreamMessage) bool { e = m.GetError(); return e != nil })
	return e
}

func receiptOf(t *testing.T, p *gatewaytest.Peer) (r *aetherv1.SendReceipt) {
	t.Helper()
	inside(t, p, func(m *aetherv1.DownstreamMessage) bool { r = m.GetReceipt(); return r != nil })
	return r
}

func inside(t *testing.T, p *gatewaytest.Peer, want func(*aetherv1.DownstreamMessage) bool) {
	t.Helper()
	p.Until(func(m *aetherv1.DownstreamMessage) bool {
		for _, frame := range m.GetBatch() {
			if want(frame) {
				return true
			}
		}
		return want(m)
	})
}
