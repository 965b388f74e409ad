package router

import (
	"context"
	"time"

	"github.com/aether-gateway/gateway/internal/base/loglimit"
	"github.com/aether-gateway/gateway/internal/router/pool"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// The gateway that accepts a job decides whether its pool keeps it, and records that in
// the envelope and the receipt. A pool that keeps jobs is cached. "No consumers" always
// comes from a lookup that began after the send arrived, so a job never misses a worker
// whose connect has returned. The partition's lock is held unless noted otherwise.

const (
	// poolStatusValid is how long a cached status counts, also while the store is
	// unavailable. poolStatusFresh is the age at which a send refreshes it.
	poolStatusValid = time.Minute
	poolStatusFresh = 2 * time.Second
)

// poolStatuses caches the status of the pools that have no worker on this gateway.
type poolStatuses struct {
	byAddress map[string]*poolStatus // of pools that keep jobs, or that sends wait for
	queue     []*poolStatus          // to be looked up
	running   bool
	lookups   uint64 // begun so far
}

type poolStatus struct {
	pool.Status
	address      string
	precondition precondition
	callsOnly    bool      // its members take only calls
	queued       bool      // in the queue, or being looked up
	outdated     bool      // the pool changed during the lookup
	lookup       uint64    // the number of the lookup that gave Status
	at, expiry   time.Time // zero: Status is not cached
}

// poolPrecondition returns the precondition of a job whose pool must be looked up, or nil. It
// records the pool's status in the draft.
func (p *partition) poolPrecondition(d *draft) *precondition {
	topic := d.envelope.Topic
	if t := p.targets[topic]; t != nil {
		if here, elsewhere := t.workers.pool.Workers(); here > 0 {
			d.callsOnly = !t.workers.pool.TakesJobs() && p.r.servesCalls(topic)
			if !d.callsOnly || elsewhere == 0 {
				return nil
			}
		}
	}
	s, now := p.pools.byAddress[topic], time.Now()
	if s == nil {
		if p.pools.byAddress == nil {
			p.pools.byAddress = map[string]*poolStatus{}
		}
		s = &poolStatus{address: topic}
		p.pools.byAddress[topic] = s
	}
	cached := now.Before(s.expiry)
	if s.lookup <= d.poolLookups && !cached {
		p.lookUpPool(s)
		return &s.precondition
	}
	if cached && now.Sub(s.at) > poolStatusFresh {
		p.lookUpPool(s)
	}
	d.noConsumers, d.unattended, d.callsOnly = !s.Keeps, s.Keeps && s.Workers == 0, s.callsOnly
	return nil
}

func (p *partition) lookUpPool(s *poolStatus) {
	if s.queued {
		return
	}
	s.queued, p.pools.queue = true, append(p.pools.queue, s)
	if !p.pools.running {
		p.pools.running = p.r.spawn(p.lookUpPools)
	}
}

// lookUpPools works off the queue. It takes the lock itself.
func (p *partition) lookUpPools(ctx context.Context) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for len(p.pools.queue) > 0 {
		s := p.pools.queue[0]
		p.pools.queue = p.pools.queue[1:]
		p.pools.lookups++
		lookup, began := p.pools.lookups, time.Now()
		s.outdated = false
		p.mu.Unlock()
		bounded, cancel := context.WithTimeout(ctx, p.r.lookupTimeout())
		status, err := p.r.pools.Status(bounded, s.address)
		callsOnly := err == nil && p.r.takesOnlyCalls(bounded, s.address)
		cancel()
		p.mu.Lock()
		s.queued, s.at, s.callsOnly = false, began, callsOnly
		if err != nil {
			p.failWaiting(&s.precondition, wireerr.New(wireerr.Unavailable, "the state of the pool cannot be read now; the message is not stored"))
		} else {
			s.Status, s.lookup, s.expiry = status, lookup, time.Time{}
			if status.Keeps && !s.outdated {
				s.expiry = began.Add(poolStatusValid)
				if !status.Until.IsZero() && status.Until.Before(s.expiry) {
					s.expiry = status.Until
				}
			}
			p.satisfy(&s.precondition)
		}
		p.tidyPoolStatus(s, time.Now())
	}
	p.pools.queue, p.pools.running = nil, false
}

func (p *partition) tidyPoolStatus(s *poolStatus, now time.Time) {
	if !s.queued && !now.Before(s.expiry) {
		delete(p.pools.byAddress, s.address)
	}
}

// tidyPoolStatuses drops the expired entries. It takes the lock itself.
func (p *partition) tidyPoolStatuses() {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, s := range p.pools.byAddress {
		p.tidyPoolStatus(s, time.Now())
	}
}

// forgetPoolStatus drops the cached status of a pool. It takes the lock itself.
func (p *partition) forgetPoolStatus(address string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if s := p.pools.byAddress[address]; s != nil {
		s.outdated, s.expiry = true, time.Time{}
		p.tidyPoolStatus(s, time.Now())
	}
}

// warnOfDroppedJob logs a job that no worker will get, because a sender without an SDK can overlook its receipt. No lock is held.
func (r *Router) warnOfDroppedJob(it *pending) {
	to, err := address.Parse(it.key.address)
	if err != nil {
		return
	}
	leftOut, due := r.warnings.Allow(loglimit.ForRequests, r.now(), to.Workspace())
	if due {
		r.log.Warn("a pool without workers has dropped a job; to keep such jobs, make the pool durable (docs/build/pools.md#durable-pools)",
			"pool", it.key.address, "sender", it.key.source, "left_out", leftOut)
	}
}
