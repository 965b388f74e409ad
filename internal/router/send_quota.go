package router

import (
	"context"
	"strconv"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/delay"
	"github.com/aether-gateway/gateway/internal/usage"
	"github.com/aether-gateway/gateway/internal/wireerr"
)

// namesEvery is how often it is counted for how many addresses the store keeps
// a backlog or a session.
const namesEvery = 30 * time.Second

// quotas are what a workspace may keep: bytes in the log, and
// addresses in the store, which anybody can make up.
type quotas struct {
	usage *usage.Usage // nil: bytes are not limited
	names int          // backlogs, sessions and durable pools of a workspace; 0: no limit
	// crowded are the workspaces that have more.
	crowded atomic.Pointer[map[string]struct{}]
}

func (q *quotas) isCrowded(workspace string) bool {
	crowded := q.crowded.Load()
	if crowded == nil {
		return false
	}
	_, is := (*crowded)[workspace]
	return is
}

// openQuotas reads what was stored before this process.
func (r *Router) openQuotas(o Options) {
	r.quotas.names = o.AddressQuota
	if o.ByteQuota <= 0 {
		return
	}
	r.quotas.usage = usage.New(usage.Options{
		Partitions: o.Placement.Count(), Quota: o.ByteQuota, Keep: o.Retention, Store: o.Stored, Logger: r.log, Now: r.now,
		First: func(ctx context.Context, partition int) (uint64, error) {
			e, err := r.opts.Driver.First(ctx, partition)
			return e.Offset, err
		},
	})
	if err := r.quotas.usage.Load(r.ctx); err != nil {
		r.log.Warn("loading workspace storage usage failed; counting from now", "error", err)
	}
}

// checkQuota refuses a send of a workspace that has its bytes.
func (r *Router) checkQuota(workspace string) *wireerr.Error {
	u := r.quotas.usage
	if u == nil || workspace == "" || !u.Over(workspace) {
		return nil
	}
	return wireerr.New(wireerr.QuotaExceeded, "the workspace has reached its storage quota; the message is not stored").
		With("limit", strconv.FormatInt(u.Quota(), 10)).With("unit", "bytes")
}

// checkNames refuses a send to an address that nobody holds, for which a backlog
// would be kept, if its workspace has too many. The lock is held.
func (p *partition) checkNames(topic, workspace string) *wireerr.Error {
	if !p.r.quotas.isCrowded(workspace) || p.findString(topic) != nil || !isMailbox(topic) || p.r.heldElsewhere(topic) {
		return nil
	}
	return wireerr.New(wireerr.QuotaExceeded, "the address is offline, and the workspace has reached its address limit; the message is not stored").
		With("limit", strconv.Itoa(p.r.quotas.names)).With("unit", "addresses")
}

// countNames keeps crowded up to date. What it does not know it does not limit.
func (r *Router) countNames(ctx context.Context) {
	if r.quotas.names <= 0 {
		return
	}
	for {
		if err := r.recountNames(ctx); err != nil && ctx.Err() == nil {
			r.log.Warn("counting addresses failed; retrying", "error", err)
		}
		if !delay.Sleep(ctx, namesEvery) {
			return
		}
	}
}

func (r *Router) recountNames(ctx context.Context) error {
	bounded, cancel := context.WithTimeout(ctx, commitTimeout)
	defer cancel()
	backlogs, err := r.store.CountBacklogs(bounded)
	if err != nil {
		return err
	}
	sessions, err := r.store.CountSessions(bounded)
	if err != nil {
		return err
	}
	pools, err := r.store.CountDurablePools(bounded)
	if err != nil {
		return err
	}
	crowded := map[string]struct{}{}
	for _, counts := range []map[string]int64{backlogs, sessions, pools} {
		for workspace := range counts {
			if backlogs[workspace]+sessions[workspace]+pools[workspace] >= int64(r.quotas.names) {
				crowded[workspace] = struct{}{}
			}
		}
	}
	if len(crowded) == 0 {
		r.quotas.crowded.Store(nil)
		return nil
	}
	r.quotas.crowded.Store(&crowded)
	return nil
}
