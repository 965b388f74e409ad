package openai_test

import (
	"context"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/aether-gateway/gateway/client"
)

func TestTheChatGoesOnWhileAManagerDecides(t *testing.T) {
	t.Parallel()
	s := start(t).Serve()
	for _, conversation := range []string{"", "stored"} {
		ann, boss := s.User("ann").With("Aether-Conversation", conversation), s.User("boss")
		var texts []string
		say := func(text, wantStart string, wantMarkers int) (path string) {
			t.Helper()
			texts = append(texts, text)
			r := ann.Post(completions, streamed(chat(texts...)))
			got := joined(slices.Collect(r.Events), deltaContent)
			if !strings.HasPrefix(got, wantStart) || strings.Count(got, "aether-question:") != wantMarkers {
				t.Fatalf("the answer to %q is %q", text, got)
			}
			texts = append(texts, got)
			return callPath(r)
		}
		first := say("refund boss", "Checked. \n\nRefund?\n\nThis request is pending.", 1)
		say("approve", "approve\n\n", 1)
		second := say("refund boss", "Checked. ", 2)
		say("refund", "Checked. \n\nRefund?\n\nReply with one of", 3)
		say("reject", "Done: reject.", 2)

		keyed, hello := ann.With("Idempotency-Key", "key"+conversation), chat(append(texts, "hello")...)
		before := keyed.Post(completions, hello).Want(200)
		boss.Post(first+"/questions/"+boss.Get(first).At("question.id"), `{"text":"approve"}`).Want(204)
		ann.Get(first+"?wait=3600").Want(200, "status=completed")
		retry := keyed.Post(completions, hello).Want(200)
		if callPath(retry) != callPath(before) || !strings.HasPrefix(retry.At(content), "Done: approve.\n\nhello") {
			t.Errorf("the retry gets %s: %s", callPath(retry), retry.JSON)
		}

		say("history", "Done: approve.\n\ncaller=", 1)
		if got := texts[len(texts)-1]; !strings.Contains(got, "agent=Done: approve.;") {
			t.Errorf("the agent does not learn the result: %q", got)
		}
		ann.Post(second+"/cancel", "").Want(200)
		say("well?", "An earlier request was not completed: ", 0)
		say("bye", "bye", 0)
	}
}

func TestAMessageDoesNotAnswerTheUnseenQuestionAfterAnApproval(t *testing.T) {
	t.Parallel()
	s := start(t)
	askBoth := func(ctx context.Context, call *client.Call) error {
		_, err := call.Ask(ctx, "Refund?", client.AskApprovers("boss"))
		if err == nil {
			_, err = call.Ask(ctx, "Which account?")
		}
		return err
	}
	var serving sync.WaitGroup
	t.Cleanup(serving.Wait)
	agent := s.Connect(client.Agent("shop", "billing", "1"), s.AgentToken("shop", "billing"))
	serving.Go(func() { _ = agent.Serve(s.Ctx, askBoth, client.ServeResumable()) })

	ann, boss := s.User("ann"), s.User("boss")
	first := ann.Post(completions, chat("refund")).Want(200)
	path := callPath(first)
	boss.Post(path+"/questions/"+boss.Get(path).At("question.id"), `{"text":"approve"}`).Want(204)
	ann.Get(path+"?wait=3600").Want(200, "question.text=Which account?")
	second := ann.Post(completions, chat("refund", first.At(content), "hello")).At(content)
	if !strings.Contains(second, "send your message again.\n\nWhich account?") {
		t.Fatalf("the answer is %q", second)
	}
	ann.Post(completions, chat("refund", first.At(content), "hello", second, "mine")).Want(200)
	ann.Get(path).Want(200, "status=completed")
	s.WantCalls(1)
}
