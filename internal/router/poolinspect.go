package router

import (
	"context"
	"math"
	"time"

	"github.com/aether-gateway/gateway/internal/pool"
	"github.com/aether-gateway/gateway/internal/store"
)

// PoolInfo describes a worker pool to operators.
type PoolInfo struct {
	Address string
	Durable bool
	// Workers counts the workers on all gateways. InFlight jobs are claimed for a worker,
	// Retrying jobs wait for another delivery, and Backlog jobs for their first.
	Workers, InFlight, Retrying, Backlog int
	// Exact is false if Backlog is a lower bound.
	Exact bool

	delayed   int       // the retries that are not due soon
	nextRetry time.Time // the earliest due time among them
}

// Pools returns the pools that are durable or have workers or jobs.
func (r *Router) Pools(ctx context.Context) (list []PoolInfo, err error) {
	err = r.pools.Each(ctx, func(state *store.PoolState) error {
		info, err := r.poolInfo(ctx, state, math.MaxUint64)
		if info.Durable || info.Workers+info.InFlight+info.Retrying+info.Backlog > 0 {
			list = append(list, info)
		}
		return err
	})
	return list, err
}

// DeletePool drops a pool's backlog and retries, and ends its durability. It returns
// [store.ErrNotFound] for an unknown pool.
func (r *Router) DeletePool(ctx context.Context, address string) error {
	return r.pools.Delete(ctx, address)
}

// poolInfo counts the backlog up to limit.
func (r *Router) poolInfo(ctx context.Context, state *store.PoolState, limit uint64) (PoolInfo, error) {
	info := PoolInfo{Address: state.Address, Durable: state.Durable, Workers: pool.Workers(state), InFlight: pool.InFlight(state)}
	retries, err := r.positions.Retries(ctx, state.Address)
	if err != nil {
		return info, err
	}
	info.Retrying = len(retries)
	info.delayed, info.nextRetry = countDelayed(retries)
	b, err := r.poolBacklog(ctx, state, limit)
	info.Backlog, info.Exact = int(b.Count), b.Exact
	return info, err
}

// poolNeedsWorker reports whether a durable pool has jobs and no worker. known is false
// if the backlog could not be counted in time.
func (r *Router) poolNeedsWorker(ctx context.Context, address string) (needs, known bool, err error) {
	state, _, err := r.positions.Pool(ctx, address)
	if err != nil || !state.Durable || pool.Workers(&state) > 0 {
		return false, true, err
	}
	info, err := r.poolInfo(ctx, &state, 1)
	if needs = info.InFlight+info.Retrying+info.Backlog > info.delayed; !needs && info.delayed > 0 {
		r.launchLater(address, info.nextRetry)
	}
	return needs, info.Exact, err
}

// poolProgress reports whether a worker on this gateway holds the job at a position.
func (r *Router) poolProgress(address string, position uint64) (State, uint32) {
	for _, s := range r.subscriptions() {
		if s.reads.Workers != address {
			continue
		}
		if open, attempts := isOpen(s.jobs, position); open && attempts > 0 {
			return StateDelivered, attempts
		}
	}
	return StateStored, 0
}
