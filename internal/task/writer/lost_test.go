package writer_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/task/writer"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// wantReadAs checks the state of the task after the repair of any loss that the gateway can prove.
func (f *fixture) wantReadAs(want store.TaskState) {
	f.t.Helper()
	got, err := f.ReadRepaired(f.ctx, id)
	if err != nil || got.State != want {
		f.t.Errorf("the task is read as %s, want %s: %v", got.State, want, err)
	}
	f.wantState(id, want)
}

// loseOutput stores the text "kept" and then "lost", which the database loses. It returns what the worker has written.
func (f *fixture) loseOutput() (written, seq int64) {
	f.output("", "kept")
	defer f.db.backup()()
	return f.output("", "lost")
}

// repaired is the history of a call that has continued after loseOutput. An empty text takes the lost seq.
const repaired = `queued running "kept" "" reset "kept" queued`

// turnEnded returns nil for the error that ends a worker's turn, and otherwise an error.
func turnEnded(err error) error {
	switch {
	case err == nil:
		return errors.New("the turn continues")
	case wireerr.From(err).Code == wireerr.TurnEnded:
		return nil
	}
	return err
}

func TestTurnWithLostOutputEndsInsteadOfItsUpdate(t *testing.T) {
	for _, in := range []machine.Input{complete, nextAttempt, progress} {
		failEachCall(t, func(f *fixture) (func() error, func()) {
			f.create(id, journaled)
			written, _ := f.loseOutput()
			update := func() error {
				_, err := f.Update(f.ctx, id, writer.Update{Input: writer.Always(in), Written: written})
				return turnEnded(err)
			}
			return update, func() {
				f.wantHistory(repaired)
				if log := f.log.String(); strings.Count(log, "level=WARN") != 1 || !strings.Contains(log, "task="+id) {
					f.t.Errorf("the log is %q", log)
				}
			}
		})
	}
}

func TestPlainCallWithLostOutputCannotComplete(t *testing.T) {
	withWriter(t, func(f *fixture) {
		f.create(id)
		written, _ := f.loseOutput()
		_, err := f.Update(f.ctx, id, writer.Update{Input: writer.Always(complete), Written: written})
		f.wantCode(err, wireerr.InvalidArgument)
		f.wantHistory(`queued running "kept"`)
	})
}

func TestCompleteOutputCostsNoRead(t *testing.T) {
	withWriter(t, func(f *fixture) {
		u := writer.Update{Input: writer.Always(complete), Cached: f.create(id, resumable)}
		u.Written, _ = f.output("", "kept")
		f.wantCalls("SaveTasks", func() {
			_, err := f.Update(f.ctx, id, u)
			f.must(err)
		})
	})
}

func TestOutputOfALaterTurnIsNoHole(t *testing.T) {
	withWriter(t, func(f *fixture) {
		outdated := f.create(id, resumable)
		written, _ := f.output("", "first")
		f.must(f.CheckWritten(f.ctx, outdated, written))
		f.wantCode(f.CheckWritten(f.ctx, outdated, written+1), wireerr.InvalidArgument)
		f.change(id, machine.Command{Event: machine.Interrupt})
		f.nextTurn(id)
		f.output("", "second")
		f.must(f.CheckWritten(f.ctx, outdated, written))
	})
}

func TestRepairResetsTheReadersOnlyIfTheTurnsOutputIsLost(t *testing.T) {
	for name, c := range map[string]struct {
		prepare func(f *fixture, written, seq int64)
		want    string
	}{
		"lost output": {want: repaired, prepare: func(f *fixture, written, seq int64) { f.NoteOutput(id, 1, written, seq) }},
		"all output is stored": {want: `queued running "kept" queued`, prepare: func(f *fixture, written, seq int64) {
			f.NoteOutput(id, 1, written-1, seq-1)
		}},
		"the output of another turn": {want: `queued running "kept" queued`, prepare: func(f *fixture, written, seq int64) {
			f.NoteOutput(id, 2, written, seq)
		}},
		"no room for the reset": {want: `queued running "kept" queued`, prepare: func(f *fixture, written, seq int64) {
			f.NoteOutput(id, 1, written, seq)
			f.quota = errQuota
		}},
		"a reader's repair comes first": {want: `queued running "kept" reset queued`, prepare: func(f *fixture, written, seq int64) {
			f.NoteOutput(id, 1, written, seq)
			f.db.beforeNext("SaveTasks", func() error {
				f.db.edit(id, func(r *row) { r.add(store.TaskEvent{Kind: store.EventReset}) })
				return nil
			})
		}},
	} {
		subtest(t, name, func(f *fixture) {
			f.create(id, resumable)
			written, seq := f.loseOutput()
			c.prepare(f, written, seq)
			f.must(turnEnded(f.ContinueAfterLoss(f.ctx, id, writer.Loss{Turn: 1})))
			f.wantHistory(c.want)
		})
	}
}

func TestRepairFreesOnlyTheSlotOfALostTurn(t *testing.T) {
	for turn, wantFree := range map[int64]bool{1: true, 2: true, 3: false} {
		withWriter(t, func(f *fixture) {
			f.slots[id] = f.create(id, resumable, func(t *store.Task) { t.Turn = turn })
			f.slots[id].Rev += 5
			f.must(turnEnded(f.ContinueAfterLoss(f.ctx, id, writer.Loss{Turn: 2})))
			if free := f.slots[id] == nil; free != wantFree {
				f.t.Errorf("after the loss of turn 2, the slot of turn %d is free: %v", turn, free)
			}
		})
	}
}

// In both cases the repaired history ends at the same seq as the lost one, so the store would accept the append.
func TestWorkerCannotAppendToTheLostEndOfAHistory(t *testing.T) {
	subtest(t, "after the end of its turn", func(f *fixture) {
		f.create(id, resumable)
		written, _ := f.loseOutput()
		f.must(turnEnded(f.ContinueAfterLoss(f.ctx, id, writer.Loss{Turn: 1})))
		_, err := f.appendText(1, written, "", "next")
		f.wantCode(err, wireerr.TurnEnded)
	})
	subtest(t, "after a reader's repair", func(f *fixture) {
		f.create(id, resumable)
		_, seq := f.output("", "kept")
		restore := f.db.backup()
		written, _ := f.output("", "a", "b", "c", "d")
		restore()
		f.must(f.Supersede(f.ctx, id, seq+1))
		_, err := f.appendText(1, written, "", "next")
		if _, isHole := errors.AsType[*taskevent.HoleError](err); !isHole {
			f.t.Errorf("the append returns %v", err)
		}
	})
}

func TestSupersedeResetsTheReadersOnceAndLeavesTheTurn(t *testing.T) {
	failEachCall(t, func(f *fixture) (func() error, func()) {
		f.create(id, resumable)
		_, seq := f.loseOutput()
		supersede := func() error { return f.Supersede(f.ctx, id, seq) }
		return supersede, func() {
			f.must(supersede())
			f.wantHistory(`queued running "kept" "" reset "kept" running`)
			if f.stored(id).Replay.Repeated == 0 {
				f.t.Error("the repeated output counts against the call's limit")
			}
		}
	})
}

func TestSupersedeWaitsForTheAppendInFlight(t *testing.T) {
	withWriter(t, func(f *fixture) {
		f.create(id)
		unlock, err := f.events.Lock(f.ctx, id)
		f.must(err)
		defer unlock()
		ctx, stop := context.WithTimeout(f.ctx, time.Second)
		defer stop()
		f.wantError(f.Supersede(ctx, id, 3), context.DeadlineExceeded)
		f.wantHistory("queued running")
	})
}

func TestOnlyACallIsSuperseded(t *testing.T) {
	withWriter(t, func(f *fixture) {
		f.create(id, noCall)
		f.wantCode(f.Supersede(f.ctx, id, 3), wireerr.OutOfRange)
		f.wantHistory("running")
	})
}

func TestTurnEndsInsteadOfAnOperationThatNeedsLostRecords(t *testing.T) {
	const (
		waitFor   = aetherv1.TaskOperation_OP_TYPE_WAIT_FOR
		completes = aetherv1.TaskOperation_OP_TYPE_COMPLETE
		fails     = aetherv1.TaskOperation_OP_TYPE_FAIL
	)
	for name, c := range map[string]struct {
		op                 aetherv1.TaskOperation_OpType
		turn               uint64
		stored             int
		changedState, ends bool
	}{
		"a wait":                               {op: waitFor, turn: 1, stored: 1, ends: true},
		"a wait with all records":              {op: waitFor, turn: 1, stored: 2},
		"a wait with a later record":           {op: waitFor, turn: 1, stored: 3},
		"a wait of another turn":               {op: waitFor, turn: 2, stored: 1},
		"a completion":                         {op: completes, turn: 1, stored: 1},
		"a completion after a change of state": {op: completes, turn: 1, stored: 1, changedState: true, ends: true},
		"a failure after a change of state":    {op: fails, turn: 1, stored: 1, changedState: true},
	} {
		t.Run(name, func(t *testing.T) {
			failEachCall(t, func(f *fixture) (func() error, func()) {
				f.create(id, journaled)
				for range c.stored {
					f.addRecord()
				}
				f.NoteRecord(id, 1, 2, c.changedState)
				f.NoteRecord(id, 1, 1, false) // concurrent writes are noted in any order
				check := func() error {
					return f.CheckRecords(f.ctx, &aetherv1.TaskOperation{Op: c.op, TaskId: id, Turn: c.turn})
				}
				if c.ends {
					return func() error { return turnEnded(check()) }, func() { f.wantState(id, store.TaskQueued) }
				}
				return check, func() { f.wantState(id, store.TaskRunning) }
			})
		})
	}
}
