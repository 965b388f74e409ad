package orchestrator

import (
	"context"
	"errors"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/task/machine"
)

const (
	// cooldownPeriod is how long an old backlog does not launch an identity whose launches fail
	// or consume nothing. A new message launches it at once.
	cooldownPeriod = 10 * time.Minute
	// cooldownLaunches is the number of launches without progress, within cooldownPeriod, that
	// begin a cooldown. A worker that consumes messages and exits is healthy.
	cooldownLaunches = 3
)

// errLaunchActive reports that a launch is in progress. A second one must not be tried: the
// first may consume the backlog and end before the second is stored.
var errLaunchActive = errors.New("orchestrator: a launch is in progress")

// cooldown returns how long a backlog must not launch an identity. read is the identity's
// progress, and asOf is the time of the lookup that found the backlog.
func (s *Service) cooldown(ctx context.Context, k check, read *uint64, asOf time.Time) (time.Duration, error) {
	now := s.o.Now()
	list, err := s.recentLaunches(ctx, k.identity, cooldownLaunches)
	if err != nil || len(list) == 0 {
		return 0, err
	}
	last := list[0]
	switch {
	case !last.State.Over() && last.Launch == k.identity:
		return 0, errLaunchActive
	case !last.State.Over():
		return 0, nil
	case !last.ChangedAt.Before(asOf.Truncate(time.Millisecond)): // the store keeps milliseconds
		return firstRetry, nil // that launch may have consumed the backlog after the lookup
	case k.sender != "":
		return 0, nil
	}
	// A launch that made progress begins no cooldown, even if it failed: a message that crashes its
	// worker needs several launches to reach the dead-letter queue. Without progress, one failed
	// launch or cooldownLaunches other ones begin it.
	if n := withoutProgress(list, read); n == 0 || last.State != store.TaskFailed && n < cooldownLaunches {
		return 0, nil
	}
	return list[0].ChangedAt.Add(cooldownPeriod).Sub(now), nil
}

// recentLaunches returns up to limit launches of an address within cooldownPeriod, the
// newest first.
func (s *Service) recentLaunches(ctx context.Context, target string, limit int) ([]store.Task, error) {
	f := store.TaskFilter{Target: target, Modes: []store.TaskMode{store.TaskStart}, ChangedAfter: s.o.Now().Add(-cooldownPeriod)}
	return s.o.Store.Tasks(ctx, f, store.TaskPage{}, limit)
}

// withoutProgress counts the newest launches since whose creation the identity has consumed
// nothing. A launch that was closed during a retry ends the count, as progress does.
func withoutProgress(list []store.Task, read *uint64) (n int) {
	for i := range list {
		if machine.ClosedWhileRetrying(&list[i]) {
			break
		}
		if at := list[i].Spec.ReadAt; (at == nil) != (read == nil) || read != nil && *at != *read {
			break
		}
		n++
	}
	return n
}

// readAt is [Backlog.ReadAt], with nil for an identity that has never consumed a message.
func (s *Service) readAt(ctx context.Context, identity string) (*uint64, error) {
	position, ok, err := s.o.Backlog.ReadAt(ctx, identity)
	if err != nil || !ok {
		return nil, err
	}
	return &position, nil
}
