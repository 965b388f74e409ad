//go:build integration

package acl_test

import (
	"strings"
	"testing"
	"time"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl/policy/policytest"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

func TestADeadLetterOutlivesItsGrant(t *testing.T) {
	t.Parallel()
	const to = "ag::w::echo::2"
	clock := &gatewaytest.Clock{}
	g := gatewaytest.Start(t, gatewaytest.SharedAt(t, clock.Now), gatewaytest.WithClock(clock), func(o *gateway.Options) {
		o.GrantLimits.Lifetime, o.Retry.MaxAttempts = 10*time.Minute, 1
	})
	grant, receiver := userOf(t, g, "u").must(exchangeFor(gatewaytest.Echo)), agentOf(t, g, "2")
	agentOf(t, g, "1").Send(under(grant.GetGrantId(), to, "m"))
	receiver.Acknowledge(&aetherv1.DeliveryAck{Nack: []*aetherv1.Nack{{DeliveryId: receiver.Message().GetDeliveryId(), Requeue: true}}})
	testwait.Eventually(t, "the dead letter is stored", func() bool { return g.Router.Stats().DeadLetters.Load() == 1 })
	_ = receiver.Leave()
	clock.Forward(20 * time.Minute)

	operator := gatewaytest.Operator(t, g.Addr, g.OperatorToken("ops"))
	list, err := operator.ListDeadLetters(t.Context(), &adminv1.ListDeadLettersRequest{})
	check(t, err)
	replay := &adminv1.ReplayDeadLetterRequest{Position: list.GetDeadLetters()[0].GetPosition()}
	for _, denied := range []string{"us::u::*", gatewaytest.Echo} {
		remove := gatewaytest.AddRule(t, g, policytest.Rule{Effect: "deny", Principal: denied, Action: "send", Address: to, Grammar: "strict"})
		if _, err := operator.ReplayDeadLetter(t.Context(), replay); err == nil || !strings.Contains(err.Error(), `user "u"`) || !strings.Contains(err.Error(), "a rule denies") {
			t.Errorf("with a rule that denies %s: %v", denied, err)
		}
		remove(g)
	}
	_, err = operator.ReplayDeadLetter(t.Context(), replay)
	check(t, err)
	if m := agentOf(t, g, "2").Message(); m.GetOnBehalfSubject().GetPrincipalId() != "u" {
		t.Errorf("the replay is %v", m)
	}
}
