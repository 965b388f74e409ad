package operator

import (
	"context"
	"errors"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/task/writer"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Stored returns the row of any task.
func (s *Service) Stored(ctx context.Context, id string) (*store.Task, *wireerr.Error) {
	if id == "" || len(id) > taskwire.MaxID {
		return nil, machine.NoTask()
	}
	t, err := s.o.Writer.Read(ctx, id)
	return &t, s.o.Errors.Rejection(err)
}

// Find returns any task, for an operator.
func (s *Service) Find(ctx context.Context, id string) (*aetherv1.TaskInfo, *wireerr.Error) {
	t, rejected := s.Stored(ctx, id)
	if rejected != nil {
		return nil, rejected
	}
	found := []store.Task{*t}
	if err := s.o.Queries.Reveal(ctx, found); err != nil {
		return nil, s.o.Errors.Rejection(err)
	}
	return s.o.Queries.ExplainWith(ctx, s.o.Dispatcher.Explainer(true), &found[0]), nil
}

// Moved is a task after an operator's command.
type Moved struct {
	*aetherv1.TaskInfo
	// Warning says what the command leaves undone, or is empty.
	Warning string
}

// Guard examines the revision of a task that a command is about to change. It may reject the command, or amend it.
type Guard func(context.Context, *store.Task, *machine.Command) error

// ErrOtherAttempt is the cause of the error with which [AtAttempt] rejects a command.
var ErrOtherAttempt = errors.New("operator: the task has another attempt")

// AtAttempt returns the guard that limits a command to the attempt that the operator has seen. With 0, it rejects only
// the retry of a task that a later attempt has completed, because the operator may have seen the earlier one fail.
func AtAttempt(seen int32) Guard {
	return func(_ context.Context, t *store.Task, command *machine.Command) error {
		switch {
		case seen != 0 && t.Attempt != seen:
			return wireerr.New(wireerr.InvalidArgument, "the task is %s in attempt %d, not in attempt %d; nothing was changed", t.State, t.Attempt, seen).Because(ErrOtherAttempt)
		case seen == 0 && command.Event == machine.Retry && t.State == store.TaskCompleted && t.Attempt > 1:
			return wireerr.New(wireerr.InvalidArgument, "attempt %d has completed the task; to run it once more, add --attempt %[1]d", t.Attempt).Because(ErrOtherAttempt)
		}
		return nil
	}
}

// Command applies an operator's command to any task, unless a guard rejects it.
func (s *Service) Command(ctx context.Context, id string, command machine.Command, guards ...Guard) (*Moved, *wireerr.Error) {
	if id == "" || len(id) > taskwire.MaxID {
		return nil, machine.NoTask()
	}
	input := func(t *store.Task) (machine.Input, error) {
		if rejected := s.checkNamedTimer(t); command.Event == machine.Cancel && rejected != nil {
			return nil, rejected
		}
		guarded := command
		for _, guard := range guards {
			if err := guard(ctx, t, &guarded); err != nil {
				return nil, err
			}
		}
		return guarded, nil
	}
	t, err := s.o.Turns.Request(ctx, id, writer.Update{Input: input})
	if err != nil {
		return nil, err
	}
	return &Moved{s.o.Queries.InfoAfterChange(t), s.o.Waits.UnhandledEvents(ctx, t)}, nil
}

// Steps returns up to limit steps of any call, for an operator. They are ordered by name, and begin
// at first. next is the first name of the next page; empty on the last one.
func (s *Service) Steps(ctx context.Context, id, first string, limit int, withData bool) (steps []store.CallStep, next string, rejected *wireerr.Error) {
	q := store.StepQuery{TaskID: id, First: first}
	steps, err := s.o.Store.CallSteps(ctx, q)
	if err != nil || len(steps) == 0 {
		return nil, "", s.o.Errors.Rejection(err)
	}
	var size int64
	for i := range steps {
		if size += steps[i].Bytes; i == limit || withData && i > 0 && size > taskwire.MaxPageBytes {
			steps, next = steps[:i], steps[i].Name
			break
		}
	}
	if withData {
		q.Last, q.WithData = steps[len(steps)-1].Name, true
		steps, err = s.o.Store.CallSteps(ctx, q)
	}
	return steps, next, s.o.Errors.Rejection(err)
}

// CountSteps sets Replay.Steps of some calls to their number of steps, for an operator. A stored row counts a
// whole ordered journal as one.
func (s *Service) CountSteps(ctx context.Context, calls []store.Task) *wireerr.Error {
	var ids []string
	for i := range calls {
		if calls[i].Replay.Steps > 0 {
			ids = append(ids, calls[i].ID)
		}
	}
	counts, err := s.o.Store.CountCallSteps(ctx, ids)
	for i := range calls {
		calls[i].Replay.Steps = counts[calls[i].ID]
	}
	return s.o.Errors.Rejection(err)
}

// ConversationOf returns a page of the conversation of any call, and the ids of the replaced calls on it.
func (s *Service) ConversationOf(ctx context.Context, call *store.Task, token string) (page *aetherv1.ConversationResponse, replaced []string, rejected *wireerr.Error) {
	page, err := s.o.Conversations.Around(ctx, call, token)
	if err != nil || len(page.GetEntries()) == 0 {
		return page, nil, s.o.Errors.Rejection(err)
	}
	var ids []string
	for _, entry := range page.GetEntries() {
		ids = append(ids, entry.GetTask().GetTaskId())
	}
	calls, err := s.o.Store.Tasks(ctx, store.TaskFilter{IDs: ids}, store.TaskPage{}, len(ids))
	for i := range calls {
		if machine.Replaced(&calls[i]) {
			replaced = append(replaced, calls[i].ID)
		}
	}
	return page, replaced, s.o.Errors.Rejection(err)
}

// Events returns a page of a task's events to an operator.
func (s *Service) Events(ctx context.Context, id string, after uint64) (store.TaskEventPage, *wireerr.Error) {
	page, err := s.o.Events.Read(ctx, id, int64(min(after, 1<<60)))
	return page, s.o.Errors.Rejection(err)
}

// Transcript returns any task with its request and its folded events, for an operator.
func (s *Service) Transcript(ctx context.Context, t *store.Task) (*aetherv1.TaskInfo, []*aetherv1.StoredEvent, error) {
	entry, err := s.o.Conversations.Entry(ctx, t)
	return entry.GetTask(), append([]*aetherv1.StoredEvent{entry.GetRequest()}, entry.GetEvents()...), err
}
