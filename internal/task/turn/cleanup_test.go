package turn_test

import (
	"slices"
	"testing"
	"testing/synctest"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/cascade"
	"github.com/aether-gateway/gateway/internal/task/operator"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func (r *run) cleanup() string {
	r.t.Helper()
	return r.call(&r.x.Caller, "janitor", &aetherv1.CallParent{TaskId: r.id, Turn: r.turn, Link: aetherv1.CallParent_LINK_DETACHED, AfterEnd: true})
}

func TestCleanupStartsOnceWhenItsParentHasEnded(t *testing.T) {
	onStage(t, func(s *stage) {
		worker, janitor, alice := s.replica(s.a, "bot", true), s.replica(s.b, "janitor", true), tasktest.Person("alice")
		id := s.call(alice, "bot", nil)
		r := s.begin(worker)
		cleanup := r.cleanup()
		if again := r.cleanup(); again != cleanup {
			s.t.Fatal("a replay has made another clean-up")
		}
		r.ask("Go?", nil)
		time.Sleep(90 * time.Second)
		s.wantState(cleanup, store.TaskWaitingDependency)

		s.operate(s.b, alice, &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_CANCEL, TaskId: id}, "")
		s.operate(s.b, alice, &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_RETRY, TaskId: id}, wireerr.InvalidArgument)
		time.Sleep(time.Second)
		s.wantState(cleanup, store.TaskAssigned)
		if got := s.begin(janitor).assignment; got.GetParentStatus() != aetherv1.TaskStatus_TASK_STATUS_CANCELLED || !got.GetResumable() {
			s.t.Errorf("the clean-up gets %v", got)
		}
	})
}

func TestCleanupWaitsForAHandlerThatStillRuns(t *testing.T) {
	onStage(t, func(s *stage) {
		for _, returns := range []bool{true, false} {
			r := s.orderedRun()
			cleanup := r.cleanup()
			report := func(lingering uint32) {
				s.wantCode(s.a.Tasks.Turns.ServeCalls(&r.x.Caller, &aetherv1.ServeCalls{Lingering: lingering}), "")
			}
			s.operate(s.b, tasktest.Person("alice"), &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_CANCEL, TaskId: r.id}, "")
			time.Sleep(100 * time.Millisecond)
			report(1)
			time.Sleep(10 * time.Second)
			s.wantState(cleanup, store.TaskWaitingDependency)
			if returns {
				report(0)
				time.Sleep(5 * time.Second)
			} else {
				time.Sleep(5 * time.Minute)
			}
			s.wantState(cleanup, store.TaskQueued)
		}
	})
}

func TestErasureStartsNoCleanup(t *testing.T) {
	onStage(t, func(s *stage) {
		worker := s.replica(s.a, "bot", true)
		id := s.call(tasktest.Person("alice"), "bot", nil)
		s.begin(worker).child("bot")
		cleanup := s.begin(worker).cleanup()
		root := s.wantState(id, store.TaskRunning)
		if err := s.a.Tasks.Cascades.CancelForErasure(s.t.Context(), []store.Task{root}, "it was deleted", cascade.EraseCleanups); err != nil {
			s.t.Fatal(err)
		}
		synctest.Wait()
		s.wantState(cleanup, store.TaskCancelled)
	})
}

func TestBulkCommandsLetACleanupDoItsWork(t *testing.T) {
	onStage(t, func(s *stage) {
		worker, janitor := s.replica(s.a, "bot", true), s.replica(s.b, "janitor", true)
		s.call(tasktest.Person("alice"), "bot", nil)
		r := s.begin(worker)
		cleanup := r.cleanup()
		r.ask("Go?", nil)
		cancelOne := func(f store.TaskFilter) {
			if n, _, err := s.a.Tasks.Operator.CancelCalls(s.t.Context(), f, "", "typo"); n.Count != 1 || err != nil {
				s.t.Fatalf("cancelled %d calls: %v", n.Count, err)
			}
		}
		cancelOne(store.TaskFilter{RootCaller: "us::alice::"})
		time.Sleep(time.Second)
		r = s.begin(janitor)
		s.operate(s.b, &r.x.Caller, &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_FAIL, TaskId: cleanup, Turn: r.turn}, "")
		s.wantState(cleanup, store.TaskFailed)
		if results, _, err := s.a.Tasks.Operator.RetryCalls(s.t.Context(), operator.BulkRetry{}, ""); err != nil || len(results) != 1 || results[0].Skipped != "" {
			s.t.Fatalf("the retry: %v, %v", results, err)
		}
		cancelOne(store.TaskFilter{Implementation: "janitor"})
	})
}

// sparedCleanup deletes a conversation whose call waits at a question, and returns that call's clean-up.
func (s *stage) sparedCleanup(worker *tasktest.Session, user string) string {
	s.t.Helper()
	_, err := s.a.Tasks.Creation.CreateFor(s.t.Context(), tasktest.Person(user), &aetherv1.CreateTaskRequest{
		AssignmentMode: aetherv1.TaskAssignmentMode_TASK_ASSIGNMENT_MODE_POOL, TargetImplementation: "bot", ContextId: "chat", Call: &aetherv1.CallRequest{},
	})
	s.wantCode(err, "")
	r := s.begin(worker)
	cleanup := r.cleanup()
	r.ask("Go?", nil)
	remove := &aetherv1.ConversationOperation{Op: aetherv1.ConversationOperation_OP_TYPE_DELETE, ContextId: "chat"}
	s.wantCode(s.a.Tasks.Queries.ChangeConversation(s.t.Context(), tasktest.Person(user), remove), "")
	return cleanup
}

func TestCleanupOfADeletedConversationGetsAnHour(t *testing.T) {
	onStage(t, func(s *stage) {
		wantCalls := func(want int) {
			if n, err := s.Store.CountTasks(s.t.Context(), store.TaskFilter{Calls: true}, 10); n != want || err != nil {
				s.t.Fatalf("%d calls remain (%v), want %d", n, err, want)
			}
		}
		worker := s.replica(s.a, "bot", true)
		s.sparedCleanup(worker, "alice")
		r := s.begin(s.replica(s.a, "janitor", true))
		if got := r.assignment.GetParentStatus(); got != aetherv1.TaskStatus_TASK_STATUS_CANCELLED {
			s.t.Errorf("the clean-up reads %v", got)
		}
		r.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_COMPLETE}, "")
		r.x.End(true)
		waiting := s.sparedCleanup(worker, "bob")
		s.sparedCleanup(worker, "carol")
		wantCalls(3)
		if _, err := s.a.Tasks.Operator.Erase(s.t.Context(), store.TaskFilter{RootCaller: "us::carol::"}); err != nil {
			s.t.Fatal(err)
		}
		time.Sleep(59 * time.Minute)
		wantCalls(2)
		s.wantState(waiting, store.TaskQueued)
		time.Sleep(65 * time.Second)
		wantCalls(0)
	})
}

func TestReportOfAFailedCleanupOutlivesItsErasure(t *testing.T) {
	tasktest.Virtual(t, func(t *testing.T) {
		c := tasktest.NewCluster(t)
		log := audit.New(audit.Options{Store: c.Store, Gateway: "a", Origin: "a"})
		c.Configure = func(o *task.Options) { o.Audit = log }
		node := c.Start("a", 0)
		s := &stage{c, t, node, node}
		worker, janitor := s.replica(node, "bot", true), s.replica(node, "janitor", true)
		s.sparedCleanup(worker, "alice")
		s.begin(janitor).do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_COMPLETE}, "")

		retried := s.sparedCleanup(worker, "bob")
		s.begin(janitor).do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_FAIL}, "")
		time.Sleep(time.Second)
		_, _, rejected := node.Tasks.Operator.RetryCalls(t.Context(), operator.BulkRetry{}, "")
		s.wantCode(rejected, "")
		s.begin(janitor).do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_COMPLETE}, "")

		janitor.End(true)
		neverRun := s.sparedCleanup(worker, "carol")
		time.Sleep(61 * time.Minute)
		if err := log.Close(t.Context()); err != nil {
			t.Fatal(err)
		}
		records, err := c.Store.AuditRecords(t.Context(), store.AuditFilter{Kind: string(audit.Cleanup), Actor: "tb::w::janitor"}, 10)
		got := make([]string, len(records))
		for i, r := range records {
			got[i] = r.Target + " " + r.Outcome
		}
		if want := []string{neverRun + " failed", retried + " ok", retried + " failed"}; !slices.Equal(got, want) {
			t.Errorf("the audit log has %v (%v), want %v", got, err, want)
		}
		if n := node.Tasks.Stats().FailedCleanups.Load(); n != 2 {
			t.Errorf("the metric counts %d failures, want 2", n)
		}
	})
}
