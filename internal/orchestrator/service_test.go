package orchestrator

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/store"
)

const echo = "ag::w::echo::1"

// Concurrent triggers on several gateways create one launch. An identity that is online or not
// registered gets none.
func TestConcurrentTriggersCauseOneLaunch(t *testing.T) {
	t.Parallel()
	w, a, b := twoGateways(t)
	w.hold("ag::w::echo::there", true)
	var all sync.WaitGroup
	for i := range 200 {
		all.Go(func() {
			for _, to := range []string{echo, "ag::w::echo::there", "ag::w::other::1", "us::u::1", "ga::w", "tu::w::echo::x", "nonsense"} {
				[]*Service{a, b}[i%2].Trigger(to, fmt.Sprintf("us::u%d::1", i), "w")
			}
		})
	}
	all.Wait()
	orc := w.orchestrator(b, "1", "other", "process")
	got := map[string]bool{orc.next().GetAssignedTo(): true, orc.next().GetAssignedTo(): true}
	if !got[echo] || !got["tu::w::echo::x"] {
		t.Errorf("launched %v", got)
	}
	orc.wantNone(100 * time.Millisecond)
	if n := len(w.launches(echo)); n != 1 {
		t.Errorf("%d launches", n)
	}
	if x := w.launches(echo)[0]; x.Creator == "" || x.MaxAttempts != defaultAttempts || x.Mode != store.TaskStart {
		t.Errorf("%+v", x)
	}
}

// When an orchestrator disconnects, another one gets its launch at once, as a new attempt with
// a new token. An orchestrator that resumes keeps its launch.
func TestLaunchMovesToAnotherOrchestrator(t *testing.T) {
	t.Parallel()
	w, a, b := twoGateways(t)
	first := w.orchestrator(a, "1", "process")
	a.Trigger(echo, "us::u::1", "w")
	one := first.next()
	w.orchestrator(b, "of another profile", "other")

	first.leave(false) // it resumes
	back := w.orchestrator(b, "1", "process")
	eventually(t, func() bool { return w.launches(echo)[0].HolderGateway == "b" }, "taken over")
	if x := w.state(echo, store.TaskAssigned, 1); x.Holder != back.id {
		t.Errorf("held by %s", x.Holder)
	}
	second := w.orchestrator(a, "2", "*")
	back.disconnect(true)
	two := second.next()
	if two.GetTaskId() != one.GetTaskId() {
		t.Errorf("another task: %s, %s", one.GetTaskId(), two.GetTaskId())
	}
	if x := w.state(echo, store.TaskAssigned, 2); x.Holder != second.id {
		t.Errorf("held by %s", x.Holder)
	}
	if _, _, err := w.connect(b, one, "s0"); !errors.Is(err, auth.ErrTaskToken) {
		t.Errorf("with the first token: %v", err)
	}
	if _, _, err := w.connect(b, two, "s1"); err != nil {
		t.Fatal(err)
	}
	w.state(echo, store.TaskRunning, 2)
}

// An orchestrator that reconnects and leaves again, before its gateway has adopted the launches
// of its earlier session, must not keep them until their deadline.
func TestOrchestratorLeavesWhileItsLaunchesAreRecovered(t *testing.T) {
	t.Parallel()
	w, a, b := twoGateways(t)
	first, _ := claimed(w, a)
	w.hold(first.id, false)
	back := &connected{Orchestrator: Orchestrator{Session: "back", Identity: first.id}, inFlight: map[string]bool{}}
	b.remove(back, true)
	b.adoptLaunches(back)
	eventually(t, func() bool { return w.launches(echo)[0].Attempt == 2 }, "the launch is requeued")
}

// If an orchestrator accepts launches but starts nothing, each attempt lasts until the deadline
// and the launch then fails. The old backlog does not relaunch the identity, but a new message
// does.
func TestIdleOrchestratorExhaustsTheAttempts(t *testing.T) {
	t.Parallel()
	w, s, orc := oneGateway(t, func(o *Options) { o.StartDeadline, o.MaxAttempts = 20*time.Millisecond, 2 })
	s.Trigger(echo, "us::u::1", "w")
	one, two := orc.next(), orc.next()
	if one.GetTaskId() != two.GetTaskId() || one.GetLaunchParams()[AuthToken] == two.GetLaunchParams()[AuthToken] {
		t.Error("the second attempt is not one of the same task with another token")
	}
	failed := w.state(echo, store.TaskFailed, 2)
	if failed.Creator != "us::u::1" || failed.TokenHash != "" || failed.Reason == "" {
		t.Errorf("%+v", failed)
	}
	w.setBacklog(echo, true)
	s.SessionEnded(echo)
	s.Sweep()
	orc.wantNone(300 * time.Millisecond)
	s.Trigger(echo, "us::v::1", "w")
	if x := orc.next(); x.GetTaskId() == one.GetTaskId() {
		t.Error("the failed launch was revived")
	}
}

// Three launches that consume nothing begin a cooldown. A worker that makes progress is
// relaunched at once, any number of times. Progress also ends a cooldown.
func TestLaunchesWithoutProgressCauseACooldown(t *testing.T) {
	t.Parallel()
	w, s, orc := oneGateway(t, nil)
	w.setBacklog(echo, true)
	session := func(n int, reads bool) {
		t.Helper()
		a := orc.next()
		x, _, err := w.connect(s, a, fmt.Sprint("s", n))
		if err != nil {
			t.Fatal(err)
		}
		if reads {
			w.mu.Lock()
			w.read[echo] = uint64(n)
			w.mu.Unlock()
		}
		w.disconnect(s, x, true)
		eventually(t, func() bool {
			done, ok, err := w.s.Task(context.Background(), a.GetTaskId())
			return err == nil && ok && done.State == store.TaskCompleted
		}, "the launch has completed")
		s.SessionEnded(echo)
	}
	s.SessionEnded(echo)
	for n := range 5 {
		session(n, true)
	}
	for n := range 3 {
		session(10+n, false)
	}
	// A check that ran while the last session made progress may have recorded the older
	// position. The cooldown then needs one more launch.
	select {
	case a := <-orc.got:
		orc.got <- a
		session(13, false)
	case <-time.After(300 * time.Millisecond):
	}
	s.Sweep()
	orc.wantNone(300 * time.Millisecond)
	s.Trigger(echo, "us::v::1", "w")
	session(20, true)
	session(21, true)
}

// A launch runs when its worker connects, and survives a reconnect within the grace window. A
// clean close completes it and invalidates the token.
func TestWorkerReconnectsWithinTheGraceWindow(t *testing.T) {
	t.Parallel()
	w, s, orc := oneGateway(t, nil)
	s.Trigger(echo, "us::u::1", "w")
	a := orc.next()
	worker, _, err := w.connect(s, a, "s1")
	if err != nil {
		t.Fatal(err)
	}
	w.state(echo, store.TaskRunning, 1)
	orc.disconnect(true) // does not affect the worker
	w.disconnect(s, worker, false)
	eventually(t, func() bool { return !w.launches(echo)[0].DisconnectedAt.IsZero() }, "the disconnect is stored")
	if worker, _, err = w.connect(s, a, "s2"); err != nil {
		t.Fatal(err)
	}
	if x := w.state(echo, store.TaskRunning, 1); !x.DisconnectedAt.IsZero() || x.HolderSession != "s2" {
		t.Errorf("back: %+v", x)
	}
	w.disconnect(s, worker, true)
	w.state(echo, store.TaskCompleted, 1)
	if _, _, err := w.connect(s, a, "s3"); !errors.Is(err, auth.ErrTaskToken) {
		t.Errorf("after the end: %v", err)
	}
}

// A worker that does not reconnect is launched again, with a new token.
func TestWorkerIsRelaunchedAfterTheGraceWindow(t *testing.T) {
	t.Parallel()
	w, s, orc := oneGateway(t, func(o *Options) { o.GraceWindow = 100 * time.Millisecond })
	s.Trigger(echo, "us::u::1", "w")
	b := orc.next()
	worker, _, err := w.connect(s, b, "s4")
	if err != nil {
		t.Fatal(err)
	}
	w.disconnect(s, worker, false)
	c := orc.next()
	if c.GetTaskId() != b.GetTaskId() {
		t.Error("not the same task")
	}
	w.state(echo, store.TaskAssigned, 2)
	if _, _, err := w.connect(s, b, "s5"); !errors.Is(err, auth.ErrTaskToken) {
		t.Errorf("with the token of the attempt before: %v", err)
	}
}

// Cancelling a launch closes its worker's session, even if another gateway stored the change.
func TestCancelledLaunchClosesItsWorker(t *testing.T) {
	t.Parallel()
	w, s, orc := oneGateway(t, nil)
	s.Trigger(echo, "us::u::1", "w")
	a := orc.next()
	_, ended, err := w.connect(s, a, "s1")
	if err != nil {
		t.Fatal(err)
	}
	if _, err := (fakeTasks{w}).Change(context.Background(), a.GetTaskId(), func(t *store.Task) error {
		t.State, t.TokenHash, t.EndedAt = store.TaskCancelled, "", time.Now()
		return nil
	}); err != nil {
		t.Fatal(err)
	}
	select {
	case <-ended:
	case <-time.After(hangGuard):
		t.Error("the session was not closed")
	}
}

// A message that was stored while its receiver still counted as online launches it after the
// session has ended (delivery rule L6). An identity without a backlog is not launched.
func TestBacklogOfAnEndedSessionLaunches(t *testing.T) {
	t.Parallel()
	w, s, orc := oneGateway(t, nil)
	w.hold(echo, true)
	s.Trigger(echo, "us::u::1", "w")
	s.SessionEnded("ag::w::echo::without")
	orc.wantNone(200 * time.Millisecond)
	w.setBacklog(echo, true)
	w.hold(echo, false)
	s.SessionEnded(echo)
	if a := orc.next(); a.GetAssignedTo() != echo {
		t.Errorf("launched %s", a.GetAssignedTo())
	}
	orc.wantNone(100 * time.Millisecond)
}

// Another gateway finds the backlogs that a dead gateway left (delivery rule L6).
func TestBacklogOfADeadGatewayLaunches(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	s := w.gateway("a", nil)
	w.mu.Lock()
	w.gateways["b"] = true
	w.mu.Unlock()
	w.register(s, "echo")
	orc := w.orchestrator(s, "1", "process")
	eventually(t, func() bool {
		s.sweeps.mu.Lock()
		defer s.sweeps.mu.Unlock()
		return !s.sweeps.last.IsZero() && len(s.sweeps.due) == 0
	}, "the first sweeps have run")
	w.setBacklog(echo, true)
	w.mu.Lock()
	delete(w.gateways, "b")
	w.mu.Unlock()
	if a := orc.next(); a.GetAssignedTo() != echo {
		t.Errorf("launched %s", a.GetAssignedTo())
	}
}

// The service retries a launch and the end of a worker's session after a store outage.
func TestLaunchSurvivesAStoreOutage(t *testing.T) {
	t.Parallel()
	w, s, orc := oneGateway(t, nil)
	w.down.Store(true)
	w.setBacklog(echo, true)
	s.Trigger(echo, "us::u::1", "w")
	orc.wantNone(100 * time.Millisecond)
	w.down.Store(false)
	a := orc.next()
	worker, _, err := w.connect(s, a, "s1")
	if err != nil {
		t.Fatal(err)
	}
	w.setBacklog(echo, false)
	w.down.Store(true)
	w.disconnect(s, worker, true)
	if _, _, err := w.connect(s, a, "s2"); !errors.Is(err, auth.ErrKeysAway) {
		t.Errorf("while the store is down: %v", err)
	}
	w.down.Store(false)
	w.state(echo, store.TaskCompleted, 1)
}

func TestLaunchesBeyondABudgetWait(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	for i, b := range []Budgets{{Sender: 3}, {Workspace: 3}, {Implementation: 3}} {
		s := w.gateway(fmt.Sprint(i), func(o *Options) { o.Budgets = b })
		if i == 0 {
			w.register(s, "echo")
		}
		eventually(t, s.Enabled, "the registry is loaded")
		for n := range 6 {
			s.Trigger(fmt.Sprintf("ag::w%d::echo::%d", i, n), fmt.Sprintf("us::u%d::1", i), "")
			eventually(t, func() bool { return s.stats.Started.Load()+s.stats.OverBudget.Load() == uint64(n+1) }, "the check has run")
		}
		if n := s.stats.Started.Load(); n != 3 {
			t.Errorf("%+v: %d launches", b, n)
		}
	}
}

// A worker that connects with its own credential takes over its identity's launch.
func TestWorkerWithItsOwnCredentialTakesOverTheLaunch(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	s := w.gateway("a", nil)
	w.register(s, "echo")
	s.Trigger(echo, "us::u::1", "w")
	w.state(echo, store.TaskQueued, 1)
	x := WorkerSession{Session: "s1", Identity: echo}
	w.hold(echo, true)
	if err := s.Connected(context.Background(), x); err != nil {
		t.Fatal(err)
	}
	w.state(echo, store.TaskRunning, 1)
	eventually(t, func() bool { s.workers.mu.Lock(); defer s.workers.mu.Unlock(); return s.workers.by["s1"] != nil }, "the worker is registered")
	w.disconnect(s, &x, true)
	w.state(echo, store.TaskCompleted, 1)
}

// A message that arrives during a check does not inherit that check's cooldown.
func TestMessageDuringACheckSkipsTheCooldown(t *testing.T) {
	t.Parallel()
	var l checkQueue
	l.init()
	now := time.Unix(1_700_000_000, 0)
	l.add(echo, "", "", now, time.Time{})
	list, _ := l.take(now)
	if len(list) != 1 || list[0].sender != "" {
		t.Fatalf("%+v", list)
	}
	l.add(echo, "us::v::1", "w", now, time.Time{})
	l.done(echo, now, 10*time.Minute)
	list, after := l.take(now.Add(firstRetry))
	if len(list) != 1 || list[0].sender != "us::v::1" || list[0].tries != 0 {
		t.Errorf("%+v, next check in %v", list, after)
	}
}

// A worker that connects, consumes its message and leaves while its check still runs is not
// launched again for that message. A backlog lookup from before its session does not launch it
// either.
func TestMessageConsumedDuringACheckLaunchesOnce(t *testing.T) {
	t.Parallel()
	var l checkQueue
	l.init()
	now := time.Unix(1_700_000_000, 0)
	l.add(echo, "us::u::1", "w", now, time.Time{})
	list, _ := l.take(now)
	if len(list) != 1 || !list[0].fresh {
		t.Fatalf("%+v", list)
	}
	l.add(echo, "", "", now, now.Add(settleDelay))
	l.done(echo, now, 0)
	if list, _ := l.take(now.Add(firstRetry)); len(list) != 1 || list[0].fresh {
		t.Errorf("%+v", list)
	}
	l.add(echo, "us::u::1", "w", now, time.Time{}) // a new message
	l.done(echo, now, 0)
	if list, _ := l.take(now.Add(firstRetry)); len(list) != 1 || !list[0].fresh {
		t.Errorf("%+v", list)
	}

	w, s, o := oneGateway(t, nil)
	before := backlogs{asOf: time.Now(), unread: map[string]bool{echo: true}}
	s.Trigger(echo, "us::u::1", "w")
	x, _, err := w.connect(s, o.next(), "s1")
	if err != nil {
		t.Fatal(err)
	}
	w.disconnect(s, x, true)
	w.state(echo, store.TaskCompleted, 1)
	for _, k := range []check{{identity: echo}, {identity: echo, sender: "us::u::1", tries: 1}} {
		if later := s.runCheck(k, before); later != firstRetry {
			t.Errorf("%+v: later %v", k, later)
		}
		if later := s.runCheck(k, backlogs{asOf: time.Now()}); later != 0 {
			t.Errorf("%+v, without a backlog: later %v", k, later)
		}
	}
	if n := len(w.launches(echo)); n != 1 {
		t.Errorf("%d launches", n)
	}
}

// A full queue drops checks, and reports that once it has room for a sweep.
func TestCheckQueueReportsItsOverflow(t *testing.T) {
	var l checkQueue
	l.init()
	now := time.Now()
	for i := range maxChecks {
		if !l.add(fmt.Sprint(i), "s", "w", now, time.Time{}) {
			t.Fatal("the queue is full too early")
		}
	}
	if l.add("one more", "s", "w", now, time.Time{}) || l.overflowed() {
		t.Error("a full queue accepted a check, or reported its overflow too early")
	}
	if !l.add("1", "s", "w", now, time.Time{}) {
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
