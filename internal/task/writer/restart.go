package writer

import (
	"context"
	"errors"
	"math"

	"github.com/aether-gateway/gateway/internal/base/permit"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// journalLength returns the number of the last record in a running call's journal, or nil. The restart fails if the
// journal grows beyond that, because it would drop the output of a step that has just succeeded.
func (s *Service) journalLength(ctx context.Context, t *store.Task) (length *int64, err error) {
	if t.State != store.TaskRunning || !t.Replay.Journal {
		return nil, nil
	}
	last, err := s.o.Store.LastJournalRecord(ctx, t.ID, math.MaxInt64)
	return &last.Seq, err
}

// keptOutput returns the output that the next attempt of a resumable call repeats. last are the attempt's last
// events, which are numbered and will be stored with the change.
func (s *Service) keptOutput(ctx context.Context, c *machine.Change, last []store.TaskEvent) ([]store.TaskEvent, error) {
	t := c.Before
	steps, err := s.o.Store.CallSteps(ctx, store.StepQuery{TaskID: t.ID})
	if err != nil {
		return nil, err
	}
	j, err := s.ReadJournal(ctx, t.ID)
	if err != nil {
		return nil, err
	}
	j.Add(last)
	output := j.Kept(steps)
	return output, c.Repeat(taskevent.Size(output))
}

// restart stores a new attempt of a call that keeps some output. If a call that is not resumable was at
// a question, it waits at that question again. restart returns nil if the change needs only an
// ordinary write.
func (s *Service) restart(ctx context.Context, c *machine.Change, events []store.TaskEvent, record *store.JournalRecord) (*store.TaskWrite, error) {
	if c.Restart != nil {
		return s.commitRestart(ctx, c, events, record, c.Restart)
	}
	length, err := s.journalLength(ctx, c.Before)
	if err != nil {
		return nil, err
	}
	turns, err := s.keptTurns(ctx, c, events)
	if err == nil && turns.Question == nil && len(turns.Output) == 0 && length == nil {
		return nil, nil
	}
	if err == nil {
		err = s.o.Events.Reserve(ctx, &c.Task, turns.Output)
	}
	if full, ok := errors.AsType[*wireerr.Error](err); ok && !c.Before.State.Over() {
		return nil, c.FailRestart(full) // no client waits for this error, so the call reports it
	}
	if err != nil {
		return nil, err
	}
	r := &store.TaskRestart{Reason: c.Task.Reason, Repeated: turns.Output, JournalLength: length}
	if turns.Question != nil {
		c.AskAgain(turns.Question)
	}
	return s.commitRestart(ctx, c, events, record, r)
}

func (s *Service) commitRestart(ctx context.Context, c *machine.Change, events []store.TaskEvent, record *store.JournalRecord, r *store.TaskRestart) (*store.TaskWrite, error) {
	c.Task.NotifiedRev = s.o.Notices.NotifiedRev(c)
	w := &store.TaskWrite{Task: c.Task, Output: events, Record: record, Restart: r, Failure: c.Failure}
	err := s.Commit(ctx, w)
	if errors.Is(err, store.ErrJournalGrew) {
		return w, nil // the write is not done, so Update decides again, as after a lost race
	}
	return w, err
}

// keptTurns returns what the new attempt of a call keeps. A resumable handler asks its question again
// by itself.
func (s *Service) keptTurns(ctx context.Context, c *machine.Change, events []store.TaskEvent) (*taskevent.Turns, error) {
	if c.Before.Replay.Required {
		output, err := s.keptOutput(ctx, c, events)
		return &taskevent.Turns{Output: output}, err
	}
	defer permit.Yield(ctx)() // Turns bounds its own reads
	return s.o.Events.Turns(ctx, c.Before.ID)
}
