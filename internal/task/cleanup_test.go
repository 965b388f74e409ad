package task_test

import (
	"testing"
	"testing/synctest"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

func (r *run) cleanup() string {
	r.t.Helper()
	return r.call(&r.x.Caller, "janitor", &aetherv1.CallParent{TaskId: r.id, Turn: r.turn, Link: aetherv1.CallParent_LINK_DETACHED, AfterEnd: true})
}

func TestCleanupStartsOnceWhenItsParentHasEnded(t *testing.T) {
	onStage(t, func(s *stage) {
		worker, janitor, alice := s.replica(s.a, "bot", true), s.replica(s.b, "janitor", true), person("alice")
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
				s.wantCode(s.a.Tasks.ServeCalls(&r.x.Caller, &aetherv1.ServeCalls{Lingering: lingering}), "")
			}
			s.operate(s.b, person("alice"), &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_CANCEL, TaskId: r.id}, "")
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
		id := s.call(person("alice"), "bot", nil)
		s.begin(worker).child("bot")
		cleanup := s.begin(worker).cleanup()
		root := s.wantState(id, store.TaskRunning)
		if err := s.a.Tasks.CancelForErasure(s.t.Context(), root); err != nil {
			s.t.Fatal(err)
		}
		synctest.Wait()
		s.wantState(cleanup, store.TaskCancelled)
	})
}

func TestBulkCommandsLetACleanupDoItsWork(t *testing.T) {
	onStage(t, func(s *stage) {
		worker, janitor := s.replica(s.a, "bot", true), s.replica(s.b, "janitor", true)
		s.call(person("alice"), "bot", nil)
		r := s.begin(worker)
		cleanup := r.cleanup()
		r.ask("Go?", nil)
		cancelOne := func(f store.TaskFilter) {
			if n, _, err := s.a.Tasks.CancelCalls(s.t.Context(), f, "", "typo"); n != 1 || err != nil {
				s.t.Fatalf("cancelled %d calls: %v", n, err)
			}
		}
		cancelOne(store.TaskFilter{RootCaller: "us::alice::"})
		time.Sleep(time.Second)
		r = s.begin(janitor)
		s.operate(s.b, &r.x.Caller, &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_FAIL, TaskId: cleanup, Turn: r.turn}, "")
		s.wantState(cleanup, store.TaskFailed)
		if results, _, err := s.a.Tasks.RetryCalls(s.t.Context(), task.BulkRetry{}, ""); err != nil || len(results) != 1 || results[0].Skipped != "" {
			s.t.Fatalf("the retry: %v, %v", results, err)
		}
		cancelOne(store.TaskFilter{Implementation: "janitor"})
	})
}
