package create

import (
	"context"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/access"
	"github.com/aether-gateway/gateway/internal/task/dispatch"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// currentTask returns the parent for a caller's new tasks other than calls: the task of its token, or else the
// only task that is assigned to a task principal. Other principals get the zero value, because they also
// do work outside their tasks.
func (s *Service) currentTask(ctx context.Context, c *access.Caller) (dispatch.Lineage, error) {
	if c.Worker != nil && c.Worker.Token.Task != "" {
		return s.o.Dispatcher.LineageOfToken(ctx, c.Worker)
	}
	if c.Principal.Kind != acl.Task && c.Principal.Kind != acl.UniqueTask {
		return dispatch.Lineage{}, nil
	}
	all, err := s.o.Store.AssignedTasks(ctx, []string{c.Identity}, 2)
	if err != nil || len(all) != 1 {
		return dispatch.Lineage{}, err
	}
	return dispatch.LineageOf(&all[0]), nil
}

// setParent sets the task's parent and root. It returns the parent if the link is checked, which only
// that of a call can be.
func (s *Service) setParent(ctx context.Context, c *access.Caller, r *aetherv1.CreateTaskRequest, t *store.Task) (linked *store.Task, err *wireerr.Error) {
	if p := r.GetCall().GetParent(); p != nil {
		linked, err = s.link(ctx, c, p, t)
	} else if !t.IsCall() {
		err = s.guessParent(ctx, c, t)
	}
	if err != nil {
		return nil, err
	}
	return linked, s.joinRoot(ctx, c, r.GetRootTaskId(), t)
}

// guessParent gives a task the caller's [Service.currentTask] as its parent.
func (s *Service) guessParent(ctx context.Context, c *access.Caller, t *store.Task) *wireerr.Error {
	parent, err := s.currentTask(ctx, c)
	if parent.Workspace == t.Workspace {
		t.ParentID, t.RootID = parent.ID, parent.RootID
	}
	return s.o.Errors.Rejection(err)
}

// joinRoot groups a task under the root of the task that its request names. That carries no user and no
// cancellation.
func (s *Service) joinRoot(ctx context.Context, c *access.Caller, id string, t *store.Task) *wireerr.Error {
	if id == "" || id == t.RootID {
		return nil
	}
	root, err := s.o.Access.Visible(ctx, c, id)
	if err != nil {
		return err
	}
	if root.Workspace != t.Workspace {
		return machine.NoTask()
	}
	t.RootID = root.RootID
	if t.ParentID == "" {
		t.ParentID = root.ID
	}
	return nil
}
