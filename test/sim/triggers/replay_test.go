//go:build integration

package triggers_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
)

// correct gives both gateways other triggers, once the present ones have read the events so far.
func (s *shop) correct(triggers string) {
	s.t.Helper()
	time.Sleep(2 * time.Second)
	s.restartWith(triggers)
	s.check(s.Gateways[0].Stop())
	s.Gateways[0].Start()
	time.Sleep(20 * time.Second)
}

// replaySince returns the counts of all pages, and the error that has ended them.
func (s *shop) replaySince(since time.Duration, confirmed bool) string {
	r := &adminv1.ReplayTriggerRequest{Name: "a", SinceMs: time.Now().Add(-since).UnixMilli(), Confirmed: confirmed}
	var handled, missed, pending, rejected int64
	for {
		page, err := s.admin.ReplayTrigger(s.ctx, r)
		handled, missed, pending, rejected = handled+page.GetHandled(), missed+page.GetMissed(), pending+page.GetPending(), rejected+page.GetRejected()
		if r.PageToken = page.GetNextPageToken(); r.PageToken == "" {
			return fmt.Sprintf("handled %d, missed %d, pending %d, rejected %d: %v", handled, missed, pending, rejected, err)
		}
	}
}

func TestReplayMakesOnlyTheMissingCallsInOrder(t *testing.T) {
	t.Parallel()
	inShop(t, settings{"triggers": trigger("filter: order.paid")}, func(s *shop) {
		s.send("order.packed", `[1,"too early"]`)
		time.Sleep(2 * time.Second)
		began := time.Now()
		want := []string{`[1,"handled"]`}
		s.send("order.paid", want[0])
		s.send("order.packed", "no key")
		s.send("other", "[1]")
		for i := range 260 { // more than a page
			want = append(want, fmt.Sprintf("[%d,%d]", i%20, i))
			s.send("order.packed", want[i+1], client.WithMessageID(fmt.Sprint("e", i)))
		}
		s.correct(trigger("filter: order.*, key: /0"))
		s.expectFate("e0", "missed", `does not match the filter "order.paid"; `+"`gateway triggers replay`")
		for _, confirmed := range []bool{false, true} {
			s.expectText(s.replaySince(time.Since(began), confirmed), "handled 1, missed 260, pending 0, rejected 1: <nil>")
		}
		s.expectText(s.replaySince(time.Since(began), true), "handled 261, missed 0, pending 0, rejected 1: <nil>")
		for i, call := range s.calls() {
			payload, err := s.Database.Store().TaskPayload(s.ctx, call.ID)
			s.check(err)
			s.expectText(string(payload), want[i])
		}
		s.expect()
		audited, err := s.admin.ListAudit(s.ctx, &adminv1.ListAuditRequest{Kind: "operator"})
		s.check(err)
		s.expectText(audited.String(), "trigger replay")
		s.expectText(audited.String(), "calls: 254")
	})
}

func TestReplayInterruptsNoNewerCall(t *testing.T) {
	t.Parallel()
	inShop(t, nil, func(s *shop) {
		s.send("order", "old", client.WithMessageID("e1"))
		s.correct(trigger("key: subject, when_busy: interrupt"))
		s.expectFate("e1", "missed", "the trigger began later")
		s.expectFate("e1", "missed", "renamed_from")
		s.serve(func(ctx context.Context, call *client.Call) error {
			time.Sleep(4 * time.Second)
			return s.note("%s %v", call.Text, ctx.Err())
		})
		s.sendAll("new")
		s.expectText(s.replaySince(time.Hour, true), "handled 1, missed 1,")
		s.expect("new <nil>", "old <nil>")
	})
}

func TestReplayStopsAtAnObstacleAndLeavesPendingEventsToTheTrigger(t *testing.T) {
	t.Parallel()
	inShop(t, nil, func(s *shop) {
		s.sendAll("missed")
		s.correct(trigger(""))
		s.noteRequests()
		allow := s.deny()
		s.sendAll("pending")
		s.expectText(s.replaySince(time.Hour, false), "missed 1, pending 1,")
		s.expectText(s.replaySince(time.Hour, true), "cannot make calls now")
		allow()
		s.expect("pending")
		s.expectText(s.replaySince(time.Hour, true), "handled 1, missed 1,")
		s.expect("missed")
	})
}

func TestReplayRefusesAPeriodWhoseCallsItCannotFind(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ key, value, triggers, want string }{
		{"tasks.retention", "30m", trigger(""), "tasks.retention may have removed"},
		{"conversations.retention", "30m", trigger("key: subject"), "conversations.retention may have removed"},
		{"tasks.retention", "2h", trigger("principal: sv::other::a"), "changed at"},
		{"tasks.retention", "2h", "[{name: a, from: event::w, call: tb::other::clerk}]", "changed at"},
	} {
		inShop(t, settings{"triggers": trigger(""), c.key: c.value}, func(s *shop) {
			s.correct(c.triggers)
			s.expectText(s.replaySince(time.Hour, true), c.want)
			s.expectText(s.replaySince(time.Second, true), "<nil>")
		})
	}
}
