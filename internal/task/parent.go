package task

import (
	"context"

	"github.com/aether-gateway/gateway/internal/acl"
)

// workedOn is the task in which a caller works: that of its credential, or else
// the one that a task is assigned, if it is exactly one. Agents and others do
// much beside a task.
func (s *Service) workedOn(ctx context.Context, c *Caller) (string, error) {
	if c.Task != "" || c.Principal.Kind != acl.Task && c.Principal.Kind != acl.UniqueTask {
		return c.Task, nil
	}
	all, err := s.o.Store.AssignedTasks(ctx, []string{c.Identity}, 2)
	if err != nil || len(all) != 1 {
		return "", err
	}
	return all[0].ID, nil
}
