package turn_test

import (
	"context"
	"sync/atomic"
	"testing"
	"testing/synctest"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
)

// slowReads holds back the reads of single tasks while it is slow.
type slowReads struct {
	healthyStore
	slow    atomic.Bool
	resumed chan struct{}
}

type healthyStore = store.Tasks

func (s *slowReads) Task(ctx context.Context, id string) (store.Task, bool, error) {
	if s.slow.Load() {
		<-s.resumed
	}
	return s.healthyStore.Task(ctx, id)
}

// A process reconnects to a slow gateway, and dies. That gateway must not take the call from the next process.
func TestEndedSessionTakesNoCallFromItsSuccessor(t *testing.T) {
	onStage(t, func(s *stage) {
		reads := &slowReads{resumed: make(chan struct{})}
		s.Configure = func(o *task.Options) { reads.healthyStore, o.Store = o.Store, reads }
		slow := s.Start("slow", 0)
		connect := func(n *tasktest.Node, process string) *tasktest.Session {
			x := n.NewSession("ag::w::planner::1")
			x.Apps, x.Worker.Instance = true, process
			_ = x.Begin("")
			s.wantCode(n.Tasks.Turns.ServeCalls(&x.Caller, &aetherv1.ServeCalls{Concurrency: 1, Resumable: true}), "")
			synctest.Wait()
			return x
		}
		first := connect(s.a, "old")
		id := s.call(tasktest.Person("ann"), "planner", nil)
		s.begin(first)
		first.End(false)
		synctest.Wait()

		reads.slow.Store(true)
		connect(slow, "old").End(false)
		successor := s.begin(connect(s.a, "new"))
		close(reads.resumed)
		synctest.Wait()

		if got := s.wantState(id, store.TaskRunning); uint64(got.Turn) != successor.turn {
			s.t.Fatalf("the call is in turn %d, want %d", got.Turn, successor.turn)
		}
		successor.step("pay", "paid", false)
	})
}
