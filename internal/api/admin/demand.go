package admin

import (
	"cmp"
	"context"
	"slices"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/orchestrator"
)

// Demand knows the calls of pools and their launchers: an [orchestrator.Service].
type Demand interface {
	Pools(ctx context.Context, prefix, after string, limit int) ([]orchestrator.PoolTasks, error)
	Launchers(address string) []orchestrator.Launcher
	Supervised(address string) (failure string, ok bool)
	WhyOffline(ctx context.Context, address string) (string, error)
}

// launchReason returns why the launcher of an offline receiver has not connected it yet, or "".
func (s *Service) launchReason(ctx context.Context, receiver string) string {
	if s.o.Demand == nil {
		return ""
	}
	why, _ := s.o.Demand.WhyOffline(ctx, receiver) // the status goes without it
	if failure, _ := s.o.Demand.Supervised(receiver); why != "" && failure != "" {
		why += "; a replica failed: " + failure
	}
	return why
}

// withTasks adds calls and tasks to a sorted list of pools, and inserts up to limit pools that have no jobs.
func (s *Service) withTasks(ctx context.Context, pools []*adminv1.Pool, r *adminv1.ListPoolsRequest, limit int) ([]*adminv1.Pool, error) {
	if s.o.Demand == nil {
		return pools, nil
	}
	counts, err := s.o.Demand.Pools(ctx, r.GetPrefix(), r.GetPageToken(), limit)
	for _, n := range counts {
		i, found := slices.BinarySearchFunc(pools, n.Address, func(p *adminv1.Pool, a string) int { return cmp.Compare(p.GetAddress(), a) })
		if !found {
			pools = slices.Insert(pools, i, &adminv1.Pool{Address: n.Address, BacklogExact: true})
		}
		p := pools[i]
		p.QueuedCalls, p.RunningCalls, p.QueuedTasks, p.RunningTasks = n.Queued.Calls, n.Running.Calls, n.Queued.Tasks, n.Running.Tasks
	}
	return pools, err
}

func (s *Service) launchers() (list []*adminv1.Launcher) {
	if s.o.Demand == nil {
		return nil
	}
	all := s.o.Demand.Launchers("")
	for _, l := range all[:min(len(all), pageSize(0))] {
		list = append(list, &adminv1.Launcher{
			Address: l.Address, Identity: l.Identity, MinReplicas: l.Min, MaxReplicas: l.Max, Replicas: l.Replicas, Online: l.Online, Failure: l.Failure,
		})
	}
	return list
}
