package writer_test

import (
	"errors"
	"testing"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/writer"
)

// noteChild reports a child of the call's current turn, and does not store it.
func (f *fixture) noteChild(link store.TaskLink) {
	f.NoteChild(f.stored(id), &store.Task{ID: "child", Link: link})
}

// childReads are the ways in which a gateway looks for the child. They return nil if it is missing.
var childReads = map[string]func(*fixture) error{
	"ReadRepaired": func(f *fixture) error {
		_, err := f.ReadRepaired(f.ctx, "child")
		if errors.Is(err, store.ErrNotFound) {
			return nil
		}
		return err
	},
	"ReadAll": func(f *fixture) error {
		_, err := f.ReadAll(f.ctx, []string{id, "child"})
		return err
	},
	"CheckDetached": func(f *fixture) error { return f.CheckDetached(f.ctx, id) },
}

func TestTurnEndsIfItsChildIsLost(t *testing.T) {
	for name, read := range childReads {
		for stored, want := range map[bool]store.TaskState{true: store.TaskRunning, false: store.TaskQueued} {
			t.Run(name, func(t *testing.T) {
				failEachCall(t, func(f *fixture) (func() error, func()) {
					f.create(id, resumable)
					if stored {
						f.create("child")
					}
					f.noteChild(store.LinkDetached)
					return func() error { return read(f) }, func() { f.wantState(id, want) }
				})
			})
		}
	}
}

func TestTurnThatIsLostWithItsChildEndsOnce(t *testing.T) {
	failEachCall(t, func(f *fixture) (func() error, func()) {
		f.create(id, resumable)
		restore := f.db.backup()
		f.change(id, progress)
		f.noteChild(store.LinkChild)
		restore()
		return func() error { return f.NoteMissing(f.ctx, "child") }, func() { f.wantEffects("task running, task queued") }
	})
}

func TestMissingCallChangesNothingUnlessARunningTurnReliesOnIt(t *testing.T) {
	for name, prepare := range map[string]func(*fixture){
		"no link": func(f *fixture) {
			f.create(id, resumable)
			f.noteChild("")
		},
		"no parent": func(f *fixture) { f.NoteChild(nil, &store.Task{ID: "child", Link: store.LinkChild}) },
		"a lost parent": func(f *fixture) {
			f.NoteChild(new(newTask(id, resumable)), &store.Task{ID: "child", Link: store.LinkChild})
		},
		"a parent that cannot be replayed": func(f *fixture) {
			f.create(id)
			f.noteChild(store.LinkChild)
		},
		"a parent that waits": func(f *fixture) {
			f.create(id, resumable)
			f.noteChild(store.LinkChild)
			f.change(id, ask)
		},
		"a parent in a later turn": func(f *fixture) {
			f.create(id, resumable)
			f.noteChild(store.LinkChild)
			f.change(id, machine.Command{Event: machine.Interrupt})
			f.nextTurn(id)
		},
	} {
		subtest(t, name, func(f *fixture) {
			prepare(f)
			before := f.stored(id).Rev
			f.must(f.NoteMissing(f.ctx, "child"))
			if after := f.stored(id).Rev; after != before || f.log.Len() > 0 {
				f.t.Errorf("the parent has gone from revision %d to %d, and the log is %q", before, after, f.log.String())
			}
		})
	}
}

func TestUnknownTaskCostsOneRead(t *testing.T) {
	withWriter(t, func(f *fixture) {
		f.wantCalls("Task", func() { f.must(childReads["ReadRepaired"](f)) })
	})
}

func TestChildThatALaterTurnHasFoundBelongsToThatTurn(t *testing.T) {
	for name, firstIsLate := range map[string]bool{"in order": false, "the first turn is reported late": true} {
		subtest(t, name, func(f *fixture) {
			first, child := f.create(id, resumable), &store.Task{ID: "child", Link: store.LinkDetached}
			f.NoteChild(first, child)
			f.change(id, machine.Command{Event: machine.Interrupt})
			f.nextTurn(id)
			f.NoteChild(f.stored(id), child)
			if firstIsLate {
				f.NoteChild(first, child)
			}
			f.must(f.CheckDetached(f.ctx, id))
			f.wantState(id, store.TaskQueued)
		})
	}
}

func TestCompletionReadsEachDetachedChildOnceAndNoOtherChild(t *testing.T) {
	for link, want := range map[store.TaskLink]string{store.LinkDetached: "Tasks", store.LinkChild: ""} {
		subtest(t, string(link), func(f *fixture) {
			f.create(id, resumable)
			f.create("child")
			for range writer.ReadPage + 1 {
				f.noteChild(link)
			}
			f.wantCalls(want, func() { f.must(f.CheckDetached(f.ctx, id)) })
		})
	}
}
