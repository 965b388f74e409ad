//go:build integration

package hosts

import (
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client/agent"
	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/test/sim/world"
)

// totals waits for a new count.
func (s scene) totals() *adminv1.TotalsResponse {
	s.Helper()
	time.Sleep(time.Minute + time.Second)
	totals, err := s.w.Operator(s.w.Gateways[0]).Totals(s.Context(), &adminv1.TotalsRequest{WithWarnings: true})
	s.check(err)
	if len(totals.GetUnavailable()) > 0 {
		s.Fatalf("the gateway cannot count %v", totals.GetUnavailable())
	}
	return totals
}

func TestStatusStopsWarningOfACrashedHostOnceLaunchesSucceed(t *testing.T) {
	inScene(t, world.Options{}, func(s scene) {
		h := s.startHost("first", hostSetup{})
		s.send("add", "ann", "bob", "cat")
		time.Sleep(3 * time.Second)
		h.process.Crash()
		s.startHost("next", hostSetup{before: func(self agent.Address) {
			if self.Specifier == "broken" {
				panic("a bug")
			}
		}})
		if n := s.totals().GetFailures().GetFailingLaunches(); n != 3 {
			s.Errorf("%d launches fail before any has succeeded, want 3", n)
		}
		s.send("add", "broken", "dan")
		if failing := s.totals().GetFailures().GetLaunches(); len(failing) != 1 || failing[0].GetAddress() != carts+"broken" {
			s.Errorf("the failing launches are %v, want only the broken one", failing)
		}
	})
}

func TestStatusWarnsFromFourFifthsOfTheTimers(t *testing.T) {
	inScene(t, world.Options{Settings: map[string]string{"tasks.max_open": "40"}}, func(s scene) {
		r := s.startReminders(2)
		for _, specifier := range numbered("c", 15) {
			r.ask(2*time.Second, specifier, "remind", 24*time.Hour)
		}
		if near := s.totals().GetNearLimits(); len(near) > 0 {
			s.Errorf("with 15 of 20 timers: %v", near)
		}
		r.ask(2*time.Second, "last", "remind", 24*time.Hour)
		near := s.totals().GetNearLimits()
		if len(near) != 1 || near[0].GetKey() != store.LimitDelayedTasks || near[0].GetUsed() != 16 || near[0].GetLimit() != 20 {
			s.Errorf("with 16 of 20 timers: %v", near)
		}
	})
}
