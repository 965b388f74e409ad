package agent_test

import (
	"context"
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
)

// newShop returns a bank with the timers "expire.*" and the deadlines "strict.*". Its handler "slow" takes ten seconds,
// and "grow" adds some bytes to the state.
func newShop() *bank {
	b := newBank()
	announce := func(_ context.Context, tx *accountTx) error {
		tx.Send(sender, tx.Timer, tx.State.Balance)
		return nil
	}
	b.state.OnTimer("expire.*", announce)
	b.state.OnDeadline("strict.*", announce)
	agent.OnTx(b.state, "grow", func(_ context.Context, tx *accountTx, size int) (none, error) {
		tx.State.Fired = append(tx.State.Fired, strings.Repeat("x", size-len(`,""`)))
		return none{}, nil
	})
	b.on("slow", func(*accountTx) error {
		time.Sleep(10 * time.Second)
		return nil
	})
	return b
}

func TestEveryTimerWaitsForEarlierMessages(t *testing.T) {
	inScene(t, func(s *scene) {
		s.start(newShop().Agent)
		s.request("alarm", alarm{"expire.order", 5 * time.Second})
		s.request("alarm", alarm{"ring.later", 6 * time.Second})
		s.send("slow", none{})
		s.send("slow", none{})
		s.send("slow", none{})
		s.send("deposit", 7)
		time.Sleep(time.Minute)
		s.want("sends", s.said(), "[expire.order 7 ring.later 7]")
		s.want("tasks and the log", []any{s.count("create", "complete", "fail"), &s.log}, "[[1 1 0] ]")
	})
}

func TestAPaymentInTimeStopsItsTimerAfterTheAgentsAbsence(t *testing.T) {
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

func TestLaterMessagesDoNotDelayATimer(t *testing.T) {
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

func TestATimerWaitsForAMessageThatIsRetried(t *testing.T) {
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
		s.send("flaky", none{})
		time.Sleep(20350 * time.Millisecond)
		s.want("sends during the retries", s.said(), "[]")
		if questions := s.count("inbox")[0]; questions > 30 {
			s.t.Errorf("%d questions in 20 s", questions)
		}
		mended.Store(true)
		time.Sleep(7 * time.Second)
		s.want("sends", s.said(), "[expire.order 3]")
	})
}

func TestADistantTimerDoesNotDelayAnEarlierOne(t *testing.T) {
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
		for i, name := range []string{"ring.a", "strict.b", "ring.c", "strict.d", "ring.e"} {
			s.request("alarm", alarm{name, time.Duration(10+i) * time.Second})
		}
		s.stop(p)
		time.Sleep(time.Minute)
		s.start(newShop().Agent)
		time.Sleep(settled)
		s.want("sends and questions", []any{s.said(), s.count("inbox")}, "[[ring.a 0 strict.b 0 ring.c 0 strict.d 0 ring.e 0] [1]]")
	})
}

func TestATimerThatIsNotDueNeedsNoQuestion(t *testing.T) {
	inScene(t, func(s *scene) {
		s.start(newShop().Agent)
		s.request("alarm", alarm{"ring.first", time.Second})
		s.request("alarm", alarm{"expire.order", time.Minute})
		time.Sleep(10 * time.Second)
		s.want("questions and tasks", []any{s.count("inbox"), s.openTasks()}, "[[1] [50s]]")
	})
}

func TestATimerWaitsWhileTheGatewayCannotTell(t *testing.T) {
	for _, f := range []fault{{code: client.CodeUnavailable}, {code: client.CodeInternal}, {silent: true}} {
		inScene(t, func(s *scene) {
			s.start(newShop().Agent)
			mend := s.failWith("inbox", f)
			s.request("alarm", alarm{"expire.order", time.Second})
			time.Sleep(13 * time.Second)
			s.want("during the outage", s.said(), "[]")
			mend()
			time.Sleep(5 * time.Second)
			s.want("afterwards", s.said(), "[expire.order 0]")
			s.want("failed timers", s.log.count("a timer failed"), 0)
		})
	}
}

func TestAnAgentThatClosesLeavesAWaitingTimerToANewTask(t *testing.T) {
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

func TestOnlyGrowthDuringItsOwnWaitEndsTheWaitOfATimerButNotOfADeadline(t *testing.T) {
	const kiB = 1 << 10
	inScene(t, func(s *scene) {
		s.start(newShop().Agent)
		s.request("grow", 300*kiB)
		s.request("alarm", alarm{"strict.order", time.Second})
		s.request("alarm", alarm{"expire.first", 2 * time.Second})
		s.request("alarm", alarm{"expire.second", 25 * time.Second})
		for _, size := range []int{128 * kiB, 128*kiB - 1, 16 * kiB} { // after 10, 30 and 50 s
			s.send("slow", none{})
			s.send("grow", size)
			s.send("slow", none{})
			s.send("deposit", 1)
		}
		s.send("slow", none{})
		s.send("deposit", 10)
		time.Sleep(45 * time.Second)
		s.want("sends at one byte less than the limit", s.said(), "[]")
		time.Sleep(time.Minute)
		s.want("sends", s.said(), "[expire.first 2 strict.order 13 expire.second 13]")
	})
}

func TestATimerWithoutAHandlerKeepsWaitingWhileTheStateGrows(t *testing.T) {
	inScene(t, func(s *scene) {
		former := newShop()
		former.state.OnTimer("retired", func(context.Context, *accountTx) error { return nil })
		p := s.start(former.Agent)
		s.request("alarm", alarm{"retired", time.Second})
		s.stop(p)
		s.send("slow", none{})
		s.send("slow", none{})
		s.send("grow", 300<<10)
		s.send("slow", none{})
		s.send("slow", none{})
		last := s.send("slow", none{})
		s.start(newShop().Agent)
		time.Sleep(45 * time.Second)
		s.want("the log during the backlog", &s.log, "")
		s.want("the last message", s.await(last), "acked")
		time.Sleep(2 * time.Second)
		s.wantText("the log", &s.log, "no handler takes the timer")
	})
}

func TestABatcherEmptiesItsStateDuringABacklogThatWouldFillIt(t *testing.T) {
	const lines, size = 40, 32 << 10
	for _, f := range []fault{{}, {silent: true}} {
		inScene(t, func(s *scene) {
			a := agent.New()
			batch := agent.NewState[[]string](a)
			batch.OnTimer("flush", func(_ context.Context, tx *agent.Tx[[]string]) error {
				tx.Send(sender, "", len(tx.State))
				tx.Delete()
				return nil
			})
			agent.OnTx(batch, "add", func(_ context.Context, tx *agent.Tx[[]string], _ none) (none, error) {
				tx.State = append(tx.State, strings.Repeat("x", size))
				if _, set := tx.TimerTime("flush"); !set {
					tx.SetTimer("flush", time.Now().Add(time.Millisecond))
				}
				return none{}, nil
			})
			var added []*delivery
			for range lines {
				added = append(added, s.send("add", none{}))
			}
			s.failWith("inbox", f)
			s.start(a)
			for _, d := range added {
				s.want("a line", s.await(d), "acked")
			}
			s.want("it has flushed, but at most every 256 KiB", len(s.said()) > 0 && len(s.said()) <= 5, true)
		})
	}
}
