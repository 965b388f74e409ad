//go:build integration || race

package rest_test

import (
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/api/httpapi/httpapitest"
	"github.com/aether-gateway/gateway/internal/api/rest"
)

func TestAnApproverReadsWhoHasDecided(t *testing.T) {
	t.Parallel()
	s := httpapitest.Start(t, rest.New)
	s.Serve()
	ann, boss := s.User("ann"), s.User("boss")
	ask := func(text string) (call, question string) {
		asking := ann.Post(callAndWait, say(text)).Want(200)
		call = "calls/" + asking.At("id")
		return call, call + "/questions/" + asking.At("question.id")
	}

	_, approved := ask("refund boss")
	boss.Get(approved).Want(200, "status=open", "by=", "answered_at=")
	boss.Post(approved, `{"data":{"choice":"approve","note":"Only for Ann."}}`).Want(204)
	decided := boss.Get(approved).Want(200, "status=answered", "by=boss", "choice=approve", "note=")
	if decided.At("answered_at") == "" {
		t.Errorf("the decision has no time: %s", decided.JSON)
	}
	ann.Get(approved).Want(200, "by=boss")
	s.User("bob").Get(approved).Want(404)
	boss.Get(approved + "x").Want(404)
	boss.Get(approved[:strings.LastIndex(approved, "/")]+"/x").Want(400, "error.field=question")

	call, withdrawn := ask("refund boss")
	ann.Post(call+"/cancel", "").Want(200)
	boss.Get(withdrawn).Want(200, "status=closed", "by=")

	_, first := ask("twice")
	ann.Post(first+"?wait=3600", `{"text":"a secret"}`).Want(200, "question.text=Second?")
	ann.Get(first).Want(200, "status=answered", "by=ann", "choice=")
	boss.Get(first).Want(404)
}
