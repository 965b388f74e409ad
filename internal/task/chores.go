package task

import (
	"context"

	"github.com/aether-gateway/gateway/internal/task/chore"
)

// later has the service's background work. Each function queues a call of the method with its name, and
// does not block.
type later struct {
	findAwaited    func()
	followEnd      func(id string)
	checkWait      func(id string)
	checkParent    func(id string)
	reviewChildren func(id string)
	syncGrant      func(id string)
	sweepDeadlines func()
}

func (s *Service) defineChores() {
	q := s.chores
	s.later = later{
		findAwaited:    chore.DefineSingle(q, s.findAwaited),
		followEnd:      chore.Define(q, s.followEnd),
		checkWait:      chore.Define(q, s.checkWait),
		reviewChildren: chore.Define(q, s.reviewChildren),
		syncGrant:      chore.Define(q, s.syncGrant),
		checkParent: chore.Define(q, func(ctx context.Context, id string) {
			s.logFailure("checking the parent of a call failed", s.checkParent(ctx, id))
		}),
		sweepDeadlines: chore.DefineSingle(q, func(ctx context.Context) {
			s.logFailure("failing overdue calls failed", s.sweepDeadlines(ctx))
		}),
	}
}
