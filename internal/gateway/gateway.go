// Package gateway is the composition root: it builds the router, the sessions, the services and
// the gRPC server, and starts and stops them in order.
//
// It opens no backend. Package app, or a test, hands it the log, the store and the keys.
package gateway

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"log/slog"
	"net"
	"slices"
	"sync"
	"time"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/acl/audit"
	"github.com/aether-gateway/gateway/internal/acl/grants"
	"github.com/aether-gateway/gateway/internal/acl/limits"
	"github.com/aether-gateway/gateway/internal/acl/limits/quota"
	"github.com/aether-gateway/gateway/internal/api/admin"
	"github.com/aether-gateway/gateway/internal/api/admin/census"
	"github.com/aether-gateway/gateway/internal/api/hook"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/api/proxy"
	"github.com/aether-gateway/gateway/internal/api/server"
	"github.com/aether-gateway/gateway/internal/api/session"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/auth/trust"
	"github.com/aether-gateway/gateway/internal/base/delay"
	"github.com/aether-gateway/gateway/internal/cluster/direct"
	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/cluster/presence/local"
	"github.com/aether-gateway/gateway/internal/cluster/rpc"
	"github.com/aether-gateway/gateway/internal/kv"
	"github.com/aether-gateway/gateway/internal/orchestrator"
	"github.com/aether-gateway/gateway/internal/router"
	"github.com/aether-gateway/gateway/internal/router/broadcast"
	"github.com/aether-gateway/gateway/internal/router/delivery"
	"github.com/aether-gateway/gateway/internal/router/forward"
	"github.com/aether-gateway/gateway/internal/router/keeper"
	"github.com/aether-gateway/gateway/internal/router/locate"
	"github.com/aether-gateway/gateway/internal/router/outcome"
	"github.com/aether-gateway/gateway/internal/router/retry"
	"github.com/aether-gateway/gateway/internal/router/topology"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/blob"
	"github.com/aether-gateway/gateway/internal/store/cache"
	"github.com/aether-gateway/gateway/internal/streams"
	"github.com/aether-gateway/gateway/internal/task"
	"github.com/aether-gateway/gateway/internal/task/card"
	"github.com/aether-gateway/gateway/internal/task/file"
	"github.com/aether-gateway/gateway/internal/task/schedule"
	"github.com/aether-gateway/gateway/internal/task/tasksettings"
	"github.com/aether-gateway/gateway/internal/task/webhook"
	"github.com/aether-gateway/gateway/internal/telemetry/tracing"
	"github.com/aether-gateway/gateway/internal/wire/budget"
	"github.com/aether-gateway/gateway/internal/wire/wireerr"
)

// Options configure a [Gateway]. Driver, Placement, Store and Verifier are required. Other zero
// values select the default of the part that uses them.
type Options struct {
	Driver    streams.Driver
	Placement streams.Placement
	Store     store.Store
	Verifier  *auth.Verifier
	// AutoCreate creates a workspace on first use.
	AutoCreate bool
	// MemberGrace is how long messages to a user are stored after the user's last token has expired.
	MemberGrace time.Duration
	// GraceAwaitsFinal holds MemberGrace back until no gateway of release 1.0.0 can run. Such a gateway would
	// deliver these messages to a former member.
	GraceAwaitsFinal bool
	// MaxRules bounds the access rules.
	MaxRules int
	// UserAgents lists the agents that users may reach, as auth.user_agents does; nil means all.
	UserAgents []string
	// StartAttempts bounds the attempts of one launch, and StartBudgets the launches per minute.
	StartAttempts int32
	StartBudgets  orchestrator.Budgets
	GrantLimits   GrantLimits
	// Failures throttles the network addresses whose logins fail. It may be nil.
	Failures *auth.Failures
	// TLS encrypts connections; nil serves in plain text.
	TLS *tls.Config
	// Keep returns the retention of tasks and audit records, given the values that the store remembers.
	Keep func(remembered map[string]int64) store.Retention
	// TaskGrace is how long a disconnected worker may take to reconnect, StartDeadline how long a
	// launched one may take to connect, and TaskRetention how long a task waits for a worker.
	TaskGrace, StartDeadline, TaskRetention time.Duration
	// ClaimWait is [task.Options.ClaimWait].
	ClaimWait time.Duration
	tasksettings.Settings
	// Search keeps the full-text index of calls.
	Search bool
	// FileStore has the bytes of files; nil means no files. MaxFileSize limits one, in bytes.
	FileStore   blob.Store
	MaxFileSize int64
	// Name identifies this gateway to operators; default: the name in its presence.
	Name string
	// State reports readiness and the last state of each dependency. It may be nil.
	State func() (ready bool, parts []*adminv1.Dependency)
	// Console issues the console's sign-in codes. Nil disables the console.
	Console admin.Console
	// Frontend serves callers over HTTP; nil means none. The gateway connects it when it is ready, and
	// closes it. PublicCards permits public cards.
	Frontend    *httpapi.Frontend
	PublicCards bool
	// Presence connects this gateway to its peers; nil means none. The gateway starts it in
	// [Gateway.Join] and closes it.
	Presence presence.Gateway
	// Boot identifies this process; default [router.NewBoot]. A shared presence must have it as its
	// id.
	Boot    router.Boot
	Logger  *slog.Logger
	Version string
	// Now is the clock by which credentials expire; default [time.Now].
	Now func() time.Time

	MaxPayload     int
	CacheBytes     int
	MaxMessageIDs  int
	Shared         broadcast.Limits
	Pools          router.PoolOptions
	Retry          retry.Policy
	Tracked        outcome.Limits
	PublishTimeout time.Duration
	Retention      time.Duration
	RetentionBytes int64
	// SegmentBytes and SmallDisk are those of [keeper.Settings].
	SegmentBytes int64
	SmallDisk    bool
	// LogSegments is [admin.Options.LogSegments].
	LogSegments bool
	// LogReplacement is [router.Options.LogReplacement].
	LogReplacement store.LogReplacement
	// DatabaseCopies is [admin.Options.DatabaseCopies].
	DatabaseCopies func() []string
	// ByteQuota and AddressQuota bound each workspace; 0 means no limit.
	ByteQuota    int64
	AddressQuota int
	// MaxSchedules bounds the schedules of each workspace; 0 selects the default.
	MaxSchedules int
	// Tracer traces calls, tasks, launches and messages. It may be nil. The caller closes it.
	Tracer *tracing.Tracer
	// Triggers, Routes and Topics are the declarations of the configuration.
	Triggers []topology.Trigger
	Routes   []topology.Route
	Topics   []topology.Topic

	// Webhooks holds the endpoints. New fills in its dependencies.
	Webhooks webhook.Options
	// Hooks turn signed requests into events.
	Hooks []hook.Hook

	// Keys holds the limits of the key-value service. New fills in its dependencies.
	Keys kv.Options

	// Limits bounds rates and sessions. New fills in its dependencies. The zero value limits
	// nothing.
	Limits limits.Options

	// Proxy bounds the HTTP calls.
	Proxy proxy.Limits
	// Direct carries the HTTP calls between gateways; nil sends them in notices.
	Direct *direct.Port

	AdmissionRate     int // new sessions per second; 0: no limit
	InitTimeout       time.Duration
	WriteTimeout      time.Duration
	HeartbeatInterval time.Duration
	KeepaliveTime     time.Duration
	KeepaliveTimeout  time.Duration
	MaxUnacked        int
	MaxWindow         int
	QueueBytes        int
	BufferBytes       int64 // of all sessions together; 0 is no limit
	RequestBytes      int64 // the memory of all open requests; 0 is budget.Default

	// Workers, if set, replaces the task service as the source of task assignments.
	Workers session.Workers

	// Reflection serves the gRPC reflection service.
	Reflection bool
}

// GrantLimits bound grants.
type GrantLimits struct {
	PerSubject            int
	Lifetime, MaxLifetime time.Duration
}

const defaultKeepalive = 10 * time.Second

// Gateway is a running gateway.
type Gateway struct {
	Router    *router.Router
	Forwarder *forward.Forwarder
	Triggers  []*forward.Trigger
	Sessions  *session.Manager
	Server    *server.Server
	Presence  presence.Gateway
	Peers     *rpc.Peers
	Bulk      *rpc.Bulk
	Proxy     *proxy.Service
	Admin     *admin.Service
	Census    *census.Census
	Audit     *audit.Recorder
	Tasks     *task.Service
	Files     *file.Service
	Schedules *schedule.Service
	Webhooks  *webhook.Service
	Limits    *limits.Limiter // nil: nothing is limited
	Quota     *quota.Meter
	Buffers   *delivery.Budget // of all sessions; nil: no limit
	// Registry holds the implementations that Orchestration launches.
	Registry      *orchestrator.Registry
	Orchestration *orchestrator.Service
	Grants        *grants.Service
	KV            *kv.Service
	Trust         *trust.Credentials
	Cards         *card.Registry
	// Maintenance runs the periodic jobs of the parts. Stop closes it before them.
	Maintenance *maintenance.Runner

	frontend       *httpapi.Frontend
	memory         *budget.Budget
	refusals       wireerr.Counter
	behindFrontend httpapi.Services
	// announcements coalesces the requests of [Gateway.announceMembers].
	announcements *cache.Lookups
}

// New starts a gateway's parts. [Gateway.Serve] then accepts connections.
func New(o Options) *Gateway {
	if o.Presence == nil {
		o.Presence = local.New(nil)
	}
	if o.KeepaliveTime <= 0 {
		o.KeepaliveTime = defaultKeepalive
	}
	if o.KeepaliveTimeout <= 0 {
		o.KeepaliveTimeout = defaultKeepalive
	}
	g := &Gateway{Presence: o.Presence, Limits: limits.New(withPeers(o)), Buffers: delivery.NewBudget(o.BufferBytes), memory: budget.New(o.RequestBytes)}
	if o.Name == "" {
		o.Name = o.Presence.Self().Name
	}
	if o.Boot == 0 {
		o.Boot = router.NewBoot()
	}
	g.refusals = wireerr.NewCounter()
	g.Maintenance = maintenance.New(o.Presence, o.Logger)
	g.Quota = quota.New(quota.Options{Limit: o.ByteQuota, Store: o.Store, Gateways: gateways(o.Presence)})
	o.Store = g.Quota.Guard(o.Store) // every part writes through it
	g.Audit = audit.New(audit.Options{Store: o.Store, Gateway: o.Name, Origin: o.Boot.String(), Keep: retentionSource(o), Logger: o.Logger})
	g.Trust = trust.Keep(trust.Options{Store: o.Store, Feed: o.Store, MemberGrace: o.MemberGrace, Logger: o.Logger, Now: o.Now})
	o.Verifier = o.Verifier.WithAPIKeys(g.Trust)
	o.Verifier = o.Verifier.WithDeletions(g.Trust.DeletedSince)
	operators := trust.Operators{Verifier: o.Verifier, Trust: g.Trust} // before task tokens are added
	o.Pools.Grace = cmp.Or(o.Pools.Grace, o.TaskGrace)
	g.Router = router.New(router.Options{
		Driver: o.Driver, Placement: o.Placement, Store: o.Store, Members: o.Store, Feed: o.Store, Rules: o.Store, MaxRules: o.MaxRules, Logger: o.Logger,
		Workspaces: o.Store, AutoCreate: o.AutoCreate, UserAgents: o.UserAgents, MemberGrace: g.memberGrace(o),
		Erasures: g.Trust, Presence: o.Presence, Boot: o.Boot, Refusals: g.refusals,
		MaxPayload: o.MaxPayload, CacheBytes: o.CacheBytes, Shared: o.Shared, Pools: o.Pools, Tracked: o.Tracked, PublishTimeout: o.PublishTimeout,
		MaxMessageIDs: o.MaxMessageIDs, LogReplacement: o.LogReplacement, HideErrors: o.HideErrors,
		Retention: o.Retention, RetentionBytes: o.RetentionBytes, ByteQuota: o.ByteQuota, AddressQuota: o.AddressQuota, Stored: o.Store,
		Tracer: o.Tracer, Topics: topology.NewTable(o.Topics), Retry: o.Retry, OnDurable: g.poolMadeDurable, BesideMessages: g.Quota.BesideMessages,
		Keeping: keeper.Settings{
			Store: o.Store, SegmentBytes: o.SegmentBytes, SmallDisk: o.SmallDisk, Forwarders: forward.Configured(o.Routes, o.Triggers, o.Placement),
		},
	})
	g.Maintenance.Add(g.Quota.Start(g.Router)...)
	forwarding := forward.Options{
		Routes: o.Routes, Router: g.Router, Driver: o.Driver, Placement: o.Placement, Positions: o.Store, Leases: o.Presence, Logger: o.Logger,
	}
	g.Forwarder = forward.Start(forwarding)
	g.Peers = rpc.NewPeers(o.Presence, o.Logger)
	g.Router.Outcomes().Connect(g.Peers)
	g.announceMembers()
	finder := locate.New(g.Router.Inspector(), o.Presence, g.Peers, audit.Moves{Store: o.Store}, g.Router.DeadLetters(), nil)
	g.startGrants(o)
	o.Keys.Store, o.Keys.Grants, o.Keys.Logger = o.Store, g.Grants, o.Logger
	o.Keys.Rules, o.Keys.Members, o.Keys.Spaces = g.Router.Rules(), g.Router.Members(), g.Router.Workspaces()
	g.KV = kv.New(o.Keys)
	g.startFiles(o)
	g.startWebhooks(o)
	g.startTasks(o)
	if o.Workers == nil {
		o.Workers = g.Tasks.Turns
	}
	g.startOrchestration(o)
	g.startTriggers(o, forwarding)
	g.startCards(o)
	g.startSchedules(o)
	o.Verifier = o.Verifier.WithTaskTokens(g.Orchestration)
	g.Proxy = proxy.New(proxy.Options{
		Limits: o.Proxy, Network: o.Presence, Peers: g.Peers, Direct: o.Direct, Rules: g.Router.Rules(), Grants: g.Grants, Audit: g.Audit, Logger: o.Logger, Now: o.Now,
	})
	g.Sessions = session.NewManager(session.Options{
		Grants: g.Grants, Tasks: g.Tasks, Schedules: g.Schedules, Shares: o.Store.Shares(), Workers: o.Workers, Launchers: g.Orchestration, Cards: g.Cards, Proxy: g.Proxy, SharedSecret: o.Store.CallbackKey,
		Router: g.Router, Presence: o.Presence, Verifier: o.Verifier, Revocations: g.Trust, Failures: o.Failures, Limits: g.Limits, Logger: o.Logger, Version: o.Version, Now: o.Now,
		AdmissionRate: o.AdmissionRate, InitTimeout: o.InitTimeout, WriteTimeout: o.WriteTimeout, HeartbeatInterval: o.HeartbeatInterval,
		Keepalive: o.KeepaliveTime + o.KeepaliveTimeout, MaxUnacked: o.MaxUnacked, MaxWindow: o.MaxWindow, TaskGrace: o.TaskGrace, Peers: g.Peers,
		QueueBytes: o.QueueBytes, Budget: g.Buffers, Memory: g.memory, Relay: g.startRelay(o), Tracer: o.Tracer, Audit: g.Audit, Finder: finder, KV: g.KV, Refusals: g.refusals,
		History: o.Store.History,
	})
	accumulating := o.AccumulatingLimits()
	accumulating.OpenTasks = int64(g.Tasks.Creation.MaxOpen()) // with its default
	g.Census = census.New(census.Options{
		Store: o.Store, Inspector: g.Router.Inspector(), DeadLetters: g.Router.DeadLetters(), HasTrigger: g.hasTrigger,
		Storage: g.Quota.Report, EstimateStorage: g.Quota.Estimate,
		Limits: accumulating, Addresses: g.Router.AddressCounts, Losses: o.Store.Losses, Holder: o.Presence.Holder,
		Unserved: g.Tasks.Dispatcher().Unserved, HeldBack: g.Tasks.Controls().HoldsAll,
	})
	g.Maintenance.Add(g.Census.LogNearLimits(o.Logger))
	g.Admin = admin.New(admin.Options{
		Grants: g.Grants, Tasks: g.Tasks, Mailboxes: o.Store, Census: g.Census, Storage: g.Quota, Implementations: g.Registry, Demand: g.Orchestration, Cards: g.Cards,
		Credentials: g.Trust, Revoked: func(c *auth.Credential) error { return g.Trust.Revoked(c, "") },
		Sessions: g.Sessions, Router: g.Router, Inspector: g.Router.Inspector(), DeadLetters: g.Router.DeadLetters(), Name: o.Name, Peers: g.Peers, Logger: o.Logger, Version: o.Version,
		Audit: g.Audit, Records: o.Store, Finder: finder, Leases: o.Presence, Rules: g.Router.Rules(), Spaces: g.Router.Workspaces(), Members: g.Router.Members(),
		UserAgents: o.UserAgents, State: o.State, Console: o.Console, Schedules: g.Schedules, Store: o.Store, Files: g.Files, LogRetention: o.Retention, LogSegments: o.LogSegments, Keep: retentionSource(o),
		DatabaseCopies: o.DatabaseCopies, Triggers: g.Triggers, Forwarder: g.Forwarder, HasEndpoint: g.Webhooks.HasEndpoint,
	})
	g.Grants.OnRevoked(g.Sessions.GrantsRevoked)
	g.Trust.OnChange(func() {
		g.Sessions.Recheck()
		g.Grants.Recheck()
	})
	g.Maintenance.Add(slices.Concat(g.Admin.Jobs(), g.Audit.Jobs(), g.Trust.Jobs(), g.Grants.Jobs(), g.KV.Jobs(), g.Router.Members().Jobs())...)
	g.Server = server.New(server.Options{
		Sessions: g.Sessions, Logger: o.Logger, KeepaliveTime: o.KeepaliveTime, KeepaliveTimeout: o.KeepaliveTimeout,
		Reflection: o.Reflection, TLS: o.TLS, Admin: g.Admin, Claim: g.Sessions.Claim, Pulse: g.Sessions.Pulse, Files: g.Files, Refusals: g.refusals,
		Gate: &admin.Gate{Verifier: operators, Failures: o.Failures, Refused: g.Audit},
	})
	return g
}

// poolMadeDurable records in the audit that a pool became durable.
func (g *Gateway) poolMadeDurable(pool, by string) {
	g.Audit.Record(audit.Event{Kind: audit.Rule, Actor: cmp.Or(by, "configuration"), Action: "pool durable", Target: pool, Outcome: audit.OK})
}

// withPeers completes the options of limits that are shared with other gateways.
func withPeers(o Options) limits.Options {
	l := o.Limits
	if l.Logger == nil {
		l.Logger = o.Logger
	}
	if c, ok := o.Presence.(presence.Counters); ok && l.Counters == nil {
		l.Counters = c
	}
	l.Gateways = gateways(o.Presence)
	return l
}

// gateways returns a function that counts the running gateways.
func gateways(p presence.Directory) func() int {
	return func() int {
		list, _ := p.Instances()
		return len(list)
	}
}

// startRelay starts the relay that carries browsers' frames between gateways.
func (g *Gateway) startRelay(o Options) session.Relay {
	g.Bulk = rpc.NewBulk(o.Presence, func(ctx context.Context, request []byte) []byte {
		if g.Sessions == nil {
			return nil // no session exists yet
		}
		return g.Sessions.Relayed(ctx, request)
	}, o.Logger)
	return g.Bulk
}

// Join announces the gateway to its peers. It is called once, before Ready.
// [presence.ErrInstanceInUse] reports that a peer has its instance id. Unreachable peers are not an
// error.
func (g *Gateway) Join(ctx context.Context) error { return g.Presence.Start(ctx, g.Sessions) }

// presencePoll is how often a starting gateway checks whether leases are available.
const presencePoll = 50 * time.Millisecond

// Ready waits until the log, the caches and the leases are available.
func (g *Gateway) Ready(ctx context.Context) error {
	select {
	case <-g.Router.Serving():
	case <-g.Router.Misplaced():
		return g.Router.PlacementError()
	case <-ctx.Done():
		return router.ErrUnready
	}
	parts := []<-chan struct{}{g.Trust.Known(), g.Grants.Known(), g.Tasks.Controls().Known()}
	for _, t := range g.Triggers {
		parts = append(parts, t.Registered())
	}
	for _, loaded := range parts {
		select {
		case <-loaded:
		case <-ctx.Done():
			return router.ErrUnready
		}
	}
	g.Grants.Recheck()
	for {
		err := g.Presence.Status()
		if err == nil {
			g.frontend.Use(g.behindFrontend)
			g.Server.SetServing(true)
			return nil
		}
		if !delay.Sleep(ctx, presencePoll) {
			return err
		}
	}
}

// Serve accepts connections until the gateway stops.
func (g *Gateway) Serve(l net.Listener) error { return g.Server.Serve(l) }

// streamEndTimeout is how long clients may take to read the end of their streams.
const streamEndTimeout = 2 * time.Second

// Stop drains the clients, commits their positions and stores the accepted messages. It returns
// soon after ctx ends at the latest. The caller closes the driver and the store.
func (g *Gateway) Stop(ctx context.Context) error {
	g.Server.SetServing(false)
	g.Admin.Close()
	// The last quarter of the time is reserved for commits and for storing accepted messages.
	clients, cancel := ctx, context.CancelFunc(func() {})
	if deadline, ok := ctx.Deadline(); ok {
		clients, cancel = context.WithDeadline(ctx, deadline.Add(-time.Until(deadline)/4))
	}
	defer cancel()
	var triggers sync.WaitGroup
	for _, t := range g.Triggers {
		triggers.Go(func() { t.Stop(clients) })
	}
	g.frontend.Close(clients)
	drained := g.Sessions.Drain(clients)
	g.Proxy.Close()
	// All sessions have ended. Do not wait for a client that does not read the end of its stream.
	ends, cancelEnds := context.WithTimeout(clients, streamEndTimeout)
	defer cancelEnds()
	g.Server.Stop(ends)
	triggers.Wait()
	g.Maintenance.Close()
	g.Webhooks.Close()
	g.Census.Close()
	g.Orchestration.Close()
	g.Tasks.Close()
	g.announcements.Close()
	g.Peers.Close()
	g.Bulk.Close()
	closed := g.Sessions.Close(ctx)
	g.Limits.Close()
	g.Trust.Close()
	g.Grants.Close()
	g.Registry.Close()
	g.Forwarder.Stop(ctx)
	return errors.Join(drained, closed, g.Router.Close(ctx), g.Presence.Close(ctx), g.Audit.Close(ctx))
}
