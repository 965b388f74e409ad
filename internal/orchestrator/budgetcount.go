package orchestrator

import (
	"context"
	"maps"
	"sync"
	"time"
)

// A count of a workspace's recent launches reads a row for each of them. So while a workspace uses less than half of
// a budget, a gateway reuses its count for countLifetime, and adds its own launches. It takes at most ownShare of the
// budget in that way, which leaves the rest of the other half to the gateways that do the same.
const (
	countLifetime = time.Second
	ownShare      = 32
)

// launchCounts has the recent counts. It is safe for concurrent use.
type launchCounts struct {
	mu sync.Mutex
	of map[budget]*launchCount
}

type launchCount struct {
	stored, own int
	at          time.Time
}

// admit reports whether a recent count shows room for one more launch, and adds that launch to it.
func (c *launchCounts) admit(b budget, now time.Time) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	n := c.of[b]
	if n == nil || now.Sub(n.at) >= countLifetime || n.stored >= b.limit/2 || n.own >= b.limit/ownShare {
		return false
	}
	n.own++
	return true
}

func (c *launchCounts) set(b budget, stored int, now time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.of == nil {
		c.of = map[budget]*launchCount{}
	}
	maps.DeleteFunc(c.of, func(_ budget, n *launchCount) bool { return now.Sub(n.at) >= countLifetime })
	c.of[b] = &launchCount{stored: stored, at: now}
}

// launchesAreBelow reports whether the budget of a workspace has room.
func (s *Service) launchesAreBelow(ctx context.Context, b budget) (bool, error) {
	now := s.o.Now()
	if s.launchCounts.admit(b, now) {
		return true, nil
	}
	n, err := s.o.Store.CountTasks(ctx, b.filter(now), b.limit)
	if err != nil {
		return false, err
	}
	s.launchCounts.set(b, n, now)
	return n < b.limit, nil
}

// spentBudgets remembers until when budgets have no room, so that a flood of work costs no further counts. It is safe
// for concurrent use.
type spentBudgets struct {
	mu    sync.Mutex
	until map[budget]time.Time
}

// check returns a [deferral] if one of the budgets is known to have no room.
func (c *spentBudgets) check(budgets []budget, now time.Time) error {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, b := range budgets {
		if until := c.until[b]; now.Before(until) {
			return deferral{b, until}
		}
	}
	return nil
}

func (c *spentBudgets) set(d deferral, now time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.until == nil {
		c.until = map[budget]time.Time{}
	}
	maps.DeleteFunc(c.until, func(_ budget, until time.Time) bool { return !now.Before(until) })
	c.until[d.budget] = d.until
}
