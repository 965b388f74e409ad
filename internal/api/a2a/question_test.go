//go:build integration || race

package a2a_test

import (
	"context"
	"strings"
	"testing"

	"github.com/a2aproject/a2a-go/v2/a2a"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/api/a2a/a2atest"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
)

const questionKey, tokenKey = "aether.question", "aether.question_token"

func replyTo(task *a2a.Task, question any, text string) *a2a.SendMessageRequest {
	r := ask(text, task.ID)
	r.Message.Metadata = map[string]any{questionKey: question}
	return r
}

func TestReplyNamesItsQuestion(t *testing.T) {
	t.Parallel()
	s := openShop(t)
	for binding := range a2atest.Bindings {
		t.Log(binding)
		c := s.Client(binding, a2atest.Path, s.UserToken("ann", "shop"))
		task := s.Send(c, ask("plan", ""))
		first := task.Metadata[questionKey]
		var second, token any
		for event, err := range c.SendStreamingMessage(s.Ctx, replyTo(task, first, "plan")) {
			second = a2atest.Must(event, err)(t).Meta()[questionKey]
			token = event.Meta()[tokenKey]
		}
		for question, says := range map[any]string{first: "ERR_STALE_QUESTION", "one": questionKey, 0: questionKey, nil: questionKey, -1: questionKey, 1.5: questionKey} {
			inRequest := ask("yes", task.ID)
			inRequest.Metadata = map[string]any{questionKey: question}
			for _, r := range []*a2a.SendMessageRequest{replyTo(task, question, "yes"), inRequest} {
				_, err := c.SendMessage(s.Ctx, r)
				if wantError(t, err, a2a.ErrInvalidParams); err != nil && !strings.Contains(err.Error(), says) {
					t.Errorf("a reply to question %v: %v", question, err)
				}
			}
		}
		both := replyTo(task, second, "Ann")
		both.Metadata = map[string]any{questionKey: first}
		_, err := c.SendMessage(s.Ctx, both)
		wantError(t, err, a2a.ErrInvalidParams)
		both.Metadata[questionKey] = second
		if open := a2atest.Must(c.GetTask(s.Ctx, &a2a.GetTaskRequest{ID: task.ID}))(t).Metadata[questionKey]; open == nil || open != second {
			t.Errorf("the task has question %v, and its last update %v", open, second)
		}
		for wrong, says := range map[any]string{task.Metadata[tokenKey]: "ERR_STALE_QUESTION", "": tokenKey, 7: tokenKey} {
			both.Metadata[tokenKey] = wrong
			_, err = c.SendMessage(s.Ctx, both)
			if err == nil || !strings.Contains(err.Error(), says) {
				t.Errorf("a reply with the token %v: %v", wrong, err)
			}
		}
		both.Metadata[tokenKey] = token
		want(t, s.Send(c, both), a2a.TaskStateCompleted, "Planned. Planned. Ann owes nothing.", "")
	}
}

func TestNewAttemptKeepsTheFinishedTurns(t *testing.T) {
	t.Parallel()
	s := connectShop(t, &client.Card{MaxAttempts: 2}, httpapi.Options{}).serve()
	c := s.As("ann")
	id := s.Send(c, ask("plan", "")).ID
	want(t, a2atest.Read(t, c.SendStreamingMessage(s.Ctx, ask("flaky", id)), nil), a2a.TaskStateCompleted, "Planned. flaky owes nothing.", "")
	want(t, s.Await(c, id, a2atest.Ended), a2a.TaskStateCompleted, "Planned. flaky owes nothing.", "")
}

func TestInputModesDoNotRejectAnOfferedChoice(t *testing.T) {
	t.Parallel()
	s, done := connectShop(t, &client.Card{InputModes: []string{"application/json"}}, httpapi.Options{}), make(chan struct{})
	go func() {
		defer close(done)
		_ = s.agent.Serve(s.Ctx, func(ctx context.Context, call *client.Call) error {
			if _, err := call.Ask(ctx, "Ship?", client.AskChoices("yes")); err != nil {
				return err
			}
			_, err := call.Ask(ctx, "Where?")
			return err
		}, client.ServeResumable())
	}()
	t.Cleanup(func() { <-done })
	ann, order := s.As("ann"), ask("", "")
	order.Message.Parts[0] = a2a.NewDataPart(map[string]any{"order": 7})
	id := s.Send(ann, order).ID
	reply := ask("yes", id)
	for range 2 { // the second is a retry
		want(t, s.Send(ann, reply), a2a.TaskStateInputRequired, "", "Where?")
	}
	_, err := ann.SendMessage(s.Ctx, ask("yes", id))
	wantError(t, err, a2a.ErrUnsupportedContentType)
}
