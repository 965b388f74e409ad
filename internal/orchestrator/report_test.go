package orchestrator

import (
	"sync/atomic"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/task/access"
)

func TestLaunchWakesItsLauncherOnlyIfAnotherIdentityWaits(t *testing.T) {
	withPattern(t, func(t *testing.T, s gateway, _ *mailing) {
		scope, _ := ParseScope(everyEcho)
		caller := &access.Caller{Identity: "launcher", Worker: s.node.Orchestrator("1").Worker}
		for _, customer := range []string{"ann", "bob"} {
			s.patterns.reported(everyEcho, time.Now()).add(waiterOf("ag::w::echo::"+customer, mailer))
		}
		report := &aetherv1.LauncherReport{Start: true, MaxReplicas: 3}
		for _, anotherWaits := range []bool{true, false} {
			var woken atomic.Bool
			got, err := s.report(t.Context(), caller, scope, report, func() { woken.Store(true) })
			if err != nil || got.GetStart() == nil || woken.Load() != anotherWaits {
				t.Fatalf("woken: %t, want %t, with the status %v (%v)", woken.Load(), anotherWaits, got, err)
			}
			report.Running = append(report.Running, got.GetStart().GetId())
		}
	})
}
