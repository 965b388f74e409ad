package orchestrator

import (
	"context"
	"maps"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// A count of a budget's launches reads a row for each of them. So while less than half of a budget is used, a gateway
// reuses its count for countLifetime, and adds its own launches. It takes at most ownShare of the budget in that way,
// which leaves the rest of the other half to the gateways that do the same. The count of a budget without room lasts
// until its oldest launch leaves the window, so that a flood of work costs no further counts.
const (
	countLifetime = time.Second
	ownShare      = 32
)

// launchCounts has the recent counts. It is safe for concurrent use.
type launchCounts struct {
	mu sync.Mutex
	of map[budget]launchCount
}

type launchCount struct {
	stored, own int
	until       time.Time
}

// admit reports whether a recent count shows room for one more launch, and adds that launch to it.
func (c *launchCounts) admit(b budget, now time.Time) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	n := c.of[b]
	if !now.Before(n.until) || n.stored >= b.limit/2 || n.own >= b.limit/ownShare {
		return false
	}
	n.own++
	c.of[b] = n
	return true
}

// spent returns a [deferral] if one of the budgets is known to have no room.
func (c *launchCounts) spent(now time.Time, budgets ...budget) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, b := range budgets {
		if n := c.of[b]; n.stored >= b.limit && now.Before(n.until) {
			return deferral{b, n.until}
		}
	}
	return nil
}

func (c *launchCounts) set(b budget, n launchCount, now time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.of == nil {
		c.of = map[budget]launchCount{}
	}
	maps.DeleteFunc(c.of, func(_ budget, n launchCount) bool { return !now.Before(n.until) })
	c.of[b] = n
}

// checkAll returns a [deferral] if a budget has no room. It counts in the store, so the budgets cover all gateways.
func (s *Service) checkAll(ctx context.Context, budgets ...budget) error {
	now := s.o.Now()
	if err := s.launchCounts.spent(now, budgets...); err != nil {
		return err
	}
	for _, b := range budgets {
		if b.limit <= 0 || s.launchCounts.admit(b, now) {
			continue
		}
		n, err := s.countLaunches(ctx, b, now)
		if err != nil {
			return err
		}
		s.launchCounts.set(b, n, now)
		if n.stored >= b.limit {
			return deferral{b, n.until}
		}
	}
	return nil
}

func (s *Service) countLaunches(ctx context.Context, b budget, now time.Time) (launchCount, error) {
	f := b.filter(now)
	stored, err := s.o.Store.CountTasks(ctx, f, b.limit)
	if err != nil || stored < b.limit {
		return launchCount{stored: stored, until: now.Add(countLifetime)}, err
	}
	f.OldestFirst = true
	oldest, err := s.o.Store.Tasks(ctx, f, store.TaskPage{}, 1)
	if err != nil || len(oldest) == 0 {
		return launchCount{stored: stored, until: now}, err
	}
	return launchCount{stored: stored, until: oldest[0].CreatedAt.Add(budgetWindow)}, nil
}
