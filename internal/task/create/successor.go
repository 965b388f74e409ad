package create

import (
	"context"
	"errors"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// CreateSuccessor creates a new call with the request of an ended one. A call has at most one
// successor, so a repeated retry returns the same one.
func (s *Service) CreateSuccessor(ctx context.Context, id string) (*store.Task, *wireerr.Error) {
	t, err := s.o.Writer.Read(ctx, id)
	if err == nil {
		t.Payload, err = s.o.Store.TaskPayload(ctx, id)
	}
	if errors.Is(err, store.ErrNotFound) {
		return nil, machine.NoTask()
	}
	if err != nil {
		return nil, s.o.Errors.StoreError(err)
	}
	if err := s.checkOpenLimit(ctx, &t); err != nil {
		return nil, err
	}
	if err := s.o.Cascades.PermitCall(ctx, &t); err != nil {
		return nil, err
	}
	next := store.Task{
		Type: t.Type, Workspace: t.Workspace, Creator: t.Creator, Owner: t.Owner, Target: t.Target, Implementation: t.Implementation, Mode: t.Mode,
		RootCaller: t.RootCaller, ConversationOwner: t.ConversationOwner,
		ParentID: t.ParentID, RootID: t.RootID, ContextID: t.ContextID, CorrelationID: t.CorrelationID, IdempotencyKey: successorKey(id),
		Class: t.Class, Priority: t.Priority, Spec: t.Spec, Payload: t.Payload, MaxAttempts: t.MaxAttempts,
		Link: t.Link, Parent: t.Parent, ParentAttempt: t.ParentAttempt,
	}
	if t.IsChild() {
		next.TreeID = t.TreeID
		seedSuccessor(&next, &t)
		done, err := s.admitChild(ctx, &next)
		if err != nil {
			return nil, err
		}
		defer done()
	}
	machine.StartTime(&next, t.Spec.DeadlineMS, s.o.Now())
	err = s.initialise(&next)
	if err != nil {
		return nil, s.o.Errors.StoreError(err)
	}
	s.o.Cascades.OpenBudget(&next)
	next, created, err := s.Create(ctx, next)
	if err != nil {
		return nil, s.o.Errors.StoreError(err)
	}
	if created {
		s.o.Dispatcher.Dispatch(&next)
	}
	return &next, nil
}

// successorKey returns the idempotency key of the call that replaces an ended one.
func successorKey(id string) string { return "retry of " + id }
