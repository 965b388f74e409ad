//go:build integration

package admin_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/status"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// These tests check that an operator acts only on what she has seen, and sees what has happened.

func TestMoveTaskChangesOnlyTheAttemptThatWasSeen(t *testing.T) {
	t.Parallel()
	d := openDesk(t)
	bot := d.serve("shop", func(_ context.Context, call *client.Call) error {
		if call.Attempt == 1 {
			return call.Fail("not yet")
		}
		return nil
	})
	id := d.say(d.user("ann", "shop"), bot, "pay", client.WithCallAttempts(1)).ID
	move := func(action string, seen int32, want codes.Code) {
		t.Helper()
		_, err := d.operator.MoveTask(d.Ctx, &adminv1.MoveTaskRequest{TaskId: id, Action: action, IfAttempt: seen})
		if status.Code(err) != want {
			t.Fatalf("%s of attempt %d: got %v, want %v", action, seen, err, want)
		}
	}
	move("retry", 1, codes.OK)
	move("cancel", 1, codes.Aborted)
	testwait.Eventually(t, "the retry has completed", func() bool {
		found, _ := d.operator.GetTask(d.Ctx, &adminv1.GetTaskRequest{TaskId: id})
		return found.GetTask().GetStatus() == "completed"
	})
	move("retry", 1, codes.Aborted)
	move("retry", 0, codes.Aborted)
	move("retry", 2, codes.OK)
}

func TestEndPositionSparesLaterMessages(t *testing.T) {
	t.Parallel()
	const offline = "ag::shop::absent::1"
	d := openDesk(t)
	ann := d.user("ann", "shop")
	sendUntil := func(backlog uint64, texts ...string) (topic *adminv1.Topic) {
		for _, text := range texts {
			_, err := ann.Send(d.Ctx, offline, []byte(text))
			check(t, err)
		}
		testwait.Eventually(t, "the backlog", func() bool {
			page, _ := d.operator.ListTopics(d.Ctx, &adminv1.ListTopicsRequest{Prefix: offline})
			return slices.ContainsFunc(page.GetTopics(), func(x *adminv1.Topic) bool { return x.GetBacklog() == backlog })
		})
		page, err := d.operator.ListTopics(d.Ctx, &adminv1.ListTopicsRequest{Prefix: offline})
		check(t, err)
		return page.GetTopics()[0]
	}
	shown := sendUntil(2, "a", "b")
	sendUntil(3, "later")
	_, err := d.operator.SkipMail(d.Ctx, &adminv1.SkipMailRequest{Address: offline, Extent: &adminv1.SkipMailRequest_ToPosition{ToPosition: shown.GetEndPosition()}})
	check(t, err)
	left, err := d.operator.PeekMail(d.Ctx, &adminv1.PeekMailRequest{Address: offline})
	check(t, err)
	if len(left.GetMessages()) != 1 || string(left.GetMessages()[0].GetPayload()) != "later" {
		t.Errorf("the backlog has %v", left)
	}
}

func TestFiltersOfDeadLettersAndFailedCalls(t *testing.T) { onBothStores(t, filterFailures) }

func filterFailures(t *testing.T, d desk) {
	ann := d.user("ann", "shop")
	for _, specifier := range []string{"1", "10"} {
		clerk, err := client.Connect(d.Ctx, client.Options{
			Addr: d.Addr, Identity: client.Agent("shop", "clerk", specifier), Token: d.AgentToken("shop", "clerk"),
			Handler: func(context.Context, *client.Message) error {
				return client.DeadLetter(fmt.Errorf("Échec [a*b] (c.d) of clerk %s!", specifier)) //nolint:revive // a handler's own wording
			},
		})
		check(t, err)
		t.Cleanup(func() { _ = clerk.Close(context.Background()) })
		_, err = ann.Send(d.Ctx, clerk.Address(), nil)
		check(t, err)
	}
	count := func(r *adminv1.ListDeadLettersRequest) int {
		page, err := d.operator.ListDeadLetters(d.Ctx, r)
		check(t, err)
		return len(page.GetDeadLetters())
	}
	testwait.Eventually(t, "both dead letters", func() bool { return count(&adminv1.ListDeadLettersRequest{}) == 2 })
	if n := count(&adminv1.ListDeadLettersRequest{Address: "ag::shop::clerk::1"}); n != 1 {
		t.Errorf("the address has %d dead letters", n)
	}
	for text, want := range map[string]int{"éCHEC [A*B] (C.D)": 2, "CLERK 1!": 1, "chec*clerk": 0, "cl.rk": 0, "cl?rk": 0, `\`: 0, strings.Repeat("k", 4096): 0} {
		if n := count(&adminv1.ListDeadLettersRequest{ErrorContains: text}); n != want {
			t.Errorf("%.20q finds %d dead letters, want %d", text, n, want)
		}
	}
	if _, err := d.operator.ListDeadLetters(d.Ctx, &adminv1.ListDeadLettersRequest{ErrorContains: strings.Repeat("k", 4097)}); status.Code(err) != codes.InvalidArgument {
		t.Errorf("a long filter: %v", err)
	}

	d.say(ann, d.serve("shop", func(_ context.Context, call *client.Call) error { return call.Fail("Échec") }), "pay")
	page, err := d.operator.RetryCalls(d.Ctx, &adminv1.RetryCallsRequest{ErrorContains: "éCHEC", DryRun: true})
	if len(page.GetCalls()) != 1 {
		t.Errorf("the retry selects %v: %v", page, err)
	}
}

func TestStaffSeeReplacedCallsUntilTheyAreDeleted(t *testing.T) { onBothStores(t, readReplacedCalls) }

func readReplacedCalls(t *testing.T, d desk) {
	bot, staff := d.serve("shop", func(context.Context, *client.Call) error { return nil }), d.viewer("shop")
	chat := client.InConversation("chat")
	for user, remove := range map[string]func(*client.Client) error{
		"ann": func(ann *client.Client) error { return ann.DeleteConversation(d.Ctx, "shop", "chat") },
		"bob": func(*client.Client) error {
			_, err := d.operator.EraseUser(d.Ctx, &adminv1.EraseUserRequest{User: "bob"})
			return err
		},
	} {
		customer := d.user(user, "shop")
		paid := d.say(customer, bot, "refund 4711", chat)
		repeat := d.say(customer, bot, "refund 4711", chat, client.Replacing(paid.ID))
		d.finds("4711", repeat.ID, paid.ID)
		results, err := staff.ListCalls(d.Ctx, &adminv1.ListCallsRequest{Search: "4711", Chats: true})
		check(t, err)
		if calls := results.GetCalls(); len(calls) != 2 || calls[0].GetReplaced() || !calls[1].GetReplaced() {
			t.Errorf("the search finds %v", calls)
		}
		for _, id := range []string{paid.ID, repeat.ID} {
			transcript, err := staff.GetTranscript(d.Ctx, &adminv1.GetTranscriptRequest{CallId: id})
			check(t, err)
			if len(transcript.GetEntries()) != 2 || !slices.Equal(transcript.GetReplaced(), []string{paid.ID}) {
				t.Errorf("the transcript is %v", transcript)
			}
		}

		check(t, remove(customer))
		d.finds("4711")
		if _, err := staff.GetTranscript(d.Ctx, &adminv1.GetTranscriptRequest{CallId: paid.ID}); status.Code(err) != codes.NotFound {
			t.Errorf("the replaced call of %s is left: %v", user, err)
		}
	}
}

func TestAuditNamesARuleByItsIDAndItsContent(t *testing.T) {
	t.Parallel()
	d := openDesk(t)
	added, err := d.operator.AddRule(d.Ctx, &adminv1.AddRuleRequest{
		Rule: &adminv1.Rule{Effect: "deny", Principal: "us::ann::*", Action: "send", Address: "ag::shop::vault::1", Grammar: "strict"},
	})
	check(t, err)
	_, err = d.operator.RemoveRule(d.Ctx, &adminv1.RemoveRuleRequest{Id: added.GetRule().GetId()})
	check(t, err)
	var records []*adminv1.AuditRecord
	testwait.Eventually(t, "both records", func() bool {
		page, _ := d.operator.ListAudit(d.Ctx, &adminv1.ListAuditRequest{Kind: "rule", Actor: "root"})
		records = slices.DeleteFunc(page.GetRecords(), func(r *adminv1.AuditRecord) bool { return !strings.HasPrefix(r.GetAction(), "rule ") })
		return len(records) == 2
	})
	want := fmt.Sprintf("%d: deny us::ann::* send ag::shop::vault::1 (strict)", added.GetRule().GetId())
	for _, r := range records {
		if r.GetTarget() != want {
			t.Errorf("%s names %q, want %q", r.GetAction(), r.GetTarget(), want)
		}
	}
}
