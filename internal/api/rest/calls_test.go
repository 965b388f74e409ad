//go:build integration || race

package rest_test

import (
	"fmt"
	"strings"
	"testing"

	"go.uber.org/goleak"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/api/httpapi/httpapitest"
	"github.com/aether-gateway/gateway/internal/api/rest"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

const callAndWait = "calls?wait=3600"

// say returns the body of a call with further members.
func say(text string, members ...string) string {
	return "{" + strings.Join(append(members, fmt.Sprintf(`"to":%q,"text":%q`, httpapitest.Agent, text)), ",") + "}"
}

func replyPath(asking *httpapitest.Response) string {
	return "calls/" + asking.At("id") + "/questions/" + asking.At("question.id") + "?wait=3600"
}

func TestCallsAndTheirOptions(t *testing.T) {
	t.Parallel()
	s := httpapitest.Start(t, rest.New, gatewaytest.WithFiles(t))
	ann := s.User("ann")
	keyed := ann.With("Idempotency-Key", "k")
	queued := keyed.Post("calls", say("hi")).Want(202, "status=queued")
	ann.Post(callAndWait, say("late", `"deadline":0.001`)).Want(200, "status=failed")
	s.Serve()
	ann.Get(queued.Header.Get("Location")+"?wait=3600").Want(200, "status=completed", "text=hi")
	keyed.Post("calls", say("hi")).Want(200, "id="+queued.At("id"), "text=hi")
	keyed.Post("calls", say("other")).Want(409, "error.code=ERR_KEY_REUSED", "error.field=Idempotency-Key")
	ann.Post("calls/"+queued.At("id")+"/cancel", "").Want(200, "status=completed")

	ann.Post(callAndWait, `{"to":"ag::shop::billing::1","text":null,"data":{"n":12345678901234567891}}`).Want(200, `text=application/json{"n":12345678901234567891}`)
	ann.Post(callAndWait, say("outputs", `"metadata":{"a":"b"}`)).Want(200, "text=<b>\n\nbold", "outputs.reasoning=hm", "metadata.a=b",
		"data.#=2", "data.0.json.due=7", "data.1.base64=AP8=", "usage.input_tokens=13", "usage.output_tokens=24")
	failed := ann.Post(callAndWait, say("flaky", `"attempts":1`))
	failed.Want(200, "status=failed", "error.message=the agent could not complete the call "+failed.At("id"))

	uri := ann.Do("PUT", "/files/ws/shop/a.json", "[1]").Want(200).At("uri")
	withFiles := say("see", `"files":[{"uri":"`+uri+`"},{"name":"b.png","base64":"AP8"}]`)
	echoed := ann.Post(callAndWait, withFiles).Want(200, "text=see", "data=", "files.0.name=a.json", "files.1.size=2", "files.1.media_type=image/png")
	if !strings.HasPrefix(echoed.At("files.0.url"), s.URL+"/files/") {
		t.Errorf("a file has no link: %s", echoed.JSON)
	}
	s.User("bob").Post("calls", withFiles).Want(403, "error.field=files[0].uri")

	ann.Post(callAndWait, say("hi", `"context_id":"\ufffd\ud83d\ude00"`)).Want(200, "context_id=\ufffd😀")
	ann.Post(callAndWait, `{"to":"billing","context_id":"cut","text":"\ud83d"}`).Want(200, "text=\ufffd")

	slow := ann.Post("calls", say("slow", `"context_id":"c"`)).Want(202)
	ann.Post("calls", say("hi", `"context_id":"c","when_busy":"reject"`)).Want(409, "error.code=ERR_CONVERSATION_BUSY")
	ann.Post("calls/"+slow.At("id")+"/cancel", "").Want(200, "status=cancelled")
	ann.Post(callAndWait, say("history", `"context_id":"c","replaces":"`+slow.At("id")+`"`)).Want(200, "status=completed", "text=")
}

func TestAnEditRemovesNoCallAfterItsLastSeen(t *testing.T) {
	t.Parallel()
	ann := httpapitest.Start(t, rest.New).Serve().User("ann")
	first := ann.Post(callAndWait, say("hi", `"context_id":"c"`)).Want(200).At("id")
	second := ann.Post(callAndWait, say("hi", `"context_id":"c"`)).Want(200).At("id")
	edit := func(lastSeen string) string {
		return say("history", `"context_id":"c","replaces":"`+first+`","last_seen":"`+lastSeen+`"`)
	}
	ann.Post(callAndWait, edit(first)).Want(409, "error.code=ERR_CONVERSATION_CHANGED")
	ann.Post(callAndWait, edit(second)).Want(200, "status=completed", "text=")
}

func TestAReplyReachesOnlyItsQuestion(t *testing.T) {
	t.Parallel()
	s := httpapitest.Start(t, rest.New).Serve()
	ann, boss := s.User("ann"), s.User("boss")
	first := ann.Post(callAndWait, say("twice")).Want(200, "status=waiting_input", "question.text=First?")
	ann.Post(strings.Replace(replyPath(first), "?", "X?", 1), `{"text":"yes"}`).Want(409, "error.code=ERR_STALE_QUESTION")
	for range 2 {
		ann.Post(replyPath(first), `{"text":"yes"}`).Want(200, "question.text=Second?")
	}
	ann.Post(replyPath(first), `{"text":"no"}`).Want(409, "error.code=ERR_STALE_QUESTION")

	asking := ann.Post(callAndWait, say("refund boss")).Want(200, "text=Checked. ", "question.approvers=[boss]")
	path := "calls/" + asking.At("id")
	ann.Post(replyPath(asking), `{"text":"approve"}`).Want(403)
	boss.Get("questions").Want(200, "questions.#=1", "questions.0.question.id="+asking.At("question.id"))
	boss.Get(path).Want(200, "text=", "question.choices=[approve reject]")
	boss.Get(path + "/events").Want(404)
	boss.Post(replyPath(asking), `{"text":"maybe"}`).Want(400, "error.field=text")
	boss.Post(replyPath(asking), `{"data":{"choice":"approve","note":"fine"}}`).Want(204)
	ann.Get(path+"?wait=3600").Want(200, "text=Checked. Done: approve.", "question=")
	boss.Post(replyPath(asking), `{"text":"reject"}`).Want(409, "error.code=ERR_STALE_QUESTION")
	boss.Get(path).Want(404)
}

func TestAnEndUsersInboxNamesWhoAsks(t *testing.T) {
	t.Parallel()
	s := httpapitest.Start(t, rest.New).Serve()
	for specifiers, service := range map[string]string{"*": "sv::web", "eu": "sv::web::eu"} {
		web := s.As(s.ServiceToken(specifiers))
		ann, maria := web.With("Aether-End-User", "ann"), web.With("Aether-End-User", "maria")
		request := say("refund " + service + "#maria")
		s.User("bob").Post(callAndWait, request).Want(200)
		asking := ann.Post(callAndWait, request).Want(200, "status=waiting_input")
		maria.Get("questions").Want(200, "questions.#=2", "questions.0.caller="+service+"#ann", "questions.1.caller=bob")
		ann.Post(replyPath(asking), `{"text":"approve"}`).Want(403)
		maria.Get("calls/" + asking.At("id") + "/events").Want(404)
		for range 2 {
			maria.Post(replyPath(asking), `{"text":"approve"}`).Want(204)
		}
		ann.Get("calls/"+asking.At("id")+"?wait=3600").Want(200, "text=Checked. Done: approve.")
	}
}

func TestListsHavePages(t *testing.T) {
	t.Parallel()
	s := httpapitest.Start(t, rest.New).Serve()
	s.Connect(client.Agent("shop", "sales", "1"), s.AgentToken("shop", "sales"))
	ann := s.User("ann")
	agents := ann.Get("agents?limit=1").Want(200, "agents.#=1", "agents.0.address="+httpapitest.Agent)
	ann.Get("agents?page_token="+agents.At("next_page_token")).Want(200, "agents.0.name=sales", "next_page_token=")

	const path, member = "conversations/a%2Fb", `"context_id":"a/b"`
	ann.Post(callAndWait, say("hi", member)).Want(200)
	asking := ann.Post(callAndWait, say("refund", member)).Want(200)
	ann.Do("PATCH", path, `{"title":"Money"}`).Want(204)
	ann.Get("conversations").Want(200, "conversations.0.title=Money", "conversations.0.waiting.call_id="+asking.At("id"))
	ann.Get(path).Want(200, "calls.0.question.id="+asking.At("question.id"))
	ann.Post(replyPath(asking), `{"text":"reject"}`).Want(200)
	newest := ann.Get(path+"?limit=1").Want(200, "calls.#=1", "calls.0.messages.#=5", "calls.0.messages.0.role=caller", "calls.0.messages.1.text=Checked. ",
		"calls.0.messages.2.question.text=Refund?", "calls.0.messages.3.by=ann", "calls.0.messages.4.text=Done: reject.")
	ann.Get(path+"?page_token="+newest.At("next_page_token")).Want(200, "calls.#=1", "calls.0.messages.1.text=hi")
	ann.Do("DELETE", path, "").Want(204)
	ann.Get(path).Want(404)
	ann.Get("calls/" + asking.At("id")).Want(404)
}

func TestBadInputNamesItsFieldAndStartsNoCall(t *testing.T) {
	t.Parallel()
	s := httpapitest.Start(t, rest.New)
	ann := s.User("ann")
	invalid := func(r *httpapitest.Response, field string) {
		t.Helper()
		r.Want(400, "error.code=ERR_INVALID_ARGUMENT", "error.field="+field)
	}
	for _, c := range [][2]string{
		{"body", ``},
		{"body", `null`},
		{"body", say("hi") + "x"},
		{"body", "{\"to\":\"a\",\"text\":\"\xff\"}"},
		{"to", `{"text":"hi"}`},
		{"to", `{"to":"ag::lab::a::1","text":"hi"}`},
		{"to", `{"to":"us::bob::1","text":"hi"}`},
		{"text", `{"to":"billing"}`},
		{"text", `{"to":"billing","text":1}`},
		{"data", say("hi", `"data":1`)},
		{"end_user", say("hi", `"end_user":"bob"`)},
		{"context_id", say("hi", `"context_id":"\u0000"`)},
		{"context_id", say("hi", `"context_id":"`+strings.Repeat("é", 200)+`"`)},
		{"context_id", say("hi", `"context_id":"a\ud83d"`)},
		{"attempts", say("hi", `"attempts":1.5`)},
		{"deadline", say("hi", `"deadline":-1`)},
		{"when_busy", say("hi", `"when_busy":"wait"`)},
		{"replaces", say("hi", `"replaces":"x"`)},
		{"last_seen", say("hi", `"context_id":"c","last_seen":"x"`)},
		{"media_type", say("hi", `"media_type":"application/json"`)},
		{"metadata.a", say("hi", `"metadata":{"a":1}`)},
		{"metadata", say("hi", `"metadata":{"a":"`+strings.Repeat("x", 20_000)+`"}`)},
		{"files[0]", say("hi", `"files":[{}]`)},
		{"files[0].uri", say("hi", `"files":[{"uri":"`+s.URL+`"}]`)},
		{"files[0].base64", say("hi", `"files":[{"base64":"!"}]`)},
	} {
		invalid(ann.Post("calls", c[1]), c[0])
	}
	for query, field := range map[string]string{"wait=soon": "wait", "wait=-1": "wait", "wait=1&wait=2": "wait", "stream=true": "stream"} {
		invalid(ann.Post("calls?"+query, say("hi")), field)
	}
	for header, value := range map[string]string{"Content-Type": "text/plain", "Idempotency-Key": strings.Repeat("k", 257), "Aether-End-User": "bob"} {
		invalid(ann.With(header, value).Post("calls", say("hi")), header)
	}
	invalid(s.As(s.ServiceToken("*")).With("Aether-End-User", "").Post("calls", say("hi")), "Aether-End-User")
	invalid(ann.Post("calls/x/questions/3", `{"text":"yes"}`), "question")
	invalid(ann.With("Last-Event-ID", "7").Get("calls/x/events"), "Last-Event-ID")
	invalid(ann.Get("conversations?page_token=x"), "page_token")
	ann.Get("calls").Want(405, "error.field=method")
	ann.Get("nothing").Want(404, "error.code=ERR_NOT_FOUND")
	s.WantCalls(0)
}

func TestTheDocumentIsPublic(t *testing.T) {
	t.Parallel()
	httpapitest.Start(t, rest.New).As("invalid").Get("/v1/openapi.json").Want(200, "paths./v1/ws/{workspace}/calls.post.operationId=create_call",
		"paths./files/ws/{workspace}/{name}.put.operationId=upload_file", "components.schemas.ScheduleInfo.properties.every.type=integer",
		"components.schemas.CallRequest.required=[to]", "components.schemas.Call.properties.status.type=string")
}
