package agent_test

import (
	"context"
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
)

var atQuota = fault{code: client.CodeQuotaExceeded}

func (s *scene) limitTimers(n int) { s.locked(func() { s.maxDelayed = n }) }

func TestAFirstTimerWaitsForTheLimitWithoutUsingTries(t *testing.T) {
	inScene(t, func(s *scene) {
		s.limitTimers(0)
		s.start(newBank().Agent)
		first := s.send("alarm", alarm{"ring.once", time.Hour})
		time.Sleep(10 * time.Minute)
		s.want("the message, the record and the tasks", []any{s.resultOf(first), s.stored(agentsKey), s.openTasks()}, "[  []]")
		s.wantText("the log", &s.log, "creating the task for the timers")
		s.limitTimers(1)
		s.want("the message", s.await(first), "acked")
	})
}

func TestATimerMovesForwardAtTheLimit(t *testing.T) {
	inScene(t, func(s *scene) {
		s.limitTimers(1)
		s.launchOnDemand(newBank().Agent)
		s.request("alarm", alarm{"ring.once", time.Hour})
		s.want("the reply", s.request("alarm", alarm{"ring.once", time.Minute}), "{}")
		time.Sleep(settled)
		s.want("the tasks", s.openTasks(), "[1m0s]")
		s.stop(s.latestProcess())
		time.Sleep(time.Minute)
		s.want("sends", s.said(), "[ring.once 0]")
	})
}

func TestATimerThatGetsNoTaskAtAllWaitsAndKeepsItsFormerOne(t *testing.T) {
	inScene(t, func(s *scene) {
		s.start(newBank().Agent)
		s.request("alarm", alarm{"ring.once", time.Hour})
		s.limitTimers(1)
		mend := s.failIf(fault{code: client.CodePermissionDenied}, func(_ string, f *upstream) bool { return f.GetCreateTask().GetTargetAgentId() == ann })
		moved := s.send("alarm", alarm{"ring.once", 30 * time.Minute})
		time.Sleep(10 * time.Minute)
		s.want("the message and the tasks", []any{s.resultOf(moved), s.openTasks()}, "[ [50m0s]]")
		mend()
		s.want("the message", s.await(moved), "acked")
	})
}

// standIn leaves the agent with a timer in an hour, whose task runs, and has been refused a successor for a minute.
func (s *scene) standIn() {
	s.request("alarm", alarm{"ring.late", 2 * time.Hour})
	s.limitTimers(0)
	s.request("alarm", alarm{"ring.late", time.Hour + time.Minute})
	time.Sleep(time.Minute)
}

func TestATaskWithoutASuccessorFiresItsTimersOnTimeAndBlocksNoMessage(t *testing.T) {
	inScene(t, func(s *scene) {
		s.start(newBank().Agent)
		s.standIn()
		s.want("writes, and warnings", []any{s.count("write"), len(s.log.all())}, "[[2] 1]")
		for _, after := range []time.Duration{time.Second, 7 * time.Second, 25 * time.Second} {
			before := len(s.said())
			s.request("alarm", alarm{"ring.soon", after})
			time.Sleep(after - settled)
			s.want("firings before the time", len(s.said())-before, 0)
			time.Sleep(2 * settled)
			s.want("firings after the time", len(s.said())-before, 1)
		}
		for range 20 {
			s.request("deposit", 1)
		}
		if n := s.count("create")[0]; n > 40 {
			s.t.Errorf("%d requests for a task, want a backoff", n)
		}
		s.limitTimers(1)
		time.Sleep(11 * time.Second)
		s.want("the tasks that run and that wait", []int{len(s.tasksThatAre(running)), len(s.tasksThatAre(queued))}, "[0 1]")
	})
}

func TestATaskWithoutASuccessorOutlastsMoreClosesThanItHasAttempts(t *testing.T) {
	inScene(t, func(s *scene) {
		s.launchOnDemand(newBank().Agent)
		s.standIn()
		began := time.Now()
		for range 105 {
			s.stop(s.latestProcess())
			time.Sleep(30*time.Second + settled)
		}
		var processes int
		s.locked(func() { processes = len(s.processes) })
		s.want("processes and failed tasks", []int{processes, len(s.tasksThatAre(failed))}, "[106 0]")
		time.Sleep(time.Until(began.Add(time.Hour - 10*time.Second)))
		s.stop(s.latestProcess())
		time.Sleep(10*time.Second + settled)
		s.want("sends at the timer's time", s.said(), "[ring.late 0]")
	})
}

func TestATimerThatKeepsSettingItselfLetsTheAgentCloseAtTheLimit(t *testing.T) {
	inScene(t, func(s *scene) {
		p := s.start(newTicker().Agent)
		s.request("alarm", alarm{"again", -time.Hour})
		s.limitTimers(0)
		s.stop(p)
		s.want("the tasks", s.openTasks(), "[1s]")
	})
}

func TestACloseAtTheLimitOfKeysLeavesTheMessageAndNoTask(t *testing.T) {
	inScene(t, func(s *scene) {
		s.failWith("write", atQuota)
		p := s.start(newBank().Agent)
		first := s.send("alarm", alarm{"ring.once", time.Hour})
		time.Sleep(time.Minute)
		s.stop(p)
		s.want("the message and the tasks", []any{s.resultOf(first), s.openTasks()}, "[ []]")
		s.want("the close has announced a retry, because the agent has no host", s.announcedRetry(), true)
	})
}

func TestACloseInTheMiddleOfTheOutboxKeepsOnlyWhatIsUnsent(t *testing.T) {
	inScene(t, func(s *scene) {
		p := s.start(newBank().Agent)
		mend := s.failIf(atQuota, func(_ string, f *upstream) bool { return f.GetSend().GetSubject() == "left" })
		withdrawal := s.send("withdraw", 0)
		time.Sleep(time.Minute)
		s.stop(p)
		mend()
		s.forgetMessageIDs()
		s.start(newBank().Agent)
		s.want("the message", s.await(withdrawal), "acked")
		s.want("sends", s.said(), "[paid 0 left 0]")
	})
}

func TestAFullHostOffersThePlaceOfAnAgentThatOnlyWaitsForAQuota(t *testing.T) {
	waits := func(s *scene) {
		s.limitTimers(0)
		s.send("alarm", alarm{"ring.once", time.Hour})
	}
	timerWaits := func(s *scene, attempt int32) {
		s.request("alarm", alarm{"ring.once", time.Second})
		s.failWith("send", atQuota)
		s.locked(func() { s.tasks[0].Attempt = attempt })
	}
	for name, test := range map[string]struct {
		prepare func(*scene)
		offered bool
	}{
		"a message":                {waits, true},
		"a task without successor": {(*scene).standIn, true},
		"a timer":                  {func(s *scene) { timerWaits(s, 50) }, true},
		"a message behind a timer": {func(s *scene) {
			timerWaits(s, 1)
			time.Sleep(2 * time.Second)
			s.send("deposit", 1)
		}, true},
		"a timer that has few attempts left": {func(s *scene) { timerWaits(s, 51) }, false},
		"a broadcast, which would be lost": {func(s *scene) {
			s.limitTimers(0)
			s.broadcast("alarm", alarm{"ring.once", time.Hour})
		}, false},
		"an outage": {func(s *scene) {
			s.failWith("write", fault{code: client.CodeInternal})
			s.send("deposit", 1)
		}, false},
		"a message that is being retried": {func(s *scene) { s.send("fail", none{}) }, false},
		"a message beside a task": {func(s *scene) {
			waits(s)
			s.addTask("slow", sender, "{}")
		}, false},
		"a slow message beside a task without successor": {func(s *scene) {
			s.standIn()
			s.send("slow", none{})
		}, false},
		"a slow message after a wait": {func(s *scene) {
			s.failOnce("write", atQuota)
			s.send("deposit", 1)
			s.send("slow", none{})
		}, false},
	} {
		t.Run(name, func(t *testing.T) {
			inScene(t, func(s *scene) {
				b := newBank()
				b.on("fail", func(*accountTx) error { return client.RetryAfter(errors.New("busy"), time.Minute) })
				b.on("slow", func(*accountTx) error {
					time.Sleep(10 * time.Second)
					return nil
				})
				agent.OnTask(b.Agent, "slow", func(context.Context, *client.TaskRun, none) error {
					time.Sleep(10 * time.Second)
					return nil
				})
				stop := s.startHost(b.Agent)
				test.prepare(s)
				time.Sleep(7 * time.Second)
				s.want("the host offers the place", s.offersPlace(), test.offered)
				stop()
			})
		})
	}
}

func TestOnlyAHostedAgentThatWaitsForAQuotaAsksForNoQuickReturn(t *testing.T) {
	for _, code := range []client.Code{client.CodeQuotaExceeded, client.CodeInternal} {
		inScene(t, func(s *scene) {
			stop := s.startHost(newBank().Agent)
			s.failWith("write", fault{code: code})
			deposit := s.send("deposit", 1)
			time.Sleep(settled)
			s.want("the host offers the place at once", s.offersPlace(), false)
			stop()
			s.want("the message", s.resultOf(deposit), "")
			s.want("the close has announced a retry", s.announcedRetry(), code == client.CodeInternal)
		})
	}
}

func (s *scene) announcedRetry() (announced bool) {
	s.locked(func() {
		announced = slices.ContainsFunc(s.calls, func(f *upstream) bool { return f.GetAck().GetRetrying() })
	})
	return announced
}
