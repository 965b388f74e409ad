package task

import (
	"context"
	"errors"
	"strings"

	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Caller is the principal that makes a request, as it is at the time of the request.
type Caller struct {
	Identity, Session string
	Principal         acl.Principal
	// Implementation is the principal's implementation, or empty.
	Implementation string
	// Task is the task that the session's token was issued for, or empty.
	Task string
	// Worker is nil if the session cannot hold tasks.
	Worker *Worker
}

// instance returns the caller's [Worker.Instance].
func (c *Caller) instance() string {
	if c.Worker == nil {
		return ""
	}
	return c.Worker.Instance
}

// role is a set of relations between a caller and a task.
type role uint8

const (
	creator role = 1 << iota
	assignee
	subject
	manager // an access rule allows task:manage
)

// seenBy returns the caller's [store.TaskFilter.SeenBy]. All windows of a user share one
// prefix.
func (c *Caller) seenBy() []string {
	if c.Principal.Kind == acl.User {
		return []string{"us::" + c.Principal.Address.UserID() + "::"}
	}
	return []string{c.Identity}
}

// is reports whether an identity is the caller, or another window of the same user.
func (c *Caller) is(identity string) bool {
	if identity == "" {
		return false
	}
	if c.Principal.Kind == acl.User {
		return strings.HasPrefix(identity, c.seenBy()[0])
	}
	return identity == c.Identity
}

// subjects returns the pairs of type and id by which a grant can name the caller.
func (c *Caller) subjects() [][2]string {
	id := c.Identity
	types := []string{c.Principal.Kind.String()}
	switch c.Principal.Kind {
	case acl.User:
		return [][2]string{{"user", c.Principal.Address.UserID()}}
	case acl.UniqueTask, acl.Task:
		types = append(types, "task")
	}
	var all [][2]string
	for _, t := range types {
		all = append(all, [2]string{t, id})
	}
	return all
}

func (c *Caller) covers(workspace string) bool { return acl.CoversWorkspace(&c.Principal, workspace) }

// roles returns the caller's roles in a task. A task is invisible to a caller without a role. A
// rule that denies task:manage removes all roles, and one that allows it adds manager.
func (s *Service) roles(c *Caller, t *store.Task) role {
	var r role
	if c.covers(t.Workspace) {
		if c.is(t.Creator) {
			r |= creator
		}
		if c.is(t.AssignedTo) || c.is(t.Holder) && !t.State.Over() {
			r |= assignee
		}
		for _, x := range c.subjects() {
			if t.Grant.SubjectID != "" && t.Grant.SubjectType == x[0] && t.Grant.SubjectID == x[1] {
				r |= subject
			}
		}
	}
	at, ok := s.workerAddress(t)
	if !ok || s.o.Rules == nil {
		return r
	}
	// Permit returns the default if no rule matches, so each default reveals one kind of rule.
	if !acl.Permit(&c.Principal, acl.ActionTaskManage, at, acl.Decision{Allowed: true}, s.o.Rules).Allowed {
		return 0
	}
	if acl.Permit(&c.Principal, acl.ActionTaskManage, at, acl.Decision{}, s.o.Rules).Allowed {
		r |= manager
	}
	return r
}

// workerAddress returns the address of a task's worker or pool. Access rules match this
// address.
func (s *Service) workerAddress(t *store.Task) (address.Address, bool) {
	switch t.Mode {
	case store.TaskPool:
		a, err := address.TaskBroadcast(t.Workspace, t.Implementation)
		return a, err == nil
	case store.TaskSelf:
		return addressOf(cmpOr(t.AssignedTo, t.Creator))
	}
	return addressOf(t.Target)
}

// poolAddress returns the address of a task's pool, or "" if it is invalid.
func poolAddress(t *store.Task) string {
	a, err := address.TaskBroadcast(t.Workspace, t.Implementation)
	if err != nil {
		return ""
	}
	return a.String()
}

func addressOf(text string) (address.Address, bool) {
	a, err := address.Parse(text)
	return a, err == nil
}

// noTask is the error for a task that does not exist or is invisible. A caller must not be able
// to distinguish the two.
func noTask() *wireerr.Error { return wireerr.New(wireerr.NotFound, "there is no such task") }

const maxID = 128

// visible reads a task in which the caller has a role.
func (s *Service) visible(ctx context.Context, c *Caller, id string) (*store.Task, *wireerr.Error) {
	if id == "" {
		return nil, wireerr.New(wireerr.InvalidArgument, "task_id is empty")
	}
	if len(id) > maxID {
		return nil, noTask()
	}
	t, ok, err := s.o.Store.Task(ctx, id)
	switch {
	case errors.Is(err, store.ErrText):
		return nil, noTask()
	case err != nil:
		return nil, s.storeError(err)
	case !ok || s.roles(c, &t) == 0:
		return nil, noTask()
	}
	return &t, nil
}

// storeError converts a store error into an error for the client. Anything but a full quota or
// invalid text is logged and returned as Unavailable.
func (s *Service) storeError(err error) *wireerr.Error {
	if full, ok := errors.AsType[*wireerr.Error](err); ok && full.Code == wireerr.QuotaExceeded {
		return full
	}
	if errors.Is(err, store.ErrText) {
		return wireerr.New(wireerr.InvalidArgument, "a string is not valid UTF-8 or contains a zero byte")
	}
	if s.ctx.Err() == nil {
		s.o.Logger.Warn("tasks are temporarily unavailable", "error", err)
	}
	return wireerr.New(wireerr.Unavailable, "tasks are temporarily unavailable").After(retryAfter).Because(err)
}
