//go:build integration || race

package rest_test

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/aether-gateway/gateway/internal/api/httpapi/httpapitest"
	"github.com/aether-gateway/gateway/internal/api/rest"
	"github.com/aether-gateway/gateway/internal/gateway/gatewaytest"
)

func TestSchedulesBelongToTheirOwner(t *testing.T) {
	t.Parallel()
	s := httpapitest.Start(t, rest.New, gatewaytest.WithFiles(t))
	service := s.As(s.ServiceToken("*"))
	ann := service.With("Aether-End-User", "ann")
	body := `{"every":3600,"call":` + say("hi", `"context_id":"c","deadline":1.5,"when_busy":"queue","files":[{"base64":"AP8="}]`) + "}"
	created := ann.Do("PUT", "schedules/a", body).Want(200, "next.#=3", "call.text=hi", "call.deadline=1.5", "call.when_busy=queue", "call.metadata=")
	ann.Do("PUT", "schedules/a", string(created.JSON)).Want(200, "next.0="+created.At("next.0"), "call.files.#=1")
	sameFile := say("hi", `"files":[{"uri":"`+created.At("call.files.0.uri")+`"}]`)
	ann.Do("PUT", "schedules/b", `{"cron":"0 8 * * *","timezone":"UTC","paused":true,"call":`+sameFile+"}").Want(200, "paused=true", "next.#=0")
	for _, other := range []httpapitest.Client{service, service.With("Aether-End-User", "bob"), s.User("ann")} {
		other.Get("schedules/a").Want(404)
		other.Get("schedules").Want(200, "schedules.#=0")
		other.Do("PUT", "schedules/a", `{"every":60,"call":`+sameFile+"}").Want(403, "error.field=call.files[0].uri")
		other.Do("PUT", "schedules/a", body).Want(200)
		other.Do("DELETE", "schedules/a", "").Want(204)
		other.Get("schedules/a").Want(404)
		other.Do("DELETE", "conversations/c", "").Want(204)
	}
	first := ann.Get("schedules?limit=1").Want(200, "schedules.#=1", "schedules.0.next.0="+created.At("next.0"))
	ann.Get("schedules?page_token="+first.At("next_page_token")).Want(200, "schedules.0.name=b", "next_page_token=")
	ann.Do("DELETE", "conversations/c", "").Want(204)
	ann.Get("schedules").Want(200, "schedules.#=1", "schedules.0.name=b")
}

func TestABadScheduleNamesItsField(t *testing.T) {
	t.Parallel()
	ann := httpapitest.Start(t, rest.New).User("ann")
	for timing, field := range map[string]string{
		`"paused":true`:                         "cron",
		`"cron":"* * * * *","every":60`:         "cron",
		`"cron":"0 0 30 2 *"`:                   "cron",
		`"cron":"61 * * * *"`:                   "cron",
		`"cron":"@every 1s"`:                    "cron",
		`"cron":"* * * * *","timezone":"Local"`: "timezone",
		`"cron":"* * * * *","timezone":"Mars"`:  "timezone",
		`"cron":"0 8 * * *"`:                    "timezone",
		`"every":60,"timezone":"UTC"`:           "timezone",
		`"every":60.5`:                          "every",
		`"every":59`:                            "every",
		`"every":31536001`:                      "every",
		`"at":"tomorrow"`:                       "at",
		`"at":"1970-01-01T00:00:00Z"`:           "at",
		`"at":"2999-01-01T00:00:00Z"`:           "at",
	} {
		ann.Do("PUT", "schedules/a", "{"+timing+`,"call":`+say("hi")+"}").Want(400, "error.field="+field)
	}
	for field, call := range map[string]string{
		"call":          say(strings.Repeat("x", 16<<10)),
		"call.to":       `{"to":"us::bob::1","text":"hi"}`,
		"call.key":      say("hi", `"key":"k"`),
		"call.replaces": say("hi", `"context_id":"c","replaces":"x"`),
	} {
		ann.Do("PUT", "schedules/a", `{"every":60,"call":`+call+"}").Want(400, "error.field="+field)
	}
	ann.Get("schedules").Want(200, "schedules.#=0")
}

func TestAScheduleStoresOrdinarySpellingsInThePlainForm(t *testing.T) {
	t.Parallel()
	s := httpapitest.Start(t, rest.New)
	service := s.As(s.ServiceToken("*"))
	put := func(timing string) *httpapitest.Response {
		return service.Do("PUT", "schedules/a", "{"+timing+`,"call":`+say("hi")+"}")
	}
	put(`"cron":"@daily","timezone":"utc"`).Want(200, "cron=0 0 * * *", "timezone=UTC")
	put(`"cron":"0 9 * March monday-FRIDAY","timezone":"europe/berlin"`).Want(200, "cron=0 9 * Mar mon-FRI", "timezone=Europe/Berlin")
	put(`"every":3600.0`).Want(200, "every=3600")
	put(`"at":"2999-01-31 09:00:00.250000+02:00"`).Want(200, "at=2999-01-31T07:00:00.25Z")
	put(`"at":"2999-01-31 09:00:00","timezone":"Asia/Tokyo"`).Want(200, "at=2999-01-31T00:00:00Z", "timezone=")
	put(`"at":"2999-01-31T09:00:00+0100"`).Want(200, "at=2999-01-31T08:00:00Z")
	put(`"at":"2999-01-31T09:00","timezone":"Asia/Tokyo"`).Want(200, "at=2999-01-31T00:00:00Z")
	put(`"at":"2999-01-31 09:00:00"`).Want(400, "error.field=at")
}

func TestAScheduleRunsNowWithoutOverlapOrRepeat(t *testing.T) {
	t.Parallel()
	s := httpapitest.Start(t, rest.New, gatewaytest.WithFiles(t))
	const run = "schedules/a/run"
	ann := s.User("ann")
	next := ann.Do("PUT", "schedules/a", `{"every":3600,"call":`+say("hi", `"files":[{"base64":"AP8="}]`)+"}").Want(200).At("next.0")
	s.User("bob").Post(run, "").Want(404)
	keyed := ann.With("Idempotency-Key", "k")
	id := keyed.Post(run, "").Want(200, "next.0="+next).At("last_call_id")
	ann.Post(run, "").Want(409, "error.code=ERR_CONVERSATION_BUSY")
	ann.Post("calls/"+id+"/cancel", "").Want(200)
	keyed.Post(run, "").Want(200, "last_call_id="+id)
	s.WantCalls(1)
	ann.Post(run, "").Want(200)
	s.WantCalls(2)
}

func TestOnlyAScheduleMarksItsCalls(t *testing.T) {
	t.Parallel()
	ann := httpapitest.Start(t, rest.New).Serve().User("ann")
	forged := say("hi", `"metadata":{"aether.schedule":"x","aether.schedule.name":"tea","aether.schedule.set_by":"x","kept":"y"}`)
	wantMetadata := func(id, want string) {
		t.Helper()
		var call struct{ Metadata json.RawMessage }
		httpapitest.Check(t, json.Unmarshal([]byte(ann.Get("calls/"+id).Want(200).JSON), &call))
		if string(call.Metadata) != want {
			t.Errorf("the metadata is %s, want %s", call.Metadata, want)
		}
	}
	wantMetadata(ann.Post("calls", forged).At("id"), `{"kept":"y"}`)
	for range 2 { // a stored schedule lends no marks either
		ann.Do("PUT", "schedules/a", `{"every":3600,"call":`+forged+"}").Want(200)
	}
	wantMetadata(ann.Post("schedules/a/run", "").Want(200).At("last_call_id"), `{"aether.schedule":"a","kept":"y"}`)
}

func TestAPauseLastsUntilItsOwnerEndsIt(t *testing.T) {
	t.Parallel()
	ann := httpapitest.Start(t, rest.New).User("ann")
	put := func(paused string) *httpapitest.Response {
		return ann.Do("PUT", "schedules/a", `{"every":3600,`+paused+`"call":`+say("hi")+"}")
	}
	put("").Want(200, "paused=false")
	put(`"paused":true,`).Want(200, "paused=true")
	put("").Want(200, "paused=true", "next.#=0")
	put(`"paused":false,`).Want(200, "paused=false", "next.#=3")
}
