package task

import (
	"context"

	aetherv1 "github.com/aether-gateway/gateway/gen/aether/v1"
	"github.com/aether-gateway/gateway/internal/acl"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// currentTask returns the parent for a caller's new tasks: the task of its token, or else the
// only task that is assigned to a task principal. Other principals get none, because they also
// do work outside their tasks.
func (s *Service) currentTask(ctx context.Context, c *Caller) (string, error) {
	if c.Worker != nil && c.Worker.Token.Task != "" {
		return c.Worker.Token.Task, nil
	}
	if c.Principal.Kind != acl.Task && c.Principal.Kind != acl.UniqueTask {
		return "", nil
	}
	all, err := s.o.Store.AssignedTasks(ctx, []string{c.Identity}, 2)
	if err != nil || len(all) != 1 {
		return "", err
	}
	return all[0].ID, nil
}

// setParent sets the task's parent and root.
func (s *Service) setParent(ctx context.Context, c *Caller, r *aetherv1.CreateTaskRequest, t *store.Task) *wireerr.Error {
	within, bad := s.currentTask(ctx, c)
	if bad != nil {
		return s.storeError(bad)
	}
	if within != "" {
		parent, ok, err := s.o.Store.Task(ctx, within)
		if err != nil {
			return s.storeError(err)
		}
		if ok && parent.Workspace == t.Workspace {
			t.ParentID, t.RootID = parent.ID, parent.RootID
		}
	}
	if id := r.GetRootTaskId(); id != "" && id != t.RootID {
		root, err := s.visible(ctx, c, id)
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
	}
	return nil
}
