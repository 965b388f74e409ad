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

// newShop returns a bank with the deadlines "expire.*", and a handler "slow" that takes ten seconds.
func newShop() *bank {
	b := newBank()
	b.state.OnDeadline("expire.*", func(_ context.Context, tx *accountTx) error {
		tx.Send(sender, tx.Timer, tx.State.Balance)
		return nil
	})
	b.on("slow", func(*accountTx) error {
		time.Sleep(10 * time.Second)
		return nil
	})
	return b
}

func TestADeadlineWaitsForEarlierMessagesAndATimerDoesNot(t *testing.T) {
	inScene(t, func(s *scene) {
		s.start(newShop().Agent)
		s.request("alarm", alarm{"expire.order", 5 * time.Second})
		s.request("alarm", alarm{"ring.later", 6 * time.Second})
		s.send("slow", none{})
		s.send("slow", none{})
		s.send("slow", none{})
		s.send("deposit", 7)
		time.Sleep(time.Minute)
		s.want("sends", s.said(), "[ring.later 0 expire.order 7]")
		s.want("tasks and the log", []any{s.count("create", "complete", "fail"), &s.log}, "[[1 1 0] ]")
	})
}

func TestAPaymentInTimeStopsItsDeadlineAfterTheAgentsAbsence(t *testing.T) {
	inScene(t, func(s *scene) {
		p := s.start(newShop().Agent)
		s.request("alarm", alarm{"expire.paid", 5 * time.Second})
		s.request("alarm", alarm{"expire.unpaid", 5 * time.Second})
		s.stop(p)
		s.send("slow", none{})
		s.send("alarm", alarm{Name: "expire.paid"})
		time.Sleep(time.Minute)
		s.start(newShop().Agent)
		time.Sleep(time.Minute)
		s.want("sends and open tasks", []any{s.said(), s.openTasks()}, "[[expire.unpaid 0] []]")
	})
}

func TestLaterMessagesDoNotDelayADeadline(t *testing.T) {
	inScene(t, func(s *scene) {
		p := s.start(newShop().Agent)
		s.request("alarm", alarm{"expire.order", time.Second})
		s.stop(p)
		time.Sleep(2 * time.Second)
		for range 20 {
			s.send("slow", none{})
		}
		s.start(newShop().Agent)
		time.Sleep(25 * time.Second)
		s.want("sends", s.said(), "[expire.order 0]")
	})
}

func TestADeadlineWaitsForAMessageThatIsRetriedWhileOtherTimersFire(t *testing.T) {
	inScene(t, func(s *scene) {
		var mended atomic.Bool
		b := newShop()
		b.on("flaky", func(tx *accountTx) error {
			if tx.State.Balance = 3; !mended.Load() {
				return client.RetryAfter(errors.New("not yet"), 5*time.Second)
			}
			return nil
		})
		s.start(b.Agent)
		s.request("alarm", alarm{"expire.order", time.Second})
		s.request("alarm", alarm{"ring.other", 20300 * time.Millisecond})
		s.send("flaky", none{})
		time.Sleep(20350 * time.Millisecond)
		s.want("the other timer, on time", s.said(), "[ring.other 0]")
		if questions := s.count("inbox")[0]; questions > 30 {
			s.t.Errorf("%d questions in 20 s", questions)
		}
		mended.Store(true)
		time.Sleep(7 * time.Second)
		s.want("sends", s.said(), "[ring.other 0 expire.order 3]")
	})
}

func TestADistantTimerDoesNotDelayADeadline(t *testing.T) {
	inScene(t, func(s *scene) {
		s.start(newShop().Agent)
		s.request("alarm", alarm{"ring.distant", time.Hour})
		s.request("alarm", alarm{"expire.order", time.Second})
		time.Sleep(2 * time.Second)
		s.want("sends", s.said(), "[expire.order 0]")
	})
}

func TestDeadlinesAndTimersKeepTheirOrderWithoutABacklog(t *testing.T) {
	inScene(t, func(s *scene) {
		p := s.start(newShop().Agent)
		for i, name := range []string{"ring.a", "expire.b", "ring.c", "expire.d", "ring.e"} {
			s.request("alarm", alarm{name, time.Duration(10+i) * time.Second})
		}
		s.stop(p)
		time.Sleep(time.Minute)
		s.start(newShop().Agent)
		time.Sleep(settled)
		s.want("sends and questions", []any{s.said(), s.count("inbox")}, "[[ring.a 0 expire.b 0 ring.c 0 expire.d 0 ring.e 0] [1]]")
	})
}

func TestADeadlineThatIsNotDueNeedsNoQuestion(t *testing.T) {
	inScene(t, func(s *scene) {
		s.start(newShop().Agent)
		s.request("alarm", alarm{"ring.first", time.Second})
		s.request("alarm", alarm{"expire.order", time.Minute})
		time.Sleep(10 * time.Second)
		s.want("questions and tasks", []any{s.count("inbox"), s.openTasks()}, "[[0] [50s]]")
	})
}

func TestADeadlineWaitsWhileTheGatewayCannotTell(t *testing.T) {
	for _, f := range []fault{{code: client.CodeUnavailable}, {code: client.CodeInternal}, {silent: true}} {
		inScene(t, func(s *scene) {
			s.start(newShop().Agent)
			mend := s.failWith("inbox", f)
			s.request("alarm", alarm{"expire.order", time.Second})
			s.request("alarm", alarm{"ring.other", 10 * time.Second})
			time.Sleep(13 * time.Second)
			s.want("during the outage", s.said(), "[ring.other 0]")
			mend()
			time.Sleep(5 * time.Second)
			s.want("afterwards", s.said(), "[ring.other 0 expire.order 0]")
			s.want("failed timers", s.log.count("a timer failed"), 0)
		})
	}
}

func TestAnAgentThatClosesLeavesAWaitingDeadlineToANewTask(t *testing.T) {
	inScene(t, func(s *scene) {
		b := newShop()
		b.on("flaky", func(*accountTx) error { return client.RetryAfter(errors.New("not yet"), time.Hour) })
		p := s.start(b.Agent)
		s.request("alarm", alarm{"expire.order", time.Second})
		s.send("flaky", none{})
		s.send("deposit", 7)
		time.Sleep(10 * time.Second)
		s.stop(p)
		s.want("sends, and the tasks' ends", []any{s.said(), s.count("complete", "fail"), s.openTasks()}, "[[] [1 0] [0s]]")
		mended := newShop()
		mended.on("flaky", func(*accountTx) error { return nil })
		s.start(mended.Agent)
		time.Sleep(time.Second)
		s.want("sends", s.said(), "[expire.order 7]")
	})
}

func TestFireTimerDoesNotWaitForMessages(t *testing.T) {
	inScene(t, func(s *scene) {
		b := newShop()
		b.on("flaky", func(*accountTx) error { return client.RetryAfter(errors.New("not yet"), time.Hour) })
		p := s.start(b.Agent)
		s.request("alarm", alarm{"expire.order", time.Hour})
		s.send("flaky", none{})
		time.Sleep(settled)
		s.check(agent.FireTimer(s.t.Context(), p.Client, "expire.order"))
		s.want("sends", s.said(), "[expire.order 0]")
	})
}
