package census

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// UnservedAfter is how long work may wait without a worker before it needs attention. It leaves time for a deploy, and
// for an orchestrator's launch.
const UnservedAfter = 5 * time.Minute

// maxPoolLookups bounds the pools whose workers one count looks for, because that may ask all gateways. The pools
// with the oldest work come first.
const maxPoolLookups = 256

// Unserved is an agent, a unique task or a pool that has work, but neither a worker nor a launcher.
type Unserved struct {
	store.Pool
	Address string
	// OldestMS is since when its oldest message, task, call or launch has waited.
	OldestMS int64
}

// Unserved returns the unserved address with the oldest work of each implementation, the oldest first, and when
// they were counted.
func (c *Census) Unserved(ctx context.Context) ([]Unserved, time.Time, error) {
	return c.unserved.get(ctx)
}

// findUnserved ignores the work that waits for a backoff, because nothing launches a worker for that.
func findUnserved(ctx context.Context, queues []store.TaskQueue, backlogs []*Backlog, isUnserved func(context.Context, address.Address) bool) (found []Unserved) {
	type work struct {
		address  string
		oldestMS int64
	}
	var waiting []work
	for _, q := range queues {
		if q.OldestReadyMS > 0 {
			waiting = append(waiting, work{cmp.Or(q.Target, "tb::"+q.Workspace+"::"+q.Implementation), q.OldestReadyMS})
		}
	}
	for _, b := range backlogs {
		if b.Messages > b.Retrying && !b.HasWorkers {
			waiting = append(waiting, work{b.Address, b.OldestMS})
		}
	}
	slices.SortFunc(waiting, func(a, b work) int { return cmp.Compare(a.oldestMS, b.oldestMS) })
	listed, poolLookups := map[store.Pool]bool{}, 0
	for _, w := range waiting {
		a, err := address.Parse(w.address)
		pool := store.Pool{Workspace: a.Workspace(), Implementation: a.Implementation()}
		if err != nil || listed[pool] {
			continue
		}
		isPool := a.Prefix() == address.PrefixTaskBroadcast
		if isPool {
			poolLookups++
		}
		counts := isPool && poolLookups <= maxPoolLookups || a.Prefix() == address.PrefixAgent || a.Prefix() == address.PrefixUniqueTask
		if counts && isUnserved(ctx, a) {
			listed[pool] = true
			found = append(found, Unserved{Pool: pool, Address: w.address, OldestMS: w.oldestMS})
		}
	}
	return found
}

func (c *Census) countUnserved(ctx context.Context, o *Options) ([]Unserved, error) {
	queues, _, err := c.TaskQueues(ctx)
	if err != nil {
		return nil, err
	}
	ranking, _, err := c.Backlogs(ctx)
	if err != nil {
		return nil, err
	}
	queues = slices.DeleteFunc(slices.Clone(queues), func(q store.TaskQueue) bool {
		return o.HeldBack(ctx, store.CallQueue{Target: q.Target, Pool: store.Pool{Workspace: q.Workspace, Implementation: q.Implementation}})
	})
	return findUnserved(ctx, queues, ranking.ByAge, o.Unserved), nil
}
