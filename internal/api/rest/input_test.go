//go:build integration || race

package rest_test

import (
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/api/httpapi/httpapitest"
	"github.com/aether-gateway/gateway/internal/api/rest"
)

func TestOnlyAPostWithTheWholeTokenContinuesACall(t *testing.T) {
	t.Parallel()
	s := httpapitest.Start(t, rest.New).Serve()
	ann, provider := s.User("ann"), s.As("of another system")
	s.User("bob").Post("calls", say("pay")).Want(202)
	bobs := strings.Split(<-s.Callbacks, ".")
	call := "calls/" + ann.Post("calls", say("pay", `"context_id":"c"`)).Want(202).At("id")
	path := <-s.Callbacks
	anns := strings.Split(path, ".")

	for _, wrong := range []string{anns[0], path[:len(path)-1], path + "0", anns[0] + ".." + anns[2], anns[0] + "." + bobs[1] + "." + bobs[2]} {
		ann.Post(wrong, "forged").Want(404, "error.code=ERR_NOT_FOUND")
	}
	provider.Get(path).Want(405)
	provider.With("Origin", "https://other.example").Post(path, "page").Want(403)
	provider.With("Content-Encoding", "gzip").Post(path, "packed").Want(400, "error.field=Content-Encoding")
	provider.With("Content-Type", strings.Repeat("x", 257)).Post(path, "odd").Want(400, "error.field=Content-Type")
	ann.Post(call+"/messages", `{"text":"I paid"}`).Want(204)
	ann.Get("questions").Want(200, "questions.#=0")

	provider.Post(path+"?attempt=1", "secret").Want(200)
	shown := ann.Get(call+"?wait=3600").Want(200, "text=6 bytes of application/json; I paid").JSON + ann.Get("conversations/c").JSON
	for e := range ann.Get(call + "/events").Events {
		shown += e.JSON
	}
	if strings.Contains(string(shown), anns[2]) || strings.Contains(string(shown), "secret") {
		t.Errorf("the caller got the token or the body: %s", shown)
	}
	provider.Post(path, "secret").Want(200)
	provider.Post(path, "late").Want(410)
	ann.Do("DELETE", "conversations/c", "").Want(204)
	provider.Post(path, "later").Want(410)
}

func TestAMessageAnswersNoQuestionAndStaysUnread(t *testing.T) {
	t.Parallel()
	s := httpapitest.Start(t, rest.New).Serve()
	ann, boss := s.User("ann"), s.User("boss")
	asking := ann.Post(callAndWait, say("refund boss", `"context_id":"c"`)).Want(200)
	call, approve := "calls/"+asking.At("id"), `{"text":"approve"}`
	keyed := ann.With("Idempotency-Key", "k")
	keyed.Post(call+"/messages", approve).Want(204)
	keyed.Post(call+"/messages", approve).Want(204)
	keyed.Post(call+"/messages", `{"text":"other"}`).Want(409, "error.code=ERR_KEY_REUSED")
	ann.Post(call+"/messages", `{"text":""}`).Want(400, "error.field=text")
	boss.Post(call+"/messages", approve).Want(404)
	ann.Post(call+"/messages", `{"txt":"hi"}`).Want(400, "error.field=txt")
	ann.Get("conversations/c").Want(200, "calls.0.question.id="+asking.At("question.id"),
		"calls.0.messages.#=4", "calls.0.messages.2.text=approve", "calls.0.messages.2.unread=true")

	boss.Post(replyPath(asking), `{"text":"reject"}`).Want(204)
	ann.Get(call+"?wait=3600").Want(200, "text=Checked. Done: reject.")
	keyed.Post(call+"/messages", approve).Want(204)
	ann.Post(call+"/messages", approve).Want(409, "error.code=ERR_TURN_ENDED")
}
