package task

import (
	"context"

	"github.com/aether-gateway/gateway/internal/acl"
)

// currentTask returns the parent for a caller's new tasks: the task of its token, or else the
// only task that is assigned to a task principal. Other principals get none, because they also
// do work outside their tasks.
func (s *Service) currentTask(ctx context.Context, c *Caller) (string, error) {
	if c.Task != "" || c.Principal.Kind != acl.Task && c.Principal.Kind != acl.UniqueTask {
		return c.Task, nil
	}
	all, err := s.o.Store.AssignedTasks(ctx, []string{c.Identity}, 2)
	if err != nil || len(all) != 1 {
		return "", err
	}
	return all[0].ID, nil
}
