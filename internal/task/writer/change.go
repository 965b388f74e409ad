package writer

import (
	"context"
	"errors"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// maxRaces is the number of revision conflicts after which a change fails with ErrBusy.
const maxRaces = 12

// ErrBusy means that a change has lost too many races with other changes. The client may retry.
var ErrBusy = errors.New("task: too many concurrent updates")

// Update describes a change of a task. Its functions run again after each revision conflict.
type Update struct {
	// Input returns the input for the task's current revision.
	Input func(*store.Task) (machine.Input, error)
	// Events returns the events to store in the same transaction; it may be nil. It gets the task
	// as it was before the input.
	Events func(*store.Task) ([]store.TaskEvent, error)
	// Step is stored in the same transaction; it may be nil.
	Step *store.CallStep
	// Record is appended to the journal in the same transaction; it may be nil.
	Record *store.JournalRecord
	// Cached is a recent revision that saves the first read, or nil. Current makes the update ignore it.
	Cached  *store.Task
	Current bool
	// Written is the number of events that the task's turn must have. If it has fewer, the database has lost some.
	Written int64
	// repairs marks the update that repairs lost commits. Its read must not begin another repair.
	repairs bool
}

// Always returns the Input of an [Update] for an input that does not depend on the task.
func Always(in machine.Input) func(*store.Task) (machine.Input, error) {
	return func(*store.Task) (machine.Input, error) { return in, nil }
}

// Change applies an input to a stored task, runs the effects, and returns the task. An input without
// an effect succeeds. A missing task is [store.ErrNotFound].
func (s *Service) Change(ctx context.Context, id string, in machine.Input) (store.Task, error) {
	return s.Update(ctx, id, Update{Input: Always(in), Cached: s.CachedCall(id)})
}

// Update applies an input to a stored task, and decides again after a revision conflict.
func (s *Service) Update(ctx context.Context, id string, u Update) (store.Task, error) {
	read := s.ReadRepaired
	if u.repairs {
		read = s.Read
	}
	for try := range maxRaces {
		before, cached := u.Cached, try == 0 && u.Cached != nil && !u.Current
		if !cached {
			t, err := read(ctx, id)
			if err != nil {
				return t, err
			}
			before = &t
		}
		c, events, err := s.Decide(ctx, before, u)
		// An ordinary write checks Written itself, but its failure looks like a lost race. So each later try reads the
		// history. The write of a restart has no such check.
		if err == nil && u.Written > 0 && (try > 0 || c.RestartsCall()) {
			err = s.CheckWritten(ctx, before, u.Written)
		}
		switch {
		case err != nil && cached:
			continue // the cached revision may be outdated, and only a write would show that
		case errors.Is(err, machine.ErrUnchanged):
			return *before, nil
		case err != nil && before.Replay.Resumable:
			return *before, s.ContinueAfterHole(ctx, id, err)
		case err != nil:
			return *before, err
		}
		w, err := s.write(ctx, c, events, u)
		if err != nil {
			return *before, err
		}
		if w.Done {
			if len(events) > 0 && before.State == w.Task.State {
				s.o.Events.Announce(id) // the effects publish only the events of a transition
			}
			s.AfterWrite(c, w)
			return w.Task, c.Rejection
		}
		s.o.Stats.Races.Add(1)
	}
	return store.Task{}, ErrBusy
}

// Decide runs the state machine on one revision, and checks that the change is permitted. It returns the
// change and its events, and stores nothing.
func (s *Service) Decide(ctx context.Context, t *store.Task, u Update) (c *machine.Change, events []store.TaskEvent, err error) {
	in, err := u.Input(t)
	if err != nil {
		return nil, nil, err
	}
	c, err = s.o.Machine.Step(t, in, s.o.Now())
	if err != nil || c.Rejection != nil {
		return c, nil, err
	}
	if err := s.o.Permit(ctx, c); err != nil {
		return nil, nil, err
	}
	if err := s.startAgain(ctx, c); err != nil {
		return nil, nil, err
	}
	if u.Events != nil {
		events, err = u.Events(t)
	}
	return c, events, err
}

// PrepareWrite returns the write for a decided change that must share another transaction, such as that of a
// journal's record. The caller stores the write, and then calls [Service.AfterWrite].
func (s *Service) PrepareWrite(c *machine.Change) *store.TaskWrite {
	c.Task.NotifiedRev = s.o.Notices.NotifiedRev(c)
	return &store.TaskWrite{Task: c.Task}
}

// AfterWrite remembers a stored change in case the database loses it, and runs its effects.
func (s *Service) AfterWrite(c *machine.Change, w *store.TaskWrite) {
	s.witnesses.noteWrite(w)
	s.o.RunEffects(c, w)
}

// ChangeUnstored applies an input to a task that is not stored yet, and modifies that task. It makes no
// further check, because the task's creation checks its grant, rules and budgets.
func (s *Service) ChangeUnstored(t *store.Task, in machine.Input) error {
	return s.o.Machine.StepUnstored(t, in, s.o.Now())
}

// Arrange decides which calls of a conversation's thread may run, and which end. It runs under the conversation's
// lock, so it does no I/O. Its changes need no further check, because none retries a call or uses a grant.
func (s *Service) Arrange(view *store.ThreadView) ([]*machine.Change, error) {
	return s.o.Machine.Arrange(view, s.o.Now())
}
