package access

import (
	"context"
	"errors"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// AnyCall reads a call without a permission check.
func (s *Service) AnyCall(ctx context.Context, id string) (*store.Task, *wireerr.Error) {
	if len(id) > taskwire.MaxID {
		return nil, machine.NoTask()
	}
	t, err := s.o.Writer.Read(ctx, id)
	if errors.Is(err, store.ErrText) || err == nil && !t.IsCall() {
		return nil, machine.NoTask()
	}
	return &t, s.o.Errors.Rejection(err)
}

// Visible reads a task in which the caller has a role.
func (s *Service) Visible(ctx context.Context, c *Caller, id string) (*store.Task, *wireerr.Error) {
	return s.readIf(ctx, id, func(t *store.Task) bool { return s.Roles(c, t) != 0 })
}

// readIf reads a task once, and hides it unless that revision is permitted.
func (s *Service) readIf(ctx context.Context, id string, permitted func(*store.Task) bool) (*store.Task, *wireerr.Error) {
	if id == "" {
		return nil, wireerr.New(wireerr.InvalidArgument, "task_id is empty")
	}
	if len(id) > taskwire.MaxID {
		return nil, machine.NoTask()
	}
	t, err := s.o.Writer.ReadRepaired(ctx, id)
	switch {
	case errors.Is(err, store.ErrText), errors.Is(err, store.ErrNotFound):
		return nil, machine.NoTask()
	case err != nil:
		return nil, s.o.Errors.StoreError(err)
	case !permitted(&t):
		return nil, machine.NoTask()
	}
	return &t, nil
}

// ReadableBy returns a function that reports whether the caller has a role in a task.
func (s *Service) ReadableBy(c *Caller) func(*store.Task) bool {
	return func(t *store.Task) bool { return s.Roles(c, t) != 0 }
}

// Follows reports whether the caller has a role in a task, or views it as its viewer, a sibling or a watcher.
func (s *Service) Follows(c *Caller, t *store.Task) bool {
	return s.o.Machine.RolesOrViewer(s.Actor(c), t) != 0
}

// Followable reads a task that the caller [Service.Follows].
func (s *Service) Followable(ctx context.Context, c *Caller, id string) (*store.Task, *wireerr.Error) {
	return s.readIf(ctx, id, func(t *store.Task) bool { return s.Follows(c, t) })
}

// OnlyViews reports whether the caller is a task's viewer, a sibling or a watcher, and has no other role in it.
func (s *Service) OnlyViews(c *Caller, t *store.Task) bool {
	return s.Actor(c).ViewingRole(t) != 0 && s.Roles(c, t) == 0
}

// Readable reads a task that the caller [Service.Follows]. Between two turns, it also shows a call to the workers that
// may run the next one. They learn in this way that a call has ended while it waited for input.
func (s *Service) Readable(ctx context.Context, c *Caller, id string) (*store.Task, *wireerr.Error) {
	return s.readIf(ctx, id, func(t *store.Task) bool {
		betweenTurns := t.IsCall() && t.Turn > 0 && t.AssignedTo == ""
		return s.Follows(c, t) || betweenTurns && machine.Claimable(s.Actor(c), t)
	})
}
