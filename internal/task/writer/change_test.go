package writer_test

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/writer"
)

// withAllParts returns an update with the text "last", a step and a record.
func (f *fixture) withAllParts(in machine.Input) writer.Update {
	return writer.Update{Input: writer.Always(in), Events: f.lastText("", "last"), Step: &store.CallStep{Name: "pay"}, Record: &store.JournalRecord{Seq: 1}}
}

func (f *fixture) wantStepsAndRecords(want int) {
	f.t.Helper()
	if r := f.db.row(id); len(r.steps) != want || len(r.records) != want {
		f.t.Errorf("the call has %d steps and %d records, want %d of each", len(r.steps), len(r.records), want)
	}
}

func TestUpdateIsStoredOnceWithAllItsParts(t *testing.T) {
	failEachCall(t, func(f *fixture) (func() error, func()) {
		f.create(id)
		var result store.Task
		update := func() (err error) {
			result, err = f.Update(f.ctx, id, f.withAllParts(complete))
			return err
		}
		return update, func() {
			f.wantHistory(`queued running "last" completed`)
			f.wantStepsAndRecords(1)
			f.wantEffects("task completed")
			if result.State != store.TaskCompleted || result.Rev != f.stored(id).Rev {
				f.t.Errorf("the result is %s in revision %d", result.State, result.Rev)
			}
		}
	})
}

func TestRejectedUpdateStoresNothing(t *testing.T) {
	denied := errors.New("denied")
	for name, c := range map[string]struct {
		prepare func(*fixture, *writer.Update)
		want    error
	}{
		"by its input": {want: denied, prepare: func(_ *fixture, u *writer.Update) {
			u.Input = func(*store.Task) (machine.Input, error) { return complete, denied }
		}},
		"by the state machine": {want: machine.ErrInvalidTransition, prepare: func(_ *fixture, u *writer.Update) {
			u.Input = writer.Always(retry)
		}},
		"by the permission": {want: denied, prepare: func(f *fixture, _ *writer.Update) {
			f.permit = func(*machine.Change) error { return denied }
		}},
		"by its events": {want: denied, prepare: func(_ *fixture, u *writer.Update) {
			u.Events = func(*store.Task) ([]store.TaskEvent, error) { return nil, denied }
		}},
		"as obsolete, which is no error": {prepare: func(_ *fixture, u *writer.Update) {
			u.Input = writer.Always(machine.Obsolete{})
		}},
	} {
		for kind, traits := range map[string][]trait{"plain": nil, "resumable": {resumable}} {
			subtest(t, kind+" "+name, func(f *fixture) {
				before := f.create(id, traits...)
				u := f.withAllParts(complete)
				u.Cached = before
				u.Written, _ = f.output("", "first")
				c.prepare(f, &u)
				got, err := f.Update(f.ctx, id, u)
				f.wantError(err, c.want)
				if got.Rev != before.Rev || f.stored(id).Rev != before.Rev {
					f.t.Errorf("the result has revision %d, and the row %d", got.Rev, f.stored(id).Rev)
				}
				f.wantEffects("")
			})
		}
	}
}

func TestChangeOfAMissingTaskIsNotFound(t *testing.T) {
	withWriter(t, func(f *fixture) {
		_, err := f.Change(f.ctx, id, cancel)
		f.wantError(err, store.ErrNotFound)
	})
}

func TestUpdateThatLosesARaceIsDecidedAgain(t *testing.T) {
	withWriter(t, func(f *fixture) {
		f.create(id)
		f.db.beforeNext("SaveTasks", func() error {
			f.db.edit(id, func(r *row) { r.task.Rev, r.task.State = r.task.Rev+1, store.TaskCancelled })
			return nil
		})
		got, err := f.Change(f.ctx, id, complete)
		f.wantError(err, machine.ErrInvalidTransition)
		if races := f.stats.Races.Load(); got.State != store.TaskCancelled || races != 1 {
			f.t.Errorf("after %d races, the result is %s", races, got.State)
		}
		f.wantEffects("")
	})
}

func TestUpdateThatLosesEveryRaceIsBusy(t *testing.T) {
	withWriter(t, func(f *fixture) {
		f.create(id)
		f.permit = func(*machine.Change) error {
			f.touch(id)
			return nil
		}
		_, err := f.Change(f.ctx, id, complete)
		f.wantError(err, writer.ErrBusy)
		f.wantEffects("")
	})
}

func TestCachedRevisionSavesTheReadOfARootCall(t *testing.T) {
	for name, c := range map[string]struct {
		trait trait
		want  string
	}{
		"a root call":            {resumable, "SaveTasks"},
		"a child":                {func(t *store.Task) { t.Link, t.ParentID = store.LinkChild, "parent" }, "Task SaveTasks"},
		"a task that is no call": {noCall, "Task SaveTasks"},
	} {
		subtest(t, name, func(f *fixture) {
			f.slots[id] = f.create(id, c.trait)
			f.wantCalls(c.want, func() { f.change(id, complete) })
		})
	}
}

func TestOutdatedCachedRevisionDecidesNothing(t *testing.T) {
	for name, cachedState := range map[string]store.TaskState{"it accepts the input": store.TaskAssigned, "it rejects the input": store.TaskQueued} {
		subtest(t, name, func(f *fixture) {
			f.slots[id] = f.create(id)
			f.slots[id].State = cachedState
			f.touch(id)
			f.change(id, complete)
			f.wantHistory("queued running completed")
			f.wantEffects("task completed")
		})
	}
}

func TestCurrentUpdateIgnoresTheCachedRevision(t *testing.T) {
	withWriter(t, func(f *fixture) {
		u := writer.Update{Input: writer.Always(complete), Cached: f.create(id), Current: true}
		f.wantCalls("Task SaveTasks", func() {
			_, err := f.Update(f.ctx, id, u)
			f.must(err)
		})
	})
}

func TestLateUpdateEndsTheCallWithoutItsParts(t *testing.T) {
	withWriter(t, func(f *fixture) {
		f.create(id, resumable, overdue)
		f.permit = func(*machine.Change) error { return errors.New("the end of a call needs no permission") }
		_, err := f.Update(f.ctx, id, f.withAllParts(progress))
		f.wantError(err, machine.ErrInvalidTransition)
		f.wantHistory("queued running failed")
		f.wantStepsAndRecords(0)
		f.wantEffects("task failed")
	})
}

func TestUpdateThatWasLateOnlyBeforeARaceKeepsItsParts(t *testing.T) {
	withWriter(t, func(f *fixture) {
		f.create(id, resumable, func(t *store.Task) { t.Link, t.ParentID, t.Parent.Ended = store.LinkChild, "parent", true })
		f.db.beforeNext("SaveTasks", func() error {
			// The parent is retried, and asks for this child again.
			f.db.edit(id, func(r *row) { r.task.Parent.Ended, r.task.ParentAttempt = false, 2 })
			f.touch(id)
			return nil
		})
		_, err := f.Update(f.ctx, id, f.withAllParts(progress))
		f.must(err)
		f.wantHistory(`queued running "last"`)
		f.wantStepsAndRecords(1)
	})
}

// reader collects the events that a subscription gets.
type reader struct{ events chan *aetherv1.StoredEvent }

func (reader) Ready() bool { return true }

func (r reader) Send(batch *aetherv1.TaskEventBatch) {
	for _, e := range batch.GetEvents() {
		r.events <- e
	}
}

func TestEventsWithoutATransitionReachTheirReadersAtOnce(t *testing.T) {
	withWriter(t, func(f *fixture) {
		f.create(id)
		last, err := f.events.Last(f.ctx, id)
		f.must(err)
		sink := reader{make(chan *aetherv1.StoredEvent, 8)}
		request := &aetherv1.SubscribeTaskEvents{SubscriptionId: "1", TaskId: id, AfterSeq: uint64(last.Seq)}
		if rejected := f.events.Subscribe("reader", "", request, last, sink, func(*store.Task) bool { return true }); rejected != nil {
			f.t.Fatal(rejected)
		}
		synctest.Wait()
		_, err = f.Update(f.ctx, id, f.withAllParts(progress))
		f.must(err)
		if synctest.Wait(); len(sink.events) != 1 {
			f.t.Errorf("the reader has %d events", len(sink.events))
		}
	})
}

func TestChangeCountsAsNotifiedOnlyIfItNeedsNoNotice(t *testing.T) {
	notified := func(t *store.Task) { t.NotifiedRev = 1 }
	for name, c := range map[string]struct {
		traits []trait
		in     machine.Input
		want   int64
	}{
		"the end of a call":     {[]trait{notified}, complete, 2},
		"the restart of a call": {[]trait{notified, journaled}, nextAttempt, 2},
		"the end of a task":     {[]trait{notified, noCall}, complete, 1},
	} {
		subtest(t, name, func(f *fixture) {
			f.create(id, c.traits...)
			f.change(id, c.in)
			if got := f.stored(id).NotifiedRev; got != c.want {
				f.t.Errorf("revision %d counts as notified, want %d", got, c.want)
			}
		})
	}
}

func TestChangeInAnotherTransactionEqualsAnUpdate(t *testing.T) {
	withWriter(t, func(f *fixture) {
		call := f.create(id, resumable, func(t *store.Task) { t.NotifiedRev = 1 })
		restore := f.db.backup()
		c, _, err := f.Decide(f.ctx, call, writer.Update{Input: writer.Always(progress)})
		f.must(err)
		w := f.PrepareWrite(c)
		f.must(store.SaveAlone(f.ctx, f.db, w))
		f.AfterWrite(c, w)
		f.wantEffects("task running")
		if got := f.stored(id); got.Rev != 2 || got.NotifiedRev != 2 {
			f.t.Errorf("the call has revision %d, and %d counts as notified", got.Rev, got.NotifiedRev)
		}
		restore()
		f.wantReadAs(store.TaskQueued)
	})
}

func TestUnstoredTaskChangesWithoutTheStore(t *testing.T) {
	withWriter(t, func(f *fixture) {
		call := newTask(id, queued)
		time.Sleep(time.Second)
		f.wantCalls("", func() { f.must(f.ChangeUnstored(&call, machine.AssignWorker{To: worker.Holder})) })
		if call.State != store.TaskAssigned || !call.ChangedAt.Equal(time.Now()) {
			f.t.Errorf("the call is %s since %v", call.State, call.ChangedAt)
		}
	})
}
