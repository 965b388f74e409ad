package cli

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"net"
	"net/http"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/api/a2a"
	"github.com/aether-gateway/gateway/internal/api/console"
	"github.com/aether-gateway/gateway/internal/api/httpapi"
	"github.com/aether-gateway/gateway/internal/api/server"
	"github.com/aether-gateway/gateway/internal/auth/tlsfile"
	"github.com/aether-gateway/gateway/internal/base/version"
	"github.com/aether-gateway/gateway/internal/cluster/direct"
	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/router"
	"github.com/aether-gateway/gateway/internal/router/delivery/fairqueue"
	"github.com/aether-gateway/gateway/internal/task/file"
	"github.com/aether-gateway/gateway/internal/telemetry/metrics"
	"github.com/aether-gateway/gateway/internal/telemetry/ops"
	"github.com/aether-gateway/gateway/internal/telemetry/tracing"
)

// running is a gateway with its ports and its backend.
type running struct {
	cfg    *config.Config
	log    *slog.Logger
	health *ops.Health
	ready  atomic.Bool

	stopping atomic.Bool
	waits    *waits

	tls      *tls.Config // of the gRPC port; nil: plain text
	backend  *backend
	core     atomic.Pointer[gateway.Gateway] // nil until the backend is open
	tracer   *tracing.Tracer                 // nil without tracing
	servers  []*ops.Server
	web      *server.Web
	frontend *httpapi.Frontend
	signIn   *console.SignIn
	codes    *console.Codes
	direct   *direct.Port // nil: HTTP calls reach other gateways through Redis
	grpcAddr net.Addr
	httpAddr net.Addr
	opsAddr  net.Addr // nil if that port is disabled

	failed   chan error // one error for each port that stops serving
	watchers sync.WaitGroup
}

// startHTTP starts the HTTP ports, so that they report "not ready" while the gateway waits for its
// backend. The caller must stop the result.
func startHTTP(cfg *config.Config, log *slog.Logger, w *waits, l *listeners, t *tlsfile.Server) *running {
	g := &running{
		cfg: cfg, log: log, waits: w, health: &ops.Health{}, failed: make(chan error, 3),
		grpcAddr: l.grpc.Addr(), httpAddr: l.http.Addr(),
	}
	public := l.http
	if t != nil {
		g.tls = t.Config("h2")
		public = tls.NewListener(public, t.ConfigWithoutClients("h2", "http/1.1"))
	}
	g.health.OnChange = g.readyChanged
	g.health.Hide(secrets(cfg)...)
	w.show(g.health)
	handler := metrics.Handler(version.Version(), g.counts)
	routes := ops.Public(g.health, handler, cfg.Mode == config.Dev, g.routes())
	if cfg.Mode == config.Dev {
		routes = g.withDemand(routes)
	}
	g.serveHTTP(public, routes)
	if l.ops != nil {
		g.opsAddr = l.ops.Addr()
		g.serveHTTP(l.ops, g.withDemand(ops.Operators(g.health, handler)))
	}
	return g
}

// routes makes the services of the HTTP port, by path. TestEveryRouteIsGuarded checks each.
func (g *running) routes() map[string]http.Handler {
	g.web = newWeb(g.cfg)
	g.frontend = newFrontend(g.cfg, g.httpAddr, g.web)
	g.codes = &console.Codes{}
	services := map[string]http.Handler{"/": console.New(g.codes), a2a.Path: a2a.New(g.frontend, g.log)}
	for _, path := range server.WebPaths {
		services[path] = g.web
	}
	services[file.Path] = http.HandlerFunc(g.web.ServeFiles)
	services[httpapi.UploadPath] = http.HandlerFunc(g.frontend.ServeUpload)
	g.mountChat(services)
	g.mountMCP(services)
	g.mountDirect(services)
	return services
}

// start builds a gateway on its backend and waits until it can serve. Earlier clients get a
// retryable error.
func (g *running) start(ctx context.Context, b *backend, lis net.Listener, c *credentials) error {
	cfg, log := g.cfg, g.log
	g.backend = b
	g.signIn.Use(c.verifier, c.signIn)
	for _, name := range slices.Sorted(maps.Keys(b.checks)) {
		g.health.Register(name, b.checks[name])
	}
	if c.check != nil {
		g.health.Register("jwks", c.check)
	}
	g.tracer = openTracer(ctx, cfg, log)
	o := gateway.Configured(cfg)
	o.Driver, o.Store, o.Presence, o.Boot, o.FileStore = b.driver, b.store, b.presence, b.boot, b.files
	o.Verifier, o.TLS, o.Direct, o.Frontend = c.verifier, g.tls, g.direct, g.frontend
	o.Name, o.Version, o.Logger, o.Tracer, o.State = instanceID(cfg), version.Version(), log, g.tracer, g.state
	o.Console = &consoleAccess{codes: g.codes, addr: g.httpAddr, tls: g.tls != nil}
	core := gateway.New(o)
	g.core.Store(core)
	g.health.Unregister(logCheck)
	for i := range core.Router.Partitions() {
		g.health.Register(partitionCheck(i), func(context.Context) error { return core.Router.CheckPartition(i) })
	}

	if err := g.join(ctx); err != nil {
		_ = lis.Close()
		return err
	}
	g.codes.Join(core.Peers)
	g.web.Use(core.Server)
	g.watchers.Go(func() {
		if err := core.Serve(lis); err != nil {
			g.failed <- fmt.Errorf("the gRPC port stopped serving: %w", err)
		}
	})
	if err := g.awaitParts(ctx); err != nil {
		return err
	}
	g.health.Serving()
	g.health.Ready(ctx)
	return nil
}

// newWeb returns the gRPC-Web server.
func newWeb(cfg *config.Config) *server.Web {
	o := server.WebOptions{LocalOrigins: cfg.Mode == config.Dev, WriteTimeout: cfg.Session.WriteTimeout}
	for _, origin := range cfg.HTTP.Origins {
		o.Origins = append(o.Origins, string(origin))
	}
	return server.NewWeb(o)
}

// join announces the gateway to its peers.
func (g *running) join(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, startTimeout)
	defer cancel()
	err := g.core.Load().Join(ctx)
	if errors.Is(err, presence.ErrInstanceInUse) {
		return fmt.Errorf("another gateway is running with the instance id %q: give each its own instance_id, or stop the other one", instanceID(g.cfg))
	}
	return err
}

// awaitParts waits without a limit for the log and the leases, so that a gateway that starts during
// an outage serves after it. It fails if Redis rejects the gateway.
func (g *running) awaitParts(ctx context.Context) error {
	core := g.core.Load()
	for {
		status := core.Presence.Status()
		if isPermanent(status) {
			return fmt.Errorf("%s: %w", onRedis.key, status)
		}
		if status != nil {
			g.waits.report(onRedis, status)
		}
		attempt, cancel := context.WithTimeout(ctx, waitingLogInterval)
		err := core.Ready(attempt)
		cancel()
		var misplaced *router.PlacementError
		switch {
		case err == nil:
			g.waits.have(g.waits.partitions)
			g.waits.have(onRedis)
			return nil
		case errors.As(err, &misplaced):
			return errPlacement(misplaced.Log, misplaced.Own)
		case ctx.Err() != nil:
			return err
		case errors.Is(err, router.ErrUnready):
			g.waits.report(g.waits.partitions, routerNotReady(core.Router))
		}
	}
}

// routerNotReady returns why the router is not ready: a partition, the rules or the lookback.
func routerNotReady(r *router.Router) error {
	for i := range r.Partitions() {
		if err := r.CheckPartition(i); err != nil {
			return fmt.Errorf("partition %d %w", i, err)
		}
	}
	if err := r.Rules().Trouble(); err != nil {
		return fmt.Errorf("is available, but the rules are not loaded: %w", err)
	}
	return errors.New("recent entries are still being read")
}

// isPermanent reports whether waiting cannot make the leases available.
func isPermanent(err error) bool {
	var away *presence.UnavailableError
	return errors.As(err, &away) && away.Permanent
}

func (g *running) serveHTTP(lis net.Listener, h http.Handler) {
	s := ops.Serve(lis, h)
	g.servers = append(g.servers, s)
	g.watchers.Go(func() {
		<-s.Done()
		if err := s.Err(); err != nil {
			g.failed <- fmt.Errorf("the HTTP port %s stopped serving: %w", lis.Addr(), err)
		}
	})
}

func (g *running) readyChanged(ready bool) {
	g.ready.Store(ready)
	if core := g.core.Load(); core != nil {
		core.Server.SetServing(ready)
	}
	switch {
	case ready:
		g.log.Info("ready")
	case !g.stopping.Load():
		g.log.Warn("not ready; see /readyz on the ops port for the reason")
	}
}

// recheck ends the sessions whose credentials are no longer valid.
func (g *running) recheck() {
	if core := g.core.Load(); core != nil {
		core.Sessions.Recheck()
	}
}

// counts reads the counters of all parts.
func (g *running) counts() metrics.Counts {
	core := g.core.Load()
	if core == nil {
		return metrics.Counts{Up: dependenciesUp(g.health.Last())}
	}
	s, r, log := core.Sessions.Stats(), core.Router.Stats(), core.Router.Health()
	forwarded := core.Forwarder.Stats()
	limited := core.Limits.Throttled()
	done, failed := core.Admin.Actions()
	recorded := core.Audit.Stats()
	routes, rings := core.Router.Broadcasts().FairQueues(), core.Router.Broadcasts().Rings()
	c := metrics.Counts{
		RouteEvicted: byClass(&routes.Evicted), RouteOversize: byClass(&routes.Oversize), RouteStarved: routes.Starved.Load(),
		RoutePrincipals: routes.Principals.Load(), RouteBytes: routes.Bytes.Load(),
		RingLagged: rings.Lagged.Load(), RingMessages: rings.Messages.Load(), RingBytes: rings.Bytes.Load(),
		Refusals: core.Sessions.Refusals(), ActionsDone: done, ActionsFailed: failed,
		AuditEvents: recorded.Recorded, AuditOverflowed: recorded.Overflowed, AuditFailures: recorded.Failures,
		Ready: g.ready.Load(), Sessions: core.Sessions.Count(), BrowserStreams: core.Server.BrowserStreams(), BrowserSends: s.Uploads.Load(), BrowserSendsFailed: s.UploadsFailed.Load(),
		Up: dependenciesUp(g.health.Last()), Unwritable: log.Unwritable, Unreadable: log.Unreadable,
		Connects: s.Connects.Load(), Refused: s.Refused.Load(), Ended: s.Ended.Load(), SlowReaders: s.SlowReaders.Load(),
		OverAdmission: s.OverAdmission.Load(), OverSessionLimit: s.OverSessionLimit.Load(), RateLimited: limited[:], AuthThrottled: s.AuthThrottled.Load(), Resumed: s.Resumed.Load(), TakenOver: s.TakenOver.Load(), Superseded: s.Superseded.Load(), Fenced: s.Fenced.Load(),
		Reauthenticated: s.Reauthenticated.Load(), ReauthenticationsRefused: s.ReauthenticationsRefused.Load(),
		CredentialsExpired: s.CredentialsExpired.Load(), CredentialsRevoked: s.CredentialsRevoked.Load(),
		Stored: r.Stored.Load(), Duplicates: r.Duplicates.Load(), RefusedSends: r.Rejected.Load(), Failed: r.Failed.Load(),
		Live: r.Live.Load(), Shared: r.Shared.Load(), Redelivered: r.Redelivered.Load(), Expired: r.Expired.Load(), GivenUp: r.Exhausted.Load(), QueueDropped: r.QueueDropped.Load(), Polls: core.Router.Outcomes().Len(),
		CatchUps: r.CatchUps.Load(), PositionsCommitted: r.Commits.Load(), CommitFailures: r.CommitFailures.Load() + forwarded.CommitFailures.Load(),
		DamagedEntries: r.DamagedEntries.Load(), DamagedEnvelopes: r.DamagedEnvelopes.Load(),
		Segments: r.Segments.Load(), IndexFailures: r.IndexFailures.Load(), DeadLetters: r.DeadLetters.Load(),
		IndexLag: core.Router.Inspector().IndexLag(), BufferBytes: core.Buffers.Used(), BufferLimit: core.Buffers.Limit(),
		Forwarded: forwarded.Forwarded.Load(), ForwardsRefused: forwarded.Rejected.Load(),
	}
	countDeployment(&c, core.Census, core.Quota.Limit())
	proxied := core.Proxy.Stats()
	c.ProxyCompleted, c.ProxyCancelled, c.ProxyFailed = proxied.Completed.Load(), proxied.Cancelled.Load(), proxied.Failed.Load()
	c.ProxyCalls, c.ProxyBytes = core.Proxy.Load()
	c.ProxyConnections = core.Proxy.Connections()
	if t := core.Tasks; t != nil {
		x := t.Stats()
		c.Tasks = loaded(&x.Created, &x.Assigned, &x.Completed, &x.Failed, &x.Cancelled, &x.Rejected, &x.Retried)
		c.EndedCalls = loaded(&x.Calls.Completed, &x.Calls.Failed, &x.Calls.Cancelled)
		c.FirstToken.Count, c.FirstToken.Sum, c.FirstToken.Buckets = x.FirstToken.Histogram()
	}
	if o := core.Orchestration; o != nil {
		x, l := o.Stats(), &core.Tasks.Stats().Launches
		c.Starts = loaded(&x.Triggered, &x.Started, &x.OverBudget, &l.Assigned, &l.Arrived, &l.Retried, &l.Failed)
	}
	if k := core.KV; k != nil {
		x := k.Stats()
		c.Keys = loaded(&x.Reads, &x.Lists, &x.Changes, &x.Purges, &x.Checkpoints, &x.Refused, &x.Failed)
	}
	return c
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

// healthJob runs the checks, so that the log, the metrics and the gRPC health service stay current
// without probes.
func (g *running) healthJob() maintenance.Job {
	return maintenance.Job{Name: "check health", Every: 2 * time.Second, Run: func(ctx context.Context) error {
		g.health.Ready(ctx) // logs its changes
		return nil
	}}
}

// stop drains and closes the gateway within shutdown.timeout, whatever clients
// do.
func (g *running) stop() {
	g.stopping.Store(true)
	g.health.Drain()
	ctx, cancel := context.WithTimeout(context.Background(), g.cfg.Shutdown.Timeout)
	defer cancel()
	var errs []error
	if core := g.core.Load(); core != nil {
		errs = append(errs, core.Stop(ctx))
	}
	errs = append(errs, g.tracer.Close(ctx))
	for _, s := range g.servers {
		s.Close(ctx)
	}
	g.watchers.Wait()
	if g.backend != nil {
		errs = append(errs, g.backend.close())
	}
	if err := errors.Join(errs...); err != nil {
		g.log.Warn("the gateway did not shut down cleanly", "error", err)
	}
}
