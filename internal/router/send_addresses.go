package router

import (
	"context"
	"strconv"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// recountInterval is how often the router counts the addresses of each workspace.
const recountInterval = 30 * time.Second

// addressQuota bounds the backlogs, sessions and durable pools of each workspace.
type addressQuota struct {
	limit int64 // 0: none
	// counts is nil before the first count, which limits no workspace.
	counts atomic.Pointer[map[string]int64]
	// anyFull spares each send the lookup of its workspace.
	anyFull atomic.Bool
}

func (q *addressQuota) isFull(workspace string) bool {
	return q.anyFull.Load() && (*q.counts.Load())[workspace] >= q.limit
}

func (q *addressQuota) rejection() *wireerr.Error {
	return wireerr.New(wireerr.QuotaExceeded, "the address is offline, and the workspace has reached its address limit; the message is not stored").
		With("limit", strconv.FormatInt(q.limit, 10)).With("unit", "addresses")
}

// CountAddresses returns what counts against the address quota of each workspace.
func CountAddresses(ctx context.Context, s Store) (map[string]int64, error) {
	total := map[string]int64{}
	for _, count := range []func(context.Context) (map[string]int64, error){s.CountBacklogs, s.CountSessions, s.CountDurablePools} {
		counts, err := count(ctx)
		if err != nil {
			return nil, err
		}
		for workspace, n := range counts {
			total[workspace] += n
		}
	}
	return total, nil
}

// AddressCounts returns the last result of [CountAddresses], which the caller must not change. It is nil without a quota.
func (r *Router) AddressCounts() map[string]int64 {
	if counts := r.quotas.addresses.counts.Load(); counts != nil {
		return *counts
	}
	return nil
}

func (r *Router) recountAddresses(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, commitTimeout)
	defer cancel()
	counts, err := CountAddresses(ctx, r.store)
	if err != nil {
		return err
	}
	q, anyFull := &r.quotas.addresses, false
	for _, n := range counts {
		anyFull = anyFull || n >= q.limit
	}
	q.counts.Store(&counts)
	q.anyFull.Store(anyFull)
	return nil
}

// addressLookups find out whether offline addresses already count in the quota. The partition's lock guards them.
// Each has a queued send, so the bounds on those apply.
type addressLookups struct {
	byAddress map[string]*addressLookup
	queue     []*addressLookup
	running   bool
}

type addressLookup struct {
	address       string
	precondition  precondition
	done, counted bool
}

// addressPrecondition makes a send to an offline address wait for a lookup, if its workspace has no room for a new
// address. The lock is held.
func (p *partition) addressPrecondition(d *draft) *precondition {
	topic, all := d.envelope.Topic, &p.addressLookups
	if !p.r.quotas.addresses.isFull(d.envelope.Workspace) || p.findString(topic) != nil || !isExclusive(topic) || p.r.heldElsewhere(topic) {
		return nil
	}
	l := all.byAddress[topic]
	if l == nil {
		if all.byAddress == nil {
			all.byAddress = map[string]*addressLookup{}
		}
		l = &addressLookup{address: topic}
		all.byAddress[topic], all.queue = l, append(all.queue, l)
		if !all.running {
			all.running = p.r.spawn(p.lookUpAddresses)
		}
	}
	if !l.done {
		return &l.precondition
	}
	d.exceedsAddresses = !l.counted
	return nil
}

// lookUpAddresses works off the queue. It takes the lock itself, and releases it for each read. After a failed read,
// all waiting addresses count as new, so that no send waits for a second timeout.
func (p *partition) lookUpAddresses(ctx context.Context) {
	p.mu.Lock()
	defer p.mu.Unlock()
	all := &p.addressLookups
	var err error
	for len(all.queue) > 0 {
		l, counted := all.queue[0], false
		all.queue = all.queue[1:]
		if err == nil && len(l.precondition.queues) > 0 {
			p.mu.Unlock()
			bounded, cancel := context.WithTimeout(ctx, p.r.lookupTimeout())
			counted, err = p.r.store.HasAddress(bounded, l.address)
			cancel()
			p.mu.Lock()
		}
		l.done, l.counted = true, counted
		p.satisfy(&l.precondition)
		delete(all.byAddress, l.address)
	}
	*all = addressLookups{}
}
