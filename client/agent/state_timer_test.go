package agent_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
)

func TestOneTaskStandsForTheEarliestTimer(t *testing.T) {
	inScene(t, func(s *scene) {
		s.start(newBank().Agent)
		s.request("alarm", alarm{"ring.far", 3 * 365 * 24 * time.Hour})
		s.want("beyond the gateway's limit", s.openTasks(), []time.Duration{360 * 24 * time.Hour})
		s.request("alarm", alarm{"ring.b", 5 * time.Second})
		s.want("an earlier timer", s.openTasks(), "[5s]")
		s.request("deposit", 1)
		s.request("alarm", alarm{"ring.a", 20 * time.Second})
		s.request("alarm", alarm{"ring.b", 20 * time.Second})
		s.want("a postponed timer", []any{s.openTasks(), s.count("create")}, "[[5s] [2]]")
		time.Sleep(10 * time.Second)
		s.want("after its former time", s.openTasks(), "[10s]")
		time.Sleep(9 * time.Second)
		s.want("sends before the time", s.said(), "[]")
		time.Sleep(3 * time.Second)
		s.want("sends", s.said(), "[ring.a 1 ring.b 1]")
		s.request("alarm", alarm{Name: "ring.far"})
		s.want("tasks without a timer", s.openTasks(), "[]")
		s.want("cancellations, and the log", []any{s.count("cancel"), &s.log}, "[[2] ]")
	})
}

func TestDueTimersFireInOneTaskByTimeAndThenByName(t *testing.T) {
	inScene(t, func(s *scene) {
		longest := "ring." + strings.Repeat("y", 251)
		b := newBank()
		b.on("set", func(tx *accountTx) error {
			at := time.Now().Add(time.Second)
			for _, name := range []string{"ring.d", "ring.b", longest, "ring.e", "ring.c"} {
				tx.SetTimer(name, at)
			}
			tx.SetTimer("ring.z", at.Add(-time.Millisecond))
			tx.SetTimer("ring.a", at.Add(time.Millisecond))
			return nil
		})
		s.start(b.Agent)
		s.request("set", none{})
		time.Sleep(2 * time.Second)
		s.wantAccount(`{"balance":0,"fired":["ring.z","ring.b","ring.c","ring.d","ring.e","` + longest + `","ring.a"]}`)
		s.want("tasks", s.count("create", "complete", "cancel"), "[1 1 0]")
	})
}

func TestAHandlerSeesItsTimersAndEachFiringHasItsOwnKey(t *testing.T) {
	inScene(t, func(s *scene) {
		var keys list[string]
		b := newBank()
		b.state.OnTimer("twice", func(_ context.Context, tx *accountTx) error {
			keys.add(tx.Key())
			if at, set := tx.TimerTime("twice"); set || !at.IsZero() || tx.Message != nil {
				s.t.Error("the timer that fires is still set, or has a message")
			}
			switch len(keys.all()) {
			case 1:
				return errors.New("the first run fails")
			case 2:
				wanted := time.Now().Add(time.Second + time.Microsecond)
				tx.SetTimer("twice", wanted)
				if at, set := tx.TimerTime("twice"); !set || at.Before(wanted) || at.Sub(wanted) >= time.Millisecond {
					s.t.Errorf("the timer for %v is set to %v", wanted, at)
				}
			}
			return nil
		})
		s.start(b.Agent)
		s.request("alarm", alarm{"twice", time.Second})
		time.Sleep(5 * time.Second)
		got := keys.all()
		s.want("runs, the retry's key, and the next firing's", []any{len(got), got[0] == got[1], got[1] == got[2]}, "[3 true false]")
	})
}

func TestATaskThatHasEndedIsReplaced(t *testing.T) {
	for name, notice := range map[string]func(*scene, *process){
		"by a new process": func(s *scene, p *process) {
			s.stop(p)
			s.start(newBank().Agent)
		},
		"after its record has expired": func(s *scene, p *process) {
			s.locked(func() { s.tasks = nil })
			s.stop(p)
			s.start(newBank().Agent)
		},
		"in a new session": func(s *scene, _ *process) { s.locked(s.cut) },
		"at a commit once it is overdue": func(s *scene, _ *process) {
			time.Sleep(70 * time.Second)
			s.request("deposit", 0)
		},
	} {
		inScene(t, func(s *scene) {
			p := s.start(newBank().Agent)
			s.request("alarm", alarm{"ring.once", 5 * time.Second})
			s.locked(func() { s.tasks[0].Status = cancelled })
			notice(s, p)
			time.Sleep(10 * time.Second)
			s.want(name, s.said(), "[ring.once 0]")
		})
	}
}

func TestANewProcessLooksUpAnOpenTaskOnceAndKeepsIt(t *testing.T) {
	inScene(t, func(s *scene) {
		p := s.start(newBank().Agent)
		s.request("alarm", alarm{"ring.once", time.Hour})
		s.stop(p)
		s.start(newBank().Agent)
		s.request("deposit", 1)
		s.request("deposit", 1)
		s.want("lookups, tasks and writes", s.count("lookup", "create", "write"), "[1 1 4]")
	})
}

func TestAFailingTimerIsReportedAndBlocksNoOther(t *testing.T) {
	inScene(t, func(s *scene) {
		b, fixed := newBank(), atomic.Bool{}
		var runs list[string]
		b.state.OnTimer("bad.*", func(_ context.Context, tx *accountTx) error {
			runs.add(strings.TrimPrefix(tx.Timer, "bad."))
			tx.State.Balance++
			tx.Send(sender, tx.Timer, 1)
			switch {
			case fixed.Load():
				return nil
			case tx.Timer == "bad.dropped":
				return client.Drop(errors.New("too late"))
			case tx.Timer == "bad.dead":
				return client.DeadLetter(errors.New("a defect"))
			case tx.Timer == "bad.slow":
				return client.RetryAfter(errors.New("busy"), time.Minute)
			}
			panic("a secret")
		})
		s.start(b.Agent)
		for _, name := range []string{"bad.panics", "bad.dropped", "bad.dead", "bad.slow", "ring.good"} {
			s.request("alarm", alarm{name, time.Second})
		}
		time.Sleep(12 * time.Second)
		s.want("runs", runs.all(), "[panics dropped dead slow panics panics panics]")
		s.want("log lines", []int{s.log.count("a timer failed"), s.log.count("retried=false"), s.log.count("a secret")}, "[7 2 4]")
		s.want("the failed task", s.tasksThatAre(failed)[0].GetError(), `the timer "bad.panics" failed: the handler panicked`)
		s.wantAccount(`{"balance":0,"fired":["ring.good"]}`)
		fixed.Store(true)
		time.Sleep(time.Minute)
		s.want("sends", s.said(), "[ring.good 0 bad.panics 1 bad.slow 1]")
	})
}

func TestATimerStaysIfItsHandlerMakesAMistakeOrIsMissing(t *testing.T) {
	inScene(t, func(s *scene) {
		b := newBank()
		b.state.OnTimer("odd", func(_ context.Context, tx *accountTx) error {
			tx.State.Balance++
			tx.Send("ag::incomplete", "", 1)
			return nil
		})
		p := s.start(b.Agent)
		s.request("alarm", alarm{"odd", time.Second})
		time.Sleep(time.Second + settled)
		s.stop(p)
		s.start(newBank().Agent)
		time.Sleep(time.Second)
		s.wantText("the first failure", s.tasksThatAre(failed)[0].GetError(), "cannot be sent")
		s.wantText("the second failure", s.tasksThatAre(failed)[1].GetError(), `no handler takes the timer "odd"`)
		s.wantText("the timers", s.part("timers"), `"failures":2`)
		s.wantAccount(`{"balance":0}`)
	})
}

func TestATimerWhoseCommitIsDeniedFiresInTheNextAttempt(t *testing.T) {
	inScene(t, func(s *scene) {
		s.start(newBank().Agent)
		s.await(s.send("alarm", alarm{"ring.once", time.Second}))
		s.failOnce("write", fault{code: client.CodePermissionDenied})
		time.Sleep(3 * time.Second)
		s.want("sends, and the ends of attempts", []any{s.said(), s.count("fail", "complete")}, "[[ring.once 0] [1 1]]")
	})
}

func TestATimerThatKeepsSettingItselfDelaysNeitherMessagesNorAClose(t *testing.T) {
	inScene(t, func(s *scene) {
		p := s.start(newTicker().Agent)
		s.request("alarm", alarm{"again", -time.Hour})
		time.Sleep(time.Second)
		s.want("a deposit", s.request("deposit", 1), 1)
		s.stop(p)
		before := len(s.said())
		s.want("tasks, and their cancellations and failures", s.count("create", "cancel", "fail"), "[2 0 0]")
		s.start(newTicker().Agent)
		time.Sleep(time.Second)
		s.want("it ran in both processes", before > 1 && len(s.said()) > before, true)
	})
}

func TestNeitherAnotherCreatorsTaskNorASurplusOneFiresATimer(t *testing.T) {
	inScene(t, func(s *scene) {
		s.start(newBank().Agent)
		s.request("alarm", alarm{"ring.once", time.Hour})
		s.addTask("aether.timer", sender, `{"fire":"ring.once"}`)
		s.addTask("aether.timer", ann, `{}`)
		time.Sleep(settled)
		s.wantText("the other creator's task", s.tasksThatAre(failed)[0].GetError(), "only the agent's own task")
		s.want("sends, tasks and writes", []any{s.said(), s.openTasks(), s.count("write")}, "[[] [1h0m0s] [1]]")
	})
}

func TestFireTimerReturnsWhenTheTimerHasFiredOrFailed(t *testing.T) {
	inScene(t, func(s *scene) {
		b := newBank()
		b.state.OnTimer("bad", func(context.Context, *accountTx) error { return errors.New("a defect") })
		p := s.start(b.Agent)
		fire := func(name string) error {
			ctx, cancel := context.WithTimeout(s.t.Context(), time.Second)
			defer cancel()
			return agent.FireTimer(ctx, p.Client, name)
		}
		s.request("alarm", alarm{"ring.once", time.Hour})
		s.check(fire("ring.once"))
		s.want("sends and tasks", []any{s.said(), s.openTasks()}, "[[ring.once 0] []]")
		s.want("a second firing", fire("ring.once"), `client: ERR_INVALID_ARGUMENT: the timer "ring.once" is not set`)
		s.wantText("no name", fire(""), "the timer's name is empty")
		s.request("alarm", alarm{"bad", time.Hour})
		s.wantText("a handler that fails", fire("bad"), "a defect")
		for _, kind := range []string{"lookup", "create"} {
			s.failWith(kind, fault{code: client.CodePermissionDenied})
			s.want("a denied "+kind, client.CodeOf(fire("ring.once")), client.CodePermissionDenied)
		}
	})
}

// Virtual time has one clock, so the record names a later time than its task has.
func TestAnAgentWhoseClockIsBehindWaitsInsteadOfCreatingTasks(t *testing.T) {
	inScene(t, func(s *scene) {
		id, at := s.addTask("aether.timer", ann, "{}"), time.Now().Add(6*time.Second).UnixMilli()
		s.locked(func() { s.tasks[0].MaxAttempts = 2 })
		s.store(agentsKey, fmt.Sprintf(`{"version":1,"timers":{"ring.once":{"at":%d}},"task":{"id":%q,"at":%d}}`, at, id, at))
		p := s.start(newBank().Agent)
		time.Sleep(2 * time.Second)
		s.stop(p)
		s.start(newBank().Agent)
		time.Sleep(3 * time.Second)
		s.want("sends before the time", s.said(), "[]")
		time.Sleep(time.Second)
		s.want("sends and new tasks", []any{s.said(), s.count("create")}, "[[ring.once 0] [0]]")
		s.want("the ends of its attempts", s.count("fail", "complete"), "[1 1]")
	})
}
