package router

import (
	"context"
	"math"

	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/router/keeper"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
)

// Keeper returns the keeper of unfinished messages. It is nil without a store in [Options].Keeping.
func (r *Router) Keeper() *keeper.Keeper { return r.keeper }

// Overtaken is [history.Log.Overtaken] for a partition.
func (r *Router) Overtaken(ctx context.Context, partition int, offset uint64) (bool, error) {
	return r.parts[partition].history.Overtaken(ctx, offset)
}

// openKeeper connects the keeper to the partitions. Their tails have not started.
func (r *Router) openKeeper(o Options) {
	if o.Keeping.Store == nil {
		return
	}
	r.keeper = keeper.New(keeper.Options{
		Settings: o.Keeping, MaxAge: o.Retention, MaxBytes: o.RetentionBytes, Quota: o.ByteQuota, Usage: r.quotas.usage, Workspaces: r.workspaces,
		Beside: o.BesideMessages, Online: r.isOnline, Elected: r.periodic.Elected, Now: r.now, Logger: r.log,
	})
	for _, p := range r.parts {
		p.keeper = r.keeper.Add(keeper.PartitionOptions{Log: p.history, Index: p.index, Owns: p.owns, Duplicates: p.duplicates})
	}
	r.readiness.serving = make(chan struct{})
	r.spawn(r.serveAfterCount)
	if log, guarded := o.Driver.(streams.Guarded); guarded {
		log.Guard(func(partition int) uint64 {
			if partition >= len(r.parts) { // the stream of dead letters has no copies
				return math.MaxUint64
			}
			return r.parts[partition].keeper.KeepFrom()
		})
	}
}

func (r *Router) serveAfterCount(ctx context.Context) {
	select {
	case <-r.Ready():
		r.keeper.AwaitCount(ctx)
		close(r.readiness.serving)
	case <-ctx.Done():
	}
}

// isOnline reports whether a session on any gateway reads an address.
func (r *Router) isOnline(name string) (online bool) {
	p := r.partitionOf(name)
	p.locked(func() { online = p.findString(name) != nil })
	return online || r.heldElsewhere(name)
}

// withCopies lets a partition's history fall back to the copies.
func (p *partition) withCopies(o history.Options) history.Options {
	if copies := p.r.opts.Keeping.Store; copies != nil {
		o.Copies = func(ctx context.Context, after, below int64) ([]store.Copy, error) {
			return copies.ReadCopies(ctx, store.CopyRange{Partition: p.id, After: after, Below: below})
		}
		o.Missing = func(ctx context.Context) error { return p.keeper.RecordLosses(ctx) }
	}
	return o
}
