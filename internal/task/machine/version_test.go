package machine_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

func TestHandlerTakesTheVersionsThatItHasAnnounced(t *testing.T) {
	t.Parallel()
	for versions, want := range map[machine.Versions][]int32{
		{}:                                       {store.AnyVersion, 0, 1, 2, 3, 4},
		{Announced: true}:                        {store.AnyVersion, 0, 1},
		{Announced: true, Oldest: 2, Current: 3}: {store.AnyVersion, 2, 3},
	} {
		taken := slices.DeleteFunc([]int32{store.AnyVersion, 0, 1, 2, 3, 4}, func(version int32) bool { return !versions.Takes(version) })
		if !slices.Equal(taken, want) {
			t.Errorf("%+v takes %v", versions, taken)
		}
	}
}

func journalVersion(version int32) taskOption {
	return func(call *store.Task) { call.Replay.Version = version }
}

func TestQueuedCallIsHeldIfNoHandlerTakesItsVersion(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	call, unserved := newCall(withJournal, journalVersion(3)), machine.VersionUnserved{Rev: 1, Version: 3, Newest: 2}
	change := f.step(call, unserved)
	if got := &change.Task; got.State != store.TaskHibernated || !got.Held() || !got.DueAt.Equal(epoch.Add(5*time.Second)) {
		t.Errorf("the call is %+v", got)
	}
	if report := machine.DecodeHoldReport(*change.Failure); report.Version != 2 || !strings.Contains(report.Description, "version 3") {
		t.Errorf("the report is %+v", report)
	}
	f.checkSteps(stepCases{
		"it has changed":    {call, machine.VersionUnserved{Rev: 2, Version: 3}, machine.ErrUnchanged},
		"it has a worker":   {changedCopy(call, atWork), unserved, machine.ErrUnchanged},
		"it has no journal": {newCall(replayable, journalVersion(3)), unserved, machine.ErrUnchanged},
	})
}

func TestRowWithAnotherVersionThanItsJournalIsCorrectedAndDispatched(t *testing.T) {
	t.Parallel()
	change := newFixture(t).step(newCall(withJournal), machine.VersionUnserved{Rev: 1, Version: 3})
	if got := &change.Task; got.State != store.TaskQueued || got.Replay.Version != 3 || !change.Effects().Has(machine.Dispatch) {
		t.Errorf("the call is %+v, with the effects %b", got, change.Effects())
	}
}
