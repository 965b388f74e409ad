package a2a_test

import (
	"strings"
	"testing"

	"github.com/a2aproject/a2a-go/v2/a2a"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/internal/api/a2a/a2atest"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
)

func TestContextFollowsTheAgentsWhenBusy(t *testing.T) {
	t.Parallel()
	s := connectShop(t, &client.Card{}, httpapi.Options{}).serve(client.ServeWhenBusy(client.BusyReject))
	c := s.As("ann")
	running := s.Await(c, s.Submit(c, "slow").ID, begun)
	next := func() *a2a.SendMessageRequest {
		r := ask("hi", "")
		r.Message.ContextID = running.ContextID
		return r
	}
	if _, err := c.SendMessage(s.Ctx, next()); err == nil || !strings.Contains(err.Error(), "409") {
		t.Errorf("a second message returns %v", err)
	}
	s.proceed <- struct{}{}
	s.Await(c, running.ID, a2atest.Ended)
	want(t, s.Send(c, next()), a2a.TaskStateCompleted, "<hi>", "")
}
