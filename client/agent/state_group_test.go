package agent_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
)

func TestAGroupIsJoinedOnceWithItsEndsInOrder(t *testing.T) {
	inScene(t, func(s *scene) {
		c := newCoordinator()
		var inJoin list[string]
		c.joining = func(tx *accountTx) error {
			ended, total := tx.TaskCount(tx.Tasks)
			inJoin.add(fmt.Sprintf("%d %d %v %q", ended, total, tx.Message == nil, tx.Timer))
			return nil
		}
		s.start(c.Agent)
		s.fan("job.a", 1, 2, 3, 4)
		s.fan("job.b", 9)
		s.want("the tasks", s.work(queued), "[1 2 3 4 9]")
		first := s.complete(3)
		s.locked(func() {
			s.taskOf(2).Error = "it broke"
			s.endTask(s.taskOf(2), failed)
			s.taskOf(4).ResultError = "ERR_QUOTA_EXCEEDED: no room"
			s.endTask(s.taskOf(4), completed)
		})
		s.want("the first end", s.await(first), "acked")
		s.redeliver(first)
		s.want("the counts", []string{s.request("count", "job.a"), s.request("count", "job.b"), s.request("count", "job.c")}, "[[3,4] [0,1] [0,0]]")
		s.want("the stored ends", []int{len(s.storedEnds()), s.count("put")[0]}, "[3 3]")
		last := s.complete(1)
		s.await(last)
		s.redeliver(last)
		s.wantJoins("job.a 10 failed(the task has ended as failed: it broke) 30 completed(client: ERR_QUOTA_EXCEEDED: no room)")
		s.want("the handler's view", inJoin.all(), `[0 0 true ""]`)
		s.want("the stored ends after the join", s.storedEnds(), "[]")
	})
}

func TestAFanOutWritesTheStateFourTimesAndStoresItsSpecOnce(t *testing.T) {
	inScene(t, func(s *scene) {
		c := newCoordinator()
		var items []int
		for i := range 300 {
			items = append(items, i)
		}
		c.on("each", func(tx *accountTx) error {
			for _, item := range items {
				tx.StartTask("job.a", inPool, item)
			}
			return nil
		})
		s.start(c.Agent)
		s.await(s.send("each", none{}))
		s.want("the tasks", s.work(queued), items)
		s.want("the specs and the version", []any{strings.Count(s.part("outbox"), `"spec"`), s.part("version")}, "[1 3]")
		time.Sleep(3 * time.Second)
		s.locked(func() { s.want("the lifetime of a record with only a group", s.keys[agentsKey].GetTtl(), 0) })
		s.want("the version without the outbox", s.part("version"), 3)
		s.await(s.complete(items...))
		s.want("the version with the clean-up", s.part("version"), 3)
		time.Sleep(3 * time.Second)
		s.want("the version without tasks", s.part("version"), 1)
		s.want("the requests", s.count("write", "create", "put", "delete_ends", "group", "lookup", "inbox"), "[4 300 300 2 0 0 0]")
	})
}

func TestAStartJoinsTheOpenGroupOfItsName(t *testing.T) {
	inScene(t, func(s *scene) {
		c := newCoordinator()
		c.on("mixed", func(tx *accountTx) error {
			tx.StartTask("job.a", inPool, 2)
			tx.StartTask("job.b", inPool, 9)
			tx.StartTask("job.a", client.TaskSpec{Pool: "worker", Type: "work", Attempts: 3}, 3)
			tx.StartTask("job.a", inPool, 4)
			return nil
		})
		s.start(c.Agent)
		s.fan("job.a", 1)
		s.await(s.send("mixed", none{}))
		s.fan("job.a")
		s.want("the probes", s.count("delete_ends"), "[1]")
		s.locked(func() {
			s.want("the attempts", []int32{s.taskOf(2).GetMaxAttempts(), s.taskOf(3).GetMaxAttempts(), s.taskOf(4).GetMaxAttempts()}, "[1 3 1]")
		})
		s.complete(4, 3, 2, 9, 1)
		s.wantJoins("job.b 90", "job.a 10 20 30 40")
	})
}

func TestAJoinCanBeginAnotherGroupOfItsName(t *testing.T) {
	inScene(t, func(s *scene) {
		c := newCoordinator()
		var keys list[string]
		c.joining = func(tx *accountTx) error {
			keys.add(tx.Key())
			if len(tx.State.Fired) == 1 {
				tx.StartTask(tx.Tasks, inPool, 2)
			}
			return nil
		}
		s.start(c.Agent)
		s.fan("job.a", 1)
		s.await(s.complete(1))
		s.complete(2)
		s.wantJoins("job.a 10", "job.a 20")
		s.want("the groups have one key", keys.all()[0] == keys.all()[1], false)
	})
}

func TestWithoutATargetTheAgentRunsItsOwnTask(t *testing.T) {
	inScene(t, func(s *scene) {
		c := newCoordinator()
		agent.OnTaskResult(c.Agent, "double", func(_ context.Context, _ *client.TaskRun, n int) (int, error) { return 2 * n, nil })
		c.on("own", func(tx *accountTx) error {
			tx.StartTask("job.a", client.TaskSpec{Type: "double"}, 4)
			return nil
		})
		s.start(c.Agent)
		const trace = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01"
		s.send("own", none{}, func(m *message) { m.Metadata = map[string]string{"traceparent": trace} })
		s.wantJoins("job.a 8")
		s.locked(func() {
			r := s.taskOf(4).request
			s.want("the request", []any{r.GetTargetAgentId(), r.GetSeparateLaunch(), r.GetTraceparent()}, []any{ann, true, trace})
		})
	})
}

func TestCancelledTasksAreNotJoined(t *testing.T) {
	for name, cancel := range map[string]func(*accountTx){
		"CancelTasks": func(tx *accountTx) { tx.CancelTasks("job.a"); tx.CancelTasks("job.none") },
		"Delete":      (*accountTx).Delete,
	} {
		inScene(t, func(s *scene) {
			c := newCoordinator()
			c.on("restart", func(tx *accountTx) error {
				tx.Send(sender, "restarted", nil)
				tx.StartTask("job.a", inPool, 6)
				cancel(tx)
				tx.StartTask("job.a", inPool, 7)
				return nil
			})
			s.start(c.Agent)
			s.fan("job.a", 1, 2, 3, 4, 5)
			s.await(s.complete(2))
			s.failOnce("cancel", fault{code: client.CodeInternal})
			s.want(name, s.await(s.send("restart", none{})), "acked")
			time.Sleep(settled)
			s.want(name+": the tasks", []any{s.work(cancelled), s.work(queued), s.said()}, "[[1 3 4 5] [7] [restarted null]]")
			s.want(name+": the ends and the warnings", []any{s.storedEnds(), s.log.count("is skipped")}, "[[] 0]")
			s.want(name+": the lists, with one retry", s.count("group"), "[4]")
			s.complete(7)
			s.wantJoins("job.a 70")
		})
	}
}

func TestAllTasksOfALargeGroupAreCancelled(t *testing.T) {
	inScene(t, func(s *scene) {
		s.start(newCoordinator().Agent)
		s.fan("job.a", make([]int, 40)...)
		s.await(s.send("cancel", "job.a"))
		s.want("the cancelled tasks", len(s.work(cancelled)), 40)
	})
}

// A worker would take a queued task in place of each running one that is cancelled.
func TestQueuedTasksAreCancelledBeforeRunningOnes(t *testing.T) {
	inScene(t, func(s *scene) {
		s.start(newCoordinator().Agent)
		s.fan("job.a", 1, 2, 3, 4, 5, 6, 7, 8)
		var first string
		s.locked(func() {
			started := s.taskOf(4)
			started.Status, started.session, first = running, s.session, started.GetTaskId()
		})
		mend := s.failIf(fault{code: client.CodeInternal}, func(kind string, frame *upstream) bool {
			return kind == "cancel" && frame.GetTaskOp().GetTaskId() != first
		})
		cancellation := s.send("cancel", "job.a")
		time.Sleep(settled)
		s.want("the running tasks while others are queued", s.work(running), "[4]")
		mend()
		s.await(cancellation)
		s.want("the cancelled tasks", len(s.work(cancelled)), 8)
	})
}

func TestADeniedCleanUpDoesNotStopTheAgent(t *testing.T) {
	inScene(t, func(s *scene) {
		s.start(newCoordinator().Agent)
		s.fan("job.a", 1)
		s.failWith("cancel", fault{code: client.CodePermissionDenied})
		s.failWith("delete_ends", fault{code: client.CodePermissionDenied})
		s.want("the message and the warnings", []any{s.await(s.send("cancel", "job.a")), s.log.count("is skipped")}, "[acked 2]")
	})
}

func TestAHandlerThatFailsStartsAndCancelsNothing(t *testing.T) {
	large := strings.Repeat("x", 100<<10)
	for want, mistake := range map[string]func(*accountTx) error{
		"dropped: no":           func(*accountTx) error { return client.Drop(errors.New("no")) },
		"no handler takes":      func(tx *accountTx) error { tx.StartTask("other", inPool, 1); return nil },
		"must have 1 to 256":    func(tx *accountTx) error { tx.StartTask("job."+strings.Repeat("x", 253), inPool, 1); return nil },
		"1 to 256 bytes":        func(tx *accountTx) error { tx.StartTask("", inPool, 1); return nil },
		"bytes of UTF-8":        func(tx *accountTx) error { tx.StartTask("job.\xff", inPool, 1); return nil },
		"must have no Key":      func(tx *accountTx) error { tx.StartTask("job.b", client.TaskSpec{Key: "k"}, 1); return nil },
		"and no Payload":        func(tx *accountTx) error { tx.StartTask("job.b", client.TaskSpec{Payload: []byte("1")}, 1); return nil },
		"a pool, not both":      func(tx *accountTx) error { tx.StartTask("job.b", client.TaskSpec{For: ann, Pool: "p"}, 1); return nil },
		"cannot be encoded":     func(tx *accountTx) error { tx.StartTask("job.b", inPool, func() {}); return nil },
		"are reserved":          func(tx *accountTx) error { tx.SetTimer("aether.join/job.a", time.Now()); return nil },
		"cannot change timers ": func(tx *accountTx) error { tx.ReadOnly(); return nil },
		"the payload has": func(tx *accountTx) error {
			agent.StartTasks(tx, "job.b", inPool, []string{"", strings.Repeat(large, 21), ""})
			return nil
		},
		"the limit is 983040": func(tx *accountTx) error {
			for range 10 {
				tx.StartTask("job.b", inPool, large)
			}
			return nil
		},
		"sends and tasks take": func(tx *accountTx) error {
			for i := range 3300 {
				agent.StartTasks(tx, fmt.Sprintf("job.%0252d", i), inPool, []int{})
			}
			return nil
		},
	} {
		inScene(t, func(s *scene) {
			c := newCoordinator()
			c.on("mistake", func(tx *accountTx) error {
				tx.CancelTasks("job.a")
				tx.StartTask("job.a", inPool, 2)
				return mistake(tx)
			})
			s.start(c.Agent)
			s.fan("job.a", 1)
			s.wantText("the result", s.await(s.send("mistake", none{})), want)
			s.want(want+": the tasks", s.work(queued), "[1]")
			s.complete(1)
			s.wantJoins("job.a 10")
		})
	}
}

func TestAQueryCannotStartOrCancelTasks(t *testing.T) {
	for _, change := range []func(*accountTx){
		func(tx *accountTx) { tx.StartTask("job.a", inPool, 1) },
		func(tx *accountTx) { tx.CancelTasks("job.a") },
	} {
		inScene(t, func(s *scene) {
			c := newCoordinator()
			c.on("query", func(tx *accountTx) error {
				tx.ReadOnly()
				change(tx)
				return nil
			})
			s.start(c.Agent)
			s.wantText("the result", s.await(s.send("query", none{})), "cannot change timers or tasks")
		})
	}
}

// A gateway of release 1.0.0 does not know the operation, and a later one rejects it during the upgrade.
func TestNoGroupStartsBeforeTheUpgradeIsFinal(t *testing.T) {
	for _, code := range []client.Code{client.CodeInvalidArgument, client.CodeNotImplemented, client.CodePermissionDenied} {
		inScene(t, func(s *scene) {
			s.start(newCoordinator().Agent)
			finalize := s.failWith("delete_ends", fault{code: code})
			for range 2 {
				result := s.await(s.send("fan", fanOut{"job.a", []int{1}}))
				s.wantText("the result", result, "dead: ")
				s.want("it names the command", strings.Contains(result, "gateway migrate finalize"), code != client.CodePermissionDenied)
			}
			s.want("the tasks and the record", []any{s.work(queued), s.stored(agentsKey)}, "[[] ]")
			s.want("another handler", s.request("deposit", 1), 1)
			finalize()
			s.fan("job.a", 1)
		})
	}
}

func TestAPatternOfTasksHasOneHandler(t *testing.T) {
	c := newCoordinator()
	ignore := func(context.Context, *accountTx, []agent.TaskEnd[int]) error { return nil }
	agent.OnTasksEnded(c.state, "other", ignore)
	defer func() {
		if got := recover(); got != `agent: the tasks named "job.*" already have a handler` {
			t.Errorf("the second handler causes the panic %v", got)
		}
	}()
	agent.OnTasksEnded(c.state, "job.*", ignore)
}
