package orchestrator

import (
	"fmt"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task"
)

// unclaimedAfter is how long a launch is queued before it is reported as unclaimed. It is also
// the time between two scans.
const unclaimedAfter = 5 * time.Second

func (s *Service) runUnclaimed() {
	s.every(unclaimedAfter, nil, func() {
		if s.Enabled() && s.elected() {
			s.reportUnclaimed()
		}
	})
}

// reportUnclaimed stores why each launch is still queued, so that its creator and operators see
// the reason. It also logs the reason, once per attempt. It covers only the first page, because
// the other launches wait for the same reason.
func (s *Service) reportUnclaimed() {
	ctx, cancel := s.storeContext()
	defer cancel()
	list, err := s.o.Store.QueuedTasks(ctx, store.TaskFilter{Launches: true, States: queuedOnly}, claimPage)
	if err != nil {
		return // the next scan retries
	}
	now := s.o.Now()
	for i := range list {
		q := &list[i]
		why := s.whyUnclaimed(q)
		if now.Sub(q.ChangedAt) < unclaimedAfter || q.Reason == why {
			continue
		}
		reported := false
		_, err := s.o.Tasks.Change(ctx, q.ID, func(t *store.Task) error {
			reported = t.State == store.TaskQueued && t.Attempt == q.Attempt && t.ChangedAt.Equal(q.ChangedAt) && t.Reason != why
			if !reported {
				return task.ErrUnchanged
			}
			t.Reason = why
			return nil
		})
		if err == nil && reported {
			s.o.Logger.Info("launch is waiting for an orchestrator", "task", q.ID, "identity", q.Launch, "reason", why)
		}
	}
}

func (s *Service) whyUnclaimed(t *store.Task) string {
	i, ok := s.o.Registry.Find(t.Implementation, t.Workspace)
	if !ok {
		return fmt.Sprintf("implementation %s is no longer registered", t.Implementation)
	}
	return fmt.Sprintf("no orchestrator with profile %s has claimed it yet", i.Profile)
}
