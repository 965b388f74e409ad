package testgateway

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"syscall"
	"testing"
	"time"

	"github.com/aether-gateway/gateway/internal/auth"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
)

// Gateway is a succession of processes on the same ports. A change of its fields applies to the next
// process. No other use may overlap a start.
type Gateway struct {
	// Child is the latest process, and nil before the first.
	*testservices.Child
	// Deployment is this gateway's own copy.
	Deployment
	// Args are the command and its flags, without the addresses.
	Args []string
	// GRPC and HTTP are its addresses. No other test gets these ports, even while it is stopped.
	GRPC, HTTP string
	// LogPrefix names the logs: process N writes to the file LogPrefix.N.log.
	LogPrefix string

	processes []*testservices.Child
}

// NewGateway prepares a gateway with a command such as "serve", and does not start it.
func (d Deployment) NewGateway(tb testing.TB, args ...string) *Gateway {
	tb.Helper()
	g := &Gateway{
		Deployment: d.With(), Args: args, GRPC: testservices.FreeAddr(tb), HTTP: testservices.FreeAddr(tb),
		LogPrefix: filepath.Join(tb.TempDir(), "gateway"),
	}
	tb.Cleanup(func() { g.finish(tb) })
	return g
}

// NewCluster migrates the database, and prepares two `gateway serve` with the instance ids a and b.
// The deployment needs the settings of [Servers].
func (d Deployment) NewCluster(tb testing.TB) []*Gateway {
	tb.Helper()
	d.Run(tb, "migrate", "up")
	return []*Gateway{d.With("AETHER_INSTANCE_ID=a").NewGateway(tb, "serve"), d.With("AETHER_INSTANCE_ID=b").NewGateway(tb, "serve")}
}

// StartGateway is [Deployment.NewGateway] followed by [StartAll].
func (d Deployment) StartGateway(tb testing.TB, args ...string) *Gateway {
	tb.Helper()
	g := d.NewGateway(tb, args...)
	StartAll(tb, g)
	return g
}

// StartDev starts `gateway dev` on a new data directory, and waits until it is ready.
func (d Deployment) StartDev(tb testing.TB) *Gateway {
	tb.Helper()
	return d.StartGateway(tb, "dev", "--data-dir", tb.TempDir())
}

// StartAll starts the gateways that do not run, all at once, and waits until each is ready.
func StartAll(tb testing.TB, gateways ...*Gateway) {
	tb.Helper()
	for _, g := range gateways {
		if !g.Running() {
			must(tb, g.Launch())
		}
	}
	for _, g := range gateways {
		must(tb, g.AwaitReady())
	}
}

// Launch starts a process, and does not wait for it.
func (g *Gateway) Launch() error {
	if g.Running() {
		return fmt.Errorf("the gateway at %s already runs", g.GRPC)
	}
	cmd := g.Command(slices.Concat(g.Args, []string{"--grpc-addr", g.GRPC, "--http-addr", g.HTTP})...)
	child, err := testservices.StartChild(cmd, fmt.Sprintf("%s.%d.log", g.LogPrefix, len(g.processes)+1))
	if err != nil {
		return err
	}
	g.Child, g.processes = child, append(g.processes, child)
	return nil
}

// Start starts a process, and waits until it reports that it listens on its addresses.
func (g *Gateway) Start() error {
	if err := g.Launch(); err != nil {
		return err
	}
	grpc, http, err := g.AwaitGateway()
	if err == nil && (grpc != g.GRPC || http != g.HTTP) {
		return fmt.Errorf("the gateway reports the addresses %s and %s, want %s and %s", grpc, http, g.GRPC, g.HTTP)
	}
	return err
}

// Running reports whether the latest process runs.
func (g *Gateway) Running() bool { return g.Child != nil && !g.Ended() }

// AwaitReady waits until /readyz succeeds, which it asks without TLS. It fails early if the process ends.
func (g *Gateway) AwaitReady() error {
	return g.Await("the readiness", func() bool { return testservices.Ready(g.HTTP, 5*time.Second) })
}

// Stop sends a signal, and waits until the process has ended. It fails if no process runs, or if the
// process does not exit with 0 after another signal than SIGKILL.
func (g *Gateway) Stop(s syscall.Signal) error {
	switch {
	case g.Child == nil:
		return fmt.Errorf("the gateway at %s has not been started", g.GRPC)
	case g.Ended():
		return errors.Join(fmt.Errorf("the gateway at %s has already ended", g.GRPC), g.Wait())
	case s == syscall.SIGKILL:
		g.Kill()
		return nil
	}
	return g.Child.Stop(s)
}

// Restart stops the process with a signal, starts another, and waits until that is ready.
func (g *Gateway) Restart(s syscall.Signal) error {
	if err := g.Stop(s); err != nil {
		return err
	}
	if err := g.Launch(); err != nil {
		return err
	}
	return g.AwaitReady()
}

// Processes returns all processes so far, oldest first.
func (g *Gateway) Processes() []*testservices.Child { return slices.Clone(g.processes) }

// Operator returns an operator's shell, whose commands reach this gateway. It has no other settings.
func (g *Gateway) Operator(tb testing.TB) Deployment {
	tb.Helper()
	token := g.Token(tb, auth.Claims{Kind: auth.KindOperator, Workspaces: []string{auth.AllWorkspaces}})
	return Deployment{Program: g.Program, Dir: tb.TempDir()}.With("AETHER_ADDR="+g.GRPC, "AETHER_TOKEN="+token)
}

// finish kills the latest process, and reports the defects of all. A failed test shows the last logs.
func (g *Gateway) finish(tb testing.TB) {
	const shown = 3
	for i, p := range g.processes {
		if i >= len(g.processes)-shown {
			p.Finish(tb)
		} else if err := p.Defects(); err != nil {
			tb.Error(err)
		}
	}
}
