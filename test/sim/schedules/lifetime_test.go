//go:build integration

package schedules_test

import (
	"fmt"
	"regexp"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/store"
)

const everyDay = `"cron":"0 9 * * *","timezone":"UTC"`

// skipToDay moves the clocks to a day of the test, and lets the gateways visit the due schedules.
func (s *shop) skipToDay(day time.Duration) {
	s.ahead.Store(int64(day * 24 * time.Hour))
	time.Sleep(10 * time.Second)
}

// chat makes a call as a user.
func (s *shop) chat(user, to, contextID string) {
	s.t.Helper()
	time.Sleep(time.Second)
	if got := s.send(user, "POST", "calls?wait=5", fmt.Sprintf(`{"to":%q,"text":"hi","context_id":%q}`, to, contextID)); got.At("id") == "" {
		s.t.Fatal(got)
	}
}

func (s *shop) wantExpiries(want string) {
	s.t.Helper()
	token := s.Token(auth.Claims{Kind: auth.KindOperator, Subject: "operator", Workspaces: []string{auth.AllWorkspaces}, ExpiresAt: time.Now().AddDate(3, 0, 0)})
	operator := adminv1.NewAdminClient(s.Host("auditor").Dial(s.Gateways[0], token))
	audited, err := operator.ListAudit(s.t.Context(), &adminv1.ListAuditRequest{Kind: "task"})
	s.must(nil, err)
	got := ""
	for _, record := range audited.GetRecords() {
		if record.GetAction() == "expire schedule" {
			got += record.GetActor() + record.GetTarget()
		}
	}
	if got != want {
		s.t.Errorf("the audit log has the expiries %q, want %q", got, want)
	}
}

func TestAScheduleLastsForNinetyDaysAfterHerLastCall(t *testing.T) {
	inShop(t, func(s *shop) {
		s.put("ann", everyDay, "hi")
		s.put("bob", everyDay, "hi")
		s.skipToDay(60)
		s.chat("ann", "shop", "")
		s.skipToDay(61)
		s.skipToDay(89) // Bob's schedule fires, which does not renew it.
		s.wantSchedules(2)
		s.skipToDay(91)
		s.wantSchedules(1)
		s.wantExpiries("us::bob::s")
		s.skipToDay(149)
		if stored := s.send("ann", "GET", "schedules/s", ""); stored.At("next.0") != "2000-05-29T09:00:00Z" || stored.At("skipped") != "" {
			s.t.Error(stored)
		}
		s.skipToDay(151)
		s.wantSchedules(0)
	})
}

func TestHerCallKeepsAPausedSchedulePaused(t *testing.T) {
	inShop(t, func(s *shop) {
		s.put("ann", everyDay+`,"paused":true`, "hi")
		s.skipToDay(89)
		s.chat("ann", "shop", "chat")
		s.skipToDay(91)
		s.wantSchedules(1)
		s.wantCalls("ann", 1)
	})
}

func TestAScheduleOfThePreviousReleaseIsRenewed(t *testing.T) {
	inShop(t, func(s *shop) {
		s.put("ann", everyDay, "hi")
		s.skipToDay(88)
		s.chat("ann", "shop", "chat")
		rows, err := s.Database.Store().Schedules(s.t.Context(), store.ScheduleFilter{}, 1)
		s.must(nil, err)
		old := rows[0]
		old.Document = regexp.MustCompile(`"searched":"[^"]+",?`).ReplaceAllString(old.Document, "")
		s.must(s.Database.Store().SaveSchedule(s.t.Context(), old, rows[0].Document))
		s.skipToDay(91)
		s.wantSchedules(1)
	})
}

func TestANextTimeWithinAYearIsKeptUntilItHasFired(t *testing.T) {
	atDesk(t, func(d *desk) {
		d.must(nil, d.run(d.user("ann"), sets("dentist", in(180*24*time.Hour))))
		d.must(nil, d.run(d.user("bob"), sets("birthday", client.ScheduleOptions{Cron: "0 9 1 12 *", Timezone: "UTC"})))
		d.skipToDay(179)
		d.wantFired(0)
		d.skipToDay(181)
		d.wantFired(0, "ann chat dentist")
		d.skipToDay(336)
		d.wantFired(0, "bob chat birthday")
		d.wantExpiries("")

		// His answer keeps the schedule for the next birthday.
		d.chat("bob", "shop", "chat")
		d.skipToDay(337)
		d.skipToDay(699)
		d.wantFired(0)
		d.skipToDay(701)
		d.wantFired(0, "bob chat birthday")
		d.skipToDay(710)
		d.wantSchedules(0)
	})
}

func TestHerCallRenewsTheRolesOfHerSchedule(t *testing.T) {
	inOffice(t, func(o *office) {
		o.roles = []string{"hr", "staff"}
		o.send("ann", "PUT", "schedules/s", `{"every":60,"call":{"to":"payroll","text":"hi","context_id":"pay"}}`)

		// A call elsewhere only takes roles away.
		o.roles = []string{"admin", "hr"}
		o.chat("ann", "shop", "pay")
		time.Sleep(time.Minute)
		o.wantRuns("[hr]")

		o.chat("ann", "payroll", "pay")
		time.Sleep(time.Minute)
		o.wantRuns("[admin hr][admin hr]")

		o.roles = nil
		o.chat("ann", "shop", "")
		time.Sleep(time.Minute)
		o.wantRuns("")
		if stored := o.send("ann", "GET", "schedules/s", ""); stored.At("paused") != "true" {
			o.t.Error(stored)
		}
	})
}
