//go:build integration || race

package rest_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/api/httpapi/httpapitest"
	"github.com/aether-gateway/gateway/internal/api/rest"
)

func TestAnEmptyKeyIsRejected(t *testing.T) {
	t.Parallel()
	s := httpapitest.Start(t, rest.New).Serve()
	ann := s.User("ann")
	call := "calls/" + ann.Post(callAndWait, say("refund")).Want(200).At("id")
	ann.Do("PUT", "schedules/a", `{"every":3600,"call":`+say("hi")+"}").Want(200)
	for _, key := range []string{"", " "} {
		for path, body := range map[string]string{"calls": say("hi"), call + "/messages": `{"text":"more"}`, "schedules/a/run": ""} {
			ann.With("Idempotency-Key", key).Post(path, body).Want(400, "error.code=ERR_INVALID_ARGUMENT", "error.field=Idempotency-Key")
		}
	}
	s.WantCalls(1)
	if read := ann.Get(call).Want(200); strings.Contains(fmt.Sprint(read.JSON), "more") {
		t.Errorf("the message was stored: %v", read.JSON)
	}
}
