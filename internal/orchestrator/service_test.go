package orchestrator

import (
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
)

const echo = "ag::w::echo::1"

// Concurrent triggers on several gateways create one launch. An identity that is online or not
// registered gets none.
func TestConcurrentTriggersCauseOneLaunch(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		w := newWorld(t)
		a, b := w.gateway("a", Budgets{}), w.gateway("b", Budgets{})
		w.SetOnline("ag::w::echo::there", a.node)
		var all sync.WaitGroup
		for i := range 200 {
			all.Go(func() {
				for _, to := range []string{echo, "ag::w::echo::there", "ag::w::other::1", "us::u::1", "ga::w", "tu::w::echo::x", "nonsense"} {
					[]gateway{a, b}[i%2].Trigger(to, fmt.Sprintf("us::u%d::1", i))
				}
			})
		}
		all.Wait()
		orc := b.node.Connect("orc::test::1", "other", "process")
		got := map[string]bool{orc.Next().GetAssignedTo(): true, orc.Next().GetAssignedTo(): true}
		if !got[echo] || !got["tu::w::echo::x"] {
			t.Errorf("launched %v", got)
		}
		orc.WantNone(30 * time.Second)
		if n := len(w.Launches(echo)); n != 1 {
			t.Errorf("%d launches", n)
		}
		if x := w.Launches(echo)[0]; x.Creator == "" || x.MaxAttempts != defaultAttempts || x.Mode != store.TaskStart {
			t.Errorf("%+v", x)
		}
	})
}

// After a failed launch the old backlog does not relaunch the identity until the cooldown has ended.
// A new message does.
func TestFailedLaunchCausesACooldown(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		w, s, orc := oneGateway(t, Budgets{})
		w.setBacklog(echo, true)
		fail := func() {
			t.Helper()
			for range defaultAttempts {
				orc.Next()
			}
			w.AwaitLaunch(echo, store.TaskFailed, defaultAttempts)
		}
		s.Trigger(echo, "us::u::1")
		fail()
		s.Sweep()
		orc.WantNone(cooldownPeriod - time.Second)
		fail()
		s.Trigger(echo, "us::v::1")
		orc.Next()
		if list := w.Launches(echo); len(list) != 3 || list[0].Creator != "us::v::1" {
			t.Errorf("%+v", list)
		}
	})
}

// Three launches that consume nothing begin a cooldown. A worker that makes progress is
// relaunched at once, any number of times. Progress also ends a cooldown.
func TestLaunchesWithoutProgressCauseACooldown(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		w, s, orc := oneGateway(t, Budgets{})
		w.setBacklog(echo, true)
		session := func(position uint64) {
			t.Helper()
			launchAndClose(s, orc, func() {
				w.mu.Lock()
				defer w.mu.Unlock()
				w.read[echo] = position
			})
		}
		s.CheckBacklog(echo)
		for n := range 5 + cooldownLaunches {
			session(uint64(min(n, 4)))
		}
		s.Sweep()
		orc.WantNone(cooldownPeriod / 2)
		s.Trigger(echo, "us::v::1")
		session(20)
		session(21)
	})
}

// A message that was stored while its receiver still counted as online launches it after the
// session has ended (delivery rule L6). An identity without a backlog is not launched.
func TestBacklogOfAnEndedSessionLaunches(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		w, s, orc := oneGateway(t, Budgets{})
		w.SetOnline(echo, s.node)
		s.Trigger(echo, "us::u::1")
		s.CheckBacklog("ag::w::echo::without")
		orc.WantNone(30 * time.Second)
		w.setBacklog(echo, true)
		w.SetOnline(echo, nil)
		s.CheckBacklog(echo)
		if a := orc.Next(); a.GetAssignedTo() != echo {
			t.Errorf("launched %s", a.GetAssignedTo())
		}
		orc.WantNone(30 * time.Second)
	})
}

// Another gateway finds the backlogs that a dead gateway left (delivery rule L6).
func TestBacklogOfADeadGatewayLaunches(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		w, _, orc := oneGateway(t, Budgets{})
		other := w.Start("b", 0)
		time.Sleep(2 * sweepRetry)
		w.setBacklog(echo, true)
		orc.WantNone(time.Minute)
		other.Kill()
		if a := orc.Next(); a.GetAssignedTo() != echo {
			t.Errorf("launched %s", a.GetAssignedTo())
		}
	})
}

// The service retries a launch after a store outage. A token is not called invalid during one.
func TestLaunchSurvivesAStoreOutage(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		w, s, orc := oneGateway(t, Budgets{})
		w.StoreDown.Store(true)
		w.setBacklog(echo, true)
		s.Trigger(echo, "us::u::1")
		orc.WantNone(10 * time.Second)
		w.StoreDown.Store(false)
		hash, _ := auth.TaskTokenHash(orc.Next().GetLaunchParams()[dispatch.TokenParam])
		w.StoreDown.Store(true)
		if _, _, err := s.Find(t.Context(), hash); !errors.Is(err, auth.ErrKeysUnavailable) {
			t.Errorf("while the store is down: %v", err)
		}
		w.StoreDown.Store(false)
		if _, _, err := s.Find(t.Context(), hash+"x"); !errors.Is(err, auth.ErrTaskToken) {
			t.Errorf("an unknown token: %v", err)
		}
	})
}

func TestLaunchesBeyondABudgetWait(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		w := newWorld(t)
		for i, b := range []Budgets{{Sender: 3}, {Workspace: 3}, {Implementation: 3}} {
			s := w.gateway(fmt.Sprint(i), b)
			for n := range 6 {
				s.Trigger(fmt.Sprintf("ag::w%d::echo::%d", i, n), fmt.Sprintf("us::u%d::1", i))
				tasktest.Patience.Await(t, "the check has run", func() bool { return s.stats.Started.Load()+s.stats.OverBudget.Load() == uint64(n+1) })
			}
			if n := s.stats.Started.Load(); n != 3 {
				t.Errorf("%+v: %d launches", b, n)
			}
		}
	})
}

// A message that arrives during a check does not inherit that check's cooldown.
func TestMessageDuringACheckSkipsTheCooldown(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		var l checkQueue
		l.init()
		now := time.Unix(1_700_000_000, 0)
		l.add(echo, "", now, time.Time{})
		list, _ := l.take(now)
		if len(list) != 1 || list[0].sender != "" {
			t.Fatalf("%+v", list)
		}
		l.add(echo, "us::v::1", now, time.Time{})
		l.done(echo, now, 10*time.Minute)
		list, after := l.take(now.Add(firstRetry))
		if len(list) != 1 || list[0].sender != "us::v::1" || list[0].tries != 0 {
			t.Errorf("%+v, next check in %v", list, after)
		}
	})
}

// A worker that connects, consumes its message and leaves while its check still runs is not
// launched again for that message. A backlog lookup from before its session does not launch it
// either.
func TestMessageConsumedDuringACheckLaunchesOnce(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		var l checkQueue
		l.init()
		now := time.Unix(1_700_000_000, 0)
		l.add(echo, "us::u::1", now, time.Time{})
		list, _ := l.take(now)
		if len(list) != 1 || !list[0].fresh {
			t.Fatalf("%+v", list)
		}
		l.add(echo, "", now, now.Add(settleDelay))
		l.done(echo, now, 0)
		if list, _ := l.take(now.Add(firstRetry)); len(list) != 1 || list[0].fresh {
			t.Errorf("%+v", list)
		}
		l.add(echo, "us::u::1", now, time.Time{}) // a new message
		l.done(echo, now, 0)
		if list, _ := l.take(now.Add(firstRetry)); len(list) != 1 || !list[0].fresh {
			t.Errorf("%+v", list)
		}

		w, s, o := oneGateway(t, Budgets{})
		before := backlogs{asOf: time.Now(), unread: map[string]bool{echo: true}}
		s.Trigger(echo, "us::u::1")
		launchAndClose(s, o, func() {})
		w.AwaitLaunch(echo, store.TaskCompleted, 1)
		for _, k := range []check{{identity: echo}, {identity: echo, sender: "us::u::1", tries: 1}} {
			if later := s.runCheck(t.Context(), k, before); later != firstRetry {
				t.Errorf("%+v: later %v", k, later)
			}
			if later := s.runCheck(t.Context(), k, backlogs{asOf: time.Now()}); later != 0 {
				t.Errorf("%+v, without a backlog: later %v", k, later)
			}
		}
		if n := len(w.Launches(echo)); n != 1 {
			t.Errorf("%d launches", n)
		}
	})
}

// A full queue drops checks, and reports that once it has room for a sweep.
func TestCheckQueueReportsItsOverflow(t *testing.T) {
	var l checkQueue
	l.init()
	now := time.Now()
	for i := range maxChecks {
		if !l.add(fmt.Sprint(i), "s", now, time.Time{}) {
			t.Fatal("the queue is full too early")
		}
	}
	if l.add("one more", "s", now, time.Time{}) || l.overflowed() {
		t.Error("a full queue accepted a check, or reported its overflow too early")
	}
	if !l.add("1", "s", now, time.Time{}) {
		t.Error("a full queue did not merge a request for a queued identity")
	}
	for l.size() > maxChecks/2 {
		list, _ := l.take(now)
		for _, k := range list {
			l.done(k.identity, now, 0)
		}
	}
	if !l.overflowed() || l.overflowed() {
		t.Error("the overflow was not reported exactly once")
	}
}
