package gateway

import (
	"cmp"
	"context"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/api/admin/census"
	"github.com/aether-gateway/gateway/internal/router/delivery/fairqueue"
	"github.com/aether-gateway/gateway/internal/router/keeper"
	"github.com/aether-gateway/gateway/internal/task/schedule"
	"github.com/aether-gateway/gateway/internal/telemetry/metrics"
)

// Counts reads the counters of all parts. The caller adds the results of its health checks.
func (g *Gateway) Counts() metrics.Counts {
	var c metrics.Counts
	g.countSessions(&c)
	g.countMessages(&c)
	g.countBroadcasts(&c)
	g.countServices(&c)
	g.countTriggers(&c)
	countDeployment(&c, g.Census, g.Quota.Limit())
	return c
}

func (g *Gateway) countSessions(c *metrics.Counts) {
	s, limited := g.Sessions.Stats(), g.Limits.Throttled()
	c.Sessions, c.Refusals, c.RateLimited = g.Sessions.Count(), g.refusals.Read(), limited[:]
	c.BufferBytes, c.BufferLimit = g.Buffers.Used(), g.Buffers.Limit()
	c.BrowserStreams, c.BrowserSends, c.BrowserSendsFailed = g.Server.BrowserStreams(), s.Uploads.Load(), s.UploadsFailed.Load()
	c.Connects, c.Refused, c.Ended, c.SlowReaders = s.Connects.Load(), s.Refused.Load(), s.Ended.Load(), s.SlowReaders.Load()
	c.OverAdmission, c.OverSessionLimit, c.AuthThrottled = s.OverAdmission.Load(), s.OverSessionLimit.Load(), s.AuthThrottled.Load()
	c.Resumed, c.TakenOver, c.Superseded, c.Fenced = s.Resumed.Load(), s.TakenOver.Load(), s.Superseded.Load(), s.Fenced.Load()
	c.Reauthenticated, c.ReauthenticationsRefused = s.Reauthenticated.Load(), s.ReauthenticationsRefused.Load()
	c.CredentialsExpired, c.CredentialsRevoked = s.CredentialsExpired.Load(), s.CredentialsRevoked.Load()
	c.UnresponsiveWorkers, c.UnresponsiveCalls = g.Sessions.Unresponsive()
	c.FrozenWorkers = s.Frozen.Load()
}

func (g *Gateway) countMessages(c *metrics.Counts) {
	r, log, forwarded := g.Router.Stats(), g.Router.Health(), g.Forwarder.Stats()
	c.Unwritable, c.Unreadable = log.Unwritable, log.Unreadable
	c.Stored, c.Duplicates, c.RefusedSends, c.Failed = r.Stored.Load(), r.Duplicates.Load(), r.Rejected.Load(), r.Failed.Load()
	c.Live, c.Shared, c.Redelivered, c.Expired = r.Live.Load(), r.Shared.Load(), r.Redelivered.Load(), r.Expired.Load()
	c.GivenUp, c.QueueDropped, c.DeadLetters = r.Exhausted.Load(), r.QueueDropped.Load(), r.DeadLetters.Load()
	c.Polls, c.CatchUps = g.Router.Outcomes().Len(), r.CatchUps.Load()
	c.PositionsCommitted, c.CommitFailures = r.Commits.Load(), r.CommitFailures.Load()+forwarded.CommitFailures.Load()
	c.DamagedEntries, c.DamagedEnvelopes = r.DamagedEntries.Load(), r.DamagedEnvelopes.Load()
	c.Segments, c.IndexFailures, c.IndexLag = r.Segments.Load(), r.IndexFailures.Load(), g.Router.Inspector().IndexLag()
	for _, loss := range g.Router.Inspector().Losses() {
		c.LastLogLoss = max(c.LastLogLoss, loss.FoundAt.Unix())
	}
	c.QuotaFallback = keeper.Fallback(g.Router.QuotaFallback()).Label()
	ids := g.Router.MessageIDs()
	c.MessageIDs, c.OldestMessageID, c.DedupWindow = int64(ids.IDs), ids.Oldest, ids.Window
	c.Forwarded, c.ForwardsRefused = forwarded.Forwarded.Load(), forwarded.Rejected.Load()
}

func (g *Gateway) countBroadcasts(c *metrics.Counts) {
	routes, rings := g.Router.Broadcasts().FairQueues(), g.Router.Broadcasts().Rings()
	c.RouteEvicted, c.RouteOversize = byClass(&routes.Evicted), byClass(&routes.Oversize)
	c.RouteStarved, c.RoutePrincipals, c.RouteBytes = routes.Starved.Load(), routes.Principals.Load(), routes.Bytes.Load()
	c.RingLagged, c.RingMessages, c.RingBytes = rings.Lagged.Load(), rings.Messages.Load(), rings.Bytes.Load()
}

func (g *Gateway) countServices(c *metrics.Counts) {
	recorded, proxied := g.Audit.Stats(), g.Proxy.Stats()
	c.ActionsDone, c.ActionsFailed = g.Admin.Actions()
	c.AuditEvents, c.AuditOverflowed, c.AuditFailures = recorded.Recorded, recorded.Overflowed, recorded.Failures
	c.ProxyCompleted, c.ProxyCancelled, c.ProxyFailed = proxied.Completed.Load(), proxied.Cancelled.Load(), proxied.Failed.Load()
	c.ProxyCalls, c.ProxyBytes = g.Proxy.Load()
	c.HookRejections = g.behindFrontend.HookRejections.Counts()
	c.Webhooks, c.OldestWebhook = loaded(&g.Webhooks.Delivered, &g.Webhooks.Failed, &g.Webhooks.Dropped), g.Webhooks.OldestAge()
	c.ProxyConnections = g.Proxy.Connections()
	if t := g.Tasks; t != nil {
		x := t.Stats()
		c.Tasks = loaded(&x.Created, &x.Assigned, &x.Completed, &x.Failed, &x.Cancelled, &x.Rejected, &x.Retried)
		c.EndedCalls = loaded(&x.Calls.Completed, &x.Calls.Failed, &x.Calls.Cancelled)
		c.FirstToken.Count, c.FirstToken.Sum, c.FirstToken.Buckets = x.FirstToken.Histogram()
		c.FailedCleanups = x.FailedCleanups.Load()
		c.AgentCalls, c.AgentTasks = x.Agents.Read(), x.AgentTasks.ReadOutcomes()
		c.OpenTaskLimit = t.Creation.MaxOpen()
		for _, pool := range t.Controls().PausedPools() {
			c.PausedAgents = append(c.PausedAgents, metrics.Agent(pool))
		}
	}
	if o := g.Orchestration; o != nil {
		x, l := o.Stats(), &g.Tasks.Stats().Launches
		c.Starts = loaded(&x.Triggered, &x.Started, &x.OverBudget, &l.Assigned, &l.Arrived, &l.Retried, &l.Failed)
	}
	if k := g.KV; k != nil {
		x := k.Stats()
		c.Keys = loaded(&x.Reads, &x.Lists, &x.Changes, &x.Purges, &x.Checkpoints, &x.Refused, &x.Failed)
	}
}

// loaded reads counters.
func loaded(list ...*atomic.Uint64) []uint64 {
	all := make([]uint64, len(list))
	for i, x := range list {
		all[i] = x.Load()
	}
	return all
}

func byClass(counters *[fairqueue.Classes]atomic.Uint64) []uint64 {
	list := make([]uint64, len(counters))
	for class := range counters {
		list[class] = counters[class].Load()
	}
	return list
}

// scrapeTimeout bounds how long a scrape waits for the counts of the deployment. A slower count
// serves the next scrape.
const scrapeTimeout = 2 * time.Second

// countDeployment sets the gauges of the whole deployment.
func countDeployment(c *metrics.Counts, from *census.Census, quota int64) {
	ctx, cancel := context.WithTimeout(context.Background(), scrapeTimeout)
	defer cancel()
	waiting := func(t census.Total) *metrics.Waiting {
		if t.Err != nil {
			return nil
		}
		w := &metrics.Waiting{Items: t.Items, Queues: t.Queues}
		if t.OldestMS > 0 {
			w.Age = max(t.At.Sub(time.UnixMilli(t.OldestMS)), 0)
		}
		return w
	}
	var counts sync.WaitGroup
	defer counts.Wait()
	counts.Go(func() { c.Storage = countStorage(ctx, from, quota) })
	counts.Go(func() { c.MostOpenTasks = countMostOpenTasks(ctx, from) })
	counts.Go(func() { c.Losses = countLosses(ctx, from) })
	counts.Go(func() { c.LimitUses = countLimitUses(ctx, from) })
	counts.Go(func() { c.OpenTasks, c.FailingLaunches = countTasks(ctx, from) })
	counts.Go(func() { c.Unserved = countUnserved(ctx, from) })
	t := from.Totals(ctx)
	c.AwaitedBacklog, c.ClosedWindows = waiting(t.Awaited), waiting(t.ClosedWindows)
	c.Backlog, c.QueuedTasks, c.HeldDeadLetters = waiting(t.Backlog), waiting(t.Tasks), waiting(t.DeadLetters)
	if t.Calls == nil {
		return
	}
	now := time.Now()
	open := func(n census.Calls) metrics.OpenCalls {
		return metrics.OpenCalls{Running: n.Running, Queued: n.Queued, Waiting: n.Waiting, Held: n.Held, Age: waiting(census.Total{At: now, OldestMS: n.OldestMS}).Age}
	}
	c.OpenCalls, c.AgentOpenCalls = new(open(*t.Calls)), map[metrics.Agent]metrics.OpenCalls{}
	byPool, _ := from.Calls(ctx) // Totals has just made this count
	for pool, n := range byPool {
		c.AgentOpenCalls[metrics.Agent(pool)] = open(n)
	}
}

// countTasks returns nil if the count fails.
func countTasks(ctx context.Context, from *census.Census) (open map[string]int64, failingLaunches map[metrics.Agent]int) {
	f, _, err := from.Failures(ctx)
	if err != nil {
		return nil, nil
	}
	failingLaunches = map[metrics.Agent]int{}
	for _, launch := range f.Launches {
		failingLaunches[metrics.Agent(launch.Pool)]++
	}
	return map[string]int64{"running": f.AllTasks.Running, "queued": f.AllTasks.Queued, "waiting": f.AllTasks.Waiting}, failingLaunches
}

// countUnserved returns no agents if the count fails.
func countUnserved(ctx context.Context, from *census.Census) map[metrics.Agent]time.Duration {
	all, at, _ := from.Unserved(ctx)
	waits := map[metrics.Agent]time.Duration{}
	for _, u := range all {
		waits[metrics.Agent(u.Pool)] = max(at.Sub(time.UnixMilli(u.OldestMS)), 0)
	}
	return waits
}

// countMostOpenTasks returns nil if the count fails.
func countMostOpenTasks(ctx context.Context, from *census.Census) *metrics.Waiting {
	open, _, err := from.OpenTasks(ctx)
	switch {
	case err != nil:
		return nil
	case len(open) == 0:
		return &metrics.Waiting{}
	}
	return &metrics.Waiting{Items: open[0].Tasks}
}

// countStorage returns nil if the count fails.
func countStorage(ctx context.Context, from *census.Census, quota int64) *metrics.Storage {
	all, _, err := from.Storage(ctx)
	if err != nil {
		return nil
	}
	s, most := &metrics.Storage{Quota: quota, All: map[string]int64{}}, int64(0)
	for workspace, usage := range all {
		byKind := map[string]int64{}
		for kind, bytes := range usage {
			byKind[string(kind)] = bytes
			s.All[string(kind)] += bytes
		}
		if total := usage.Total(); total > most && workspace != "" {
			s.Fullest, most = byKind, total
		}
	}
	return s
}

// countLosses returns nil if the count fails.
func countLosses(ctx context.Context, from *census.Census) map[string]metrics.Loss {
	all, _, err := from.Losses(ctx)
	if err != nil {
		return nil
	}
	byKind := map[string]metrics.Loss{}
	for _, loss := range all {
		sum := byKind[string(loss.Kind)]
		byKind[string(loss.Kind)] = metrics.Loss{Messages: sum.Messages + loss.Messages, Latest: max(sum.Latest, loss.FoundMS/1000)}
	}
	return byKind
}

// countLimitUses returns nil if the count fails.
func countLimitUses(ctx context.Context, from *census.Census) map[string]float64 {
	uses, _, err := from.LimitUses(ctx)
	if err != nil {
		return nil
	}
	fullest := map[string]float64{}
	for _, use := range uses {
		fullest[use.Key] = max(fullest[use.Key], float64(use.Used)/float64(use.Limit))
	}
	return fullest
}

// AccumulatingLimits returns the configured limits whose use the gateway reports.
func (o Options) AccumulatingLimits() census.Limits {
	return census.Limits{
		StoredBytes: o.ByteQuota, OpenTasks: int64(o.MaxOpen), Addresses: int64(o.AddressQuota),
		Keys: o.Keys.Keys, KeyBytes: o.Keys.Bytes, Rules: int64(o.MaxRules), SubjectGrants: int64(o.GrantLimits.PerSubject),
		Schedules: int64(cmp.Or(o.MaxSchedules, schedule.DefaultMaxPerWorkspace)),
	}
}
