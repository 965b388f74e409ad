//go:build integration

package schedules_test

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/api/httpapi/httpapitest"
	"github.com/aether-gateway/gateway/internal/api/rest"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// shop is two gateways and an agent, which asks if its request is "ask".
type shop struct {
	*world.World
	t *testing.T
	// frontend is that of the gateway that has started last.
	frontend atomic.Pointer[httpapi.Frontend]
	// ahead moves the clocks of the gateways, in nanoseconds.
	ahead atomic.Int64
	// failSaves makes the store refuse to change a schedule.
	failSaves atomic.Bool
	// beforeSave and afterDelete run around the store's writes of schedules, if they are set.
	beforeSave, afterDelete atomic.Pointer[func()]
	// roles are those of the tokens of [shop.send].
	roles []string
}

type faultyStore struct {
	store.Store
	s *shop
}

func (f faultyStore) SaveSchedule(ctx context.Context, x store.Schedule, ifDocument string) (bool, error) {
	if hook := f.s.beforeSave.Swap(nil); hook != nil {
		(*hook)()
	}
	if f.s.failSaves.Load() {
		return false, errors.New("refused")
	}
	return f.Store.SaveSchedule(ctx, x, ifDocument)
}

func (f faultyStore) DeleteSchedules(ctx context.Context, filter store.ScheduleFilter) (int64, error) {
	deleted, err := f.Store.DeleteSchedules(ctx, filter)
	if hook := f.s.afterDelete.Swap(nil); hook != nil {
		(*hook)()
	}
	return deleted, err
}

func inShop(t *testing.T, run func(*shop)) {
	t.Helper()
	inShopWith(t, nil, run)
}

func inShopWith(t *testing.T, settings map[string]string, run func(*shop)) {
	t.Helper()
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		s := &shop{t: t}
		s.World = world.New(t, world.Options{Gateways: 2, Settings: settings, Tune: func(o *gateway.Options) {
			o.Frontend, o.Store = httpapi.New(httpapi.Options{PublicURL: "http://localhost"}), faultyStore{o.Store, s}
			o.Now = func() time.Time { return time.Now().Add(time.Duration(s.ahead.Load())) }
			s.frontend.Store(o.Frontend)
		}})
		host := s.Host("agent")
		agent := host.MustConnect(s.forYears(client.Task("w", "shop")), s.Gateways...)
		go agent.Serve(host.Context(), func(_ context.Context, call *client.Call) error {
			if call.Text == "ask" {
				return call.NeedsInput("Well?")
			}
			return nil
		})
		run(s)
	})
}

// forYears returns the options of an agent whose token outlasts the jumps of the clocks.
func (s *shop) forYears(id client.Identity) client.Options {
	claims := world.ClaimsOf(id)
	claims.ExpiresAt = time.Now().AddDate(3, 0, 0)
	return client.Options{Identity: id, Token: s.Token(claims)}
}

// send makes a request as a user, with a token that expires after ten seconds.
func (s *shop) send(user, method, path, body string) httpapitest.JSON {
	now := time.Now().Add(time.Duration(s.ahead.Load()))
	token := s.Token(auth.Claims{ID: "token-of-" + user, Kind: auth.KindUser, User: user, Roles: s.roles, Workspaces: []string{"w"}, IssuedAt: time.Now(), ExpiresAt: now.Add(10 * time.Second)})
	request, response := httptest.NewRequest(method, "http://localhost/v1/ws/w/"+path, strings.NewReader(body)), httptest.NewRecorder()
	request.Header = http.Header{"Authorization": {"Bearer " + token}, "Content-Type": {"application/json"}}
	rest.New(s.frontend.Load()).ServeHTTP(response, request)
	return httpapitest.JSON(response.Body.String())
}

const everyMinute = `"every":60`

// put defines a user's schedule with the name s.
func (s *shop) put(user, timing, text string) {
	s.t.Helper()
	if got := s.send(user, "PUT", "schedules/s", fmt.Sprintf(`{%s,"call":{"to":"shop","text":%q}}`, timing, text)); got.At("name") != "s" {
		s.t.Fatal(got)
	}
}

func (s *shop) wantCalls(user string, want int) {
	s.t.Helper()
	got, err := s.Database.Store().CountTasks(s.t.Context(), store.TaskFilter{Owner: "us::" + user + "::"}, 1000)
	if got != want || err != nil {
		s.t.Fatalf("%s has %d calls, want %d: %v %s", user, got, want, err, s.send(user, "GET", "schedules/s", ""))
	}
}

func (s *shop) must(_ any, err error) {
	s.t.Helper()
	httpapitest.Check(s.t, err)
}

func (s *shop) outage(length time.Duration) {
	for _, g := range s.Gateways {
		g.Kill()
	}
	s.failSaves.Store(false)
	time.Sleep(length)
	for _, g := range s.Gateways {
		g.Start()
		g.AwaitReady(time.Minute)
	}
}

func TestEachTimeHasOneCallDespiteFaults(t *testing.T) {
	inShop(t, func(s *shop) {
		start := time.Now()
		sleepUntil := func(second time.Duration) { time.Sleep(time.Until(start.Add(second * time.Second))) }
		once := fmt.Sprintf(`"at":%q`, start.Add(time.Minute).Format(time.RFC3339))
		s.put("ann", everyMinute, "hi")
		s.put("bob", once, "hi")
		sleepUntil(50)
		s.put("ann", everyMinute, "again") // it keeps its time
		s.wantCalls("ann", 0)

		// The gateways die between the call and the record of it.
		s.failSaves.Store(true)
		sleepUntil(75)
		s.wantCalls("ann", 1)
		s.outage(time.Second)
		sleepUntil(115)
		s.wantCalls("ann", 1)
		s.put("bob", once, "hi")

		// Both gateways fire, as after a disputed election.
		sleepUntil(120)
		var both sync.WaitGroup
		for _, g := range s.Gateways {
			both.Go(func() { _ = g.Core().Schedules.Jobs()[0].Run(s.t.Context()) })
		}
		both.Wait()
		sleepUntil(130)
		s.wantCalls("ann", 2)

		s.outage(295 * time.Second)
		sleepUntil(475)
		s.wantCalls("ann", 3)
		sleepUntil(490)
		s.wantCalls("ann", 4)
		s.wantCalls("bob", 1)
	})
}

func TestAScheduleSkipsWhileItsCallAsksAndWhileItIsPaused(t *testing.T) {
	inShop(t, func(s *shop) {
		s.put("ann", everyMinute, "ask")
		s.put("bob", everyMinute+`,"paused":true`, "hi")
		time.Sleep(130 * time.Second)
		skipping := s.send("ann", "GET", "schedules/s", "")
		if skipping.At("skipped.reason") != "its last call has not ended" {
			s.t.Error(skipping)
		}
		s.send("ann", "POST", "calls/"+skipping.At("last_call_id")+"/cancel", "")
		s.put("bob", everyMinute+`,"paused":false`, "hi")
		time.Sleep(time.Minute)
		s.wantCalls("ann", 2)
		s.wantCalls("bob", 1)
	})
}

func TestAScheduleEndsWithTheAccessOfItsOwner(t *testing.T) {
	inShop(t, func(s *shop) {
		ctx, operator := s.t.Context(), s.Operator(s.Gateways[0])
		users := []string{"revoked", "denied", "removed", "erased"}
		for _, user := range append(users, "ann") {
			s.put(user, everyMinute, "hi")
		}
		s.must(nil, s.Gateways[0].Core().Trust.Revoke(ctx, store.Revocation{What: store.RevokedUser, ID: "revoked"}))
		s.must(operator.AddRule(ctx, &adminv1.AddRuleRequest{Rule: &adminv1.Rule{Effect: "deny", Grammar: "strict", Principal: "us::denied::*", Action: "send", Address: "tb::w::shop"}}))
		s.must(operator.RuleMember(ctx, &adminv1.RuleMemberRequest{Ruling: "out", Workspace: "w", User: "removed"}))
		if exported := s.export(operator, "erased"); !strings.Contains(exported, `"text":"hi","timing":"every 1m0s"`) {
			s.t.Errorf("the export lacks the schedule: %s", exported)
		}
		s.must(operator.EraseUser(ctx, &adminv1.EraseUserRequest{User: "erased"}))
		time.Sleep(70 * time.Second)
		s.wantCalls("ann", 1)
		for _, user := range users {
			s.wantCalls(user, 0)
		}
		listed, err := operator.ListSchedules(ctx, &adminv1.ListSchedulesRequest{})
		paused := map[string]bool{}
		for _, x := range listed.GetSchedules() {
			paused[x.GetOwner()] = x.GetPausedReason() != ""
		}
		if !maps.Equal(paused, map[string]bool{"us::ann::": false, "us::revoked::": true, "us::denied::": true, "us::removed::": true}) {
			s.t.Fatal(listed, err)
		}
		s.must(operator.DeleteSchedule(ctx, &adminv1.DeleteScheduleRequest{Id: listed.GetSchedules()[0].GetId()}))
		s.wantSchedules(3)
		s.ahead.Store(int64(90 * 24 * time.Hour))
		time.Sleep(10 * time.Second)
		s.wantSchedules(0)
	})
}

func TestRevokingAnExpiredTokenPausesItsSchedules(t *testing.T) {
	inShop(t, func(s *shop) {
		const day = 24 * time.Hour
		expired := time.Now().Add(10 * time.Second)
		revoke := func(user string) error {
			_, err := s.Operator(s.Gateways[0]).Revoke(s.t.Context(), &adminv1.RevokeRequest{What: "token", Id: "token-of-" + user, Until: expired.Unix()})
			return err
		}
		skip := func(d time.Duration) {
			s.ahead.Add(int64(d))
			time.Sleep(10 * time.Second)
		}
		for _, user := range []string{"ann", "bob", "eve"} {
			s.put(user, `"every":172800`, "hi")
		}
		skip(day)

		// If the command cannot pause the schedule, the next periodic check does.
		s.failSaves.Store(true)
		if err := revoke("bob"); err == nil {
			s.t.Error("the command hides that the schedule has not paused")
		}
		s.failSaves.Store(false)
		skip(31 * time.Minute)

		// After an outage, the gateways have forgotten a revocation before they check the schedule.
		s.must(nil, revoke("eve"))
		s.ahead.Add(int64(day))
		for _, g := range s.Gateways { // any change makes a cache drop its old entries
			s.must(nil, g.Core().Trust.Revoke(s.t.Context(), store.Revocation{What: store.RevokedUser, ID: "other"}))
		}
		skip(0)
		s.wantCalls("ann", 1)
		s.wantCalls("bob", 0)
		s.wantCalls("eve", 0)
	})
}

// export returns the contents of all files of a user's export.
func (s *shop) export(operator adminv1.AdminClient, user string) (contents string) {
	stream, err := operator.ExportUser(s.t.Context(), &adminv1.ExportUserRequest{User: user})
	for err == nil {
		var piece *adminv1.ExportUserResponse
		piece, err = stream.Recv()
		contents += string(piece.GetData())
	}
	return contents
}

func (s *shop) wantSchedules(want int) {
	s.t.Helper()
	if got, err := s.Database.Store().CountSchedules(s.t.Context(), store.ScheduleFilter{}); got != want || err != nil {
		s.t.Fatalf("there are %d schedules, want %d: %v", got, want, err)
	}
}

func TestSchedulesAreBoundedAndEndWithTheirWorkspace(t *testing.T) {
	inShop(t, func(s *shop) {
		var last httpapitest.JSON
		for n := range 101 {
			time.Sleep(50 * time.Millisecond) // for the rate limit
			last = s.send("ann", "PUT", fmt.Sprint("schedules/", n), `{"every":60,"call":{"to":"shop","text":"hi"}}`)
		}
		if last.At("error.code") != "ERR_QUOTA_EXCEEDED" {
			s.t.Error(last)
		}
		time.Sleep(70 * time.Second)
		s.wantCalls("ann", 100)
		s.must(s.Operator(s.Gateways[0]).DeleteWorkspace(s.t.Context(), &adminv1.DeleteWorkspaceRequest{Name: "w"}))
		s.wantSchedules(0)
	})
}
