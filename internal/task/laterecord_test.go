package task_test

import (
	"context"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

type unhurriedStore = store.Tasks

// overtakenStore runs a function just before it first saves a second attempt.
type overtakenStore struct {
	unhurriedStore
	overtake  func()
	overtaken atomic.Bool
}

func (s *overtakenStore) SaveTasks(ctx context.Context, writes []*store.TaskWrite) error {
	if slices.ContainsFunc(writes, func(w *store.TaskWrite) bool { return w.Task.Attempt == 2 }) {
		again := s.overtaken.Swap(true)
		if !again {
			s.overtake()
		}
	}
	return s.unhurriedStore.SaveTasks(ctx, writes)
}

func TestNewAttemptKeepsTheOutputOfAStepThatOvertakesIt(t *testing.T) {
	onStage(t, func(s *stage) {
		worker := s.serving(s.a, "bot", &aetherv1.ServeCalls{Concurrency: 1, Resumable: true, Journal: true, MaxAttempts: 2})
		s.call(person("alice"), "bot", nil)
		r := s.begin(worker)
		s.Configure = func(o *task.Options) {
			o.Store = &overtakenStore{unhurriedStore: o.Store, overtake: func() { r.writeJournal(r.frameOf(1, writingChange("paid")), "") }}
		}
		s.operate(s.Start("c", 0), &worker.Caller, &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_FAIL, TaskId: r.id, Turn: r.turn}, "")
		s.wantShown(r.id, "paid", 1)
	})
}

func TestOnlyTheLastWorkerStoresAStepAfterStop(t *testing.T) {
	onStage(t, func(s *stage) {
		r := s.orderedRun()
		late := func(seq uint64, change *aetherv1.JournalChange) *aetherv1.WriteJournal {
			frame := r.frameOf(seq, change)
			frame.Late = true
			return frame
		}
		charge := stepChange("charge")
		charge.State = nil
		r.writeJournal(late(1, charge), wireerr.TurnEnded)
		s.operate(s.b, person("alice"), &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_CANCEL, TaskId: r.id}, "")

		r.writeJournal(r.frameOf(1, charge), wireerr.TurnEnded)
		r.writeJournal(late(1, writingChange("charge")), wireerr.InvalidArgument)
		r.writeJournal(late(2, charge), wireerr.TurnEnded)
		s.wantCode(s.a.Tasks.WriteJournal(s.t.Context(), person("alice"), late(1, charge)), wireerr.TurnEnded)
		r.writeJournal(late(1, charge), "")
		time.Sleep(6 * time.Minute)
		r.writeJournal(late(2, charge), wireerr.TurnEnded)

		s.operate(s.b, person("alice"), &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_RETRY, TaskId: r.id}, "")
		if steps := s.begin(r.x).journal.GetSteps(); len(steps) != 1 {
			s.t.Errorf("the retry finds the steps %v", steps)
		}
	})
}
