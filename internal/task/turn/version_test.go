package turn_test

import (
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/google/uuid"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
)

func (s *stage) versioned(n *tasktest.Node, oldest, current int32) *tasktest.Session {
	versions := &aetherv1.HandlerVersions{Current: current, Oldest: oldest}
	return s.serving(n, "bot", &aetherv1.ServeCalls{Concurrency: 2, Resumable: true, Journal: true, HandlerId: uuid.NewString(), Versions: versions})
}

func (r *run) sleepFor(d time.Duration) {
	r.t.Helper()
	spec := tasktest.OrderedSleep("sleep:1")
	spec.TimeoutMs = d.Milliseconds()
	r.wait("", spec, "")
}

func TestNewCallGoesToTheHighestOldestWithAFreeSlot(t *testing.T) {
	onStage(t, func(s *stage) {
		first, second, third := s.versioned(s.a, 0, 1), s.versioned(s.a, 2, 2), s.versioned(s.b, 3, 3)
		for i, want := range []*tasktest.Session{third, third, second, second, first} {
			time.Sleep(7 * time.Second) // the first announcement expires meanwhile
			id := s.call(tasktest.Person("alice"), "bot", nil)
			synctest.Wait()
			if got := s.wantState(id, store.TaskAssigned); got.AssignedTo != want.Identity {
				s.t.Fatalf("call %d has gone to version %d", i, got.Replay.Version)
			}
			if got := s.begin(want).assignment.GetVersion(); got != want.Worker.Versions().Current {
				s.t.Fatalf("the assignment of call %d has version %d", i, got)
			}
		}
	})
}

func TestBacklogOfOneVersionDelaysNoOther(t *testing.T) {
	onStage(t, func(s *stage) {
		old := s.versioned(s.b, 3, 3)
		for range store.MaxCallsWanted + 10 {
			s.strictRun(old).sleepFor(20 * time.Second)
		}
		s.strictRun(old)
		s.strictRun(old) // both slots stay taken
		next := s.versioned(s.a, 4, 4)
		time.Sleep(25 * time.Second)

		start := time.Now()
		s.call(tasktest.Person("alice"), "bot", nil)
		s.begin(next).sleepFor(time.Millisecond)
		if r := s.begin(next); r.assignment.GetVersion() != 4 || time.Since(start) > 500*time.Millisecond {
			s.t.Errorf("two turns of version %d took %v", r.assignment.GetVersion(), time.Since(start))
		}
		s.wantHeld(0)
		old.End(true)
		time.Sleep(4 * time.Second)
		s.wantHeld(store.MaxCallsWanted + 10)
	})
}

func TestJournalCorrectsARowWithoutAVersion(t *testing.T) {
	for _, misrouted := range []bool{false, true} {
		t.Run(fmt.Sprint("misrouted=", misrouted), func(t *testing.T) {
			onStage(t, func(s *stage) {
				r := s.strictRun(s.versioned(s.b, 3, 3))
				r.sleepFor(5 * time.Second)
				row := s.wantState(r.id, store.TaskHibernated)
				row.Replay.Version = 0 // a stored row may have no version
				if err := store.SaveAlone(s.t.Context(), s.Store, &store.TaskWrite{Task: row}); err != nil {
					s.t.Fatal(err)
				}
				if misrouted {
					s.begin(s.versioned(s.a, 0, 2)).hold()
				}
				s.begin(r.x)
				s.wantHeld(0)
			})
		})
	}
}

func TestCallThatHasStoredNothingTakesAnyVersion(t *testing.T) {
	onStage(t, func(s *stage) {
		faulty := s.versioned(s.a, 0, 2)
		s.call(tasktest.Person("alice"), "bot", nil)
		r := s.begin(faulty)
		r.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_FAIL}, "")
		faulty.End(true)
		r.byCaller(aetherv1.TaskOperation_OP_TYPE_RETRY)
		if got := s.begin(s.versioned(s.b, 0, 1)).assignment.GetVersion(); got != 1 {
			s.t.Errorf("after the rollback, the call has version %d", got)
		}
	})
}
