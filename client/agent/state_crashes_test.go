package agent_test

import (
	"context"
	"errors"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
)

// crasher launches a bank on demand, whose timer "bomb" ends its process while crashes remain. It then returns result.
type crasher struct {
	crashes, runs atomic.Int32
	result        atomic.Pointer[error]
}

func (s *scene) startCrasher(crashes int32) *crasher {
	c, b := &crasher{}, newBank()
	c.crashes.Store(crashes)
	c.result.Store(new(error))
	b.state.OnTimer("bomb", func(_ context.Context, tx *accountTx) error {
		c.runs.Add(1)
		if c.crashes.Add(-1) >= 0 {
			s.crash(s.latestProcess())
		}
		tx.Send(sender, "defused", nil)
		return *c.result.Load()
	})
	s.launchOnDemand(b.Agent)
	s.request("alarm", alarm{"bomb", time.Second})
	return c
}

func TestATimerThatEndsItsProcessIsReportedAndBacksOff(t *testing.T) {
	inScene(t, func(s *scene) {
		c := s.startCrasher(100)
		s.request("alarm", alarm{"ring.other", 2 * time.Second})
		time.Sleep(time.Minute)
		s.want("runs: two, and three as a suspect", c.runs.Load(), 5)
		s.want("the later timer", s.said(), "[ring.other 0]")
		s.wantText("the report", s.tasksThatAre(failed)[0].GetError(), `the timer "bomb" failed: its handler has not returned in 3 runs`)
		time.Sleep(time.Minute)
		s.want("runs and reports after the first backoff", []any{c.runs.Load(), len(s.tasksThatAre(failed))}, "[6 2]")
		time.Sleep(time.Minute)
		s.want("runs during the second backoff", c.runs.Load(), 6)
		c.crashes.Store(0)
		time.Sleep(2 * time.Minute)
		s.want("after the repair", []any{s.said(), s.part("timers")}, "[[ring.other 0 defused null] ]")
	})
}

func TestATimerWhoseHandlerReturnsIsNoLongerASuspect(t *testing.T) {
	inScene(t, func(s *scene) {
		c := s.startCrasher(4)
		c.result.Store(new(client.RetryAfter(errors.New("not yet"), time.Minute)))
		time.Sleep(30 * time.Second)
		if timers := s.part("timers"); c.runs.Load() != 5 || strings.Contains(timers, "crashes") || !strings.Contains(timers, `"failures":1`) {
			s.t.Errorf("after %d runs, the timers are %s", c.runs.Load(), timers)
		}
	})
}

func TestOnlyASuspectPaysForTheCountOfItsRuns(t *testing.T) {
	for crashes, writes := range map[int32]int{1: 3, 2: 4} { // the alarm, the firing, and the clearing of its outbox
		inScene(t, func(s *scene) {
			s.startCrasher(crashes)
			time.Sleep(time.Minute)
			s.want("sends and writes", []any{s.said(), s.count("write")}, []any{"[defused null]", []int{writes}})
		})
	}
}

func TestASuspectDoesNotRunUnlessItsCountIsStored(t *testing.T) {
	inScene(t, func(s *scene) {
		c := s.startCrasher(2)
		mend := s.failWith("write", fault{code: client.CodePermissionDenied})
		time.Sleep(10 * time.Second)
		s.want("runs", c.runs.Load(), 2)
		mend()
		time.Sleep(10 * time.Second)
		s.want("sends", s.said(), "[defused null]")
	})
}
