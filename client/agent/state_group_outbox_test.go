package agent_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/client"
	"github.com/aether-gateway/gateway/client/agent"
	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
)

const deniedEnd = "rejected(the task has ended as rejected: client: ERR_PERMISSION_DENIED: the test says so)"

func TestADeniedCreationIsARejectedEnd(t *testing.T) {
	inScene(t, func(s *scene) {
		p := s.start(newCoordinator().Agent)
		allow := s.failTasksOf(fault{code: client.CodePermissionDenied}, "1", "3")
		s.fan("job.all", 1)
		s.fan("job.some", 2, 3)
		s.crash(p) // the next process repeats the outbox
		allow()
		s.start(newCoordinator().Agent)
		s.complete(2)
		s.wantJoins("job.all "+deniedEnd, "job.some 20 "+deniedEnd)
		s.want("the open tasks", s.openTasks(), "[]")
	})
}

func TestTheOutboxWaitsAtTheLimitOfTasksAndKeepsTheirOrder(t *testing.T) {
	inScene(t, func(s *scene) {
		c := newCoordinator()
		var items []int
		for i := range 130 {
			items = append(items, i)
		}
		c.on("two", func(tx *accountTx) error {
			agent.StartTasks(tx, "job.a", inPool, items)
			tx.StartTask("job.b", inPool, 130)
			tx.Send(sender, "started", nil)
			return nil
		})
		s.start(c.Agent)
		makeRoom := s.failTasksOf(fault{code: client.CodeQuotaExceeded}, "129")
		d := s.send("two", none{})
		time.Sleep(time.Minute)
		s.want("during the wait", []any{s.resultOf(d), len(s.work(queued)), s.said()}, "[ 129 [started null]]")
		if n := s.count("create")[0]; n > 200 {
			s.t.Errorf("%d creations; a retry must not begin again", n)
		}
		makeRoom()
		s.want("afterwards", []any{s.await(d), s.work(queued)}, []any{"acked", append(items, 130)})
	})
}

func TestTheCleanUpOfAGroupDoesNotWaitForNewTasks(t *testing.T) {
	inScene(t, func(s *scene) {
		c := newCoordinator()
		c.on("replace", func(tx *accountTx) error {
			tx.StartTask("job.b", inPool, 2)
			tx.CancelTasks("job.a")
			return nil
		})
		s.start(c.Agent)
		s.fan("job.a", 1)
		s.failIf(fault{code: client.CodeQuotaExceeded}, func(kind string, _ *upstream) bool { return kind == "create" && s.taskOf(1).open() })
		s.want("the message and the tasks", []any{s.await(s.send("replace", none{})), s.work(queued)}, "[acked [2]]")
	})
}

// The erasure has missed a task and an end, because the agent has made them meanwhile.
func TestTheAgentCleansUpAfterAGroupThatAnErasureHasRemoved(t *testing.T) {
	inScene(t, func(s *scene) {
		s.start(newCoordinator(agent.ForUser("ann")).Agent)
		s.fan("job.a", 1, 2, 3)
		s.await(s.complete(1))
		s.store(usersKey, "")
		s.await(s.complete(2))
		time.Sleep(time.Minute)
		s.want("what remains", []any{s.work(queued), s.storedEnds(), s.stored(usersKey)}, "[[] [] ]")
	})
}

func TestARestoreThatUndoesTheTasksRepeatsTheirCreation(t *testing.T) {
	inScene(t, func(s *scene) {
		s.start(newCoordinator().Agent)
		s.fan("job.a", 1, 2)
		s.locked(func() {
			s.tasks, s.restores = nil, 1
			s.cut()
		})
		time.Sleep(time.Second)
		s.complete(1, 2)
		s.wantJoins("job.a 10 20")
	})
}

func TestAWriteThatMeetsARestoreRepeatsTheCreationsOfOpenGroups(t *testing.T) {
	for cancelled, want := range map[string]string{"job.a": "[]", "job.other": "[1 2]"} {
		inScene(t, func(s *scene) {
			s.start(newCoordinator().Agent)
			s.fan("job.a", 1, 2)
			s.failIf(fault{cut: true}, func(kind string, _ *upstream) bool {
				restores := kind == "write" && s.restores == 0
				if restores {
					s.tasks, s.restores = nil, 1
				}
				return restores
			})
			s.await(s.send("cancel", cancelled))
			s.want("the tasks and the panics", []any{s.work(queued), s.log.count("panicked")}, []any{want, 0})
		})
	}
}

// runGroupScript starts, grows, cancels and joins groups, while one frame meets a fault. Nothing launches the agent but
// its own messages and tasks.
func runGroupScript(t *testing.T, faulty int, f fault) (result string, kinds []string) {
	inScene(t, func(s *scene) {
		s.failTasksOf(fault{code: client.CodePermissionDenied}, "6")
		s.failIf(f, func(kind string, frame *upstream) bool {
			if kind == "other" || kind == "ack" && f.code != "" || string(frame.GetCreateTask().GetPayload()) == "6" {
				return false
			}
			kinds = append(kinds, kind)
			return len(kinds)-1 == faulty
		})
		s.send("fan", fanOut{"job.a", []int{1, 2}})
		s.launchOnDemand(newCoordinator().Agent)
		time.Sleep(5 * time.Second)
		s.complete(2)
		s.send("cancel", "job.a")
		s.send("fan", fanOut{"job.a", []int{3, 4}})
		s.send("fan", fanOut{"job.a", []int{5, 6}})
		s.send("fan", fanOut{"job.empty", nil})
		time.Sleep(5 * time.Second)
		s.complete(5, 3, 4)
		time.Sleep(5 * time.Second)
		result = fmt.Sprint(s.part("state"), s.part("groups"), s.part("timers"), s.openTasks(), s.storedEnds())
		for _, status := range []aetherv1.TaskStatus{cancelled, completed} {
			result += fmt.Sprint(len(s.work(status)))
		}
	})
	return result, kinds
}

func TestNoFaultOfAnyOneRequestChangesAGroup(t *testing.T) {
	const want = `{"balance":0,"fired":["job.empty","job.a 30 40 50 ` + deniedEnd + `"]}[] []14`
	got, kinds := runGroupScript(t, -1, fault{})
	if got != want || !strings.Contains(fmt.Sprint(kinds), "cancel") {
		t.Fatalf("without a fault, the frames %v give\n%s, want\n%s", kinds, got, want)
	}
	for _, f := range []fault{{code: client.CodeInternal, applied: true}, {cut: true}, {crash: true}, {crash: true, applied: true}} {
		for i := range kinds {
			if got, kinds := runGroupScript(t, i, f); got != want {
				t.Fatalf("with the fault %+v at frame %d of %v, got\n%s, want\n%s", f, i, kinds, got, want)
			}
		}
	}
}
