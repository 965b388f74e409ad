//go:build integration

package acl_test

import (
	"fmt"
	"testing"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
)

func TestWhoReadsTheReasonOfANack(t *testing.T) {
	t.Parallel()
	const to, reason = "ag::w::echo::2", "password=hunter2"
	nacks := map[string]struct {
		chosen                                      *bool
		deadLetter, hiddenInReceipt, hiddenInNotice bool
	}{
		"exception":                           {chosen: new(false), hiddenInReceipt: true, hiddenInNotice: true},
		"wrapped dead letter":                 {chosen: new(false), deadLetter: true, hiddenInReceipt: true, hiddenInNotice: true},
		"explicit nack":                       {chosen: new(true)},
		"nack without the mark chosen":        {hiddenInNotice: true},
		"dead letter without the mark chosen": {deadLetter: true},
	}
	textIfHidden := map[bool]string{true: "the receiver could not handle the message", false: reason}
	for _, hide := range []bool{true, false} {
		g := gatewaytest.Start(t, func(o *gateway.Options) { o.HideErrors, o.Retry.MaxAttempts = hide, 1 })
		dial := func(token string, init *aetherv1.InitConnection) *gatewaytest.Peer {
			init.Extensions = append(init.Extensions, &aetherv1.ExtensionDeclaration{Uri: "urn:aether:jobs"})
			return gatewaytest.MustDial(t, g.Addr, token, init)
		}
		grant, receiver := userOf(t, g, "u").must(exchangeFor(gatewaytest.Echo)), agentOf(t, g, "2")
		user := dial(g.UserToken("ann", "w"), gatewaytest.UserInit("ann", "1"))
		agent := dial(g.AgentToken("w", "echo"), gatewaytest.AgentInit("w", "echo", "1"))
		senders := map[string]*gatewaytest.Peer{"user": user, "delegate": agent, "agent": agent}
		for role, sender := range senders {
			for name, n := range nacks {
				id := fmt.Sprint(role, ": ", name)
				m := gatewaytest.Chat(to, id, id)
				if role == "delegate" {
					m = under(grant.GetGrantId(), to, id)
				}
				m.Tracking = &aetherv1.Tracking{Mode: aetherv1.TrackingMode_TRACKING_MODE_FIRST}
				sender.Send(m)
				receiver.Acknowledge(&aetherv1.DeliveryAck{Nack: []*aetherv1.Nack{
					{DeliveryId: receiver.Message().GetDeliveryId(), Reason: reason, Requeue: true, DeadLetter: n.deadLetter, Chosen: n.chosen},
				}})
				var receipt, notice string
				sender.Until(func(f *aetherv1.DownstreamMessage) bool {
					receipt += f.GetReceipt().GetReason()
					notice += f.GetDeadLetter().GetError()
					return receipt != "" && notice != ""
				})
				protected := hide && role != "agent"
				if receipt != textIfHidden[protected && n.hiddenInReceipt] || notice != textIfHidden[protected && n.hiddenInNotice] {
					t.Errorf("hide_errors=%t, %s: the receipt has %q, and the notice %q", hide, id, receipt, notice)
				}
			}
		}
		list, err := gatewaytest.Operator(t, g.Addr, g.OperatorToken("ops")).ListDeadLetters(t.Context(), &adminv1.ListDeadLettersRequest{ErrorContains: reason})
		check(t, err)
		if got := len(list.GetDeadLetters()); got != len(senders)*len(nacks) {
			t.Errorf("an operator finds the reason in %d dead letters", got)
		}
	}
}
