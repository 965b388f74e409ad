package create

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/task/taskwire"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

const (
	maxDeadline = 365 * 24 * time.Hour
)

var links = map[aetherv1.CallParent_Link]store.TaskLink{
	aetherv1.CallParent_LINK_UNSPECIFIED: store.LinkPlain,
	aetherv1.CallParent_LINK_CHILD:       store.LinkChild,
	aetherv1.CallParent_LINK_DETACHED:    store.LinkDetached,
}

// checkLifetime validates the parent, the deadline and the trace context of a call.
func checkLifetime(r *aetherv1.CallRequest) *wireerr.Error {
	switch p := r.GetParent(); {
	case r.GetDeadlineMs() < 0 || r.GetDeadlineMs() > maxDeadline.Milliseconds():
		return wireerr.New(wireerr.InvalidArgument, "deadline_ms must be 0 to %d", maxDeadline.Milliseconds())
	case r.GetTraceparent() != "" && !validTraceparent(r.GetTraceparent()):
		return wireerr.New(wireerr.InvalidArgument, "traceparent is not a W3C trace context")
	case p == nil:
	case links[p.GetLink()] == "":
		return wireerr.New(wireerr.InvalidArgument, "parent: link %d is unknown", p.GetLink())
	case p.GetTaskId() == "" || len(p.GetTaskId()) > taskwire.MaxID:
		return wireerr.New(wireerr.InvalidArgument, "parent: task_id must have 1 to %d bytes", taskwire.MaxID)
	case p.GetTurn() == 0:
		return wireerr.New(wireerr.InvalidArgument, "parent: turn is 0")
	case p.GetAfterEnd() && (links[p.GetLink()] != store.LinkDetached || r.GetReplaces() != "" || r.GetWhenBusy() != aetherv1.WhenBusy_WHEN_BUSY_UNSPECIFIED):
		return wireerr.New(wireerr.InvalidArgument, "parent: after_end needs a detached child without replaces and when_busy")
	case p.GetOrdinal() != 0 && links[p.GetLink()] == store.LinkPlain:
		return wireerr.New(wireerr.InvalidArgument, "parent: only a child has an ordinal")
	}
	return nil
}

// stampRoot sets what a call has without a parent, and what its descendants inherit.
func (s *Service) stampRoot(c *access.Caller, r *aetherv1.CreateTaskRequest, t *store.Task) {
	spec := &t.Spec
	if c.Principal.Kind == acl.User {
		spec.User = c.Principal.Address.UserID()
	}
	spec.EndUser, spec.DeadlineMS = c.EndUser, r.GetCall().GetDeadlineMs()
	if c.Trigger != nil {
		spec.Trigger, spec.Hops = c.Trigger, c.Hops
	}
	machine.StartTime(t, spec.DeadlineMS, s.o.Now())
}

// link links a new call to the parent that its request names, and returns that parent. It returns nil
// if a plain call gets no link.
func (s *Service) link(ctx context.Context, c *access.Caller, p *aetherv1.CallParent, t *store.Task) (*store.Task, *wireerr.Error) {
	link := links[p.GetLink()]
	worker := s.o.Access.Actor(c)
	if link == store.LinkPlain && t.ContextID != "" {
		final, err := s.isFinal(ctx)
		if err != nil {
			return nil, err
		}
		worker.SeparatesPeople = final
	}
	parent, rejected := s.ownedParent(ctx, c, p, t.Workspace)
	if parent != nil && parent.Unreadable() { // the call would not inherit its restrictions
		return nil, machine.UnreadableTask(parent)
	}
	if rejected != nil {
		if link == store.LinkPlain && rejected.Code != wireerr.Unavailable {
			keepApart(worker, parent, t)
			return nil, nil
		}
		return nil, rejected
	}
	spec, from := &t.Spec, &parent.Spec
	spec.User, spec.EndUser = from.User, cmp.Or(spec.EndUser, from.EndUser)
	spec.Traceparent = cmp.Or(spec.Traceparent, s.o.Traces.Traceparent(parent), from.Traceparent)
	spec.Ancestors = slices.Concat(from.Ancestors[max(len(from.Ancestors)+1-machine.MaxAncestors, 0):], []string{parent.ID})
	spec.Hops = from.Hops
	t.Link, t.ParentID, t.RootID, t.RootCaller = link, parent.ID, parent.RootID, parent.RootCaller
	if t.IsChild() {
		spec.Depth, spec.AfterEnd = from.Depth+1, p.GetAfterEnd()
		t.TreeID, t.ParentAttempt = parent.TreeID, parent.Attempt
		t.Parent = store.TaskParent{Worker: parent.AssignedTo, DeadlineAt: parent.DeadlineAt}
		machine.StartTime(t, spec.DeadlineMS, s.o.Now())
	}
	machine.Inherit(t, parent)
	worker.Own(t, parent)
	return parent, nil
}

// keepApart keeps a plain call that gets no link out of the conversations of the worker's other users. parent
// may be nil.
//
// A handler can still run after the gateway has ended its turn, for example by Stop. Its calls must not
// escape the user's rules and budget then.
func keepApart(worker machine.Actor, parent, t *store.Task) {
	if parent == nil {
		return
	}
	worker.KeepApart(t, parent)
	if parent.IsCall() && parent.State != store.TaskCompleted && machine.Claimable(worker, parent) {
		machine.Inherit(t, parent)
	}
}

// OwnedCall returns a call, if the caller owns that turn of it.
func (s *Service) OwnedCall(ctx context.Context, c *access.Caller, id string, turn uint64) (*store.Task, *wireerr.Error) {
	return s.ownedParent(ctx, c, &aetherv1.CallParent{TaskId: id, Turn: turn}, c.Principal.Workspace)
}

// ownedParent reads the parent of a new call in a workspace, and checks that the caller owns its turn. If the
// parent exists, it is also returned with an error.
func (s *Service) ownedParent(ctx context.Context, c *access.Caller, p *aetherv1.CallParent, workspace string) (*store.Task, *wireerr.Error) {
	parent, err := s.o.Writer.Read(ctx, p.GetTaskId())
	switch {
	case errors.Is(err, store.ErrText):
		return nil, machine.NoTask()
	case err != nil:
		return nil, s.o.Errors.Rejection(err)
	}
	err = s.o.Machine.MayCall(s.o.Access.Actor(c), &parent, p.GetTurn(), s.o.Now())
	if err == nil && parent.Workspace != workspace { // a link would take the user and the erasure out of the workspace
		err = wireerr.New(wireerr.InvalidArgument, "a child must be in the workspace of its parent")
	}
	return &parent, s.o.Errors.Rejection(err)
}
