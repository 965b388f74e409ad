package orchestrator

import (
	"context"
	"maps"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
)

// A count of a workspace's recent launches reads a row for each of them. So while a workspace uses less than half of
// a budget, a gateway reuses its count for countLifetime, and adds its own launches. It takes at most ownShare of the
// budget in that way, which leaves the rest of the other half to the gateways that do the same.
const (
	countLifetime = time.Second
	ownShare      = 32
)

// launchCounts has the recent counts, by workspace. It is safe for concurrent use.
type launchCounts struct {
	mu sync.Mutex
	of map[string]*launchCount
}

type launchCount struct {
	stored, own int
	at          time.Time
}

// admit reports whether a recent count shows room for one more launch, and adds that launch to it.
func (c *launchCounts) admit(workspace string, limit int, now time.Time) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	n := c.of[workspace]
	if n == nil || now.Sub(n.at) >= countLifetime || n.stored >= limit/2 || n.own >= limit/ownShare {
		return false
	}
	n.own++
	return true
}

func (c *launchCounts) set(workspace string, stored int, now time.Time) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.of == nil {
		c.of = map[string]*launchCount{}
	}
	maps.DeleteFunc(c.of, func(_ string, n *launchCount) bool { return now.Sub(n.at) >= countLifetime })
	c.of[workspace] = &launchCount{stored: stored, at: now}
}

// launchesAreBelow reports whether a workspace has had fewer than limit launches in the budget's window.
func (s *Service) launchesAreBelow(ctx context.Context, workspace string, limit int) (bool, error) {
	now := s.o.Now()
	if s.launchCounts.admit(workspace, limit, now) {
		return true, nil
	}
	n, err := s.countLaunches(ctx, store.TaskFilter{Workspaces: []string{workspace}}, limit)
	if err != nil {
		return false, err
	}
	s.launchCounts.set(workspace, n, now)
	return n < limit, nil
}
