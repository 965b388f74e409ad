// Package gatewaytest starts gateways inside a test's process.
package gatewaytest

import (
	"context"
	"log/slog"
	"net"
	"path/filepath"
	"sync/atomic"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/cluster/presence/redis"
	"github.com/aether-gateway/gateway/internal/config"
	"github.com/aether-gateway/gateway/internal/gateway"
	"github.com/aether-gateway/gateway/internal/router"
	"github.com/aether-gateway/gateway/internal/store"
	"github.com/aether-gateway/gateway/internal/store/sqlite"
	"github.com/aether-gateway/gateway/internal/store/sqlite/sqlitetest"
	"github.com/aether-gateway/gateway/internal/streams/embedded"
	"github.com/aether-gateway/gateway/internal/testutil/testkey"
	"github.com/aether-gateway/gateway/internal/testutil/testtier"
)

// Gateway is a gateway of a test. It is stopped when the test ends.
type Gateway struct {
	*gateway.Gateway
	// Addr is the address of its gRPC server.
	Addr string
	// Members is the store, for setting membership overrides.
	Members store.Members

	tb   testing.TB
	key  auth.Key
	stop func()
}

// Key returns the key that signs the tokens of a test's gateways. Other tests have other keys.
func Key(tb testing.TB) auth.Key {
	tb.Helper()
	key, err := auth.NewKey("test", []byte(testkey.Of(tb)))
	check(tb, err)
	return key
}

// Option changes how a gateway is started.
type Option func(*gateway.Options)

// WithRedis gives the gateway a shared Redis. Its timeouts are so long that a stalled machine fails
// no call and ends no session. changes may alter the presence's options.
func WithRedis(tb testing.TB, url string, changes ...func(*redis.Options)) Option {
	return func(o *gateway.Options) {
		tb.Helper()
		o.Boot = router.NewBoot()
		r := redis.Options{
			URL: url, Instance: o.Boot.String(), ID: o.Boot.String(), Logger: o.Logger,
			CallTimeout: testtier.HangGuard, FenceAfter: 2 * testtier.HangGuard, TTL: 3 * testtier.HangGuard,
		}
		for _, change := range changes {
			change(&r)
		}
		p, err := redis.New(r)
		check(tb, err)
		o.Presence = p
	}
}

// DefaultTimes is a change for [WithRedis] that restores the default time limits. It suits a test in
// which Redis or a gateway fails.
func DefaultTimes(o *redis.Options) { o.CallTimeout, o.FenceAfter, o.TTL = 0, 0, 0 }

// Shared returns an option for each gateway of a deployment: all get the same
// embedded log and store. They end with the test, after its gateways.
func Shared(tb testing.TB) Option {
	tb.Helper()
	return SharedAt(tb, time.Now)
}

// SharedAt is Shared with a clock for the store.
func SharedAt(tb testing.TB, now func() time.Time) Option {
	tb.Helper()
	shared := defaults(tb)
	tb.Cleanup(openEmbedded(tb, tb.TempDir(), now, &shared))
	return func(o *gateway.Options) {
		o.Driver, o.Placement, o.Store = shared.Driver, shared.Placement, shared.Store
	}
}

// Clock is a clock that a test can advance. It is safe for concurrent use.
type Clock struct{ ahead atomic.Int64 }

// Now returns the clock's time.
func (c *Clock) Now() time.Time { return time.Now().Add(time.Duration(c.ahead.Load())) }

// Forward advances the clock.
func (c *Clock) Forward(d time.Duration) { c.ahead.Add(int64(d)) }

// WithClock makes credentials expire by a test's clock. It also raises the write timeout, so that
// advancing the clock does not end streams as blocked.
func WithClock(c *Clock) Option {
	return func(o *gateway.Options) { o.Now, o.WriteTimeout = c.Now, 10_000*time.Hour }
}

// Start starts a gateway with the default settings of `gateway serve`, on an embedded log and store in a
// fresh directory. A test that needs another setting passes an option.
func Start(tb testing.TB, options ...Option) *Gateway {
	tb.Helper()
	return StartIn(tb, tb.TempDir(), options...)
}

// StartIn is Start with the data in dir, which may hold the data of a stopped gateway.
func StartIn(tb testing.TB, dir string, options ...Option) *Gateway {
	tb.Helper()
	key := Key(tb)
	keys, err := auth.NewKeys(key)
	check(tb, err)
	o := defaults(tb)
	for _, option := range options {
		option(&o)
	}
	if o.Verifier == nil {
		o.Verifier, err = auth.NewVerifier(auth.Options{Keys: keys, Clock: o.Now})
		check(tb, err)
	}
	closeData := func() {}
	if o.Driver == nil {
		closeData = openEmbedded(tb, dir, time.Now, &o)
	}
	g := &Gateway{Gateway: gateway.New(o), Members: o.Store, tb: tb, key: key}
	l, err := net.Listen("tcp", "127.0.0.1:0")
	check(tb, err)
	g.Addr = l.Addr().String()
	served := make(chan error, 1)
	go func() { served <- g.Serve(l) }()
	ctx, cancel := context.WithTimeout(context.Background(), testtier.HangGuard)
	defer cancel()
	check(tb, g.Join(ctx))
	check(tb, g.Ready(ctx))
	stopped := false
	g.stop = func() {
		if stopped {
			return
		}
		stopped = true
		ctx, cancel := context.WithTimeout(context.Background(), 20*time.Second)
		defer cancel()
		if err := g.Gateway.Stop(ctx); err != nil {
			tb.Errorf("the gateway did not stop cleanly: %v", err)
		}
		if err := <-served; err != nil {
			tb.Errorf("the gateway's server failed: %v", err)
		}
		closeData()
	}
	tb.Cleanup(g.stop)
	return g
}

// defaults returns the options of `gateway serve` on one server, so that a test meets the limits that users meet.
// Its only setting lets a test use a workspace without creating it.
func defaults(tb testing.TB) gateway.Options {
	tb.Helper()
	// The configuration needs these two paths, but nothing opens them.
	settings := map[string]string{"data_dir": "unused", "jwt.key_file": "unused", "workspaces.auto_create": "true"}
	cfg, err := config.Load(config.Options{Mode: config.Serve, Flags: settings})
	check(tb, err)
	o := gateway.Configured(cfg)
	o.Version, o.Logger = "test", slog.New(slog.NewTextHandler(tb.Output(), nil))
	o.PublishTimeout = testtier.HangGuard // a slow machine must not fail a send
	return o
}

func openEmbedded(tb testing.TB, dir string, now func() time.Time, o *gateway.Options) (closeData func()) {
	tb.Helper()
	file := sqlitetest.Open(tb, filepath.Join(dir, "aether.db"))
	db, err := sqlite.Open(context.Background(), file, sqlite.Options{Now: now})
	check(tb, err)
	driver, err := embedded.Open(file, embedded.Options{Partitions: o.Placement.Count(), Extra: 1})
	check(tb, err)
	o.Driver, o.Store = driver, db
	return func() {
		_ = driver.Close()
		_ = db.Close()
		_ = file.Close()
	}
}

// Stop stops the gateway before the test ends.
func (g *Gateway) Stop() { g.stop() }

// Token returns a token for claims. It is valid for an hour unless they set an expiry.
func (g *Gateway) Token(c auth.Claims) string {
	g.tb.Helper()
	if c.ExpiresAt.IsZero() {
		c.ExpiresAt = time.Now().Add(time.Hour)
	}
	token, err := auth.Mint(g.key, c)
	check(g.tb, err)
	return token
}

// AgentToken returns a token for every agent of a workspace and implementation.
func (g *Gateway) AgentToken(workspace, implementation string) string {
	return g.Token(auth.Claims{Kind: auth.KindAgent, Workspaces: []string{workspace}, Impl: implementation, Spec: "*"})
}

// UserToken returns a token for a user.
func (g *Gateway) UserToken(user string, workspaces ...string) string {
	return g.Token(auth.Claims{Kind: auth.KindUser, User: user, Workspaces: workspaces})
}

func check(tb testing.TB, err error) {
	tb.Helper()
	if err != nil {
		tb.Fatal(err)
	}
}
