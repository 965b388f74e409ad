package writer_test

import (
	"slices"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// mixedCalls returns the revisions of some calls as a list has read them. Each is named for its present state.
func (f *fixture) mixedCalls() []store.Task {
	calls := []store.Task{*f.create("running"), *f.create("queued", queued), *f.create("completed"), *f.create("cancelled"), newTask("deleted")}
	calls[len(calls)-1].Rev = 1
	f.change("completed", complete)
	f.change("cancelled", cancel)
	f.effects = nil
	return calls
}

// failFor fails each change of one call.
func (f *fixture) failFor(id string) {
	f.permit = func(c *machine.Change) error {
		if c.Task.ID == id {
			return errDown
		}
		return nil
	}
}

func TestCancelAllCancelsTheOpenCallsInTheGivenStates(t *testing.T) {
	for name, c := range map[string]struct {
		states  []store.TaskState
		count   int
		running store.TaskState
	}{
		"any state":   {nil, 3, store.TaskCancelled},
		"only queued": {[]store.TaskState{store.TaskQueued}, 2, store.TaskRunning},
	} {
		subtest(t, name, func(f *fixture) {
			count, err := f.CancelAll(f.ctx, f.mixedCalls(), c.states, "a deploy")
			if reason := f.stored("queued").Reason; count != c.count || err != nil || reason != "a deploy" {
				f.t.Errorf("%d calls are cancelled for %q, want %d: %v", count, reason, c.count, err)
			}
			f.wantState("running", c.running)
			f.wantState("queued", store.TaskCancelled)
			f.wantState("completed", store.TaskCompleted)
		})
	}
}

func TestCancelAllReportsAFailureAndContinues(t *testing.T) {
	withWriter(t, func(f *fixture) {
		calls := f.mixedCalls()
		f.failFor("running")
		count, err := f.CancelAll(f.ctx, calls, nil, "")
		f.wantError(err, errDown)
		if count != 2 {
			f.t.Errorf("%d calls are cancelled", count)
		}
	})
}

func TestEndAllEndsTheQueuedCallsFirst(t *testing.T) {
	withWriter(t, func(f *fixture) {
		calls := f.mixedCalls()
		f.permit = func(c *machine.Change) error {
			if c.Task.ID == "queued" {
				synctest.Wait() // a concurrent change would now overtake this one
			}
			return nil
		}
		ended, err := f.EndAll(f.ctx, calls, cancel)
		if !slices.Equal(ended, []string{"running", "queued", "completed", "cancelled"}) || err != nil {
			f.t.Errorf("%v have ended: %v", ended, err)
		}
		f.wantEffects("queued cancelled, running cancelled")
	})
}

func TestEndAllReportsAFailureAndContinues(t *testing.T) {
	for failing, other := range map[string]string{"queued": "running", "running": "queued"} {
		subtest(t, failing, func(f *fixture) {
			calls := f.mixedCalls()
			f.failFor(failing)
			ended, err := f.EndAll(f.ctx, calls, cancel)
			f.wantError(err, errDown)
			if !slices.Equal(ended, []string{other, "completed", "cancelled"}) {
				f.t.Errorf("%v have ended", ended)
			}
		})
	}
}

func TestBulkChangesBoundTheirConcurrency(t *testing.T) {
	for name, changeAll := range map[string]func(*fixture, []store.Task){
		"CancelAll": func(f *fixture, calls []store.Task) { _, _ = f.CancelAll(f.ctx, calls, nil, "") },
		"EndAll":    func(f *fixture, calls []store.Task) { _, _ = f.EndAll(f.ctx, calls, cancel) },
	} {
		subtest(t, name, func(f *fixture) {
			var calls []store.Task
			for _, id := range f.createMany(200) {
				calls = append(calls, *f.stored(id))
			}
			var begun atomic.Int64
			proceed := make(chan struct{})
			f.permit = func(*machine.Change) error {
				begun.Add(1)
				<-proceed
				return nil
			}
			go changeAll(f, calls)
			synctest.Wait()
			atOnce := begun.Load()
			close(proceed)
			if synctest.Wait(); atOnce < 2 || atOnce == int64(len(calls)) || len(f.effects) != len(calls) {
				f.t.Errorf("%d changes have run at once, and %d in all", atOnce, len(f.effects))
			}
		})
	}
}
