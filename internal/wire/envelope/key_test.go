package envelope_test

import (
	"cmp"
	"testing"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// Receivers and triggers store keys, so their form must never change.
func TestKeyIsTheSameInTheGatewayAndForTheReceiver(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		envelope.Envelope
		want string
	}{
		{envelope.Envelope{Source: "ta::w::i::1"}, "ta::w::i::1 event::w id"},
		{envelope.Envelope{Source: "ta::w::i::1", AgentScoped: true, Hops: 3}, "tb::w::i event::w id"},
		{envelope.Envelope{Source: "ag::w::i::a:b", AgentScoped: true}, "tb::w::i event::w id"},
		{envelope.Envelope{Source: "br::hook::a", AgentScoped: true, AwaitsReply: true}, "br::hook::a event::w id"},
		{envelope.Envelope{Source: "sv::web::1", AgentScoped: true}, "sv::web::1 event::w id"}, // stored without OwnerScoped
		{envelope.Envelope{Source: "us::ann::1", AgentScoped: true}, "us::ann::1 event::w id"},
		{envelope.Envelope{Source: "sv::web::a:b", AgentScoped: true, OwnerScoped: true}, "sv::web event::w id"},
		{envelope.Envelope{Source: "us::ann::1", AgentScoped: true, OwnerScoped: true}, "us::ann event::w id"},
		{envelope.Envelope{Source: "wfe::1", Metadata: map[string]string{envelope.ReplayOf: "first"}}, "wfe::1 event::w first"},
	} {
		c.Topic, c.MessageID = "event::w", "id"
		var v envelope.View
		var stored aetherv1.MessageEnvelope
		var frame aetherv1.DownstreamMessage
		if err := cmp.Or(v.Parse(c.Append(nil)), proto.Unmarshal(v.Raw(), &stored), proto.Unmarshal(v.AppendFrame(nil, envelope.Delivery{}), &frame)); err != nil {
			t.Fatal(err)
		}
		if received := cmp.Or(frame.GetMsg().GetKey(), c.Source+" event::w id"); v.Key() != c.want || received != c.want {
			t.Errorf("the gateway has the key %q, and the receiver %q; want %q", v.Key(), received, c.want)
		}
		if v.Hops != c.Hops || stored.GetHops() != c.Hops || stored.GetAgentScopedId() != c.AgentScoped || stored.GetAwaitReply() != c.AwaitsReply ||
			stored.GetOwnerScopedId() != c.OwnerScoped {
			t.Errorf("%+v is stored as %v", c.Envelope, &stored)
		}
	}
}
