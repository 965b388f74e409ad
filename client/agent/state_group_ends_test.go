package agent_test

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
)

const lostEnd = "failed(the task has ended as failed: it has expired before the agent could store its end, so its outcome is unknown)"

func TestOnlyTheGatewaysMessageIsAnEndAndNoOtherHandlerSeesIt(t *testing.T) {
	inScene(t, func(s *scene) {
		c := newCoordinator()
		var accepted, routed list[string]
		c.Accept = func(m *client.Message) error {
			accepted.add(m.Subject)
			return nil
		}
		agent.OnMessage(c.Agent, "#", func(_ context.Context, m *client.Message, _ any) error {
			routed.add(m.Subject)
			return nil
		})
		s.start(c.Agent)
		s.fan("job.a", 1)
		var key string
		s.locked(func() { key = s.taskOf(1).request.GetIdempotencyKey() })
		end := func(key string) any { return map[string]any{"key": key, "status": "completed", "result": 666} }
		asItself := func(m *message) { m.SourceTopic = ann }
		s.send("task.forged", end(key))
		s.send("note", end(key), asItself)
		s.send("task.plain", end("import/7"), asItself)
		s.send("task.odd", end(key+"x"), asItself)
		s.await(s.send("task.completed", end(strings.TrimSuffix(key, "0")+"1"), asItself)) // a restore has undone that task
		s.want("the stored ends", s.storedEnds(), "[]")
		s.await(s.complete(1))
		s.want("the accepted messages", accepted.all(), "[fan task.forged note task.plain task.odd]")
		s.want("the routed messages", routed.all(), "[task.forged note task.plain task.odd]")
		s.wantJoins("job.a 10")
	})
}

func TestTheFirstEndOfATaskIsStoredAndCountsOnce(t *testing.T) {
	inScene(t, func(s *scene) {
		s.withOfflineGroup()
		s.failOnce("put", fault{code: client.CodeInternal})
		d := s.complete(2)
		s.start(newCoordinator().Agent)
		s.await(d)
		s.locked(func() { s.endTask(s.taskOf(2), failed) }) // after an operator's retry
		s.want("the count and the stored ends", []any{s.request("count", "job.a"), len(s.storedEnds())}, "[[2,3] 2]")
		s.complete(3)
		s.wantJoins("job.a 10 20 30")
	})
}

// withOfflineGroup leaves the group job.a with the items 1, 2 and 3, and the stored end of the first.
func (s *scene) withOfflineGroup() {
	p := s.start(newCoordinator().Agent)
	s.fan("job.a", 1, 2, 3)
	s.await(s.complete(1))
	s.stop(p)
}

func TestAnEndThatHasExpiredUnreadIsReadFromItsTask(t *testing.T) {
	t.Run("with the last end", func(t *testing.T) {
		inScene(t, func(s *scene) {
			s.withOfflineGroup()
			s.completeUnheard(2)
			s.expire(1)
			s.start(newCoordinator().Agent)
			s.want("the count", s.request("count", "job.a"), "[2,3]")
			s.want("the last end", s.await(s.complete(3)), "acked")
			s.wantText("the state after its ack", s.part("state"), "job.a 10 20 30")
			s.want("the comparison's and the join's lists, and the look-ups", s.count("group", "lookup"), "[2 1]")
		})
	})
	t.Run("without any message", func(t *testing.T) {
		inScene(t, func(s *scene) {
			s.withOfflineGroup()
			s.locked(func() { s.taskOf(3).ResultError = "ERR_QUOTA_EXCEEDED: no room" })
			s.completeUnheard(2, 3)
			s.start(newCoordinator().Agent)
			time.Sleep(time.Second)
			s.wantText("the state", s.part("state"), "job.a 10 20 completed(client: ERR_QUOTA_EXCEEDED: no room)")
		})
	})
	t.Run("after a backlog that the state does not handle", func(t *testing.T) {
		inScene(t, func(s *scene) {
			s.withOfflineGroup()
			s.completeUnheard(2, 3)
			s.send("slow", none{})
			time.Sleep(time.Second)
			p := s.start(newSlowCoordinator().Agent)
			time.Sleep(time.Second)
			s.crash(p)
			s.start(newSlowCoordinator().Agent)
			time.Sleep(2 * time.Minute)
			s.wantText("the state", s.part("state"), "job.a 10 20 30")
		})
	})
}

// The process ends right after its last message, so only the join's timer can launch the next one.
func TestAnEndThatHasExpiredWithItsTaskIsAFailure(t *testing.T) {
	for _, unheard := range [][]int{{2}, {2, 3}} {
		inScene(t, func(s *scene) {
			s.withOfflineGroup()
			s.completeUnheard(unheard...)
			s.expire(2)
			mend := s.failWith("inbox", fault{silent: true})
			p := s.start(newCoordinator().Agent)
			if len(unheard) == 1 {
				s.complete(3)
			}
			s.request("deposit", 1)
			s.crash(p)
			mend()
			s.launchOnDemand(newCoordinator().Agent)
			time.Sleep(time.Minute)
			s.wantText("the state", s.part("state"), "job.a 10 "+lostEnd+" 30")
			s.want("the timers and the tasks", []any{s.part("timers"), s.openTasks()}, "[ []]")
		})
	}
}

func TestAnEndStaysOpenWhileTheGroupCannotBeCompared(t *testing.T) {
	inScene(t, func(s *scene) {
		s.withOfflineGroup()
		s.completeUnheard(2)
		last := s.complete(3)
		s.failWith("group", fault{code: client.CodePermissionDenied})
		s.start(newCoordinator().Agent)
		time.Sleep(time.Second)
		s.want("the message", s.resultOf(last), "")
	})
}

func TestATaskThatExpiresDuringTheJoinIsAFailure(t *testing.T) {
	inScene(t, func(s *scene) {
		s.withOfflineGroup()
		s.completeUnheard(2)
		s.failWith("lookup", fault{code: client.CodeNotFound})
		s.complete(3)
		s.start(newCoordinator().Agent)
		s.wantJoins("job.a 10 " + lostEnd + " 30")
	})
}

func TestAWaitingEndCountsAlthoughItsTaskHasExpired(t *testing.T) {
	inScene(t, func(s *scene) {
		s.withOfflineGroup()
		s.send("slow", none{})
		s.complete(2, 3)
		s.expire(2, 3)
		time.Sleep(time.Minute)
		s.start(newSlowCoordinator().Agent)
		s.wantJoins("job.a 10 20 30")
		s.want("the timers", s.part("timers"), "")
	})
}

func TestATaskThatIsRetriedBeforeTheJoinIsAwaited(t *testing.T) {
	for _, retried := range []int{1, 2} {
		inScene(t, func(s *scene) {
			s.withOfflineGroup()
			s.completeUnheard(2)
			s.start(newCoordinator().Agent)
			s.store(s.storedEnds()[0], "") // as a full quota would
			s.locked(func() { s.taskOf(retried).Status = queued })
			s.await(s.complete(3))
			s.want("the count", s.request("count", "job.a"), "[2,3]")
			s.complete(retried)
			s.wantJoins("job.a 10 20 30")
		})
	}
}

func TestAFailedReadOfAGroupChangesNothing(t *testing.T) {
	for _, kind := range []string{"list", "group", "lookup"} {
		for _, code := range []client.Code{client.CodeInternal, client.CodePermissionDenied} {
			for skipped := range 2 {
				inScene(t, func(s *scene) {
					s.withOfflineGroup()
					s.completeUnheard(2)
					s.expire(1)
					s.complete(3)
					seen := 0
					s.failIf(fault{code: code}, func(other string, _ *upstream) bool {
						if other == kind {
							seen++
						}
						return other == kind && seen == skipped+1
					})
					s.start(newCoordinator().Agent)
					time.Sleep(time.Minute)
					s.wantText(fmt.Sprint(kind, " ", code), s.part("state"), `["job.a 10 20 30"]`)
				})
			}
		}
	}
}

// The ends fill the quota, so only their join makes room.
func TestAGroupIsJoinedAtAFullQuota(t *testing.T) {
	for _, restarts := range []bool{false, true} {
		inScene(t, func(s *scene) {
			s.withOfflineGroup()
			p := s.start(newCoordinator().Agent)
			s.failIf(fault{code: client.CodeQuotaExceeded}, func(kind string, _ *upstream) bool {
				hasEnds := slices.ContainsFunc(slices.Collect(maps.Keys(s.keys)), isEndKey)
				return hasEnds && slices.Contains([]string{"put", "write", "create", "send"}, kind)
			})
			s.want("an end without room", s.await(s.complete(2)), "acked")
			if restarts {
				s.crash(p)
				s.start(newCoordinator().Agent)
			} else {
				s.expire(1, 2)
			}
			s.complete(3)
			s.wantJoins("job.a 10 20 30")
		})
	}
}

func TestAFullQuotaDeletesNoEndOfAnOpenGroup(t *testing.T) {
	inScene(t, func(s *scene) {
		s.withOfflineGroup()
		s.start(newCoordinator().Agent)
		s.failOnce("write", fault{code: client.CodeQuotaExceeded})
		s.request("deposit", 1)
		s.want("after another commit", len(s.storedEnds()), 1)
		s.failWith("write", fault{code: client.CodeInternal})
		s.complete(2, 3)
		time.Sleep(time.Second)
		s.want("during an outage", len(s.storedEnds()), 3)
	})
}

func TestTheEndsFollowTheirStateToAUser(t *testing.T) {
	inScene(t, func(s *scene) {
		s.withOfflineGroup()
		s.expire(1)
		s.failOnce("put", fault{code: client.CodeInternal})
		s.start(newCoordinator(agent.ForUser("ann")).Agent)
		s.want("the count", s.request("count", "job.a"), "[1,3]")
		ends := s.storedEnds()
		s.want("the end is in her scope", len(ends) == 1 && strings.HasPrefix(ends[0], usersScope), true)
		s.want("the marker", s.stored(agentsKey), finishedMarker)
		lists := s.count("list")
		s.request("deposit", 0)
		s.want("the lists after another message", s.count("list"), lists)
		s.complete(2, 3)
		s.wantJoins("job.a 10 20 30")
	})
}

func TestAForeignKeyAmongTheEndsIsIgnored(t *testing.T) {
	inScene(t, func(s *scene) {
		s.withOfflineGroup()
		prefix := strings.TrimSuffix(s.storedEnds()[0], "0")
		for _, index := range []string{"3", "-1", "x"} {
			s.store(prefix+index, `{"status":"completed","result":666}`)
		}
		s.start(newCoordinator().Agent)
		s.want("the count", s.request("count", "job.a"), "[1,3]")
		s.complete(2, 3)
		s.wantJoins("job.a 10 20 30")
	})
}
