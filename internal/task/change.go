package task

import (
	"context"
	"errors"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

// maxRaces is the number of revision conflicts after which a change fails with errBusy.
const maxRaces = 12

var errBusy = errors.New("task: too many concurrent updates")

// update describes a change of a task. Its functions run again after each revision conflict.
type update struct {
	// input returns the input for the task's current revision.
	input func(*store.Task) (machine.Input, error)
	// events returns the events to store in the same transaction; it may be nil. It gets the task
	// as it was before the input.
	events func(*store.Task) ([]store.TaskEvent, error)
	// step is stored in the same transaction; it may be nil.
	step *store.CallStep
	// record is appended to the journal in the same transaction; it may be nil.
	record *store.JournalRecord
	// cached is a recent revision that saves a read, or nil. current rules out its use.
	cached  *store.Task
	current bool
	// written is the number of events that the task's turn must have.
	written int64
	// repairs marks the change that repairs lost commits.
	repairs bool
}

// always is an [update.input] that does not depend on the task.
func always(in machine.Input) func(*store.Task) (machine.Input, error) {
	return func(*store.Task) (machine.Input, error) { return in, nil }
}

// Change applies an input to a stored task, runs the effects, and returns the task. An input without
// an effect succeeds. A missing task is [store.ErrNotFound].
func (s *Service) Change(ctx context.Context, id string, in machine.Input) (store.Task, error) {
	return s.update(ctx, id, update{input: always(in), cached: s.cachedCall(id)})
}

// update applies an input to a stored task, and decides again after a revision conflict.
func (s *Service) update(ctx context.Context, id string, u update) (store.Task, error) {
	read := s.readRepaired
	if u.repairs {
		read = s.read
	}
	for try := range maxRaces {
		before, cached := u.cached, try == 0 && u.cached != nil && !u.current
		if !cached {
			t, err := read(ctx, id)
			if err != nil {
				return t, err
			}
			before = &t
		}
		c, events, err := s.decide(ctx, before, u)
		if err == nil && u.written > 0 && (try > 0 || c.RestartsCall()) { // otherwise the write checks it
			err = s.checkWritten(ctx, before, u.written)
		}
		switch {
		case err != nil && cached:
			continue // the revision guards a write, but a rejection needs the current task
		case errors.Is(err, machine.ErrUnchanged):
			return *before, nil
		case err != nil && before.Replay.Resumable:
			return *before, s.continueAfterHole(ctx, id, err)
		case err != nil:
			return *before, err
		}
		if c.Rejection != nil {
			u.step, u.record = nil, nil
		}
		w, err := s.write(ctx, c, events, u)
		if err != nil {
			return *before, err
		}
		if w.Done {
			if len(events) > 0 && before.State == w.Task.State {
				s.events.Announce(id)
			}
			s.afterWrite(c, w)
			return w.Task, c.Rejection
		}
		s.stats.Races.Add(1)
	}
	return store.Task{}, errBusy
}

// decide runs the state machine on one revision, and checks that the change is permitted. It returns the
// change and its events, and stores nothing.
func (s *Service) decide(ctx context.Context, t *store.Task, u update) (c *machine.Change, events []store.TaskEvent, err error) {
	in, err := u.input(t)
	if err != nil {
		return nil, nil, err
	}
	c, err = s.machine.Step(t, in, s.o.Now())
	if err != nil || c.Rejection != nil {
		return c, nil, err
	}
	if err := s.permitChange(ctx, c); err != nil {
		return nil, nil, err
	}
	if u.events != nil {
		events, err = u.events(t)
	}
	return c, events, err
}

// prepareWrite returns the write for a decided change that must share another transaction, such as that of a
// journal's record. The caller stores the write, and then calls [Service.afterWrite].
func (s *Service) prepareWrite(c *machine.Change) *store.TaskWrite {
	c.Task.NotifiedRev = s.Notices.NotifiedRev(c)
	return &store.TaskWrite{Task: c.Task}
}

// afterWrite remembers a stored change in case the database loses it, and runs its effects.
func (s *Service) afterWrite(c *machine.Change, w *store.TaskWrite) {
	s.witnesses.noteWrite(w)
	s.runEffects(c, w)
}

// changeUnstored applies an input to a task that is not stored yet, and modifies that task. It makes no
// further check, because the task's creation checks its grant, rules and budgets.
func (s *Service) changeUnstored(t *store.Task, in machine.Input) error {
	return s.machine.StepUnstored(t, in, s.o.Now())
}

// arrange decides which calls of a conversation's thread may run, and which end. It runs under the conversation's
// lock, so it does no I/O. Its changes need no further check, because none retries a call or uses a grant.
func (s *Service) arrange(view *store.ThreadView) ([]*machine.Change, error) {
	return s.machine.Arrange(view, s.o.Now())
}
