package app

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net"
	"os"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/api/console"
	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/auth/tlsfile"
	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
	"github.com/aether-gateway/gateway/internal/config"
)

// Options configure [Serve].
type Options struct {
	Config *config.Config
	Logger *slog.Logger
	// Stdout gets the ready line, for which scripts and tests wait.
	Stdout io.Writer
	// Signals stops the gateway. The first signal drains it, and a second one ends [Serve] at once.
	Signals <-chan os.Signal

	// OnDevKey gets the key with which `gateway dev` signs tokens, while the data directory is locked. An
	// error stops the start. It is required in that mode, and unused otherwise.
	OnDevKey func(key auth.Key, verifier *auth.Verifier) error
	// Begin runs before the ready line is printed, and its result runs when serving ends. It may be nil.
	Begin func(at Endpoints) (end func())
	// Serving runs while the gateway serves, and must return when its context ends. It may be nil.
	Serving func(ctx context.Context, at Endpoints)
}

// Endpoints say how a client on the same machine reaches a gateway that serves.
type Endpoints struct {
	// GRPC is a host with a port, and HTTP is a URL.
	GRPC, HTTP string
	// ConsoleCodes issues the single-use codes that sign a browser in to the console.
	ConsoleCodes *console.Codes
}

// errSecondSignal ends the process at once.
var errSecondSignal = errors.New("second signal received; exiting immediately")

// Serve runs a gateway until a signal arrives.
func Serve(o Options) error {
	logNotes(o.Logger, o.Config)
	if o.Config.Mode == config.Serve && o.Config.Redis.URL == "" && !o.Config.EmbeddedLog() {
		o.Logger.Info("redis.url is not set: running as a single gateway with in-memory leases")
	}
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	if o.Config.Mode == config.Dev {
		adaptGarbage(ctx, garbagePercent)
	} else {
		adaptGarbage(ctx, busyPercent)
	}
	finished := make(chan error, 1)
	go func() { finished <- o.run(ctx) }()
	select {
	case err := <-finished:
		return err
	case sig := <-o.Signals:
		o.Logger.Info("shutting down", "signal", sig.String(), "timeout", o.Config.Shutdown.Timeout.String())
		cancel()
	}
	first := time.Now()
	for {
		select {
		case err := <-finished:
			if err != nil {
				o.Logger.Info("startup interrupted", "error", err)
			}
			o.Logger.Info("stopped")
			return nil
		case <-o.Signals:
			if time.Since(first) > sameSignal {
				return errSecondSignal
			}
		}
	}
}

// sameSignal is the time within which two signals count as one. A wrapper may forward a signal that
// the terminal has already sent.
const sameSignal = 100 * time.Millisecond

// run serves until ctx ends.
func (o *Options) run(ctx context.Context) error {
	t, err := openTLS(o.Config, o.Logger)
	if err != nil {
		return err
	}
	// Open the ports first, so that a gateway that cannot have them changes nothing.
	l, err := listen(o.Config, o.Logger)
	if err != nil {
		return err
	}
	warnOfInsecureSettings(o.Config, o.Logger, l.grpc.Addr(), t != nil)
	g := startHTTP(o.Config, o.Logger, newWaits(o.Config, o.Logger), l, t)
	defer g.stop()
	open := o.openForServe
	if o.Config.Mode == config.Dev {
		open = o.openForDev
	}
	b, c, err := open(ctx, g.waits, t)
	if err != nil {
		_ = l.grpc.Close()
		if o.Config.EmbeddedLog() {
			return explainFullDisk(o.Config.DataDir, err)
		}
		return err
	}
	for _, on := range c.onChange {
		on(g.recheck)
	}
	following, unfollow := context.WithCancel(ctx)
	var followers sync.WaitGroup
	for _, keys := range c.Published {
		followers.Go(func() { keys.Watch(following) })
	}
	defer followers.Wait()
	defer unfollow()
	jobs := maintenance.New(nil, o.Logger)
	defer jobs.Close()
	jobs.Add(c.reloads...)
	if err := g.start(ctx, b, l.grpc, c); err != nil {
		return err
	}
	at := Endpoints{GRPC: dialable(g.grpcAddr), HTTP: WebURL(dialable(g.httpAddr), "", t != nil), ConsoleCodes: g.routes.Codes}
	if o.Begin != nil {
		defer o.Begin(at)()
	}

	grpcAddr, httpAddr := g.grpcAddr.String(), g.httpAddr.String()
	opsAddr := config.Off
	if g.opsAddr != nil {
		opsAddr = g.opsAddr.String()
	}
	o.Logger.Info("serving", "grpc", grpcAddr, "http", httpAddr, "ops", opsAddr, "mode", string(o.Config.Mode), "instance", instanceID(o.Config))
	if _, err := fmt.Fprintf(o.Stdout, "ready grpc=%s http=%s\n", grpcAddr, httpAddr); err != nil {
		return fmt.Errorf("writing the ready line: %w", err)
	}

	// The background work must end before the gateway stops.
	beside, cancel := context.WithCancel(ctx)
	var wg sync.WaitGroup
	jobs.Add(g.healthJob())
	if g.backend.Files != nil {
		jobs.Add(g.filesJob())
	}
	jobs.Add(b.jobs...)
	if o.Serving != nil {
		wg.Go(func() { o.Serving(beside, at) })
	}
	defer wg.Wait()
	defer cancel()
	select {
	case <-ctx.Done():
		g.handingOver = b.presence != nil
		return nil
	case err := <-g.failed:
		return err
	case reason := <-b.lost:
		return explainLoss(reason)
	}
}

// openForServe opens the keys first, so that a mistake in them does not wait for the servers. t is the
// ports' TLS, or nil.
func (o *Options) openForServe(ctx context.Context, w *waits, t *tlsfile.Server) (*Backend, *Credentials, error) {
	c, err := OpenCredentials(o.Config, o.Logger, t, KeyFiles(o.Config))
	if err != nil {
		return nil, nil, err
	}
	b, err := openBackend(ctx, o.Config, o.Logger, w)
	return b, c, err
}

// openForDev locks the data directory first, because it may then create the directory's signing key.
func (o *Options) openForDev(ctx context.Context, w *waits, t *tlsfile.Server) (*Backend, *Credentials, error) {
	b, err := openBackend(ctx, o.Config, o.Logger, w)
	if err != nil {
		return nil, nil, err
	}
	c, err := o.openDevKeys(t)
	if err != nil {
		return nil, nil, errors.Join(err, b.Close())
	}
	return b, c, nil
}

func (o *Options) openDevKeys(t *tlsfile.Server) (*Credentials, error) {
	own, err := devKey(o.Config.DataDir)
	if err != nil {
		return nil, err
	}
	c, err := OpenCredentials(o.Config, o.Logger, t, append([]auth.KeyFile{own}, KeyFiles(o.Config)...))
	if err != nil {
		return nil, err
	}
	return c, o.OnDevKey(c.files.Current().First(), c.Verifier)
}

// instanceID returns the gateway's name in logs.
func instanceID(cfg *config.Config) string {
	if cfg.InstanceID != "" {
		return cfg.InstanceID
	}
	host, err := os.Hostname()
	if err != nil {
		host = "gateway"
	}
	return fmt.Sprintf("%s-%d", host, os.Getpid())
}

// dialable returns an address at which a local listener can be reached.
func dialable(addr net.Addr) string {
	tcp, ok := addr.(*net.TCPAddr)
	if !ok || !tcp.IP.IsUnspecified() {
		return addr.String()
	}
	host := "127.0.0.1"
	if tcp.IP.To4() == nil {
		host = "::1"
	}
	return net.JoinHostPort(host, fmt.Sprint(tcp.Port))
}
