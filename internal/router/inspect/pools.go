package inspect

import (
	"context"
	"math"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/aether-gateway/gateway/internal/router/pool"
	"github.com/aether-gateway/gateway/internal/store"
)

// PoolInfo describes a worker pool to operators.
type PoolInfo struct {
	Address string
	Durable bool
	// Workers counts the workers on all gateways. InFlight jobs are claimed for a worker, Retrying
	// jobs wait for another delivery, and Backlog jobs for their first.
	Workers, InFlight, Retrying, Backlog int
	// Exact is false if Backlog is a lower bound.
	Exact bool
	// Delayed counts the retries that are not due soon. NextRetry is the earliest due time of those.
	Delayed   int
	NextRetry time.Time
}

// poolPage bounds the pools that one query of [Inspector.Pools] reads.
const poolPage = 500

// Pools returns up to limit pools that are durable or have workers or jobs, in the order of their
// addresses. These begin with prefix and follow after.
func (x *Inspector) Pools(ctx context.Context, prefix, after string, limit int) (list []PoolInfo, err error) {
	if _, size := utf8.DecodeLastRuneInString(prefix); after < prefix {
		after = max(after, prefix[:len(prefix)-size]) // the pool whose address is the prefix counts too
	}
	for size := min(limit+8, poolPage); ; size = min(4*size, poolPage) {
		page, err := x.o.Store.ListPools(ctx, after, size)
		if err != nil {
			return nil, err
		}
		for i := range page {
			if after = page[i].Address; after < prefix {
				continue
			}
			if len(list) == limit || !strings.HasPrefix(after, prefix) {
				return list, nil
			}
			info, err := x.Pool(ctx, &page[i], math.MaxUint64)
			if err != nil {
				return nil, err
			}
			if info.Durable || info.Workers+info.InFlight+info.Retrying+info.Backlog > 0 {
				list = append(list, info)
			}
		}
		if len(page) < size {
			return list, nil
		}
	}
}

// Pool describes one pool. It stops counting the backlog at limit.
func (x *Inspector) Pool(ctx context.Context, state *store.PoolState, limit uint64) (PoolInfo, error) {
	info := PoolInfo{Address: state.Address, Durable: state.Durable, Workers: pool.Workers(state), InFlight: pool.InFlight(state)}
	retries, err := x.o.Store.Retries(ctx, state.Address)
	if err != nil {
		return info, err
	}
	info.Retrying = len(retries)
	info.Delayed, info.NextRetry = countDelayed(retries)
	b, err := x.poolBacklog(ctx, state, limit)
	info.Backlog, info.Exact = int(b.Count), b.Exact
	return info, err
}

// DeletePool drops a pool's backlog and retries, and ends its durability. It returns the backlog's
// positions, or [store.ErrNotFound] for an unknown pool.
func (x *Inspector) DeletePool(ctx context.Context, address string) (store.Range, error) {
	return x.o.Pools.Delete(ctx, address)
}

// poolBacklog counts the jobs of a pool that await their first delivery.
func (x *Inspector) poolBacklog(ctx context.Context, state *store.PoolState, limit uint64) (Backlog, error) {
	t := counter{
		Backlog: Backlog{Address: state.Address}, limit: limit, deadline: time.Now().Add(countTimeout),
		omit: store.Range{First: state.SkipFrom + 1, Last: state.SkipTo},
	}
	x.partitionOf(state.Address).AwaitOwn(ctx)
	err := x.count(ctx, &t, state.Floor)
	return t.Backlog, err
}
