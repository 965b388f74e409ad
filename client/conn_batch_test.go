package client

import (
	"fmt"
	"testing"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// Queued sends are batched, in order and within the bounds. A large one is sent alone.
func TestOutgoingBatches(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		const sends = 300
		o := g.options()
		o.MaxPending = 2 * sends
		c, p := g.connect(o, g.welcome)
		if !p.init.GetDelivery().GetBatch() {
			t.Error("the client does not ask for batches")
		}
		p.keepBatches.Store(true)
		var all []*Pending
		for i := range sends {
			payload := []byte(fmt.Sprint(i))
			switch {
			case i%100 == 50:
				payload = make([]byte, 50<<10)
			case i%3 == 0:
				payload = make([]byte, 5<<10)
			}
			pending, err := c.SendAsync(t.Context(), "ag::demo::x::1", payload)
			if err != nil {
				t.Fatal(err)
			}
			all = append(all, pending)
		}
		batches := 0
		for seen := 0; seen < sends; {
			f := p.next()
			frames := f.GetBatch()
			if len(frames) == 0 {
				frames = []*aetherv1.UpstreamMessage{f}
			} else {
				batches++
				size := 0
				for _, one := range frames {
					size += proto.Size(one)
				}
				if f.GetPayload() != nil || len(frames) < 2 || len(frames) > 64 || size > 32<<10 {
					t.Errorf("a batch of %d frames, %d bytes", len(frames), size)
				}
			}
			for _, one := range frames {
				if one.GetSend().GetMessageId() != all[seen].MessageID {
					t.Fatalf("send %d is another", seen)
				}
				seen++
				p.receipt(one.GetSend())
			}
		}
		if batches == 0 {
			t.Error("no batch came")
		}
		for _, pending := range all {
			if _, err := pending.Wait(t.Context()); err != nil {
				t.Error(err)
			}
		}
		g.close(c, p)
	})
}

// An incoming batch is unpacked in order.
func TestIncomingBatches(t *testing.T) {
	bubble(t, func(t *testing.T, g *gateway) {
		c, p := g.connect(g.options(), g.welcome)
		pending, err := c.SendAsync(t.Context(), "ag::demo::x::1", nil)
		if err != nil {
			t.Fatal(err)
		}
		s := p.nextSend()
		message := func(id uint64) *aetherv1.DownstreamMessage {
			return &aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_Msg{Msg: &aetherv1.IncomingMessage{
				SourceTopic: "ag::demo::other::1", Topic: "ag::demo::echo::1", MessageId: fmt.Sprint(id), DeliveryId: id, Workspace: "demo",
			}}}
		}
		receipt := &aetherv1.DownstreamMessage{Payload: &aetherv1.DownstreamMessage_Receipt{Receipt: &aetherv1.SendReceipt{
			RequestId: s.GetRequestId(), MessageId: s.GetMessageId(), Status: aetherv1.SendReceipt_STATUS_STORED,
		}}}
		p.send(&aetherv1.DownstreamMessage{Batch: []*aetherv1.DownstreamMessage{message(1), receipt, message(2)}})
		if _, err := pending.Wait(t.Context()); err != nil {
			t.Error(err)
		}
		for id := range 2 {
			m, err := c.Receive(t.Context())
			if err != nil || m.ID != fmt.Sprint(id+1) {
				t.Fatalf("got %v, %v", m, err)
			}
			m.Ack()
		}
		if a := p.nextAck(); a.GetUpTo() == 0 {
			t.Errorf("got %v", a)
		}
		g.close(c, p)
	})
}
