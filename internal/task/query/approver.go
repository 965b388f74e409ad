package query

import (
	"context"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskevent"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Approval returns a call as an approver of one of its questions sees it: the id, the workspace, the
// target and that question. Question 0 is the open one. For any other caller the call does not exist.
func (s *Service) Approval(ctx context.Context, c *access.Caller, id string, question uint64) (*Snapshot, *wireerr.Error) {
	t, rejected := s.o.Access.AnyCall(ctx, id)
	if rejected != nil {
		return nil, rejected
	}
	e, err := s.o.Writer.OpenQuestion(ctx, id)
	if err == nil && question != 0 && question != uint64(e.Seq) {
		e, err = s.o.Events.At(ctx, id, int64(min(question, 1<<60)))
	}
	if err != nil {
		return nil, s.o.Errors.Rejection(err)
	}
	if !taskevent.Asks(&e) || !s.o.Machine.Approves(s.o.Access.Actor(c), t, machine.QuestionOf(e.Wait())) {
		return nil, machine.NoTask()
	}
	x := &Snapshot{
		Task:  store.Task{ID: t.ID, Workspace: t.Workspace, State: store.TaskWaitingInput, Reason: string(e.Data), ChangedAt: e.At},
		Phase: store.PhaseAsking, Events: []*aetherv1.StoredEvent{taskevent.Wire(&e)}, LastSeq: uint64(e.Seq),
	}
	x.Target, _ = machine.WorkerAddress(t)
	return x, nil
}

// FindInput returns the seq of the first input that the caller has given to a call and that matches,
// or 0. Unlike the operation ids of a task, it covers the call's whole life. For a message, the seq is that of
// the event before it.
func (s *Service) FindInput(ctx context.Context, c *access.Caller, id string, matches func(*aetherv1.StoredEvent) bool) (uint64, *wireerr.Error) {
	t, rejected := s.o.Access.AnyCall(ctx, id)
	if rejected != nil {
		return 0, rejected
	}
	last, _, err := s.o.Store.LastTaskEvent(ctx, id, store.EventInput)
	a, hasRole := s.o.Access.Actor(c), s.o.Access.Roles(c, t) != 0
	for after, page := int64(0), (store.TaskEventPage{More: true}); err == nil && page.More && after < last.Seq; {
		page, err = s.o.Events.Read(ctx, id, after)
		for i := range page.Events {
			e := &page.Events[i]
			by := e.Detail.By
			own := by == a.Author() || by != "" && by == a.Person() || by == "" && hasRole // a stored event may name no author
			if after = e.Seq; e.Kind == store.EventInput && own && matches(taskevent.Wire(e)) {
				return uint64(e.Seq), nil
			}
		}
	}
	if err != nil || !hasRole {
		return 0, s.o.Errors.Rejection(err)
	}
	seq, err := s.o.Waits.FindMessage(ctx, t, matches)
	return seq, s.o.Errors.Rejection(err)
}
