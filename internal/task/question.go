package task

import (
	"context"
	"errors"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// checkQuestion rejects a RESUME that names a question other than the open one. Without a reply it
// leaves a question open that follows an earlier reply, because the handler could only start over.
// The task's revision guards the result: every question and every reply changes it.
func (s *Service) checkQuestion(ctx context.Context, t *store.Task, op *aetherv1.TaskOperation) error {
	if len(op.GetEvents()) == 0 && t.IsCall() && t.Phase() == store.PhaseAsking {
		_, replied, err := s.o.Store.LastTaskEvent(ctx, t.ID, store.EventInput)
		if replied {
			return ErrUnchanged
		}
		return err
	}
	if op.GetQuestion() == 0 {
		return nil
	}
	open, err := s.events.Last(ctx, t.ID)
	switch {
	case err != nil:
		return err
	case !taskevent.Asks(&open):
		return wireerr.New(wireerr.InvalidArgument, "question %d is not open: the task is %s", op.GetQuestion(), stateText(t.State))
	case uint64(open.Seq) != op.GetQuestion():
		return wireerr.New(wireerr.StaleQuestion, "question %d is not open: the call waits at another question", op.GetQuestion())
	}
	return nil
}

// restart stores a new attempt of a call. The attempt keeps the output of the finished turns. If the
// call was at a question, it waits at that question again, and no handler runs.
func (s *Service) restart(ctx context.Context, before *store.Task, after store.Task, events []store.TaskEvent) (*store.TaskWrite, error) {
	resume := yield(ctx) // Turns bounds its own reads
	turns, err := s.events.Turns(ctx, before.ID)
	resume()
	if err != nil {
		return nil, err
	}
	if turns.Question == nil && len(turns.Output) == 0 {
		return s.update(ctx, before, after, events)
	}
	err = s.events.Reserve(ctx, before, turns.Output)
	if full, ok := errors.AsType[*wireerr.Error](err); ok && !before.State.Over() {
		// No client waits for this error, so the call reports it.
		failed := *before
		failed.Operations = after.Operations
		if err := Move(&failed, Fail, after.Reason+"; the call cannot be retried: "+full.Error(), s.o.Now()); err != nil {
			return nil, err
		}
		return s.update(ctx, before, failed, events)
	}
	if err != nil {
		return nil, err
	}
	r := store.TaskRestart{Task: after, Reason: after.Reason, Events: events, Output: turns.Output}
	if turns.Question != nil {
		askAgain(&r.Task, turns.Question, decodeWait(before.Wait))
	}
	r.Task.NotifiedRev = s.notifiedRev(before, &r.Task)
	stored, done, err := s.o.Store.RestartTask(ctx, r)
	return &store.TaskWrite{Task: stored, Done: done}, err
}

// askAgain makes a call that was just queued wait at a question. w is the wait that the call had, or
// nil. The turn rises, so that it fences a reply as the question's new id does.
func askAgain(t *store.Task, question *store.TaskEvent, w *Wait) {
	t.State, t.Reason, t.ResumeTo = store.TaskState(question.Name), string(question.Data), store.TaskQueued
	if w == nil {
		w = &Wait{Reason: int32(aetherv1.WaitReason_WAIT_REASON_INPUT)}
		if t.State == store.TaskWaitingAuthority {
			w.Reason = int32(aetherv1.WaitReason_WAIT_REASON_AUTHORITY)
		}
	}
	w.TimeoutMS = timeoutAt(w.Timeout, t.ChangedAt)
	t.Wait = w.encode()
	t.DueAt = wakeAt(t, t.ChangedAt)
	t.Turn++
	markStarted(t, t.ChangedAt)
}
