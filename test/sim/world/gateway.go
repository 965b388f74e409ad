package world

import (
	"context"
	"fmt"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"

	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/cluster/presence/memory"
	"github.com/aether-gateway/gateway/internal/cluster/presence/redis"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/router"
	"github.com/aether-gateway/gateway/internal/store"
)

// Gateway is the address of one gateway, at which one process runs after another. Its faults apply
// to the current process, and a new process starts without them. It is safe for concurrent use.
type Gateway struct {
	Name string

	w     *World
	proxy *proxy // nil: clients connect directly
	// latency is the time of one trip to the log or the database, or back.
	latency atomic.Int64

	// building is held while Start builds a process, which reads the store. It guards started.
	building store.Lock
	started  int

	mu      sync.Mutex
	current *process // nil while no process runs
}

// process is one run of a gateway.
type process struct {
	core     *gateway.Gateway
	port     *listener
	store    *storeLink
	log      *logLink
	presence *memory.Gateway
	logger   *slog.Logger
	// stall holds back the traffic with the log and the database.
	stall gate
	// cutOff and stalled both keep the process from Redis. Gateway.mu guards them.
	cutOff, stalled bool
	stalledAt       time.Time

	ready    chan struct{}
	abort    context.CancelFunc // ends the start
	starting sync.WaitGroup
	serving  sync.WaitGroup
	dead     atomic.Bool
	stopping sync.Once
}

func newGateway(w *World, i int) *Gateway {
	g := &Gateway{Name: fmt.Sprint("gateway-", i), w: w}
	g.SetLatency(Latency)
	return g
}

// addr is the gRPC target that clients dial.
func (g *Gateway) addr() string { return "passthrough:///" + g.Name }

func (g *Gateway) process() *process {
	g.mu.Lock()
	defer g.mu.Unlock()
	return g.current
}

// Running reports whether the gateway has a process.
func (g *Gateway) Running() bool { return g.process() != nil }

// Core returns the parts of the current process, or nil if there is none.
func (g *Gateway) Core() *gateway.Gateway {
	if p := g.process(); p != nil {
		return p.core
	}
	return nil
}

// Start starts a process unless one runs. It does not wait for readiness.
func (g *Gateway) Start() {
	_ = g.building.Acquire(context.Background()) // only the context fails it
	defer g.building.Release()
	if g.Running() {
		return
	}
	g.started++
	w, name := g.w, fmt.Sprintf("%s.%d", g.Name, g.started)
	p := &process{port: newListener(w.newNode()), ready: make(chan struct{})}
	p.logger = slog.New(muted{w.logger.Handler(), &p.dead}).With("process", name)
	p.store = w.Database.connect(&p.stall, &g.latency)
	p.log = &logLink{Driver: w.Log.Driver(), stall: &p.stall, latency: &g.latency}

	o := gateway.Configured(w.Config)
	o.Driver, o.Store, o.Boot, o.Name, o.Version, o.Logger = p.log, p.store, router.NewBoot(), name, "world", p.logger
	keys, err := auth.NewKeys(w.key)
	check(w.tb, err)
	o.Verifier, err = auth.NewVerifier(auth.Options{Keys: keys})
	check(w.tb, err)
	p.presence, err = w.Redis.Gateway(redis.Options{Instance: name, ID: o.Boot.String(), Logger: p.logger})
	check(w.tb, err)
	o.Presence, o.FileStore = p.presence, &w.Files
	if w.tune != nil {
		w.tune(&o)
	}
	p.core = gateway.New(o)

	var ctx context.Context
	ctx, p.abort = context.WithCancel(context.Background())
	p.starting.Go(func() {
		err := p.core.Join(ctx)
		if err == nil {
			p.serving.Go(func() { _ = p.core.Serve(p.port) })
			err = p.core.Ready(ctx)
		}
		switch {
		case err == nil:
			close(p.ready)
		case ctx.Err() == nil:
			w.tb.Errorf("%s failed to start: %v", name, err)
		}
	})
	g.mu.Lock()
	defer g.mu.Unlock()
	g.current = p
}

// built is process after a concurrent Start has returned.
func (g *Gateway) built() *process {
	_ = g.building.Acquire(context.Background()) // only the context fails it
	defer g.building.Release()
	return g.process()
}

// AwaitReady reports whether the current process has finished its start within the limit.
func (g *Gateway) AwaitReady(limit time.Duration) bool {
	p := g.process()
	if p == nil {
		return false
	}
	await(p.ready, nil, time.Now().Add(limit))
	select {
	case <-p.ready:
		return true
	default:
		return false
	}
}

// Stop ends the process as SIGTERM does, and returns when it has exited.
func (g *Gateway) Stop() error {
	p := g.built()
	if p == nil {
		return nil
	}
	ctx, cancel := context.WithTimeout(context.Background(), g.w.Config.Shutdown.Timeout)
	defer cancel()
	err := p.stop(ctx)
	g.end(p)
	return err
}

// Kill ends the process as SIGKILL does. It has no effect on anything afterwards.
func (g *Gateway) Kill() {
	if p := g.built(); p != nil {
		g.end(p)
	}
}

// end cuts all links of a process, and then collects its goroutines.
func (g *Gateway) end(p *process) {
	g.mu.Lock()
	if g.current == p {
		g.current = nil
	}
	g.mu.Unlock()
	if p.dead.Swap(true) {
		return
	}
	p.stall.shut(true)
	p.port.closeAll(true)
	p.port.link.shut(false)
	_ = p.port.Close()
	p.presence.Kill()
	_ = p.store.Close()
	g.w.ending.Go(func() {
		_ = p.log.Close()
		p.stall.shut(false)
		_ = p.stop(expired())
		p.serving.Wait()
	})
}

func (p *process) stop(ctx context.Context) (err error) {
	p.abort()
	p.starting.Wait()
	first := false
	p.stopping.Do(func() { first = true })
	if first {
		err = p.core.Stop(ctx)
	}
	return err
}

// change applies a fault to the current process, if there is one.
func (g *Gateway) change(f func(*process)) {
	g.mu.Lock()
	defer g.mu.Unlock()
	if g.current != nil {
		f(g.current)
	}
}

// Stall holds back all traffic of the process, or releases it. To clients, peers and backends the
// process looks frozen, and what it had in flight arrives late. Its own timers keep running.
func (g *Gateway) Stall(on bool) {
	g.change(func(p *process) {
		p.stalled, p.stalledAt = on, time.Now()
		p.port.link.shut(on)
		p.stall.shut(on)
		p.linkRedis()
	})
}

// CutOffRedis discards the traffic between the process and Redis, or restores it.
func (g *Gateway) CutOffRedis(on bool) {
	g.change(func(p *process) {
		p.cutOff = on
		p.linkRedis()
	})
}

func (p *process) linkRedis() {
	if p.cutOff || p.stalled {
		p.presence.CutOff()
	} else {
		p.presence.Restore()
	}
}

// LoseNotices sets whether the notices from other gateways to this one are lost.
func (g *Gateway) LoseNotices(on bool) { g.change(func(p *process) { p.presence.LoseNotices(on) }) }

// FailStore sets the state of the process's connection to the database.
func (g *Gateway) FailStore(f StoreFault) { g.change(func(p *process) { p.store.set(f) }) }

// ResetConnections resets the connections of all clients, as the restart of a proxy does.
func (g *Gateway) ResetConnections() { g.change(func(p *process) { p.port.closeAll(false) }) }

// SetLatency sets the time of one trip to the log or the database, or back. The default is
// [Latency]. It also applies to later processes.
func (g *Gateway) SetLatency(d time.Duration) { g.latency.Store(int64(d)) }

// muted drops the log records of a process after its end.
type muted struct {
	slog.Handler
	dead *atomic.Bool
}

// Enabled implements [slog.Handler].
func (m muted) Enabled(ctx context.Context, level slog.Level) bool {
	return !m.dead.Load() && m.Handler.Enabled(ctx, level)
}

// WithAttrs implements [slog.Handler].
func (m muted) WithAttrs(attrs []slog.Attr) slog.Handler {
	return muted{m.Handler.WithAttrs(attrs), m.dead}
}
