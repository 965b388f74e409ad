package writer_test

import (
	"math"
	"sync"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/writer"
)

// A revision describes a write of the call in turn 1. at is the time of its last transition, in seconds.
type revision struct {
	rev   int64
	state store.TaskState
	at    int64
}

func (r revision) apply(t *store.Task) {
	t.Rev, t.State, t.ChangedAt = r.rev, r.state, time.Unix(r.at, 0)
}

// witness reports writes to the writer as stored, and stores nothing.
func (f *fixture) witness(writes ...revision) {
	for _, r := range writes {
		f.AfterWrite(nil, &store.TaskWrite{Task: newTask(id, resumable, r.apply)})
	}
}

func inTurn(turn uint64) *aetherv1.TaskOperation {
	return &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_WAIT_FOR, TaskId: id, Turn: turn}
}

func (f *fixture) wantWritten(turn uint64, want int64) {
	f.t.Helper()
	if got := f.WrittenBefore(inTurn(turn), 0); got != want {
		f.t.Errorf("turn %d must have %d events, want %d", turn, got, want)
	}
}

func TestReadRepairsACallOnlyIfItIsOlderThanTheGatewaysWrite(t *testing.T) {
	const running, waiting = store.TaskRunning, store.TaskWaitingInput
	for name, c := range map[string]struct {
		written []revision
		stored  revision
		lost    bool
	}{
		"no write":                              {nil, revision{5, running, 10}, false},
		"the same revision":                     {[]revision{{5, running, 10}}, revision{5, running, 10}, false},
		"an older revision":                     {[]revision{{5, running, 10}}, revision{4, running, 10}, true},
		"the same number with another state":    {[]revision{{5, waiting, 10}}, revision{5, running, 10}, true},
		"a newer revision":                      {[]revision{{5, waiting, 10}}, revision{6, running, 10}, false},
		"a call that has continued elsewhere":   {[]revision{{5, running, 10}}, revision{4, running, 11}, false},
		"writes that are reported out of order": {[]revision{{5, running, 10}, {4, running, 10}}, revision{4, running, 10}, true},
		"a write after an earlier loss":         {[]revision{{9, running, 10}, {5, running, 11}}, revision{4, running, 11}, true},
		"a lost write that is reported late":    {[]revision{{5, running, 11}, {5, running, 10}}, revision{4, running, 11}, true},
		"a write that has reused a number":      {[]revision{{5, running, 10}, {5, running, 11}}, revision{4, running, 11}, true},
	} {
		t.Run(name, func(t *testing.T) {
			failEachCall(t, func(f *fixture) (func() error, func()) {
				f.create(id, resumable)
				f.db.edit(id, func(r *row) { c.stored.apply(&r.task) })
				f.witness(c.written...)
				var got store.Task
				read := func() (err error) {
					got, err = f.ReadRepaired(f.ctx, id)
					return err
				}
				return read, func() {
					if ended := got.State == store.TaskQueued; ended != c.lost || got.Rev != f.stored(id).Rev {
						f.t.Errorf("the call is read as %s in revision %d", got.State, got.Rev)
					}
				}
			})
		})
	}
}

func TestLostWriteOfAPlainCallIsNotRepaired(t *testing.T) {
	withWriter(t, func(f *fixture) {
		f.create(id)
		restore := f.db.backup()
		f.change(id, progress)
		restore()
		f.wantReadAs(store.TaskRunning)
	})
}

func TestUpdateFirstEndsALostTurnWhoseNumberIsNotUsedAgain(t *testing.T) {
	withWriter(t, func(f *fixture) {
		f.create(id, resumable)
		restore := f.db.backup()
		f.change(id, machine.Command{Event: machine.Interrupt})
		f.nextTurn(id)
		restore()
		f.wantError(f.changing(complete)(), machine.ErrInvalidTransition)
		f.wantHistory(`queued running "" "" reset queued`)
		f.nextTurn(id)
		if turn := f.stored(id).Turn; turn != 3 {
			f.t.Errorf("after the loss of turn 2, the call runs in turn %d", turn)
		}
	})
}

func TestCountOfEventsLastsUntilItsTurnEnds(t *testing.T) {
	for name, c := range map[string]struct {
		next revision
		want int64
	}{
		"a step":                            {revision{6, store.TaskRunning, 10}, 3},
		"a later write within the turn":     {revision{6, store.TaskRunning, 11}, 3},
		"an earlier write, reported late":   {revision{4, store.TaskAssigned, 9}, 3},
		"the end of the turn":               {revision{6, store.TaskQueued, 11}, 0},
		"another turn with the same number": {revision{4, store.TaskRunning, 11}, 0},
	} {
		subtest(t, name, func(f *fixture) {
			f.witness(revision{5, store.TaskRunning, 10})
			f.NoteOutput(id, 1, 3, 5)
			f.witness(c.next)
			f.wantWritten(1, c.want)
		})
	}
}

func TestOperationNeedsTheEventsThatItsWorkerOrTheGatewayHasCounted(t *testing.T) {
	withWriter(t, func(f *fixture) {
		f.NoteOutput(id, 1, 3, 5)
		f.NoteOutput(id, 1, 2, 4)
		for _, c := range []struct {
			op           aetherv1.TaskOperation_OpType
			turn, offset uint64
			want         int64
		}{
			{aetherv1.TaskOperation_OP_TYPE_COMPLETE, 1, 0, 3},
			{aetherv1.TaskOperation_OP_TYPE_COMPLETE, 1, 7, 7},
			{aetherv1.TaskOperation_OP_TYPE_COMPLETE, 1, math.MaxUint64, 1 << 60},
			{aetherv1.TaskOperation_OP_TYPE_COMPLETE, 2, 1, 1},
			{aetherv1.TaskOperation_OP_TYPE_COMPLETE, 0, 7, 0},
			{aetherv1.TaskOperation_OP_TYPE_WAIT_FOR, 1, 7, 7},
			{aetherv1.TaskOperation_OP_TYPE_FAIL, 1, 7, 3},
			{aetherv1.TaskOperation_OP_TYPE_CANCEL, 1, 7, 0},
		} {
			if got := f.WrittenBeforeEnd(&aetherv1.TaskOperation{Op: c.op, TaskId: id, Turn: c.turn, Offset: c.offset}); got != c.want {
				f.t.Errorf("%v in turn %d at offset %d needs %d events, want %d", c.op, c.turn, c.offset, got, c.want)
			}
		}
	})
}

func TestTurnInheritsNothingFromAnEarlierOne(t *testing.T) {
	for name, late := range map[string]bool{"in order": false, "the earlier turn is reported late": true} {
		subtest(t, name, func(f *fixture) {
			f.create(id, journaled, func(t *store.Task) { t.Turn = 2 })
			reports := []func(){
				func() { f.NoteOutput(id, 1, 9, 11) },
				func() { f.NoteRecord(id, 1, 4, true) },
				func() { f.NoteStateRead(id, 1) },
				func() { f.NoteChild(new(newTask(id, journaled)), &store.Task{ID: "lost", Link: store.LinkDetached}) },
			}
			if late {
				f.NoteOutput(id, 2, 1, 3)
			}
			for _, report := range reports {
				report()
			}
			f.NoteOutput(id, 2, 1, 3)

			f.wantWritten(2, 1)
			if f.UsedState(inTurn(2)) {
				f.t.Error("turn 2 has used the state")
			}
			f.wantCalls("", func() {
				f.must(f.CheckRecords(f.ctx, inTurn(2)))
				f.must(f.CheckDetached(f.ctx, id))
			})
		})
	}
}

func TestTurnHasUsedTheStateOnceItHasReadOrChangedIt(t *testing.T) {
	for name, use := range map[string]func(*fixture){
		"a read":   func(f *fixture) { f.NoteStateRead(id, 1) },
		"a change": func(f *fixture) { f.NoteRecord(id, 1, 2, true) },
	} {
		subtest(t, name, func(f *fixture) {
			f.NoteRecord(id, 1, 1, false)
			before := f.UsedState(inTurn(1))
			use(f)
			f.NoteRecord(id, 1, 3, false)
			if after, next := f.UsedState(inTurn(1)), f.UsedState(inTurn(2)); before || !after || next {
				f.t.Errorf("the state is used before: %v, after: %v, in the next turn: %v", before, after, next)
			}
		})
	}
}

func TestRepairForgetsOnlyTheLostTurn(t *testing.T) {
	for turn, want := range map[int64]int64{1: 0, 2: 0, 3: 7} {
		withWriter(t, func(f *fixture) {
			f.create(id, resumable, func(t *store.Task) { t.Turn = 3 })
			f.NoteOutput(id, turn, 7, 0)
			f.must(turnEnded(f.ContinueAfterLoss(f.ctx, id, writer.Loss{Turn: 2})))
			f.wantWritten(uint64(turn), want)
			f.wantState(id, store.TaskRunning)
		})
	}
}

func TestConcurrentReportsAreAllCounted(t *testing.T) {
	withWriter(t, func(f *fixture) {
		parent := f.create(id, resumable)
		var group sync.WaitGroup
		for written := range int64(8) {
			group.Go(func() {
				f.NoteOutput(id, 1, written+1, 0)
				f.NoteChild(parent, &store.Task{ID: "child", Link: store.LinkChild})
				f.UsedState(inTurn(1))
			})
		}
		group.Wait()
		f.wantWritten(1, 8)
	})
}
