//go:build integration || race

package a2a_test

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/a2aproject/a2a-go/v2/a2a"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/api/a2a/a2atest"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
)

func TestAnApproverRepliesAndSeesOnlyTheQuestion(t *testing.T) {
	t.Parallel()
	s := openResumable(t, func(ctx context.Context, call *client.Call) error {
		_, _ = call.WriteString("secret")
		for _, question := range []string{"Read?", "Drop?"} {
			reply, err := call.Ask(ctx, question, client.AskChoices("yes", "no"), client.AskApprovers("boss"))
			if err != nil {
				return err
			}
			_, _ = fmt.Fprint(call, " ", reply.By, ":", reply.Text)
		}
		return nil
	})
	for binding := range a2atest.Bindings {
		t.Log(binding)
		ann, boss, request := s.As("ann"), s.Client(binding, a2atest.Path, s.UserToken("boss", "shop")), ask("secret", "")
		request.Message.ContextID = "secret"
		id := s.Send(ann, request).ID
		get := &a2a.GetTaskRequest{ID: id}
		hides := func(result any, err error) {
			t.Helper()
			if encoded, _ := json.Marshal(result); err != nil || strings.Contains(string(encoded), "secret") {
				t.Fatalf("the approver got %s, %v", encoded, err)
			}
		}
		first, err := boss.GetTask(s.Ctx, get)
		hides(first, err)
		want(t, first, a2a.TaskStateInputRequired, "", "Read?")
		hides(a2atest.Read(t, boss.SubscribeToTask(s.Ctx, &a2a.SubscribeToTaskRequest{ID: id}), nil), nil)
		_, err = boss.CancelTask(s.Ctx, &a2a.CancelTaskRequest{ID: id})
		wantError(t, err, a2a.ErrTaskNotFound)
		_, err = boss.SendMessage(s.Ctx, ask("maybe", id))
		wantError(t, err, a2a.ErrInvalidParams)
		for user, path := range map[string]string{"eve": a2atest.Path, "boss": "/a2a/ag/shop/billing/2/"} {
			other := s.Client(binding, path, s.UserToken(user, "shop"))
			_, err = other.GetTask(s.Ctx, get)
			wantError(t, err, a2a.ErrTaskNotFound)
			_, err = other.SendMessage(s.Ctx, replyTo(first, first.Metadata[questionKey], "yes"))
			wantError(t, err, a2a.ErrTaskNotFound)
		}

		yes := ask("yes", id)
		hides(boss.SendMessage(s.Ctx, yes))
		second := s.Await(ann, id, func(task *a2a.Task) bool { return task.Status.State == a2a.TaskStateInputRequired })
		hides(boss.SendMessage(s.Ctx, yes))
		_, err = boss.SendMessage(s.Ctx, replyTo(first, first.Metadata[questionKey], "yes"))
		wantErrorWith(t, err, a2a.ErrInvalidParams, "ERR_STALE_QUESTION")
		for event, err := range boss.SendStreamingMessage(s.Ctx, replyTo(second, second.Metadata[questionKey], "no")) {
			hides(event, err)
		}
		want(t, s.Await(ann, id, a2atest.Ended), a2a.TaskStateCompleted, "secret boss:yes boss:no", "")
		hides(boss.SendMessage(s.Ctx, yes))
		_, err = boss.GetTask(s.Ctx, get)
		wantError(t, err, a2a.ErrTaskNotFound)
	}
}

func TestARetriedReplyAnswersNoLaterQuestion(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	c := s.As("ann")
	task := s.Send(c, ask("plan", ""))
	named, plain := replyTo(task, task.Metadata[questionKey], "plan"), ask("plan", task.ID)
	s.Send(c, named)
	s.Send(c, plain)
	for range 33 { // more than the operation ids that a task keeps
		task = s.Send(c, ask("plan", task.ID))
	}
	withContext := *plain.Message
	named.Message.Metadata, withContext.ContextID = nil, task.ContextID
	for _, retry := range []*a2a.SendMessageRequest{plain, named, {Message: &withContext}} {
		if open := s.Send(c, retry).Metadata[questionKey]; open != task.Metadata[questionKey] {
			t.Fatalf("a retry has answered question %v", task.Metadata[questionKey])
		}
	}
}

func TestACallRuleLeavesAnOpenQuestionItsReplyAndNothingElse(t *testing.T) {
	t.Parallel()
	s := openResumable(t, func(ctx context.Context, call *client.Call) error {
		_, err := call.Ask(ctx, "Refund?")
		if err == nil {
			<-ctx.Done()
		}
		return err
	})
	ann := s.As("ann")
	task := s.Send(ann, ask("refund", ""))
	operator := gatewaytest.Operator(t, s.Addr, s.OperatorToken("olga"))
	rule := &adminv1.Rule{Effect: "deny", Grammar: "strict", Principal: "us::ann::*", Action: "call", Address: "tb::shop::billing"}
	a2atest.Must(operator.AddRule(s.Ctx, &adminv1.AddRuleRequest{Rule: rule}))(t)
	send := func(r *a2a.SendMessageRequest) error {
		r.Config = &a2a.SendMessageConfig{ReturnImmediately: true}
		_, err := ann.SendMessage(s.Ctx, r)
		return err
	}

	yes := ask("yes", task.ID)
	for range 2 { // the second is a retry
		if err := send(yes); err != nil {
			t.Fatalf("the reply got %v", err)
		}
	}
	for _, r := range []*a2a.SendMessageRequest{ask("more", ""), ask("more", task.ID)} {
		if err := send(r); err == nil || !strings.Contains(err.Error(), "403") {
			t.Errorf("a message with the task id %q got %v", r.Message.TaskID, err)
		}
	}
	wantErrorWith(t, send(replyTo(task, task.Metadata[questionKey], "more")), a2a.ErrInvalidParams, "already answered")
}
