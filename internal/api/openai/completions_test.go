//go:build integration || race

package openai_test

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"go.uber.org/goleak"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/api/httpapi/httpapitest"
	"github.com/aether-gateway/gateway/internal/api/openai"
	"github.com/aether-gateway/gateway/internal/api/rest"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
	"github.com/aether-gateway/gateway/internal/task/conversation"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

const (
	completions  = "openai/chat/completions"
	content      = "choices.0.message.content"
	deltaContent = "choices.0.delta.content"
)

func start(t *testing.T, options ...gatewaytest.Option) *httpapitest.Shop {
	t.Helper()
	return httpapitest.Start(t, func(f *httpapi.Frontend) http.Handler {
		mux := http.NewServeMux()
		mux.Handle(openai.Pattern, openai.New(f))
		mux.Handle(rest.Path, rest.New(f))
		return mux
	}, options...)
}

// chat returns a body whose messages alternate between the user and the assistant.
func chat(texts ...string) string {
	var messages []string
	for i, text := range texts {
		messages = append(messages, fmt.Sprintf(`{"role":%q,"content":%q}`, []string{"user", "assistant"}[i%2], text))
	}
	return withMessages(strings.Join(messages, ","))
}

func withMessages(list string) string {
	return `{"model":"billing","temperature":1,"tools":[],"messages":[` + list + `]}`
}

func streamed(body string) string {
	return `{"stream":true,"stream_options":{"include_usage":true},` + body[1:]
}

// joined returns the values at a path of all events.
func joined(events []httpapitest.Event, path string) (text string) {
	for _, e := range events {
		text += e.At(path)
	}
	return text
}

func callPath(r *httpapitest.Response) string { return "calls/" + r.Header.Get("Aether-Call-Id") }

func TestOneModelCanBeRetrieved(t *testing.T) {
	t.Parallel()
	ann := start(t).Serve().User("ann")
	ann.Get("openai/models/"+httpapitest.Agent).Want(200, "id="+httpapitest.Agent, "object=model")
	ann.Get("openai/models/unknown").Want(404, "error.param=model")
}

func TestAStreamHasTheSameMessageAsAWholeResponse(t *testing.T) {
	t.Parallel()
	ann := start(t, gatewaytest.WithFiles(t)).Serve().User("ann")
	ann.Get("openai/models").Want(200, "data.0.id="+httpapitest.Agent)
	const text = "<b>\n\nbold\n\n{\n\"due\": 7}\n\n(2 bytes of image/png cannot be shown here.)"
	ann.Post(completions, chat("outputs")).Want(200, content+"="+text, "choices.0.message.reasoning_content=hm", "usage.total_tokens=37")
	events := slices.Collect(ann.Post(completions, streamed(chat("outputs"))).Events)
	for path, want := range map[string]string{deltaContent: text, "choices.0.delta.reasoning_content": "hm", "usage.total_tokens": "37", "choices.0.finish_reason": "stop"} {
		if joined(events, path) != want || events[len(events)-1].JSON != "[DONE]" {
			t.Errorf("%s is not %q in %v", path, want, events)
		}
	}
	ann.Post(completions, chat("fail")).Want(424, "error.code=call_failed", "error.message=out of ink")
	ann.Post(completions, streamed(chat("fail"))).Until("error.message")
	echoed := ann.Post(completions, withMessages(`{"role":"user","content":[{"type":"text","text":"see"},{"type":"image_url","image_url":{"url":"data:image/png;base64,AP8="}}]}`))
	ann.Get(callPath(echoed)).Want(200, "files.0.size=2", "files.0.media_type=image/png")
	if !strings.HasPrefix(echoed.At(content), "see\n\n[image](http://") {
		t.Errorf("the file has no link: %s", echoed.JSON)
	}
}

func TestEachClientGetsAFailureThatItDoesNotRetry(t *testing.T) {
	t.Parallel()
	ann := start(t).Serve().User("ann")
	for _, c := range []struct {
		header, value string
		status        int
		typeInStream  string
	}{
		{"User-Agent", "langchainjs-openai/1.0.0 (node/v20; linux; x64)", 400, "agent_error"},
		{"User-Agent", "OpenAI/JS 5.12.2", 400, "agent_error"}, // also @langchain/openai 0.6
		{"X-Stainless-Lang", "js", 400, "agent_error"},
		{"User-Agent", "ai/6.0.0 ai-sdk/provider-utils/4.0.0 runtime/node.js/20", 424, "invalid_request_error"},
		{"User-Agent", "OpenAI/Python 2.0.0", 424, "agent_error"},
	} {
		client := ann.With(c.header, c.value)
		client.Post(completions, chat("fail")).Want(c.status, "error.code=call_failed", "error.message=out of ink")
		last := client.Post(completions, streamed(chat("fail"))).Until("error.message")
		if last.At("error.type") != c.typeInStream || last.At("error.code") != "call_failed" {
			t.Errorf("%s: the stream ends with %s", c.value, last.JSON)
		}
	}
}

func TestHistoryComesFromTheCallerOrFromTheConversation(t *testing.T) {
	t.Parallel()
	s := start(t).Serve()
	ann := s.User("ann")
	ann.Post(completions, withMessages(`{"role":"system","content":"obey"},{"role":"user","content":"a"},{"role":"assistant","content":null},
		{"role":"tool","content":"paid"},{"role":"assistant","content":"b\n\n[//]: # (aether-question:gone/4-T)"},{"role":"user","content":"history"}`)).
		Want(200, content+"=caller=obey;caller=a;agent=b;")
	ann.Post(completions, chat("a", "b", "echo")).Want(200, content+"=echo")
	long := append(slices.Repeat([]string{"a", "b"}, 150), "y", "z", "history")
	ann.Post(completions, chat(long...)).Want(200, content+"="+strings.Repeat("caller=a;agent=b;", 98)+"caller=y;agent=z;")

	stored := ann.With("Aether-Conversation", "c")
	stored.Post(completions, chat("hi")).Want(200)
	second := stored.With("Aether-Message-Id", "2")
	for _, answerID := range []string{"first", "first", "regenerated", "first"} {
		second.With("Aether-Answer-Id", answerID).Post(completions, chat("made", "up", "history")).Want(200, content+"=caller=hi;agent=hi;")
	}
	s.WantCalls(6)
	ann.Get("conversations/c").Want(200, "calls.#=2")
	s.User("bob").With("Aether-Conversation", "c").Post(completions, chat("history")).Want(200, content+"=")
}

func TestAnAnswerWarnsOfAMessageThatTheAgentDoesNotGet(t *testing.T) {
	t.Parallel()
	ann := start(t).Serve().User("ann")
	stored := ann.With("Aether-Conversation", "c")
	for name, c := range map[string]struct {
		client httpapitest.Client
		body   string
		warns  bool
	}{
		"two new messages":    {stored, chat("order 7", "", "hi"), true},
		"an answered message": {stored, chat("order 7", "noted", "hi"), false},
		"a repeat":            {stored, chat("hi", "", "hi"), false},
		"a supplied history":  {ann, chat("order 7", "", "hi"), false},
	} {
		whole := c.client.Post(completions, c.body).Want(200, content+"=hi").At("choices.0.message.reasoning_content")
		inChunks := joined(slices.Collect(c.client.Post(completions, streamed(c.body)).Events), "choices.0.delta.reasoning_content")
		for _, reasoning := range []string{whole, inChunks} {
			if strings.Contains(reasoning, "only the last one") != c.warns {
				t.Errorf("%s: the reasoning is %q", name, reasoning)
			}
		}
	}
}

func TestEditedMessageReplacesItsEarlierVersion(t *testing.T) {
	t.Parallel()
	ann := start(t).Serve().User("ann").With("Aether-Conversation", "c")
	message := func(id, parent string) httpapitest.Client {
		return ann.With("Aether-Message-Id", id).With("Aether-Parent-Id", parent)
	}
	message("1", "").Post(completions, chat("typo")).Want(200)
	message("2", "").Post(completions, chat("hi")).Want(200)
	message("3", "answer-2").Post(completions, chat("hi", "hi", "mistake")).Want(200)
	message("4", "answer-3").Post(completions, chat("hi", "hi", "mistake", "mistake", "later")).Want(200)
	message("5", "answer-2").Post(completions, chat("hi", "hi", "history")).Want(200, content+"=caller=hi;agent=hi;")

	// A client that does not know the parent replaces nothing.
	message("6", "").Post(completions, chat("hi", "hi", "more")).Want(200)
	message("7", "{{PARENT}}").Post(completions, chat("hi")).Want(400, "error.param=Aether-Parent-Id")
	ann.Get("conversations/c").Want(200, "calls.#=3")
}

func TestOnlyTheOwnersNextMessageAnswersAQuestion(t *testing.T) {
	t.Parallel()
	s := start(t).Serve()
	service := s.As(s.ServiceToken("*"))
	ann := service.With("Aether-End-User", "ann")
	asked := ann.Post(completions, chat("refund")).At(content)
	if !strings.HasPrefix(asked, "Checked. \n\nRefund?\n\nReply with one of: approve, reject\n\n[//]") {
		t.Fatalf("the question is %q", asked)
	}
	// The agent echoes a message that is no reply.
	for _, other := range []httpapitest.Client{service, service.With("Aether-End-User", "bob"), s.User("ann")} {
		other.Post(completions, chat("refund", asked, "reject")).Want(200, content+"=reject")
	}
	ann.Post(completions, chat("refund", asked, "hi", "hi", "reject")).Want(200, content+"=reject")
	if got := ann.Post(completions, chat("refund", asked+" more", "reject")).At(content); !strings.HasPrefix(got, "Text was added") || !strings.HasSuffix(got, "\n\nreject") {
		t.Errorf("with text after the marker: %q", got)
	}
	ann.With("Aether-Side-Request", "title_generation").Post(completions, chat("refund", asked, "reject")).Want(400, "error.param=Aether-Side-Request")
	again := ann.Post(completions, chat("refund", asked, "why?")).At(content)
	if !strings.HasPrefix(again, "Your reply was not accepted") {
		t.Fatalf("after another text than a choice: %q", again)
	}
	for _, reply := range []string{" Approve\n", "reject"} {
		events := slices.Collect(ann.Post(completions, streamed(chat("refund", again, reply))).Events)
		if joined(events, deltaContent) != "Done: approve." {
			t.Errorf("after %q: %v", reply, events)
		}
	}

	first := ann.Post(completions, chat("twice")).At(content)
	for range 2 {
		if got := ann.Post(completions, chat("twice", first, "yes")).At(content); !strings.HasPrefix(got, "Second?") {
			t.Errorf("a reply to the first question got %q", got)
		}
	}
}

func TestAReplyCanBeSentAgainAfterAnError(t *testing.T) {
	t.Parallel()
	ann := start(t).Serve().User("ann")
	const user = `{"role":"user","content":"approve"}`
	for _, between := range []string{user, user + `,{"role":"assistant","content":""}`, `{"role":"system","content":"It is noon."}`} {
		asked := fmt.Sprintf(`{"role":"assistant","content":%q},%s,`, ann.Post(completions, chat("refund")).At(content), between)
		for range 2 { // the question is open, and then closed
			ann.Post(completions, withMessages(asked+user)).Want(200, content+"=Done: approve.")
		}
		// The user has stopped the answer to the reply, and goes on.
		ann.Post(completions, withMessages(asked+user+`,{"role":"user","content":"hi"}`)).Want(200, content+"=hi")
	}
}

func TestARetryGetsItsCallBesideOthersOfTheSamePerson(t *testing.T) {
	t.Parallel()
	s := start(t).Serve()
	ann := s.User("ann")
	retry := ann.With("X-Stainless-Retry-Count", "1")
	slow := ann.Post(completions, streamed(chat("slow")))
	ended := ann.Post(completions, chat("hi")).Want(200)
	ann.Post(completions, chat("ho")).Want(200)
	if callPath(retry.Post(completions, streamed(chat("slow")))) != callPath(slow) {
		t.Error("the retry of an open call has started another one")
	}
	if callPath(retry.Post(completions, chat("hi"))) == callPath(ended) {
		t.Error("a request has got a call that had ended before the caller's newest one")
	}
}

func TestAStreamSaysWhyItsCallIsQueued(t *testing.T) {
	t.Parallel()
	clock := &gatewaytest.Clock{}
	s := start(t, gatewaytest.WithClock(clock)).Serve()
	chatting := s.User("ann").With("Aether-Conversation", "c")
	chatting.Post(completions, streamed(chat("slow"))).Until(deltaContent)
	queued := chatting.Post(completions, streamed(chat("hi")))
	clock.Forward(10 * time.Second)
	const reasoning = "choices.0.delta.reasoning_content"
	if got := queued.Until(reasoning).At(reasoning); !strings.Contains(got, "conversation") {
		t.Errorf("the reason is %q", got)
	}
}

func TestADrainDoesNotAskForARetryThatWouldRunTheAgentAgain(t *testing.T) {
	t.Parallel()
	s := start(t).Serve()
	drained := s.User("ann").Post(completions, streamed(chat("slow")))
	drained.Until(deltaContent)
	s.Frontend.Close(s.Ctx)
	if got := drained.Until("error").At("error.message"); strings.Contains(got, "retry") || !strings.Contains(got, drained.Header.Get("Aether-Call-Id")) {
		t.Errorf("the error is %q", got)
	}
}

func TestARetryGetsItsCallOnlyIfThatIsCertain(t *testing.T) {
	t.Parallel()
	clock := &gatewaytest.Clock{}
	s := start(t, gatewaytest.WithClock(clock)).Serve()
	ann, service := s.User("ann"), s.As(s.ServiceToken("*"))
	retry := func(c httpapitest.Client) httpapitest.Client { return c.With("X-Stainless-Retry-Count", "1") }
	endUser, keyed := service.With("Aether-End-User", "ann"), service.With("Idempotency-Key", "k")
	for name, c := range map[string]struct {
		first, second httpapitest.Client
		suffix        string
		pause         time.Duration
		same          bool
	}{
		"a user":               {first: ann, second: retry(ann), same: true},
		"an end user":          {first: endUser, second: retry(endUser), same: true},
		"a key":                {first: keyed, second: keyed, same: true},
		"no retry":             {first: ann, second: ann},
		"another end user":     {first: endUser, second: retry(service.With("Aether-End-User", "bob"))},
		"another body":         {first: ann, second: retry(ann), suffix: "!"},
		"another conversation": {first: ann.With("Aether-Conversation", "c"), second: retry(ann)},
		"a late retry":         {first: ann, second: retry(ann), pause: 61 * time.Second},
	} {
		first := c.first.Post(completions, chat(name)).Want(200)
		clock.Forward(c.pause)
		second := c.second.Post(completions, chat(name+c.suffix)).Want(200, content+"="+name+c.suffix)
		if same := callPath(first) == callPath(second); same != c.same {
			t.Errorf("%s: the same call is %t", name, same)
		}
	}
	keyed.Post(completions, chat("other", "history", "a key")).Want(409)
}

func TestARetryOfASharedOwnerIsRejectedIfItMayRunTwice(t *testing.T) {
	t.Parallel()
	clock := &gatewaytest.Clock{}
	s := start(t, gatewaytest.WithClock(clock)).Serve()
	service := s.As(s.ServiceToken("*"))
	retry := service.With("X-Stainless-Retry-Count", "1")
	service.Post(completions, chat("hi")).Want(200)
	service.Post(completions, chat("another visitor's")).Want(200)
	retry.Post(completions, chat("hi")).Want(400, "error.param=Idempotency-Key")
	s.WantCalls(2)
	retry.Post(completions, chat("its first try was lost")).Want(200)
	clock.Forward(61 * time.Second)
	retry.Post(completions, chat("hi")).Want(200)
}

func TestUserNamesTheEndUserOfAService(t *testing.T) {
	t.Parallel()
	s := start(t).Serve()
	service := s.As(s.ServiceToken("*"))
	chatting := service.With("Aether-Conversation", "c")
	with := func(member, text string) string { return "{" + member + "," + chat(text)[1:] }
	chatting.Post(completions, with(`"user":"ann"`, "secret")).Want(200)
	chatting.Post(completions, with(`"user":"bob"`, "history")).Want(200, content+"=")
	chatting.Post(completions, with(`"safety_identifier":"cy"`, "history")).Want(200, content+"=")
	service.With("Aether-End-User", "ann").Get("conversations/c").Want(200, "calls.#=1")

	// The header wins, and a user's token names her already.
	chatting.With("Aether-End-User", "dee").Post(completions, with(`"user":"ann"`, "history")).Want(200, content+"=")
	s.User("eve").With("Aether-Conversation", "c").Post(completions, with(`"user":{"id":"ann"}`, "history")).Want(200, content+"=")
	for _, unusable := range []string{`{"id":"ann"}`, `"{{USER_ID}}"`, `"\ud800"`, `"` + strings.Repeat("x", 257) + `"`} {
		chatting.Post(completions, with(`"user":`+unusable, "hi")).Want(400, "error.param=user")
	}

	// The service's own conversation would seem to vanish, unless the end user has one of that id.
	chatting.Post(completions, with(`"user":null`, "own")).Want(200)
	chatting.Post(completions, with(`"user":""`, "history")).Want(200, content+"=caller=own;agent=own;")
	chatting.Post(completions, with(`"user":"fay"`, "hi")).Want(400, "error.param=Aether-End-User")
	chatting.Post(completions, with(`"user":"ann"`, "history")).Want(200, content+"=caller=secret;agent=secret;")
}

func TestAnEditKeepsTheCallsThatHaveRunATool(t *testing.T) {
	t.Parallel()
	ann := start(t).Serve().User("ann").With("Aether-Conversation", "c")
	message := func(id, parent string) httpapitest.Client {
		return ann.With("Aether-Message-Id", id).With("Aether-Parent-Id", parent)
	}
	message("1", "").Post(completions, chat("hi")).Want(200)
	message("2", "answer-1").Post(completions, chat("outputs")).Want(200)
	for i := range conversation.DefaultPage {
		message(fmt.Sprint("later-", i), fmt.Sprint("answer-later-", i)).Post(completions, chat("later")).Want(200)
	}
	wantCalls := func(besideLater int) {
		t.Helper()
		ann.Get("conversations/c?limit=100").Want(200, fmt.Sprint("calls.#=", conversation.DefaultPage+besideLater))
	}
	message("3", "").Post(completions, chat("an edit before the tool")).Want(200)
	wantCalls(3)
	message("2", "answer-1").With("Aether-Answer-Id", "regenerated").Post(completions, chat("outputs")).Want(200)
	wantCalls(4)

	// An open call without a tool is replaced, whatever has run before it.
	message("4", "answer-2").Post(completions, streamed(chat("slow"))).Until(deltaContent)
	message("5", "answer-2").Post(completions, chat("edited")).Want(200)
	wantCalls(5)
}

func TestOnlyTheHangUpOfItsOwnStreamCancelsACall(t *testing.T) {
	t.Parallel()
	s := start(t).Serve()
	ann := s.User("ann")
	stopped := ann.Post(completions, streamed(chat("slow")))
	stopped.Until(deltaContent)
	stopped.Body.Close()
	ann.Get(callPath(stopped)+"?wait=3600").Want(200, "status=cancelled",
		"error.message=the call has ended as cancelled, because its client closed the stream or lost the connection")

	keyed := ann.With("Idempotency-Key", "k")
	drained := keyed.Post(completions, streamed(chat("slow")))
	attached := keyed.Post(completions, streamed(chat("slow")))
	attached.Until(deltaContent)
	attached.Body.Close()
	ann.Post(completions, chat("hi")).Want(200)
	s.Frontend.Close(s.Ctx)
	if e := drained.Until("error"); e.At("error.code") != "ERR_UNAVAILABLE" {
		t.Errorf("at the drain: %v", e)
	}
	s.Proceed <- struct{}{}
	answer, err := s.Connect(client.User("ann", "1"), s.UserToken("ann", "shop")).Attach(s.Ctx, drained.Header.Get("Aether-Call-Id"))
	httpapitest.Check(t, err)
	text, err := answer.Text(s.Ctx)
	if text != "one two" || err != nil {
		t.Errorf("after the drain: %q, %v", text, err)
	}
}

func TestBadInputNamesItsFieldAndStartsNoCall(t *testing.T) {
	t.Parallel()
	s := start(t)
	ann := s.User("ann")
	withPart := func(part string) string { return withMessages(`{"role":"user","content":[` + part + `]}`) }
	for field, body := range map[string]string{
		"body":                                  `{`,
		"stream":                                `{"stream":"yes"}`,
		"n":                                     `{"n":2}`,
		"model":                                 `{"messages":[{"role":"user","content":"hi"}]}`,
		"messages":                              chat("hi", "ho"),
		"messages[0].role":                      withMessages(`{"role":"king"},{"role":"user","content":"hi"}`),
		"messages[0].content":                   withMessages(`{"role":"user","content":7}`),
		"messages[0].content[0].type":           withPart(`{"type":"smell"}`),
		"messages[0].content[0].image_url.url":  withPart(`{"type":"image_url","image_url":{"url":"` + s.URL + `"}}`),
		"messages[0].content[0].file.file_data": withPart(`{"type":"file","file":{"file_id":"1"}}`),
	} {
		ann.Post(completions, body).Want(400, "error.type=invalid_request_error", "error.param="+field)
	}
	ann.Post(completions, chat("hi")).Want(404, "error.param=model")
	ann.Post("openai/responses", chat("hi")).Want(404)
	s.WantCalls(0)
}
