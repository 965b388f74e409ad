//go:build integration

package rawgrpc

import (
	"testing"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

// takes sets a subject filter for an address kind.
func takes(kind string, subjects ...string) option {
	return func(i *aetherv1.InitConnection) {
		i.Delivery.Filters = append(i.Delivery.Filters, &aetherv1.TopicFilter{TopicPrefix: kind, Subjects: subjects})
	}
}

// Filters apply to broadcasts and to events, both live and from the log. An event that an engine
// filters out blocks nothing, and is not redelivered to the next engine.
func testFilters(t *testing.T, g *gateway) {
	ws := workspace(t)
	sender := connect(t, g, agent(ws, "i", "s"))
	some := connect(t, g, agent(ws, "i", "some"), takes("ga", "order.#"))
	every := connect(t, g, agent(ws, "i", "every"))
	says := func(to, subject string) {
		m := chat(to, subject)
		m.Subject = subject
		if to != "ga::"+ws {
			m.MessageType = aetherv1.MessageType_MESSAGE_TYPE_EVENT
		}
		sender.accepted(m)
	}
	wants := func(p *peer, texts ...string) (last *aetherv1.IncomingMessage) {
		t.Helper()
		for _, want := range texts {
			if last = p.read(); string(last.GetPayload()) != want || last.GetSubject() != want {
				t.Fatalf("%s got %v, want %s", p.name(), last, want)
			}
		}
		return last
	}
	for _, subject := range []string{"order.v1", "bill.v1", "order.v2.late"} {
		says("ga::"+ws, subject)
		says("event::"+ws, subject)
	}
	wants(some, "order.v1", "order.v2.late")
	wants(every, "order.v1", "bill.v1", "order.v2.late")
	first := connect(t, g, engine(ws+"-a", ws), takes("event", "order.*"))
	wants(first, "order.v1")
	says("event::"+ws, "order.v3")
	says("event::"+ws, "bill.v2")
	last := wants(first, "order.v3")
	first.acks(last.GetDeliveryId())
	first.leaves()
	says("event::"+ws, "bill.v3")
	next := connect(t, g, engine(ws+"-b", ws))
	if m := next.read(); string(m.GetPayload()) != "bill.v3" && string(m.GetPayload()) != "bill.v2" {
		t.Errorf("the next engine got %v", m)
	}
}
