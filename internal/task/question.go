package task

import (
	"context"
	"errors"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// readQuestions sets [machine.Operation.Questions] as far as a RESUME of the task needs it.
func (s *Service) readQuestions(ctx context.Context, t *store.Task, in *machine.Operation) (err error) {
	in.Questions = machine.Questions{}
	switch r := in.Request; {
	case r.GetOp() != aetherv1.TaskOperation_OP_TYPE_RESUME, s.machine.Roles(in.By, t) == 0:
	case r.GetQuestion() != 0:
		var last store.TaskEvent
		if last, err = s.events.Last(ctx, t.ID); err == nil && taskevent.Asks(&last) {
			in.Questions.Open = uint64(last.Seq)
		}
	case len(r.GetEvents()) == 0 && t.IsCall() && t.Phase() == store.PhaseAsking:
		_, in.Questions.Replied, err = s.o.Store.LastTaskEvent(ctx, t.ID, store.EventInput)
	}
	return err
}

// restart stores a new attempt of a call that keeps the output of its finished turns. If the call
// was at a question, it waits at that question again. restart returns nil if the change needs only
// an ordinary write.
func (s *Service) restart(ctx context.Context, c *machine.Change, events []store.TaskEvent) (*store.TaskWrite, error) {
	resume := yield(ctx) // Turns bounds its own reads
	turns, err := s.events.Turns(ctx, c.Before.ID)
	resume()
	if err != nil || turns.Question == nil && len(turns.Output) == 0 {
		return nil, err
	}
	err = s.events.Reserve(ctx, c.Before, turns.Output)
	if full, ok := errors.AsType[*wireerr.Error](err); ok && !c.Before.State.Over() {
		return nil, c.FailRestart(full) // no client waits for this error, so the call reports it
	}
	if err != nil {
		return nil, err
	}
	r := store.TaskRestart{Reason: c.Task.Reason, Events: events, Output: turns.Output}
	if turns.Question != nil {
		c.AskAgain(turns.Question)
	}
	c.Task.NotifiedRev = s.notifiedRev(c)
	r.Task = c.Task
	stored, done, err := s.o.Store.RestartTask(ctx, r)
	return &store.TaskWrite{Task: stored, Done: done}, err
}
