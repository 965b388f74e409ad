//go:build integration

package admin_test

import (
	"regexp"
	"strings"
	"testing"
	"time"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// The consumers are on one gateway, and the operator asks another.
func TestOperatorReadsHandlersErrorsUntilAnErasure(t *testing.T) {
	t.Parallel()
	c := gatewaytest.NewCluster(t)
	ctx := t.Context()
	op := gatewaytest.Operator(t, c.B.Addr, c.B.OperatorToken("ops"))
	status := func(id string) (reasons string) {
		found, _ := op.FindMessage(ctx, &adminv1.FindMessageRequest{MessageId: id})
		for _, m := range found.GetMessages() {
			reasons += m.GetReason()
		}
		return reasons
	}
	page := func(address string) (reasons string) {
		explained, _ := op.ExplainAddress(ctx, &adminv1.ExplainAddressRequest{Address: address})
		for _, m := range explained.GetMessages() {
			reasons += m.GetReason()
		}
		return reasons
	}
	says := func(read func(string) string, key, pattern string) {
		t.Helper()
		testwait.Eventually(t, key+": "+pattern, func() bool { return regexp.MustCompile(pattern).MatchString(read(key)) })
	}
	user := c.User(t, c.A)
	worker := gatewaytest.MustDial(t, c.A.Addr, c.A.Token(auth.Claims{Kind: auth.KindTask, Workspaces: []string{"w"}, Impl: "job", Spec: "*"}), &aetherv1.InitConnection{
		Identity: &aetherv1.InitConnection_Task{Task: &aetherv1.TaskIdentity{Workspace: "w", Implementation: "job"}},
		Delivery: &aetherv1.DeliveryOptions{AckMode: aetherv1.AckMode_ACK_MODE_CLIENT},
	})
	consumers := map[string]*gatewaytest.Peer{gatewaytest.Echo: c.Agent(t, c.A, nil), "tb::w::job": worker}
	var sender string
	for address, consumer := range consumers {
		deliver := func(id string) uint64 {
			user.Send(gatewaytest.WithID(gatewaytest.Chat(address, id, id), id))
			user.Receipt()
			m := consumer.Message()
			sender = m.GetSourceTopic()
			return m.GetDeliveryId()
		}
		nack := func(n *aetherv1.Nack) { consumer.Acknowledge(&aetherv1.DeliveryAck{Nack: []*aetherv1.Nack{n}}) }
		bothSay := func(pattern string) {
			says(status, "retry "+address, pattern)
			says(page, address, pattern)
		}
		nack(&aetherv1.Nack{DeliveryId: deliver("drop " + address), Reason: "secret 1"})
		says(status, "drop "+address, "the handler's reason: secret 1$")

		id := deliver("retry " + address)
		bothSay(`has had it for (\dm)?\d+s`)
		nack(&aetherv1.Nack{DeliveryId: id, Requeue: true, Reason: "secret 2"})
		id = consumer.Message().GetDeliveryId()
		bothSay("nacks: 1.*has had it for.*the last error: secret 2$")
		if s := gatewaytest.AwaitStatus(t, user, "retry "+address, aetherv1.MessageStatus_STATE_DELIVERED); strings.Contains(s.GetReason(), "secret") {
			t.Errorf("the sender reads %q", s.GetReason())
		}

		nack(&aetherv1.Nack{DeliveryId: id, Requeue: true, RetryAfterMs: time.Hour.Milliseconds(), Reason: "secret\x00" + strings.Repeat("é", 9000)})
		bothSay("nacks: 2")
		_ = consumer.Leave()
		bothSay(`the last error: secret.é{200,256} \[truncated\]$`)
	}
	testwait.Eventually(t, "the count", func() bool {
		totals, _ := op.Totals(ctx, &adminv1.TotalsRequest{WithWarnings: true})
		return totals.GetFailures().GetRetriedMessages() == 2 && len(totals.GetFailures().GetRetried()) == 2 && totals.GetFailures().GetRetriedAddresses() == 2
	})

	if _, err := op.EraseUser(ctx, &adminv1.EraseUserRequest{User: strings.Split(sender, "::")[1]}); err != nil {
		t.Fatal(err)
	}
	for address := range consumers {
		if left := status("drop "+address) + status("retry "+address) + page(address); left == "" || strings.Contains(left, "secret") {
			t.Errorf("after the erasure: %q", left)
		}
		rows, err := c.A.Router.Inspector().Retries(ctx, address)
		if err != nil || len(rows) != 1 || rows[0].LastError != "" {
			t.Errorf("the store has %+v, %v", rows, err)
		}
	}
}
