package world

import (
	"context"
	"log/slog"
	"net"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	adminv1 "github.com/aether-gateway/gateway/gen/aether/admin/v1"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/cluster/presence/memory"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/streams/streamstest"
)

// Options configure a [World].
type Options struct {
	// Gateways is the number of gateways; 0 means one.
	Gateways int
	// Proxy puts a load balancer between all clients and the gateways. It answers pings, and sends a
	// stream to another gateway if the one that the client dialled is down or frozen.
	Proxy bool
	// Settings are configuration keys and their values, such as "tasks.grace_window": "10s". All
	// other keys have the defaults of gateway serve.
	Settings map[string]string
	// TrimLog makes the log obey streams.retention. Otherwise it keeps every entry.
	TrimLog bool
	// Tune changes the options of each gateway process beyond what the configuration allows. It may
	// be nil.
	Tune func(*gateway.Options)
	// Logger receives the logs of gateways and clients. Nil writes warnings to the test's output.
	Logger *slog.Logger
}

// World is a deployment in virtual time. It ends with its test. It is safe for concurrent use.
type World struct {
	// Config is the configuration of every gateway.
	Config   *config.Config
	Gateways []*Gateway
	// Log is the broker. Its last partition is the stream of dead letters of release 1.0.0.
	Log      *streamstest.Memory
	Database *Database
	Redis    *memory.Server
	Files    FileStore

	tb     testing.TB
	logger *slog.Logger
	tune   func(*gateway.Options)
	key    auth.Key
	nodes  atomic.Uint32
	// external is the gateway's address in a world from [External].
	external string
	// ending counts the goroutines of processes that have been killed.
	ending sync.WaitGroup

	mu    sync.Mutex
	hosts map[*Host]struct{}
}

// startLimit bounds the start of a gateway whose backends are healthy.
const startLimit = time.Minute

// New starts a deployment and waits until its gateways are ready. Call it inside synctest.Test.
func New(tb testing.TB, o Options) *World {
	tb.Helper()
	// The world opens no file and no server, but serve requires their names.
	settings := map[string]string{
		"jwt.key_file": "world.key", "postgres.url": "postgres://postgres.invalid/aether",
		"rabbitmq.stream_url": "rabbitmq-stream://rabbitmq.invalid", "redis.url": "redis://redis.invalid",
		"workspaces.auto_create": "true",
	}
	for key, value := range o.Settings {
		settings[key] = value
	}
	cfg, err := config.Load(config.Options{Mode: config.Serve, Flags: settings})
	check(tb, err)
	w := &World{
		Config: cfg, Log: streamstest.NewMemory(gateway.Placement(cfg).Count() + 1), Database: newDatabase(tb), Redis: memory.NewServer(),
		tb: tb, logger: o.Logger, tune: o.Tune, hosts: map[*Host]struct{}{},
	}
	if w.logger == nil {
		w.logger = slog.New(slog.NewTextHandler(tb.Output(), &slog.HandlerOptions{Level: slog.LevelWarn}))
	}
	w.key, err = auth.NewKey("world", []byte("a key of simulations, which protects nothing"))
	check(tb, err)
	tb.Cleanup(w.close)
	if o.TrimLog {
		w.trimLog()
	}
	for i := range max(o.Gateways, 1) {
		w.Gateways = append(w.Gateways, newGateway(w, i))
		w.Gateways[i].Start()
		if o.Proxy {
			w.Gateways[i].proxy = newProxy(w.Gateways[i])
		}
	}
	for _, g := range w.Gateways {
		if !g.AwaitReady(startLimit) {
			tb.Fatalf("%s is not ready after %v", g.Name, startLimit)
		}
	}
	return w
}

func (w *World) crashHosts() {
	w.mu.Lock()
	hosts := w.hosts
	w.hosts = nil
	w.mu.Unlock()
	for h := range hosts {
		h.Crash()
	}
}

// close ends all processes. A goroutine that outlives them fails the test, because synctest reports it.
func (w *World) close() {
	w.crashHosts()
	w.Log.Hang(false)
	for _, g := range w.Gateways {
		g.Kill()
		if g.proxy != nil {
			g.proxy.close()
		}
	}
	w.ending.Wait()
	time.Sleep(time.Minute) // for goroutines that end with a timer
	w.Database.close()
}

// newNode returns a network interface with an address of its own.
func (w *World) newNode() *node {
	n := w.nodes.Add(1)
	return newNode(&net.TCPAddr{IP: net.IPv4(10, byte(n>>16), byte(n>>8), byte(n)), Port: 50051})
}

// Token signs claims. The token is valid for a day, unless the claims name its expiry.
func (w *World) Token(c auth.Claims) string {
	if c.ExpiresAt.IsZero() {
		c.ExpiresAt = time.Now().Add(24 * time.Hour)
	}
	if c.IssuedAt.IsZero() {
		c.IssuedAt = time.Now()
	}
	token, err := auth.Mint(w.key, c)
	check(w.tb, err)
	return token
}

// Operator returns an operator's client of one gateway.
func (w *World) Operator(g *Gateway) adminv1.AdminClient {
	token := w.Token(auth.Claims{Kind: auth.KindOperator, Subject: "operator", Workspaces: []string{auth.AllWorkspaces}})
	return adminv1.NewAdminClient(w.Host("operator").Dial(g, token))
}

// expired is the context of a process that gets no time to stop.
func expired() context.Context {
	ctx, cancel := context.WithDeadline(context.Background(), time.Now())
	cancel()
	return ctx
}

func check(tb testing.TB, err error) {
	tb.Helper()
	if err != nil {
		tb.Fatal(err)
	}
}
