//go:build integration

package admin_test

import (
	"math"
	"strings"
	"testing"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

func failedTry(id uint64, tries uint32, reason string) *aetherv1.DeliveryAck {
	return &aetherv1.DeliveryAck{FailedTry: &aetherv1.FailedTry{DeliveryId: id, Tries: tries, Reason: reason}}
}

// The consumer is on one gateway, and the operator asks another.
func TestOperatorSeesAMessageThatIsRetriedInPlace(t *testing.T) {
	t.Parallel()
	const address = "ag::w::orders::1"
	c, ctx := gatewaytest.NewCluster(t), t.Context()
	op := gatewaytest.Operator(t, c.B.Addr, c.B.OperatorToken("ops"))
	init := gatewaytest.AgentInit("w", "orders", "1")
	init.Extensions = []*aetherv1.ExtensionDeclaration{{Uri: "urn:aether:tries"}}
	user, agent := c.User(t, c.A), gatewaytest.MustDial(t, c.A.Addr, c.A.AgentToken("w", "orders"), init)
	deliver := func(id string) uint64 {
		user.Send(gatewaytest.WithID(gatewaytest.Chat(address, id, id), id))
		user.Receipt()
		return agent.Message().GetDeliveryId()
	}
	retried := func() int64 {
		totals, _ := op.Totals(ctx, &adminv1.TotalsRequest{WithWarnings: true})
		return totals.GetFailures().GetRetriedMessages()
	}
	reasonOf := func(id string) (reasons string) {
		found, _ := op.FindMessage(ctx, &adminv1.FindMessageRequest{MessageId: id})
		for _, m := range found.GetMessages() {
			reasons += m.GetReason()
		}
		return reasons
	}

	first, second := deliver("first"), deliver("second")
	agent.Acknowledge(failedTry(first, 3, "secret\x00"+strings.Repeat("é", 9000)))
	testwait.Eventually(t, "the status", func() bool { return strings.Contains(reasonOf("first"), "(failed tries: 3); the last error: secret") })
	if got := reasonOf("first"); len(got) > 1000 {
		t.Errorf("the reason has %d bytes", len(got))
	}
	if got := reasonOf("second"); strings.Contains(got, "secret") {
		t.Errorf("the next message has the reason %q", got)
	}
	if s := gatewaytest.AwaitStatus(t, user, "first", aetherv1.MessageStatus_STATE_DELIVERED); strings.Contains(s.GetReason(), "secret") {
		t.Errorf("the sender reads %q", s.GetReason())
	}
	testwait.Eventually(t, "the list of backlogs", func() bool {
		list, _ := op.ListBacklogs(ctx, &adminv1.ListBacklogsRequest{Prefix: address})
		return len(list.GetBacklogs()) == 1 && list.GetBacklogs()[0].GetMessages() == 2 && list.GetBacklogs()[0].GetRetrying() == 1
	})
	testwait.Eventually(t, "the warning", func() bool { return retried() == 1 })
	if slow := c.A.Router.SlowDeliveries(0, 1); len(slow) != 1 || slow[0].Tries != 3 {
		t.Errorf("the slow deliveries are %+v", slow)
	}

	agent.Acknowledge(&aetherv1.DeliveryAck{UpTo: first})
	agent.Acknowledge(failedTry(first, 4, "a late report"))
	agent.Acknowledge(failedTry(second+1, 1, "never delivered"))
	if got := agent.Error().GetMessage(); !strings.Contains(got, "never delivered") {
		t.Errorf("the first error is %q", got)
	}
	if n := retried(); n != 0 {
		t.Errorf("%d messages are retried after the ack", n)
	}

	last := failedTry(second, math.MaxUint32, "hopeless")
	last.Nack = []*aetherv1.Nack{{DeliveryId: second, Requeue: true, DeadLetter: true, Reason: "hopeless"}}
	agent.Acknowledge(last)
	testwait.Eventually(t, "the dead letter", func() bool {
		list, _ := op.ListDeadLetters(ctx, &adminv1.ListDeadLettersRequest{})
		return len(list.GetDeadLetters()) == 1 && list.GetDeadLetters()[0].GetAttempts() == 10_000
	})

	plain := c.Agent(t, c.A, nil)
	plain.Acknowledge(failedTry(1, 1, "busy"))
	if got := plain.Error().GetMessage(); !strings.Contains(got, "needs the extension") {
		t.Errorf("a client without the extension reads %q", got)
	}
}
