package agent_test

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
)

func TestAnEmptyGroupIsJoinedBeforeItsMessageOrTimerEnds(t *testing.T) {
	inScene(t, func(s *scene) {
		c := newCoordinator()
		c.state.OnTimer("fan", func(_ context.Context, tx *accountTx) error {
			agent.StartTasks(tx, "job.timer", inPool, []int{})
			return nil
		})
		p := s.start(c.Agent)
		s.fan("job.a")
		s.want("the state and the creations", []any{s.part("state"), s.count("create")}, `[{"balance":0,"fired":["job.a"]} [0]]`)
		s.failWith("send", fault{code: client.CodePermissionDenied})
		s.wantText("a request whose reply is denied", s.request("fan", fanOut{Name: "job.b"}), "dead: ")
		s.wantText("the state", s.part("state"), `["job.a","job.b"]`)
		s.await(s.send("alarm", alarm{"fan", time.Second}))
		time.Sleep(time.Minute)
		s.wantText("the state", s.part("state"), `"job.b","job.timer"]`)
		s.await(s.send("alarm", alarm{"fan", time.Hour}))
		s.check(agent.FireTimer(s.t.Context(), p.Client, "fan"))
		s.wantText("the state", s.part("state"), `"job.timer","job.timer"]`)
	})
}

func TestJoinsThatStartEmptyGroupsLeaveMessagesTheirTurn(t *testing.T) {
	inScene(t, func(s *scene) {
		c := newCoordinator()
		c.joining = func(tx *accountTx) error {
			time.Sleep(100 * time.Millisecond)
			tx.Send(sender, "joined", nil)
			agent.StartTasks(tx, tx.Tasks, inPool, []int{})
			return nil
		}
		s.start(c.Agent)
		s.fan("job.a")
		time.Sleep(time.Second)
		s.want("the cancellation", s.await(s.send("cancel", "job.a")), "acked")
		joins := len(s.said())
		time.Sleep(time.Minute)
		s.want("joins before and after it", []any{joins > 3, len(s.said()) - joins, s.openTasks()}, "[true 0 []]")
	})
}

func TestAJoinThatFailsRunsAgainWithABackoff(t *testing.T) {
	for name, fail := range map[string]func(*accountTx) error{
		"an error":  func(*accountTx) error { return errors.New("no") },
		"a panic":   func(*accountTx) error { panic("no") },
		"a mistake": func(tx *accountTx) error { tx.Send("", "", nil); return nil },
	} {
		inScene(t, func(s *scene) {
			c := newCoordinator()
			var keys list[string]
			c.joining = func(tx *accountTx) error {
				keys.add(tx.Key())
				tx.StartTask("job.next", inPool, len(keys.all()))
				if len(keys.all()) < 3 {
					return fail(tx)
				}
				return nil
			}
			p := s.start(c.Agent)
			s.fan("job.a", 7)
			s.want(name+": the end", s.await(s.complete(7)), "acked")
			s.wantJoins()
			s.want(name+": the runs before the backoff", len(keys.all()), 1)
			s.want(name+": failures of the message", s.log.count("handler failed"), 0)
			s.stop(p)
			s.expire(7)
			s.launchOnDemand(c.Agent)
			time.Sleep(time.Minute)
			s.wantJoins("job.a 70")
			s.want(name+": the keys differ", keys.all()[0] != keys.all()[2], false)
			s.want(name+": the tasks and the timers", []any{s.work(queued), s.part("timers"), s.log.count("timer=aether.join/job.a")}, "[[3]  2]")
		})
	}
}

func TestAFailedJoinCanBeGivenUpCancelledOrGrown(t *testing.T) {
	inScene(t, func(s *scene) {
		c := newCoordinator()
		var mended atomic.Bool
		c.joining = func(tx *accountTx) error {
			switch {
			case mended.Load():
				return nil
			case tx.Tasks == "job.dropped":
				return client.Drop(errors.New("no"))
			}
			return client.RetryAfter(errors.New("no"), time.Hour)
		}
		s.start(c.Agent)
		s.fan("job.dropped", 1)
		s.fan("job.cancelled", 2)
		s.fan("job.grown", 3)
		s.await(s.complete(1, 2, 3))
		mended.Store(true)
		s.fan("job.cancelled") // it does not end the backoff
		s.send("cancel", "job.cancelled")
		s.fan("job.grown", 4)
		s.complete(4)
		s.wantJoins("job.grown 30 40")
		s.want("what remains", []any{s.part("groups"), s.part("timers"), s.storedEnds(), s.openTasks()}, "[  [] []]")
	})
}

func TestAGroupWaitsForAReleaseThatHasItsHandler(t *testing.T) {
	inScene(t, func(s *scene) {
		s.withOfflineGroup()
		p := s.start(newBank().Agent)
		s.await(s.complete(2, 3))
		s.wantText("the log", s.log.String(), "no handler takes the tasks named")
		s.stop(p)
		s.launchOnDemand(newCoordinator().Agent)
		time.Sleep(time.Minute)
		s.wantJoins("job.a 10 20 30")
	})
}

func TestAJoinDoesNotOvertakeAnEarlierMessageAfterARestart(t *testing.T) {
	inScene(t, func(s *scene) {
		s.withOfflineGroup()
		s.complete(3)
		s.send("slow", none{})
		s.send("cancel", "job.a")
		time.Sleep(2 * time.Second)
		s.complete(2)
		s.start(newSlowCoordinator().Agent)
		s.wantJoins()
		s.want("the creations", s.count("create"), "[3]")
	})
}

// A message without an id leaves no digest, so nothing else would recognise it.
func TestAConflictOfAJoinDoesNotRepeatTheHandlerBeforeIt(t *testing.T) {
	inScene(t, func(s *scene) {
		c := newCoordinator()
		var runs atomic.Int32
		c.joining = func(*accountTx) error {
			if runs.Add(1) == 1 {
				s.store(agentsKey, s.stored(agentsKey)+" ")
			}
			return nil
		}
		c.on("both", func(tx *accountTx) error {
			tx.State.Balance++
			agent.StartTasks(tx, "job.a", inPool, []int{})
			return nil
		})
		s.start(c.Agent)
		s.await(s.send("both", none{}, func(m *message) { m.MessageId = "" }))
		s.wantAccount(`{"balance":1,"fired":["job.a"]}`)
	})
}

func TestNoJoinReplacesAnOutboxThatIsNotSent(t *testing.T) {
	for _, failing := range []string{"started", "job.a"} {
		inScene(t, func(s *scene) {
			c := newCoordinator()
			c.joining = func(tx *accountTx) error {
				tx.Send(sender, tx.Tasks, nil)
				return nil
			}
			c.on("both", func(tx *accountTx) error {
				tx.Send(sender, "started", nil)
				agent.StartTasks(tx, "job.b", inPool, []int{})
				agent.StartTasks(tx, "job.a", inPool, []int{})
				return nil
			})
			p := s.start(c.Agent)
			mend := s.failIf(fault{code: client.CodeInternal}, func(_ string, frame *upstream) bool { return frame.GetSend().GetSubject() == failing })
			d := s.send("both", none{})
			time.Sleep(time.Second)
			s.stop(p)
			mend()
			s.start(c.Agent)
			s.await(d)
			s.want("the messages", s.said(), "[started null job.a null job.b null]")
		})
	}
}

func TestTheTimerOfAMissingGroupJoinsNothing(t *testing.T) {
	inScene(t, func(s *scene) {
		s.store(agentsKey, `{"version":1,"timers":{"aether.join/job.a":{"at":1}}}`)
		s.start(newCoordinator().Agent)
		s.wantJoins()
		s.want("the timers", s.part("timers"), "")
	})
}
