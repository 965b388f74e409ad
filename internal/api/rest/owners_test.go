//go:build integration || race

package rest_test

import (
	"slices"
	"testing"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/api/httpapi/httpapitest"
	"github.com/aether-gateway/gateway/internal/api/rest"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
)

func TestOtherUsersAndEndUsersGetNothing(t *testing.T) {
	t.Parallel()
	s := httpapitest.Start(t, rest.New).Serve()
	service, narrow := s.As(s.ServiceToken("*")), s.As(s.ServiceToken("eu-*"))
	callers := []httpapitest.Client{
		s.User("ann"), s.User("bob"), service, narrow,
		service.With("Aether-End-User", "ann"), service.With("Aether-End-User", "bob"), narrow.With("Aether-End-User", "ann"),
	}
	for i, owner := range callers {
		asking := owner.With("Idempotency-Key", "k").Post(callAndWait, say("refund", `"context_id":"c"`)).Want(200)
		path := "calls/" + asking.At("id")
		end := owner.Get(path + "/events").Until("question")
		for _, other := range slices.Concat(callers[:i], callers[i+1:]) {
			other.Get(path).Want(404)
			other.Get(path + "?wait=1").Want(404)
			other.Get(path + "/events").Want(404)
			other.With("Last-Event-ID", end.ID).Get(path + "/events").Want(404)
			other.Post(path+"/cancel", "").Want(404)
			other.Post(path+"/messages", `{"text":"hi"}`).Want(404)
			other.Post(replyPath(asking), `{"text":"reject"}`).Want(404)
			other.Post("calls", say("hi", `"context_id":"c","replaces":"`+asking.At("id")+`"`)).Want(404, "error.field=replaces")
			other.Get("questions").Want(200, "questions.#=0")
			other.Get("conversations").Want(200, "conversations.#=0")
			other.Get("conversations/c").Want(404)
			other.Do("PATCH", "conversations/c", `{"title":"x"}`).Want(404)
			other.Do("DELETE", "conversations/c", "").Want(204)
		}
		owner.Post(path+"/messages", `{"text":"hi"}`).Want(204)
		owner.Post(replyPath(asking), `{"text":"approve"}`).Want(200, "text=Checked. Done: approve.")
		owner.Do("DELETE", "conversations/c", "").Want(204)
	}
}

func TestAServiceSharesItsCallsWithItsSDKAndKeepsItsFormerOnes(t *testing.T) {
	t.Parallel()
	s := httpapitest.Start(t, rest.New, gatewaytest.WithFiles(t)).Serve()
	// A credential for the one specifier http has the owner sv::web::http, which stored calls of any specifier may have.
	former, service := s.As(s.ServiceToken("http")), s.As(s.ServiceToken("*"))
	sdk := s.Connect(client.ServiceReplica("web"), s.ServiceToken("*"))
	former.Post(callAndWait, say("before", `"context_id":"old"`)).Want(200)
	asking := former.With("Idempotency-Key", "k").Post(callAndWait, say("refund")).Want(200)
	for _, contextID := range []string{"old", "new"} {
		answer, err := sdk.Call(s.Ctx, httpapitest.Agent, "sdk", client.InConversation(contextID))
		httpapitest.Check(t, err)
		service.Get("calls/"+answer.ID+"?wait=3600").Want(200, "text=sdk")
	}
	service.Post(callAndWait, say("history", `"context_id":"old"`)).Want(200, "text=caller=before;agent=before;")
	shared := service.Post(callAndWait, say("history", `"context_id":"new"`)).Want(200, "text=caller=sdk;agent=sdk;")
	_, err := sdk.Attach(s.Ctx, shared.At("id"))
	httpapitest.Check(t, err)

	service.Get("conversations").Want(200, "conversations.#=2")
	service.Get("conversations/old").Want(200, "calls.#=2", "calls.1.messages.0.text=before")
	service.Get("questions").Want(200, "questions.0.call_id="+asking.At("id"))
	service.With("Idempotency-Key", "k").Post("calls", say("refund")).Want(200, "id="+asking.At("id"))
	service.Post(replyPath(asking), `{"text":"approve"}`).Want(200, "status=completed")
	for _, uploader := range []httpapitest.Client{former, service} {
		uri := uploader.Do("PUT", "/files/ws/shop/a.json", "1").At("uri")
		service.Post(callAndWait, say("see", `"context_id":"old","files":[{"uri":"`+uri+`"}]`)).Want(200, "files.#=1")
	}
	service.With("Aether-End-User", "ann").Post(callAndWait, say("history", `"context_id":"old"`)).Want(200, "status=completed", "text=")
}
