package router

import (
	"context"
	"errors"
	"strings"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/address"
	"github.com/aether-gateway/gateway/internal/backlog"
	"github.com/aether-gateway/gateway/internal/envelope"
	"github.com/aether-gateway/gateway/internal/router/dedup"
)

// finalFlushTimeout bounds the flush of the backlog index in [Router.Close].
const finalFlushTimeout = 2 * time.Second

// openIndex connects a partition's backlog index to the log, the store and the sessions.
func (p *partition) openIndex() {
	r := p.r
	p.index = backlog.New(backlog.Options{
		Driver: r.opts.Driver, Partition: p.id, Store: r.store, AllEvents: backlog.AllEventsKey(p.id), End: p.end,
		Segments: &r.stats.Segments, Failures: &r.stats.IndexFailures, Now: r.now, Logger: r.log,
		Owns: func(key string) bool {
			return key == backlog.AllEventsKey(p.id) || !strings.HasPrefix(key, address.AllEvents) && isExclusive(key) && r.partitionOf(key) == p
		},
		Duplicates: func() func(*envelope.View, int64) bool {
			var seen dedup.Scanner
			return func(v *envelope.View, position int64) bool {
				return dedup.Applies(v) && (seen.Duplicate(v, position) || p.verdicts.At(position).Duplicate)
			}
		},
		Reset:      p.lowerFloors,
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
	in.sub.gap(Gap{Topic: in.Address, Reason: GapReason(gap.Reason), FirstMissing: uint64(max(gap.First, page.After+1)), HasFirst: true})
	in.Renew()
	return true
}
