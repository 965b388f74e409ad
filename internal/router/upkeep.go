package router

import (
	"context"
	"time"

	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/store"
)

const (
	// upkeepInterval is how often the router asks where each partition begins.
	upkeepInterval = time.Minute
	// touchInterval is how often it refreshes the rows of its sessions and removes old rows.
	touchInterval = time.Hour
	// clockSkew is how far the clocks of gateways may differ.
	clockSkew = 2 * time.Second
)

// runClock runs the periodic work of the partitions.
func (r *Router) runClock(ctx context.Context) {
	tick := time.NewTicker(barrierInterval)
	defer tick.Stop()
	overdue := time.NewTicker(queueCheckInterval)
	defer overdue.Stop()
	for n := 1; ; {
		select {
		case <-ctx.Done():
			return
		case <-overdue.C:
			for _, p := range r.parts {
				p.failOverdue(r.now())
			}
			continue
		case <-tick.C:
		}
		for _, p := range r.parts {
			p.tick(r.now())
		}
		if n%60 == 0 {
			r.workspaces.Members().DropExpired()
			for _, p := range r.parts {
				p.tidyPoolStatuses()
			}
		}
		n++
	}
}

// runUpkeep refreshes and expires the store's rows.
func (r *Router) runUpkeep(ctx context.Context) {
	for n := 1; delay.Sleep(ctx, upkeepInterval); n++ {
		for _, p := range r.parts {
			// The counts of backlogs need the first position too. The next round retries after an error.
			if first, err := p.history.FindFirst(ctx); err == nil && first > 0 {
				_ = r.store.TrimIDs(ctx, p.id, first)
			}
		}
		r.workspaces.Purge(ctx)
		if n%int(touchInterval/upkeepInterval) == 0 {
			r.touch(ctx)
			r.expire(ctx)
		}
	}
}

// touch refreshes the rows of the running sessions.
func (r *Router) touch(ctx context.Context) {
	var list []store.Session
	for _, s := range r.subs.list() {
		for _, in := range s.inboxes {
			list = append(list, store.Session{
				Identity: in.Identity, Address: in.Address, Workspace: s.reads.Workspace, Epoch: s.reads.Lease.Epoch,
			})
		}
	}
	if len(list) == 0 {
		return
	}
	bounded, cancel := context.WithTimeout(ctx, upkeepInterval)
	defer cancel()
	if err := r.store.TouchSessions(bounded, list); err != nil {
		r.log.Warn("refreshing session rows failed; retrying in an hour", "error", err)
	}
}

// expire removes the backlogs, sessions and positions that are older than every entry in the log.
// The retention age alone is not enough: the broker removes only whole segments, and may keep an
// open one indefinitely.
func (r *Router) expire(ctx context.Context) {
	if r.opts.Retention <= 0 {
		return
	}
	before := r.now().Add(-r.opts.Retention)
	for _, p := range r.parts {
		bounded, cancel := context.WithTimeout(ctx, readerIdle)
		e, err := r.opts.Driver.First(bounded, p.id)
		cancel()
		if err != nil {
			return // the next round retries
		}
		if stamp := history.OldestTimestamp(e); e.Data != nil && time.UnixMilli(stamp).Before(before) {
			before = time.UnixMilli(stamp)
		}
	}
	// A running session's row is as old as the last touch, or the one before if that failed.
	before = before.Add(-2*touchInterval - clockSkew)
	bounded, cancel := context.WithTimeout(ctx, upkeepInterval)
	defer cancel()
	var total int64
	removals := []func(context.Context, time.Time) (int64, error){
		r.store.ExpireBacklogs, r.store.ExpireSessions, r.store.ExpirePositions, r.store.ExpireRetries, r.store.ExpirePools,
		r.workspaces.Expire,
	}
	for _, remove := range removals {
		n, err := remove(bounded, before)
		total += n
		if err != nil {
			r.log.Warn("removing old rows failed; retrying in an hour", "error", err)
			return
		}
	}
	if total > 0 {
		r.log.Info("removed rows older than the log's retention", "rows", total, "before", before)
	}
}
