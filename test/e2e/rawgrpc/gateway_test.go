//go:build integration

package rawgrpc

import (
	"fmt"
	"math/rand/v2"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"

	"github.com/aether-gateway/gateway/internal/testutil/testgateway"
	"github.com/aether-gateway/gateway/internal/testutil/testservices"
	"github.com/aether-gateway/gateway/internal/testutil/testwait"
)

// logsVariable names a directory that keeps the logs of all gateways.
const logsVariable = "AETHER_E2E_LOGS"

// gateway is a deployment: a gateway and its storage. Its process may be killed and restarted.
type gateway struct {
	*testgateway.Gateway
	tb       testing.TB
	browsers *sync.Map // if set, users connect as browsers; records the tests that did so
}

// deploy returns the settings of every test gateway: no limits, because tests send at full speed,
// and a short heartbeat interval.
func deploy(tb testing.TB, env ...string) testgateway.Deployment {
	tb.Helper()
	return testgateway.New(tb, "AETHER_RATE_MESSAGES=0", "AETHER_RATE_BYTES=0", "AETHER_ADMISSION_RATE=0", "AETHER_SESSION_HEARTBEAT_INTERVAL=1s").With(env...)
}

// startDev starts `gateway dev` in a directory of its own, with more settings.
func startDev(tb testing.TB, env ...string) *gateway {
	tb.Helper()
	return begin(tb, deploy(tb, env...), "dev", "--data-dir", tb.TempDir())
}

// starting bounds the gateways that start at once. Each declares streams and
// opens a dozen connections; a slow broker would let a crowd of them time out.
var starting = make(chan struct{}, 2)

// startServe starts `gateway serve` on a broker and a database, with more settings.
func startServe(tb testing.TB, broker, database string, env ...string) *gateway {
	tb.Helper()
	d := deploy(tb, "AETHER_RABBITMQ_STREAM_URL="+broker, "AETHER_POSTGRES_URL="+database).With(env...)
	starting <- struct{}{}
	defer func() { <-starting }()
	d.Run(tb, "migrate", "up")
	return begin(tb, d, "serve")
}

// begin starts the first process. When the test ends the last one must end cleanly.
func begin(tb testing.TB, d testgateway.Deployment, args ...string) *gateway {
	tb.Helper()
	g := &gateway{Gateway: d.NewGateway(tb, args...), tb: tb}
	if dir := os.Getenv(logsVariable); dir != "" {
		g.LogPrefix = filepath.Join(dir, fmt.Sprintf("%s.%x", url.PathEscape(tb.Name()), rand.Uint32()))
	}
	check(tb, g.Start())
	tb.Cleanup(func() {
		g.Signal(syscall.SIGTERM)
		g.awaitExit()
		for _, p := range g.Processes() {
			if _, extra, _ := strings.Cut(p.Stdout(), "\n"); extra != "" {
				tb.Errorf("more than one line on standard output: %q", extra)
			}
		}
	})
	return g
}

// awaitExit waits for the end of a process that got SIGTERM, which must be clean.
func (g *gateway) awaitExit() {
	g.tb.Helper()
	if err := g.Wait(); err != nil {
		g.tb.Errorf("after SIGTERM: %v", err)
	}
}

// command runs the program to its end, with no other settings than env.
func command(env []string, args ...string) (stdout, stderr string, code int, err error) {
	program, err := testservices.BuildGateway()
	if err != nil {
		return "", "", 0, err
	}
	return testgateway.Deployment{Program: program, Env: env}.Try(args...)
}

// ready reports whether /readyz succeeds.
func (g *gateway) ready() bool { return testservices.Ready(g.HTTP, patience) }

// awaitReady waits until /readyz reports the given state.
func (g *gateway) awaitReady(tb testing.TB, ready bool) {
	tb.Helper()
	if !testwait.Within(patience, func() bool { return g.ready() == ready }) {
		tb.Fatalf("readiness is still %v after %v", !ready, patience)
	}
}
