package writer_test

import (
	"math"
	"strings"
	"testing"
	"time"

	"google.golang.org/protobuf/proto"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/writer"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

var ask = machine.Command{Event: machine.AwaitInput}

// finishStep stores the result of a step as the ordered journal does, which changes no revision.
func (f *fixture) finishStep(step store.CallStep) {
	f.db.edit(id, func(r *row) { r.steps = append(r.steps, step) })
	f.addRecord("step:" + step.Name + "#1")
}

// addRecord appends a record with some entries to the call's journal.
func (f *fixture) addRecord(entryIDs ...string) {
	record := &aetherv1.JournalRecord{}
	for _, entryID := range entryIDs {
		record.Entries = append(record.Entries, &aetherv1.JournalEntry{Id: entryID})
	}
	data, err := proto.Marshal(record)
	f.must(err)
	f.db.edit(id, func(r *row) {
		r.records = append(r.records, store.JournalRecord{Seq: int64(len(r.records) + 1), Data: data})
	})
}

func TestNewAttemptOfAPlainCallKeepsItsFinishedTurns(t *testing.T) {
	failEachCall(t, func(f *fixture) (func() error, func()) {
		f.create(id)
		f.output("", "finished")
		f.change(id, ask, machine.Command{Event: machine.Resume})
		f.nextTurn(id)
		f.output("", "unfinished")
		return f.changing(nextAttempt), func() {
			f.wantHistory(`queued running "finished" waiting_input queued running "unfinished" reset queued "finished"`)
		}
	})
}

func TestRetriedCallWaitsAtItsQuestionAgain(t *testing.T) {
	failEachCall(t, func(f *fixture) (func() error, func()) {
		f.create(id)
		f.change(id, ask, cancel)
		return f.changing(retry), func() {
			f.wantHistory("queued running waiting_input cancelled reset queued waiting_input")
		}
	})
}

func TestNewAttemptOfAResumableCallKeepsTheOutputOfItsSuccessfulSteps(t *testing.T) {
	for _, kind := range []trait{resumable, journaled} {
		failEachCall(t, func(f *fixture) (func() error, func()) {
			f.create(id, kind)
			f.output("pay", "paid")
			f.output("ship", "lost")
			f.finishStep(store.CallStep{Name: "pay"})
			f.finishStep(store.CallStep{Name: "ship", Failed: true})
			fail := &aetherv1.TaskOperation{Op: aetherv1.TaskOperation_OP_TYPE_FAIL, Turn: 1, Failure: &aetherv1.HandlerFailure{Traceback: "line 7"}}
			update := func() error {
				_, err := f.Update(f.ctx, id, writer.Update{
					Input: writer.Always(&machine.Operation{By: worker, Request: fail}), Events: f.lastText("pay", "receipt"), Record: &store.JournalRecord{Seq: 3},
				})
				return err
			}
			return update, func() {
				f.wantHistory(`queued running "paid" "lost" "receipt" reset queued "paid" "receipt"`)
				f.wantEffects("task queued")
				if r := f.db.row(id); len(r.records) != 3 || len(r.failures) != 1 || r.task.Replay.Repeated == 0 {
					f.t.Errorf("the call has %d records and %d failures, and has repeated %d bytes", len(r.records), len(r.failures), r.task.Replay.Repeated)
				}
			}
		})
	}
}

func TestStepThatOvertakesANewAttemptKeepsItsOutput(t *testing.T) {
	withWriter(t, func(f *fixture) {
		f.create(id, journaled)
		f.output("pay", "paid")
		f.db.beforeNext("SaveTasks", func() error {
			f.finishStep(store.CallStep{Name: "pay"})
			return nil
		})
		f.change(id, nextAttempt)
		f.wantHistory(`queued running "paid" reset queued "paid"`)
		f.wantEffects("task queued")
	})
}

func TestNewAttemptReadsNoJournalThatCannotGrow(t *testing.T) {
	withWriter(t, func(f *fixture) {
		f.create(id, journaled, failed)
		f.wantCalls("Task CallSteps ReadTaskEvents SaveTasks", func() { f.change(id, retry) })
	})
	withWriter(t, func(f *fixture) {
		f.create(id, resumable)
		f.wantCalls("Task CallSteps ReadTaskEvents SaveTasks", func() { f.change(id, nextAttempt) })
	})
}

func TestOutputThatCannotBeRepeatedIsNeverDropped(t *testing.T) {
	for name, c := range map[string]struct {
		limit func(*fixture)
		want  wireerr.Code
	}{
		"the storage quota": {want: wireerr.QuotaExceeded, limit: func(f *fixture) { f.quota = errQuota }},
		"the limit of repeated output": {want: wireerr.OutputTooLarge, limit: func(f *fixture) {
			f.db.edit(id, func(r *row) { r.task.Replay.Repeated = math.MaxInt32 })
		}},
	} {
		subtest(t, name, func(f *fixture) {
			f.create(id, resumable)
			f.output("pay", "paid")
			f.finishStep(store.CallStep{Name: "pay"})
			c.limit(f)

			// No client waits for the next attempt of an open call, so the call fails with the cause.
			f.change(id, nextAttempt)
			if reason := f.stored(id).Reason; !strings.Contains(reason, string(c.want)) {
				f.t.Errorf("the reason is %q", reason)
			}
			f.wantCode(f.changing(retry)(), c.want)
			f.wantHistory(`queued running "paid" failed`)
		})
	}
}

func triggered(t *store.Task) {
	journaled(t)
	failed(t)
	t.Spec = store.Spec{Trigger: &store.Trigger{Name: "orders"}}
}

func TestRetryOfATriggersCallDiscardsOnlyAJournalWithoutWork(t *testing.T) {
	for name, c := range map[string]struct {
		entries             []string
		steps               []store.CallStep
		ran                 time.Duration
		child, byUser, kept bool
	}{
		"reads":                      {entries: []string{"get:a#1"}},
		"a failed step":              {steps: []store.CallStep{{Name: "pay", Failed: true}}},
		"a successful step":          {steps: []store.CallStep{{Name: "pay", Failed: true}, {Name: "ship"}}, kept: true},
		"a child":                    {child: true, kept: true},
		"a question":                 {entries: []string{"ask:a#1", "now#1"}, kept: true},
		"a user's call":              {byUser: true, kept: true},
		"a long sleep":               {entries: []string{"sleep:a#1", "now#1"}, ran: time.Minute + time.Millisecond, kept: true},
		"a short sleep":              {entries: []string{"sleep:a#1"}, ran: time.Minute},
		"a long sleep after a read":  {entries: []string{"get:a#1", "sleep:a#1"}, ran: time.Hour},
		"a long run without a sleep": {entries: []string{"now#1"}, ran: time.Hour},
	} {
		t.Run(name, func(t *testing.T) {
			failEachCall(t, func(f *fixture) (func() error, func()) {
				f.create(id, triggered, func(t *store.Task) {
					t.StartedAt = t.EndedAt.Add(-c.ran)
					if c.byUser {
						t.Spec = store.Spec{}
					}
				})
				f.addRecord(c.entries...)
				for _, step := range c.steps {
					f.finishStep(step)
				}
				if c.child {
					f.create("child", func(t *store.Task) { t.ParentID = id })
				}
				return f.changing(retry), func() {
					f.wantEffects("task queued")
					if kept := len(f.db.row(id).records) > 0; kept != c.kept {
						f.t.Errorf("the journal is kept: %v", kept)
					}
				}
			})
		})
	}
}

func TestLateStepKeepsTheJournalOfATriggersCall(t *testing.T) {
	for _, method := range []string{"CallSteps", "CountTasks", "SaveTasks"} {
		subtest(t, "before "+method, func(f *fixture) {
			f.create(id, triggered)
			f.db.beforeNext(method, func() error {
				f.finishStep(store.CallStep{Name: "pay"})
				return nil
			})
			f.change(id, retry)
			f.wantStepsAndRecords(1)
		})
	}
}
