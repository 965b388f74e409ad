package cli

import (
	"context"
	"sync"
	"time"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/api/admin/census"
	"github.com/aether-gateway/gateway/internal/telemetry/metrics"
)

// state returns the gateway's readiness and the last state of each dependency, for the operators'
// overview.
func (g *running) state() (ready bool, parts []*adminv1.Dependency) {
	for _, r := range g.health.Last() {
		d := &adminv1.Dependency{Name: r.Name, Ok: r.Err == nil}
		if r.Err != nil {
			d.Reason = r.Err.Error()
		}
		parts = append(parts, d)
	}
	return g.ready.Load(), parts
}

// scrapeTimeout bounds how long a scrape waits for the counts of the deployment. A slower count
// serves the next scrape.
const scrapeTimeout = 2 * time.Second

// countDeployment sets the gauges of the whole deployment.
func countDeployment(c *metrics.Counts, from *census.Census, quota int64) {
	ctx, cancel := context.WithTimeout(context.Background(), scrapeTimeout)
	defer cancel()
	waiting := func(t census.Total) *metrics.Waiting {
		if t.Err != nil {
			return nil
		}
		w := &metrics.Waiting{Items: t.Items, Queues: t.Queues}
		if t.OldestMS > 0 {
			w.Age = max(t.At.Sub(time.UnixMilli(t.OldestMS)), 0)
		}
		return w
	}
	var counts sync.WaitGroup
	defer counts.Wait()
	counts.Go(func() { c.Storage = countStorage(ctx, from, quota) })
	t := from.Totals(ctx)
	c.Backlog, c.QueuedTasks, c.HeldDeadLetters = waiting(t.Backlog), waiting(t.Tasks), waiting(t.DeadLetters)
	if n := t.Calls; n != nil {
		c.OpenCalls = &metrics.OpenCalls{Running: n.Running, Queued: n.Queued, Waiting: n.Waiting, Age: waiting(census.Total{At: time.Now(), OldestMS: n.OldestMS}).Age}
	}
}

// countStorage returns nil if the count fails.
func countStorage(ctx context.Context, from *census.Census, quota int64) *metrics.Storage {
	all, _, err := from.Storage(ctx)
	if err != nil {
		return nil
	}
	s, most := &metrics.Storage{Quota: quota, All: map[string]int64{}}, int64(0)
	for _, usage := range all {
		byKind := map[string]int64{}
		for kind, bytes := range usage {
			byKind[string(kind)] = bytes
			s.All[string(kind)] += bytes
		}
		if total := usage.Total(); total > most {
			s.Fullest, most = byKind, total
		}
	}
	return s
}
