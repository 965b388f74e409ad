package cli

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"os"
	"sync"
	"time"

	"github.com/aether-gateway/gateway/internal/auth/tlsfile"
	"github.com/aether-gateway/gateway/internal/cluster/maintenance"
	"github.com/aether-gateway/gateway/internal/config"
)

// startup holds the steps in which dev and serve differ.
type startup struct {
	cfg   *config.Config
	log   *slog.Logger
	waits *waits
	// open opens the backend and the keys. t is the ports' TLS, or nil.
	open func(ctx context.Context, t *tlsfile.Server) (*backend, *credentials, error)
	// begin is called before the ready line is printed, and its result when serving ends. It may be
	// nil.
	begin func(g *running) (end func())
	// serving runs while the gateway serves, until its context ends. It may be
	// nil.
	serving func(ctx context.Context, g *running)
	// garbagePercent returns the GOGC value for a heap.
	garbagePercent func(heap) int
}

// errSecondSignal ends the process at once.
var errSecondSignal = errors.New("second signal received; exiting immediately")

// serve runs a gateway until a signal arrives.
func (p *program) serve(s startup) error {
	ctx, cancel := context.WithCancel(context.Background())
	defer cancel()
	adaptGarbage(ctx, s.garbagePercent)
	finished := make(chan error, 1)
	go func() { finished <- s.run(ctx, p) }()
	select {
	case err := <-finished:
		return err
	case sig := <-p.signals:
		s.log.Info("shutting down", "signal", sig.String(), "timeout", s.cfg.Shutdown.Timeout.String())
		cancel()
	}
	first := time.Now()
	for {
		select {
		case err := <-finished:
			if err != nil {
				s.log.Info("startup interrupted", "error", err)
			}
			s.log.Info("stopped")
			return nil
		case <-p.signals:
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
func (s *startup) run(ctx context.Context, p *program) error {
	t, err := openTLS(s.cfg, s.log)
	if err != nil {
		return err
	}
	// Open the ports first, so that a gateway that cannot have them changes nothing.
	l, err := listen(s.cfg, s.log)
	if err != nil {
		return err
	}
	warnOfInsecureSettings(s.cfg, s.log, l.grpc.Addr(), t != nil)
	g := startHTTP(s.cfg, s.log, s.waits, l, t)
	defer g.stop()
	b, c, err := s.open(ctx, t)
	if err != nil {
		_ = l.grpc.Close()
		if s.cfg.EmbeddedLog() {
			return explainFullDisk(s.cfg.DataDir, err)
		}
		return err
	}
	for _, on := range c.onChange {
		on(g.recheck)
	}
	following, unfollow := context.WithCancel(ctx)
	var followers sync.WaitGroup
	for _, keys := range c.published {
		followers.Go(func() { keys.Watch(following) })
	}
	defer followers.Wait()
	defer unfollow()
	jobs := maintenance.New(nil, s.log)
	defer jobs.Close()
	jobs.Add(c.reloads...)
	if err := g.start(ctx, b, l.grpc, c); err != nil {
		return err
	}
	if s.begin != nil {
		defer s.begin(g)()
	}

	grpcAddr, httpAddr := g.grpcAddr.String(), g.httpAddr.String()
	opsAddr := config.Off
	if g.opsAddr != nil {
		opsAddr = g.opsAddr.String()
	}
	s.log.Info("serving", "grpc", grpcAddr, "http", httpAddr, "ops", opsAddr, "mode", string(s.cfg.Mode), "instance", instanceID(s.cfg))
	if _, err := fmt.Fprintf(p.stdout, "ready grpc=%s http=%s\n", grpcAddr, httpAddr); err != nil {
		return fmt.Errorf("writing the ready line: %w", err)
	}

	// The background work must end before the gateway stops.
	beside, cancel := context.WithCancel(ctx)
	var wg sync.WaitGroup
	jobs.Add(g.healthJob())
	if g.backend.files != nil {
		jobs.Add(g.filesJob())
	}
	jobs.Add(b.jobs...)
	if s.serving != nil {
		wg.Go(func() { s.serving(beside, g) })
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
