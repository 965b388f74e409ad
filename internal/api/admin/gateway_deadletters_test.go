//go:build integration

package admin_test

import (
	"slices"
	"strings"
	"testing"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// nackAll nacks messages until each has used all its attempts.
func nackAll(agent *gatewaytest.Peer, messages int) {
	for range messages * retry.Default.MaxAttempts {
		agent.Acknowledge(&aetherv1.DeliveryAck{Nack: []*aetherv1.Nack{{DeliveryId: agent.Message().GetDeliveryId(), Requeue: true, RetryAfterMs: 1}}})
	}
}

// An operator at one gateway lists, replays and purges the dead letters of a receiver at the other.
// A replay happens once, through whichever gateway, and only if the sender still has permission
// (delivery rule S8).
func TestDeadLettersOnTwoGateways(t *testing.T) {
	t.Parallel()
	c := gatewaytest.NewCluster(t)
	agent, user := c.Agent(t, c.A, nil), c.User(t, c.B)
	opA, opB := gatewaytest.Operator(t, c.A.Addr, c.A.OperatorToken("ops")), gatewaytest.Operator(t, c.B.Addr, c.B.OperatorToken("ops"))
	ctx := gatewaytest.Within(t, waitLimit)
	list := func(op adminv1.AdminClient, want int) []*adminv1.DeadLetter {
		t.Helper()
		var all []*adminv1.DeadLetter
		for r := (&adminv1.ListDeadLettersRequest{PageSize: 2}); ; {
			page, err := op.ListDeadLetters(ctx, r)
			if err != nil {
				t.Fatal(err)
			}
			all = append(all, page.GetDeadLetters()...)
			r.PageToken = page.GetNextPageToken()
			if r.PageToken == "" {
				break
			}
		}
		if len(all) != want {
			t.Fatalf("%d dead letters, want %d: %v", len(all), want, all)
		}
		return all
	}
	list(opB, 0)
	user.Send(gatewaytest.WithID(gatewaytest.Chat(gatewaytest.Echo, "1", "1"), "m1"))
	user.Receipt()
	gatewaytest.SendNumbers(user, 2, 4)
	nackAll(agent, 4)
	// A dead letter is done for its receiver, but its status must not say that it was acknowledged.
	gatewaytest.AwaitStatus(t, user, "m1", aetherv1.MessageStatus_STATE_REFUSED)
	testwait.Eventually(t, "all are dead-lettered", func() bool { return c.A.Router.Stats().DeadLetters.Load() == 4 })
	all := list(opB, 4)
	at := map[string]*adminv1.DeadLetter{}
	for _, d := range all {
		at[string(d.GetMessage().GetPayload())] = d
	}
	if d := at["1"]; d.GetReason() != "rejected" || d.GetAttempts() != 20 || d.GetGivenUpAtMs() == 0 || d.GetMessage().GetMessageId() != "m1" ||
		d.GetMessage().GetSource() != "us::u::1" || d.GetMessage().GetTopic() != gatewaytest.Echo || len(d.GetMessage().GetMetadata()) != 0 {
		t.Errorf("got %v", d)
	}

	found, err := opB.FindMessage(ctx, &adminv1.FindMessageRequest{MessageId: "m1"})
	if err != nil || len(found.GetMessages()) != 1 || found.GetMessages()[0].GetState() != "given_up" {
		t.Errorf("its status: %v, %v", found, err)
	}
	sent, err := opB.ReplayDeadLetter(ctx, &adminv1.ReplayDeadLetterRequest{Position: at["1"].GetPosition()})
	if err != nil {
		t.Fatal(err)
	}
	m := agent.Message()
	if string(m.GetPayload()) != "1" || m.GetMessageId() != sent.GetMessageId() || !m.GetRedelivered() || m.GetSourceTopic() != "us::u::1" ||
		m.GetMetadata()["aether-replay-of"] != "m1" {
		t.Errorf("replayed as %v", m)
	}
	agent.Acknowledge(&aetherv1.DeliveryAck{UpTo: m.GetDeliveryId()})
	if _, err := opA.ReplayDeadLetter(ctx, &adminv1.ReplayDeadLetterRequest{Position: at["1"].GetPosition()}); status.Code(err) != codes.AlreadyExists {
		t.Errorf("replayed twice: %v", err)
	}
	list(opA, 3)
	// The status of the original leads to the replay.
	found, err = opB.FindMessage(ctx, &adminv1.FindMessageRequest{MessageId: "m1"})
	if err != nil || len(found.GetMessages()) != 1 || !strings.Contains(found.GetMessages()[0].GetReason(), "a replay gets a new message id") {
		t.Errorf("the status after the replay: %v, %v", found, err)
	}
	testwait.Eventually(t, "the audit log has both ids", func() bool {
		page, err := opB.ListAudit(ctx, &adminv1.ListAuditRequest{Kind: "operator"})
		return err == nil && slices.ContainsFunc(page.GetRecords(), func(r *adminv1.AuditRecord) bool {
			return r.GetDetail() == "replayed m1 as "+sent.GetMessageId()
		})
	})

	// A replay is checked against the current rules and the sender's current membership.
	rule, err := opA.AddRule(ctx, &adminv1.AddRuleRequest{Rule: &adminv1.Rule{
		Effect: "deny", Principal: "us::u::*", Action: "send", Address: "ag::w::*::*", Grammar: "strict",
	}})
	if err != nil {
		t.Fatal(err)
	}
	refused := func(says string) {
		t.Helper()
		_, err := opB.ReplayDeadLetter(ctx, &adminv1.ReplayDeadLetterRequest{Position: at["2"].GetPosition()})
		if status.Code(err) != codes.FailedPrecondition || !strings.Contains(err.Error(), says) {
			t.Errorf("got %v, want %q", err, says)
		}
	}
	testwait.Eventually(t, "the rule is known", func() bool { return len(c.B.Router.Rules().Set().Rules()) == 1 })
	refused("rule")
	if _, err := opA.RemoveRule(ctx, &adminv1.RemoveRuleRequest{Id: rule.GetRule().GetId()}); err != nil {
		t.Fatal(err)
	}
	if _, err := opA.RuleMember(ctx, &adminv1.RuleMemberRequest{Workspace: "w", User: "u", Ruling: store.OverrideOut.String()}); err != nil {
		t.Fatal(err)
	}
	testwait.Eventually(t, "the override is known", func() bool {
		return len(c.B.Router.Rules().Set().Rules()) == 0 && c.B.Router.Members().Barred("u", "w")
	})
	refused("no longer a member")

	if done, err := opA.PurgeDeadLetters(ctx, &adminv1.PurgeDeadLettersRequest{
		Extent: &adminv1.PurgeDeadLettersRequest_Position{Position: at["3"].GetPosition()},
	}); err != nil || done.GetPurged() != 1 {
		t.Errorf("purged %v: %v", done, err)
	}
	list(opB, 2)
	if _, err := opB.ReplayDeadLetter(ctx, &adminv1.ReplayDeadLetterRequest{Position: at["3"].GetPosition()}); status.Code(err) != codes.NotFound {
		t.Errorf("replay of a purged dead letter: %v", err)
	}
	if done, err := opB.PurgeDeadLetters(ctx, &adminv1.PurgeDeadLettersRequest{Extent: &adminv1.PurgeDeadLettersRequest_All{All: true}}); err != nil || done.GetPurged() != 2 {
		t.Errorf("purged %v: %v", done, err)
	}
	list(opA, 0)

	for _, r := range []*adminv1.PurgeDeadLettersRequest{{}, {Extent: &adminv1.PurgeDeadLettersRequest_All{}}} {
		if _, err := opA.PurgeDeadLetters(ctx, r); status.Code(err) != codes.InvalidArgument {
			t.Errorf("purged %v: %v", r, err)
		}
	}
	for _, r := range []*adminv1.ListDeadLettersRequest{{Reason: "nope"}, {PageToken: "-1"}} {
		if _, err := opA.ListDeadLetters(ctx, r); status.Code(err) != codes.InvalidArgument {
			t.Errorf("listed %v: %v", r, err)
		}
	}
}

// After a restart, only the dead-letter queue knows that a replayed or purged message was not acknowledged.
func TestRemovedDeadLetterIsNotAckedAfterARestart(t *testing.T) {
	t.Parallel()
	shared, ctx := gatewaytest.Shared(t), gatewaytest.Within(t, waitLimit)
	g := gatewaytest.Start(t, shared)
	agent := gatewaytest.MustDial(t, g.Addr, g.AgentToken("w", "echo"), gatewaytest.AgentInit("w", "echo", "1"))
	user := gatewaytest.MustDial(t, g.Addr, g.UserToken("u", "w"), gatewaytest.UserInit("u", "1"))
	for _, id := range []string{"replayed", "purged"} {
		user.Send(gatewaytest.WithID(gatewaytest.Chat(gatewaytest.Echo, id, id), id))
		user.Receipt()
		nackAll(agent, 1)
		gatewaytest.AwaitStatus(t, user, id, aetherv1.MessageStatus_STATE_REFUSED)
	}
	op := gatewaytest.Operator(t, g.Addr, g.OperatorToken("ops"))
	page, err := op.ListDeadLetters(ctx, &adminv1.ListDeadLettersRequest{})
	if len(page.GetDeadLetters()) != 2 {
		t.Fatalf("got %v, %v", page, err)
	}
	sent, err := op.ReplayDeadLetter(ctx, &adminv1.ReplayDeadLetterRequest{Position: page.GetDeadLetters()[0].GetPosition()})
	if err != nil {
		t.Fatal(err)
	}
	if _, err := g.Router.DeadLetters().Purge(ctx, 0, page.GetDeadLetters()[1].GetPosition()); err != nil {
		t.Fatal(err)
	}
	agent.Acknowledge(&aetherv1.DeliveryAck{UpTo: agent.Message().GetDeliveryId()})
	_, _ = agent.Leave(), user.Leave()
	g.Stop()

	g = gatewaytest.Start(t, shared)
	op = gatewaytest.Operator(t, g.Addr, g.OperatorToken("ops"))
	for id, want := range map[string]string{"replayed": "refused", "purged": "refused", sent.GetMessageId(): "acked"} {
		found, err := op.FindMessage(ctx, &adminv1.FindMessageRequest{MessageId: id, SinceMs: 1})
		if list := found.GetMessages(); len(list) != 1 || list[0].GetState() != want || strings.Contains(list[0].GetReason(), "dead-lettered") != (want == "refused") {
			t.Errorf("%s: got %v, %v, want %s", id, found, err, want)
		}
	}
}
