package router

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"

	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/router/pool"
	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
)

// kindPool is the notice that a pool's stored state has changed. Its payload is the
// pool's address.
const kindPool = "pool.changed"

// kindPoolBid is the notice whose payload is a [pool.Bid] in JSON.
const kindPoolBid = "pool.bid"

// ErrPoolQuota rejects a durable worker whose workspace has reached its address quota.
var ErrPoolQuota = errors.New("router: the workspace has too many addresses for another durable pool")

// openPools connects the pool manager to the log, the store and the other gateways.
func (r *Router) openPools(o Options) {
	options := pool.Options{
		Store: o.Store, Gateway: o.Boot.String(), Gateways: r.gateways, Settings: r.poolSettings,
		Log:  func(name string) pool.Log { return r.newPoolLog(name) },
		Hold: o.Pools.Hold, Grace: o.Pools.Grace, Redelivered: &r.stats.Redelivered, Logger: r.log,
		Changed: func(name string) {
			r.partitionOf(name).forgetPoolStatus(name)
			if r.presence != nil {
				_ = r.presence.Send("", kindPool, []byte(name)) // pools also poll
			}
		},
		Announce: func(b pool.Bid) {
			if payload, err := json.Marshal(b); err == nil && r.presence != nil {
				_ = r.presence.Send("", kindPoolBid, payload) // a lost bid costs a round, or a short wait
			}
		},
		MadeDurable: func(name, by string) {
			if o.OnDurable != nil {
				o.OnDurable(name, by)
			}
		},
		Unattended: func(name string) {
			if s := r.activeLauncher(); s != nil {
				r.notifyLauncher(s, []offlineTarget{{to: name}})
			}
		},
	}
	if old, ok := o.Presence.(presence.PoolImport); ok {
		options.Import = func(ctx context.Context, m *pool.Manager) error { return r.importPools(ctx, old, m) }
	}
	r.pools = pool.New(options)
	r.listen(kindPool, func(n presence.Notice) {
		name := string(n.Payload)
		r.pools.Refresh(name)
		r.partitionOf(name).forgetPoolStatus(name)
	})
	r.listen(kindPoolBid, func(n presence.Notice) {
		var b pool.Bid
		if json.Unmarshal(n.Payload, &b) == nil {
			r.pools.OnBid(n.From, b)
		}
	})
	r.spawn(func(ctx context.Context) {
		select {
		case <-r.Ready():
			r.pools.Start()
		case <-ctx.Done():
		}
	})
}

// gateways implements [pool.Options].Gateways.
func (r *Router) gateways() (live []string, serving bool) {
	if r.presence == nil {
		return nil, true
	}
	list, certain := r.presence.Instances()
	for _, i := range list {
		live = append(live, i.ID)
	}
	return live, certain && r.presence.Status() == nil
}

// importPools moves any pool state that Redis still holds to the store.
func (r *Router) importPools(ctx context.Context, from presence.PoolImport, m *pool.Manager) error {
	list, err := from.Pools(ctx)
	if err != nil {
		return err
	}
	for _, old := range list {
		open := make([]store.Retry, 0, len(old.Open))
		for position, attempts := range old.Open {
			open = append(open, store.Retry{Position: position, Nacks: attempts, Delivered: true})
		}
		state := store.PoolState{Address: old.Address, Floor: old.Floor, SkipFrom: old.SkipFrom, SkipTo: old.SkipTo}
		if err := m.Adopt(ctx, state, open); err != nil {
			return err
		}
		if err := from.DeletePool(ctx, old.Address); err != nil {
			return err
		}
		r.log.Info("imported a pool from Redis", "pool", old.Address, "open_jobs", len(open))
	}
	return nil
}

func (r *Router) poolSettings(name string) pool.Settings {
	s := pool.Settings{Retry: r.retryPolicy(name), Capacity: r.opts.Pools.Messages, Bytes: r.opts.Pools.Bytes}
	a, err := address.Parse(name)
	if err != nil {
		return s
	}
	s.Workspace = a.Workspace()
	if declared := r.opts.Topics.Of(a); declared != nil {
		s.Capacity, s.Bytes, s.DropNewest = declared.Queue, int(declared.Bytes), declared.DropsNewest()
	}
	if durable, declared := r.opts.Topics.Durable(a); durable {
		s.Durability = pool.Always
	} else if declared {
		s.Durability = pool.Never
	}
	return s
}

// joinPool makes the session a worker of its pool.
func (s *Subscription) joinPool(ctx context.Context) error {
	r, name := s.r, s.reads.Workers
	if err := r.checkPoolQuota(ctx, &s.reads); err != nil {
		return err
	}
	p := r.partitionOf(name)
	s.jobs = s.box.NewInbox(s.reads.Identity, name, 0, false)
	s.jobs.Now, s.jobs.Expired, s.jobs.Void, s.jobs.Ballot = r.nowMS, p.expired, r.workspaces.Obsolete(name), p.ballot
	o := pool.WorkerOptions{Client: s.client(), Inbox: s.jobs, Prefetch: pool.Unlimited, Durable: s.reads.Durable}
	o.DurableOnceTaking = s.reads.DurableOnceTaking && !r.quotas.addresses.isFull(s.reads.Workspace)
	if s.reads.Prefetch != nil {
		o.Prefetch = *s.reads.Prefetch
	}
	err := s.reportLostJobs(ctx, p)
	if err == nil {
		s.worker, err = r.pools.Join(ctx, name, o)
	}
	if err != nil {
		return fmt.Errorf("join pool %s: %w", name, err)
	}
	return nil
}

// reportLostJobs reports a loss of the log to a joining worker, unless an earlier worker has received
// the notice (delivery rule C12).
func (s *Subscription) reportLostJobs(ctx context.Context, p *partition) error {
	mark, err := p.index.Verify(ctx)
	if err != nil || mark.Generation == 1 {
		return err
	}
	state, found, err := s.r.store.Pool(ctx, s.reads.Workers)
	if found && state.RewoundMS != 0 {
		first := none
		if mark.Gap.Reason == store.GapRecreated {
			first = mark.Gap.First
		}
		s.jobs.ReportGap(store.GapRecreated, first)
	}
	return err
}

// checkPoolQuota rejects a new durable pool in a workspace that has reached its quota.
func (r *Router) checkPoolQuota(ctx context.Context, reads *Reads) error {
	if !reads.Durable || !r.quotas.addresses.isFull(reads.Workspace) {
		return nil
	}
	status, err := r.pools.Status(ctx, reads.Workers)
	if err == nil && !status.Durable {
		return ErrPoolQuota
	}
	return err
}

func (s *Subscription) client() retry.Client {
	return retry.Client{Identity: s.reads.Identity, Instance: s.reads.Instance}
}

// SetPrefetch replaces a worker's prefetch. It has no effect on other sessions.
func (s *Subscription) SetPrefetch(p pool.Prefetch) {
	if s.worker != nil {
		s.worker.SetPrefetch(p)
	}
}

// Release returns the pool jobs with these delivery ids at no cost. It passes each id
// that the mailbox rejects to rejected.
func (s *Subscription) Release(ids []uint64, rejected func(error)) {
	var positions []uint64
	for _, id := range ids {
		if position, err := s.box.Release(id); err != nil {
			rejected(err)
		} else {
			positions = append(positions, position)
		}
	}
	if len(positions) > 0 {
		s.worker.Release(positions)
	}
}
