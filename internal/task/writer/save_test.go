package writer_test

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/aether-gateway/gateway/internal/base/permit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/writer"
)

func creation(id string, traits ...trait) *store.TaskWrite {
	return &store.TaskWrite{Task: newTask(id, traits...), Create: true}
}

// writeKinds makes a write of each kind that shares its transactions.
var writeKinds = map[string]func(f *fixture, id string) *store.TaskWrite{
	"a creation":      func(_ *fixture, id string) *store.TaskWrite { return creation(id) },
	"a call's update": func(f *fixture, id string) *store.TaskWrite { return &store.TaskWrite{Task: *f.create(id)} },
	"a task's update": func(f *fixture, id string) *store.TaskWrite { return &store.TaskWrite{Task: *f.create(id, noCall)} },
	"a hosted launch's update": func(f *fixture, id string) *store.TaskWrite {
		w := &store.TaskWrite{Task: *f.create(id, hostedLaunch)}
		w.Task.State = store.TaskRunning
		return w
	},
	"a write of output": func(f *fixture, id string) *store.TaskWrite {
		w := &store.TaskWrite{Task: *f.create(id)}
		w.Output, _ = f.lastText("", "last")(&w.Task)
		return w
	},
}

// commitSlowly begins to commit a write, whose transaction lasts until end is called.
func (f *fixture) commitSlowly(w *store.TaskWrite) (end func()) {
	proceed, done := make(chan struct{}), make(chan error, 1)
	f.db.beforeNext("SaveTasks", func() error {
		<-proceed
		return nil
	})
	go func() { done <- f.Commit(f.ctx, w) }()
	synctest.Wait()
	return func() {
		close(proceed)
		if err := <-done; err != nil {
			f.t.Error(err)
		}
	}
}

// transactionsOf returns the number of transactions for writes that arrive during that of an earlier one.
func (f *fixture) transactionsOf(earlier *store.TaskWrite, writes ...*store.TaskWrite) int {
	end := f.commitSlowly(earlier)
	return len(f.db.callsOf(func() {
		var group sync.WaitGroup
		for _, w := range writes {
			group.Go(func() {
				if err := f.Commit(f.ctx, w); err != nil || !w.Done {
					f.t.Errorf("%s is not stored: %v", w.Task.ID, err)
				}
			})
			synctest.Wait()
		}
		end()
		group.Wait()
	}))
}

func TestOnlyWritesOfOneKindShareATransaction(t *testing.T) {
	for first, firstWrite := range writeKinds {
		for second, secondWrite := range writeKinds {
			subtest(t, first+" and "+second, func(f *fixture) {
				want := 2
				if first == second {
					want = 1
				}
				if got := f.transactionsOf(firstWrite(f, "0"), firstWrite(f, "1"), secondWrite(f, "2")); got != want {
					f.t.Errorf("they take %d transactions, want %d", got, want)
				}
			})
		}
	}
}

func TestLargeWriteFillsItsTransaction(t *testing.T) {
	large := make([]byte, 4<<20)
	for part, enlarge := range map[string]func(*store.TaskWrite){
		"payload": func(w *store.TaskWrite) { w.Task.Payload = large },
		"step":    func(w *store.TaskWrite) { w.Step = &store.CallStep{Data: large} },
		"record":  func(w *store.TaskWrite) { w.Record = &store.JournalRecord{Data: large} },
		"failure": func(w *store.TaskWrite) { w.Failure = &store.CallFailure{Traceback: string(large)} },
		"output":  func(w *store.TaskWrite) { w.Output[0].Data = large },
	} {
		subtest(t, part, func(f *fixture) {
			write := writeKinds["a write of output"]
			w := write(f, "1")
			enlarge(w)
			if got := f.transactionsOf(write(f, "0"), w, write(f, "2")); got != 2 {
				f.t.Errorf("it and the next write take %d transactions", got)
			}
		})
	}
}

func TestTransactionAddsOneCallToEachConversation(t *testing.T) {
	joining := func(id, contextID string) *store.TaskWrite {
		w := creation(id, func(t *store.Task) { t.ConversationOwner, t.ContextID = t.Owner, contextID })
		w.Join = &store.Join{}
		return w
	}
	for contextID, want := range map[string]int{"chat": 2, "another chat": 1} {
		subtest(t, contextID, func(f *fixture) {
			if got := f.transactionsOf(creation("0"), joining("1", "chat"), joining("2", contextID)); got != want {
				f.t.Errorf("the calls take %d transactions, want %d", got, want)
			}
		})
	}
}

func TestSpecialWritesHaveATransactionOfTheirOwn(t *testing.T) {
	for name, prepare := range map[string]func(*store.TaskWrite){
		"a launch":                   func(w *store.TaskWrite) { w.Task.Launch = worker.Identity },
		"a restart":                  func(w *store.TaskWrite) { w.Restart = &store.TaskRestart{} },
		"a record that joins a call": func(w *store.TaskWrite) { w.Record = &store.JournalRecord{Joined: &store.Joined{}} },
	} {
		subtest(t, name, func(f *fixture) {
			w := &store.TaskWrite{Task: *f.create(id)}
			prepare(w)
			if err := f.Commit(f.ctx, w); err != nil || !w.Done || !w.Alone {
				f.t.Errorf("it is stored: %v, alone: %v, with the error %v", w.Done, w.Alone, err)
			}
		})
	}
}

func TestFailedTransactionFailsEachOfItsWrites(t *testing.T) {
	withWriter(t, func(f *fixture) {
		end := f.commitSlowly(creation("0"))
		results := make(chan error)
		for _, id := range []string{"1", "2"} {
			go func() { results <- f.Commit(f.ctx, creation(id)) }()
		}
		synctest.Wait()
		f.db.beforeNext("SaveTasks", func() error { return errDown })
		end()
		first, second := <-results, <-results
		f.wantError(first, errDown)
		f.wantError(second, errDown)
	})
}

func TestStalledTransactionTimesOut(t *testing.T) {
	withWriter(t, func(f *fixture) {
		f.db.beforeNext("SaveTasks", func() error {
			time.Sleep(writer.StoreTimeout + time.Second)
			return nil
		})
		f.wantError(f.Commit(f.ctx, creation(id)), context.DeadlineExceeded)
	})
}

func TestRepeatedCreationGetsTheExistingTask(t *testing.T) {
	withWriter(t, func(f *fixture) {
		holdsKey := func(t *store.Task) { t.Owner, t.SharedKey = "", "order-7" }
		f.create("first", holdsKey)
		w := creation("second", holdsKey)
		if err := f.Commit(f.ctx, w); err != nil || w.Done || w.Task.ID != "first" {
			f.t.Errorf("it is stored: %v, as %s, with the error %v", w.Done, w.Task.ID, err)
		}
	})
}

func TestUpdateOfAnOldRevisionIsTriedOnce(t *testing.T) {
	withWriter(t, func(f *fixture) {
		w := &store.TaskWrite{Task: *f.create(id)}
		f.touch(id)
		f.wantCalls("SaveTasks", func() { f.must(f.Commit(f.ctx, w)) })
		if w.Done {
			f.t.Error("it counts as stored")
		}
	})
}

func TestConcurrentChangesShareATransaction(t *testing.T) {
	for name, in := range map[string]machine.Input{"an end": complete, "a new attempt that keeps nothing": nextAttempt} {
		subtest(t, name, func(f *fixture) {
			earlier := &store.TaskWrite{Task: *f.create("earlier")}
			var ids []string
			for i := range 3 {
				ids = append(ids, f.create(fmt.Sprint(i)).ID)
			}
			end := f.commitSlowly(earlier)
			calls := f.db.callsOf(func() {
				for _, id := range ids {
					go func() { _, _ = f.Change(f.ctx, id, in) }()
				}
				synctest.Wait()
				end()
				synctest.Wait()
			})
			if saves := strings.Count(strings.Join(calls, " "), "SaveTasks"); saves != 1 || len(f.effects) != len(ids) {
				f.t.Errorf("%d changes have taken %d transactions", len(f.effects), saves)
			}
		})
	}
}

func TestCloseWaitsForEachTransactionInFlight(t *testing.T) {
	for kind, write := range writeKinds {
		subtest(t, kind, func(f *fixture) {
			end := f.commitSlowly(write(f, id))
			defer end()
			var closed atomic.Bool
			go func() {
				f.Close()
				closed.Store(true)
			}()
			if synctest.Wait(); closed.Load() {
				f.t.Error("Close has returned")
			}
		})
	}
}

func TestAssignmentObeysAPause(t *testing.T) {
	withWriter(t, func(f *fixture) {
		f.create(id, queued)
		_, err := f.controls.Change(f.ctx, store.Pool{Workspace: "w", Implementation: "echo"}, "", func(c *store.AgentControl) { c.Paused = true })
		f.must(err)
		_, err = f.Change(f.ctx, id, machine.AssignWorker{To: worker.Holder})
		f.wantError(err, machine.ErrInvalidTransition)
		f.wantState(id, store.TaskQueued)
		f.change(id, cancel)
	})
}

func launch(t *store.Task) {
	queued(t)
	t.Owner, t.Mode, t.Launch = "", store.TaskStart, t.Target
}

// hostedLaunch makes the launch of an agent that is named after the task.
func hostedLaunch(t *store.Task) {
	launch(t)
	t.Type, t.Creator, t.Launch = machine.TypeReplica, "", t.Launch+t.ID
}

func TestHostedLaunchesAreCreatedTogether(t *testing.T) {
	withWriter(t, func(f *fixture) {
		if got := f.transactionsOf(creation("0"), creation("1", hostedLaunch), creation("2", hostedLaunch)); got != 1 {
			f.t.Errorf("they take %d transactions", got)
		}
	})
}

func TestHostedLaunchIsNotQueuedAgainIfAnotherIsActive(t *testing.T) {
	withWriter(t, func(f *fixture) {
		w := &store.TaskWrite{Task: *f.create(id, hostedLaunch, failed)}
		f.create("other", hostedLaunch, func(t *store.Task) { t.Launch = w.Task.Launch })
		w.Task.State, w.Task.EndedAt = store.TaskQueued, time.Time{}
		f.wantError(f.Commit(f.ctx, w), store.ErrActive)
	})
}

func TestResumedLaunchIsCancelledOnlyIfAnotherIsActive(t *testing.T) {
	for other, want := range map[bool]store.TaskState{false: store.TaskQueued, true: store.TaskCancelled} {
		failEachCall(t, func(f *fixture) (func() error, func()) {
			f.create(id, launch)
			f.change(id, machine.Command{Event: machine.Pause})
			if other {
				f.create("other", launch)
			}
			return f.changing(machine.Command{Event: machine.Resume}), func() {
				f.wantState(id, want)
				f.wantEffects("task waiting_input, task " + string(want))
			}
		})
	}
}

func TestRetriedLaunchIsRejectedIfAnotherIsActive(t *testing.T) {
	withWriter(t, func(f *fixture) {
		f.create(id, launch, failed)
		f.create("other", launch)
		f.wantError(f.changing(retry)(), store.ErrActive)
		f.wantState(id, store.TaskFailed)
	})
}

// changing returns an action that applies an input to the task.
func (f *fixture) changing(in machine.Input) func() error {
	return func() error {
		_, err := f.Change(f.ctx, id, in)
		return err
	}
}

func TestRequestGivesUpItsPermitWhileItWaitsInAnotherQueue(t *testing.T) {
	for name, c := range map[string]struct {
		traits []trait
		method string
		run    func(*fixture) error
	}{
		"a group commit":                 {nil, "SaveTasks", func(f *fixture) error { return f.changing(complete)() }},
		"the history of a plain call":    {nil, "LastTransitions", func(f *fixture) error { return f.changing(nextAttempt)() }},
		"the history of a resumable one": {[]trait{resumable}, "ReadTaskEvents", func(f *fixture) error { return f.changing(nextAttempt)() }},
		"the repair of a stream":         {nil, "ReadTaskEvents", func(f *fixture) error { return f.Supersede(f.ctx, id, 3) }},
	} {
		subtest(t, name, func(f *fixture) {
			f.create(id, c.traits...)
			var released, releasedDuringCall atomic.Bool
			f.ctx = permit.WithYield(f.ctx, func() func() {
				released.Store(true)
				return func() { released.Store(false) }
			})
			f.db.beforeNext(c.method, func() error {
				releasedDuringCall.Store(released.Load())
				return nil
			})
			f.must(c.run(f))
			if !releasedDuringCall.Load() || released.Load() {
				f.t.Errorf("the permit is released during the call: %v, and afterwards: %v", releasedDuringCall.Load(), released.Load())
			}
		})
	}
}
