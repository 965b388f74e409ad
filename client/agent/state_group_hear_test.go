package agent_test

import (
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
)

// behindASlowMessage starts a group of the items 1 to size, whose agent is then busy for a minute.
func (s *scene) behindASlowMessage(size int) (p *process, items []int) {
	for item := range size {
		items = append(items, item+1)
	}
	p = s.start(newSlowCoordinator().Agent)
	s.fan("job.a", items...)
	s.send("slow", none{})
	return p, items
}

func isPutOf(index string) func(string, *upstream) bool {
	return func(kind string, f *upstream) bool {
		return kind == "put" && strings.HasSuffix(f.GetKvOp().GetKey(), "/"+index)
	}
}

func TestWaitingEndsAreWrittenTogetherAndEachOnce(t *testing.T) {
	inScene(t, func(s *scene) {
		_, items := s.behindASlowMessage(41)
		s.complete(items[:40]...)
		s.failIf(fault{silent: true}, isPutOf("32"))
		time.Sleep(time.Minute + time.Second)
		s.want("the writes while the second batch waits for its first", s.count("put"), "[40]")
	})
	inScene(t, func(s *scene) {
		_, items := s.behindASlowMessage(40)
		s.complete(items...)
		s.failWith("put", fault{silent: true})
		time.Sleep(time.Minute + time.Second)
		s.want("the writes in flight", s.count("put"), "[32]")
	})
}

func TestAnEndIsNotWrittenBeforeAnEarlierMessageIsHandled(t *testing.T) {
	inScene(t, func(s *scene) {
		s.behindASlowMessage(3)
		s.complete(1, 2)
		s.send("slow", none{})
		s.complete(3)
		time.Sleep(time.Minute + time.Second)
		s.want("the stored ends", len(s.storedEnds()), 2)
		time.Sleep(time.Minute)
		s.wantJoins("job.a 10 20 30")
	})
}

func TestAFailedEarlyWriteIsRepeatedInTheTurnOfItsEnd(t *testing.T) {
	inScene(t, func(s *scene) {
		s.behindASlowMessage(4)
		failures := 0
		s.failIf(fault{code: client.CodeInternal}, func(kind string, f *upstream) bool {
			if isPutOf("1")(kind, f) {
				failures++
			}
			return isPutOf("1")(kind, f) && failures == 1
		})
		s.complete(1, 2, 3)
		time.Sleep(time.Minute + time.Second)
		s.want("the writes, and the stored ends", []any{s.count("put"), len(s.storedEnds())}, "[[4] 3]")
	})
}

func TestAnEarlyWriteKeepsTheFirstEndOfATask(t *testing.T) {
	inScene(t, func(s *scene) {
		s.behindASlowMessage(4)
		s.await(s.send("deposit", 0))
		s.await(s.complete(1))
		s.send("slow", none{})
		s.complete(2, 3)
		s.locked(func() {
			for item := 1; item <= 3; item++ {
				s.endTask(s.taskOf(item), failed) // after an operator's retry
			}
		})
		s.complete(4)
		time.Sleep(time.Minute)
		s.wantJoins("job.a 10 20 30 40")
		s.want("the writes", s.count("put"), "[4]")
	})
}

func TestEndsThatAreWrittenEarlyJoinTheirGroupsInOrder(t *testing.T) {
	inScene(t, func(s *scene) {
		s.start(newSlowCoordinator().Agent)
		s.fan("job.a", 1)
		s.fan("job.b", 2)
		s.send("slow", none{})
		s.complete(2, 1)
		time.Sleep(time.Minute)
		s.wantJoins("job.b 20", "job.a 10")
	})
}

func TestAnEndIsNotCountedUntilItsWriteSucceeds(t *testing.T) {
	inScene(t, func(s *scene) {
		s.start(newCoordinator().Agent)
		s.fan("job.a", 1, 2)
		s.failOnce("put", fault{code: client.CodePermissionDenied})
		s.want("the message", s.await(s.complete(1)), "acked")
		s.want("the stored ends", len(s.storedEnds()), 1)
	})
}

func TestAHostOffersThePlaceOfAnAgentWhoseJoinWaitsForAQuota(t *testing.T) {
	inScene(t, func(s *scene) {
		stop := s.startHost(newCoordinator().Agent)
		s.fan("job.a", 1)
		s.failWith("write", atQuota)
		s.complete(1)
		time.Sleep(7 * time.Second)
		s.want("the host offers the place", s.offersPlace(), true)
		stop()
	})
}
