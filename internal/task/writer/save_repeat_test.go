package writer_test

import (
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
)

func holdingAKey(t *store.Task) { t.Owner, t.SharedKey = "", "order-7" }

func TestRepeatedCreationIsInsertedOnce(t *testing.T) {
	withWriter(t, func(f *fixture) {
		f.create("first", holdingAKey)
		f.wantCalls("SaveTasks ExistingTask", func() { f.must(f.Commit(f.ctx, creation("second", holdingAKey))) })
	})
}

func TestRepeatedCreationFailsIfItsTaskCannotBeRead(t *testing.T) {
	withWriter(t, func(f *fixture) {
		f.create("first", holdingAKey)
		f.db.beforeNext("ExistingTask", func() error { return errDown })
		f.wantError(f.Commit(f.ctx, creation("second", holdingAKey)), errDown)
	})
}

func TestRepeatedCreationIsStoredIfTheFirstTaskHasGoneMeanwhile(t *testing.T) {
	withWriter(t, func(f *fixture) {
		restore := f.db.backup()
		f.create("first", holdingAKey)
		f.db.beforeNext("ExistingTask", func() error {
			restore()
			return nil
		})
		w := creation("second", holdingAKey)
		if err := f.Commit(f.ctx, w); err != nil || !w.Done || f.stored("second").ID != "second" {
			f.t.Errorf("it is stored: %v, as %q, with the error %v", w.Done, w.Task.ID, err)
		}
	})
}

// An earlier try has stored the task, and its response was lost.
func TestCreationThatMeetsItsOwnTaskIsDone(t *testing.T) {
	withWriter(t, func(f *fixture) {
		f.create("first", holdingAKey)
		w := creation("first", holdingAKey)
		if err := f.Commit(f.ctx, w); err != nil || !w.Done {
			f.t.Errorf("it is stored: %v, with the error %v", w.Done, err)
		}
	})
}

func TestHostedLaunchThatMeetsAnotherIsTriedAlone(t *testing.T) {
	withWriter(t, func(f *fixture) {
		first := f.create("first", hostedLaunch)
		second := creation("second", hostedLaunch)
		second.Task.Launch = first.Launch
		f.wantCalls("SaveTasks SaveTasks ExistingTask", func() { f.must(f.Commit(f.ctx, second)) })
	})
}
