package orchestrator

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// maxCounted is where the counts of queued work stop, and the list of pools with a queue.
const maxCounted = 100_000

// Messages reports on the messages of a pool or an identity.
type Messages interface {
	// Count returns a demand with only the jobs, and a pool's workers. It may stop counting at most.
	Count(ctx context.Context, a address.Address, most int) (Demand, error)
	// FirstSender returns the sender of an identity's oldest pending message, or "".
	FirstSender(ctx context.Context, a address.Address) (string, error)
	// Addresses returns the identities with a prefix that may have pending messages. It may stop at limit.
	Addresses(ctx context.Context, prefix string, limit int) ([]string, error)
	// Keep makes a pool keep its jobs without a worker, for some seconds.
	Keep(ctx context.Context, a address.Address) error
}

// Demand is the work of a pool. It omits work that waits for a reply, a time or its conversation.
type Demand struct {
	// Total is the sum of the queued and the running work.
	Total        int64 `json:"demand"`
	QueuedCalls  int64 `json:"queued_calls"`
	RunningCalls int64 `json:"running_calls"`
	QueuedTasks  int64 `json:"queued_tasks"`
	RunningTasks int64 `json:"running_tasks"`
	QueuedJobs   int64 `json:"queued_jobs"`
	RunningJobs  int64 `json:"running_jobs"`
	Workers      int64 `json:"workers"`
	// Named counts the work that waits for the ag and tu identities of the pool's implementation: their queued calls
	// and tasks, and the messages of those that are offline. Total omits it, because no replica of the pool can take it.
	Named int64 `json:"named"`
}

func poolOf(a address.Address) store.Pool {
	return store.Pool{Workspace: a.Workspace(), Implementation: a.Implementation()}
}

// queued returns the demand of a pool or an identity, without its running calls and tasks.
func (s *Service) queued(ctx context.Context, a address.Address, most int) (d Demand, err error) {
	queue := store.CallQueue{Pool: poolOf(a)}
	if a.Prefix() != address.PrefixTaskBroadcast {
		if held, certain := s.o.Presence.Held(a.String()); held || !certain {
			return Demand{Workers: 1}, nil // the identity can have no second process
		}
		queue = store.CallQueue{Target: a.String()}
	}
	if d, err = s.o.Messages.Count(ctx, a, most); err != nil {
		return d, err
	}
	n, err := s.o.Store.CountQueued(ctx, queue, most)
	if err != nil {
		return d, err
	}
	n, err = s.o.Controls.Runnable(ctx, queue, n, most)
	d.QueuedCalls, d.QueuedTasks = n.Calls, n.Tasks
	return d, err
}

// Demand returns the demand of a pool. That of an unknown pool is zero.
func (s *Service) Demand(ctx context.Context, pool address.Address) (Demand, error) {
	d, err := s.queued(ctx, pool, maxCounted)
	if err != nil {
		return d, err
	}
	for _, kind := range []address.Prefix{address.PrefixAgent, address.PrefixUniqueTask} {
		n, err := s.named(ctx, kind, poolOf(pool))
		if err != nil {
			return d, err
		}
		d.Named += n
	}
	running, err := s.o.Store.CountRunning(ctx)
	d.RunningCalls, d.RunningTasks = running[poolOf(pool)].Calls, running[poolOf(pool)].Tasks
	d.Total = d.QueuedCalls + d.RunningCalls + d.QueuedTasks + d.RunningTasks + d.QueuedJobs + d.RunningJobs
	return d, err
}

// The count of [Demand.Named] covers the messages of maxNamed identities of each kind. So that it cannot make the pool's
// demand time out, it assumes one message for each identity beyond maxNamedBacklogs or namedTimeout.
const (
	maxNamed         = 10_000
	maxNamedBacklogs = 256
	namedTimeout     = time.Second
)

// named counts [Demand.Named] for one kind of identity.
func (s *Service) named(ctx context.Context, kind address.Prefix, pool store.Pool) (int64, error) {
	prefix := fmt.Sprintf("%s::%s::%s::", kind, pool.Workspace, pool.Implementation)
	queued, err := s.o.Store.CountQueued(ctx, store.CallQueue{Target: prefix}, maxCounted)
	if err != nil {
		return 0, err
	}
	if s.o.Controls.Paused(store.CallQueue{Pool: pool}, false) { // a pause of tasks is also one of calls
		queued = store.TaskCount{}
	}
	identities, err := s.o.Messages.Addresses(ctx, prefix, maxNamed)
	if err != nil {
		return 0, err
	}
	identities = slices.DeleteFunc(identities, func(identity string) bool {
		held, _ := s.o.Presence.Held(identity)
		return held
	})
	n, began := queued.Calls+queued.Tasks, s.o.Now()
	for i, identity := range identities {
		if i >= maxNamedBacklogs || s.o.Now().Sub(began) > namedTimeout {
			return n + int64(len(identities)-i), nil
		}
		a, err := address.Parse(identity)
		if err != nil {
			return 0, err
		}
		d, err := s.o.Messages.Count(ctx, a, maxReported)
		if err != nil {
			return 0, err
		}
		n += d.QueuedJobs
	}
	return n, nil
}

// PoolTasks counts the calls and tasks of a pool.
type PoolTasks struct {
	Address         string
	Queued, Running store.TaskCount
}

// Pools returns up to limit pools that have calls, tasks or a launcher. Their addresses are sorted, have
// the prefix, and follow after.
func (s *Service) Pools(ctx context.Context, prefix, after string, limit int) (list []PoolTasks, err error) {
	running, err := s.o.Store.CountRunning(ctx)
	if err != nil {
		return nil, err
	}
	pools, err := s.o.Store.QueuedPools(ctx, store.Pool{}, maxCounted)
	if err != nil {
		return nil, err
	}
	for _, l := range s.Launchers("") {
		if a, err := address.Parse(l.Address); err == nil && a.Prefix() == address.PrefixTaskBroadcast {
			pools = append(pools, poolOf(a))
		}
	}
	selected := map[string]store.Pool{}
	for _, p := range slices.AppendSeq(pools, maps.Keys(running)) {
		if a, err := address.TaskBroadcast(p.Workspace, p.Implementation); err == nil && a.String() > after && strings.HasPrefix(a.String(), prefix) {
			selected[a.String()] = p
		}
	}
	for _, name := range slices.Sorted(maps.Keys(selected))[:min(limit, len(selected))] {
		queued, err := s.o.Store.CountQueued(ctx, store.CallQueue{Pool: selected[name]}, maxCounted)
		if err != nil {
			return nil, err
		}
		list = append(list, PoolTasks{name, queued, running[selected[name]]})
	}
	return list, nil
}
