//go:build integration || race

package rest_test

import (
	"cmp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/api/httpapi/httpapitest"
	"github.com/aether-gateway/gateway/internal/api/rest"
	"github.com/aether-gateway/gateway/internal/cluster/presence/redis/redistest"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
)

// fold returns the text that a reader has after events.
func fold(events []httpapitest.Event) (text string) {
	for _, e := range events {
		switch e.Name {
		case "text":
			text += e.At("text")
		case "reset":
			text = ""
		}
	}
	return text
}

func TestAStreamContinuesAfterEachOfItsEvents(t *testing.T) {
	t.Parallel()
	ann := httpapitest.Start(t, rest.New).Serve().User("ann").With("Accept", "text/event-stream")
	for _, c := range []struct{ request, text, status, others string }{
		{"flaky", "attempt 2", "completed", "call reset end"},
		{"outputs", "<b>\n\nbold", "completed", "call output tool_call usage usage data data end"},
		{"refund", "Checked. ", "waiting_input", "call end"},
		{"fail", "", "failed", "call end"},
	} {
		events := slices.Collect(ann.Post("calls", say(c.request, `"attempts":2`)).Want(200).Events)
		var others []string
		for _, e := range events {
			if e.Name != "text" && e.Name != "status" && e.Name != "queued" {
				others = append(others, e.Name)
			}
		}
		path, end := "calls/"+events[0].At("id")+"/events", events[len(events)-1]
		if fold(events) != c.text || end.At("status") != c.status || strings.Join(others, " ") != c.others {
			t.Fatalf("%s: %v", c.request, events)
		}
		lastID := ""
		for i, e := range events[:len(events)-1] {
			lastID = cmp.Or(e.ID, lastID)
			joined := slices.AppendSeq(slices.Clone(events[:i+1]), ann.With("Last-Event-ID", lastID).Get(path).Want(200).Events)
			if fold(joined) != c.text || joined[len(joined)-1].JSON != end.JSON {
				t.Errorf("%s, cut after event %d: %v", c.request, i, joined)
			}
		}
		ann.With("Last-Event-ID", end.ID).Get(path).Want(204)
	}
}

func TestAStreamContinuesAfterAQuestion(t *testing.T) {
	t.Parallel()
	ann := httpapitest.Start(t, rest.New).Serve().User("ann").With("Accept", "text/event-stream")
	started := ann.Post("calls", say("refund"))
	path, asked := started.Header.Get("Location"), started.Until("question")
	for _, r := range []*httpapitest.Response{
		ann.Post(path+"/questions/"+asked.At("question.id"), `{"text":"approve"}`),
		ann.With("Last-Event-ID", asked.ID).Get(path + "/events"),
	} {
		if events := slices.Collect(r.Events); fold(events) != "Done: approve." {
			t.Errorf("%s: %v", r.Request.Method, events)
		}
	}
}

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

func TestAnExpiredTokenEndsAStreamWithAnError(t *testing.T) {
	t.Parallel()
	clock := &gatewaytest.Clock{}
	s := httpapitest.Start(t, rest.New, gatewaytest.WithClock(clock))
	started := s.User("ann").With("Accept", "text/event-stream").Post("calls", say("hi")).Want(200)
	clock.Forward(2 * time.Hour)
	if e := started.Until("error"); e.At("error.code") != "ERR_UNAUTHENTICATED" {
		t.Errorf("got %v", e)
	}
}
