package writer_test

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const sharedKey = "order-7"

func holdsKey(t *store.Task) {
	spec := machine.Spec{SharedKey: sharedKey}
	t.Owner, t.SharedKey, t.Spec = "", sharedKey, spec.Encode()
}

// freedKey makes a task that has freed its shared key by failing.
func freedKey(t *store.Task) {
	holdsKey(t)
	failed(t)
	t.SharedKey = ""
}

func (f *fixture) wantKeyHolder(want string) {
	f.t.Helper()
	if got, err := f.KeyHolder(f.ctx, sharedKey); got != want || err != nil {
		f.t.Errorf("the key belongs to %q, want %q: %v", got, want, err)
	}
}

func TestRetryTakesItsSharedKeyBackIfThatIsFree(t *testing.T) {
	for _, holder := range []string{id, "other"} {
		failEachCall(t, func(f *fixture) (func() error, func()) {
			f.create(id, freedKey)
			if holder != id {
				f.create(holder, holdsKey)
			}
			return f.changing(retry), func() {
				f.wantKeyHolder(holder)
				f.wantEffects("task queued")
			}
		})
	}
}

func TestRetryLooksItsKeyUpOnce(t *testing.T) {
	withWriter(t, func(f *fixture) {
		f.create(id, freedKey)
		f.wantCalls("Task ExistingTask SaveTasks", func() { f.change(id, retry) })
	})
}

// takeKeyFirst lets another task take the shared key between the lookup and the write of a retry.
func (f *fixture) takeKeyFirst(then func()) {
	f.db.beforeNext("SaveTasks", func() error {
		f.create("winner", holdsKey)
		then()
		return nil
	})
}

func TestRetryThatLosesTheRaceForItsKeyIsDecidedAgain(t *testing.T) {
	subtest(t, "it runs without the key", func(f *fixture) {
		f.create(id, freedKey)
		f.takeKeyFirst(func() {})
		f.change(id, retry)
		f.wantKeyHolder("winner")
		f.wantEffects("task queued")
	})
	subtest(t, "it needs the key", func(f *fixture) {
		f.create(id, freedKey)
		f.takeKeyFirst(func() {})
		f.wantCode(f.changing(machine.Command{Event: machine.Retry, NeedsKey: true})(), wireerr.KeyReused)
		f.wantState(id, store.TaskFailed)
	})
	subtest(t, "the winner cannot be read", func(f *fixture) {
		f.create(id, freedKey)
		f.takeKeyFirst(func() { f.db.beforeNext("ExistingTask", func() error { return errDown }) })
		f.wantError(f.changing(retry)(), errUniqueIndex)
		f.wantState(id, store.TaskFailed)
	})
}

// A second decision would reject the retry that has succeeded, or retry the task twice.
func TestRetryWhoseResponseIsLostIsNoLostRace(t *testing.T) {
	withWriter(t, func(f *fixture) {
		f.create(id, freedKey)
		f.db.beforeNext("SaveTasks", func() error {
			f.change(id, retry)
			return errDown
		})
		f.wantError(f.changing(retry)(), errDown)
		f.wantKeyHolder(id)
	})
}
