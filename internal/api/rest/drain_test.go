//go:build integration

package rest_test

import (
	"slices"
	"testing"

	"github.com/aether-gateway/gateway/internal/api/httpapi/httpapitest"
	"github.com/aether-gateway/gateway/internal/api/rest"
	"github.com/aether-gateway/gateway/internal/cluster/presence/redis/redistest"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
)

func TestADrainEndsAStreamWithAnErrorAndAnotherGatewayContinuesIt(t *testing.T) {
	t.Parallel()
	shared, presence := gatewaytest.Shared(t), redistest.Aged(t).URL()
	a := httpapitest.Start(t, rest.New, shared, gatewaytest.WithRedis(t, presence))
	b := httpapitest.Start(t, rest.New, shared, gatewaytest.WithRedis(t, presence)).Serve()
	ann := a.User("ann").With("Accept", "text/event-stream")
	started := ann.Post("calls", say("slow"))
	path, first := started.Header.Get("Location")+"/events", started.Until("text")
	a.Frontend.Close(a.Ctx)
	for _, r := range []*httpapitest.Response{started, ann.Get(path).Want(200)} {
		if e := r.Until("error"); e.Name != "error" || e.At("error.retryable") != "true" {
			t.Errorf("at the drain: %v", e)
		}
	}
	ann.Post("calls", say("hi")).Want(503)
	continued := b.User("ann").With("Last-Event-ID", first.ID).Get(path)
	b.Proceed <- struct{}{}
	if events := slices.AppendSeq([]httpapitest.Event{first}, continued.Events); fold(events) != "one two" {
		t.Errorf("got %v", events)
	}
}
