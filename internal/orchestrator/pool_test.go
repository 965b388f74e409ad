package orchestrator

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/create"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
)

const echoPool = "tb::w::echo"

func TestDurablePoolLaunchesOneWorker(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		w := newWorld(t)
		a, b := w.gateway("a", Budgets{}), w.gateway("b", Budgets{})
		orc := b.node.Orchestrator("1")
		w.setBacklog(echoPool, true)
		w.setBacklog("tb::w::unregistered", true)
		for range 20 {
			for _, pool := range []string{echoPool, "tb::w::unregistered", "tb::served::echo"} {
				a.Trigger(pool, "us::u::1")
				b.Trigger(pool, "")
			}
		}
		got := orc.Next()
		if !strings.HasPrefix(got.GetAssignedTo(), "ta::w::echo::") || got.GetSpecifier() != "" || got.GetTargetImplementation() != "echo" {
			t.Fatalf("assigned to %s with specifier %q", got.GetAssignedTo(), got.GetSpecifier())
		}
		hash, _ := auth.TaskTokenHash(got.GetLaunchParams()[dispatch.TokenParam])
		run, claims, err := a.Find(context.Background(), hash)
		if err != nil || claims.Kind != auth.KindTask || claims.Spec != "" || "ta::w::echo::"+run.Specifier != got.GetAssignedTo() {
			t.Fatalf("the token is for %+v, %+v: %v", run, claims, err)
		}
		worker := a.node.MustLaunch(got)
		w.AwaitLaunch(echoPool, store.TaskRunning, 1)
		// A check that began before the launch existed may launch again once it has ended.
		tasktest.Patience.Await(t, "both gateways have checked the pools", func() bool { return a.checks.size()+b.checks.size() == 0 })
		w.setBacklog(echoPool, false)
		worker.End(true)
		w.AwaitLaunch(echoPool, store.TaskCompleted, 1)
		orc.WantNone(30 * time.Second)
	})
}

// A second attempt to launch would show as OverBudget, because the first launch has used up the
// budget.
func TestLaunchInProgressIsNotAttemptedAgain(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		w, s, orc := oneGateway(t, Budgets{Sender: 1})
		w.setBacklog(echoPool, true)
		s.Trigger(echoPool, "us::u::1")
		orc.Next()
		backlog := backlogs{asOf: time.Now(), unread: map[string]bool{echoPool: true}}
		if later := s.runCheck(t.Context(), check{identity: echoPool, sender: "us::u::1"}, backlog); later != 0 || s.stats.OverBudget.Load() != 0 {
			t.Errorf("a second launch was attempted, and deferred by %v", later)
		}
	})
}

// launchAndClose runs one launch whose worker closes at once.
func launchAndClose(s gateway, orc *tasktest.Session, during func()) {
	worker := s.node.MustLaunch(orc.Next())
	during()
	worker.End(true)
}

func TestPoolHasACooldownOnlyWithoutProgress(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		w, s, orc := oneGateway(t, Budgets{})
		// scan runs a check as a sweep would, and returns the delay before the next one.
		scan := func() time.Duration {
			return s.runCheck(t.Context(), check{identity: echoPool}, backlogs{asOf: time.Now().Add(time.Second), unread: map[string]bool{echoPool: true}})
		}
		for n := range 5 + cooldownLaunches {
			if later := scan(); later != 0 {
				t.Fatalf("launch %d is deferred by %v", n, later)
			}
			launchAndClose(s, orc, func() {
				w.mu.Lock()
				defer w.mu.Unlock()
				w.read[echoPool] = uint64(min(n, 4))
			})
		}
		if later := scan(); later < cooldownPeriod/2 {
			t.Fatalf("after %d launches without progress the next is deferred by %v", cooldownLaunches, later)
		}
		w.setBacklog(echoPool, true)
		s.Trigger(echoPool, "us::u::1") // a new job ends the cooldown
		orc.Next()
	})
}

func TestPoolLaunchesCountAgainstBudgets(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		w, s, _ := oneGateway(t, Budgets{Sender: 2})
		for n := range 3 {
			pool := fmt.Sprintf("tb::w%d::echo", n)
			w.addUnlistedBacklog(pool) // a launch by a backlog scan would have no sender
			s.Trigger(pool, "us::u::1")
			tasktest.Patience.Await(t, "the check has run", func() bool { return s.stats.Started.Load()+s.stats.OverBudget.Load() > uint64(n) })
		}
		if n := s.stats.Started.Load(); n != 2 {
			t.Errorf("%d launches", n)
		}
	})
}

func TestSeparateLaunchHasOverridesAndACooldown(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		w, s, orc := oneGateway(t, Budgets{})
		spec := store.Spec{SeparateLaunch: true, Overrides: map[string]string{"model": "large"}}
		queued := store.Task{ID: "t", Attempt: 1, Creator: "us::u::1", Target: echo, Spec: spec}
		launch := func() {
			t.Helper()
			if err := s.LaunchFor(context.Background(), queued); err != nil {
				t.Fatal(err)
			}
		}
		for range cooldownLaunches {
			launch()
			launchAndClose(s, orc, launch)
		}
		if launch(); len(w.Launches(echo)) != cooldownLaunches {
			t.Fatalf("%d launches for an attempt that never began", len(w.Launches(echo)))
		}
		queued.Attempt++
		launch()
		if a := orc.Next(); a.GetLaunchParams()["model"] != "large" || a.GetTaskType() != create.TypeStart {
			t.Errorf("launch of type %q with model %q", a.GetTaskType(), a.GetLaunchParams()["model"])
		}
	})
}
