//go:build integration || race

package openai_test

import (
	"context"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/api/httpapi/httpapitest"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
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
		boss.Post(first+"/questions/"+boss.Get(first).At("question.id"), `{"data":{"choice":"approve","note":"Sorry."}}`).Want(204)
		const result = "About \"refund boss\":\n(The reply has the note \"Sorry.\".)\nDone: approve."
		ann.Get(first+"?wait=3600").Want(200, "status=completed")
		retry := keyed.Post(completions, hello).Want(200)
		if callPath(retry) != callPath(before) || !strings.HasPrefix(retry.At(content), result+"\n\nhello") {
			t.Errorf("the retry gets %s: %s", callPath(retry), retry.JSON)
		}

		say("history", result+"\n\ncaller=", 1)
		if got := texts[len(texts)-1]; !strings.Contains(got, "Done: approve.;") {
			t.Errorf("the agent does not learn the result: %q", got)
		}
		ann.Post(second+"/cancel", "").Want(200)
		say("well?", "About \"refund boss\":\n\nThat request was not completed: ", 0)
		say("bye", "bye", 0)
	}
}

func TestAMessageDoesNotAnswerAQuestionThatWasShownAsAManagers(t *testing.T) {
	t.Parallel()
	s := start(t).Serve()
	ann := s.User("ann")
	pending := ann.Post(completions, chat("refund boss")).At(content)
	operator := gatewaytest.Operator(t, s.Addr, s.OperatorToken("olga"))
	_, err := operator.ReassignCalls(s.Ctx, &adminv1.ReassignCallsRequest{Approver: "boss", NewApprover: "ann"})
	httpapitest.Check(t, err)

	asked := ann.Post(completions, chat("refund boss", pending, "approve")).At(content)
	if !strings.Contains(asked, "Reply with one of") {
		t.Fatalf("the answer is %q; want the question", asked)
	}
	ann.Post(completions, chat("refund boss", asked, "reject")).Want(200, content+"=Done: reject.")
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

func TestAPaymentWaitsInTheBackground(t *testing.T) {
	t.Parallel()
	s := start(t).Serve()
	ann := s.User("ann").With("Aether-Background", "true")
	for name, stream := range map[string]bool{"whole": false, "streamed": true} {
		keyed, first, path := ann.With("Idempotency-Key", name), "", ""
		for range 2 { // the second request is a retry
			if stream {
				r := keyed.Post(completions, streamed(chat("pay")))
				first, path = joined(slices.Collect(r.Events), deltaContent), callPath(r)
			} else {
				r := keyed.Post(completions, chat("pay")).Want(200)
				first, path = r.At(content), callPath(r)
			}
			if !strings.HasPrefix(first, "This request is pending.") {
				t.Fatalf("%s: the answer is %q", name, first)
			}
		}
		second := ann.Post(completions, chat("pay", first, "hello")).Want(200).At(content)
		s.As("").Post(<-s.Callbacks, "{}").Want(200)
		ann.Get(path+"?wait=3600").Want(200, "status=completed")
		third := ann.Post(completions, chat("pay", first, "hello", second, "well?")).At(content)
		if !strings.HasPrefix(second, "hello") || third != "About \"pay\":\n2 bytes of application/json\n\nwell?" {
			t.Errorf("%s: the next answers are %q and %q", name, second, third)
		}
	}
	s.User("ann").With("Aether-Background", "soon").Post(completions, chat("pay")).Want(400)
}

func TestAnAnswerSaysThatAnotherModelOrConversationLeavesACallBehind(t *testing.T) {
	t.Parallel()
	s := start(t).Serve()
	var serving sync.WaitGroup
	t.Cleanup(serving.Wait)
	renamed := s.Connect(client.Agent("shop", "refunds", "1"), s.AgentToken("shop", "refunds"))
	serving.Go(func() {
		_ = renamed.Serve(s.Ctx, func(_ context.Context, call *client.Call) error {
			_, err := call.WriteString("approve")
			return err
		})
	})
	ann := s.User("ann")
	for _, request := range []string{"refund boss", "refund"} {
		asked := ann.Post(completions, chat(request)).Want(200)
		reply := chat(request, asked.At(content), "approve")
		toRenamed := strings.Replace(reply, "billing", "ag::shop::refunds::1", 1)
		for _, r := range []*httpapitest.Response{ann.Post(completions, toRenamed), ann.With("Aether-Conversation", "copy").Post(completions, reply)} {
			notice, answer, _ := strings.Cut(r.Want(200).At(content), "\n\n")
			if !strings.Contains(notice, asked.Header.Get("Aether-Call-Id")) || answer != "approve" {
				t.Errorf("after %q, the answer is %q", request, r.At(content))
			}
		}
		ann.Get(callPath(asked)).Want(200, "status=waiting_input")
		if request == "refund" { // a closed question needs no notice
			ann.Post(completions, reply).Want(200, content+"=Done: approve.")
			ann.Post(completions, toRenamed).Want(200, content+"=approve")
		}
	}
}
