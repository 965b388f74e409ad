package app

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

	"github.com/aether-gateway/gateway/internal/auth/tlsfile"
	"github.com/aether-gateway/gateway/internal/base/socket"
	"github.com/aether-gateway/gateway/internal/base/version"
	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
	"github.com/aether-gateway/gateway/internal/cluster/presence"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/router"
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
	files  atomic.Pointer[ops.Result] // the last check of the file store; nil without one

	stopping atomic.Bool
	// handingOver is set if a signal stops a gateway whose peers can take its requests.
	handingOver bool
	waits       *waits

	tls      *tls.Config // of the gRPC port; nil: plain text
	backend  *Backend
	core     atomic.Pointer[gateway.Gateway] // nil until the backend is open
	tracer   *tracing.Tracer                 // nil without tracing
	servers  []*ops.Server
	routes   *gateway.Routes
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
	g.routes = gateway.NewRoutes(gateway.RoutesOptions{
		Config: cfg, Logger: log, TLS: g.tls != nil, DirectAddress: g.directAddress,
		ListenerURL: WebURL(dialable(g.httpAddr), "", g.tls != nil),
	})
	handler := metrics.Handler(version.Version(), g.counts)
	routes := ops.Public(g.health, handler, cfg.Mode == config.Dev, g.routes.Handlers)
	if cfg.Mode == config.Dev {
		routes = g.routes.WithDemand(routes)
	}
	g.serveHTTP(public, routes)
	if l.ops != nil {
		g.opsAddr = l.ops.Addr()
		g.serveHTTP(l.ops, g.routes.WithDemand(ops.Operators(g.health, handler)))
	}
	return g
}

// start builds a gateway on its backend and waits until it can serve. Earlier clients get a
// retryable error.
func (g *running) start(ctx context.Context, b *Backend, lis net.Listener, c *Credentials) error {
	cfg, log := g.cfg, g.log
	g.backend = b
	endpoints, problems := webhookEndpoints(cfg)
	hooks, hookProblems := openHooks(cfg)
	problems = append(problems, hookProblems...)
	if len(problems) > 0 {
		_ = lis.Close()
		return problems
	}
	g.routes.SignIn.Use(c.Verifier, c.signIn)
	for _, name := range slices.Sorted(maps.Keys(b.checks)) {
		g.health.Register(name, b.checks[name])
	}
	if c.check != nil {
		g.health.Register("jwks", c.check)
	}
	g.tracer = openTracer(ctx, cfg, log)
	o := gateway.Configured(cfg)
	o.Driver, o.Store, o.Presence, o.Boot, o.FileStore = b.driver, b.Store, b.presence, b.boot, b.Files
	o.Verifier, o.TLS, o.Direct, o.Frontend = c.Verifier, g.tls, g.routes.Direct, g.routes.Frontend
	o.Name, o.Version, o.Logger, o.Tracer, o.State = instanceID(cfg), version.Version(), log, g.tracer, g.state
	o.Console = &consoleAccess{codes: g.routes.Codes, addr: g.httpAddr, tls: g.tls != nil, publicURL: g.cfg.HTTP.PublicURL}
	o.Webhooks.Endpoints, o.Hooks = endpoints, hooks
	o.DatabaseCopies = func() []string { return DatabaseCopies(cfg.DataDir) }
	o.LogReplacement, o.SmallDisk = b.replaced, b.smallDisk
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
	g.routes.Use(core)
	g.watchers.Go(func() {
		if err := core.Serve(socket.Yielding(lis)); err != nil {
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
			return fmt.Errorf("%s: %w", onRedis.Key, status)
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
			g.waits.report(g.waits.partitions, RouterNotReady(core.Router))
		}
	}
}

// RouterNotReady returns why the router is not ready: a partition, the rules or the lookback.
func RouterNotReady(r *router.Router) error {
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
	s := ops.Serve(socket.Yielding(lis), h)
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

// counts adds the health of the process to the counters of the gateway.
func (g *running) counts() metrics.Counts {
	var c metrics.Counts
	if core := g.core.Load(); core != nil {
		c = core.Counts()
	}
	c.Ready, c.Up = g.ready.Load(), dependenciesUp(g.dependencies())
	return c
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
	if g.handingOver {
		half, cancel := context.WithTimeout(ctx, g.cfg.Shutdown.Timeout/2)
		g.routes.Frontend.AwaitQuiet(half)
		cancel()
	}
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
		errs = append(errs, g.backend.Close())
	}
	if err := errors.Join(errs...); err != nil {
		g.log.Warn("the gateway did not shut down cleanly", "error", err)
	}
}
