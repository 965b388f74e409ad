package task

import (
	"context"
	"errors"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Caller is the principal that makes a request, as it is at the time of the request.
type Caller struct {
	Identity, Session string
	Principal         acl.Principal
	// Implementation is the principal's implementation, or empty.
	Implementation string
	// Worker is nil if the session cannot take tasks.
	Worker *dispatch.Worker
	// Apps, Replica and EndUser are those of [machine.Actor].
	Apps, Replica bool
	EndUser       string
	// Files reports that the client can fetch files.
	Files bool
	// HTTPService and asFormer are those of [machine.Actor].
	HTTPService, asFormer bool
	// Trigger is set if the caller is a trigger, which has no session. Hops is then the distance of its event
	// from the start of a chain of calls and events.
	Trigger *machine.Trigger
	Hops    uint32
}

// actor returns a caller as the state machine knows it.
func (s *Service) actor(c *Caller) machine.Actor {
	a := machine.Actor{Principal: &c.Principal, Implementation: c.Implementation, Apps: c.Apps, Replica: c.Replica, EndUser: c.EndUser}
	a.Identity, a.Session, a.Gateway = c.Identity, c.Session, s.o.Presence.Self().ID
	a.HTTPService, a.AsFormer = c.HTTPService, c.asFormer
	if c.Worker != nil {
		a.Instance = c.Worker.Instance
	}
	return a
}

// roles returns the caller's roles in a task. A task is invisible to a caller without a role.
func (s *Service) roles(c *Caller, t *store.Task) machine.Role { return s.machine.Roles(s.actor(c), t) }

const maxID = 128

// visible reads a task in which the caller has a role.
func (s *Service) visible(ctx context.Context, c *Caller, id string) (*store.Task, *wireerr.Error) {
	return s.readIf(ctx, id, func(t *store.Task) bool { return s.roles(c, t) != 0 })
}

// readIf reads a task once, and hides it unless that revision is permitted.
func (s *Service) readIf(ctx context.Context, id string, permitted func(*store.Task) bool) (*store.Task, *wireerr.Error) {
	if id == "" {
		return nil, wireerr.New(wireerr.InvalidArgument, "task_id is empty")
	}
	if len(id) > maxID {
		return nil, machine.NoTask()
	}
	t, err := s.readRepaired(ctx, id)
	switch {
	case errors.Is(err, store.ErrText), errors.Is(err, store.ErrNotFound):
		return nil, machine.NoTask()
	case err != nil:
		return nil, s.storeError(err)
	case !permitted(&t):
		return nil, machine.NoTask()
	}
	return &t, nil
}

// storeError converts a store error into an error for the client. Anything but a rejection by the
// quota or by a conversation, or invalid text, is logged and returned as Unavailable.
func (s *Service) storeError(err error) *wireerr.Error {
	if rejected, ok := errors.AsType[*wireerr.Error](err); ok {
		if entry, _ := wireerr.Lookup(rejected.Code); entry.Fault != wireerr.Server {
			return rejected
		}
	}
	if errors.Is(err, store.ErrText) {
		return wireerr.New(wireerr.InvalidArgument, "a string is not valid UTF-8 or contains a zero byte")
	}
	if s.ctx.Err() == nil {
		s.o.Logger.Warn("tasks are temporarily unavailable", "error", err)
	}
	return wireerr.New(wireerr.Unavailable, "tasks are temporarily unavailable").After(retryAfter).Because(err)
}
