package router

import (
	"context"
	"errors"
	"time"

	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/store"
)

const (
	// upkeepInterval is how often the router asks where each partition begins.
	upkeepInterval = time.Minute
	// touchInterval is how often it refreshes the rows of its sessions and removes old rows.
	touchInterval = time.Hour
	// expireTimeout bounds one removal of old rows.
	expireTimeout = 5 * time.Minute
	// clockSkew is how far the clocks of gateways may differ.
	clockSkew = 2 * time.Second
)

// jobs returns the router's periodic work.
func (r *Router) jobs() []maintenance.Job {
	eachPartition := func(f func(*partition, time.Time)) func(context.Context) error {
		return maintenance.Func(func() {
			for _, p := range r.parts {
				f(p, r.now())
			}
		})
	}
	jobs := []maintenance.Job{
		{Name: "write barrier records", Every: barrierInterval, Run: eachPartition((*partition).tick)},
		{Name: "fail overdue sends", Every: queueCheckInterval, Run: eachPartition((*partition).failOverdue)},
		{Name: "commit positions", Every: commitInterval, Run: r.commit},
		{Name: "tidy the router's memory", Every: upkeepInterval, Run: maintenance.Func(r.tidy)},
		{Name: "trim message ids", Every: upkeepInterval, Run: r.trimIDs},
		{Name: "purge deleted workspaces", Every: upkeepInterval, Run: r.workspaces.Purge},
		{Name: "refresh session rows", Every: touchInterval, Timeout: upkeepInterval, Run: r.touch},
		{Name: "expire rows beyond the retention", Every: touchInterval, Elected: true, Run: r.expire},
	}
	if r.opts.AddressQuota > 0 {
		jobs = append(jobs, maintenance.Job{Name: "count addresses", Every: recountInterval, AtStart: true, Run: r.recountAddresses})
	}
	if r.quotas.usage != nil {
		jobs = append(jobs, r.quotas.usage.Jobs()...)
	}
	if r.keeper != nil {
		jobs = append(jobs, r.keeper.Jobs()...)
	}
	jobs = append(jobs, r.paddingJobs()...)
	return append(jobs, r.dead.Jobs()...)
}

func (r *Router) tidy() {
	r.workspaces.Members().DropExpired()
	for _, p := range r.parts {
		p.tidyPoolStatuses()
	}
}

// trimIDs removes the message ids before each partition's first position. The counts of backlogs
// need that position too.
func (r *Router) trimIDs(ctx context.Context) error {
	var errs []error
	for _, p := range r.parts {
		first, err := p.history.FindFirst(ctx)
		if err == nil && first > 0 {
			err = r.store.TrimIDs(ctx, p.id, first)
		}
		errs = append(errs, err)
	}
	return errors.Join(errs...)
}

// touch refreshes the rows of the running sessions.
func (r *Router) touch(ctx context.Context) error {
	var list []store.Session
	for _, s := range r.subs.list() {
		for _, in := range s.inboxes {
			list = append(list, store.Session{
				Identity: in.Identity, Address: in.Address, Workspace: s.reads.Workspace, Epoch: s.reads.Lease.Epoch,
			})
		}
	}
	if len(list) == 0 {
		return nil
	}
	return r.store.TouchSessions(ctx, list)
}

// expire removes the backlogs, sessions and positions that are older than every entry in the log.
// The retention age alone is not enough: the broker removes only closed segments, so an entry can
// stay for twice that age, or longer if its stream cannot be padded.
func (r *Router) expire(ctx context.Context) error {
	if r.opts.Retention <= 0 {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, expireTimeout)
	defer cancel()
	before := r.now().Add(-r.opts.Retention)
	for _, p := range r.parts {
		oldest, err := r.oldestTime(ctx, p.id)
		if err == nil {
			err = p.recordLosses(ctx)
		}
		if err != nil {
			return err
		}
		before = earlier(before, oldest)
	}
	// A running session's row is as old as the last touch, or the one before if that failed.
	before = before.Add(-2*touchInterval - clockSkew)
	var total int64
	removals := []func(context.Context, time.Time) (int64, error){
		r.store.ExpireBacklogs, r.store.ExpireSessions, r.store.ExpirePositions, r.store.ExpireRetries, r.store.ExpirePools,
		r.expireWorkspaces,
	}
	for _, remove := range removals {
		n, err := remove(ctx, before)
		total += n
		if err != nil {
			return err
		}
	}
	if total > 0 {
		r.log.Info("removed rows older than the log's retention", "rows", total, "before", before)
	}
	return nil
}

// recordLosses reports the unread messages that retention has just removed, while their rows still exist.
func (p *partition) recordLosses(ctx context.Context) error {
	if p.keeper == nil {
		return nil
	}
	_, err := p.history.FindFirst(ctx)
	if err != nil {
		return err
	}
	return p.keeper.RecordLosses(ctx)
}

// expireWorkspaces removes the records of deleted workspaces. A record hides the workspace's dead letters in the
// stream of release 1.0.0, so it must outlast those too.
func (r *Router) expireWorkspaces(ctx context.Context, before time.Time) (int64, error) {
	if deadLetters := len(r.parts); deadLetters < r.opts.Driver.Partitions() {
		oldest, err := r.oldestTime(ctx, deadLetters)
		if err != nil {
			return 0, err
		}
		before = earlier(before, oldest.Add(-touchInterval))
	}
	return r.workspaces.Expire(ctx, before)
}

// oldestTime returns the time of a stream's first entry, or the present if the stream is empty.
func (r *Router) oldestTime(ctx context.Context, stream int) (time.Time, error) {
	ctx, cancel := context.WithTimeout(ctx, readerIdle)
	defer cancel()
	e, err := r.opts.Driver.First(ctx, stream)
	if e.Data == nil {
		return r.now(), err
	}
	return time.UnixMilli(history.OldestTimestamp(e)), err
}

func earlier(a, b time.Time) time.Time {
	if b.Before(a) {
		return b
	}
	return a
}
