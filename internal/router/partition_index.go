package router

import (
	"context"
	"errors"
	"strings"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/router/backlog"
	"github.com/aether-gateway/gateway/internal/router/dedup"
	"github.com/aether-gateway/gateway/internal/router/pool"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/wire/address"
	"github.com/aether-gateway/gateway/internal/wire/envelope"
)

// finalFlushTimeout bounds the flush of the backlog index in [Router.Close].
const finalFlushTimeout = 2 * time.Second

// openIndex connects a partition's backlog index to the log, the store and the sessions.
func (p *partition) openIndex() {
	r := p.r
	p.index = backlog.New(backlog.Options{
		Driver: r.opts.Driver, Partition: p.id, Store: r.store, AllEvents: backlog.AllEventsKey(p.id), End: p.end,
		Segments: &r.stats.Segments, Failures: &r.stats.IndexFailures, Now: r.now, Logger: r.log,
		Owns:       p.owns,
		Duplicates: p.duplicates,
		LowerPool:  pool.Lower,
		Rewound:    func(to int64) { p.locked(func() { p.moveBack(to) }) },
		RolledBack: p.rolledBack,
		Recovered: func(addresses []string) {
			if s := r.activeLauncher(); s != nil {
				for _, to := range addresses {
					r.notifyLauncher(s, []offlineTarget{{to: to}})
				}
			}
		},
	})
}

// duplicates returns a function that recognises duplicates in one pass over the log.
func (p *partition) duplicates() func(*envelope.View, int64) bool {
	var seen dedup.Scanner
	return func(v *envelope.View, position int64) bool {
		return dedup.Applies(v) && (seen.Duplicate(v, position) || p.verdicts.At(position).Duplicate)
	}
}

// owns reports whether the positions that the store keeps under a key refer to the partition.
func (p *partition) owns(key string) bool {
	if key == backlog.AllEventsKey(p.id) || strings.HasPrefix(key, backlog.RouteKey(p.id, "")) {
		return true
	}
	return !strings.HasPrefix(key, address.AllEvents) && (isExclusive(key) || address.IsPool(key)) && p.r.partitionOf(key) == p
}

// Log returns the reference under which the store takes the positions of a partition (delivery rule
// C11). Its Reader changes whenever positions in that partition become void.
func (r *Router) Log(ctx context.Context, partition int) (store.LogRef, error) {
	return r.parts[partition].index.AwaitLog(ctx)
}

// isExclusive reports whether text is an exclusive address.
func isExclusive(text string) bool {
	a, err := address.Parse(text)
	return err == nil && a.Mode() == address.Exclusive
}

// runIndex runs the indexer once the placement is known to match the log.
func (p *partition) runIndex(ctx context.Context) {
	select {
	case <-p.r.Ready():
		p.index.Run(ctx)
	case <-ctx.Done():
	}
}

// FlushIndex stores the backlog index of every partition up to its tail.
func (r *Router) FlushIndex(ctx context.Context) error {
	select {
	case <-r.Ready():
	default:
		return ErrUnready
	}
	errs := make([]error, len(r.parts))
	var all sync.WaitGroup
	for i, p := range r.parts {
		all.Go(func() { errs[i] = p.index.Flush(ctx) })
	}
	all.Wait()
	return errors.Join(errs...)
}

// rolledBack makes the pools and the partition's sessions store their state once more.
func (p *partition) rolledBack() {
	p.r.pools.Recheck()
	for _, s := range p.r.subs.list() {
		for _, in := range s.inboxes {
			if in.p == p {
				in.SetSaved(none)
				in.pruning.changes.Store(0)
				in.Renew()
			}
		}
	}
}

// deletedAt returns a test for the indexed messages of an address whose workspace generation is
// deleted.
func (r *Router) deletedAt(key string) func(backlog.Message) bool {
	a, err := address.Parse(key)
	if err != nil || a.Workspace() == "" {
		return func(backlog.Message) bool { return false }
	}
	workspace := []byte(a.Workspace())
	return func(m backlog.Message) bool { return r.workspaces.Deleted(workspace, m.Era) }
}

// reportGap notifies the session of the partition's gap, once, if that may have held messages
// for it. It reports whether it did.
func (in *inbox) reportGap(page *backlog.Page) bool {
	in.p.mu.Lock()
	defer in.p.mu.Unlock()
	gap := page.Gap
	if gap == in.gap || page.After >= gap.Last {
		return false
	}
	in.gap = gap
	in.ReportGap(gap.Reason, max(gap.First, page.After+1))
	return true
}
