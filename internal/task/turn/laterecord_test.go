package turn_test

import (
	"context"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/tasktest"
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
		s.call(tasktest.Person("alice"), "bot", nil)
		r := s.begin(worker)
		s.Configure = func(o *task.Options) {
			o.Store = &overtakenStore{unhurriedStore: o.Store, overtake: func() { r.writeJournal(r.frameOf(1, writingChange("paid")), "") }}
		}
		s.operate(s.Start("c", 0), &worker.Caller, &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_FAIL, TaskId: r.id, Turn: r.turn}, "")
		s.wantShown(r.id, "paid", 1)
	})
}

func (r *run) lateFrame(change *aetherv1.JournalChange) *aetherv1.WriteJournal {
	frame := r.frameOf(1, change)
	frame.Late, frame.Digest = true, fmt.Appendf(nil, "%16s", change.GetSteps()[0].GetName())
	return frame
}

func (r *run) byCaller(op aetherv1.TaskOperation_OpType) {
	r.t.Helper()
	r.operate(r.b, tasktest.Person("alice"), &aetherv1.TaskOperation{Op: op, TaskId: r.id}, "")
}

func TestOnlyTheLastWorkerStoresAStepAfterStop(t *testing.T) {
	onStage(t, func(s *stage) {
		r := s.orderedRun()
		charge, foreign, forged := writingChange("charge"), writingChange("charge"), stepChange("charge")
		foreign.Events[0].Step, forged.Record.Late = "other", &aetherv1.LateOutput{}
		r.writeJournal(r.frameOf(1, forged), wireerr.InvalidArgument)
		r.writeJournal(r.frameOf(1, writingChange("hold")), "")
		r.writeJournal(r.lateFrame(charge), wireerr.TurnEnded)
		r.byCaller(aetherv1.TaskOperation_OP_TYPE_CANCEL)

		r.writeJournal(r.frameOf(2, charge), wireerr.TurnEnded)
		r.writeJournal(r.lateFrame(foreign), wireerr.InvalidArgument)
		s.wantCode(s.a.Tasks.Turns.WriteJournal(s.t.Context(), tasktest.Person("alice"), r.lateFrame(charge)), wireerr.TurnEnded)
		r.writeJournal(r.lateFrame(charge), "")
		r.writeJournal(r.lateFrame(writingChange("hold")), "") // the worker has missed the response
		s.wantShown(r.id, "hold", 0)
		time.Sleep(6 * time.Minute)
		r.writeJournal(r.lateFrame(stepChange("ship")), wireerr.TurnEnded)

		r.byCaller(aetherv1.TaskOperation_OP_TYPE_RETRY)
		next := s.begin(r.x)
		next.openJournal(0, nil)
		next.wantStored(2, "charge")
		s.wantShown(r.id, "holdcharge", 1)
	})
}

func TestRetryWaitsFiveMinutesForAStoppedHandler(t *testing.T) {
	onStage(t, func(s *stage) {
		r := s.orderedRun()
		r.byCaller(aetherv1.TaskOperation_OP_TYPE_CANCEL)
		s.wantCode(r.x.Worker.ServeCalls(&aetherv1.ServeCalls{Concurrency: 1, Lingering: 1, Resumable: true, Journal: true}), "")
		r.byCaller(aetherv1.TaskOperation_OP_TYPE_RETRY)
		r.byCaller(aetherv1.TaskOperation_OP_TYPE_CANCEL)
		r.byCaller(aetherv1.TaskOperation_OP_TYPE_RETRY)
		time.Sleep(4 * time.Minute)
		s.wantState(r.id, store.TaskQueued)
		r.do(&aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_FAIL}, wireerr.TurnEnded)
		r.writeJournal(r.lateFrame(stepChange("charge")), "")
		time.Sleep(time.Minute + 2*time.Second)
		s.begin(r.x).wantStored(1, "charge")
	})
}
