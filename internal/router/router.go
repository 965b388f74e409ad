package router

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/acl/policy"
	"github.com/aether-gateway/gateway/internal/acl/workspace"
	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/base/loglimit"
	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/router/broadcast"
	"github.com/aether-gateway/gateway/internal/router/deadletter"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/router/inspect"
	"github.com/aether-gateway/gateway/internal/router/keeper"
	"github.com/aether-gateway/gateway/internal/router/outcome"
	"github.com/aether-gateway/gateway/internal/router/pool"
	"github.com/aether-gateway/gateway/internal/store/cache"
	"github.com/aether-gateway/gateway/internal/streams"
)

// Router moves messages between sessions and the log. It is safe for concurrent use.
type Router struct {
	opts     Options // with defaults; read-only
	store    Store
	log      *slog.Logger
	now      func() time.Time
	origin   uint64
	presence presence.Gateway // nil: this gateway has no peers
	parts    []*partition
	stats    Stats

	// The send path.
	workspaces  *workspace.Registry
	rules       *policy.Book
	caches      []*cache.Cache // refresh the two above
	authorities Authorities    // nil: grants are not supported
	quotas      quotas
	fencing     fencing
	outcomes    *outcome.Table
	launches    launchState
	warnings    loglimit.Limiter // of dropped jobs, by workspace

	// The delivery path.
	subs         subscriptions
	redeliveries redeliveries
	late         lateCommits
	hub          *broadcast.Hub
	pools        *pool.Manager
	dead         *deadletter.Queue
	deadJobs     *delay.Queue // moves exhausted jobs to dead
	// droppedRequests writes their records. Its tasks never wait.
	droppedRequests *delay.Queue
	inspector       *inspect.Inspector
	keeper          *keeper.Keeper // may be nil

	readiness readiness
	// periodic runs [Router.jobs]. The router has its own runner, because Close needs the jobs
	// until it has stored the last messages.
	periodic *maintenance.Runner
	ctx      context.Context // of the goroutines that spawn starts
	cancel   context.CancelFunc
	wg       sync.WaitGroup
	mu       sync.Mutex // a leaf; guards closed
	closed   bool
}

// New starts a router. Its partitions connect in the background; see [Router.Ready].
func New(o Options) *Router {
	o = o.withDefaults()
	r := &Router{opts: o, store: o.Store, log: o.Logger, now: o.Now, origin: uint64(o.Boot), presence: o.Presence}
	r.ctx, r.cancel = context.WithCancel(context.Background())
	r.readiness = readiness{
		fingerprint: o.Placement.Fingerprint(), pending: o.Placement.Count() + 1, ready: make(chan struct{}), misplaced: make(chan struct{}),
	}
	r.rules = policy.NewBook(o.Rules, o.MaxRules, o.UserAgents)
	r.workspaces = workspace.New(workspace.Options{
		Workspaces: o.Workspaces, Members: o.Members, Grace: o.MemberGrace, AutoCreate: o.AutoCreate, Spawn: r.spawn, Now: r.now, Logger: r.log,
	})
	r.rules.SetRemovals(r.workspaces.Members())
	r.outcomes = outcome.New(outcome.Options{
		Origin: r.origin, Gateways: o.Presence, InstanceOf: func(origin uint64) string { return Boot(origin).String() },
		Limits: o.Tracked, Topics: o.Topics, HideErrors: o.HideErrors, Now: r.now, Spawn: r.spawn,
	})
	r.hub = broadcast.New(broadcast.Options{
		Limits: o.Shared, Topics: o.Topics, MaxPayload: o.MaxPayload, Workspaces: r.workspaces, Rules: r.rules, Outcomes: r.outcomes, Now: r.now,
		Delivered: &r.stats.Shared, Expired: &r.stats.Expired, Damaged: &r.stats.DamagedEnvelopes, ListsAgents: o.UserAgents != nil,
	})
	producer := "gw-" + o.Boot.String()
	r.dead = deadletter.New(deadletter.Options{
		Driver: o.Driver, Partition: o.Placement.Count(), Producer: producer, Origin: r.origin, Timeout: o.PublishTimeout,
		Store: o.Store, MaxAge: o.Retention, MaxBytes: o.RetentionBytes, HasQuota: o.ByteQuota > 0,
		Workspaces: r.workspaces, Republish: r.replay, Now: r.now, Logger: r.log,
	})
	r.deadJobs, r.droppedRequests = delay.NewQueue(r.spawn), delay.NewQueue(r.spawn)
	r.launches.timers, r.launches.due = delay.NewQueue(r.spawn), map[string]time.Time{}
	r.openQuotas(o)
	slots := history.NewSlots()
	for i := range o.Placement.Count() {
		r.parts = append(r.parts, r.newPartition(i, producer, slots, o))
	}
	r.periodic = maintenance.New(o.Presence, r.log)
	r.openKeeper(o)
	r.openPools(o)
	r.openInspector()

	r.listen(kindDeadLetter, r.onDeadLetterNotice)
	started := r.now()
	for _, p := range r.parts {
		p.startTail(o)
		r.spawn(p.runIndex)
		r.spawn(func(ctx context.Context) { p.checkRetainedIDs(ctx, started) })
	}
	r.startCaches(o) // before the check of the placement, which is the last step of the start
	r.spawn(r.checkFirstBarrier)
	r.spawn(r.outcomes.Run)
	r.periodic.Add(r.jobs()...)
	return r
}

// spawn runs f in a goroutine that Close waits for. It reports false if the
// router is closed.
func (r *Router) spawn(f func(context.Context)) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.closed {
		return false
	}
	r.wg.Go(func() { f(r.ctx) })
	return true
}

func (r *Router) nowMS() int64 { return r.now().UnixMilli() }

// MaxPayload returns the largest payload in bytes: the configured one, or less if the log demands it.
func (r *Router) MaxPayload() int { return min(r.opts.MaxPayload, streams.MaxPayload(r.opts.Driver)) }

// Stats returns the router's counters.
func (r *Router) Stats() *Stats { return &r.stats }

// Close stops the router. It stores the appended messages as long as ctx allows. All sessions must
// have ended.
func (r *Router) Close(ctx context.Context) error {
	r.pools.Close(ctx) // first: dead letters need the router's goroutines
	r.mu.Lock()
	if r.closed {
		r.mu.Unlock()
		return nil
	}
	r.closed = true
	r.mu.Unlock()
	for _, p := range r.parts {
		p.mu.Lock()
		p.failQueues(nil)
		p.mu.Unlock()
	}
	var errs []error
	for _, p := range r.parts {
		errs = append(errs, p.writer.Close(ctx))
	}
	errs = append(errs, r.dead.Close(ctx))
	showing, stop := context.WithTimeout(ctx, ownWriteTimeout)
	defer stop()
	for _, p := range r.parts {
		p.awaitOwn(showing)
	}
	r.cancel()
	r.periodic.Close()
	for _, c := range r.caches {
		c.Close()
	}
	for _, p := range r.parts {
		p.tail.Close()
	}
	r.wg.Wait()
	// A later gateway reports a gap if retention removes entries that were never indexed.
	flushing, cancel := context.WithTimeout(ctx, finalFlushTimeout)
	defer cancel()
	if err := r.FlushIndex(flushing); err != nil && !errors.Is(err, ErrUnready) {
		r.log.Warn("the backlog index was not stored; another gateway will read the rest from the log", "error", err)
	}
	if r.quotas.usage != nil {
		errs = append(errs, r.quotas.usage.Save(ctx))
	}
	return errors.Join(errs...)
}

// listen passes notices of a kind to f until the router closes.
func (r *Router) listen(kind string, f func(presence.Notice)) {
	if r.presence != nil {
		context.AfterFunc(r.ctx, r.presence.Listen(kind, f))
	}
}
