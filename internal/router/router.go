package router

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/deadletter"
	"github.com/aether-gateway/gateway/internal/delay"
	"github.com/aether-gateway/gateway/internal/fifo"
	"github.com/aether-gateway/gateway/internal/mirror"
	"github.com/aether-gateway/gateway/internal/policy"
	"github.com/aether-gateway/gateway/internal/pool"
	"github.com/aether-gateway/gateway/internal/presence"
	"github.com/aether-gateway/gateway/internal/retry"
	"github.com/aether-gateway/gateway/internal/router/broadcast"
	"github.com/aether-gateway/gateway/internal/router/dedup"
	"github.com/aether-gateway/gateway/internal/router/history"
	"github.com/aether-gateway/gateway/internal/router/inspect"
	"github.com/aether-gateway/gateway/internal/router/outcome"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/tracing"
	"github.com/aether-gateway/gateway/internal/wiring"
	"github.com/aether-gateway/gateway/internal/workspace"
)

const (
	defaultMaxPayload = 1_000_000
	defaultRingBytes  = 16 << 20
	// defaultPublishTimeout is the writer's too.
	defaultPublishTimeout = 5 * time.Second
	// publishLinger lets a message be on its way to its receiver before the
	// log is woken.
	publishLinger = 50 * time.Microsecond

	commitInterval = time.Second
	markInterval   = time.Second
	// tailTimeout is how long the tail may lag behind what is confirmed
	// before it is opened anew.
	tailTimeout = 5 * time.Second
	// lagTolerance is how long it may before the log counts as unavailable.
	lagTolerance = 2 * time.Second
)

// Router moves messages. All methods are safe for concurrent use.
type Router struct {
	driver     streams.Driver
	placement  streams.Placement
	positions  Store
	log        *slog.Logger
	now        func() time.Time
	maxPayload int
	hub        *broadcast.Hub
	inspector  *inspect.Inspector
	grouped    Grouped
	origin     uint64
	// publishTimeout is how long a send may wait to be published, and then for
	// its outcome.
	publishTimeout time.Duration
	lookbackTime   time.Duration
	parts          []*partition
	presence       presence.Gateway
	fencing        fencing
	pools          *pool.Manager
	retry          retry.Policy
	laterLaunches  laterLaunches
	noticeReaders  noticeReaders
	members        *workspace.Members
	workspaces     *workspace.Registry
	copies         []*mirror.Copy // of what the store keeps
	rules          *policy.Book
	authorities    Authorities // nil: nobody acts for another
	stats          Stats
	repeats        repeats
	starter        atomic.Pointer[Starter] // nil: nobody is started
	quotas         quotas
	topics         *wiring.Table // nil: nothing is declared
	tracer         *tracing.Tracer
	// lookupTimeout bounds a read of the store that a send or a catch-up waits for. A send
	// that waits for two still has its answer in time.
	lookupTimeout time.Duration
	linger        time.Duration // of a pass of readers
	retention     time.Duration

	ctx    context.Context
	cancel context.CancelFunc
	wg     sync.WaitGroup

	mu      sync.Mutex
	closed  bool
	subs    map[*Subscription]struct{}
	unready int
	ready   chan struct{}

	fingerprint    string // of the placement
	misplaced      chan struct{}
	placementError atomic.Pointer[PlacementError]

	dead     *deadletter.Log
	deadJobs *delay.Queue // moves exhausted jobs to dead
	outcomes *outcome.Table
}

// New starts a router: a writer and a tail for every partition, which connect
// in the background. See [Router.Ready].
func New(o Options) *Router {
	r := &Router{
		tracer: o.Tracer, driver: o.Driver, placement: o.Placement, positions: o.Positions, log: o.Logger, now: o.Now,
		maxPayload: o.MaxPayload, grouped: o.Grouped, subs: map[*Subscription]struct{}{},
		unready: o.Placement.Count() + 1, ready: make(chan struct{}),
	}
	if r.log == nil {
		r.log = slog.New(slog.DiscardHandler)
	}
	if r.now == nil {
		r.now = time.Now
	}
	if r.maxPayload <= 0 {
		r.maxPayload = defaultMaxPayload
	}
	if o.RingBytes <= 0 {
		o.RingBytes = defaultRingBytes
	}
	if o.PublishTimeout <= 0 {
		o.PublishTimeout = defaultPublishTimeout
	}
	r.fingerprint, r.misplaced = o.Placement.Fingerprint(), make(chan struct{})
	r.publishTimeout = o.PublishTimeout
	r.lookbackTime = cmp.Or(o.lookbackTime, lookbackTime)
	r.lookupTimeout = o.PublishTimeout * 2 / 5
	r.linger, r.retry = readerLinger, o.Retry
	r.retention = o.Retention
	r.workspaces = workspace.New(workspace.Options{
		Workspaces: o.Workspaces, Members: o.Members, AutoCreate: o.AutoCreate, Spawn: r.spawn, Now: r.now, Logger: r.log,
	})
	r.members = r.workspaces.Members()
	r.rules = policy.NewBook(o.Rules, o.MaxRules)
	r.ctx, r.cancel = context.WithCancel(context.Background())
	if o.Boot == 0 {
		o.Boot = NewBoot()
	}
	r.origin, r.presence = uint64(o.Boot), o.Presence
	r.topics = o.Topics
	r.outcomes = outcome.New(outcome.Options{
		Origin: r.origin, Gateways: o.Presence, InstanceOf: func(origin uint64) string { return Boot(origin).String() },
		Limits: o.Tracked, Topics: o.Topics, Now: r.now, Spawn: r.spawn,
	})
	r.hub = broadcast.New(broadcast.Options{
		Limits: o.Shared, Topics: o.Topics, MaxPayload: r.maxPayload, Workspaces: r.workspaces, Rules: r.rules, Outcomes: r.outcomes, Now: r.now,
		Delivered: &r.stats.Shared, Expired: &r.stats.Expired, Damaged: &r.stats.DamagedEnvelopes,
	})
	r.laterLaunches.timers, r.laterLaunches.due = delay.NewQueue(r.spawn), map[string]time.Time{}
	name := "gw-" + o.Boot.String()
	r.dead = deadletter.New(deadletter.Options{
		Driver: o.Driver, Partition: o.Placement.Count(), Producer: name, Origin: r.origin, Timeout: o.PublishTimeout,
		Workspaces: r.workspaces, Republish: r.replay, Now: r.now, Logger: r.log,
	})
	r.deadJobs = delay.NewQueue(r.spawn)
	slots := history.NewSlots()
	r.openQuotas(o)
	for i := range o.Placement.Count() {
		r.parts = append(r.parts, r.newPartition(i, name, slots, o))
	}
	r.openPools(o)
	r.openInspector()
	r.listen(kindDeadLetter, r.takeDeadLetterNotice)
	for _, p := range r.parts {
		p.start(o)
		r.spawn(p.runIndex)
	}
	r.spawn(r.run)
	r.keepCopies(o)
	r.spawn(r.checkFirst)
	r.spawn(r.commitAll)
	r.spawn(r.outcomes.Run)
	r.spawn(r.lookAfterStore)
	r.spawn(r.countNames)
	if r.quotas.usage != nil {
		r.spawn(r.quotas.usage.Run)
	}
	return r
}

func (r *Router) newPartition(id int, name string, slots history.Slots, o Options) *partition {
	p := &partition{r: r, id: id, tailAt: none, targets: map[string]*target{}, unknown: map[uint64]struct{}{}}
	p.recent.Limit = o.RingBytes
	p.ids = dedup.NewTable[waitingRetry](o.Placement.Count())
	p.verdicts, p.deliveredUnstored = p.ids.Verdicts(), fifo.New[dedup.Key, struct{}](maxUnstored)
	p.reader.p = p
	p.history = history.New(r.ctx, history.Options{Driver: o.Driver, Partition: id, Slots: slots, Lock: &p.mu, Cache: &p.recent, TailAt: &p.tailAt})
	p.openIndex()
	if r.quotas.usage != nil {
		p.usage = r.quotas.usage.Partition(id)
	}
	p.writer = streams.NewWriter(streams.WriterOptions[pending]{
		Driver: o.Driver, Partition: id, Name: name, Logger: r.log, Timeout: o.PublishTimeout,
		Linger: publishLinger, Lingers: func(i *pending) bool { return i.live },
		Settled: p.settled, Follows: follows, FollowsKey: followsKey, Voided: r.voided,
	})
	return p
}

func (p *partition) start(o Options) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.tail = streams.NewTail(streams.TailOptions{
		Driver: o.Driver, Partition: p.id, Start: p.lookback(), Handle: p.handle, Up: p.up, Down: p.down, Rewritten: p.rewritten,
		Logger: p.r.log,
	})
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

// MaxPayload returns the largest payload in bytes.
func (r *Router) MaxPayload() int { return r.maxPayload }

// Stats returns the router's counters.
func (r *Router) Stats() *Stats { return &r.stats }

// partReady is called once by each partition, when the copies of the store
// are known, and when the placement has been compared.
func (r *Router) partReady() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.unready--
	if r.unready == 0 && r.placementError.Load() == nil {
		close(r.ready)
	}
}

// Ready is closed when every partition has been written to and read once.
// Before that nobody can be served.
func (r *Router) Ready() <-chan struct{} { return r.ready }

// keepCopies begins to keep the router's copies of the store up to date. It is
// ready when all are known. The placement has yet to be compared.
func (r *Router) keepCopies(o Options) {
	keep := func(name string, refresh func(context.Context) error, subjects ...store.Subject) {
		c := mirror.Keep(mirror.Options{Name: name, Feed: o.Feed, Subjects: subjects, Refresh: refresh, Logger: r.log})
		r.copies = append(r.copies, c)
		r.mu.Lock()
		r.unready++
		r.mu.Unlock()
		r.spawn(func(ctx context.Context) {
			select {
			case <-c.Known():
				r.partReady()
			case <-ctx.Done():
			}
		})
	}
	keep("members", r.members.Refresh, store.SubjectMembers)
	keep("rules", r.refreshRules(), store.SubjectRules)
	keep("workspaces", r.workspaces.Refresh, store.SubjectWorkspaces)
}

// run looks after the partitions.
func (r *Router) run(ctx context.Context) {
	tick := time.NewTicker(markInterval)
	defer tick.Stop()
	overdue := time.NewTicker(lineCheckInterval)
	defer overdue.Stop()
	for n := 1; ; {
		select {
		case <-ctx.Done():
			return
		case <-overdue.C:
			for _, p := range r.parts {
				p.refuseOverdue(r.now())
			}
			continue
		case <-tick.C:
		}
		for _, p := range r.parts {
			p.tick(r.now())
		}
		if n%60 == 0 {
			r.members.DropExpired()
			for _, p := range r.parts {
				p.tidyPoolStatuses()
			}
		}
		n++
	}
}

func (r *Router) register(s *Subscription) {
	r.mu.Lock()
	r.subs[s] = struct{}{}
	r.mu.Unlock()
}

func (r *Router) unregister(s *Subscription) {
	r.mu.Lock()
	delete(r.subs, s)
	r.mu.Unlock()
}

// Close stops the router: what was appended is stored if ctx allows it. All
// sessions must have ended.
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
		p.refuseAll(nil)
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
	for _, c := range r.copies {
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

// Workspaces returns the registry of workspaces, which the router refreshes.
func (r *Router) Workspaces() *workspace.Registry { return r.workspaces }

// Members returns the cache of memberships.
func (r *Router) Members() *workspace.Members { return r.members }
