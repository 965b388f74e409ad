package machine_test

import (
	"errors"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// spareAfterCancellation precedes the deletion of a parent that was cancelled on theWorker.
var spareAfterCancellation = machine.Spare{Parent: newCall(endedOnWorker(store.TaskCancelled))}

func TestASparedCleanUpKnowsHowItsParentEnded(t *testing.T) {
	t.Parallel()
	f := fixtureAtStepTime(t)
	change := f.step(newCall(), spareAfterCancellation)
	isAccepted.causing(machine.CheckDependencies).check(t, change)
	parent, ok := machine.DeletedParent(&change.Task)
	if !ok || parent.State != store.TaskCancelled || parent.AssignedTo != theWorker.Identity || !parent.EndedAt.Equal(epoch) {
		t.Errorf("its parent is %+v (%t)", parent, ok)
	}
	f.fails(&change.Task, spareAfterCancellation, machine.ErrUnchanged)
	for _, stored := range []string{"", "{"} {
		if _, ok := machine.DeletedParent(&store.Task{Spared: stored}); ok {
			t.Errorf("a call with %q has a deleted parent", stored)
		}
	}
}

func TestASparedCleanUpHasAtMostAnHour(t *testing.T) {
	t.Parallel()
	inAMinute, inAnHour := stepTime.Add(time.Minute), stepTime.Add(time.Hour)
	for own, want := range map[time.Time]time.Time{{}: inAnHour, inAMinute: inAMinute, stepTime.Add(2 * time.Hour): inAnHour} {
		call := fixtureAtStepTime(t).after(newCall(func(task *store.Task) { task.DeadlineAt = own }), spareAfterCancellation)
		if !call.DeadlineAt.Equal(want) || !call.DueAt.IsZero() {
			t.Errorf("with its own deadline at %v, it must end by %v, and is due at %v", own, call.DeadlineAt, call.DueAt)
		}
	}
}

func TestASparedCleanUpIsDueForErasureHoweverItEnds(t *testing.T) {
	t.Parallel()
	f := fixtureAtStepTime(t)
	running := f.after(newCall(runningOnWorker), spareAfterCancellation)
	notRestarted := f.step(running, operationBy(theWorker, doFail))
	if err := notRestarted.FailRestart(errors.New("too much output")); err != nil {
		t.Fatal(err)
	}
	for name, ended := range map[string]*store.Task{"it completes": f.after(running, operationBy(theWorker, doComplete)), "it cannot restart": &notRestarted.Task} {
		if want := stepTime.Add(time.Hour); !ended.DueAt.Equal(want) {
			t.Errorf("%s: it is due at %v, want %v", name, ended.DueAt, want)
		}
	}
}
