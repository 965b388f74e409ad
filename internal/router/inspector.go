package router

import (
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/delivery/tracker"
	"github.com/aether-gateway/gateway/internal/router/inspect"
	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
	"github.com/aether-gateway/gateway/internal/wire/subject"
)

// Inspector returns the operator queries on this router's log.
func (r *Router) Inspector() *inspect.Inspector { return r.inspector }

func (r *Router) openInspector() {
	parts := make([]*inspect.Partition, len(r.parts))
	for i, p := range r.parts {
		p.inspect = inspect.Partition{Log: p.history, Index: p.index, Keeper: p.keeper, Verdicts: p.verdicts, AwaitOwn: p.awaitOwn, Lock: &p.mu}
		parts[i] = &p.inspect
	}
	r.inspector = inspect.New(inspect.Options{
		Partitions: parts, Placement: r.opts.Placement, Store: r.store, Pools: r.pools, Workspaces: r.workspaces,
		Deleted: r.deletedAt, Progress: r.stateOf, Open: r.openOf, MaxPayload: r.opts.MaxPayload, Now: r.now, LogReplacement: r.opts.LogReplacement,
		RetriedInPlace: r.retriedInPlace,
	})
}

// stateOf implements [inspect.Inspector.Progress].
func (r *Router) stateOf(topic string, position uint64) (s inspect.State, deliveries uint32, worker string, held bool) {
	p := r.partitionOf(topic)
	p.mu.Lock()
	t, tailAt := p.findString(topic), p.tailAt
	p.mu.Unlock()
	switch {
	case t == nil:
		return inspect.StateUnknown, 0, "", false
	case t.inbox != nil:
		s, deliveries = t.inbox.stateOf(position, tailAt)
		return s, deliveries, "", true
	case t.workers != nil:
		for _, sub := range r.subs.list() {
			if sub.reads.Workers != topic {
				continue
			}
			if open, attempts := isOpen(sub.jobs, position); open && attempts > 0 {
				return inspect.StateDelivered, attempts, sub.reads.Identity, true
			}
		}
	}
	return inspect.StateStored, 0, "", true
}

func (in *inbox) stateOf(position uint64, tailAt int64) (s inspect.State, deliveries uint32) {
	row, isRetry := in.retries.Get(position)
	if _, done := retry.AsDone(&row); isRetry && !done { // the watermark says nothing about it
		_, attempts := isOpen(in.Inbox, position)
		if attempts = max(attempts, uint32(retry.Failed(&row))); attempts == 0 {
			return inspect.StateStored, 0
		}
		return inspect.StateDelivered, attempts
	}
	if in.Watermark(tailAt) >= int64(position) {
		return inspect.StateAcked, 0
	}
	if open, attempts := isOpen(in.Inbox, position); open {
		if attempts == 0 {
			return inspect.StateStored, 0
		}
		return inspect.StateDelivered, attempts
	}
	at := in.At()
	if in.Fed() == delivery.FedByTail {
		at = max(at, tailAt)
	}
	if int64(position) <= at {
		return inspect.StateAcked, 0 // behind a message that is still open
	}
	return inspect.StateStored, 0
}

// isOpen reports whether a message waits for its ack, and how often it was delivered.
func isOpen(in *delivery.Inbox, position uint64) (open bool, attempts uint32) {
	for _, u := range in.Unfinished() {
		if u.Position == position {
			return true, uint32(u.Attempts)
		}
	}
	return false, 0
}

// expired records a message whose time to live ended before its delivery.
func (p *partition) expired(v *envelope.View) {
	p.r.stats.Expired.Add(1)
	p.inspect.Dispose(v, inspect.Expired)
	p.nack(v, "expired")
}

// Dropped records a nack without requeue, for status lookups.
func (r *Router) Dropped(n delivery.Nacked, reason string) {
	p := r.partitionOf(n.Inbox.Address)
	if in, ok := n.Inbox.Owner.(*inbox); ok {
		p = in.p
	}
	if n.Position != none {
		p.inspect.DropAt(uint64(n.Position), retry.ShortError(reason))
	} else {
		p.inspect.Drop(r.origin, n.Seq, retry.ShortError(reason))
	}
}

// excluded returns the test for [delivery.Inbox.Narrow], or nil if the filter excludes nothing.
func (p *partition) excluded(f *subject.Filter) func(*envelope.View) bool {
	if f == nil {
		return nil
	}
	return func(v *envelope.View) bool {
		if f.Match(v.Subject) {
			return false
		}
		p.inspect.Dispose(v, inspect.Filtered)
		p.r.outcomes.Nack(p.id, v, tracker.NoEligible)
		return true
	}
}
